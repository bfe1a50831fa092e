import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Plays a join, a close and a crash in many groups at once, with consumers at Kafka's defaults. The arguments are a
 * broker's address, a topic and a role. The process with the role "crashes" has one member of each group, and halts.
 * The process with the role "stays" has the other members.
 *
 * Each process prints "ready", and then reads the common start time from its input, in ms since 1970. It prints a line
 * whenever a member begins or ceases to read a partition: the time, the event, the group, the partition, and "reads"
 * or "stops".
 */
class Pauses {
    /** The number of groups for each protocol. It is a prime, so that each multiplier in offset visits all phases. */
    static final int PHASES = 19;
    /** The times of the story, in ms from the start. A group is at rest before each of them. */
    static final long JOIN = 25_000, CLOSE = 45_000, RETURN = 60_000, CRASH = 85_000, END = 145_000, NEVER = 2 * END;

    record Protocol(String name, long heartbeatMs, Map<String, Object> settings) {
        /** Returns a point between two heartbeats. Another multiplier pairs the points with the groups in another way. */
        long offset(int phase, int multiplier) {
            return phase * multiplier % PHASES * heartbeatMs / PHASES;
        }
    }

    static final List<Protocol> PROTOCOLS = List.of(
        new Protocol("eager", 3_000, Map.of()),
        new Protocol("cooperative", 3_000, Map.of("partition.assignment.strategy", CooperativeStickyAssignor.class.getName())),
        new Protocol("consumer", 5_000, Map.of("group.protocol", "consumer")));

    static final CompletableFuture<Long> start = new CompletableFuture<>();
    static final List<Member> members = new CopyOnWriteArrayList<>();

    static long now() {
        return System.currentTimeMillis() - start.join();
    }

    static void waitUntil(long time) {
        try {
            Thread.sleep(Math.max(0, time - now()));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    static class Member extends Thread implements ConsumerRebalanceListener {
        final KafkaConsumer<String, String> consumer;
        final Collection<TopicPartition> owned = new CopyOnWriteArraySet<>();
        final String group;
        final long from, until;

        Member(String[] args, Protocol protocol, int phase, String name, long from, long until) {
            this.group = protocol.name() + "-" + phase;
            this.from = from;
            this.until = until;
            var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", args[0], "group.id", group, "client.id", name + "-" + group));
            settings.putAll(protocol.settings());
            consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
            consumer.subscribe(List.of(args[1]), this);
            members.add(this);
            start();
        }

        void print(Collection<TopicPartition> partitions, String what) {
            long at = now();
            var event = at >= CRASH ? "crash" : at >= RETURN || at < JOIN ? "none" : at >= CLOSE ? "close" : "join";
            for (var p : partitions) {
                System.out.println(at + " " + event + " " + group + " " + p.partition() + " " + what);
            }
        }

        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            owned.addAll(partitions);
            print(partitions, "reads");
        }

        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            print(partitions, "stops");
            owned.removeAll(partitions);
        }

        public void run() {
            waitUntil(from);
            while (now() < until) {
                consumer.poll(Duration.ofMillis(100));
            }
            consumer.close();
        }
    }

    public static void main(String[] args) {
        boolean crashes = args[2].equals("crashes");
        for (var p : PROTOCOLS) {
            for (int phase = 0; phase < PHASES; phase++) {
                if (crashes) {
                    new Member(args, p, phase, "Lynx", RETURN + p.offset(phase, 2), NEVER);
                    continue;
                }
                new Member(args, p, phase, "Heron", p.offset(phase, 5), NEVER);
                new Member(args, p, phase, "Otter", p.offset(phase, 5) + p.offset(phase, 7), NEVER);
                new Member(args, p, phase, "Lynx", JOIN + p.offset(phase, 1), CLOSE + p.offset(phase, 1));
            }
        }
        System.out.println("ready");
        start.complete(new Scanner(System.in).nextLong());
        waitUntil(crashes ? CRASH : END);
        if (crashes) {
            members.forEach(m -> m.print(m.owned, "stops"));
        }
        // The process ends as if it were killed: no consumer commits or leaves.
        Runtime.getRuntime().halt(0);
    }
}
