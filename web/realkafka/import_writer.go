package realkafka

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/console"
	"partita/engine/explain/frame"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// maxPlacedPartitions is the largest partition count for which a topic keeps its replica placement.
const maxPlacedPartitions = 64

// writer writes a script that recreates a real cluster. It first tries each line in a simulation. A line that fails
// is written as a comment, with the reason.
type writer struct {
	*inventory
	text  strings.Builder
	run   *script.Runner
	ids   map[int32]int32 // real broker id to simulated broker id
	names map[string]bool // client names already used in the script
}

func newWriter(p *inventory) *writer {
	return &writer{inventory: p, run: console.NewRunner(1), ids: map[int32]int32{}, names: map[string]bool{}}
}

func (t *writer) note(format string, args ...any) {
	fmt.Fprintln(&t.text, "# "+strings.Join(strings.Fields(fmt.Sprintf(format, args...)), " "))
}

// writeLine runs a script line and reports whether it succeeded. It writes the line, or a comment with the error.
func (t *writer) writeLine(words ...string) bool {
	text := strings.Join(words, " ")
	if _, err := t.run.Run(text); err != nil {
		t.note("left out: %s: %v", text, err)
		return false
	}
	fmt.Fprintln(&t.text, text)
	return true
}

// writeCluster assigns simulated ids to the brokers and writes the "cluster" line.
func (t *writer) writeCluster() {
	brokers := t.brokers
	if len(brokers) > cluster.MaxBrokers {
		t.note("%d of %d brokers are left out, and others have their replicas", len(brokers)-cluster.MaxBrokers, len(brokers))
		brokers = brokers[:cluster.MaxBrokers]
	}
	racks, some := make([]string, len(brokers)), false
	for i, b := range t.brokers {
		at := i % len(brokers)
		t.ids[b.NodeID] = protocol.FirstBroker + int32(at)
		if i == at {
			racks[i] = plainName(stringOrEmpty(b.Rack))
			some = some || racks[i] != ""
			if b.NodeID != t.ids[b.NodeID] {
				t.note("broker %d is %d here", b.NodeID, t.ids[b.NodeID])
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
// settings: the copy has no users, so every request would be denied.
func (t *writer) brokerConfig() (words []string) {
	now, unknown := config.NewBrokers(nil), []string{}
	for _, c := range t.config {
		if c.Source == kmsg.ConfigSourceDefaultConfig || c.Value == nil {
			continue
		}
		s, v, wrong := now.Parse(&config.Entry{Name: c.Key, Value: *c.Value})
		if wrong != "" || s == config.Authorizer || s == config.SuperUsers || s == config.AllowIfNoACL {
			unknown = append(unknown, c.Key)
		} else if v != now.Value[s] {
			words = append(words, formatSetting(c.Key, *c.Value))
		}
	}
	if len(unknown) > 0 {
		slices.Sort(unknown)
		t.note("settings of brokers that are not taken over: %s", strings.Join(unknown, ", "))
	}
	slices.Sort(words)
	return words
}

func (t *writer) writeTopics() {
	for i := range t.topics {
		topic := &t.topics[i]
		words := []string{"topic create", topic.name}
		if places, ok := t.replicaAssignment(topic); ok {
			words = append(words, "replicas="+places)
		} else {
			words = append(words, fmt.Sprintf("partitions=%d replication=%d", len(topic.partitions), min(len(topic.partitions[0].replicas), len(t.brokers), cluster.MaxBrokers)))
		}
		t.writeLine(append(words, t.topicConfig(topic)...)...)
	}
}

// replicaAssignment returns the topic's replica placement with simulated broker ids, such as "101:102,102:103". It
// returns false if the topic has too many partitions, or if their replica counts differ.
func (t *writer) replicaAssignment(topic *seenTopic) (string, bool) {
	if len(topic.partitions) > maxPlacedPartitions {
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
			for n := 0; n < cluster.MaxBrokers && slices.Contains(ids, strconv.Itoa(int(here))); n++ {
				here = protocol.FirstBroker + (here-protocol.FirstBroker+1)%int32(min(len(t.brokers), cluster.MaxBrokers))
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

// topicConfig returns the topic's own config overrides that the simulation supports. If the settings of the brokers
// could not be read, it also returns the values that the topic inherits from them.
func (t *writer) topicConfig(topic *seenTopic) (words []string) {
	brokers := config.NewBrokers(nil)
	defaults := brokers.TopicDefaults()
	for _, c := range topic.config {
		inherited := c.Source != kmsg.ConfigSourceDynamicTopicConfig
		if inherited && (t.config != nil || c.Source == kmsg.ConfigSourceDefaultConfig) || c.Value == nil {
			continue
		}
		if _, wrong := defaults.With([]config.Entry{{Name: c.Key, Value: *c.Value}}, defaults); wrong != "" {
			t.note("left out: %s=%s of %s: %s", c.Key, *c.Value, topic.name, wrong)
			continue
		}
		words = append(words, formatSetting(c.Key, *c.Value))
	}
	return words
}

// highWatermark returns the high watermark of a simulated partition.
func (t *writer) highWatermark(topic string, partition int32) int64 {
	e := t.run.World.Engine()
	view, _ := e.Topic(topic)
	p, _ := e.Partition(view.ID, protocol.Partition(partition))
	return int64(p.HighWatermark)
}

// writeMember adds a consumer for a group member.
func (t *writer) writeMember(g *seenGroup, m *groupMember) {
	name, verb := t.uniqueName(m.clientID), "consumer add"
	topics := strings.Join(m.topics, ",")
	if m.regex != "" {
		topics = m.regex
	}
	if g.kind == frame.KindShare {
		verb = "share add"
	}
	words := []string{verb, name, formatSetting("group", g.name), formatSetting("topics", topics)}
	if g.kind != frame.KindShare {
		words = append(words, "group.protocol="+strings.ToLower(string(g.kind)))
	}
	if g.kind == frame.KindClassic && slices.Contains([]string{"range", "roundrobin", "sticky", "cooperative-sticky"}, g.assignor) {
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
func (t *writer) uniqueName(from string) string {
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
	if word != "" && !strings.ContainsAny(word, " \t\n\"\\#|;&>$") {
		return word
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", " ").Replace(word) + `"`
}
