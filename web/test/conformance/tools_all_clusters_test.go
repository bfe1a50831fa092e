package conformance

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/console"

	kafkatools "partita/engine/console/tools"
	"partita/web/live/host"
	"partita/web/test/testkit"
)

// everywhere lists command lines that must print the same output on every kind of cluster. They run in order. For
// each cluster, # is replaced by a different letter. FILE:text is replaced by the path of a file with that text. A
// line with <<< writes one record to the topic every-#-one. The topic every-#-log has two records in partition 0.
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
	"kafka-transactions list --transactional-id-pattern every-#-.*",
	"kafka-transactions describe-producers --topic every-#-a --partition 0",
	"kafka-transactions find-hanging --topic every-#-log",
	"kafka-transactions forceTerminateTransaction --transactionalId every-#-t",
	"kafka-transactions describe --transactional-id every-#-t",
	"kafka-configs --alter --group every-#-s --add-config share.auto.offset.reset=earliest",
	"kafka-configs --describe --group every-#-s",
	"kafka-configs --alter --broker 101 --add-config log.cleaner.delete.retention.ms=86400000",
	"kafka-configs --describe --broker 101",
	"kafka-configs --alter --broker 101 --delete-config log.cleaner.delete.retention.ms",
	"kafka-configs --describe --broker-defaults",

	"kafka-topics --create --topic every-#-one --partitions 1",
	"kafka-log-dirs --describe --topic-list every-#-one",
	"kafka-log-dirs --describe --broker-list 7",
	"kafka-console-producer --topic every-#-one --sync --reader-property parse.key=true --reader-property key.separator=: <<< k:first",
	"kafka-console-producer --topic every-#-one --sync --reader-property null.marker=NULL <<< NULL",
	"kcat -P -t every-#-one -K : <<< j:third",
	"kafka-console-consumer --topic every-#-one --from-beginning --max-messages 3 --formatter-property print.key=true --formatter-property print.offset=true --formatter-property print.headers=true",
	"kafka-console-consumer --topic every-#-one --partition 0 --offset 2 --max-messages 1 --isolation-level read_committed",
	"kafka-console-consumer --topic every-#-one --partition 0 --offset last",
	"kafka-console-consumer --topic every-#-one --partition 0 --offset 1 --from-beginning",
	"kafka-console-consumer --topic every-#-one --partition 0 --group every-#-c",
	"kafka-console-consumer --topic every-#-one --group every-#-c --from-beginning --max-messages 2",
	"kafka-consumer-groups --describe --group every-#-c",
	"kcat -C -t every-#-one -e -q -K :",
	"kcat -C -t every-#-one -e -q -o -1 -f %t-%p@%o:%s",
	"kcat -L -t every-#-one",
	"kafka-share-groups --reset-offsets --group every-#-s --topic every-#-one --to-earliest --execute",
	"kafka-share-groups --delete-offsets --group every-#-s --topic every-#-one",
	"kafka-share-groups --reset-offsets --group every-#-s --topic every-#-one --to-offset 1 --execute",
	"kafka-console-share-consumer --topic every-#-one --group every-#-s --max-messages 2 --formatter-property print.offset=true --formatter-property print.delivery=true",
	`kafka-delete-records --offset-json-file FILE:{"version":1,"partitions":[{"topic":"every-#-one","partition":0,"offset":1}]}`,
	`kafka-delete-records --offset-json-file FILE:{"version":1,"partitions":[{"topic":"every-#-one","partition":0,"offset":9}]}`,
	"kafka-get-offsets --topic every-#-one --time earliest",

	"kafka-leader-election --election-type preferred --topic every-#-one --partition 0",
	"kafka-leader-election --election-type unclean --topic every-#-one --partition 0 --all-topic-partitions",
	"kafka-reassign-partitions --execute --reassignment-json-file " + oneReassignment,
	"kafka-reassign-partitions --verify --preserve-throttles --reassignment-json-file " + oneReassignment,
	"kafka-reassign-partitions --cancel --preserve-throttles --reassignment-json-file " + oneReassignment,
	"kafka-reassign-partitions --list",
	"kafka-acls --add --allow-principal User:ann --operation Write --transactional-id every-#-x --resource-pattern-type prefixed",
	"kafka-acls --add --allow-principal User:ann --operation Write --transactional-id every-#-x --resource-pattern-type prefixed",
	"kafka-acls --list --principal User:ann --transactional-id every-#-xy --resource-pattern-type match",
	"kafka-acls --remove --force --allow-principal User:ann --operation Write --transactional-id every-#-x --resource-pattern-type prefixed",
	"kafka-acls --list --transactional-id every-#-x --resource-pattern-type any",
	`kafka-reassign-partitions --generate --broker-list 101 --topics-to-move-json-file FILE:{"version":1,"topics":[{"topic":"every-#-log"}]}`,
	"kafka-cluster cluster-id",
	"kafka-cluster list-endpoints --include-fenced-brokers",
	"kafka-broker-api-versions",
	"kafka-features describe",
	"kafka-metadata-quorum describe --status",
	"kafka-metadata-quorum describe --replication",

	"kafka-topics --delete --topic every-#-a",
	"kafka-topics --describe --topic every-#-a",
}

