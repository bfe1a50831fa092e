package config

import (
	"math"
	"strconv"
	"strings"

	"partita/engine/base/lists"
)

// OfTopic identifies a topic setting that the engine implements. The constants are sorted by Kafka name.
type OfTopic uint8

// These are the topic settings. topicRules has their Kafka names.
const (
	CleanupPolicy OfTopic = iota
	CompressionGzip
	CompressionLz4
	CompressionType
	CompressionZstd
	DeleteRetentionMs
	DLQEnabled
	FileDeleteDelayMs
	FlushRecords
	FlushMs
	IndexIntervalBytes
	InternalSegmentBytes
	MaxCompactionLagMs
	MaxOpenedBytes
	MaxBatchBytes
	TimestampAfterMaxMs
	TimestampBeforeMaxMs
	TimestampType
	MinDirtyRatio
	MinCompactionLagMs
	MinISR
	Preallocate
	RetentionBytes
	RetentionMs
	SegmentBytes
	SegmentIndexBytes
	SegmentJitterMs
	SegmentMs
	UncleanElection
	ofTopics
)

// Delete and Compact are the bits of cleanup.policy.
const (
	Delete  = 1 << 0
	Compact = 1 << 1
)

// CreateTime and LogAppendTime are the values of message.timestamp.type.
const (
	CreateTime = iota
	LogAppendTime
)

const (
	weekMs = 604_800_000
	dayMs  = 86_400_000

	noLimit = math.MaxInt32 - 8 // the value of max.decompressed.message.bytes that means "no limit"
)

// topicRules defines the topic settings, each with the broker setting that supplies its default. Limits and
// defaults are those of Kafka 4.4. To get segments that are small enough to watch, set internal.segment.bytes, as
// Kafka's own tests do.
//
// The engine has no files and never compresses a batch, so the settings for that have ruleNoEffect. It accepts them
// because real topic definitions contain them. max.decompressed.message.bytes accepts only Kafka's default, which
// means no limit.
var topicRules = [ofTopics]rule{
	CleanupPolicy:        {name: "cleanup.policy", broker: "log.cleanup.policy", value: Delete, words: policyWords, flags: ruleList},
	CompressionGzip:      {name: "compression.gzip.level", broker: "compression.gzip.level", value: -1, min: -1, max: 9, flags: ruleNoEffect},
	CompressionLz4:       {name: "compression.lz4.level", broker: "compression.lz4.level", value: 9, min: 1, max: 17, flags: ruleNoEffect},
	CompressionType:      {name: "compression.type", broker: "compression.type", words: compressionWords, flags: ruleNoEffect},
	CompressionZstd:      {name: "compression.zstd.level", broker: "compression.zstd.level", value: 3, min: -131_072, max: 22, flags: ruleNoEffect},
	DeleteRetentionMs:    {name: "delete.retention.ms", broker: "log.cleaner.delete.retention.ms", value: dayMs, max: math.MaxInt64},
	DLQEnabled:           {name: "errors.deadletterqueue.group.enable", words: boolWords}, // KIP-1191; has no broker-level default
	FileDeleteDelayMs:    {name: "file.delete.delay.ms", broker: "log.segment.delete.delay.ms", value: 60_000, max: math.MaxInt64, flags: ruleNoEffect},
	FlushRecords:         {name: "flush.messages", broker: "log.flush.interval.messages", value: math.MaxInt64, min: 1, max: math.MaxInt64},
	FlushMs:              {name: "flush.ms", broker: "log.flush.interval.ms", value: math.MaxInt64, max: math.MaxInt64},
	IndexIntervalBytes:   {name: "index.interval.bytes", broker: "log.index.interval.bytes", value: 4096, max: math.MaxInt32},
	InternalSegmentBytes: {name: "internal.segment.bytes", min: 14, max: math.MaxInt32, flags: ruleInternal}, // 0 means not set
	MaxCompactionLagMs:   {name: "max.compaction.lag.ms", broker: "log.cleaner.max.compaction.lag.ms", value: math.MaxInt64, min: 1, max: math.MaxInt64},
	MaxOpenedBytes:       {name: "max.decompressed.message.bytes", broker: "max.decompressed.message.bytes", value: noLimit, min: noLimit, max: noLimit},
	MaxBatchBytes:        {name: "max.message.bytes", broker: "message.max.bytes", value: 1_048_588, max: math.MaxInt32},
	TimestampAfterMaxMs:  {name: "message.timestamp.after.max.ms", broker: "log.message.timestamp.after.max.ms", value: 3_600_000, max: math.MaxInt64},
	TimestampBeforeMaxMs: {name: "message.timestamp.before.max.ms", broker: "log.message.timestamp.before.max.ms", value: math.MaxInt64, max: math.MaxInt64},
	TimestampType:        {name: "message.timestamp.type", broker: "log.message.timestamp.type", words: timeTypeWords},
	MinDirtyRatio:        {name: "min.cleanable.dirty.ratio", broker: "log.cleaner.min.cleanable.ratio", value: One / 2, max: One, flags: ruleFraction},
	MinCompactionLagMs:   {name: "min.compaction.lag.ms", broker: "log.cleaner.min.compaction.lag.ms", max: math.MaxInt64},
	MinISR:               {name: "min.insync.replicas", broker: "min.insync.replicas", value: 1, min: 1, max: math.MaxInt32},
	Preallocate:          {name: "preallocate", broker: "log.preallocate", words: boolWords, flags: ruleNoEffect},
	RetentionBytes:       {name: "retention.bytes", broker: "log.retention.bytes", value: -1, min: math.MinInt64, max: math.MaxInt64},
	RetentionMs:          {name: "retention.ms", broker: "log.retention.ms", value: weekMs, min: -1, max: math.MaxInt64},
	SegmentBytes:         {name: "segment.bytes", broker: "log.segment.bytes", value: 1 << 30, min: 1 << 20, max: math.MaxInt32}, // KIP-1030
	SegmentIndexBytes:    {name: "segment.index.bytes", broker: "log.index.size.max.bytes", value: 10 << 20, min: 4, max: math.MaxInt32},
	SegmentJitterMs:      {name: "segment.jitter.ms", broker: "log.roll.jitter.ms", max: math.MaxInt64},
	SegmentMs:            {name: "segment.ms", broker: "log.roll.ms", value: weekMs, min: 1, max: math.MaxInt64},
	UncleanElection:      {name: "unclean.leader.election.enable", broker: "unclean.leader.election.enable", words: boolWords},
}

