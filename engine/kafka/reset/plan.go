package reset

import (
	"strconv"
	"strings"

	"partita/engine/kafka/protocol"
)

// Cluster provides the partition data that a reset needs. Its errors are returned to the caller unchanged.
type Cluster interface {
	// Leaders reports for each partition of a topic whether it has a leader. It returns an empty list if the topic
	// does not exist.
	Leaders(topic string) ([]bool, error)
	// Offsets returns the ListOffsets result of each partition for a timestamp, which can also be
	// protocol.TimestampEarliest or protocol.TimestampLatest (the high watermark). The result is -1 if no record
	// is at or after the timestamp, and Unanswered if the partition cannot be read now.
	Offsets(parts []protocol.TopicPartition, timestamp int64) ([]protocol.Offset, error)
}

// Unanswered is the offset of a partition that has no leader, or whose leader does not answer.
const Unanswered protocol.Offset = -2

// Plan is the result of a reset.
type Plan struct {
	Group    string                  // the group whose offsets are reset
	Offsets  []protocol.CommitOffset // the new offsets, sorted by topic and partition
	Warnings []string                // one warning for each offset that differs from the requested offset
}

// Plan computes the new offsets of a group. The parameter current holds the group's committed offsets, or a share
// group's start offsets. Negative offsets in current are ignored.
//
// If any partition cannot be reset, the whole reset fails with a *Refusal or the cluster's error. If the only
// problem is unreadable partitions, Plan also returns the plan for display. Those partitions have the offset
// Unanswered.
func (q *Request) Plan(c Cluster, group string, current []protocol.FetchedOffset) (plan Plan, err error) {
	plan.Group = group
	committed := map[protocol.TopicPartition]protocol.Offset{}
	for i := range current {
		if o := &current[i]; o.Offset >= 0 {
			committed[protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition}] = o.Offset
		}
	}
	parts, err := q.partitions(c, group, committed)
	if err != nil || len(parts) == 0 {
		return plan, err
	}
	leaderless, err := checkPartitions(c, parts)
	if err != nil {
		return plan, err
	}
	logs, err := q.logs(c, parts)
	if err != nil {
		return plan, err
	}
	var silent []string
	for i, at := range parts {
		now, has := committed[at]
		if q.scenario == ShiftBy && !has && leaderless == nil {
			return Plan{}, &Refusal{Text: "Cannot shift offset for partition " + at.String() + " since there is no current committed offset"}
		}
		to, warning := q.target(group, at, logs[i], now, has)
		if l := logs[i]; min(l.start, l.end, l.atTime) == Unanswered || q.scenario == ShiftBy && !has {
			to, warning, silent = Unanswered, "", append(silent, at.String())
		}
		plan.Offsets = append(plan.Offsets, protocol.CommitOffset{Topic: at.Topic, Partition: at.Partition, Offset: to, LeaderEpoch: -1})
		if warning != "" {
			plan.Warnings = append(plan.Warnings, warning)
		}
	}
	if leaderless != nil {
		return plan, refusePartitions(leaderless, "have no leader")
	}
	return plan, refusePartitions(silent, "have a leader that does not answer")
}

// partitions returns the partitions to reset, sorted. --from-file overrides --topic and --all-topics.
func (q *Request) partitions(c Cluster, group string, committed map[protocol.TopicPartition]protocol.Offset) (parts []protocol.TopicPartition, err error) {
	chosen := committed
	if q.scenario == FromFile {
		if chosen = q.file[group]; chosen == nil {
			return nil, &Refusal{Text: "Error: No reset plan for group " + group + " found."}
		}
	} else if q.topics != nil {
		chosen = nil
		parts, err = Partitions(c, q.topics)
	}
	for at := range chosen {
		parts = append(parts, at)
	}
	protocol.SortPartitions(parts)
	return parts, err
}

// log holds a partition's log start offset, its high watermark, and the first offset at or after the requested
// time (or -1).
type log struct{ start, end, atTime protocol.Offset }

func (q *Request) logs(c Cluster, parts []protocol.TopicPartition) ([]log, error) {
	timestamps := []int64{protocol.TimestampEarliest, protocol.TimestampLatest}
	if q.scenario == ToDatetime || q.scenario == ByDuration {
		// Query the timestamp after the log end. In the opposite order, a record that arrives between the two
		// queries would be skipped.
		timestamps = append(timestamps, q.number)
	}
	logs := make([]log, len(parts))
	for field, timestamp := range timestamps {
		offsets, err := c.Offsets(parts, timestamp)
		if err != nil {
			return nil, err
		}
		for i, offset := range offsets {
			if offset == -1 && timestamp < 0 {
				return nil, &Refusal{Text: "Error getting offset of topic partition: " + parts[i].String()}
			}
			*[...]*protocol.Offset{&logs[i].start, &logs[i].end, &logs[i].atTime}[field] = offset
		}
	}
	return logs, nil
}

