import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Tests group members that have incompatible protocols or assignors, or that poll too late. */
class Members extends Steps {
    String topic;

    Members(String broker) {
        super(broker);
    }

    KafkaConsumer<String, String> joins(String protocol, String group, Map<String, Object> more) throws Exception {
        var by = new Consumers(broker, protocol);
        var all = new HashMap<String, Object>(Map.of("group.id", name + "." + group, "client.id", name));
        all.putAll(more);
        var c = by.consumer(null, all);
        try {
            c.subscribe(List.of(topic));
            by.joins(c);
            return c;
        } catch (Exception e) {
            c.close();
            throw e;
        }
    }

    void run() throws Exception {
        topic = topic("a", 2);
        kinds();
        late();
        asynchronous();
        listener("classic");
        listener("consumer");
    }

    void kinds() throws Exception {
        try (var a = joins("classic", "classic", Map.of("partition.assignment.strategy", List.of(RangeAssignor.class)))) {
            step("another assignor", () -> joins("classic", "classic", Map.of("partition.assignment.strategy", List.of(RoundRobinAssignor.class))));
            step("a share consumer in a classic group", () -> shares("classic"));
        }
        try (var a = joins("consumer", "consumer", Map.of())) {
            step("a share consumer in a consumer group", () -> shares("consumer"));
        }
        try (var s = new KafkaShareConsumer<>(settings(Map.of("group.id", name + ".share")), new StringDeserializer(), new StringDeserializer())) {
            s.subscribe(List.of(topic));
            until("it is a member", () -> {
                s.poll(Consumers.SHORT);
                return outcome(admin.describeShareGroups(List.of(name + ".share")).all()).contains("memberId=");
            });
            step("a classic member in a share group", () -> joins("classic", "share", Map.of()));
            step("a member in a share group", () -> joins("consumer", "share", Map.of()));
            step("offsets of a share group", () -> admin.alterConsumerGroupOffsets(name + ".share", Map.of(part(topic, 0), new OffsetAndMetadata(1))).all());
        }
    }

    Object shares(String group) throws Exception {
        try (var s = new KafkaShareConsumer<>(settings(Map.of("group.id", name + "." + group)), new StringDeserializer(), new StringDeserializer())) {
            s.subscribe(List.of(topic));
            until("it is refused", () -> s.poll(Consumers.SHORT).count() > 0);
            return null;
        }
    }

    /** Tests that a member leaves its group when it exceeds max.poll.interval.ms, and then tries to commit. */
    void late() throws Exception {
        for (var protocol : List.of("classic", "consumer")) {
            try (var c = joins(protocol, "late." + protocol, Map.of("max.poll.interval.ms", 1000))) {
                until("it has left", () -> admin.describeConsumerGroups(List.of(name + ".late." + protocol)).all().get().values().iterator().next().members().isEmpty());
                call("commit too late, " + protocol, () -> c.commitSync(Map.of(part(topic, 0), new OffsetAndMetadata(1))));
            }
        }
    }

    void asynchronous() throws Exception {
        try (var c = joins("classic", "async", Map.of())) {
            var came = new ArrayList<String>();
            c.commitAsync(Map.of(part(topic, 0), new OffsetAndMetadata(1)), (offsets, e) -> came.add(outcome(offsets) + " " + e));
            c.commitAsync(Map.of(part(topic, 0), new OffsetAndMetadata(2, "x".repeat(5000))), (offsets, e) -> came.add(e.toString()));
            step("commits are heard of", () -> {
                until("both", () -> {
                    c.poll(Consumers.SHORT);
                    return came.size() == 2;
                });
                return Set.copyOf(came);
            });
            call("rebalance", () -> c.enforceRebalance("because"));
            step("instance id of telemetry", () -> c.clientInstanceId(Consumers.SHORT));
        }
    }

    /** Logs the calls to a rebalance listener while a second member joins and leaves. */
    void listener(String protocol) throws Exception {
        var heard = new ArrayList<String>();
        var c = joins(protocol, "heard." + protocol, Map.of("client.id", "first"));
        c.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> got) {
                heard.add("got " + got.size());
            }

            public void onPartitionsRevoked(Collection<TopicPartition> gone) {
                heard.add("gave " + gone.size());
            }
        });
        var done = new boolean[1];
        var second = new Thread(() -> {
            try {
                joins(protocol, "heard." + protocol, Map.of("client.id", "second")).close();
            } catch (Exception e) {
                heard.add(thrown(e));
            }
            done[0] = true;
        });
        second.start();
        until("the other one has come and gone", () -> {
            c.poll(Consumers.SHORT);
            return done[0] && c.assignment().size() == 2;
        });
        step("heard, " + protocol, () -> heard);
        c.close();
    }
}