// HasNoEffect reports whether an entry gives a topic or the brokers a valid value that the engine accepts and does not
// obey. Whatever takes settings from a user must name such entries in a warning.
func HasNoEffect(entry Entry) bool {
	return lists.Has(topicRules[:], func(r rule) bool {
		if r.flags&ruleNoEffect == 0 || r.name != entry.Name && r.broker != entry.Name {
			return false
		}
		v, wrong := r.parse(entry.Value)
		return wrong == "" && v != r.value
	})
}

// tieredDefault returns the default of a tiered storage setting, or "" for any other name. The engine does not
// model tiered storage. It accepts these defaults because they turn the feature off and appear in many topic
// definitions.
func tieredDefault(name string) string {
	switch name {
	case "remote.storage.enable", "remote.log.copy.disable", "remote.log.delete.on.disable":
		return "false"
	case "local.retention.ms", "local.retention.bytes":
		return "-2"
	}
	return ""
}

// Topic holds the effective settings of a topic: its own values where set, and the defaults elsewhere.
type Topic struct {
	Value [ofTopics]int64
	set   [ofTopics]bool
}

// Has reports whether cleanup.policy includes the given policy, Delete or Compact.
func (c *Topic) Has(policy int64) bool { return c.Value[CleanupPolicy]&policy != 0 }

// MaxSegmentBytes returns internal.segment.bytes if it is set, and segment.bytes otherwise
// (LogConfig.segmentSize).
func (c *Topic) MaxSegmentBytes() int64 {
	if bytes := c.Value[InternalSegmentBytes]; bytes > 0 {
		return bytes
	}
	return c.Value[SegmentBytes]
}

// InheritsMinSegmentBytes reports whether the segments have 1 MiB, the least that Kafka allows, only because the brokers
// have that default.
func (c *Topic) InheritsMinSegmentBytes() bool {
	return !c.set[SegmentBytes] && !c.set[InternalSegmentBytes] && c.Value[SegmentBytes] == topicRules[SegmentBytes].min
}

