//go:build applications

package conformance

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// inputs is the number of records or lines that each application gets.
const inputs = 600

// application describes one program in testdata/applications, and the work that it gets.
type application struct {
	name, folder, class string
	args                []string
	outputs             []string // the topics that the test reads

	// write gives the application the inputs with the numbers from first to end-1.
	write func(r *applicationRun, first, end int)
	// finished returns how many inputs have their result in the output.
	finished func(out topicRecords) int
	// summarize returns the lines of the output that must be equal at both clusters.
	summarize func(out topicRecords) []string
	// lines is the length of a correct summary.
	lines int
}

// topicRecords holds the committed records of each output topic.
type topicRecords map[string][]*kgo.Record

// list returns a line for each record of a topic.
func (out topicRecords) list(topic string) (lines []string) {
	for _, r := range out[topic] {
		lines = append(lines, fmt.Sprintf("%s %s=%s", topic, r.Key, r.Value))
	}
	return lines
}

// latest returns the last value of each key in a topic.
func (out topicRecords) latest(topic string) map[string]string {
	values := map[string]string{}
	for _, r := range out[topic] {
		values[string(r.Key)] = string(r.Value)
	}
	return values
}

func distinct(lines []string) []string { return slices.Compact(slices.Sorted(slices.Values(lines))) }

// shopOpens is the timestamp of the first order. It is the same at both clusters, so the windows are equal.
var shopOpens = time.Now().Add(-30 * time.Minute).Truncate(time.Minute)

// shop is the Kafka Streams application. Each order has the amount 1, so the sums count the orders.
var shop = application{
	name: "Streams", folder: "streams", class: "Shop", outputs: []string{"sales", "revenue"},
	args: []string{"session.timeout.ms=6000", "heartbeat.interval.ms=2000", "state=state", "threads=2", "slow=20"},
	write: func(r *applicationRun, first, end int) {
		if first == 0 {
			r.createTopics(4, "orders", "customers")
			r.produce(0, 40, func(i int) *kgo.Record {
				return &kgo.Record{Topic: "customers", Key: fmt.Append(nil, "c", i), Value: fmt.Append(nil, "region", i%4), Timestamp: shopOpens.Add(-time.Minute)}
			})
		}
		r.produce(first, end, func(i int) *kgo.Record {
			return &kgo.Record{Topic: "orders", Key: fmt.Append(nil, "o", i), Value: fmt.Append(nil, "c", i%40, ",1"), Timestamp: shopOpens.Add(time.Duration(i) * time.Second)}
		})
	},
	finished: func(out topicRecords) (summed int) {
		for _, sum := range out.latest("revenue") {
			n, _ := strconv.Atoi(sum)
			summed += n
		}
		return min(summed, len(distinct(out.list("sales"))))
	},
	summarize: func(out topicRecords) []string {
		lines := out.list("sales")
		for window, sum := range out.latest("revenue") {
			lines = append(lines, "revenue "+window+"="+sum)
		}
		return lines
	},
	lines: inputs + 4*inputs/60, // each sale, and a sum for each region and minute
}

