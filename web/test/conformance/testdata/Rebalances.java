import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Plays a join and a leave under each of the three protocols. The arguments are a broker's address and a topic with
 * four partitions that all have records. The clients log their requests to standard error, and this program marks
 * there where each event begins. The client ids are the protocol and a name, such as "eager.Heron".
 */
class Rebalances {
    static final int PARTITIONS = 4;

    static class Member extends Thread {
        final KafkaConsumer<String, String> consumer;
        volatile boolean closing;
        /** The number of partitions in which the member has a position, and can therefore read. */
        volatile int reads;

        Member(String[] args, String protocol, String name, Map<String, Object> its) {
            var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "group.id", args[1] + protocol,
                "client.id", protocol + "." + name, "auto.offset.reset", "earliest", "auto.commit.interval.ms", 600_000));
            settings.putAll(its);
            consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(args[1]));
            setDaemon(true);
            start();
        }

        /** Waits until the position is validated. A consumer that closes before that commits nothing. */
        boolean hasPosition(TopicPartition p) {
            try {
                return consumer.position(p) >= 0;
            } catch (IllegalStateException revokedMeanwhile) {
                return false;
            }
        }

        public void run() {
            while (!closing) {
                consumer.poll(Duration.ofMillis(100));
                reads = (int) consumer.assignment().stream().filter(this::hasPosition).count();
                synchronized (Rebalances.class) {
                    Rebalances.class.notifyAll();
                }
            }
            consumer.close();
        }
    }

    static synchronized void awaitEvenShares(Member... members) throws InterruptedException {
        while (List.of(members).stream().anyMatch(m -> m.reads != PARTITIONS / members.length)) {
            Rebalances.class.wait();
        }
    }

    static void play(String[] args, String protocol, Map<String, Object> settings) {
        try {
            var heron = new Member(args, protocol, "Heron", settings);
            awaitEvenShares(heron);
            System.err.println("EVENT " + protocol + " join");
            var lynx = new Member(args, protocol, "Lynx", settings);
            awaitEvenShares(heron, lynx);
            System.err.println("EVENT " + protocol + " leave");
            lynx.closing = true;
            lynx.join();
            awaitEvenShares(heron);
            System.err.println("EVENT " + protocol + " end");
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static Map<String, Object> classic(Class<?> assignor) {
        return Map.of("group.protocol", "classic", "heartbeat.interval.ms", 500, "partition.assignment.strategy", assignor.getName());
    }

    public static void main(String[] args) throws InterruptedException {
        System.setProperty("org.slf4j.simpleLogger.log.org.apache.kafka.clients.NetworkClient", "debug");
        var threads = new ArrayList<Thread>();
        Map.of("eager", classic(RangeAssignor.class), "cooperative", classic(CooperativeStickyAssignor.class),
                "consumer", Map.<String, Object>of("group.protocol", "consumer"))
            .forEach((protocol, settings) -> threads.add(new Thread(() -> play(args, protocol, settings))));
        threads.forEach(Thread::start);
        for (var thread : threads) {
            thread.join();
        }
        System.exit(0);
    }
}