// target returns the new offset of one partition. The results of --to-offset, --shift-by and --from-file are
// clamped to the log's range. --to-current keeps an offset even if it is out of range.
func (q *Request) target(group string, at protocol.TopicPartition, l log, now protocol.Offset, committed bool) (to protocol.Offset, warning string) {
	switch q.scenario {
	case ToEarliest:
		return l.start, ""
	case ToLatest:
		return l.end, ""
	case ToCurrent:
		if committed {
			return now, ""
		}
		return l.end, ""
	case ToDatetime, ByDuration:
		if l.atTime >= 0 {
			return l.atTime, ""
		}
		return l.end, "Warn: Partition " + strconv.Itoa(int(at.Partition)) + " from topic " + at.Topic + " is empty. Falling back to latest known offset."
	}
	asked := protocol.Offset(q.number)
	if q.scenario == ShiftBy {
		asked += now // may overflow, like Java's long
	} else if q.scenario == FromFile {
		asked = q.file[group][at]
	}
	to, side := l.end, "higher than latest"
	if asked <= l.end {
		to, side = max(asked, l.start), "lower than earliest"
	}
	if to != asked {
		warning = "New offset (" + strconv.FormatInt(int64(asked), 10) + ") is " + side + " offset for topic partition " + at.String() + ". Value will be set to " + strconv.FormatInt(int64(to), 10)
	}
	return to, warning
}

// Partitions resolves the values of --topic to a list of partitions. A value is "orders" for a whole topic, or
// "orders:0,1". Partitions does not check that the listed numbers exist. The error is a *Refusal or the cluster's
// error.
func Partitions(c Cluster, topics []string) (parts []protocol.TopicPartition, err error) {
	whole := map[string]bool{}
	for _, text := range topics {
		name, numbers, listed := strings.Cut(text, ":")
		if !listed && !whole[name] {
			whole[name] = true
			leaders, err := leadersOf(c, name)
			if err != nil {
				return nil, err
			}
			for p := range leaders {
				parts = append(parts, protocol.TopicPartition{Topic: name, Partition: protocol.Partition(p)})
			}
		}
		if !listed {
			continue
		}
		if numbers = strings.TrimRight(numbers, ":"); numbers == "" || strings.Contains(numbers, ":") {
			return nil, &Refusal{Text: "Invalid topic arg '" + text + "', expected topic name and partitions"}
		}
		for numbers = strings.TrimRight(numbers, ","); numbers != ""; {
			var number string
			number, numbers, _ = strings.Cut(numbers, ",")
			p, err := strconv.ParseInt(number, 10, 32)
			if err != nil {
				return nil, &Refusal{Text: "Invalid partition '" + number + "' specified in topic arg '" + text + "''"}
			}
			parts = append(parts, protocol.TopicPartition{Topic: name, Partition: protocol.Partition(p)})
		}
	}
	return parts, nil
}

// leadersOf calls Cluster.Leaders and returns a *Refusal if the topic does not exist.
func leadersOf(c Cluster, topic string) ([]bool, error) {
	leaders, err := c.Leaders(topic)
	if err == nil && len(leaders) == 0 {
		err = &Refusal{Text: "This server does not host this topic-partition.", Failed: true, Topic: topic}
	}
	return leaders, err
}

// checkPartitions rejects partitions that do not exist or are listed twice. It returns the names of the partitions
// without a leader. parts must be sorted.
func checkPartitions(c Cluster, parts []protocol.TopicPartition) (leaderless []string, err error) {
	var leaders []bool
	var missing, twice []string
	for i, at := range parts {
		if i == 0 || at.Topic != parts[i-1].Topic {
			if leaders, err = leadersOf(c, at.Topic); err != nil {
				return nil, err
			}
		}
		switch {
		case at.Partition < 0 || int(at.Partition) >= len(leaders):
			missing = append(missing, at.String())
		case !leaders[at.Partition]:
			leaderless = append(leaderless, at.String())
		case i > 0 && at == parts[i-1]:
			twice = append(twice, at.String())
		}
	}
	if missing != nil {
		return nil, refusePartitions(missing, "do not exist")
	}
	return leaderless, refusePartitions(twice, "are named twice")
}

// refusePartitions returns a *Refusal that lists the named partitions, or nil if names is nil.
func refusePartitions(names []string, why string) error {
	if names == nil {
		return nil
	}
	return &Refusal{Text: "The partitions \"" + strings.Join(names, ",") + "\" " + why, Failed: true}
}