// connect is the Connect worker with its file source. The worker copies a whole part in one transaction, so it is
// usually killed between two transactions.
var connect = application{
	name: "Connect", folder: "connect", class: "Lines", args: []string{"session.timeout.ms=6000", "heartbeat.interval.ms=2000"}, outputs: []string{"lines"},
	write: func(r *applicationRun, first, end int) {
		file, err := os.OpenFile(filepath.Join(r.dir, "lines.txt"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		must(r.t, err)
		for i := first; i < end; i++ {
			fmt.Fprintln(file, "line", i)
		}
		must(r.t, file.Close())
	},
	finished:  func(out topicRecords) int { return len(distinct(out.list("lines"))) },
	summarize: func(out topicRecords) []string { return out.list("lines") },
	lines:     inputs,
}

// spring is the Spring application. It processes at least once, so its summary ignores repeated records.
var spring = application{
	name: "Spring", folder: "spring", class: "Payments",
	// Spring seeks after each failed payment, and the consumer then waits for its pending fetch.
	args:    []string{"session.timeout.ms=6000", "heartbeat.interval.ms=2000", "fetch.max.wait.ms=20", "slow=5"},
	outputs: []string{"paid", "payments-retry-1000", "payments-retry-2000", "payments-dlt"},
	write: func(r *applicationRun, first, end int) {
		if first == 0 {
			r.createTopics(3, "payments")
		}
		r.produce(first, end, func(i int) *kgo.Record {
			kind := [10]string{"bad", "good", "good", "flaky", "good", "good", "good", "flaky", "good", "good"}[i%10]
			return &kgo.Record{Topic: "payments", Key: fmt.Append(nil, "p", i), Value: []byte(kind)}
		})
	},
	finished: func(out topicRecords) int { return len(out.latest("paid")) + len(out.latest("payments-dlt")) },
	summarize: func(out topicRecords) (lines []string) {
		for topic := range out {
			lines = append(lines, out.list(topic)...)
		}
		return distinct(lines)
	},
	lines: inputs + 4*inputs/10, // each result, one retry of a flaky payment, and two retries of a bad payment
}

// applicationRun is one application at one cluster.
type applicationRun struct {
	application
	t         *testing.T
	at        *target
	classpath string
	dir       string // the working directory of the application
	client    *kgo.Client
	out       topicRecords
	log       bytes.Buffer // the application's output; read it only while no process runs
}

func (r *applicationRun) createTopics(partitions int32, names ...string) {
	made, err := kadm.NewClient(r.client).CreateTopics(timeoutContext(r.t), partitions, -1, nil, names...)
	must(r.t, err)
	must(r.t, made.Error())
}

func (r *applicationRun) produce(first, end int, record func(i int) *kgo.Record) {
	var records []*kgo.Record
	for i := first; i < end; i++ {
		records = append(records, record(i))
	}
	must(r.t, r.client.ProduceSync(timeoutContext(r.t), records...).FirstErr())
}

// start starts the application. The returned function sends it a signal and waits for its end.
func (r *applicationRun) start() (stop func(syscall.Signal)) {
	cmd := javaWith(r.t.Context(), r.classpath, r.class, append(slices.Clone(r.args), "bootstrap.servers="+r.at.addr)...)
	cmd.Args = slices.Insert(cmd.Args, 1, "-Djava.io.tmpdir="+r.dir) // A killed process leaves its native libraries there.
	cmd.Dir, cmd.Stdout, cmd.Stderr = r.dir, &r.log, &r.log
	must(r.t, cmd.Start())
	r.t.Cleanup(func() { cmd.Wait() })
	return func(signal syscall.Signal) {
		must(r.t, cmd.Process.Signal(signal))
		cmd.Wait()
	}
}

// readUntil reads committed records of the output topics until done returns true.
func (r *applicationRun) readUntil(what string, done func() bool) {
	for ctx := timeoutContext(r.t); !done(); {
		r.client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { r.out[record.Topic] = append(r.out[record.Topic], record) })
		if ctx.Err() != nil {
			r.t.Fatalf("timed out while waiting for %s; %d of %d inputs are finished", what, r.finished(r.out), inputs)
		}
	}
}

// readToEnd writes a last record to each output partition and reads up to those records, so that it sees every
// duplicate.
func (r *applicationRun) readToEnd() {
	topics, err := kadm.NewClient(r.client).ListTopics(timeoutContext(r.t), r.outputs...)
	must(r.t, err)
	writer, missing := r.at.franz(r.t, kgo.RecordPartitioner(kgo.ManualPartitioner())), 0
	topics.EachPartition(func(p kadm.PartitionDetail) {
		must(r.t, writer.ProduceSync(timeoutContext(r.t), &kgo.Record{Topic: p.Topic, Partition: p.Partition, Key: []byte("end")}).FirstErr())
		missing++
	})
	r.readUntil("the end of the output", func() bool {
		for topic, records := range r.out {
			r.out[topic] = slices.DeleteFunc(records, func(record *kgo.Record) bool { return string(record.Key) == "end" })
			missing -= len(records) - len(r.out[topic])
		}
		return missing == 0
	})
}

// runWithCrash gives the application its inputs in three parts, and kills it as soon as the second part has a result.
// It returns the sorted summary of the output.
func (a application) runWithCrash(t *testing.T, at *target, classpath string) []string {
	r := &applicationRun{application: a, t: t, at: at, classpath: classpath, dir: t.TempDir(), out: topicRecords{}}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the application printed:\n%s", r.log.String())
		}
	})
	r.client = at.franz(t, kgo.ConsumeTopics(a.outputs...), kgo.FetchIsolationLevel(kgo.ReadCommitted()),
		kgo.MetadataMaxAge(time.Second), kgo.FetchMaxWait(200*time.Millisecond))
	atLeast := func(n int) func() bool { return func() bool { return a.finished(r.out) >= n } }

	a.write(r, 0, inputs/3)
	stop := r.start()
	r.readUntil("the first part", atLeast(inputs/3))
	a.write(r, inputs/3, 2*inputs/3)
	r.readUntil("the second part", atLeast(inputs/3+1))
	stop(syscall.SIGKILL)
	t.Logf("killed after %d of %d inputs", a.finished(r.out), 2*inputs/3)

	a.write(r, 2*inputs/3, inputs)
	stop = r.start()
	r.readUntil("the rest", atLeast(inputs))
	stop(syscall.SIGTERM)
	r.readToEnd()
	return slices.Sorted(slices.Values(a.summarize(r.out)))
}

