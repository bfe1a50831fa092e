package config

import (
	"math"
	"strings"

	"partita/engine/base/lists"
)

// OfGroup identifies a setting that can be set for a single group (KIP-848, KIP-932, KIP-1191 and
// KIP-1240). If a group has no value of its own, the matching broker setting or the default applies.
type OfGroup uint8

// These are the group settings. groupRules has their Kafka names.
const (
	GroupAssignMs OfGroup = iota
	GroupHeartbeat
	GroupSession
	GroupDLQCopyRecord
	GroupDLQTopic // a free-text value; read it with Group.DeadLetterTopic
	GroupShareAssignMs
	GroupShareReset
	GroupShareDeliveries
	GroupShareHeartbeat
	GroupShareIsolation
	GroupShareLocks
	GroupShareLockMs
	GroupShareRenew
	GroupShareSession
	ofGroups
)

// Earliest and Committed are the non-default values of share.auto.offset.reset and share.isolation.level.
const (
	Earliest  = 1
	Committed = 1
)

const noBrokerSetting = AllOfBrokers

// String returns Kafka's name for the setting.
func (s OfGroup) String() string { return groupRules[s].name }

type groupRule struct {
	rule
	broker OfBroker
}

// groupRules defines the group settings. The brokers' bounds narrow the ranges; see bounds.go.
var groupRules = [ofGroups]groupRule{
	GroupAssignMs:        {rule{name: "consumer.assignment.interval.ms", max: math.MaxInt32}, ConsumerAssignMs},
	GroupHeartbeat:       {rule{name: "consumer.heartbeat.interval.ms", min: 1, max: math.MaxInt32}, ConsumerHeartbeat},
	GroupSession:         {rule{name: "consumer.session.timeout.ms", min: 1, max: math.MaxInt32}, ConsumerSession},
	GroupDLQCopyRecord:   {rule{name: "errors.deadletterqueue.copy.record.enable", words: boolWords}, noBrokerSetting},
	GroupDLQTopic:        {rule{name: "errors.deadletterqueue.topic.name", flags: ruleText}, noBrokerSetting},
	GroupShareAssignMs:   {rule{name: "share.assignment.interval.ms", max: math.MaxInt32}, ShareAssignMs},
	GroupShareReset:      {rule{name: "share.auto.offset.reset", words: []string{"latest", "earliest"}, flags: ruleDuration}, noBrokerSetting},
	GroupShareDeliveries: {rule{name: "share.delivery.count.limit", min: 2, max: math.MaxInt32}, ShareDeliveries}, // since Kafka 4.3 (KIP-1240)
	GroupShareHeartbeat:  {rule{name: "share.heartbeat.interval.ms", min: 1, max: math.MaxInt32}, ShareHeartbeat},
	GroupShareIsolation:  {rule{name: "share.isolation.level", words: []string{"read_uncommitted", "read_committed"}}, noBrokerSetting},
	GroupShareLocks:      {rule{name: "share.partition.max.record.locks", min: 100, max: math.MaxInt32}, ShareLocks},
	GroupShareLockMs:     {rule{name: "share.record.lock.duration.ms", min: 1000, max: math.MaxInt32}, ShareLockMs},
	GroupShareRenew:      {rule{name: "share.renew.acknowledge.enable", value: 1, words: boolWords}, noBrokerSetting}, // KIP-1222
	GroupShareSession:    {rule{name: "share.session.timeout.ms", min: 1, max: math.MaxInt32}, ShareSession},
}

// Group holds the settings that were set for one group.
type Group struct {
	set     [ofGroups]bool
	value   [ofGroups]int64
	letters string
}

// DeadLetterTopic returns the dead letter topic of a share group (errors.deadletterqueue.topic.name), or "" if the
// group has none.
func (g *Group) DeadLetterTopic() string {
	if g == nil {
		return ""
	}
	return g.letters
}

// TextBytes returns the size of the group's free-text value.
func (g *Group) TextBytes() int { return len(g.letters) }

// Empty reports whether the group has no settings of its own.
func (g *Group) Empty() bool { return g.set == [ofGroups]bool{} }

// With returns a copy of g with the entries applied. If an entry is invalid, the second result is Kafka's error
// message.
func (g Group) With(entries []Entry, b *Brokers) (Group, string) {
	for i := range entries {
		entry := &entries[i]
		s := lists.Index(len(groupRules), func(i int) bool { return groupRules[i].name == entry.Name })
		if s < 0 {
			return g, "Unknown group config name: " + entry.Name
		}
		v, wrong := int64(0), ""
		if OfGroup(s) == GroupDLQTopic {
			wrong = g.setDeadLetterTopic(entry)
		} else if !entry.Unset {
			v, wrong = OfGroup(s).parse(entry, b)
		}
		if wrong != "" {
			return g, wrong
		}
		g.set[s], g.value[s] = !entry.Unset, v
	}
	for _, pair := range [...][2]OfGroup{{GroupSession, GroupHeartbeat}, {GroupShareSession, GroupShareHeartbeat}} {
		if session, heartbeat := pair[0], pair[1]; (g.set[session] || g.set[heartbeat]) && g.Get(b, session) <= g.Get(b, heartbeat) {
			return g, session.String() + " must be greater than " + heartbeat.String()
		}
	}
	return g, ""
}

// setDeadLetterTopic stores the name of the dead letter topic. If the name is invalid, it returns the error message.
func (g *Group) setDeadLetterTopic(entry *Entry) (wrong string) {
	g.letters = ""
	if !entry.Unset {
		g.letters = strings.TrimSpace(entry.Value)
	}
	if strings.HasPrefix(g.letters, "__") {
		return entry.Name + ": DLQ topic name must not start with '__'"
	}
	return ""
}

// parse parses the value of a setting that is not free text, and compares it with the brokers' bounds. If the value
// is invalid, wrong is Kafka's error message.
func (s OfGroup) parse(entry *Entry, b *Brokers) (v int64, wrong string) {
	r := &groupRules[s]
	low, high, bounded := boundsOf(r.broker)
	switch v, wrong = r.parse(entry.Value); {
	case wrong != "":
		return 0, invalidValue(entry, wrong)
	case bounded && (v < b.Value[low] || v > b.Value[high]):
		return 0, r.name + " must be in the range " + r.text(b.Value[low]) + " to " + r.text(b.Value[high]) + " inclusive."
	}
	return v, ""
}

// Get returns the effective value of a setting: the group's own value, else the brokers' value, else the default.
func (g *Group) Get(b *Brokers, s OfGroup) int64 {
	if g != nil && g.set[s] {
		return g.value[s]
	}
	if of := groupRules[s].broker; of != noBrokerSetting {
		return b.Value[of]
	}
	return groupRules[s].value
}

// Describe returns all settings of the group, sorted by name.
func (g *Group) Describe(b *Brokers) (list []Described) {
	for i := range groupRules {
		r := &groupRules[i]
		of, source, kafka := r.name, DefaultConfig, r.defaultText()
		if r.broker != noBrokerSetting {
			var rule *rule
			rule, of = r.broker.rule()
			_, source = b.At(0, r.broker)
			kafka = rule.defaultText()
		}
		if g != nil && g.set[i] {
			source = DynamicGroup
		}
		text := g.DeadLetterTopic()
		if OfGroup(i) != GroupDLQTopic {
			text = r.text(g.Get(b, OfGroup(i)))
		}
		d := r.describe(r.name, text, source)
		d.Broker, d.Kafka = of, kafka
		if low, high, ok := boundsOf(r.broker); ok {
			d.Min, d.Max = b.Value[low], b.Value[high]
		}
		list = append(list, d)
	}
	return list
}
