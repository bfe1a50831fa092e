package script_test

import (
	"strings"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestRefusals checks that the error for a bad line says what is wrong and what to do.
func TestRefusals(t *testing.T) {
	r := newRunner()
	for _, line := range []string{
		"topic create orders partitions=3",
		"consumer add c1 group=billing topics=orders",
		"consumer add c2 group=billing topics=orders",
	} {
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct{ line, want string }{
		{"topc create orders", "No command is called topc. Did you mean topic?"},
		{"tpoic create orders", "No command is called tpoic. Did you mean topic?"},
		{"create topic orders", "No command is called create. A line looks like this: topic create orders partitions=3. Type help for more examples."},
		{"topic", "topic needs a second word. Choose from: create, delete, partitions, config"},
		{"topic make orders", "topic make is not a command. Choose the second word from: create, delete"},
		{"topic create", "topic create needs more words. Example: topic create orders"},
		{"topic delete orders now", "topic delete does not expect the word now"},
		{"topic delete orders force=true", "topic delete has no setting force"},
		{"topic create orders", "TOPIC_ALREADY_EXISTS: A topic called orders already exists."},
		{"topic create <script>", "INVALID_TOPIC_EXCEPTION: <script> is not a valid topic name"},
		{"topic create x partitions=0", "partitions must be a whole number from 1 to 10000, not 0."},
		{"topic create x partitions=9999", "POLICY_VIOLATION: The cluster can have at most 10000 partitions"},
		{"topic create x retention.mss=1", "INVALID_CONFIG: "},
		{"topic create x partition=3", "Use partitions=3 instead of partition."},
		{"topic create x --partitions 3", "Use partitions=3 instead of --partitions."},
		{"topic create x replicas=3 replication=2", "a broker must be a whole number from 101 to 109, not 3"},
		{"consumer add c3 --group billing", "Use group=billing instead of --group."},
		{"topic delete payments", "UNKNOWN_TOPIC_OR_PARTITION: No topic is called payments. The only one is orders."},
		{"topic partitions orders 2", "INVALID_PARTITIONS: orders has 3 partitions, and that number can only grow."},
		{"send payments hello", "No topic is called payments. The only one is orders."},
		{"send orders", "send needs one value"},
		{"send orders a partition=3", "partition must be a whole number from 0 to 2, not 3."},
		{"producer add p1", "producer add needs a topic"},
		{"producer add p1 topic=orders rate=1000000/s", "The rate must be at most 100000/s."},
		{"producer add p1 topic=orders rate=fast", "fast is not a rate. Use 5/s"},
		{"producer add p1 topic=orders keys=a-1..b-3", "keys=a-1..b-3 is not a range"},
		{"producer pause p9", "No producer is called p9. None exists yet."},
		{"consumer crash c9", "No consumer is called c9. Choose from: c1, c2"},
		{"consumer thaw c1", "c1 is running, so it cannot thaw"},
		{"consumer add c1 group=billing topics=orders", "A consumer called c1 already exists."},
		{"consumer add c3 topics=orders", "consumer add needs a group and topics"},
		{"consumer add c3 group=billing topics=orders process=soon", "\"soon\" is not a duration"},
		{"consumer add c3 group=billing topics=orders commit=maybe", "Invalid value maybe for configuration commit"},
		{"member freeze audit kcat", "No group is called audit"},
		{"member thaw billing kcat", "No frozen member is called kcat. None exists yet."},
		{"group delete audit", "GROUP_ID_NOT_FOUND: No group is called audit"},
		{"expect owner orders c1", "orders is not a partition. Write the topic, a dash and the number"},
		{"expect ledger", "expect ledger needs a setting. Example: expect ledger lost=0"},
		{"fails expect ledger", "expect ledger needs a setting"}, // a syntax error does not satisfy "fails"
		{"expect owner orders-7 c1", "Partition orders-7 does not exist. orders has partitions 0 to 2."},
		{"advance", "advance needs more words. Example: advance 500ms"},
		{"advance 40d", "One line can advance time by at most 30 days."},
		{"play", "This run has no running clock"},
		{`goal "Few wait" lag billing >5`, ">5 is not a comparison"},
		{"expect records orders truck-1 >1000", ">1000 is not a comparison"},
		{"expect group billing lag>1000", "lag>1000 is not a comparison"},
		{"key=a", "A line must begin with a command"},
	} {
		if _, err := r.Run(c.line); err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s\n got: %v\nwant: %s", c.line, err, c.want)
		}
	}
	r.Live = true
	for _, line := range []string{"advance 1s", "settle", "play", "pause", "speed 2"} {
		if _, err := r.Run(line); err == nil || !strings.HasPrefix(err.Error(), "This room follows the wall clock") {
			t.Errorf("%s in a live room: got error %v, want one that begins with \"This room follows the wall clock\"", line, err)
		}
	}
}

// TestKafkasWords checks that "topic create" accepts the setting names of Kafka's tools and documentation. It also
// checks that replicas=3 means three replicas, not broker 3.
func TestKafkasWords(t *testing.T) {
	for _, settings := range []string{
		"replicas=3 partitions=2", "replication.factor=3 num.partitions=2", "--replication-factor=3 --partitions=2",
		"default.replication.factor=3 partitions=2", "replicas=101:102:103,102:103:101",
	} {
		r := newRunner()
		for _, line := range []string{
			"cluster brokers=3", "topic create orders " + settings, "expect topic orders partitions=2",
			"expect replicas orders-1 102,103,101",
		} {
			if _, err := r.Run(line); err != nil {
				t.Errorf("with the settings %s, the line %s failed: %v", settings, line, err)
			}
		}
	}
	if got := script.Equivalent("topic create orders replicas=3"); !strings.HasSuffix(got, " --topic orders --replication-factor 3") {
		t.Errorf("got the Kafka equivalent %s, want one that ends with --replication-factor 3", got)
	}
}

func TestOpening(t *testing.T) {
	r := newRunner()
	for _, line := range strings.Split(script.Opening, "\n") {
		if _, err := r.Run(line); err != nil {
			t.Fatalf("the line %s of Opening failed: %v", line, err)
		}
	}
	for _, line := range []string{
		"expect group billing state=Stable members=2",
		"expect order billing",
		"expect duplicates billing 0",
	} {
		if _, err := r.Run(line); err != nil {
			t.Errorf("after Opening, %s failed: %v", line, err)
		}
	}
	flights := 0
	for at, end := r.World.Now(), r.World.Now()+6000; at < end; at += 50 {
		r.World.Advance(at, 0)
		r.World.Flights(func(*sim.Flight) { flights++ })
	}
	if flights < 100 {
		t.Errorf("got %d sightings of records in transit in 6 s, want at least 100", flights)
	}
}

// TestTenThousandLines checks that a long script that keeps adding and removing clients runs without errors.
func TestTenThousandLines(t *testing.T) {
	r := newRunner()
	lines := []string{"topic create orders partitions=3"}
	for uint64(len(lines)) < statetest.Runs(10_000) {
		lines = append(lines,
			"producer add p1 topic=orders rate=50/s keys=truck-10..truck-15",
			"consumer add c1 group=billing topics=orders session.timeout.ms=6s auto.offset.reset=earliest",
			"consumer add c2 group=billing topics=orders session.timeout.ms=6s auto.offset.reset=earliest",
			"send orders \"a value\" key=truck-10",
			"advance 5s",
			"consumer crash c1",
			"consumer remove c1",
			"consumer remove c2",
			"producer remove p1",
			"settle",
			"advance 10s", // let the session of c1 expire
			// Check a partition and not the group: a group without members and offsets is deleted.
			"expect partition orders-0 start=0")
	}
	for n, line := range lines {
		if _, err := r.Run(line); err != nil {
			t.Fatalf("line %d: %s: %v", n+1, line, err)
		}
	}
	if err := r.World.Engine().Check(); err != nil {
		t.Error(err)
	}
}
