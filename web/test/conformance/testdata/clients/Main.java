import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Runs the test classes in PARTS. The first argument is the broker's address. The second, if not empty, selects
 * classes by name prefix.
 */
class Main {
    static final List<Function<String, Steps>> PARTS = List.of(Topics::new, Settings::new, Cluster::new, Producers::new, Transactions::new,
        Groups::new, broker -> new Consumers(broker, "classic"), broker -> new Consumers(broker, "consumer"), Shares::new,
        Reads::new, Members::new);

    public static void main(String[] args) throws Exception {
        var threads = new ArrayList<Thread>();
        for (var part : PARTS) {
            var thread = new Thread(() -> {
                var steps = part.apply(args[0]);
                if (args.length < 2 || steps.name.startsWith(args[1])) {
                    steps.call("to the end", steps::run);
                }
            });
            thread.start();
            threads.add(thread);
        }
        for (var thread : threads) {
            thread.join();
        }
        System.exit(0);
    }
}
