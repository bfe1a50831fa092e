package referee

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/script"
	kafkatools "partita/engine/tools"
	"partita/web/host"
	"partita/web/remote"
	"partita/web/watch/watchtest"
)

// everywhere lists command lines that must print the same output on every kind of cluster. They run in order. Each
// run replaces # with its own letter, and FILE:text with a file that contains text. The topic every-#-log has two
// records in partition 0.
var everywhere = []string{
	"kafka-topics --create --topic every-#-a --partitions 2 --config retention.ms=60000",
	"kafka-topics --create --topic every-#-a",
	"kafka-topics --create --topic every-#-a --if-not-exists",
	"kafka-topics --create --topic every-#-b --partitions 0",
	"kafka-topics --create --topic every-#-b --config retention.ms=1m",
	"kafka-topics --create --topic every-#-b --replica-assignment 101 --partitions 1",
	"kafka-topics --create --topic every-#-with-a-name-that-is-quoted --replica-assignment 101",
	"kafka-topics --alter --topic every-#-a --partitions 3 --replica-assignment 101,101,101",
	"kafka-topics --alter --topic every-#-a --partitions 2",
	"kafka-topics --list --topic every-#-.*",
	"kafka-topics --list --partitions 2",
	"kafka-configs --alter --topic every-#-a --add-config cleanup.policy=[compact,delete],segment.ms=70000 --delete-config retention.ms",
	"kafka-configs --alter --topic every-#-a --add-config segment.ms=80000,retention.ms=abc",
	"kafka-configs --alter --topic every-#-a --delete-config cleanup.policy",
	"kafka-configs --describe --topic every-#-a",
	"kafka-topics --describe --topic every-#-a",
	"kafka-get-offsets --topic every-#-log",
	"kafka-get-offsets --topic every-#-log --time 4102444800000",
	"kafka-get-offsets --topic-partitions every-#-l.*:0 --time earliest",
	"kafka-consumer-groups --reset-offsets --group every-#-g --topic every-#-log --to-offset 1 --execute",
	"kafka-consumer-groups --describe --group every-#-g",
	"kafka-consumer-groups --describe --group every-#-g --state",
	"kafka-consumer-groups --describe --group every-#-g --state Empty",
	"kafka-consumer-groups --describe --group every-#-nobody",
	"kafka-consumer-groups --reset-offsets --group every-#-g --all-topics --to-current --dry-run --export",
	"kafka-consumer-groups --reset-offsets --group every-#-g --group every-#-h --topic every-#-with-a-name-that-is-quoted --to-latest --dry-run --export",
	"kafka-consumer-groups --reset-offsets --group every-#-g --from-file FILE:every-#-log,0,9 --execute",
	"kafka-consumer-groups --reset-offsets --group every-#-g --from-file FILE:every-#-g,every-#-log,0,0 --topic every-#-a --dry-run",
	"kafka-consumer-groups --reset-offsets --group every-#-g --from-file FILE:other,every-#-log,0,0 --execute",
	"kafka-consumer-groups --delete-offsets --group every-#-g --topic every-#-log:1",
	"kafka-consumer-groups --describe --group every-#-g --verbose",
	"kafka-consumer-groups --delete --group every-#-g --topic every-#-log",
	"kafka-consumer-groups --delete --group every-#-g",
	"kafka-consumer-groups --delete --group every-#-g",
	"kafka-share-groups --describe --group every-#-nobody --state",
	"kafka-groups --list --protocol nobodys",
	"kafka-transactions list --transactional-id-pattern every-.*",
	"kafka-transactions describe-producers --topic every-#-a --partition 0",
	"kafka-transactions find-hanging --topic every-#-log",
	"kafka-topics --delete --topic every-#-a",
	"kafka-topics --describe --topic every-#-a",
}

var fileArgument = regexp.MustCompile(`FILE:(\S+)`)

// TestToolsEverywhere checks that Partita's tools print the same output as Kafka's own tools do on Apache Kafka.
// Partita's tools run against Apache Kafka, a live room and a simulated cluster.
func TestToolsEverywhere(t *testing.T) {
	t.Parallel()
	a, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	apache := &target{name: nameApache, addr: a.addr}
	live, err := startPartita()
	if err != nil {
		t.Fatal(err)
	}
	settle := metadataBarrier(t, apache)
	atApache := func(run func(string) string) func(string) string {
		return func(line string) string {
			if !strings.Contains(line, "--describe") && !strings.Contains(line, "groups") {
				defer settle()
			}
			return run(fileArgument.ReplaceAllStringFunc(line, func(file string) string { return tempFile(t, file[len("FILE:"):]) }))
		}
	}
	want := runEverywhere(t, "k", apache, atApache(kafkasTools(t, apache)))
	if silent := len(slices.DeleteFunc(slices.Clone(want), func(text string) bool { return text != "" })); silent > len(want)/6 {
		t.Fatalf("%d of %d commands have no output left after normalizing, so the test compares too little: %q", silent, len(want), want)
	}
	for who, got := range map[string][]string{
		"at Apache Kafka":        runEverywhere(t, "r", apache, atApache(remoteTools(t, apache))),
		"in a live room":         runEverywhere(t, "l", live, roomTools(t, live)),
		"in a simulated cluster": runEverywhere(t, "s", nil, simulatedTools(t)),
	} {
		for i, line := range everywhere {
			if got[i] != want[i] {
				t.Errorf("%s\n-- Kafka's tool:\n%s\n-- Partita's tool %s:\n%s", line, want[i], who, got[i])
			}
		}
	}
}

