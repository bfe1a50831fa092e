package realkafka

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Limits for an imported cluster. They keep its copy small enough to follow on the stage.
const (
	maxMembers = 100
	maxCommits = 500  // script lines that set a committed offset
	maxRate    = 20.0 // records per second for the busiest topic
	madeUp     = "keys=key-1..key-99"
)

func (p *inventory) write(out io.Writer) error {
	t := newWriter(p)
	t.note("A copy of the cluster at %s, as it was on %s UTC: made by partita import.", p.servers, p.at.Format("2006-01-02 15:04"))
	t.note("Break it at home: open the file in the playground (More), or `partita run` it.")
	t.note("Keys are made up. Values, ACLs, quotas, producers and open transactions are not taken over.")
	for _, what := range p.hidden {
		t.note("not seen: %s", what)
	}
	t.writeCluster()
	t.writeTopics()
	t.writeProducers()
	t.writeCommits()
	t.writeMembers()
	t.writeOutage()
	_, err := io.WriteString(out, t.text.String())
	return err
}

// writeOutage writes a script comment for each leaderless partition, and crashes the brokers that are down in the
// real cluster. It runs last, because earlier script lines need those brokers.
func (t *writer) writeOutage() {
	for _, topic := range t.topics {
		for i, part := range topic.partitions {
			if part.leaderless {
				t.note("%s-%d has no leader there: its records and its lag could not be seen", topic.name, i)
			}
		}
	}
	for _, id := range t.down {
		t.note("broker %d is down there", id)
		t.writeLine("broker crash", strconv.Itoa(int(t.ids[id])))
	}
}

// writeProducers adds a producer for each non-empty topic. The real rates are scaled down so that none exceeds
// maxRate. It then advances the clock to fill the logs.
func (t *writer) writeProducers() {
	maximum, scale := 0.0, 1.0
	for _, topic := range t.topics {
		maximum = max(maximum, topic.rate)
	}
	if maximum > maxRate {
		scale = maxRate / maximum
		t.note("records come %.0f times faster there", 1/scale)
	}
	var quiet []string
	for _, topic := range t.topics {
		if topic.records == 0 {
			continue
		}
		t.note("%s has %d records there, and %.1f more a second", topic.name, topic.records, topic.rate)
		name, rate := t.uniqueName("to-"+topic.name), max(topic.rate*scale, 0.1)
		if topic.rate == 0 {
			quiet, rate = append(quiet, name), 5
		}
		t.writeLine("producer add", name, "topic="+topic.name, madeUp, "rate="+strconv.FormatFloat(math.Round(rate*10)/10, 'f', -1, 64)+"/s")
	}
	commits := slices.ContainsFunc(t.groups, func(g seenGroup) bool { return len(g.committed) > 0 }) && len(t.topics) > 0
	if commits { // a temporary consumer makes the cluster create __consumer_offsets
		t.writeLine("consumer add", t.uniqueName("first"), "group=first topics="+t.topics[0].name)
	}
	t.writeLine("advance 10s")
	for _, name := range quiet {
		t.writeLine("producer remove", name)
	}
	if commits {
		t.writeLine("consumer remove first")
		t.writeLine("advance 1s")
		t.writeLine("group delete first")
	}
}

// writeCommits sets each group's committed offsets to the same relative position in the log as in the real
// cluster.
func (t *writer) writeCommits() {
	lines := 0
	for i := range t.groups {
		g, behind := &t.groups[i], int64(0)
		var resets [][2]string
		for _, o := range g.committed {
			part := t.partition(o.Topic, o.Partition)
			if part == nil || part.end == part.start {
				continue
			}
			lag, end := max(0, part.end-o.At), t.highWatermark(o.Topic, o.Partition)
			at := min(end, max(0, int64(float64(end)*float64(o.At-part.start)/float64(part.end-part.start))))
			if lag > 0 {
				at = min(at, max(0, end-1))
			}
			behind += lag
			resets = append(resets, [2]string{fmt.Sprintf("%s-%d", o.Topic, o.Partition), strconv.FormatInt(at, 10)})
		}
		if len(resets) > 0 {
			t.note("%s is %d records behind there", g.name, behind)
		}
		for _, r := range resets {
			lines++
			if lines <= maxCommits {
				t.writeLine("group reset", quote(g.name), r[0], r[1])
			}
		}
	}
	if lines > maxCommits {
		t.note("%d more committed offsets are left out", lines-maxCommits)
	}
}

// partition returns the snapshot of a real partition, or nil if it was not read.
func (t *writer) partition(topic string, partition int32) *seenPartition {
	i := slices.IndexFunc(t.topics, func(seen seenTopic) bool { return seen.name == topic })
	if i < 0 || int(partition) >= len(t.topics[i].partitions) {
		return nil
	}
	return &t.topics[i].partitions[partition]
}

// writeMembers adds a consumer for each group member, up to maxMembers in total.
func (t *writer) writeMembers() {
	count := 0
	for i := range t.groups {
		g := &t.groups[i]
		t.note("%s (%s) is %s there and has %d members", g.name, strings.ToLower(string(g.kind)), g.state, len(g.members))
		for _, m := range g.members {
			count++
			if count <= maxMembers {
				t.writeMember(g, &m)
			}
		}
	}
	if count > maxMembers {
		t.note("%d more members are left out", count-maxMembers)
	}
}
