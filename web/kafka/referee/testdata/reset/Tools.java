import java.io.BufferedReader;
import java.io.InputStreamReader;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.tools.consumer.group.ConsumerGroupCommand;
import org.apache.kafka.tools.consumer.group.ShareGroupCommand;

/** Runs each line of the input with Kafka's tool for groups, and prints a form feed behind its output. */
public class Tools {
    public static void main(String[] args) throws Exception {
        Exit.setExitProcedure((status, message) -> { throw new IllegalStateException("the tool has ended"); });
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; System.out.print("\f")) {
            String[] flags = ("--bootstrap-server " + args[0] + line.substring(line.indexOf(' '))).split(" +");
            try {
                if (line.startsWith("kafka-share-groups")) {
                    ShareGroupCommand.main(flags);
                } else {
                    ConsumerGroupCommand.main(flags);
                }
            } catch (RuntimeException refusal) {
                System.out.println(refusal);
            }
        }
        System.out.flush();
    }
}
