package broker

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// If PARTITA_WORKER is set, the test binary runs franzWorker instead of the tests. This gives tests a worker
// process that they can kill.
func init() {
	if servers := os.Getenv("PARTITA_WORKER"); servers != "" {
		fmt.Println(franzWorker(servers))
		os.Exit(1)
	}
}

// franzWorker copies the topic "in" to the topic "in-out" in transactions, and prints a line after each step.
func franzWorker(servers string) error {
	ctx := context.Background()
	s, err := kgo.NewGroupTransactSession(kgo.SeedBrokers(servers), kgo.TransactionalID("etl"), kgo.ConsumerGroup("etl"), kgo.InstanceID("etl"),
		kgo.ConsumeTopics("in"), kgo.FetchIsolationLevel(kgo.ReadCommitted()), kgo.RequireStableFetchOffsets(),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.FetchMaxWait(500*time.Millisecond),
		// Use a short timeout: a restarted worker cannot fetch its offsets until the killed worker's transaction
		// times out.
		kgo.TransactionTimeout(3*time.Second))
	if err != nil {
		return err
	}
	for {
		some := s.PollRecords(ctx, 10)
		if err := some.Err(); err != nil {
			return err
		}
		if err := s.Begin(); err != nil {
			return err
		}
		some.EachRecord(func(r *kgo.Record) {
			s.Produce(ctx, &kgo.Record{Topic: "in-out", Key: r.Key, Value: r.Value}, nil)
		})
		fmt.Println("begun")
		if err := s.Client().Flush(ctx); err != nil {
			return err
		}
		fmt.Println("written")
		if _, err := s.End(ctx, kgo.TryCommit); err != nil {
			return err
		}
		fmt.Println("committed")
	}
}

// worker is a child process that prints a line after each step of its work.
type worker struct {
	t     testing.TB
	cmd   *exec.Cmd
	in    io.Closer
	lines chan string // the process's output lines; closed when the output ends
}

// startWorker starts a child process, which is killed when the test ends.
func startWorker(t testing.TB, env []string, args ...string) *worker {
	t.Helper()
	w := &worker{t: t, cmd: exec.Command(args[0], args[1:]...), lines: make(chan string, 1000)}
	w.cmd.Env, w.cmd.Stderr = append(os.Environ(), env...), os.Stderr
	in, err := w.cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := w.cmd.StdoutPipe()
	if err == nil {
		err = w.cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	w.in = in
	t.Cleanup(func() { w.kill() })
	go func() {
		defer close(w.lines)
		for s := bufio.NewScanner(out); s.Scan(); {
			w.lines <- s.Text()
		}
	}()
	return w
}

// waitForLine waits until the worker prints a line that begins with text.
func (w *worker) waitForLine(text string) {
	w.t.Helper()
	for limit := time.After(testTimeout); ; {
		select {
		case line, more := <-w.lines:
			switch {
			case !more:
				w.t.Fatalf("%v exited before it printed %q", w.cmd.Args, text)
			case strings.HasPrefix(line, "error"):
				w.t.Fatalf("%v printed an error: %s", w.cmd.Args, line)
			case strings.HasPrefix(line, text):
				return
			}
		case <-limit:
			w.t.Fatalf("timed out waiting for %v to print %q", w.cmd.Args, text)
		}
	}
}

// kill kills the worker with SIGKILL and waits for it to exit.
func (w *worker) kill() {
	w.cmd.Process.Kill()
	for range w.lines {
	}
	w.cmd.Wait()
}

// TestExactlyOnceWithKills checks exactly-once processing with a franz-go worker that is killed at each step of a
// transaction.
func TestExactlyOnceWithKills(t *testing.T) {
	p := start(t)
	p.exactlyOnce(func() *worker { return startWorker(t, []string{"PARTITA_WORKER=" + p.Addr()}, os.Args[0]) },
		"begun", "committed", "written", "written", "begun", "committed")
}

// exactlyOnce starts a worker that copies records in transactions, and kills and restarts it at each of the
// phases. It then checks that the output has each record exactly once, in order for each key.
func (p *testServer) exactlyOnce(run func() *worker, phases ...string) {
	t := p.t
	p.topic("in partitions=2")
	p.topic("in-out partitions=2")
	producer, ctx := p.franz(kgo.DefaultProduceTopic("in")), within(t)
	n := 0 // the number of records in the input
	for _, phase := range phases {
		// Each worker gets new records, because the previous worker can finish all records before the kill.
		for range 40 {
			producer.Produce(ctx, &kgo.Record{Key: fmt.Append(nil, n%7), Value: fmt.Append(nil, n)}, nil)
			n++
		}
		if err := producer.Flush(ctx); err != nil {
			t.Fatal(err)
		}
		w := run()
		w.waitForLine(phase)
		w.kill()
	}
	last := run()
	for committed, tick := 0, time.Tick(20*time.Millisecond); committed < n; <-tick {
		offsets, err := kadm.NewClient(producer).FetchOffsets(ctx, "etl")
		if err != nil {
			t.Fatalf("the workers committed %d of %d records: %v", committed, n, err)
		}
		committed = 0
		offsets.Each(func(o kadm.OffsetResponse) { committed += int(o.At) })
	}
	last.kill()
	for part := range int32(2) { // write an end marker to each partition, so the consumer knows when to stop
		c := p.franz(kgo.RecordPartitioner(kgo.ManualPartitioner()))
		if err := c.ProduceSync(ctx, &kgo.Record{Topic: "in-out", Partition: part, Value: []byte("end")}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	seen, newest, ends := map[string]int{}, map[string]int{}, 0
	for c := p.franz(kgo.ConsumeTopics("in-out"), kgo.FetchIsolationLevel(kgo.ReadCommitted())); ends < 2; {
		f := c.PollFetches(ctx)
		if err := f.Err(); err != nil {
			t.Fatal(err)
		}
		f.EachRecord(func(r *kgo.Record) {
			value, number, key := string(r.Value), 0, string(r.Key)
			if value == "end" {
				ends++
				return
			}
			fmt.Sscan(value, &number)
			if seen[value]++; newest[key] > number {
				t.Errorf("key %s is out of order: record %d came after record %d", key, number, newest[key])
			}
			newest[key] = number
		})
	}
	for i := range n {
		if seen[fmt.Sprint(i)] != 1 {
			t.Errorf("record %d is in the output %d times, want once", i, seen[fmt.Sprint(i)])
		}
	}
}
