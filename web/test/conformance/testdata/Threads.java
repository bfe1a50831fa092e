import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Checks the claims of the lesson "threads" with Kafka's own consumer. The arguments are a broker's address and a
 * topic with two records in partition 0. Java runs this source file directly.
 */
class Threads {
    static KafkaConsumer<String, String> consumer;
    static String second;

    /**
     * A deserializer that calls poll() from a second thread. It runs inside poll(), so the first thread is certain
     * to be using the consumer.
     */
    static String value(String topic, byte[] data) {
        var said = new CompletableFuture<String>();
        new Thread(() -> {
            try {
                consumer.poll(Duration.ZERO);
                said.complete("is served");
            } catch (RuntimeException e) {
                said.complete(e.getClass().getSimpleName());
            }
        }).start();
        second = said.join();
        return new String(data);
    }

    public static void main(String[] args) throws Exception {
        consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", args[0], "auto.offset.reset", "earliest", "enable.auto.commit", "false"),
            new StringDeserializer(), Threads::value);
        consumer.assign(List.of(new TopicPartition(args[1], 0)));
        var overtaken = new CountDownLatch(1);
        var threads = Executors.newFixedThreadPool(2);
        var billed = new ArrayList<String>();
        for (var read = 0; read < 2; ) {
            for (var ride : consumer.poll(Duration.ofSeconds(1))) {
                var slow = read++ == 0;
                threads.submit(() -> {
                    if (slow) {
                        overtaken.await();
                    }
                    billed.add(ride.key() + " " + ride.value());
                    overtaken.countDown();
                    return null;
                });
            }
        }
        threads.shutdown();
        threads.awaitTermination(10, TimeUnit.SECONDS);
        System.out.println("billed " + billed + ", a second thread at the consumer: " + second);
        System.exit(0);
    }
}
