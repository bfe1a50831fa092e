package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/spf13/pflag"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/room/full"
)

// servedForTest is a running "partita serve --test".
type servedForTest struct {
	banner  string // the output before the ready line
	brokers []string
	url     string
	log     bytes.Buffer // read it only after wait
	cancel  func()
	wait    func() error
}

// serveForTest runs "partita serve --test" until the test ends, and reads its ready line.
func serveForTest(t *testing.T, flags ...string) *servedForTest {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	read, write := io.Pipe()
	s, ended := &servedForTest{cancel: cancel}, make(chan error, 1)
	s.wait = sync.OnceValue(func() error { return <-ended })
	go func() {
		p := program{out: write, errors: &s.log}
		ended <- p.run(ctx, append([]string{"serve", "--test"}, flags...)...)
		write.Close()
	}()
	t.Cleanup(func() { s.stop() })
	var brokers string
	lines := bufio.NewScanner(read)
	for lines.Scan() && !strings.HasPrefix(lines.Text(), "ready ") {
		s.banner += lines.Text() + "\n"
	}
	if _, err := fmt.Sscanf(lines.Text(), "ready bootstrap.servers=%s url=%s", &brokers, &s.url); err != nil {
		t.Fatalf("cannot read the ready line: %v; the server returned %v", err, s.stop())
	}
	s.brokers = strings.Split(brokers, ",")
	return s
}

func (s *servedForTest) stop() error {
	s.cancel()
	return s.wait()
}

// writeFile writes a text to a temporary file, and returns the file's path.
func writeFile(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "faults.txt")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestServeTestIsBare checks that the ready line names every broker, and that the cluster has no topic, no group and
// no limit on the size of a partition.
func TestServeTestIsBare(t *testing.T) {
	s := serveForTest(t, "--brokers", "3")
	if len(s.brokers) != 3 {
		t.Fatalf("the ready line names the brokers %q, want three", s.brokers)
	}
	if topics, err := newAdmin(t, s.brokers[1]).ListTopics(t.Context()); err != nil || len(topics) > 0 {
		t.Errorf("got the topics %v and the error %v, want none", topics.Names(), err)
	}
	if groups, err := newAdmin(t, s.brokers[2]).ListGroups(t.Context()); err != nil || len(groups) > 0 {
		t.Errorf("got the groups %v and the error %v, want none", groups.Groups(), err)
	}
	created, err := newAdmin(t, s.brokers[0]).CreateTopic(t.Context(), 2, -1, nil, "orders")
	if limit := created.Configs["retention.bytes"]; err != nil || limit.MaybeValue() != "-1" {
		t.Errorf("got retention.bytes=%s and the error %v, want a topic with Kafka's defaults", limit.MaybeValue(), err)
	}
}

// TestFailedFaultStopsServer checks that a wrong line in the file of faults ends the server with the line's place.
func TestFailedFaultStopsServer(t *testing.T) {
	file := writeFile(t, "advance 1s\nbroker crahs 101\n")
	if _, err := output(t, "serve", "--test", "--faults", file); err == nil || !strings.HasPrefix(err.Error(), file+":2: ") {
		t.Errorf("a misspelt command: got %v, want an error for line 2 at the start", err)
	}
	file = writeFile(t, "\nbroker crash 109\n")
	s := serveForTest(t, "--faults", file)
	conn, err := net.Dial("tcp", s.brokers[0])
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.Write([]byte{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0, 0}) // ApiVersions, version 0
	if err := s.wait(); err == nil || !strings.HasPrefix(err.Error(), file+":2: ") {
		t.Errorf("an unknown broker: got %v, want an error for line 2", err)
	}
}

