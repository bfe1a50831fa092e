import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Tests the consumer with the classic or the KIP-848 protocol: positions, commits, and calls that must fail. */
class Consumers extends Steps {
    static final Duration SHORT = Duration.ofMillis(100);

    final String protocol;
    String topic;
    TopicPartition first, second;

    Consumers(String broker, String protocol) {
        super(broker, "Consumers." + protocol);
        this.protocol = protocol;
    }

    KafkaConsumer<String, String> consumer(String group, Map<String, Object> more) {
        var all = new HashMap<String, Object>(Map.of("group.protocol", protocol, "auto.offset.reset", "earliest", "enable.auto.commit", false));
        if (protocol.equals("classic")) {
            all.put("heartbeat.interval.ms", 300); // so that members notice a rebalance quickly
        }
        if (group != null) {
            all.put("group.id", name + "." + group);
        }
        all.putAll(more);
        return new KafkaConsumer<>(settings(all), new StringDeserializer(), new StringDeserializer());
    }

    /**
     * Polls until at least count records have arrived. Returns the partition, offset, value and leader epoch of
     * each record.
     */
    List<String> read(KafkaConsumer<String, String> c, int count) throws Exception {
        var came = new ArrayList<String>();
        until(count + " records", () -> {
            c.poll(SHORT).forEach(r -> came.add(r.partition() + "@" + r.offset() + "=" + r.value() + " " + r.leaderEpoch()));
            return came.size() >= count;
        });
        return came;
    }

    /** Polls until the consumer owns partitions. */
    void joins(KafkaConsumer<String, String> c) throws Exception {
        until("an assignment", () -> {
            c.poll(SHORT);
            return !c.assignment().isEmpty();
        });
        c.seekToBeginning(c.assignment());
    }

    void run() throws Exception {
        topic = topic("a", 2);
        first = part(topic, 0);
        second = part(topic, 1);
        fill(topic, 5);
        alone();
        resets();
        commits();
        misuses();
        patterns();
        statics();
        stale();
    }

    void alone() throws Exception {
        var c = consumer(null, Map.of("max.poll.records", 2));
        c.assign(List.of(first, second));
        step("read", () -> read(c, 5));
        step("position", () -> c.position(first));
        step("lag", () -> c.currentLag(first));
        call("seek", () -> c.seek(first, 3));
        step("read from there", () -> read(c, 2));
        call("seek below zero", () -> c.seek(first, -1));
        call("seek elsewhere", () -> c.seek(part(topic, 7), 1));
        call("seek to the beginning", () -> c.seekToBeginning(List.of()));
        step("position there", () -> c.position(first));
        call("pause", () -> c.pause(List.of(first)));
        step("paused", c::paused);
        call("resume", () -> c.resume(List.of(first)));
        call("pause elsewhere", () -> c.pause(List.of(part(topic, 7))));
        step("beginnings", () -> c.beginningOffsets(List.of(first, second)));
        step("ends", () -> c.endOffsets(List.of(first, second)));
        step("for times", () -> {
            var found = c.offsetsForTimes(Map.of(first, 5L, second, 5L));
            return found.get(first).offset() + " " + found.get(first).leaderEpoch() + " " + found.get(second);
        });
        step("for a time below zero", () -> c.offsetsForTimes(Map.of(first, -1L)));
        step("partitions", () -> c.partitionsFor(topic));
        step("partitions of nothing", () -> c.partitionsFor(name + ".none"));
        step("partitions of a slash", () -> c.partitionsFor("a/b"));
        step("group of nobody", c::groupMetadata);
        call("commit without a group", c::commitSync);
        step("committed without a group", () -> c.committed(Set.of(first)));
        c.wakeup();
        step("woken up", () -> c.poll(LONG).count());
        c.close();
        step("closed", () -> c.poll(SHORT));
    }

    void resets() throws Exception {
        try (var c = consumer("none", Map.of("auto.offset.reset", "none"))) {
            c.assign(List.of(first));
            step("no offset and no reset", () -> read(c, 1));
        }
        try (var c = consumer(null, Map.of("auto.offset.reset", "none"))) {
            c.assign(List.of(first));
            c.seek(first, 99);
            step("out of range and no reset", () -> read(c, 1));
        }
        try (var c = consumer(null, Map.of("auto.offset.reset", "by_duration:PT24H"))) {
            c.assign(List.of(first));
            step("a day back", () -> read(c, 5));
        }
        try (var c = consumer(null, Map.of())) {
            c.assign(List.of(first));
            c.seek(first, 99);
            step("out of range, to the earliest", () -> read(c, 5));
        }
    }

