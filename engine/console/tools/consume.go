package tools

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/console/shell"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// consumption describes which records to read and how to print them. The console consumers and kcat -C
// differ only in how they fill in this struct.
type consumption struct {
	Topics    []string         // at least one topic
	Pattern   string           // the regular expression that has selected the topics, or ""
	Settings  []script.Setting // further settings of the consumer; only follow reads them
	Partition int32            // -1 means all partitions
	Group     string           // empty reads without a group
	Ack       protocol.AckType // if not 0, Group is a share group and each printed record is acknowledged this way
	Committed bool             // isolation.level=read_committed
	Format    formatter        // formats each record

	// The following fields choose where to start if the group has no committed offset. The default is the end.

	FromBeginning bool   // start at the log start offset
	Offset        string // the start in one partition: a number, earliest or latest
	Last          int64  // if > 0, start this many offsets before the end of each partition, and stop at the end

	MaxOutput int   // if > 0, stop after this number of records
	IdleMs    int64 // if > 0, stop when no record has arrived for this long
}

// Start returns the offset at which to start reading. If that offset is -1, the caller must look up the start by
// sending ListOffsets with the returned timestamp.
func (s *consumption) Start() (offset, timestamp int64) {
	switch n, err := strconv.ParseInt(s.Offset, 10, 64); {
	case err == nil && n >= 0:
		return n, 0
	case s.FromBeginning || strings.ToLower(s.Offset) == "earliest":
		return -1, protocol.TimestampEarliest
	}
	return -1, protocol.TimestampLatest
}

// conflict returns the reason why the fields are invalid, or "". The rules are those of Kafka's
// ConsoleConsumerOptions.
func (s *consumption) conflict() string {
	switch offset, _ := s.Start(); {
	case s.Offset != "" && s.Partition < 0:
		return "The partition is required when offset is specified."
	case s.Offset != "" && s.FromBeginning:
		return "Options from-beginning and offset cannot be specified together."
	case s.Group != "" && s.Partition >= 0:
		return "Options group and partition cannot be specified together."
	case offset < 0 && s.Offset != "" && !listContains("earliest,latest", s.Offset):
		return "The provided offset value '" + texts.Excerpt(s.Offset) + "' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long."
	}
	return ""
}

// maxRecords is the maximum number of records that the console shows for one command.
const maxRecords = 500

// maxMessageCount returns the largest valid value of --max-messages. Only its size limits a pipe.
func (r *runner) maxMessageCount() int64 {
	if !r.command.Piped {
		return maxRecords
	}
	return math.MaxInt32
}

// consume prints the records that are there now, and returns their number.
func (r *runner) consume(s *consumption) (printed int) {
	if len(s.Settings) > 0 {
		r.check(shell.NoOption("--command-property", s.Settings[0].Name, "group.id, isolation.level, auto.offset.reset"))
	}
	if r.err != nil {
		return 0
	}
	p := &printer{admin: r.admin(), consumption: s, maximum: min(cmp.Or(s.MaxOutput, math.MaxInt32), int(r.maxMessageCount()))}
	var parts []protocol.TopicPartition
	for _, topic := range s.Topics {
		parts = append(parts, p.requirePartitions(topic, s.Partition)...)
	}
	protocol.SortPartitions(parts)
	switch parts = slices.Compact(parts); {
	case r.err != nil:
	case s.Ack != 0:
		p.readShared(parts)
	case s.Group != "":
		p.readInGroup(parts)
	default:
		p.readRanges(p.findRanges(parts))
	}
	if s.MaxOutput != p.count && p.count == p.maximum {
		r.warn(texts.Say("The console shows at most {0} records. A pipe gets all of them. Add: {1}", itoa(maxRecords), "| tail, | grep …, | wc -l"))
	}
	return p.count
}

// parseConsumption parses the options that both console consumers have.
func (r *runner) parseConsumption(o *options) *consumption {
	o.warnDeprecated(r, "Option --", "consumer-property", "command-property", "property", "formatter-property")
	s := &consumption{Topics: r.selectTopics(o), Partition: -1, Format: r.parseFormat(o),
		MaxOutput: int(o.number(r, "max-messages", 1, math.MaxInt32, 0)), IdleMs: o.number(r, "timeout-ms", 0, math.MaxInt32, 0)}
	if o.has("timeout-ms") {
		s.IdleMs = max(s.IdleMs, 1)
	}
	o.properties("command-property", "consumer-property", func(name, value string) {
		switch name {
		case "group.id":
			s.Group = value
		case "isolation.level":
			s.Committed = r.parseIsolation(value)
		case "auto.offset.reset":
			if s.FromBeginning = value == "earliest" && !o.has("offset"); value != "earliest" && value != "latest" {
				r.check(shell.NoOption(name, value, "earliest, latest"))
			} else if value == "latest" && o.has("from-beginning") {
				r.fail("Can't simultaneously specify --from-beginning and 'auto.offset.reset=latest', please remove one option")
			}
		default:
			s.Settings = append(s.Settings, script.Setting{Name: name, Value: value})
		}
	})
	s.Pattern, _ = o.get("include")
	if group, ok := o.get("group"); ok && s.Group != "" && s.Group != group {
		r.fail("The group ids provided in different places do not match.")
	} else if ok {
		s.Group = group
	}
	return s
}

