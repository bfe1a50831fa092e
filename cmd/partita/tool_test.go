package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/monitor/poller/pollertest"
)

// frozenCluster starts a fake cluster with three brokers. Broker n leads orders-n, which has the record
// "record-n". After freeze is called, broker 1 accepts connections but never responds. The results near and far
// are group names. Broker 1 coordinates only the second of these groups.
func frozenCluster(t *testing.T) (servers []string, near, far string, freeze func()) {
	c, err := kfake.NewCluster(kfake.NumBrokers(3), kfake.SeedTopics(3, "orders"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	servers = c.ListenAddrs()
	for n := range int32(3) {
		if err := c.MoveTopicPartition("orders", n, n); err != nil {
			t.Fatal(err)
		}
		mustRun(t, servers[0], fmt.Sprintln("record-"+fmt.Sprint(n)), "produce", "orders", "--partition", fmt.Sprint(n))
	}
	for n := 0; n < 1000 && (near == "" || far == ""); n++ {
		if name := fmt.Sprint("g", n); c.CoordinatorFor(name) == 1 {
			far = name
		} else {
			near = name
		}
	}
	mustRun(t, servers[0], "", "groups", "reset-offsets", near, far, "--topic", "orders", "--to-earliest", "--execute")
	return servers, near, far, func() {
		c.Control(func(kmsg.Request) (kmsg.Response, error, bool) {
			c.KeepControl()
			return nil, nil, c.CurrentNode() == 1
		})
	}
}

// outcome is a test case: a command line, and the expected substrings of its output and of its error. Consecutive
// white space in the output counts as one space.
type outcome struct {
	line    string
	out     []string
	failure string
}

// checkOutcomes runs the command lines in parallel, because each may wait for a timeout, and checks their results.
func checkOutcomes(t *testing.T, servers string, all []outcome) {
	var wait sync.WaitGroup
	defer wait.Wait()
	for _, want := range all {
		wait.Go(func() {
			out, err := command(t, servers, "", strings.Fields(want.line)...)
			if (err == nil) != (want.failure == "") || err != nil && !strings.Contains(err.Error(), want.failure) {
				t.Errorf("partita %s: the error is %v, want %q", want.line, err, want.failure)
			}
			for _, text := range want.out {
				if !strings.Contains(strings.Join(strings.Fields(out), " "), text) {
					t.Errorf("partita %s: want %q in the output:\n%s", want.line, text, out)
				}
			}
		})
	}
}

// TestFrozenBroker checks that an unresponsive broker affects only the output about its own partitions and groups,
// even if it is first in --bootstrap-server.
func TestFrozenBroker(t *testing.T) {
	t.Parallel()
	servers, near, far, freeze := frozenCluster(t)
	freeze()
	all := []outcome{
		{"topics list", []string{"orders"}, ""},
		{"topics describe orders", []string{"Partition: 1 Leader: 1"}, ""},
		{"groups list", []string{near}, "Some groups are missing: Broker 1 "},
		{"groups describe " + near, []string{"orders 0 0 1 1", "orders 1 0 - -", "orders 2 0 1 1"}, ""},
		{"groups describe " + far + " " + near, []string{near + " orders 2 0 1 1"}, "did not answer within 4s"},
		{"groups reset-offsets " + near + " --topic orders --by-duration PT1H", []string{"orders 0 0", "orders 1 -", "orders 2 0"}, `"orders-1" have a leader that does not answer`},
		{"groups reset-offsets " + near + " --topic orders --to-latest --execute", nil, `"orders-1" have a leader that does not answer`},
		{"consume orders --last 1", []string{"record-0 record-2"}, "orders-1 was not read: Broker 1 "},
		{"consume orders --last 1 --partition 2", []string{"record-2"}, ""},
		{"import --watch 0", []string{"producer add to-orders", "group reset " + near + " orders-2", "not seen: the records and the lag of orders-1", "not seen: some groups"}, ""},
	}
	for i := range all {
		all[i].line += " --timeout 4s"
	}
	checkOutcomes(t, servers[1]+","+servers[0], all)
}

// TestPartitionWithoutLeader checks that commands still show the other partitions if one has no leader, and that
// an offset reset then changes no partition.
func TestPartitionWithoutLeader(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t)
	for _, p := range []string{"0", "1", "2"} {
		mustRun(t, server, "record-"+p+"\n", "produce", "orders", "--partition", p)
	}
	mustRun(t, server, "", "groups", "reset-offsets", "g", "--topic", "orders", "--to-earliest", "--execute")
	corrupter := pollertest.NewCorruptingProxy(t, server)
	corrupter.Edit(func(a kmsg.Response) {
		if m, ok := a.(*kmsg.MetadataResponse); ok {
			for _, topic := range m.Topics {
				if len(topic.Partitions) == 3 {
					topic.Partitions[1].Leader, topic.Partitions[1].ErrorCode = -1, kerr.LeaderNotAvailable.Code
				}
			}
		}
	})
	checkOutcomes(t, corrupter.Addr, []outcome{
		{"groups reset-offsets g --all-topics --to-latest --execute", nil, `"orders-1" have no leader`},
		{"groups reset-offsets g --all-topics --to-latest --dry-run", []string{"orders 0 1", "orders 1 -", "orders 2 1"}, `"orders-1" have no leader`},
		{"consume orders --last 1", []string{"record-0 record-2"}, "orders-1 was not read: There is no leader"},
		{"import --watch 0", []string{"producer add to-orders", "group reset g orders-2", "orders-1 has no leader there"}, ""},
	})
	checkOutcomes(t, corrupter.Addr, []outcome{{"groups describe g", []string{"orders 0 0 1 1", "orders 1 0 - -", "orders 2 0 1 1"}, ""}})
}

// TestNothingHalfDone checks that a command changes nothing if any part of it is rejected.
func TestNothingHalfDone(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t)
	mustRun(t, server, "", "topics", "create", "aXb")
	checkOutcomes(t, server, []outcome{
		{"topics alter orders --partitions 5 --config retention.ms=abc", nil, "Invalid value abc"},
		{"topics alter orders --partitions 2 --config retention.ms=777", nil, "3 partition"},
		{"topics create new orders", nil, "already exists"},
		{"topics delete orders unknown", nil, "Topic 'unknown' does not exist"},
		{"topics delete a.b", nil, "Topic 'a.b' does not exist"}, // the name must not match aXb as a regexp
	})
	out := mustRun(t, server, "", "topics", "describe")
	if !strings.Contains(out, "Topic: aXb") || !strings.Contains(out, "PartitionCount: 3") || strings.Contains(out, "retention.ms=777") || strings.Contains(out, "Topic: new") {
		t.Errorf("a refused command has changed something:\n%s", out)
	}
}

