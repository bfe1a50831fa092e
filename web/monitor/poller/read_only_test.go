package poller

import (
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/console/tools"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// TestOnlyLooks checks that the room sends only read-only requests to the brokers, even when a user types commands
// that would change the cluster.
func TestOnlyLooks(t *testing.T) {
	t.Parallel()
	broker, err := kfake.NewCluster(kfake.NumBrokers(2), kfake.SeedTopics(3, "orders"))
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	var mu sync.Mutex
	came := map[kmsg.Key]int{}
	broker.Control(func(q kmsg.Request) (kmsg.Response, error, bool) {
		mu.Lock()
		defer mu.Unlock()
		came[kmsg.Key(q.Key())]++
		broker.KeepControl()
		return nil, nil, false
	})
	cluster, err := client.Dial(t.Context(), client.Options{Servers: broker.ListenAddrs(), Timeout: pollertest.WaitTimeout, Only: client.Looking})
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(t.Context(), cluster, Config{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	v := pollertest.Enter(t, r, room.RoleViewer, room.Owner, "")
	for range 3 {
		v.Pull("orders")
	}
	for _, line := range []string{"kafka-topics --list", "kafka-topics --describe", "kafka-consumer-groups --describe --all-groups",
		"kafka-topics --delete --topic orders", "topic delete orders", "kafka-topics --create --topic new", "producer add p1 topic=orders",
		"kafka-configs --alter --topic orders --add-config retention.ms=1", "kafka-consumer-groups --reset-offsets --group g --topic orders --to-latest --execute",
		"kafka-consumer-groups --delete --group g", "kafka-consumer-groups --describe --group g", "kafka-share-groups --describe --group g",
		"kafka-transactions describe --transactional-id t", "echo a | kafka-console-producer --topic orders",
		"echo a | kcat -t orders", "kafka-console-consumer --topic orders --group g --max-messages 1", "kafka-console-share-consumer --topic orders",
		"kafka-console-consumer --topic orders --from-beginning", "kafka-acls --list", "kafka-acls --add --allow-principal User:a --topic orders",
		"kafka-leader-election --election-type unclean --all-topic-partitions", "kafka-log-dirs --describe", "kafka-configs --describe --entity-type groups"} {
		runConsoleLine(v, line)
	}
	if err := (&tools.Console{Cluster: cluster.ForTools(t.Context())}).RunArgs("kafka-topics", "--delete", "--topic", "orders"); err == nil {
		t.Error("a writable console deleted a topic, want the read-only connection to reject the request")
	}
	r.Stop()
	mu.Lock()
	defer mu.Unlock()
	if came[kmsg.FindCoordinator] > 0 {
		t.Error("the broker received FindCoordinator, want none: it creates __consumer_offsets or __transaction_state if they are missing")
	}
	if len(came) < 4 {
		t.Errorf("the broker received only %v, want at least 4 request types", came)
	}
	for key, times := range came {
		if !slices.Contains(client.Looking, key) {
			t.Errorf("the broker received %d %s requests, want only the read-only types in remote.Looking", times, key.Name())
		}
	}
}

// runConsoleLine runs one line in the console. It returns the output and whether the command failed.
func runConsoleLine(v *pollertest.Viewer, line string) (answer string, failed bool) {
	v.Ask(room.ToScript, line)
	result := v.Next(room.FromResult)
	return string(result[4+1+4+4:]), result[4] == 1
}

// TestConsole checks that the console prints the same output as Kafka's command line tools, and rejects commands
// that would change the cluster with a reason.
func TestConsole(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic delete orders\ntopic create places partitions=2 replication=3\nconsumer add c1 group=billing topics=places")
	w.waitForAgreement(t)
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	for line, want := range map[string]string{
		"kafka-topics --describe --topic places":                                                   "PartitionCount: 2",
		"kafka-topics --describe --topics-with-overrides":                                          "",
		"kafka-topics --list --exclude-internal":                                                   "places",
		"kafka-topics.sh --list --bootstrap-server x:9092":                                         "places",
		"kafka-consumer-groups --describe --group billing":                                         "places",
		"kafka-consumer-groups --describe --group b --member":                                      "!--member is not a recognized option",
		"kafka-topics --delete --topic places":                                                     "!the console only reads",
		"kafka-consumer-groups --reset-offsets --group new --topic places --to-latest --dry-run":   "NEW-OFFSET",
		"kafka-consumer-groups --reset-offsets --group new --topic places --to-latest --execute":   "!the console only reads",
		"kafka-consumer-groups --describe --group billing --group nobody":                          "!CURRENT-OFFSET",
		"kafka-transactions forceTerminateTransaction --transactionalId t":                         "!the console only reads",
		"kafka-console-consumer --topic places --from-beginning":                                   "Processed a total of 0",
		"kafka-console-consumer --topic places --group billing":                                    "!the console only reads",
		"kafka-log-dirs --describe --topic-list places":                                            `"partition":"places-0","size":-1,`,
		"kafka-configs --describe --all --topic places":                                            "retention.ms=",
		"kafka-configs --describe --all --broker 101":                                              "log.retention.ms=",
		"kafka-get-offsets --topic places":                                                         "places:1:",
		"kafka-transactions describe-producers --topic places --partition 2000000 --broker-id 101": "!does not host this topic-partition",
		"T=places; kafka-get-offsets \\\n  --topic $T | grep -c $T:":                               "2",
		"echo places | xargs kafka-topics --delete --topic":                                        "!the console only reads",
		"kafka-producer-perf-test --topic places --num-records 1 --record-size 1 --throughput 1":   "!the console only reads",
		"kafka-dump-log --files /data/places-0/00000000000000000000.log":                           "!the broker's machine",
		"kafka-cluster cluster-id":                                                                 "Cluster ID: ",
		"consumer crash c1":                                                                        "!the console only reads",
		"help":                                                                                     "kafka-topics --list",
	} {
		want, refused := strings.CutPrefix(want, "!")
		if got, failed := runConsoleLine(v, line); failed != refused || !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in the output (and a failure only if the table entry starts with !)", line, got, want)
		}
	}
	for question, want := range map[string]string{
		"find pla":                   "topic\tplaces\t2",
		"find ill":                   "group\tbilling\tplaces",
		"complete kafka-topics --de": "--describe --topic",
		"complete kafka-topics --describe --topic pl": "\nplaces",
	} {
		v.Ask(room.ToAsk, question)
		if got := string(v.Next(room.FromAnswer)[5:]); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want it to contain %q", question, got, want)
		}
	}
}

// TestParticipants checks that a participant cannot view a real cluster. A participant also cannot join as a
// consumer if the room has that feature disabled.
func TestParticipants(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "")
	id, err := w.outside.Open(&pollertest.Viewer{}, room.Visitor{Standing: room.Participant})
	if err != nil {
		t.Fatal(err)
	}
	for _, packet := range [][]byte{{room.ToHello, room.Version, room.RoleViewer, 0}, {room.ToPull, 24, 0}, {room.ToScript, 0, 0, 0, 0, 'x'}, {room.ToAsk, 0, 0, 0, 0}} {
		if err := w.outside.Receive(id, packet); err != ErrPresenters {
			t.Errorf("packet type %d from a participant: got error %v, want ErrPresenters", packet[0], err)
		}
	}
	if err := w.outside.Receive(id, room.AppendHello(nil, room.Hello{Role: room.RoleTab})); err != ErrNoSeats {
		t.Errorf("taking a seat: got error %v, want ErrNoSeats", err)
	}
}

// TestIdle checks that the room polls only for viewers that are active or are waiting for a frame.
func TestIdle(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "")
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	v.Pull("")
	v.Leave()
	if wishes, _ := w.outside.activeSelections(); len(wishes) > 0 {
		t.Errorf("after the last viewer left, the room polls for %q, want nothing", wishes)
	}
	pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "").Pull("orders")
	w.outside.mu.Lock()
	for _, s := range w.outside.sessions {
		s.asked = time.Now().Add(-awayAfter)
	}
	w.outside.mu.Unlock()
	if wishes, _ := w.outside.activeSelections(); len(wishes) > 0 {
		t.Errorf("with only an idle viewer (a hidden page), the room polls for %q, want nothing", wishes)
	}
	pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "").RequestFrame("orders")
	w.outside.cancel() // stop the polls, because a new frame would end the wait
	<-w.outside.done
	w.outside.mu.Lock()
	for _, s := range w.outside.sessions {
		s.waits, s.asked = true, time.Now().Add(-awayAfter) // simulates a viewer that has waited long for a frame
	}
	w.outside.mu.Unlock()
	if wishes, _ := w.outside.activeSelections(); len(wishes) == 0 {
		t.Error("the room stopped polling although a viewer is waiting for a frame")
	}
}