// selectTopics returns the topic of --topic, or the topics whose names match --include now.
func (r *runner) selectTopics(o *options) (selected []string) {
	expression, ok := o.get("include")
	if !ok || o.has("topic") || o.has("partition") {
		if ok {
			r.fail("Exactly one of --include/--topic is required. The topic is required when partition is specified.")
		}
		return []string{o.require(r, "topic")}
	}
	if c := r.admin(); r.err == nil {
		for _, t := range c.topics() {
			if !t.Internal && r.matchesPattern(expression, t.Name) {
				selected = append(selected, t.Name)
			}
		}
	}
	if selected == nil {
		if r.terminal == NoTerminal { // otherwise a topic can appear later
			r.fail(texts.Say("No topic matches {0}.", texts.Excerpt(expression)))
		}
		return []string{expression}
	}
	return selected
}

// parseIsolation reports whether an isolation.level is read_committed. An invalid level fails the command.
func (r *runner) parseIsolation(level string) bool {
	if level != "read_committed" && level != "read_uncommitted" {
		r.fail("Invalid value " + texts.Excerpt(level) + " for configuration isolation.level: String must be one of: read_committed, read_uncommitted")
	}
	return level == "read_committed"
}

// hasEnough reports whether a consumer without a group would reach --max-messages with the records that are there now.
func (r *runner) hasEnough(s *consumption) bool {
	if s.Group != "" || s.MaxOutput == 0 || s.Settings != nil || r.lacksGroupFor(s) {
		return false
	}
	quiet := &runner{script: r.script, world: r.world, command: r.command, quiet: true}
	return quiet.consume(s) == s.MaxOutput
}

// lacksGroupFor reports whether a console consumer can never join a group. Without --partition, Kafka's tool joins a
// group even if the user names none.
func (r *runner) lacksGroupFor(s *consumption) bool {
	return s.Partition < 0 && !r.world.Engine().CanHaveGroups()
}

// runConsumer starts a consumer that waits for records, if it can and needs to. Otherwise it prints the records that
// are there, followed by their number.
func (r *runner) runConsumer(s *consumption) {
	switch hasLimit := s.MaxOutput > 0 || s.IdleMs > 0; {
	case r.err != nil:
	case (r.terminal != NoTerminal || r.script.MayWait() && hasLimit) && !r.hasEnough(s):
		if offset, _ := s.Start(); s.Partition >= 0 { // the client would wait for a missing partition, and replace a wrong offset
			p := &printer{admin: r.admin(), consumption: s}
			if parts := p.requirePartitions(s.Topics[0], s.Partition); offset >= 0 && r.err == nil {
				p.findRanges(parts)
			}
		}
		if s.IdleMs > 0 && s.IdleMs < 4000 && s.Partition < 0 {
			r.warn(texts.Say("Note: a new group waits 3 s for its partitions, and --timeout-ms counts that time too."))
		}
		if r.err == nil && r.failures == nil {
			r.check(r.follow(s))
		}
		return
	case r.lacksGroupFor(s):
		r.fail(texts.Say("{0}: {1}", protocol.CoordinatorNotAvailable.String(), r.explainCode(protocol.CoordinatorNotAvailable)))
	case s.Group != "" && s.Ack == 0 && !hasLimit:
		r.fail(texts.Say("A consumer in a group would never stop here. Add --timeout-ms 5000, or run it in a terminal without a pipe."))
	}
	if n := r.consume(s); r.err == nil {
		r.warn("Processed a total of " + itoa(int64(n)) + " messages")
	}
}

// toolConsumer implements kafka-console-consumer.
func toolConsumer(r *runner, o *options) {
	s := r.parseConsumption(o)
	s.Partition, s.FromBeginning = int32(o.number(r, "partition", 0, math.MaxInt32, -1)), s.FromBeginning || o.has("from-beginning")
	s.Offset, _ = o.get("offset")
	if level, ok := o.get("isolation-level"); ok {
		s.Committed = r.parseIsolation(level)
	}
	if text := s.conflict(); text != "" {
		r.fail(text)
	}
	r.runConsumer(s)
}

// shareConsole is the default group of kafka-console-share-consumer. It is also the member id.
const shareConsole = "console-share-consumer"

// toolShareConsumer implements kafka-console-share-consumer.
func toolShareConsumer(r *runner, o *options) {
	o.properties("command-property", "consumer-property", func(name, _ string) { r.check(client.CheckShareSetting(name)) })
	s := r.parseConsumption(o)
	s.Group, s.Ack = cmp.Or(s.Group, shareConsole), protocol.AckAccept
	switch {
	case o.has("reject") && o.has("release"):
		r.fail("At most one of --reject and --release may be specified.")
	case o.has("reject"):
		s.Ack = protocol.AckReject
	case o.has("release"):
		s.Ack = protocol.AckRelease
	}
	r.runConsumer(s)
}
