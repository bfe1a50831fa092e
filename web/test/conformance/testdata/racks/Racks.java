import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;

/**
 * Runs Kafka's assignors for new groups with one topic. An input line such as "range abb a,bc" has the assignor,
 * one rack letter for each member, and the racks of each partition. The output line has one digit per partition:
 * the index of its owner.
 */
class Racks {
    public static void main(String[] args) throws Exception {
        var in = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = in.readLine()) != null; ) {
            var words = line.split(" ");
            var members = new TreeMap<String, Subscription>();
            for (var rack : words[1].split("")) {
                members.put("" + members.size(), new Subscription(List.of("t"), null, List.of(), -1, Optional.of(rack)));
            }
            var partitions = new ArrayList<PartitionInfo>();
            for (var racks : words[2].split(",")) {
                var replicas = racks.chars().mapToObj(r -> new Node(r, "host", 1, Character.toString(r))).toArray(Node[]::new);
                partitions.add(new PartitionInfo("t", partitions.size(), replicas[0], replicas, replicas));
            }
            var assignor = words[0].equals("range") ? new RangeAssignor() : new StickyAssignor();
            var owners = new String[partitions.size()];
            assignor.assignPartitions(Map.of("t", partitions), members).forEach((m, list) -> list.forEach(p -> owners[p.partition()] = m));
            System.out.println(String.join("", owners));
        }
    }
}