// MaxSegmentMs returns segment.ms. For a compacted topic it returns max.compaction.lag.ms if that is shorter
// (KIP-354).
func (c *Topic) MaxSegmentMs() int64 {
	ms := c.Value[SegmentMs]
	if c.Has(Compact) {
		ms = min(ms, c.Value[MaxCompactionLagMs])
	}
	return ms
}

// Set overrides one setting for the topic.
func (c *Topic) Set(s OfTopic, v int64) { c.Value[s], c.set[s] = v, true }

// ApplyDefaults copies the brokers' current defaults into every setting that the topic does not override.
func (c *Topic) ApplyDefaults(b *Brokers) {
	for i := range c.Value {
		if !c.set[i] {
			c.Value[i] = b.Value[int(ofBrokers)+i]
		}
	}
}

// At returns the topic's settings on one broker. That broker can have its own defaults for topic settings, and At
// applies them. It returns nil if no such default applies; the caller then uses c.
func (c *Topic) At(b *Brokers, broker int32) (local *Topic) {
	for _, o := range b.own {
		if o.broker == 0 || o.broker != broker || o.setting < ofBrokers || c.set[o.setting-ofBrokers] {
			continue
		}
		if local == nil {
			own := *c
			local = &own
		}
		local.Value[o.setting-ofBrokers] = o.value
	}
	return local
}

// Describe returns the topic's settings on one broker, sorted by name. Broker 0 means the cluster-wide defaults.
func (c *Topic) Describe(b *Brokers, broker int32) (list []Described) {
	for i := range topicRules {
		r := &topicRules[i]
		if r.flags&ruleInternal != 0 && !c.set[i] {
			continue
		}
		value, source := b.At(broker, ofBrokers+OfBroker(i))
		if c.set[i] {
			value, source = c.Value[i], DynamicTopic
		}
		d := r.describe(r.name, r.text(value), source)
		d.Broker = r.broker
		d.Default = !c.set[i]
		list = append(list, d)
	}
	return list
}

// With returns a copy of c with the entries applied. If an entry is invalid, it returns c unchanged and an error
// text. Unknown settings and settings that are not modelled are errors. An entry with Unset restores the value
// from the parameter defaults.
func (c Topic) With(entries []Entry, defaults *Topic) (changed Topic, wrong string) {
	changed = c
	for e := range entries {
		entry := &entries[e]
		i := lists.Index(len(topicRules), func(i int) bool { return topicRules[i].name == entry.Name })
		if i < 0 && (entry.Unset || tieredDefault(entry.Name) == entry.Value && entry.Value != "") {
			continue
		}
		if i < 0 {
			if n := entry.Name; tieredDefault(n) != "" || strings.HasSuffix(n, ".throttled.replicas") {
				return c, "Topic config that is not modelled: " + n
			}
			return c, "Unknown topic config name: " + entry.Name
		}
		if entry.Unset {
			changed.Value[i], changed.set[i] = defaults.Value[i], false
			continue
		}
		v, wrong := topicRules[i].parse(entry.Value)
		if wrong != "" {
			return c, invalidValue(entry, wrong)
		}
		changed.Value[i], changed.set[i] = v, true
	}
	if low, high := changed.Value[MinCompactionLagMs], changed.Value[MaxCompactionLagMs]; low > high {
		return c, "conflict topic config setting min.compaction.lag.ms (" + strconv.FormatInt(low, 10) + ") > max.compaction.lag.ms (" +
			strconv.FormatInt(high, 10) + ")"
	}
	return changed, ""
}

// TopicRules returns all public topic settings with Kafka's defaults.
func TopicRules() (list []Described) {
	for i := range topicRules {
		if r := &topicRules[i]; r.flags&ruleInternal == 0 {
			list = append(list, r.describe(r.name, r.defaultText(), DefaultConfig))
		}
	}
	return list
}

// EffectiveMinISR returns the ISR size that acks=all needs in a partition with the given number of replicas. It is
// min.insync.replicas, capped at that number (Partition.effectiveMinIsr). Brokers and the controller use this value.
// kafka-topics does not: its reports compare the ISR with the setting itself.
func EffectiveMinISR(setting int64, replicas int) int { return int(min(setting, int64(replicas))) }
