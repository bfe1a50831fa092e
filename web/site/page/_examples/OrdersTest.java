import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.util.Map;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.*;

class OrdersTest {
    @RegisterExtension
    final Partita partita = new Partita();

    @Test
    void orderIsWrittenOnce() throws Exception {
        partita.run("topic create orders partitions=3");
        partita.run("link drop shop Produce direction=in"); // loses the next acknowledgement

        var settings = Map.<String, Object>of("bootstrap.servers", partita.brokers, "client.id", "shop");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "order-1", "two pizzas")).get();
        }
        partita.run("expect topic orders records=1");
    }
}

// Partita starts a cluster for each test, checks that its faults fired, and saves the run if the test fails.
class Partita implements BeforeEachCallback, AfterTestExecutionCallback, AfterEachCallback {
    private final HttpClient http = HttpClient.newHttpClient();
    private Process server;
    private String room;
    String brokers;

    public void beforeEach(ExtensionContext test) throws Exception {
        server = new ProcessBuilder("partita", "serve", "--test")
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var ready = server.inputReader().readLine().split("[ =]");
        brokers = ready[2];
        room = ready[4] + "/api/rooms/main";
    }

    void run(String line) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(room + "/script"))
            .POST(HttpRequest.BodyPublishers.ofString(line)).header("Content-Type", "text/x-partita");
        var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertTrue(response.statusCode() == 200, response.body());
    }

    public void afterTestExecution(ExtensionContext test) throws Exception {
        run("expect fired");
    }

    public void afterEach(ExtensionContext test) throws Exception {
        try {
            if (test.getExecutionException().isPresent()) {
                var file = Path.of(test.getRequiredTestMethod().getName() + ".partita");
                var request = HttpRequest.newBuilder(URI.create(room + "/run")).build();
                Files.write(file, http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body());
            }
        } finally {
            server.destroy();
            server.waitFor();
        }
    }
}
