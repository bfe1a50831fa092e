import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.internals.RecordHeader;

/** Tests the producer without transactions, with records that are accepted and records that are rejected. */
class Producers extends Steps {
    Producers(String broker) {
        super(broker);
    }

    /** Returns the partition, offset and sizes of a sent record as text. */
    static String where(RecordMetadata m) {
        return m + " key " + m.serializedKeySize() + " value " + m.serializedValueSize() + (m.hasTimestamp() ? " has a time" : "");
    }

    void send(String what, Map<String, Object> settings, ProducerRecord<String, String> record) {
        step(what, () -> {
            try (var p = producer(settings)) {
                return where(p.send(record).get());
            }
        });
    }

    void run() throws Exception {
        var topic = topic("a", 2);
        for (var acks : List.of("0", "1", "all", "-1")) {
            send("acks " + acks, Map.of("acks", acks, "enable.idempotence", false), new ProducerRecord<>(topic, 0, "k", "v"));
        }
        for (var codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            send(codec, Map.of("compression.type", codec), new ProducerRecord<>(topic, 0, "k", "v".repeat(1000)));
        }
        send("acks 2", Map.of("acks", "2"), new ProducerRecord<>(topic, "v"));
        send("acks 1 and idempotence", Map.of("acks", "1", "enable.idempotence", true), new ProducerRecord<>(topic, "v"));
        send("by key", Map.of(), new ProducerRecord<>(topic, "truck-7", "v"));
        send("with headers", Map.of(), new ProducerRecord<>(topic, 1, "k", "v", List.of(new RecordHeader("h", "1".getBytes()), new RecordHeader("h", null))));
        send("nothing", Map.of(), new ProducerRecord<>(topic, 0, null, null));
        send("too large for the producer", Map.of("max.request.size", 1000), new ProducerRecord<>(topic, "v".repeat(2000)));
        send("too large for the buffer", Map.of("buffer.memory", 1000), new ProducerRecord<>(topic, "v".repeat(2000)));
        send("a partition that is not there", Map.of("max.block.ms", 3000), new ProducerRecord<>(topic, 7, "k", "v"));
        step("a partition below zero", () -> new ProducerRecord<>(topic, -1, "k", "v"));
        step("a time below zero", () -> new ProducerRecord<>(topic, 0, -1L, "k", "v"));
        send("a topic with a slash", Map.of(), new ProducerRecord<>("a/b", "v"));
        refused();
        misused(topic);
    }

    /** Sends records that the broker rejects because of the topic's settings. */
    void refused() throws Exception {
        var small = topic("small", 1);
        Settings.alter(this, small, "max.message.bytes", "500");
        Settings.alter(this, small, "cleanup.policy", "compact");
        Settings.alter(this, small, "message.timestamp.before.max.ms", "1000");
        send("too large for the topic", Map.of(), new ProducerRecord<>(small, "k", "v".repeat(2000)));
        send("no key, compacted", Map.of(), new ProducerRecord<>(small, "v"));
        send("too old", Map.of(), new ProducerRecord<>(small, 0, 5L, "k", "v"));
        send("right after all", Map.of(), new ProducerRecord<>(small, "k", "v"));
        var appended = topic("appended", 1);
        Settings.alter(this, appended, "message.timestamp.type", "LogAppendTime");
        step("time of appending", () -> {
            try (var p = producer(Map.of())) {
                return p.send(new ProducerRecord<>(appended, 0, 5L, "k", "v")).get().timestamp() > 5;
            }
        });
        Settings.alter(this, appended, "min.insync.replicas", "2");
        send("too few replicas", Map.of("retries", 0), new ProducerRecord<>(appended, "k", "v"));
        send("too few replicas, acks 1", Map.of("acks", "1"), new ProducerRecord<>(appended, "k", "v"));
    }

    void misused(String topic) {
        var p = producer(Map.of());
        step("partitions", () -> p.partitionsFor(topic));
        step("a transaction without an id", () -> {
            p.initTransactions();
            return null;
        });
        p.close();
        step("send when closed", () -> p.send(new ProducerRecord<>(topic, "v")).get());
        step("two wrong settings", () -> producer(Map.of("delivery.timeout.ms", 5)));
        step("idempotence without retries", () -> producer(Map.of("retries", 0, "enable.idempotence", true)));
        step("many in flight", () -> producer(Map.of("max.in.flight.requests.per.connection", 9, "enable.idempotence", true)));
        step("no broker", () -> new KafkaProducer<String, String>(Map.of("key.serializer", "x", "bootstrap.servers", "")));
    }
}
