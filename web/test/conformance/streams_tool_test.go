package conformance

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/test/testkit"
)

// The command lines of TestStreamsTool: first for a group with two members, then for the same group without
// members. For each cluster, # is replaced by the name of the group, which is also the name of its source topic.
var (
	toolWithMembers = []string{
		"--describe --group # --state",
		"--describe --group # --state --verbose",
		"--describe --group # --members",
		"--describe --group # --members --verbose",
		"--describe --group #",
		"--describe --group # --offsets --verbose",
		"--describe --group # --topology",
		"--describe --group #.scout --state",
		"--describe --group # --members --state",
		"--describe",
		"--delete --group #",
		"--delete-offsets --group # --input-topic #:0",
	}
	toolWithoutMembers = []string{
		"--describe --group # --state",
		"--describe --group # --members",
		"--reset-offsets --group # --all-input-topics --to-latest",
		"--reset-offsets --group # --to-latest --dry-run",
		"--reset-offsets --group # --all-input-topics --to-latest --dry-run",
		"--reset-offsets --group # --input-topic #:0 --shift-by 1 --execute",
		"--reset-offsets --group # --all-input-topics --to-current --dry-run --export",
		"--reset-offsets --group # --all-input-topics --to-earliest --dry-run --delete-all-internal-topics",
		"--delete-offsets --group # --all-input-topics",
		"--delete --group # --input-topic #",
		"--delete --group # --delete-all-internal-topics",
		"--delete --group #",
	}
)

// TestStreamsTool checks that kafka-streams-groups prints the same output as Kafka's own tool. Partita's tool runs
// against Apache Kafka and in a live room, and Kafka's tool also runs against Partita.
func TestStreamsTool(t *testing.T) {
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
	want := runStreamsTool(t, "tool-k", apache, kafkasTools(t, apache))
	for where, got := range map[string][]string{
		"Partita's tool at Apache Kafka": runStreamsTool(t, "tool-r", apache, remoteTools(t, apache)),
		"Partita's tool in a live room":  runStreamsTool(t, "tool-l", live, roomTools(t, live)),
		"Kafka's tool at Partita":        runStreamsTool(t, "tool-p", live, kafkasTools(t, live)),
	} {
		for i, line := range slices.Concat(toolWithMembers, toolWithoutMembers) {
			if got[i] != want[i] {
				t.Errorf("%s\n-- Kafka's tool at Apache Kafka:\n%s\n-- %s:\n%s", line, want[i], where, got[i])
			}
		}
	}
}

// runStreamsTool makes a streams group, and returns the output of each command line.
func runStreamsTool(t *testing.T, group string, at *target, run func(line string) string) (printed []string) {
	waitForCoordinators(t, at)
	p, changelog := newPlay(t, at, group), group+"-counts-changelog"
	p.assignAtOnce(group, "streams.num.standby.replicas=1")
	p.topic(changelog, 2)
	p.topicForCoordinator(group, 2)
	p.put(group, 0, 5)
	p.put(group, 1, 3)
	topology := subtopology{SubtopologyID: "0", SourceTopics: []string{group}, StateChangelogTopics: []kmsg.TopicInfo{{Topic: changelog}}}
	a, b := p.newThread(group, "a1", topology), p.newThread(group, "b1", topology)
	for range 4 {
		a.beat("a", func(q *streamsBeat) { // Kafka Streams reports this offset if it does not know the end
			q.TaskEndOffsets = []kmsg.TaskOffset{{SubtopologyID: "0", Offset: math.MaxInt64}}
		})
		b.beat("b")
	}
	p.commit("commit", group, a.id, a.epoch, 2)
	runAll := func(lines []string) {
		for _, line := range lines {
			text := run("kafka-streams-groups " + strings.ReplaceAll(line, "#", group))
			if strings.HasPrefix(line, "--describe") { // Kafka's tool prints members and partitions in the order of a hash map
				line = "--list"
			}
			printed = append(printed, normalizeOutput(line, strings.ReplaceAll(text, group, "#")))
		}
	}
	runAll(toolWithMembers)
	a.beat("a leaves", atEpoch(-1))
	b.beat("b leaves", atEpoch(-1))
	runAll(toolWithoutMembers)
	testkit.Until(t, "the changelog is deleted", func() bool { return !strings.Contains(run("kafka-topics --list"), changelog) })
	return printed
}
