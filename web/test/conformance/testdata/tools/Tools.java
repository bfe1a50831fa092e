import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs one Kafka tool for each input line. A line has the tool's class and its arguments, and can end with <<<
 * and the tool's input. A form feed is printed after each tool's output.
 */
public class Tools {
    static class Ended extends Error {}

    public static void main(String[] args) throws Exception {
        var out = System.out;
        System.setErr(out);
        Exit.setExitProcedure((status, message) -> {
            // Discard further output, because some tools catch Ended and print it.
            var nowhere = new java.io.PrintStream(java.io.OutputStream.nullOutputStream());
            System.setOut(nowhere);
            System.setErr(nowhere);
            throw new Ended();
        });
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            String[] parts = line.split(" <<< ");
            line = parts[0];
            System.setIn(new java.io.ByteArrayInputStream((parts.length > 1 ? parts[1] + "\n" : "").getBytes()));
            int blank = line.indexOf(' ');
            String server = line.contains("DumpLog") ? "" : " --bootstrap-server " + args[0];
            String rest = line.substring(blank);
            // kafka-cluster wants its subcommand first.
            String[] flags = (line.contains("ClusterTool") ? rest + server : server + rest).trim().split(" +");
            try {
                Class.forName(line.substring(0, blank)).getMethod("main", String[].class).invoke(null, (Object) flags);
            } catch (InvocationTargetException refusal) {
                System.out.println(refusal.getCause());
            }
            System.setOut(out);
            System.setErr(out);
            out.print("\f");
            out.flush();
        }
    }
}
