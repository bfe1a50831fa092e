import java.util.HashMap;
import java.util.Map;

/**
 * The arguments of an application, each written as name=value. A name with a dot is a Kafka setting, such as
 * bootstrap.servers. Any other name is an option of the application.
 */
final class Options {
    private final Map<String, String> options;
    private final Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:9092"));

    /** Parses args. The keys of defaults are the options that the application accepts. */
    Options(String[] args, Map<String, String> defaults) {
        options = new HashMap<>(defaults);
        for (var arg : args) {
            var pair = arg.split("=", 2);
            if (pair.length == 2 && pair[0].contains(".")) {
                settings.put(pair[0], pair[1]);
            } else if (pair.length == 2 && options.containsKey(pair[0])) {
                options.put(pair[0], pair[1]);
            } else {
                throw new IllegalArgumentException("Unknown argument " + arg + ". Use a Kafka setting or one of " + defaults);
            }
        }
    }

    String text(String name) {
        return options.get(name);
    }

    int number(String name) {
        return Integer.parseInt(options.get(name));
    }

    /** Returns the settings of a client that needs only the cluster's address. */
    Map<String, Object> address() {
        return Map.of("bootstrap.servers", settings.get("bootstrap.servers"));
    }

    /** Returns defaults, overridden by the Kafka settings among the arguments. */
    Map<String, Object> settings(Map<String, Object> defaults) {
        var all = new HashMap<>(defaults);
        all.putAll(settings);
        return all;
    }
}
