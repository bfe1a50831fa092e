import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Tests the consumer in special cases: open and aborted transactions, deleted records, and different leader
 * epochs.
 */
class Reads extends Steps {
    static final Duration SHORT = Duration.ofMillis(100);

    TopicPartition p;

    Reads(String broker) {
        super(broker);
    }

    KafkaConsumer<String, String> at(long offset, Map<String, Object> more) {
        var all = new HashMap<String, Object>(Map.of("auto.offset.reset", "earliest", "enable.auto.commit", false));
        all.putAll(more);
        var c = new KafkaConsumer<>(settings(all), new StringDeserializer(), new StringDeserializer());
        c.assign(List.of(p));
        c.seek(p, offset);
        return c;
    }

    /** Polls until the consumer's position reaches end. The position also advances over transaction markers. */
    List<String> upTo(KafkaConsumer<String, String> c, long end) throws Exception {
        var came = new ArrayList<String>();
        until("offset " + end, () -> {
            c.poll(SHORT).forEach(r -> came.add(r.offset() + "=" + r.value()));
            return c.position(p) >= end;
        });
        return came;
    }

    void run() throws Exception {
        p = part(topic("a", 1), 0);
        transactions();
        epochs();
        deleted();
        made();
    }

    void transactions() throws Exception {
        var t = producer(Map.of("transactional.id", name));
        t.initTransactions();
        for (var ends : List.of("commits", "aborts", "stays open")) {
            t.beginTransaction();
            t.send(new ProducerRecord<>(p.topic(), "k", ends)).get();
            if (ends.equals("commits")) {
                t.commitTransaction();
            } else if (ends.equals("aborts")) {
                t.abortTransaction();
            }
        }
        Map<String, Object> committed = Map.of("isolation.level", "read_committed");
        try (var c = at(0, committed); var u = at(0, Map.of())) {
            step("committed ones", () -> upTo(c, 4));
            step("all", () -> upTo(u, 5));
            step("end for committed ones", () -> c.endOffsets(List.of(p)));
            step("end", () -> u.endOffsets(List.of(p)));
            step("lag to committed ones", () -> c.currentLag(p));
            t.sendOffsetsToTransaction(Map.of(p, new OffsetAndMetadata(4)), new ConsumerGroupMetadata(name + ".g"));
            fails("an offset in an open transaction", () -> {
                try (var g = at(0, Map.of("group.id", name + ".g"))) {
                    g.committed(Set.of(p), Duration.ofSeconds(1));
                }
            });
            t.commitTransaction();
            step("committed ones at last", () -> upTo(c, 6));
        }
        step("the offset then", () -> {
            try (var g = at(0, Map.of("group.id", name + ".g"))) {
                return g.committed(Set.of(p));
            }
        });
        t.close();
    }

    void epochs() {
        for (var epoch : List.of(0, 7)) {
            step("seek with epoch " + epoch, () -> {
                try (var c = at(0, Map.of())) {
                    c.seek(p, new OffsetAndMetadata(2, Optional.of(epoch), ""));
                    return upTo(c, 5);
                }
            });
        }
        step("seek beyond the end with an epoch", () -> {
            try (var c = at(0, Map.of("auto.offset.reset", "none"))) {
                c.seek(p, new OffsetAndMetadata(50, Optional.of(0), ""));
                return upTo(c, 51);
            }
        });
    }

    void deleted() throws Exception {
        admin.deleteRecords(Map.of(p, RecordsToDelete.beforeOffset(3))).all().get();
        try (var c = at(0, Map.of()); var n = at(0, Map.of("auto.offset.reset", "none")); var l = at(0, Map.of("auto.offset.reset", "latest"))) {
            step("after records are deleted", () -> upTo(c, 5));
            step("after records are deleted, and no reset", () -> upTo(n, 5));
            step("after records are deleted, to the latest", () -> upTo(l, 5));
        }
    }

    /** Tests topics that the broker creates automatically when a client uses them. */
    void made() {
        step("a record makes a topic", () -> {
            try (var s = producer(Map.of())) {
                return Producers.where(s.send(new ProducerRecord<>(name + ".made", "v")).get());
            }
        });
        step("a consumer makes a topic", () -> {
            try (var c = new KafkaConsumer<>(settings(Map.of("allow.auto.create.topics", true)), new StringDeserializer(), new StringDeserializer())) {
                until("it is there", () -> !c.partitionsFor(name + ".made2").isEmpty());
                return c.partitionsFor(name + ".made2");
            }
        });
        step("a consumer makes none", () -> {
            try (var c = new KafkaConsumer<>(settings(Map.of("allow.auto.create.topics", false)), new StringDeserializer(), new StringDeserializer())) {
                return c.partitionsFor(name + ".made3");
            }
        });
    }
}
