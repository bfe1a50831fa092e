package conformance

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// volatileText lists the parts of a tool's output that always differ between two clusters, each with its
// placeholder.
var volatileText = []struct {
	of   *regexp.Regexp
	name string
}{
	{regexp.MustCompile(`TopicId: [A-Za-z0-9_-]{22}`), "TopicId: ID"},
	{regexp.MustCompile(`127\.0\.0\.1:\d+`), "ADDRESS"},
	{regexp.MustCompile(`\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d+\]`), "[TIME]"},
}

// text returns the tool's output, normalized for comparison: without blank lines, and with placeholders for ids,
// addresses and times.
func (p printed) text() string {
	s := p.out + p.errs
	for _, c := range volatileText {
		s = c.of.ReplaceAllString(s, c.name)
	}
	var lines []string
	for line := range strings.Lines(s) {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		if before, list, ok := strings.Cut(line, "Configs: "); ok {
			words := strings.Split(list, ",") // the order of the configs does not matter
			slices.Sort(words)
			line = before + "Configs: " + strings.Join(words, ",")
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// compareTool runs a Kafka tool against Apache Kafka and Partita in parallel, and checks that the output and the
// exit status are equal. It returns the output for Apache Kafka.
func compareTool(t *testing.T, input, name string, args ...string) string {
	t.Helper()
	var got [2]printed
	var wait sync.WaitGroup
	for i, at := range []*target{apacheKafka(t), partita(t)} {
		wait.Go(func() { got[i] = tool(t, at, input, name, args...) })
	}
	wait.Wait()
	want := got[0].text()
	if have := got[1].text(); have != want || got[0].status != got[1].status {
		t.Errorf("the results of %s %s differ\n-- Apache Kafka (status %d):\n%s\n-- Partita (status %d):\n%s", name, strings.Join(args, " "), got[0].status, want, got[1].status, have)
	}
	return want
}

// TestToolTopics checks that kafka-topics prints the same for Partita as for Apache Kafka when it creates,
// changes, describes and deletes topics.
func TestToolTopics(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "made", "--partitions", "3", "--config", "retention.ms=60000", "--config", "cleanup.policy=compact")
	compareTool(t, "", "kafka-topics", "--describe", "--topic", "made")
	compareTool(t, "", "kafka-topics", "--create", "--topic", "made")
	compareTool(t, "", "kafka-topics", "--create", "--topic", "no/name")
	compareTool(t, "", "kafka-topics", "--create", "--topic", "toomany", "--replication-factor", "3")
	compareTool(t, "", "kafka-topics", "--alter", "--topic", "made", "--partitions", "5")
	compareTool(t, "", "kafka-topics", "--alter", "--topic", "made", "--partitions", "2")
	compareTool(t, "", "kafka-topics", "--list", "--exclude-internal", "--topic", "ma.*")
	compareTool(t, "", "kafka-topics", "--delete", "--topic", "made")
	compareTool(t, "", "kafka-topics", "--delete", "--topic", "made")
}
