package setting

import (
	"math"
	"strings"

	"partita/engine/lists"
)

// OfGroup identifies a setting that can be set for a single group (KIP-848, KIP-932, KIP-1191 and KIP-1240). If a
// group has no value of its own, the matching broker setting or the default applies.
type OfGroup uint8

// These are the group settings. groupRules has their Kafka names.
const (
	GroupAssignMs OfGroup = iota
	GroupHeartbeat
	GroupSession
	GroupLetterCopy
	GroupLetterTopic // a free-text value; read it with Group.DeadLetterTopic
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

const (
	noBrokerSetting     = AllOfBrokers
	assignHigh          = 15_000
	heartbeatLow        = 5_000
	heartbeatHigh       = 15_000
	sessionLow          = 45_000
	sessionHigh, lockUp = 60_000, 60_000
)

// String returns Kafka's name for the setting.
func (s OfGroup) String() string { return groupRules[s].name }

type groupRule struct {
	rule
	broker OfBroker
}

var groupRules = [ofGroups]groupRule{
	GroupAssignMs:        {rule{name: "consumer.assignment.interval.ms", max: assignHigh}, ModernAssignMs},
	GroupHeartbeat:       {rule{name: "consumer.heartbeat.interval.ms", min: heartbeatLow, max: heartbeatHigh}, ModernHeartbeat},
	GroupSession:         {rule{name: "consumer.session.timeout.ms", min: sessionLow, max: sessionHigh}, ModernSession},
	GroupLetterCopy:      {rule{name: "errors.deadletterqueue.copy.record.enable", words: boolWords}, noBrokerSetting},
	GroupLetterTopic:     {rule{name: "errors.deadletterqueue.topic.name", flags: ruleText}, noBrokerSetting},
	GroupShareAssignMs:   {rule{name: "share.assignment.interval.ms", max: assignHigh}, ShareAssignMs},
	GroupShareReset:      {rule{name: "share.auto.offset.reset", words: []string{"latest", "earliest"}, flags: ruleDuration}, noBrokerSetting},
	GroupShareDeliveries: {rule{name: "share.delivery.count.limit", min: 2, max: 10}, ShareDeliveries}, // since Kafka 4.3 (KIP-1240)
	GroupShareHeartbeat:  {rule{name: "share.heartbeat.interval.ms", min: heartbeatLow, max: heartbeatHigh}, ShareHeartbeat},
	GroupShareIsolation:  {rule{name: "share.isolation.level", words: []string{"read_uncommitted", "read_committed"}}, noBrokerSetting},
	GroupShareLocks:      {rule{name: "share.partition.max.record.locks", min: 100, max: 4000}, ShareLocks},
	GroupShareLockMs:     {rule{name: "share.record.lock.duration.ms", min: 15_000, max: lockUp}, ShareLockMs},
	GroupShareRenew:      {rule{name: "share.renew.acknowledge.enable", value: 1, words: boolWords}, noBrokerSetting}, // KIP-1222
	GroupShareSession:    {rule{name: "share.session.timeout.ms", min: sessionLow, max: sessionHigh}, ShareSession},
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

// Empty reports whether the group has no settings of its own.
func (g *Group) Empty() bool { return g.set == [ofGroups]bool{} }

// With returns a copy of g with the entries applied. If an entry is invalid, the second result is Kafka's error
// message.
func (g Group) With(entries []Entry) (Group, string) {
	for i := range entries {
		entry := &entries[i]
		s := lists.Index(len(groupRules), func(i int) bool { return groupRules[i].name == entry.Name })
		if s < 0 {
			return g, "Unknown group config name: " + entry.Name
		}
		v := int64(0)
		if s == int(GroupLetterTopic) {
			if g.letters = strings.TrimSpace(entry.Value); entry.Unset {
				g.letters = ""
			}
			if strings.HasPrefix(g.letters, "__") {
				return g, entry.Name + ": DLQ topic name must not start with '__'"
			}
		} else if !entry.Unset {
			r, wrong := groupRules[s].rule, ""
			// Parse with a wider range first. Kafka checks the brokers' limits separately, with a different error
			// message.
			if r.words == nil {
				switch r.max = math.MaxInt32; OfGroup(s) {
				case GroupShareLocks, GroupShareDeliveries:
				case GroupShareLockMs:
					r.min = 1000
				default:
					r.min = min(1, r.min)
				}
			}
			if v, wrong = r.parse(entry.Value); wrong != "" {
				return g, invalidValue(entry, wrong)
			}
			if r := &groupRules[s]; r.words == nil && (v < r.min || v > r.max) {
				return g, r.name + " must be in the range " + r.text(r.min) + " to " + r.text(r.max) + " inclusive."
			}
		}
		g.set[s], g.value[s] = !entry.Unset, v
	}
	return g, ""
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
		if i != int(GroupLetterTopic) {
			text = r.text(g.Get(b, OfGroup(i)))
		}
		d := r.describe(r.name, text, source)
		d.Broker, d.Kafka = of, kafka
		list = append(list, d)
	}
	return list
}
