import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;

/**
 * A Kafka Streams application with exactly-once processing. It joins each order with its customer's region and
 * writes the result to the topic sales. It also sums the sales of each region and minute into the topic revenue.
 *
 * <p>A record in orders has an order id as its key and "customer,amount" as its value. A record in customers has a
 * customer as its key and a region as its value.
 *
 * <p>Options: instance names the client and its state folder, which is inside the folder state. threads and standbys
 * are Streams' numbers of threads and standby replicas. partitions applies to the topics that Shop creates. slow is
 * the time in milliseconds that the join takes for each order. feed is the number of orders that Shop writes a second.
 */
public class Shop {
    static final List<String> REGIONS = List.of("north", "east", "south", "west");
    static final int CUSTOMERS = 40;

    public static void main(String[] args) throws Exception {
        var options = new Options(args, Map.of("instance", "a", "state", System.getProperty("java.io.tmpdir") + "/shop",
            "threads", "1", "standbys", "0", "partitions", "4", "slow", "0", "feed", "0"));
        createTopics(options);
        if (options.number("feed") > 0) {
            feed(options);
        }
        var settings = options.settings(Map.of(
            "application.id", "shop",
            "client.id", "shop-" + options.text("instance"),
            "state.dir", options.text("state") + "/" + options.text("instance"),
            "num.stream.threads", options.number("threads"),
            "num.standby.replicas", options.number("standbys"),
            "processing.guarantee", "exactly_once_v2",
            "default.key.serde", Serdes.StringSerde.class,
            "default.value.serde", Serdes.StringSerde.class,
            "max.poll.records", 50)); // keeps a slow join within the transaction timeout
        var streams = new KafkaStreams(topology(options.number("slow")), new StreamsConfig(settings));
        streams.setStateListener((state, previous) -> System.out.println(state));
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    static Topology topology(int slowMs) {
        var builder = new StreamsBuilder();
        var customers = builder.<String, String>table("customers", Materialized.as("regions"));
        KStream<String, String> sales = builder.<String, String>stream("orders")
            .map((id, order) -> KeyValue.pair(field(order, 0), id + "," + field(order, 1)))
            .join(customers, (order, region) -> {
                LockSupport.parkNanos(slowMs * 1_000_000L);
                return order + "," + region;
            }, Joined.as("by-customer"));
        sales.to("sales");
        sales.groupBy((customer, sale) -> field(sale, 2), Grouped.as("by-region"))
            // The long grace period keeps the sums independent of the order in which partitions are read.
            .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(1)))
            .aggregate(() -> "0", (region, sale, sum) -> String.valueOf(Long.parseLong(sum) + Long.parseLong(field(sale, 1))),
                Materialized.as("sums"))
            .toStream((window, sum) -> window.key() + "@" + window.window().startTime())
            .to("revenue");
        return builder.build();
    }

    static String field(String value, int index) {
        return value.split(",")[index];
    }

    /** Creates the input and output topics, unless another instance has created them. */
    static void createTopics(Options options) throws Exception {
        try (var admin = Admin.create(options.address())) {
            for (var name : List.of("orders", "customers", "sales", "revenue")) {
                try {
                    admin.createTopics(List.of(new NewTopic(name, Optional.of(options.number("partitions")), Optional.empty()))).all().get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw e;
                    }
                }
            }
        }
    }

    /** Writes all customers, and then orders without end. */
    static void feed(Options options) {
        var producer = new KafkaProducer<>(options.address(), new StringSerializer(), new StringSerializer());
        for (int i = 0; i < CUSTOMERS; i++) {
            producer.send(new ProducerRecord<>("customers", "c" + i, REGIONS.get(i % REGIONS.size())));
        }
        producer.flush();
        Feed.start(options.number("feed"), n -> producer.send(new ProducerRecord<>("orders", "o" + n, "c" + n % CUSTOMERS + "," + (1 + n % 97))));
    }
}
