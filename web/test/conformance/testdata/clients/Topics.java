import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;

/**
 * Tests the admin client's topic operations: create, add partitions, reassign, describe, delete records, and
 * delete.
 */
class Topics extends Steps {
    static final int BROKER = 101;

    Topics(String broker) {
        super(broker);
    }

    void run() throws Exception {
        create();
        byHand();
        partitions();
        describe();
        offsets();
        replicas();
        delete();
    }

    void create(String what, boolean validate, NewTopic... topics) {
        step("create " + what, () -> {
            var r = admin.createTopics(List.of(topics), new CreateTopicsOptions().validateOnly(validate));
            var all = new TreeMap<String, Object>();
            for (var t : r.values().keySet()) {
                all.put(t, outcome(r.values().get(t)) + made(r, t));
            }
            return all;
        });
    }

    String made(CreateTopicsResult r, String topic) {
        return " partitions " + outcome(r.numPartitions(topic)) + " replicas " + outcome(r.replicationFactor(topic)) + " id " + outcome(r.topicId(topic));
    }

    NewTopic one(String suffix, int partitions, int factor, String... config) {
        var settings = new TreeMap<String, String>();
        for (var c : config) {
            var words = c.split("=", 2);
            settings.put(words[0], words.length > 1 ? words[1] : null);
        }
        return new NewTopic(name + suffix, partitions, (short) factor).configs(settings);
    }

    void create() {
        create("one", false, one(".a", 3, 1, "retention.ms=60000"));
        create("it again", false, one(".a", 3, 1));
        create("defaults", false, new NewTopic(name + ".defaults", Optional.empty(), Optional.empty()));
        create("only validated", true, one(".v", 2, 1));
        create("three replicas", false, one(".n", 1, 3));
        create("no replicas", false, one(".n", 1, 0));
        create("no partitions", false, one(".n", 0, 1));
        create("two names that collide", false, one("_a", 1, 1));
        create("a slash", false, one("/a", 1, 1));
        create("a long name", false, one("x".repeat(250), 1, 1));
        create("no name", false, new NewTopic("", 1, (short) 1));
        create("two dots", false, new NewTopic("..", 1, (short) 1));
        create("Kafka's own", false, new NewTopic("__cluster_metadata", 1, (short) 1));
        create("wrong settings", false, one(".n1", 1, 1, "retention.ms=long"), one(".n2", 1, 1, "no.such.thing=1"), one(".n3", 1, 1, "cleanup.policy=neither"),
            one(".n4", 1, 1, "min.insync.replicas=0"), one(".n5", 1, 1, "retention.ms"), one(".n6", 1, 1, "compression.type=bzip"), one(".n7", 1, 1, "preallocate=perhaps"),
            one(".n8", 1, 1, "min.compaction.lag.ms=9", "max.compaction.lag.ms=8"), one(".n9", 1, 1, "message.timestamp.type=Now"));
        create("settings told", true, one(".told", 1, 1, "segment.ms=5000"));
        step("create, its settings", () -> admin.createTopics(List.of(one(".told", 1, 1, "segment.ms=5000"))).config(name + ".told").get().entries().stream()
            .filter(e -> !e.isDefault()).map(e -> e.name() + "=" + e.value() + " " + e.source()).sorted().collect(Collectors.toList()));
    }

    void byHand() {
        for (var c : new TreeMap<String, Map<Integer, List<Integer>>>(Map.of("right", Map.of(0, List.of(BROKER), 1, List.of(BROKER)), "with a gap", Map.of(0, List.of(BROKER), 2, List.of(BROKER)),
            "nobody", Map.of(0, List.of()), "an unknown broker", Map.of(0, List.of(99)), "a broker twice", Map.of(0, List.of(BROKER, BROKER)),
            "different counts", Map.of(0, List.of(BROKER), 1, List.of(BROKER, 102)))).entrySet()) {
            create("by hand, " + c.getKey(), false, new NewTopic(name + ".hand." + c.getKey().replaceAll("\\W", ""), c.getValue()));
        }
    }

