import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;

/** Tests the admin client with valid and invalid settings of topics, brokers, groups and client metrics. */
class Settings extends Steps {
    Settings(String broker) {
        super(broker);
    }

    void run() throws Exception {
        var t = new ConfigResource(Type.TOPIC, topic("a", 1));
        topics(t);
        describe(t);
        brokers();
        groups();
        metrics();
        step("alter nobody's", () -> alter(true, new ConfigResource(Type.TOPIC, name + ".none"), op(OpType.SET, "retention.ms", "5")));
        step("alter of a kind that is none", () -> alter(true, new ConfigResource(Type.UNKNOWN, "x"), op(OpType.SET, "retention.ms", "5")));
        step("describe nobody's", () -> admin.describeConfigs(List.of(new ConfigResource(Type.TOPIC, name + ".none"))).values());
        step("describe a topic without a name", () -> admin.describeConfigs(List.of(new ConfigResource(Type.TOPIC, ""))).values());
    }

    static AlterConfigOp op(OpType type, String name, String value) {
        return new AlterConfigOp(new ConfigEntry(name, value), type);
    }

    /**
     * Changes a topic setting and waits until the broker has applied it. Other test classes use this for their
     * setup.
     */
    static void alter(Steps by, String topic, String name, String value) throws Exception {
        by.admin.incrementalAlterConfigs(Map.of(new ConfigResource(Type.TOPIC, topic), List.of(op(OpType.SET, name, value)))).all().get();
        by.settled();
    }

    Object alter(boolean validate, ConfigResource of, AlterConfigOp... ops) {
        return admin.incrementalAlterConfigs(Map.of(of, List.of(ops)), new AlterConfigsOptions().validateOnly(validate)).values();
    }

    /** Changes a setting. Prints the result, and the resource's explicit settings after the change. */
    void change(ConfigResource of, OpType type, String name, String value) {
        step(of.type() + " " + type + " " + name + "=" + value, () -> {
            var came = outcome(alter(false, of, op(type, name, value)));
            settled();
            return came + " " + set(of);
        });
    }

    /** Returns the settings of a resource that are neither defaults nor static broker settings. */
    List<String> set(ConfigResource of) throws Exception {
        return admin.describeConfigs(List.of(of)).all().get().get(of).entries().stream().filter(e -> !e.isDefault() && e.source() != ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG)
            .map(e -> e.name() + "=" + e.value()).sorted().collect(Collectors.toList());
    }

    void topics(ConfigResource t) {
        change(t, OpType.SET, "retention.ms", "60000");
        change(t, OpType.SET, "retention.ms", "soon");
        change(t, OpType.SET, "retention.ms", "-7");
        change(t, OpType.SET, "retention.ms", null);
        change(t, OpType.SET, "no.such.thing", "1");
        change(t, OpType.DELETE, "no.such.thing", null);
        change(t, OpType.APPEND, "cleanup.policy", "compact");
        change(t, OpType.APPEND, "cleanup.policy", "compact");
        change(t, OpType.SUBTRACT, "cleanup.policy", "delete");
        change(t, OpType.SUBTRACT, "cleanup.policy", "compact");
        change(t, OpType.APPEND, "retention.ms", "5");
        change(t, OpType.SET, "min.cleanable.dirty.ratio", "1.5");
        change(t, OpType.SET, "min.insync.replicas", "0");
        change(t, OpType.SET, "segment.bytes", "1");
        change(t, OpType.DELETE, "cleanup.policy", null);
        step("only validated", () -> outcome(alter(true, t, op(OpType.SET, "segment.ms", "7000"))) + " " + outcome(alter(true, t, op(OpType.SET, "segment.ms", "x"))) + " " + set(t));
        step("one setting twice", () -> alter(false, t, op(OpType.SET, "segment.ms", "7000"), op(OpType.SET, "segment.ms", "8000")));
        step("one of two is wrong", () -> outcome(alter(false, t, op(OpType.SET, "segment.ms", "7000"), op(OpType.SET, "flush.ms", "x"))) + " " + set(t));
    }

    void describe(ConfigResource t) {
        step("describe", () -> {
            var lines = new ArrayList<String>();
            for (var e : admin.describeConfigs(List.of(t), new DescribeConfigsOptions().includeSynonyms(true)).all().get().get(t).entries()) {
                if (Set.of("retention.ms", "segment.bytes", "cleanup.policy", "min.insync.replicas", "compression.type", "unclean.leader.election.enable").contains(e.name())) {
                    lines.add(e.toString());
                }
            }
            return Set.copyOf(lines);
        });
        step("names", () -> admin.describeConfigs(List.of(t)).all().get().get(t).entries().stream().map(ConfigEntry::name).collect(Collectors.toSet()));
    }

    void brokers() {
        var b = new ConfigResource(Type.BROKER, "101");
        change(b, OpType.SET, "log.cleaner.backoff.ms", "x");
        change(b, OpType.SET, "broker.id", "5");
        change(b, OpType.SET, "num.partitions", "x");
        change(b, OpType.SET, "no.such.thing", "x");
        step("validated for a broker", () -> alter(true, b, op(OpType.SET, "log.retention.ms", "x")));
        step("validated for a broker, right", () -> alter(true, b, op(OpType.SET, "log.retention.ms", "77777")));
        step("validated for all brokers", () -> alter(true, new ConfigResource(Type.BROKER, ""), op(OpType.SET, "log.retention.ms", "x")));
        step("for a broker without a number", () -> alter(true, new ConfigResource(Type.BROKER, "first"), op(OpType.SET, "log.retention.ms", "1000")));
        step("describe an unknown broker", () -> admin.describeConfigs(List.of(new ConfigResource(Type.BROKER, "99")), new DescribeConfigsOptions().timeoutMs(2000)).values());
        var loggers = new ConfigResource(Type.BROKER_LOGGER, "101");
        step("a logger's level that is none", () -> alter(true, loggers, op(OpType.SET, "kafka.server", "LOUD")));
    }

    void groups() {
        var g = new ConfigResource(Type.GROUP, name + ".g");
        change(g, OpType.SET, "consumer.session.timeout.ms", "50000");
        change(g, OpType.SET, "consumer.session.timeout.ms", "0");
        change(g, OpType.SET, "share.session.timeout.ms", "5");
        change(g, OpType.SET, "consumer.heartbeat.interval.ms", "x");
        change(g, OpType.SET, "share.auto.offset.reset", "earliest");
        change(g, OpType.SET, "share.auto.offset.reset", "none");
        change(g, OpType.SET, "share.isolation.level", "dirty");
        change(g, OpType.SET, "share.record.lock.duration.ms", "1");
        change(g, OpType.SET, "no.such.thing", "1");
        change(g, OpType.DELETE, "consumer.session.timeout.ms", null);
        step("for a group without a name", () -> alter(false, new ConfigResource(Type.GROUP, ""), op(OpType.SET, "consumer.session.timeout.ms", "50000")));
        step("groups with settings", () -> admin.listConfigResources(Set.of(Type.GROUP), new org.apache.kafka.clients.admin.ListConfigResourcesOptions()).all().get().stream()
            .filter(r -> r.name().startsWith(name)).collect(Collectors.toSet()));
    }

    void metrics() {
        var m = new ConfigResource(Type.CLIENT_METRICS, name + ".m");
        change(m, OpType.SET, "interval.ms", "60000");
        change(m, OpType.DELETE, "interval.ms", null);
        step("clients' metrics with settings", () -> admin.listClientMetricsResources().all().get().stream().filter(r -> r.name().startsWith(name)).toList());
    }
}