// TestOffsetsThroughAFile exports group offsets as CSV, changes them, and restores them with --from-file. One
// group name needs CSV quoting.
func TestOffsetsThroughAFile(t *testing.T) { forEachTarget(t, testOffsetsThroughAFile) }

func testOffsetsThroughAFile(t *testing.T, c target) {
	s, file := c.server, filepath.Join(t.TempDir(), "offsets.csv")
	mustRun(t, s, "a\nb\nc\n", "produce", "orders", "--partition", "0")
	mustRun(t, s, "", "groups", "reset-offsets", "g", `a,"b"`, "--topic", "orders:0", "--to-offset", "1", "--execute")
	export := func() string {
		return mustRun(t, s, "", "groups", "reset-offsets", `a,"b"`, "g", "--all-topics", "--to-current", "--export")
	}
	saved := export()
	if err := os.WriteFile(file, []byte(saved), 0o600); err != nil || saved != "\"a,\"\"b\"\"\",orders,0,1\ng,orders,0,1\n" {
		t.Fatalf("got the export %q and error %v, want two CSV lines with offset 1", saved, err)
	}
	mustRun(t, s, "", "groups", "reset-offsets", "--all-groups", "--topic", "orders:0", "--to-latest", "--execute")
	mustRun(t, s, "", "groups", "reset-offsets", "g", `a,"b"`, "--from-file", file, "--execute=false")
	if export() == saved {
		t.Error("the offsets are the saved ones again: --all-groups had no effect, or --execute=false applied the file")
	}
	mustRun(t, s, "", "groups", "reset-offsets", "g", `a,"b"`, "--from-file", file, "--execute")
	if now := export(); now != saved {
		t.Errorf("--from-file has restored %q, want %q", now, saved)
	}
	mustRun(t, s, "", "groups", "delete-offsets", "g", "--topic", "orders")
	if now := export(); strings.Contains(now, "g,orders") {
		t.Errorf("delete-offsets has left %q", now)
	}
}

// TestControlCharacters checks that control characters in a group name never reach the terminal.
func TestControlCharacters(t *testing.T) {
	t.Parallel()
	server := kfakeTarget(t).server
	mustRun(t, server, "a\n", "produce", "orders", "--partition", "0")
	mustRun(t, server, "", "groups", "reset-offsets", "evil\x1b]0;PWNED\x07\u009b", "--topic", "orders", "--to-earliest", "--execute")
	for _, line := range []string{"groups list", "groups list --state", "groups describe", "groups describe --format json", "import --watch 0"} {
		if out := mustRun(t, server, "", strings.Fields(line)...); !strings.Contains(out, "PWNED") || strings.ContainsAny(out, "\x1b\x07\u009b") {
			t.Errorf("partita %s printed %q, want the group name with its control characters escaped", line, out)
		}
	}
}

// TestLastRecords checks that --last handles compressed batches and data larger than one fetch, and that with
// --read-committed it stops at an open transaction.
func TestLastRecords(t *testing.T) {
	t.Parallel()
	server := startKafkaServer(t)
	mustRun(t, server, "a\nb\nc\n", "produce", "orders", "--partition", "0", "--compression-codec", "zstd")
	for range 4 {
		mustRun(t, server, strings.Repeat("x", 400_000)+"\n", "produce", "orders", "--partition", "1", "--compression-codec", "none")
	}
	client, err := kgo.NewClient(kgo.SeedBrokers(server), kgo.TransactionalID("open"), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := errors.Join(client.BeginTransaction(), client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("d")}).FirstErr()); err != nil {
		t.Fatal(err)
	}
	for flags, want := range map[string]string{
		"--last 3 --partition 0":                  "1 2 3",
		"--last 3 --partition 0 --read-committed": "1 2",
		"--last 9 --partition 1":                  "0 1 2 3",
		"--last 9 --max-messages 5":               "0 1 2 3 0",
	} {
		out := mustRun(t, server, "", append(strings.Fields("consume orders "+flags), "--format", `%o\n`)...)
		if got := strings.Join(strings.Fields(out), " "); got != want {
			t.Errorf("%s: offsets %s, want %s", flags, got, want)
		}
	}
}
