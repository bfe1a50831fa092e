import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;

/** Tests the admin client's group operations, first on groups with members and then on empty groups. */
class Groups extends Steps {
    Groups(String broker) {
        super(broker);
    }

    void run() throws Exception {
        var topic = topic("a", 1);
        fill(topic, 3);
        for (var protocol : List.of("classic", "consumer")) {
            var group = name + "." + protocol;
            var of = protocol + ": ";
            var members = new Consumers(broker, protocol);
            try (var c = members.consumer(null, Map.of("group.id", group, "client.id", name))) {
                c.subscribe(List.of(topic));
                members.read(c, 3);
                c.commitSync();
                looks(of, group);
                step(of + "alter offsets of members", () -> admin.alterConsumerGroupOffsets(group, Map.of(part(topic, 0), new OffsetAndMetadata(1))).all());
                step(of + "delete offsets of members", () -> admin.deleteConsumerGroupOffsets(group, Set.of(part(topic, 0))).partitionResult(part(topic, 0)));
                step(of + "delete with members", () -> admin.deleteConsumerGroups(List.of(group)).all());
            }
            until("it is empty", () -> admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().isEmpty());
            empty(of, group, topic);
        }
        nobody(topic);
    }

    void looks(String of, String group) {
        step(of + "list", () -> admin.listGroups().all().get().stream().filter(g -> g.groupId().equals(group)).toList());
        step(of + "list by kind and state", () -> admin.listGroups(new ListGroupsOptions().withTypes(Set.of(GroupType.CLASSIC)).inGroupStates(Set.of(GroupState.STABLE))).all().get().stream().filter(g -> g.groupId().equals(group)).toList());
        step(of + "describe", () -> admin.describeConsumerGroups(List.of(group)).describedGroups());
        step(of + "describe as a classic one", () -> admin.describeClassicGroups(List.of(group)).describedGroups());
        step(of + "describe as a share group", () -> admin.describeShareGroups(List.of(group)).describedGroups());
        step(of + "offsets", () -> admin.listConsumerGroupOffsets(Map.of(group, new ListConsumerGroupOffsetsSpec()), new ListConsumerGroupOffsetsOptions().requireStable(true)).all());
    }

    void empty(String of, String group, String topic) throws Exception {
        var p = part(topic, 0);
        step(of + "alter offsets", () -> admin.alterConsumerGroupOffsets(group, Map.of(p, new OffsetAndMetadata(1, "by hand"))).all());
        step(of + "alter offsets of nothing", () -> admin.alterConsumerGroupOffsets(group, Map.of(part(topic, 7), new OffsetAndMetadata(1))).all());
        step(of + "altered offsets", () -> admin.listConsumerGroupOffsets(Map.of(group, new ListConsumerGroupOffsetsSpec().topicPartitions(List.of(p, part(topic, 7))))).all());
        step(of + "delete offsets", () -> admin.deleteConsumerGroupOffsets(group, Set.of(p)).all());
        step(of + "delete offsets again", () -> admin.deleteConsumerGroupOffsets(group, Set.of(p)).all());
        step(of + "describe without members", () -> admin.describeConsumerGroups(List.of(group)).describedGroups());
        step(of + "delete as a share group", () -> admin.deleteShareGroups(List.of(group)).all());
        step(of + "delete", () -> admin.deleteConsumerGroups(List.of(group)).all());
        step(of + "delete again", () -> admin.deleteConsumerGroups(List.of(group)).all());
    }

    void nobody(String topic) {
        var group = name + ".nobody";
        step("describe nobody", () -> admin.describeConsumerGroups(List.of(group)).describedGroups());
        step("describe nobody as a classic group", () -> admin.describeClassicGroups(List.of(group)).describedGroups());
        step("offsets of nobody", () -> admin.listConsumerGroupOffsets(group).all());
        step("offsets of nobody deleted", () -> admin.deleteConsumerGroupOffsets(group, Set.of(part(topic, 0))).all());
        step("offsets without a name", () -> admin.alterConsumerGroupOffsets("", Map.of(part(topic, 0), new OffsetAndMetadata(1))).all());
        step("a group is made by its offsets", () -> admin.alterConsumerGroupOffsets(group, Map.of(part(topic, 0), new OffsetAndMetadata(1))).all());
        step("list it", () -> admin.listGroups(ListGroupsOptions.forConsumerGroups()).all().get().stream().filter(g -> g.groupId().equals(group)).collect(Collectors.toList()));
    }
}
