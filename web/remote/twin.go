package remote

import (
	"bufio"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/setting"
)

// Limits for a twin (the simulated copy of a real cluster). They keep it small enough to follow on the stage.
const (
	twinMembers  = 100
	twinCommits  = 500  // script lines that set a committed offset
	twinRate     = 20.0 // records per second for the busiest topic
	madeUp       = "keys=key-1..key-99"
	twinReplicas = 64 // topics with more partitions get the default replica placement
)

// twin writes a script that recreates a real cluster. It first tries each line in a simulation. A line that fails
// is written as a comment, with the reason.
type twin struct {
	*picture
	to    *bufio.Writer
	run   *script.Runner
	ids   map[int32]int32 // real broker id to simulated broker id
	names map[string]bool // client names already used in the script
	rates float64         // scale factor for produce rates; 1 means the real rate
}

func (p *picture) write(out io.Writer) error {
	t := &twin{picture: p, to: bufio.NewWriter(out), run: script.NewStandalone(1, 10), ids: map[int32]int32{}, names: map[string]bool{}, rates: 1}
	t.note("A twin of the cluster at %s, as it was on %s UTC: made by partita import.", p.servers, p.at.Format("2006-01-02 15:04"))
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
	return t.to.Flush()
}

func (t *twin) note(format string, args ...any) {
	fmt.Fprintln(t.to, "# "+strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " "))
}

// writeLine runs a script line and reports whether it succeeded. It writes the line, or a comment with the error.
func (t *twin) writeLine(words ...string) bool {
	text := strings.Join(words, " ")
	if _, err := t.run.Run(text); err != nil {
		t.note("left out: %s: %v", text, err)
		return false
	}
	fmt.Fprintln(t.to, text)
	return true
}

// writeCluster assigns simulated ids to the brokers and writes the "cluster" line.
func (t *twin) writeCluster() {
	brokers := t.brokers
	if len(brokers) > engine.MaxBrokers {
		t.note("%d of %d brokers are left out, and others have their replicas", len(brokers)-engine.MaxBrokers, len(brokers))
		brokers = brokers[:engine.MaxBrokers]
	}
	racks, some := make([]string, len(brokers)), false
	for i, b := range t.brokers {
		at := i % len(brokers)
		t.ids[b.ID] = protocol.FirstBroker + int32(at)
		if i == at {
			racks[i] = plainName(b.Rack)
			some = some || racks[i] != ""
			if b.ID != t.ids[b.ID] {
				t.note("broker %d is %d here", b.ID, t.ids[b.ID])
			}
		}
	}
	words := []string{"cluster", "brokers=" + strconv.Itoa(len(brokers)), "date=" + t.at.Format("2006-01-02T15:04")}
	if some {
		words = append(words, "racks="+strings.Join(racks, ","))
	}
	t.writeLine(append(words, t.brokerConfig()...)...)
}

// brokerConfig returns the non-default broker settings that the simulation supports. It omits authorization
// settings: a twin has no users, so every request would be denied.
func (t *twin) brokerConfig() (words []string) {
	now, unknown := setting.NewBrokers(nil), []string{}
	for _, c := range t.config {
		if c.Source == setting.DefaultConfig || c.Value == nullValue {
			continue
		}
		s, v, wrong := now.Parse(&setting.Entry{Name: c.Name, Value: c.Value})
		if wrong != "" || s == setting.Authorizer || s == setting.SuperUsers || s == setting.AllowIfNoACL {
			unknown = append(unknown, c.Name)
		} else if v != now.Value[s] {
			words = append(words, formatSetting(c.Name, c.Value))
		}
	}
	if len(unknown) > 0 {
		slices.Sort(unknown)
		t.note("settings of brokers that are not taken over: %s", strings.Join(unknown, ", "))
	}
	slices.Sort(words)
	return words
}

func (t *twin) writeTopics() {
	for i := range t.topics {
		topic := &t.topics[i]
		words := []string{"topic create", topic.name}
		if places, ok := t.replicaAssignment(topic); ok {
			words = append(words, "replicas="+places)
		} else {
			words = append(words, fmt.Sprintf("partitions=%d replication=%d", len(topic.partitions), min(len(topic.partitions[0].replicas), len(t.brokers), engine.MaxBrokers)))
		}
		t.writeLine(append(words, t.topicConfig(topic)...)...)
	}
}

// replicaAssignment returns the topic's replica placement with simulated broker ids, such as "101:102,102:103". It
// returns false if the topic has too many partitions, or if their replica counts differ.
func (t *twin) replicaAssignment(topic *seenTopic) (string, bool) {
	if len(topic.partitions) > twinReplicas {
		return "", false
	}
	var list []string
	for _, p := range topic.partitions {
		var ids []string
		for _, id := range p.replicas {
			here := t.ids[id]
			if here == 0 { // Metadata does not list a broker that is down
				here = protocol.FirstBroker
			}
			for n := 0; n < engine.MaxBrokers && slices.Contains(ids, strconv.Itoa(int(here))); n++ {
				here = protocol.FirstBroker + (here-protocol.FirstBroker+1)%int32(min(len(t.brokers), engine.MaxBrokers))
			}
			if text := strconv.Itoa(int(here)); !slices.Contains(ids, text) {
				ids = append(ids, text)
			}
		}
		if len(list) > 0 && len(ids) != strings.Count(list[0], ":")+1 {
			return "", false // replica counts differ during a reassignment
		}
		list = append(list, strings.Join(ids, ":"))
	}
	return strings.Join(list, ","), true
}

