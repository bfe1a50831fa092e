package remote

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"partita/engine/protocol"
	"partita/engine/reset"
	"partita/engine/table"
)

// ResetOffsets does what kafka-consumer-groups --reset-offsets does; package reset has the rules. It writes
// the table of new offsets to out, and a line to warnings for each offset that is not the one that was asked for.
func (c *Cluster) ResetOffsets(ctx context.Context, out, warnings io.Writer, group string, q *reset.Request) error {
	if err := c.checkInactive(ctx, group, q); err != nil {
		return err
	}
	current, err := c.currentOffsets(ctx, group)
	if err != nil {
		return c.Explain(err)
	}
	plan, err := q.Plan(resetCluster{ctx, c}, current)
	if refusal, ok := errors.AsType[*reset.Refusal](err); ok && refusal.Topic != "" {
		return withMessage("topic "+refusal.Topic, kerr.UnknownTopicOrPartition, "")
	} else if err != nil {
		return c.Explain(err)
	}
	cells, commit := []string{"GROUP", "TOPIC", "PARTITION", "NEW-OFFSET"}, kadm.Offsets{}
	for _, o := range plan.Offsets {
		cells = append(cells, group, o.Topic, strconv.Itoa(int(o.Partition)), strconv.FormatInt(int64(o.Offset), 10))
		commit.AddOffset(o.Topic, int32(o.Partition), int64(o.Offset), o.LeaderEpoch)
	}
	if q.Execute && len(commit) > 0 {
		if err := c.admin.CommitAllOffsets(ctx, group, commit); err != nil {
			return c.Explain(err)
		}
	}
	for _, line := range plan.Warnings {
		fmt.Fprintln(warnings, line)
	}
	lines := append([]string{""}, table.Columns(cells, 4, 15, 15, 10)...)
	switch {
	case len(commit) == 0:
		lines = append(lines, "", "Nothing was changed: no partition was selected. Name the topics with --topic.")
	case q.Implied:
		lines = append(lines, "", "Nothing was changed: --execute does it.")
	}
	return write(out, lines)
}

func (c *Cluster) checkInactive(ctx context.Context, group string, q *reset.Request) error {
	g, err := c.describe(ctx, group)
	if errors.Is(err, kerr.GroupIDNotFound) {
		return nil
	} else if err != nil {
		return c.Explain(err)
	}
	if err := q.CheckState(group, g.State); err != nil {
		return fmt.Errorf("%w To reset them, stop its consumers first", err)
	}
	return nil
}

// currentOffsets returns the committed offsets of a group. An offset that cannot be read is an error, because
// --to-current would move a partition without one to its end.
func (c *Cluster) currentOffsets(ctx context.Context, group string) (list []protocol.FetchedOffset, err error) {
	found, err := c.admin.FetchOffsets(ctx, group)
	if errors.Is(err, kerr.GroupIDNotFound) { // some brokers answer so for a group that has committed nothing
		return nil, nil
	}
	found.Each(func(o kadm.OffsetResponse) {
		list = append(list, protocol.FetchedOffset{Topic: o.Topic, Partition: protocol.Partition(o.Partition), Offset: protocol.Offset(o.At)})
	})
	return list, errors.Join(err, found.Error())
}

// resetCluster implements reset.Cluster for one command.
type resetCluster struct {
	ctx context.Context
	*Cluster
}

func (c resetCluster) Leaders(topic string) (leaders []bool, err error) {
	m, _, err := c.Metadata(c.ctx, []string{topic})
	for _, t := range m.Topics {
		if t.Name != topic || errors.Is(t.Err, kerr.UnknownTopicOrPartition) {
			continue
		}
		for i := range t.Partitions {
			leaders = append(leaders, t.Partitions[i].Led(m.Brokers))
		}
		return leaders, t.Err
	}
	return nil, err
}

func (c resetCluster) Offsets(parts []protocol.TopicPartition, timestamp int64) (list []protocol.Offset, err error) {
	offsets, refused, err := listOffsets(c.ctx, c.client, Place{at: timestamp}, parts) // the client finds the leaders
	for _, offset := range offsets {
		list = append(list, protocol.Offset(offset))
	}
	return list, errors.Join(err, refused)
}
