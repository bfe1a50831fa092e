import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The base class of the tests that use Kafka's Java clients. Each step prints one line: the step's name, a tab,
 * and the result. Two clusters that behave the same print the same lines. Main runs the subclasses in parallel, so
 * each subclass uses its name as a prefix for topics, groups and transactional ids.
 */
abstract class Steps {
    static final Duration LONG = Duration.ofSeconds(60);

    final String broker, name;
    final Admin admin;
    final Map<String, Integer> times = new HashMap<>();
    int changes;

    Steps(String broker) {
        this(broker, null);
    }

    Steps(String broker, String called) {
        this.broker = broker;
        name = called == null ? getClass().getSimpleName() : called;
        admin = Admin.create(settings(Map.of()));
    }

    abstract void run() throws Exception;

    Map<String, Object> settings(Map<String, Object> more) {
        var all = new HashMap<String, Object>(Map.of("bootstrap.servers", broker, "client.id", name));
        all.putAll(more);
        return all;
    }

    /** Runs a step and prints its result or its exception. */
    void step(String what, Callable<Object> does) {
        String came;
        try {
            came = text(does.call());
        } catch (Throwable e) {
            came = thrown(e);
        }
        var nth = times.merge(what, 1, Integer::sum);
        System.out.println(name + ": " + what + (nth > 1 ? " #" + nth : "") + "\t" + came);
    }

    interface Work {
        void run() throws Exception;
    }

    /** Runs a step that has no result. Prints "done" or the exception. */
    void call(String what, Work does) {
        step(what, () -> {
            does.run();
            return "done";
        });
    }

    /**
     * Runs a step that is expected to fail. Prints only the exception's class, because the message depends on
     * timing.
     */
    void fails(String what, Work does) {
        step(what, () -> {
            try {
                does.run();
                return "done";
            } catch (KafkaException e) {
                return e.getClass().getSimpleName();
            }
        });
    }

    /**
     * Polls until a condition is true, and throws after a timeout. Use it for changes that a cluster applies with
     * a delay.
     */
    void until(String what, Callable<Boolean> yes) throws Exception {
        for (var end = System.nanoTime() + LONG.toNanos(); !yes.call(); Thread.sleep(20)) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("It never came to this: " + what);
            }
        }
    }

    /** Formats an exception and its causes as one line. */
    static String thrown(Throwable e) {
        while ((e instanceof ExecutionException || e instanceof CompletionException) && e.getCause() != null) {
            e = e.getCause();
        }
        var text = e.getClass().getSimpleName() + ": " + plain(e.getMessage());
        return e.getCause() == null || e.getCause() == e ? text : text + " <- " + thrown(e.getCause());
    }

    /** Formats a client's result as one line. Waits for futures and sorts unordered collections. */
    static String text(Object o) throws Exception {
        if (o instanceof KafkaFuture<?> f) {
            return text(f.get());
        }
        if (o instanceof Optional<?> v) {
            return v.isPresent() ? text(v.get()) : "nothing";
        }
        if (o instanceof Throwable e) {
            return thrown(e);
        }
        if (o instanceof Map<?, ?> m) {
            return m.entrySet().stream().map(e -> plain(e.getKey()) + "=" + outcome(e.getValue())).sorted().collect(Collectors.joining(", ", "{", "}"));
        }
        if (o instanceof Collection<?> c) {
            var words = c.stream().map(Steps::outcome);
            return (c instanceof List<?> ? words : words.sorted()).collect(Collectors.joining(", ", "[", "]"));
        }
        return plain(o);
    }

    /** Like text(), but formats an exception and does not throw it, because one part of a response can fail alone. */
    static String outcome(Object o) {
        try {
            return text(o);
        } catch (Exception e) {
            return thrown(e);
        }
    }

    /** Replaces values that differ between clusters, such as ids, addresses and times, with placeholders. */
    static String plain(Object o) {
        return String.valueOf(o).replaceAll("\\s+", " ")
            .replaceAll("\\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b", "UUID")
            .replaceAll("\\b[\\w-]{8}[QRST][\\w-][CGKOSWaeimquy26-][\\w-]{10}[AQgw](?![\\w-])", "ID") // a version 4 UUID in Kafka's base64 format
            .replaceAll("127\\.0\\.0\\.1:\\d+", "ADDRESS")
            .replaceAll("\\b1[78]\\d{11}\\b", "TIME")
            .replaceAll("\\b(tries=|after |correlation id )\\d+", "$1N")
            .replaceAll("(?i)(producer ?id ?[=:]? ?)\\d+", "$1N");
    }

    /**
     * Waits until the broker has applied all changes that the controller has made so far. It makes one more change
     * and waits for that change, because the broker applies changes in order.
     */
    void settled() throws Exception {
        var last = new ConfigResource(ConfigResource.Type.GROUP, name + ".settled");
        var value = String.valueOf(45_000 + ++changes);
        admin.incrementalAlterConfigs(Map.of(last, List.of(new AlterConfigOp(new ConfigEntry("consumer.session.timeout.ms", value), AlterConfigOp.OpType.SET)))).all().get();
        until("it is known", () -> value.equals(admin.describeConfigs(List.of(last)).all().get().get(last).get("consumer.session.timeout.ms").value()));
    }

    TopicPartition part(String topic, int partition) {
        return new TopicPartition(topic, partition);
    }

    /** Creates a topic and waits until each partition has a leader. */
    String topic(String suffix, int partitions) throws Exception {
        var topic = name + "." + suffix;
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
        for (var i = 0; i < partitions; i++) {
            var p = part(topic, i);
            until(topic + " is led", () -> {
                try {
                    admin.listOffsets(Map.of(p, OffsetSpec.latest())).all().get();
                    return true;
                } catch (ExecutionException e) {
                    return false;
                }
            });
        }
        return topic;
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        return new KafkaProducer<>(settings(more), new StringSerializer(), new StringSerializer());
    }

    /**
     * Writes count records with the values 0, 1, 2, ... to partition 0. Each record is a separate batch, and the
     * timestamps are at least one second apart.
     */
    void fill(String topic, int count) throws Exception {
        try (var p = producer(Map.of())) {
            for (var i = 0; i < count; i++) {
                p.send(new ProducerRecord<>(topic, 0, System.currentTimeMillis() / 1000 * 1000 + i * 1000L, "k" + i, String.valueOf(i))).get();
            }
        }
    }
}