// servePartita starts the program "partita serve --test", without any other flag.
func servePartita(t *testing.T) *target {
	program, err := theProgram()
	must(t, err)
	server := exec.CommandContext(t.Context(), program, "serve", "--test")
	server.Stderr = t.Output()
	out, err := server.StdoutPipe()
	must(t, err)
	must(t, server.Start())
	t.Cleanup(func() { server.Wait() })
	at, url := &target{name: namePartita}, ""
	_, err = fmt.Fscanf(out, "ready bootstrap.servers=%s url=%s\n", &at.addr, &url)
	must(t, err)
	return at
}

// serveApache starts an Apache Kafka cluster for one test.
func serveApache(t *testing.T) *target {
	a, err := startApache(timeoutContext(t), settings)
	if a != nil {
		t.Cleanup(a.stop)
	}
	must(t, err)
	return &target{name: nameApache, addr: a.addr}
}

// compileApplication compiles an application, and returns the class path that runs it.
func compileApplication(t *testing.T, a application) string {
	dir := filepath.Join("testdata", "applications")
	jars, err := installedJars(a.folder, filepath.Join(dir, a.folder, "jars.sha256"), `"make install-applications" installs it`)
	must(t, err)
	classes := compileWith(t, jars, filepath.Join(dir, "Options.java"), filepath.Join(dir, "Feed.java"), filepath.Join(dir, a.folder, a.class+".java"))
	return jars + string(os.PathListSeparator) + classes
}

// TestApplications checks that real applications give the same output at Partita and at Apache Kafka, although they
// are killed and restarted in the middle of their work.
func TestApplications(t *testing.T) {
	for _, a := range []application{shop, connect, spring} {
		t.Run(a.name, func(t *testing.T) {
			classpath := compileApplication(t, a)
			var ours, theirs []string
			passed := t.Run("at", func(t *testing.T) {
				t.Run(namePartita, func(t *testing.T) { t.Parallel(); ours = a.runWithCrash(t, servePartita(t), classpath) })
				t.Run(nameApache, func(t *testing.T) { t.Parallel(); theirs = a.runWithCrash(t, serveApache(t), classpath) })
			})
			if !passed {
				return
			}
			if len(theirs) != a.lines {
				t.Errorf("Apache Kafka's output has %d lines, want %d", len(theirs), a.lines)
			}
			surplus := map[string]int{}
			for _, line := range ours {
				surplus[line]++
			}
			for _, line := range theirs {
				surplus[line]--
			}
			for _, line := range slices.Sorted(maps.Keys(surplus)) {
				if surplus[line] != 0 {
					t.Errorf("%s: Partita's count differs from Apache Kafka's by %+d", line, surplus[line])
				}
			}
		})
	}
}
