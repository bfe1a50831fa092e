import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Tests the share consumer: it acquires records and acknowledges them in different ways. */
class Shares extends Steps {
    static final Duration SHORT = Duration.ofMillis(100);

    String topic;

    Shares(String broker) {
        super(broker);
    }

    KafkaShareConsumer<String, String> consumer(String group, Map<String, Object> more) throws Exception {
        var of = new ConfigResource(ConfigResource.Type.GROUP, name + "." + group);
        admin.incrementalAlterConfigs(Map.of(of, List.of(Settings.op(OpType.SET, "share.auto.offset.reset", "earliest")))).all().get();
        settled();
        var all = new HashMap<String, Object>(Map.of("group.id", name + "." + group));
        all.putAll(more);
        return new KafkaShareConsumer<>(settings(all), new StringDeserializer(), new StringDeserializer());
    }

    /** Polls until at least one record has arrived, and returns the records. */
    List<ConsumerRecord<String, String>> read(KafkaShareConsumer<String, String> c) throws Exception {
        var came = new ArrayList<ConsumerRecord<String, String>>();
        until("records", () -> {
            c.poll(SHORT).forEach(came::add);
            return !came.isEmpty();
        });
        return came;
    }

    static List<String> told(List<ConsumerRecord<String, String>> records) {
        return records.stream().map(r -> r.offset() + "=" + r.value() + " " + r.deliveryCount()).toList();
    }

    void run() throws Exception {
        topic = topic("a", 1);
        fill(topic, 5);
        implicit();
        explicit();
        misuses();
        groups();
    }

    void implicit() throws Exception {
        var c = consumer("implicit", Map.of());
        step("poll without a topic", () -> c.poll(SHORT));
        c.subscribe(List.of(topic));
        step("subscription", c::subscription);
        step("read", () -> told(read(c)));
        step("lock", c::acquisitionLockTimeoutMs);
        step("commit", c::commitSync);
        step("commit nothing", c::commitSync);
        c.wakeup();
        step("woken up", () -> c.poll(LONG).count());
        c.close();
        step("closed", () -> c.poll(SHORT));
    }

    void explicit() throws Exception {
        var c = consumer("explicit", Map.of("share.acknowledgement.mode", "explicit", "max.poll.records", 5));
        var heard = new ArrayList<String>();
        c.setAcknowledgementCommitCallback((offsets, e) -> heard.add(outcome(offsets) + " " + e));
        c.subscribe(List.of(topic));
        var records = read(c);
        step("read them", () -> told(records));
        step("poll before all are acknowledged", () -> c.poll(SHORT).count());
        var types = List.of(AcknowledgeType.ACCEPT, AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.RENEW, AcknowledgeType.RELEASE);
        for (var i = 0; i < Math.min(5, records.size()); i++) {
            var record = records.get(i);
            var type = types.get(i);
            call("acknowledge " + i + " " + type, () -> c.acknowledge(record, type));
        }
        call("acknowledge another way", () -> c.acknowledge(records.get(0), AcknowledgeType.RELEASE));
        call("acknowledge by offset", () -> c.acknowledge(topic, 0, 0, AcknowledgeType.ACCEPT));
        call("acknowledge what was not read", () -> c.acknowledge(topic, 0, 99, AcknowledgeType.ACCEPT));
        step("commit acknowledgements", c::commitSync);
        call("acknowledge after the commit", () -> c.acknowledge(records.get(0)));
        step("read what was renewed and released", () -> {
            var again = new ArrayList<ConsumerRecord<String, String>>();
            while (again.size() < 3) {
                var some = read(c);
                some.forEach(c::acknowledge);
                again.addAll(some);
            }
            return Set.copyOf(told(again));
        });
        c.commitSync();
        step("heard first", () -> heard.get(0));
        c.close();
    }

    void misuses() throws Exception {
        var c = consumer("misuses", Map.of());
        c.subscribe(List.of(topic));
        var records = read(c);
        call("acknowledge where that is implicit", () -> c.acknowledge(records.get(0)));
        call("subscribe to no name", () -> c.subscribe(List.of("")));
        c.close();
        step("a reset", () -> consumer("m", Map.of("auto.offset.reset", "earliest")));
        step("a mode that is none", () -> consumer("m", Map.of("share.acknowledgement.mode", "perhaps")));
        step("no group", () -> new KafkaShareConsumer<>(settings(Map.of()), new StringDeserializer(), new StringDeserializer()));
    }

    void groups() throws Exception {
        var c = consumer("groups", Map.of());
        c.subscribe(List.of(topic));
        read(c);
        c.commitSync();
        var group = name + ".groups";
        var p = part(topic, 0);
        // The epochs are masked, because they depend on how many heartbeats the join needed.
        step("describe", () -> text(admin.describeShareGroups(List.of(group, name + ".none")).describedGroups()).replaceAll("(?i)epoch=\\d+", "epoch=N"));
        step("describe as a consumer group", () -> admin.describeConsumerGroups(List.of(group)).describedGroups());
        step("alter offsets of members", () -> admin.alterShareGroupOffsets(group, Map.of(p, 1L)).all());
        step("delete offsets of members", () -> admin.deleteShareGroupOffsets(group, Set.of(topic)).all());
        step("delete with members", () -> admin.deleteShareGroups(List.of(group)).all());
        c.close();
        until("it is empty", () -> admin.describeShareGroups(List.of(group)).all().get().get(group).members().isEmpty());
        step("offsets", () -> admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec())).partitionsToOffsetInfo(group));
        step("alter offsets", () -> admin.alterShareGroupOffsets(group, Map.of(p, 1L)).all());
        step("alter offsets of nothing", () -> admin.alterShareGroupOffsets(group, Map.of(part(name + ".none", 0), 1L)).all());
        step("altered offsets", () -> admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec().topicPartitions(List.of(p)))).partitionsToOffsetInfo(group));
        step("delete offsets", () -> admin.deleteShareGroupOffsets(group, Set.of(topic)).all());
        step("delete offsets again", () -> admin.deleteShareGroupOffsets(group, Set.of(topic)).all());
        step("delete", () -> admin.deleteShareGroups(List.of(group)).all());
        step("delete again", () -> admin.deleteShareGroups(List.of(group)).all());
    }
}
