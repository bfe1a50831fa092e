import java.io.FileOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.cli.ConnectDistributed;

/**
 * A Kafka Connect worker in distributed mode. Its connector "lines" copies each line of a file to the topic lines,
 * exactly once.
 *
 * <p>Options: file is the source file. If sink names a file, the connector "copy" writes the topic to that file with
 * two tasks. feed is the number of lines that Lines appends to the source file a second.
 */
public class Lines {
    static final String CONVERTER = "org.apache.kafka.connect.storage.StringConverter";

    public static void main(String[] args) throws Exception {
        var options = new Options(args, Map.of("file", "lines.txt", "sink", "", "feed", "0"));
        if (options.number("feed") > 0) {
            var file = new PrintStream(new FileOutputStream(options.text("file"), true), true);
            Feed.start(options.number("feed"), n -> file.println("line " + n));
        }
        var worker = new ConnectDistributed().startConnect(workerSettings(options));
        var api = worker.rest().serverUrl();
        put(api, "lines", """
            {"connector.class": "FileStreamSource", "file": "%s", "topic": "lines", "exactly.once.support": "required",
             "topic.creation.default.partitions": "3", "topic.creation.default.replication.factor": "-1"}""".formatted(options.text("file")));
        if (!options.text("sink").isEmpty()) {
            put(api, "copy", """
                {"connector.class": "FileStreamSink", "file": "%s", "topics": "lines", "tasks.max": "2"}""".formatted(options.text("sink")));
        }
        System.out.println("RUNNING " + api);
        worker.awaitStop();
    }

    static Map<String, String> workerSettings(Options options) {
        var settings = new HashMap<String, String>(Map.of(
            "listeners", "http://127.0.0.1:0",
            "consumer.allow.auto.create.topics", "false", // the source connector creates the topic
            "plugin.discovery", "service_load", // scanning the class path takes many seconds
            "key.converter", CONVERTER,
            "value.converter", CONVERTER));
        for (var kind : new String[] {"config", "offset", "status"}) {
            settings.put(kind + ".storage.topic", "connect-" + (kind.equals("status") ? kind : kind + "s"));
            settings.put(kind + ".storage.replication.factor", "-1"); // the broker's default
        }
        options.settings(Map.of(
            "group.id", "connect-cluster",
            "exactly.once.source.support", "enabled",
            "scheduled.rebalance.max.delay.ms", 0)) // by default, the tasks of a killed worker wait five minutes for it
            .forEach((name, value) -> settings.put(name, value.toString()));
        return settings;
    }

    /** Creates or updates a connector. It retries for a minute, because a worker refuses changes during a rebalance. */
    static void put(URI api, String connector, String config) throws Exception {
        var request = HttpRequest.newBuilder(api.resolve("/connectors/" + connector + "/config"))
            .header("Content-Type", "application/json").PUT(HttpRequest.BodyPublishers.ofString(config)).build();
        var client = HttpClient.newHttpClient();
        for (int attempt = 1; ; attempt++) {
            var response = client.send(request, HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() < 300) {
                return;
            }
            if (attempt == 120) {
                throw new IllegalStateException("Connector " + connector + " was refused: " + response.body());
            }
            Thread.sleep(500);
        }
    }
}
