import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Checks the claims of the lesson "one-more-joins" with Kafka's own consumers. The arguments are a broker's
 * address and a topic with four partitions. Java runs this source file directly.
 */
class Joins {
    static final int PARTITIONS = 4;
    static String broker;
    static String topic;

    /** For each member: how many partitions it owns, and how many it has lost since the newest member joined. */
    final int[] owns, gave;

    Joins(int members) {
        owns = new int[members];
        gave = new int[members];
    }

    synchronized void change(int member, int got, int lost) {
        owns[member] += got - lost;
        gave[member] += lost;
        notifyAll();
    }

    /**
     * Waits until all partitions are assigned and each member owns at least one. Returns how many partitions each
     * older member lost.
     */
    synchronized String shared(int members) throws InterruptedException {
        while (Arrays.stream(owns).sum() != PARTITIONS || IntStream.range(0, members).anyMatch(i -> owns[i] == 0)) {
            wait();
        }
        var text = Arrays.toString(Arrays.copyOf(gave, members - 1));
        Arrays.fill(gave, 0);
        return text;
    }

    void member(int i, String group, Map<String, Object> its) {
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", broker, "group.id", topic + group));
        settings.putAll(its);
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> got) {
                change(i, got.size(), 0);
            }

            public void onPartitionsRevoked(Collection<TopicPartition> lost) {
                change(i, 0, lost.size());
            }
        });
        while (true) {
            consumer.poll(Duration.ofMillis(100));
        }
    }

    /** Adds one member for each settings map to a group, one member after the other. */
    @SafeVarargs
    static String group(String name, Map<String, Object>... members) throws InterruptedException {
        var group = new Joins(members.length);
        var steps = new ArrayList<String>();
        for (var i = 0; i < members.length; i++) {
            var member = i;
            new Thread(() -> group.member(member, name, members[member])).start();
            steps.add(group.shared(i + 1));
        }
        return name + " " + String.join(" ", steps.subList(1, steps.size()));
    }

    public static void main(String[] args) throws Exception {
        broker = args[0];
        topic = args[1];
        Map<String, Object> usual = Map.of("heartbeat.interval.ms", 500); // faster than the default of 3 s
        Map<String, Object> cooperative = Map.of("heartbeat.interval.ms", 500, "partition.assignment.strategy", List.of(CooperativeStickyAssignor.class));
        Map<String, Object> newer = Map.of("group.protocol", "consumer");
        System.out.println(String.join(", ", group("default", usual, usual), group("cooperative", cooperative, usual, cooperative), group("newer", newer, newer)));
        System.exit(0);
    }
}