const oneReassignment = `FILE:{"version":1,"partitions":[{"topic":"every-#-one","partition":0,"replicas":[101]}]}`

// TestEveryToolIsCompared checks that the list "everywhere" has a command line for each tool.
func TestEveryToolIsCompared(t *testing.T) {
	for _, tool := range kafkatools.All() {
		if !slices.ContainsFunc(slices.Concat(everywhere, byForm), func(line string) bool { return strings.HasPrefix(line+" ", tool.Name+" ") }) {
			t.Errorf("%s is not compared with Kafka's tool. Add a line to everywhere in web/test/conformance/tools_all_clusters_test.go", tool.Name)
		}
	}
}

// mask is a pattern with its replacement. It removes text that always differs between two outputs.
type mask struct {
	of *regexp.Regexp
	by string
}

// varying lists the output that differs between two runs, or between Apache Kafka and Partita's engine.
var varying = []mask{
	{regexp.MustCompile(`TopicId: \S{22}`), "TopicId: ID"},
	{regexp.MustCompile(`\(from broker .*\):`), "(from a broker):"},                                 // kcat can ask before it knows the broker's id
	{regexp.MustCompile(`"log_dirs":\[[^\]]*\]`), `"log_dirs":[DIRS]`},                              // Partita's tool does not pin replicas to directories
	{regexp.MustCompile(`(-t\s+)\d+(\s+0\s+Empty)`), "${1}PRODUCER$2"},                              // each transactional id has its own producer id
	{regexp.MustCompile(`(HighWatermark:\s+|  Epoch: )\d+`), "${1}OFFSET"},                          // the metadata log grows all the time
	{regexp.MustCompile(`(\S{22}\s+)\d+(\s+0)\s+\S+\s+\S+(\s+Leader)`), "${1}OFFSET$2 TIME TIME$3"}, // the output of --replication also has growing offsets and times
	{regexp.MustCompile(`Cluster ID: \S+`), "Cluster ID: ID"},
	{regexp.MustCompile(`(localhost|127\.0\.0\.1)[: ]+\d+ +\S+`), "ADDRESS"},
	{regexp.MustCompile(`(\w\(\d+\)): (UNSUPPORTED|\d.*\])`), "$1: VERSIONS"}, // the page /differences lists the APIs that the engine lacks
	{regexp.MustCompile(`"logDir":"[^"]*"`), `"logDir":DIR`},
	{regexp.MustCompile(`LeaderEpoch: +\d+`), "LeaderEpoch: EPOCH"},  // the engine has its own history of elections
	{regexp.MustCompile(`(kraft.version.*Level: +)\d`), "${1}LEVEL"}, // the Apache Kafka test cluster has a static quorum
	{regexp.MustCompile(`, "endpoints": \[[^\]]*\]`), ""},            // the engine's controllers have no listener
}

// normalize prepares the output of one command line for comparison.
func normalize(line, text string, masks []mask) string {
	for _, m := range masks {
		text = m.of.ReplaceAllString(text, m.by)
	}
	return normalizeOutput(line, text)
}

var fileArgument = regexp.MustCompile(`FILE:(\S+)`)

