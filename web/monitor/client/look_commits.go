package client

import (
	"cmp"
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/kafka/protocol"
)

// Commits holds the committed offsets of one group.
type Commits struct {
	// Offsets has the committed offset of each partition that has one. For a share group it has the start offset,
	// below which all records are settled.
	Offsets map[protocol.TopicPartition]int64
	// Err says why Offsets may be incomplete. If Err is nil, the group has no commit in any other partition that
	// the user is allowed to see.
	Err error
	// Lags has the lag that the coordinator of a share group reports for each partition (KIP-1226).
	Lags map[protocol.TopicPartition]int64
}

// Position returns the offset up to which the group has finished a partition, or Unknown if the group has no
// commit there. end is the partition's high watermark, or Unknown. Kafka 4.4 advances the start offset of a share
// group with a delay, so the position of such a group is derived from its reported lag.
func (c *Commits) Position(at protocol.TopicPartition, end int64) int64 {
	offset, committed := c.Offsets[at]
	if !committed {
		return Unknown
	}
	if lag, reported := c.Lags[at]; reported {
		return max(offset, end-lag)
	}
	return offset
}

var errGroupOmitted = errors.New("the response omits the group")

// Committed returns an entry with the committed offsets for every group in list.
func (c *Cluster) Committed(ctx context.Context, list []Listed) map[string]Commits {
	all := make(map[string]Commits, len(list))
	var names, shares []string
	for _, g := range list {
		if g.Kind == Share {
			shares = append(shares, g.Name)
		} else {
			names = append(names, g.Name)
		}
	}
	if names != nil {
		fetched := c.admin.FetchManyOffsets(ctx, names...)
		for _, name := range names {
			if of, ok := fetched[name]; ok {
				all[name] = consumerCommits(&of)
			} else {
				all[name] = Commits{Err: errGroupOmitted}
			}
		}
	}
	if shares != nil {
		described, err := c.admin.DescribeShareGroupOffsets(ctx, shares...)
		for _, name := range shares {
			if of, ok := described[name]; ok {
				all[name] = shareCommits(&of)
			} else {
				all[name] = Commits{Err: cmp.Or(err, errGroupOmitted)}
			}
		}
	}
	return all
}

func consumerCommits(of *kadm.FetchOffsetsResponse) Commits {
	c := Commits{Offsets: map[protocol.TopicPartition]int64{}, Err: of.Err}
	of.Fetched.Each(func(o kadm.OffsetResponse) {
		if c.Err = cmp.Or(c.Err, o.Err); o.Err == nil && o.At >= 0 {
			c.Offsets[protocol.TopicPartition{Topic: o.Topic, Partition: protocol.Partition(o.Partition)}] = o.At
		}
	})
	return c
}

func shareCommits(of *kadm.DescribedShareGroupOffsets) Commits {
	c := Commits{Offsets: map[protocol.TopicPartition]int64{}, Err: of.Err, Lags: map[protocol.TopicPartition]int64{}}
	for topic, parts := range of.Offsets {
		for partition, o := range parts {
			if c.Err = cmp.Or(c.Err, o.Err); o.Err != nil || o.StartOffset < 0 {
				continue
			}
			at := protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(partition)}
			if c.Offsets[at] = o.StartOffset; o.Lag >= 0 {
				c.Lags[at] = o.Lag
			}
		}
	}
	return c
}