// topicConfig returns the topic's own config overrides that the simulation supports.
func (t *twin) topicConfig(topic *seenTopic) (words []string) {
	brokers := setting.NewBrokers(nil)
	defaults := brokers.TopicDefaults()
	for _, c := range topic.config {
		if c.Source != setting.DynamicTopic || c.Value == nullValue {
			continue
		}
		if _, wrong := defaults.With([]setting.Entry{{Name: c.Name, Value: c.Value}}, defaults); wrong != "" {
			t.note("left out: %s=%s of %s: %s", c.Name, c.Value, topic.name, wrong)
			continue
		}
		words = append(words, formatSetting(c.Name, c.Value))
	}
	return words
}

// writeOutage writes a script comment for each leaderless partition, and crashes the brokers that are down in the
// real cluster. It runs last, because earlier script lines need those brokers.
func (t *twin) writeOutage() {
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
// twinRate. It then advances the clock to fill the logs.
func (t *twin) writeProducers() {
	most := 0.0
	for _, topic := range t.topics {
		most = max(most, topic.rate)
	}
	if most > twinRate {
		t.rates = twinRate / most
		t.note("records come %.0f times faster there", 1/t.rates)
	}
	var quiet []string
	for _, topic := range t.topics {
		if topic.records == 0 {
			continue
		}
		t.note("%s has %d records there, and %.1f more a second", topic.name, topic.records, topic.rate)
		name, rate := t.uniqueName("to-"+topic.name), max(topic.rate*t.rates, 0.1)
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
func (t *twin) writeCommits() {
	lines := 0
	for i := range t.groups {
		g, behind := &t.groups[i], int64(0)
		var resets [][2]string
		for _, o := range g.committed {
			part := t.partition(o.Topic, int32(o.Partition))
			if o.Offset < 0 || part == nil || part.end == part.start {
				continue
			}
			lag, end := max(0, part.end-int64(o.Offset)), t.highWatermark(o.Topic, int32(o.Partition))
			at := min(end, max(0, int64(float64(end)*float64(int64(o.Offset)-part.start)/float64(part.end-part.start))))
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
			if lines++; lines <= twinCommits {
				t.writeLine("group reset", quote(g.name), r[0], r[1])
			}
		}
	}
	if lines > twinCommits {
		t.note("%d more committed offsets are left out", lines-twinCommits)
	}
}

// partition returns the snapshot of a real partition, or nil if it was not read.
func (t *twin) partition(topic string, partition int32) *seenPartition {
	i := slices.IndexFunc(t.topics, func(seen seenTopic) bool { return seen.name == topic })
	if i < 0 || int(partition) >= len(t.topics[i].partitions) {
		return nil
	}
	return &t.topics[i].partitions[partition]
}

// highWatermark returns the high watermark of a simulated partition.
func (t *twin) highWatermark(topic string, partition int32) int64 {
	e := t.run.World.Engine()
	view, _ := e.Topic(topic)
	p, _ := e.Partition(view.ID, protocol.Partition(partition))
	return int64(p.HighWatermark)
}

// writeMembers adds a consumer for each group member, up to twinMembers in total.
func (t *twin) writeMembers() {
	count := 0
	for i := range t.groups {
		g := &t.groups[i]
		t.note("%s (%s) is %s there and has %d members", g.name, strings.ToLower(g.kind), g.state, len(g.members))
		for _, m := range g.members {
			if count++; count <= twinMembers {
				t.writeMember(g, &m)
			}
		}
	}
	if count > twinMembers {
		t.note("%d more members are left out", count-twinMembers)
	}
}

func (t *twin) writeMember(g *seenGroup, m *seenMember) {
	name, verb := t.uniqueName(m.client), "consumer add"
	topics := strings.Join(m.topics, ",")
	if m.regex != "" {
		topics = m.regex
	}
	if g.kind == "Share" {
		verb = "share add"
	}
	words := []string{verb, name, formatSetting("group", g.name), formatSetting("topics", topics)}
	if g.kind == "Consumer" || g.kind == "Classic" {
		words = append(words, "group.protocol="+strings.ToLower(g.kind))
	}
	if g.kind == "Classic" && slices.Contains([]string{"range", "roundrobin", "sticky", "cooperative-sticky"}, g.assignor) {
		words = append(words, "partition.assignment.strategy="+g.assignor)
	}
	if m.instance != "" {
		words = append(words, formatSetting("group.instance.id", m.instance))
	}
	if m.rack != "" {
		words = append(words, formatSetting("client.rack", m.rack))
	}
	t.writeLine(words...)
}

// uniqueName returns an unused client name that is derived from its argument.
func (t *twin) uniqueName(from string) string {
	from = plainName(from)
	if from == "" {
		from = "client"
	}
	name := from
	for n := 2; t.names[name]; n++ {
		name = from + "-" + strconv.Itoa(n)
	}
	t.names[name] = true
	return name
}

var odd = regexp.MustCompile(`[^A-Za-z0-9_.-]+`)

// plainName replaces characters that are not allowed in names with "-", and truncates the result to 30 bytes.
func plainName(s string) string {
	s = strings.Trim(odd.ReplaceAllString(s, "-"), "-")
	return s[:min(len(s), 30)]
}

// formatSetting returns name=value in script syntax, with the value quoted if needed.
func formatSetting(name, value string) string { return name + "=" + quote(value) }

func quote(word string) string {
	if word != "" && !strings.ContainsAny(word, " \t\n\"\\#") {
		return word
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", " ").Replace(word) + `"`
}