// TestToolsEverywhere checks that Partita's tools print the same output as Kafka's own tools do on Apache Kafka.
// Partita's tools run in a live room and in a simulated cluster.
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
	silent := 0
	for i, line := range everywhere {
		if normalize(line, want[i], nil) == "" {
			silent++
		}
	}
	if silent > len(want)/5 {
		t.Fatalf("%d of %d commands have no output left after normalizing, so the test compares too little: %q", silent, len(want), want)
	}
	for where, printed := range map[string][]string{
		"in a live room":         runEverywhere(t, "l", live, roomTools(t, live)),
		"in a simulated cluster": runEverywhere(t, "s", nil, simulatedTools(t)),
	} {
		for i, line := range everywhere {
			if got, want := normalize(line, printed[i], varying), normalize(line, want[i], varying); got != want {
				t.Errorf("%s\n-- Kafka's tool:\n%s\n-- Partita's tool %s:\n%s", line, want, where, got)
			}
		}
	}
}

// runEverywhere runs all command lines of the list "everywhere" and returns the output of each. The parameter "at"
// is nil for a simulated cluster, which has no port.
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
	// The first request to a coordinator creates its internal topic. Only Kafka's clients wait for that.
	for _, line := range []string{"kafka-transactions forceTerminateTransaction --transactionalId warm-" + letter,
		"kafka-share-groups --reset-offsets --group warm-" + letter + " --topic " + log + " --to-earliest --execute"} {
		testkit.Until(t, "the coordinator is ready", func() bool { return !strings.Contains(run(line), "COORDINATOR") })
	}
	ends := "kafka-get-offsets --topic every-" + letter + "-one"
	for _, line := range everywhere {
		before, produces := "", strings.Contains(line, "<<<")
		if produces {
			before = run(ends)
		}
		printed = append(printed, strings.ReplaceAll(run(strings.ReplaceAll(line, "#", letter)), "every-"+letter, "every-#"))
		if produces { // in a room, the record is sent after the command has returned
			testkit.Until(t, "the record of this line arrives: "+line, func() bool { return run(ends) != before })
		}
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
		testkit.Until(t, "the broker knows the newest change", func() bool {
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
		if name == "kcat" {
			return runKcat(t, at, rest)
		}
		fmt.Fprintln(in, tools[name], rest)
		text, err := printed.ReadString('\f')
		if err != nil {
			t.Fatalf("reading the output of %s failed: %v\n%s", line, err, text)
		}
		return strings.TrimSuffix(text, "\f")
	}
}

// runKcat runs the real kcat and returns its output. The arguments can end with <<< and a line of input.
func runKcat(t *testing.T, at *target, arguments string) string {
	arguments, input, _ := strings.Cut(arguments, " <<< ")
	cmd := exec.CommandContext(timeoutContext(t), "kcat", append(strings.Fields(arguments), "-b", at.addr)...)
	cmd.Stdin = strings.NewReader(input + "\n")
	text, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("kcat %s: %v\n%s", arguments, err, text)
	}
	return string(text)
}

// consoleLine converts a line of the list "everywhere" for Partita's console, where a tool without options prints its
// help.
func consoleLine(line string) string {
	if !strings.Contains(line, " ") {
		return line + " --bootstrap-server localhost:9092"
	}
	return fileArgument.ReplaceAllString(line, "/dev/stdin <<< '$1'")
}

// roomTools returns a function that runs a command line in the console of a live room.
func roomTools(t *testing.T, at *target) func(line string) string {
	h, err := at.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	return func(line string) string {
		results, err := h.Script(consoleLine(line))
		if err != nil {
			t.Fatal(err)
		}
		return results[0].Output + "\n" + results[0].Error
	}
}

// simulatedTools returns a function that runs a command line in a simulated cluster with the test clusters'
// settings. The clock advances by one second after each line.
func simulatedTools(t *testing.T) func(line string) string {
	r, cluster := console.NewRunner(1), "cluster brokers=1"
	for _, s := range settings {
		cluster += " " + s.Name + "=" + s.Value
	}
	run := func(line string) string {
		out, err := r.Run(consoleLine(line))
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
