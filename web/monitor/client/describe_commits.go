package client

import (
	"cmp"
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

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
func (c *Cluster) Committed(ctx context.Context, list []protocol.ListedGroup) map[string]Commits {
	all := make(map[string]Commits, len(list))
	var names, shares []string
	for _, g := range list {
		if g.Type == Share {
			shares = append(shares, g.Group)
		} else {
			names = append(names, g.Group)
		}
	}
	keepRequested := func(requested []string, found map[string]Commits, err error) {
		for _, name := range requested {
			if all[name] = found[name]; found[name].Offsets == nil {
				all[name] = Commits{Err: cmp.Or(err, errGroupOmitted)}
			}
		}
	}
	if names != nil {
		fetched, err := fetchedOffsets(c.client.Request(ctx, offsetsRequest(names...)))
		keepRequested(names, consumerCommits(fetched), err)
	}
	if shares != nil {
		described, err := describeShareOffsets(ctx, c.client, shares...)
		keepRequested(shares, shareCommits(described), err)
	}
	return all
}

func consumerCommits(list []fetchedResult) map[string]Commits {
	all := map[string]Commits{}
	for _, g := range list {
		c := Commits{Offsets: map[protocol.TopicPartition]int64{}, Err: libraryError(g.err)}
		for _, o := range g.value {
			if c.Err = cmp.Or(c.Err, kerr.ErrorForCode(int16(o.Code))); o.Code == protocol.None && o.Offset >= 0 {
				c.Offsets[protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition}] = int64(o.Offset)
			}
		}
		all[g.group] = c
	}
	return all
}

func shareCommits(list []groupResult[shareOffsets]) map[string]Commits {
	all := map[string]Commits{}
	for _, g := range list {
		c := Commits{Offsets: map[protocol.TopicPartition]int64{}, Err: cmp.Or(libraryError(g.err), g.value.partitionErr), Lags: map[protocol.TopicPartition]int64{}}
		for _, o := range g.value.list {
			if o.Start < 0 {
				continue
			}
			if c.Offsets[o.TopicPartition] = int64(o.Start); o.Lag >= 0 {
				c.Lags[o.TopicPartition] = o.Lag
			}
		}
		all[g.group] = c
	}
	return all
}

// offsetsRequest returns a request for all committed offsets of the groups. Before version 8, a request names only the
// first group; the client library then sends one request for each group.
func offsetsRequest(groups ...string) *kmsg.OffsetFetchRequest {
	q := &kmsg.OffsetFetchRequest{Group: groups[0]}
	for _, name := range groups {
		q.Groups = append(q.Groups, kmsg.OffsetFetchRequestGroup{Group: name, MemberEpoch: Unknown})
	}
	return q
}

type fetchedResult = groupResult[[]protocol.FetchedOffset]

// fetchedOffsets returns each group's offsets in the result of an OffsetFetch request. A broker's response before
// version 8 (KIP-709) has one group without a name.
func fetchedOffsets(answer kmsg.Response, err error) (list []fetchedResult, _ error) {
	a, ok := answer.(*kmsg.OffsetFetchResponse)
	if !ok {
		return nil, err
	}
	take := func(topic string, p kmsg.OffsetFetchResponseTopicPartition) {
		g := &list[len(list)-1]
		g.value = append(g.value, protocol.FetchedOffset{Topic: topic, Partition: protocol.Partition(p.Partition), Code: protocol.Code(p.ErrorCode),
			Offset: protocol.Offset(p.Offset), LeaderEpoch: p.LeaderEpoch})
	}
	for _, g := range a.Groups {
		list = append(list, fetchedResult{group: g.Group, err: codeError(g.ErrorCode, nil)})
		for _, topic := range g.Topics {
			for _, p := range topic.Partitions {
				take(topic.Topic, kmsg.OffsetFetchResponseTopicPartition(p))
			}
		}
	}
	if list == nil && err == nil && a.Version < 8 {
		list = append(list, fetchedResult{err: codeError(a.ErrorCode, nil)})
		for _, topic := range a.Topics {
			for _, p := range topic.Partitions {
				take(topic.Topic, p)
			}
		}
	}
	return list, err
}

// shareOffsets holds the start offsets of a share group. A partition with an error has an unknown offset.
type shareOffsets struct {
	list         []protocol.ShareOffset
	partitionErr error // the first error of a partition
}

func describeShareOffsets(ctx context.Context, to kmsg.Requestor, groups ...string) (list []groupResult[shareOffsets], err error) {
	q := &kmsg.DescribeShareGroupOffsetsRequest{}
	for _, name := range groups {
		q.Groups = append(q.Groups, kmsg.DescribeShareGroupOffsetsRequestGroup{GroupID: name})
	}
	a, err := q.RequestWith(ctx, to)
	if a == nil {
		return nil, err
	}
	for _, g := range a.Groups {
		var of shareOffsets
		for _, topic := range g.Topics {
			for _, p := range topic.Partitions {
				if p.ErrorCode != 0 {
					p.StartOffset, p.Lag, of.partitionErr = Unknown, Unknown, cmp.Or(of.partitionErr, kerr.ErrorForCode(p.ErrorCode))
				}
				of.list = append(of.list, protocol.ShareOffset{TopicPartition: protocol.TopicPartition{Topic: topic.Topic, Partition: protocol.Partition(p.Partition)},
					Start: protocol.Offset(p.StartOffset), LeaderEpoch: p.LeaderEpoch, Lag: p.Lag})
			}
		}
		list = append(list, groupResult[shareOffsets]{g.GroupID, of, codeError(g.ErrorCode, g.ErrorMessage)})
	}
	return list, err
}