    void commits() throws Exception {
        try (var c = consumer("commits", Map.of())) {
            c.subscribe(List.of(topic));
            joins(c);
            step("assignment", c::assignment);
            step("committed at first", () -> c.committed(Set.of(first)));
            read(c, 5);
            call("commit", c::commitSync);
            step("committed", () -> c.committed(Set.of(first, second)));
            call("commit with a text", () -> c.commitSync(Map.of(first, new OffsetAndMetadata(2, "note"))));
            step("committed with a text", () -> c.committed(Set.of(first)));
            call("commit with a long text", () -> c.commitSync(Map.of(first, new OffsetAndMetadata(2, "x".repeat(5000)))));
            call("commit beyond the end", () -> c.commitSync(Map.of(first, new OffsetAndMetadata(99))));
            fails("commit for a partition that is not there", () -> c.commitSync(Map.of(part(topic, 7), new OffsetAndMetadata(1)), Duration.ofSeconds(1)));
            step("group", () -> c.groupMetadata().groupId() + " " + c.groupMetadata().groupInstanceId());
            call("assign besides", () -> c.assign(List.of(first)));
            call("leave", c::unsubscribe);
            step("poll after that", () -> c.poll(SHORT));
        }
        step("the group then", () -> admin.describeConsumerGroups(List.of(name + ".commits")).all());
    }

    void misuses() {
        var c = consumer("misuses", Map.of());
        step("poll without a topic", () -> c.poll(SHORT));
        call("subscribe to null", () -> c.subscribe((List<String>) null));
        call("subscribe to no name", () -> c.subscribe(List.of(" ")));
        call("assign no name", () -> c.assign(List.of(part("", 0))));
        c.close();
        step("a heartbeat slower than the session", () -> consumer("m", Map.of("session.timeout.ms", 1000, "heartbeat.interval.ms", 2000)));
        step("a session that is too short", () -> {
            try (var s = consumer("short", Map.of("session.timeout.ms", 10, "heartbeat.interval.ms", 5))) {
                s.subscribe(List.of(topic));
                joins(s);
                return null;
            }
        });
        step("no name for a group", () -> consumer(null, Map.of("group.id", "")));
        step("an assignor that is none", () -> {
            try (var s = consumer("odd", Map.of("group.remote.assignor", "odd"))) {
                s.subscribe(List.of(topic));
                joins(s);
                return null;
            }
        });
        step("a topic with a slash", () -> {
            try (var s = consumer("slash", Map.of())) {
                s.subscribe(List.of("a/b"));
                joins(s);
                return null;
            }
        });
    }

    void patterns() throws Exception {
        var quoted = Pattern.quote(name);
        try (var c = consumer("pattern", Map.of())) {
            c.subscribe(Pattern.compile(quoted + "\\.(a|b)"));
            joins(c);
            step("by a pattern of Java's", c::assignment);
        }
        for (var p : List.of(name.replace(".", "\\.") + "\\.[ab]", "(", "(?=a)")) {
            step("by the pattern " + p, () -> {
                try (var c = consumer("pattern2", Map.of())) {
                    c.subscribe(new SubscriptionPattern(p));
                    joins(c);
                    return c.assignment();
                }
            });
        }
    }

    void statics() throws Exception {
        var one = Map.<String, Object>of("group.instance.id", "one");
        var old = consumer("static", one);
        old.subscribe(List.of(topic));
        joins(old);
        step("static member", () -> old.groupMetadata().groupInstanceId());
        var young = consumer("static", one);
        young.subscribe(List.of(topic));
        step("another one with its id", () -> {
            joins(young);
            return young.assignment();
        });
        // The classic protocol fences the old member. The KIP-848 protocol rejects the new member.
        if (protocol.equals("classic")) {
            call("the first one polls", () -> until("it is told", () -> old.poll(SHORT).count() < 0));
        } else {
            call("the first one commits", () -> old.commitSync(Map.of(first, new OffsetAndMetadata(1))));
        }
        young.close();
        old.close();
        step("they stay", () -> admin.describeConsumerGroups(List.of(name + ".static")).all().get().values().stream().map(g -> g.members().stream().map(m -> m.groupInstanceId()).toList()).toList());
        step("remove one and another", () -> admin.removeMembersFromConsumerGroup(name + ".static", new RemoveMembersFromConsumerGroupOptions(
            List.of(new MemberToRemove("one"), new MemberToRemove("two")))).memberResult(new MemberToRemove("two")));
    }

    /** Tests a consumer that the admin client has removed from its group. */
    void stale() throws Exception {
        var c = consumer("stale", Map.of());
        c.subscribe(List.of(topic));
        joins(c);
        step("remove all", () -> admin.removeMembersFromConsumerGroup(name + ".stale", new RemoveMembersFromConsumerGroupOptions()).all());
        call("commit of a member that was removed", () -> c.commitSync(Map.of(first, new OffsetAndMetadata(1))));
        call("it joins again", () -> until("an assignment", () -> {
            try {
                joins(c);
                return true;
            } catch (KafkaException e) { // the consumer was still fetching its committed offsets
                return false;
            }
        }));
        c.close();
    }
}