    void partitions() throws Exception {
        var topic = topic("grows", 1);
        for (var c : List.of(NewPartitions.increaseTo(2), NewPartitions.increaseTo(1), NewPartitions.increaseTo(0), NewPartitions.increaseTo(3, List.of(List.of(BROKER))),
            NewPartitions.increaseTo(5, List.of(List.of(BROKER))), NewPartitions.increaseTo(4, List.of(List.of(99))), NewPartitions.increaseTo(4, List.of(List.of())))) {
            step("grow " + c, () -> admin.createPartitions(Map.of(topic, c)).values());
        }
        step("grow to as many", () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(3))).values());
        step("grow, only validated", () -> admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(9)), new CreatePartitionsOptions().validateOnly(true)).values());
        step("grow nothing", () -> admin.createPartitions(Map.of(name + ".none", NewPartitions.increaseTo(9))).values());
        until("three partitions", () -> admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size() == 3);
    }

    void describe() throws Exception {
        var topic = name + ".grows";
        var id = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).topicId();
        step("describe", () -> admin.describeTopics(List.of(topic, name + ".none", "a/b", "")).topicNameValues());
        step("describe, with operations", () -> admin.describeTopics(List.of(topic), new DescribeTopicsOptions().includeAuthorizedOperations(true)).allTopicNames().get().get(topic).authorizedOperations());
        step("describe in pages of one", () -> admin.describeTopics(List.of(topic), new DescribeTopicsOptions().partitionSizeLimitPerResponse(1)).allTopicNames().get());
        step("describe ids", () -> admin.describeTopics(TopicCollection.ofTopicIds(List.of(id))).topicIdValues());
        step("describe an unknown id", () -> admin.describeTopics(TopicCollection.ofTopicIds(List.of(Uuid.randomUuid()))).topicIdValues());
        step("describe no id", () -> admin.describeTopics(TopicCollection.ofTopicIds(List.of(Uuid.ZERO_UUID))).topicIdValues());
        step("list", () -> admin.listTopics().names().get().stream().filter(t -> t.startsWith(name + ".")).collect(Collectors.toSet()));
    }

    void offsets() throws Exception {
        var topic = topic("filled", 2);
        fill(topic, 5);
        var p = part(topic, 0);
        var specs = new TreeMap<>(Map.of("earliest", OffsetSpec.earliest(), "latest", OffsetSpec.latest(), "max timestamp", OffsetSpec.maxTimestamp(), "time 0", OffsetSpec.forTimestamp(0),
            "far future", OffsetSpec.forTimestamp(Long.MAX_VALUE), "earliest local", OffsetSpec.earliestLocal(), "latest tiered", OffsetSpec.latestTiered(), "pending upload", OffsetSpec.earliestPendingUpload()));
        for (var isolation : IsolationLevel.values()) {
            specs.forEach((what, spec) -> step("offsets, " + what + ", " + isolation, () -> admin.listOffsets(Map.of(p, spec, part(topic, 1), spec), new ListOffsetsOptions(isolation)).all().get()));
        }
        for (var before : List.of(2L, 1L, 9L, -1L, -2L)) {
            step("delete records before " + before, () -> admin.deleteRecords(Map.of(p, RecordsToDelete.beforeOffset(before))).lowWatermarks().get(p).get().lowWatermark());
        }
        step("offsets, earliest, in the end", () -> admin.listOffsets(Map.of(p, OffsetSpec.earliest())).all().get());
    }

    void replicas() throws Exception {
        var topic = topic("placed", 2);
        var parts = Set.of(part(topic, 0), part(topic, 7), part(name + ".none", 0));
        for (var type : ElectionType.values()) {
            step("elect " + type, () -> admin.electLeaders(type, parts).partitions().get());
        }
        step("elect all", () -> admin.electLeaders(ElectionType.PREFERRED, null).partitions().get());
        var to = new TreeMap<String, Optional<NewPartitionReassignment>>(Map.of("to where it is", Optional.of(new NewPartitionReassignment(List.of(BROKER))), "to an unknown broker",
            Optional.of(new NewPartitionReassignment(List.of(99))), "twice", Optional.of(new NewPartitionReassignment(List.of(BROKER, BROKER))), "to minus one", Optional.of(new NewPartitionReassignment(List.of(-1))), "cancelled", Optional.empty()));
        to.forEach((what, target) -> step("move " + what, () -> admin.alterPartitionReassignments(Map.of(part(topic, 0), target, part(topic, 7), target, part(name + ".none", 0), target)).values()));
        step("moves", () -> admin.listPartitionReassignments(parts).reassignments().get());
        var here = new TopicPartitionReplica(topic, 0, BROKER);
        step("log dirs", () -> {
            var dirs = admin.describeLogDirs(List.of(BROKER)).allDescriptions().get().get(BROKER);
            var lines = new ArrayList<String>();
            for (var d : dirs.values()) {
                lines.add(d.error() + " " + d.replicaInfos().get(part(topic, 0)) + " " + d.isCordoned());
            }
            return lines;
        });
        step("log dir of a replica", () -> {
            var i = admin.describeReplicaLogDirs(List.of(here)).all().get().get(here);
            return (i.getCurrentReplicaLogDir() != null) + " " + i.getCurrentReplicaOffsetLag() + " " + i.getFutureReplicaLogDir() + " " + i.getFutureReplicaOffsetLag();
        });
        step("move to a dir that is not there", () -> admin.alterReplicaLogDirs(Map.of(here, "/none")).values());
        var dir = admin.describeReplicaLogDirs(List.of(here)).all().get().get(here).getCurrentReplicaLogDir();
        step("move to the dir where it is", () -> admin.alterReplicaLogDirs(Map.of(here, dir)).values());
        step("move what is not there", () -> admin.alterReplicaLogDirs(Map.of(new TopicPartitionReplica(topic, 7, BROKER), dir)).values());
    }

    void delete() throws Exception {
        var topic = topic("gone", 1);
        var other = topic("gone2", 1);
        var id = admin.describeTopics(List.of(other)).allTopicNames().get().get(other).topicId();
        step("delete", () -> admin.deleteTopics(List.of(topic, name + ".none", "a/b")).topicNameValues());
        step("delete by id", () -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).topicIdValues());
        step("delete it again", () -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).topicIdValues());
        step("delete no id", () -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(Uuid.ZERO_UUID))).topicIdValues());
    }
}
