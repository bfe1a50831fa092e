// Package reset computes the new offsets for --reset-offsets, or the reason why the reset is rejected. Package
// tools uses it for consumer groups and share groups. The rules are those of Kafka 4.4 (ConsumerGroupCommand,
// ShareGroupCommand, GroupOffsetsResetter). The package changes nothing: the caller commits the offsets.
package reset

import (
	"strconv"
	"strings"

	"partita/engine/kafka/protocol"
)

// Refusal is the error that explains why a reset is rejected.
type Refusal struct {
	Text string // the message; the same as Kafka's, if Kafka's tool has such a message
	// Failed is true if Kafka's tool prints Text after "Executing … command failed due to".
	Failed bool
	// Topic is the topic that does not exist, if that is the reason.
	Topic string
}

// Error returns Text.
func (r *Refusal) Error() string { return r.Text }

// The flags that select the new offsets. Kafka's tools call them scenarios.
const (
	ToOffset   = "to-offset"
	ToDatetime = "to-datetime"
	ByDuration = "by-duration"
	ToEarliest = "to-earliest"
	ToLatest   = "to-latest"
	ToCurrent  = "to-current"
	ShiftBy    = "shift-by"
	FromFile   = "from-file"
)

var (
	groupScenarios = []string{ToOffset, ToDatetime, ByDuration, ToEarliest, ToLatest, ToCurrent, ShiftBy, FromFile}
	shareScenarios = []string{FromFile, ToCurrent, ToDatetime, ToEarliest, ToLatest, ToOffset}
)

// Flags returns the values of a command-line flag, one for each occurrence. name has no leading dashes.
type Flags func(name string) []string

func (f Flags) has(name string) bool { return len(f(name)) > 0 }

// Request is a validated --reset-offsets command line.
type Request struct {
	Execute bool // commit the offsets instead of only showing them
	Implied bool // neither --execute nor --dry-run was given, which counts as --dry-run

	share    bool
	topics   []string // the values of --topic; nil means all partitions with committed offsets
	scenario string
	number   int64                                                  // the offset, the shift, or the time in Unix milliseconds
	file     map[string]map[protocol.TopicPartition]protocol.Offset // the offsets of --from-file, by group
}

// Parse parses the flags of kafka-consumer-groups, or of kafka-share-groups if share is true. now is the cluster's
// time in Unix milliseconds. The error is a *Refusal. With --from-file, call ReadFile next.
func Parse(flags Flags, share bool, now int64) (*Request, error) {
	q := &Request{Execute: flags.has("execute"), Implied: !flags.has("execute") && !flags.has("dry-run"), share: share}
	topics, all, file := flags.has("topic"), flags.has("all-topics"), flags.has(FromFile)
	switch {
	case q.Execute && flags.has("dry-run"):
		return nil, &Refusal{Text: "Option [reset-offsets] only accepts one of [execute] and [dry-run]"}
	case share && q.Implied:
		return nil, &Refusal{Text: "Option [reset-offsets] takes the option: [execute] or [dry-run]"}
	case share && !topics && !all && !file:
		return nil, &Refusal{Text: "Option [reset-offsets] takes one of these options: [all-topics], [from-file], [topic]"}
	case share && topics && all:
		return nil, conflict("topic", "all-topics")
	case share && file && topics:
		return nil, conflict("topic", FromFile)
	case share && file && all:
		return nil, conflict("all-topics", FromFile)
	case !topics && !all && !file:
		return nil, &Refusal{Text: "One of the reset scopes should be defined: --all-topics, --topic."}
	case !all: // for consumer groups, --all-topics overrules --topic
		q.topics = flags("topic")
	}
	if err := q.chooseScenario(flags); err != nil {
		return nil, err
	}
	return q, q.readValue(flags(q.scenario), now)
}

// OnePartition returns the Request that resets one partition of a consumer group or share group. scenario is any
// flag except FromFile. number is the offset, the shift, or the time in Unix milliseconds.
func OnePartition(at protocol.TopicPartition, scenario string, number int64) *Request {
	return &Request{Execute: true, topics: []string{at.Topic + ":" + strconv.Itoa(int(at.Partition))}, scenario: scenario, number: number}
}

func conflict(a, b string) error {
	return &Refusal{Text: "Option \"[" + a + "]\" can't be used with option \"[" + b + "]\""}
}

func (q *Request) chooseScenario(flags Flags) error {
	names, missing := groupScenarios, "Option '[reset-offsets]' requires one of the following scenarios: ["
	if q.share {
		names, missing = shareScenarios, "Option [reset-offsets] takes one of these options: ["
	}
	for _, name := range names {
		if !flags.has(name) {
			continue
		}
		if q.scenario != "" {
			return conflict(q.scenario, name)
		}
		q.scenario = name
	}
	if q.scenario == "" {
		return &Refusal{Text: missing + strings.Join(names, "], [") + "]"}
	}
	return nil
}

// datedFrom is the start of the year 1971, in Unix milliseconds. A clock below this value belongs to a simulated
// cluster that started at time 0. In such a cluster, --by-duration never goes back further than time 0.
const datedFrom = 365 * 86_400_000

// readValue reads the value of the scenario's flag.
func (q *Request) readValue(values []string, now int64) error {
	value, ok, want := values[0], true, ""
	switch q.scenario {
	case ToOffset, ShiftBy:
		n, err := strconv.ParseInt(value, 10, 64)
		q.number, ok, want = n, err == nil, "write a whole number"
	case ToDatetime:
		q.number, ok = Datetime(value)
		want = "write it as 2026-12-18T09:30:00.000, which is UTC, or with a zone such as +09:00 behind it"
	case ByDuration:
		q.number, ok = duration(value)
		if q.number, want = now-q.number, "write it as PT1H30M or 1h30m"; now < datedFrom {
			q.number = max(q.number, 0)
		}
	default:
		return nil
	}
	switch {
	case len(values) > 1:
		return &Refusal{Text: "Option --" + q.scenario + " is given twice"}
	case ok && q.number < 0 && (q.scenario == ToDatetime || q.scenario == ByDuration):
		want = "brokers know no time before 1970; use --to-earliest"
	case ok:
		return nil
	}
	return &Refusal{Text: "--" + q.scenario + " " + value + ": " + want}
}

// CheckState rejects the reset of an active group, even for a dry run. state is Kafka's name for the group state,
// such as Stable. It is empty if the group does not exist; such a group can be reset.
func (q *Request) CheckState(group, state string) error {
	switch {
	case state == "" || state == "Empty" || state == "Dead":
		return nil
	case q.share:
		return &Refusal{Text: "Share group '" + group + "' is not empty."}
	}
	return &Refusal{Text: "Error: Assignments can only be reset if the group '" + group + "' is inactive, but the current state is " + state + "."}
}
