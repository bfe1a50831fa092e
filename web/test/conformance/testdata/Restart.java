import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs a producer and three kinds of consumer until the process is killed. The argument is a broker's address. The
 * producer writes "java" to the topic orders. Each consumer prints its kind and each value that it reads.
 */
class Restart {
    static final Duration POLL = Duration.ofMillis(100);

    static void read(String kind, Supplier<ConsumerRecords<String, String>> poll) {
        new Thread(() -> {
            try {
                while (true) {
                    poll.get().forEach(r -> System.out.println(kind + " " + r.value()));
                }
            } catch (RuntimeException e) {
                System.out.println("FAILED " + kind + ": " + e);
            }
        }).start();
    }

    public static void main(String[] args) throws Exception {
        var text = new StringDeserializer();
        for (var kind : List.of("classic", "consumer")) {
            var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "group.id", "java-" + kind,
                "group.protocol", kind, "auto.offset.reset", "earliest"));
            if (kind.equals("classic")) {
                settings.put("heartbeat.interval.ms", 500);
            }
            var consumer = new KafkaConsumer<>(settings, text, text);
            consumer.subscribe(List.of("orders"));
            read(kind, () -> consumer.poll(POLL));
        }
        var sharer = new KafkaShareConsumer<>(Map.<String, Object>of("bootstrap.servers", args[0], "group.id", "java-share"), text, text);
        sharer.subscribe(List.of("orders"));
        read("share", () -> sharer.poll(POLL));

        var producer = new KafkaProducer<>(Map.<String, Object>of("bootstrap.servers", args[0]), new StringSerializer(), new StringSerializer());
        while (true) {
            producer.send(new ProducerRecord<>("orders", 0, null, "java"), (written, e) -> {
                if (e != null) {
                    System.out.println("FAILED producer: " + e);
                }
            });
            Thread.sleep(50);
        }
    }
}