// TestSavedRunShowsClients checks that a saved run replays a real client: its compressed records, its group, and the
// fault that hit it. The run must keep all three when the playground saves it again.
func TestSavedRunShowsClients(t *testing.T) {
	file := filepath.Join(t.TempDir(), "failed.partita")
	s := serveForTest(t, "--save", file, "--room-script", writeFile(t, "topic create orders partitions=1\nlink drop shop Produce direction=in"))
	client, err := kgo.NewClient(kgo.SeedBrokers(s.brokers...), kgo.ClientID("shop"), kgo.ProducerBatchCompression(kgo.ZstdCompression()),
		kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.MetadataMinAge(10e6))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	if err := client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: bytes.Repeat([]byte("pizza "), 100)}).FirstErr(); err != nil {
		t.Fatal(err)
	}
	if err := client.CommitRecords(t.Context(), client.PollFetches(t.Context()).Records()...); err != nil {
		t.Fatal(err)
	}
	client.Close()
	if err := s.stop(); err != nil {
		t.Fatal(err)
	}
	saved, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	text := string(saved)
	for range 2 {
		r, err := room.New(room.Config{Features: full.Features(), Code: "playground", Script: text})
		if err != nil {
			t.Fatal(err)
		}
		results := r.Script(0, "expect topic orders records=1\nexpect group billing lag=0\nshow records orders-0\nshow script")
		if results[0].Error != "" || results[1].Error != "" || !strings.Contains(results[2].Output, "pizza pizza") {
			t.Errorf("the replay lacks the record or the committed offset: %+v", results[:3])
		}
		notes := ""
		for _, note := range r.Picture(8, "").Notes {
			notes += texts.Plain(note.Text) + "\n"
		}
		if !slices.ContainsFunc(strings.Split(notes, "\n"), func(n string) bool { return strings.Contains(n, "Produce") && strings.Contains(n, "lost") }) {
			t.Errorf("the replay does not report the lost response:\n%s", notes)
		}
		text = results[3].Output
	}
}

// TestRefusalsNameTheirFlag checks that the log names the flag of a limit, also if the client gets no reason.
func TestRefusalsNameTheirFlag(t *testing.T) {
	s := serveForTest(t, "--max-topics", "1")
	createTopic(t, s.brokers[0], "first", -1)
	if second, err := newAdmin(t, s.brokers[0]).CreateTopic(t.Context(), -1, -1, nil, "second"); !strings.Contains(second.ErrMessage, "--max-topics") {
		t.Errorf("creating a second topic: got %v, want an error that names --max-topics", err)
	}

	s = serveForTest(t, "--max-partitions", "1", "--config", "num.partitions=2")
	client, err := kgo.NewClient(kgo.SeedBrokers(s.brokers...), kgo.AllowAutoTopicCreation(), kgo.UnknownTopicRetries(0))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	client.ProduceSync(t.Context(), &kgo.Record{Topic: "automatic"})
	if s.stop(); !strings.Contains(s.log.String(), "--max-partitions") {
		t.Errorf("after a refused automatic topic, the log is %q, want it to name --max-partitions", s.log.String())
	}
}

// TestEveryBudgetIsNamed checks that each flag of a limit occurs in the code that words the refusals.
func TestEveryBudgetIsNamed(t *testing.T) {
	waitOnly := []string{"max-processors", "max-answer-memory"} // These limits delay work and refuse none.
	var refusals []byte
	for _, file := range []string{"web/limit/limit_kinds.go", "engine/cluster/topic_admin.go", "engine/cluster/memory.go", "engine/sim/budget.go", "cmd/partita/file_limits.go"} {
		text, err := os.ReadFile("../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		refusals = append(refusals, text...)
	}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	new(budgetFlags).register(flags)
	flags.VisitAll(func(f *pflag.Flag) {
		if !bytes.Contains(refusals, []byte("--"+f.Name)) && !slices.Contains(waitOnly, f.Name) {
			t.Errorf("no refusal names --%s. Add a Limit to web/limit/limit_kinds.go, and refuse with Door.RefuseAt", f.Name)
		}
	})
}

// BenchmarkServeReady measures the time from the start of the process to its ready line. The budget is one second.
func BenchmarkServeReady(b *testing.B) {
	path := filepath.Join(b.TempDir(), "partita")
	if text, err := exec.Command("go", "build", "-o", path, ".").CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, text)
	}
	for b.Loop() {
		server := exec.Command(path, "serve", "--test", "--brokers", "3")
		out, err := server.StdoutPipe()
		if err == nil {
			err = server.Start()
		}
		if err != nil {
			b.Fatal(err)
		}
		line, _ := bufio.NewReader(out).ReadString('\n')
		server.Process.Kill()
		server.Wait()
		if !strings.HasPrefix(line, "ready ") {
			b.Fatalf("the server printed %q, want its ready line", line)
		}
	}
	if each := b.Elapsed().Seconds() / float64(b.N); each >= 1 {
		b.Errorf("the server is ready after %.2f s, want less than 1 s. Move work out of web.New", each)
	}
}