// runEverywhere runs all lines of everywhere and returns the normalized output of each. at is nil for a simulated
// cluster, which has no port.
func runEverywhere(t *testing.T, letter string, at *target, run func(line string) string) (printed []string) {
	log := "every-" + letter + "-log"
	run("kafka-topics --create --topic " + log + " --partitions 2")
	for range 2 {
		if at == nil {
			run("send " + log + " record partition=0")
		} else if err := at.franz(t, kgo.RecordPartitioner(kgo.ManualPartitioner())).ProduceSync(timeoutContext(t), &kgo.Record{Topic: log}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	for _, line := range everywhere {
		text := run(strings.ReplaceAll(line, "#", letter))
		printed = append(printed, normalizeOutput(line, volatileText[0].of.ReplaceAllString(strings.ReplaceAll(text, "every-"+letter, "every-#"), volatileText[0].name)))
	}
	return printed
}

func tempFile(t *testing.T, text string) string {
	name := filepath.Join(t.TempDir(), "offsets.csv")
	if err := os.WriteFile(name, []byte(text+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// metadataBarrier returns a function that waits until a broker has applied all changes that the controller has
// confirmed. The function changes a setting and waits until the broker shows it. This works because brokers apply
// changes in order.
func metadataBarrier(t *testing.T, at *target) func() {
	admin, n := kadm.NewClient(at.franz(t)), 1_000_000
	if _, err := admin.CreateTopic(timeoutContext(t), 1, 1, nil, "barrier"); err != nil {
		t.Fatal(err)
	}
	return func() {
		n++
		value := fmt.Sprint(n)
		watchtest.Until(t, "the broker knows the newest change", func() bool {
			// Ignore errors: the describe call below shows whether the change worked.
			_, _ = admin.AlterTopicConfigs(timeoutContext(t), []kadm.AlterConfig{{Name: "retention.ms", Value: &value}}, "barrier")
			found, _ := admin.DescribeTopicConfigs(timeoutContext(t), "barrier")
			return len(found) == 1 && slices.ContainsFunc(found[0].Configs, func(c kadm.Config) bool { return c.MaybeValue() == value })
		})
	}
}

// kafkasTools returns a function that runs a command line with Kafka's own tools. All lines run in one Java
// process, whose time zone is deliberately not UTC.
func kafkasTools(t *testing.T, at *target) func(line string) string {
	cmd, err := java(t.Context(), "Tools", at.addr)
	if err != nil {
		t.Fatal(err)
	}
	cmd.Args[slices.Index(cmd.Args, "-cp")+1] += string(filepath.ListSeparator) + compileJava(t, filepath.Join("testdata", "tools"))
	cmd.Env = append(cmd.Environ(), "TZ=Asia/Seoul")
	in, errIn := cmd.StdinPipe()
	out, errOut := cmd.StdoutPipe()
	if err := errors.Join(errIn, errOut, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cmd.Wait() }) // the end of the test's context has already killed the process
	printed := bufio.NewReader(out)
	return func(line string) string {
		name, rest, _ := strings.Cut(line, " ")
		fmt.Fprintln(in, tools[name], rest)
		text, err := printed.ReadString('\f')
		if err != nil {
			t.Fatalf("reading the output of %s failed: %v\n%s", line, err, text)
		}
		return strings.TrimSuffix(text, "\f")
	}
}

// remoteTools returns a function that runs a command line with Partita's tools over the network. Partita's CLI and
// its web page for real clusters work the same way.
func remoteTools(t *testing.T, at *target) func(line string) string {
	c, err := remote.Dial(timeoutContext(t), remote.Options{Servers: []string{at.addr}, Timeout: testTimeout})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return func(line string) (printed string) {
		console := kafkatools.Console{Cluster: c.ForTools(timeoutContext(t)),
			Print: func(line string) bool { printed += line + "\n"; return true },
			ReadFile: func(name string) (string, error) {
				text, err := os.ReadFile(name)
				return string(text), err
			},
		}
		if _, err := console.Run(line); err != nil {
			printed += err.Error()
		}
		return printed
	}
}

// roomTools returns a function that runs a command line in the console of a live room.
func roomTools(t *testing.T, at *target) func(line string) string {
	h, err := at.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	return func(line string) string {
		results, err := h.Script(fileArgument.ReplaceAllString(line, "/dev/stdin <<< $1"))
		if err != nil {
			t.Fatal(err)
		}
		return results[0].Output + "\n" + results[0].Error
	}
}

// simulatedTools returns a function that runs a command line in a simulated cluster with the test clusters'
// settings. The clock advances by one second after each line.
func simulatedTools(t *testing.T) func(line string) string {
	r, cluster := script.NewStandalone(1, 10), "cluster brokers=1"
	for _, s := range settings {
		cluster += " " + s.Name + "=" + s.Value
	}
	run := func(line string) string {
		out, err := r.Run(fileArgument.ReplaceAllString(line, "/dev/stdin <<< $1"))
		if err != nil {
			out += "\n" + err.Error()
		}
		if _, err := r.Run("advance 1s"); err != nil {
			t.Fatal(err)
		}
		return out
	}
	if _, err := r.Run(cluster); err != nil {
		t.Fatal(err)
	}
	// Create the offsets topic in advance. The first FindCoordinator request creates it, which takes time.
	run("consumer add first group=first topics=first")
	run("consumer remove first")
	return run
}
