import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Tests transactions: normal use, calls in the wrong order, fencing, and the admin client's view of them. */
class Transactions extends Steps {
    String topic;

    Transactions(String broker) {
        super(broker);
    }

    KafkaProducer<String, String> with(String id) {
        return producer(Map.of("transactional.id", name + "." + id, "transaction.timeout.ms", 50_000));
    }

    void run() throws Exception {
        topic = topic("a", 1);
        used();
        misused();
        fenced();
        watched();
        step("a timeout that is too long", () -> {
            try (var p = producer(Map.of("transactional.id", name + ".long", "transaction.timeout.ms", 100_000_000))) {
                p.initTransactions();
                return null;
            }
        });
    }

    void used() {
        var p = with("used");
        call("init", p::initTransactions);
        for (var commits : List.of(true, false)) {
            call("begin, " + commits, p::beginTransaction);
            step("send, " + commits, () -> p.send(new ProducerRecord<>(topic, 0, "k", "v")).get());
            call("offsets, " + commits, () -> p.sendOffsetsToTransaction(Map.of(part(topic, 0), new OffsetAndMetadata(1, "m")), new ConsumerGroupMetadata(name + ".g")));
            call("end, " + commits, commits ? p::commitTransaction : p::abortTransaction);
        }
        step("what the group has", () -> admin.listConsumerGroupOffsets(name + ".g").partitionsToOffsetAndMetadata());
        call("begin once more", p::beginTransaction);
        call("offsets of a member that is none", () -> p.sendOffsetsToTransaction(Map.of(part(topic, 0), new OffsetAndMetadata(1)),
            new ConsumerGroupMetadata(name + ".g", 5, "nobody", Optional.empty())));
        call("commit after that", p::commitTransaction);
        call("abort after that", p::abortTransaction);
        p.close();
    }

    void misused() {
        var p = with("misused");
        call("begin before init", p::beginTransaction);
        call("init, then", p::initTransactions);
        call("init twice", p::initTransactions);
        step("send outside", () -> p.send(new ProducerRecord<>(topic, "v")).get());
        call("commit what was not begun", p::commitTransaction);
        call("abort what was not begun", p::abortTransaction);
        // After the two invalid calls above, close() without a timeout would block forever.
        p.close(Duration.ZERO);
        var q = with("misused2");
        q.initTransactions();
        call("an empty transaction", () -> {
            q.beginTransaction();
            q.commitTransaction();
        });
        call("a record that is too large", () -> {
            q.beginTransaction();
            q.send(new ProducerRecord<>(topic, 0, "k", "v".repeat(2_000_000))).get();
        });
        call("commit it", q::commitTransaction);
        call("abort it", q::abortTransaction);
        call("begin twice", () -> {
            q.beginTransaction();
            q.beginTransaction();
        });
        q.close(Duration.ZERO);
    }

    /** Tests two producers with the same transactional id. The newer producer fences the older one. */
    void fenced() throws Exception {
        var old = with("fenced");
        old.initTransactions();
        old.beginTransaction();
        old.send(new ProducerRecord<>(topic, "old")).get();
        var young = with("fenced");
        call("the younger one's init", young::initTransactions);
        step("the older one sends", () -> old.send(new ProducerRecord<>(topic, "old")).get());
        fails("the older one commits", old::commitTransaction);
        call("the older one aborts", old::abortTransaction);
        call("the younger one begins", young::beginTransaction);
        young.send(new ProducerRecord<>(topic, "young")).get();
        step("the admin client fences", () -> admin.fenceProducers(List.of(name + ".fenced")).fencedProducers());
        call("the younger one commits", young::commitTransaction);
        old.close();
        young.close();
    }

    void watched() throws Exception {
        var id = name + ".watched";
        var p = with("watched");
        p.initTransactions();
        p.beginTransaction();
        p.send(new ProducerRecord<>(topic, "v")).get();
        step("list", () -> admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern(name + ".*")).all().get().stream()
            .map(t -> t.transactionalId() + " " + t.state()).collect(Collectors.toSet()));
        step("list ongoing ones", () -> admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern(name + ".w.*").filterStates(List.of(TransactionState.ONGOING))).all());
        step("list by a pattern that is none", () -> admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern("(")).all());
        step("list old ones", () -> admin.listTransactions(new ListTransactionsOptions().filterOnTransactionalIdPattern(name + ".*").filterOnDuration(1_000_000)).all().get().stream()
            .map(t -> t.transactionalId() + " " + t.state()).collect(Collectors.toSet()));
        step("describe", () -> admin.describeTransactions(List.of(id)).description(id));
        step("describe nobody", () -> admin.describeTransactions(List.of(name + ".none")).description(name + ".none"));
        step("producers", () -> admin.describeProducers(List.of(part(topic, 0))).partitionResult(part(topic, 0)).get().activeProducers().stream()
            .filter(s -> s.currentTransactionStartOffset().isPresent()).map(s -> s.producerEpoch() + " " + s.lastSequence() + " " + s.coordinatorEpoch() + " " + s.currentTransactionStartOffset()).toList());
        var state = admin.describeProducers(List.of(part(topic, 0))).partitionResult(part(topic, 0)).get().activeProducers().stream().filter(s -> s.currentTransactionStartOffset().isPresent()).findFirst().get();
        step("abort with an old epoch", () -> admin.abortTransaction(new AbortTransactionSpec(part(topic, 0), state.producerId(), (short) (state.producerEpoch() - 1), 0)).all());
        step("abort", () -> admin.abortTransaction(new AbortTransactionSpec(part(topic, 0), state.producerId(), (short) state.producerEpoch(), 0)).all());
        step("terminate", () -> admin.forceTerminateTransaction(id).result());
        step("terminate nobody's", () -> admin.forceTerminateTransaction(name + ".none").result());
        call("commit what was terminated", p::commitTransaction);
        p.close();
    }
}
