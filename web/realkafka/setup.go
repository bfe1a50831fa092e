package realkafka

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

const (
	// topicPartitions is the number of partitions of a new topic. One, two and three members get equal shares.
	topicPartitions = 6
	// maxReplicas is the replication factor of a new topic, if the cluster has that many brokers.
	maxReplicas = 3
	// retentionMs is retention.ms of a new topic, ten minutes. It is also segment.ms, because a broker deletes only
	// whole segments.
	retentionMs = "600000"
	// setupTimeout is how long Open waits for a cluster that is still starting.
	setupTimeout = time.Minute
	// sampleTimeout is how long Open looks for a marked record in a topic that exists already.
	sampleTimeout = 5 * time.Second
)

// setUp prepares the cluster for the demo, and takes the first snapshot. It tries again after errors that a starting
// cluster has.
func (r *Room) setUp(ctx context.Context) error {
	deadline := time.Now().Add(setupTimeout)
	warned := false
	for {
		err := r.trySetUp(ctx)
		switch {
		case err == nil:
			return nil
		case ctx.Err() != nil:
			return ctx.Err()
		case !isDialError(err) && !kerr.IsRetriable(err), time.Now().After(deadline):
			return r.config.explain(err)
		case isDialError(err) && !warned:
			r.log.Warn("waiting for the cluster, for at most a minute", "error", r.config.explain(err))
			warned = true
		}
		select {
		case <-ctx.Done():
		case <-time.After(pollInterval):
		}
	}
}

func (r *Room) trySetUp(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, 2*requestTimeout)
	defer cancel()
	r.admin, err = connectAdmin(ctx, r.client)
	if err != nil {
		return err
	}
	if err := r.checkGroup(ctx); err != nil {
		return err
	}
	if err := r.ensureTopic(ctx); err != nil {
		return err
	}
	first, err := r.readSnapshot(ctx, &snapshot{})
	if err != nil {
		return err
	}
	r.publish(first)
	return nil
}

// checkGroup returns an error if the group reads another topic. It then belongs to an application, which tabs would
// disturb with their rebalances.
func (r *Room) checkGroup(ctx context.Context) error {
	g, err := r.admin.describeGroup(ctx, r.config.Group)
	if err != nil {
		return fmt.Errorf("describing the group %s: %w", r.config.Group, err)
	}
	committed, err := r.admin.committedOffsets(ctx, g.name)
	if err != nil {
		return fmt.Errorf("reading the committed offsets of the group %s: %w", g.name, err)
	}
	topics := committed.Partitions().Topics()
	for _, m := range g.members {
		topics = append(topics, m.topics...)
	}
	topics = slices.DeleteFunc(topics, func(name string) bool { return name == r.config.Topic })
	if len(topics) > 0 {
		return fmt.Errorf("the group %s reads the topic %q, so it may belong to an application. Choose an unused name with --group", g.name, slices.Min(topics))
	}
	return nil
}

// ensureTopic creates the topic. If the topic exists, it checks that the topic is Partita's.
func (r *Room) ensureTopic(ctx context.Context) error {
	name := r.config.Topic
	metadata, err := r.admin.Metadata(ctx, name)
	err = cmp.Or(err, metadata.Topics[name].Err)
	switch {
	case err == nil && metadata.Topics[name].IsInternal:
		return fmt.Errorf("the topic %s is internal to Kafka. Choose an unused name with --topic", name)
	case err == nil:
		return r.checkTopic(ctx)
	case !errors.Is(err, kerr.UnknownTopicOrPartition):
		return fmt.Errorf("describing the topic %s: %w", name, err)
	}
	settings := map[string]*string{"retention.ms": new(retentionMs), "segment.ms": new(retentionMs)}
	replicas := int16(min(maxReplicas, len(metadata.Brokers)))
	created, err := r.admin.CreateTopic(ctx, topicPartitions, replicas, settings, name)
	switch {
	case err == nil, errors.Is(err, kerr.TopicAlreadyExists): // another server can be faster
		return nil
	case created.ErrMessage != "" && !kerr.IsRetriable(err):
		return fmt.Errorf("the cluster refuses to create the topic %s. You can create it yourself, and leave it empty. The broker says: %s", name, created.ErrMessage)
	}
	return fmt.Errorf("creating the topic %s: %w", name, err)
}

// checkTopic returns an error unless the topic is empty, or one of its newest records is marked.
func (r *Room) checkTopic(ctx context.Context) error {
	name := r.config.Topic
	starts, startErr := r.admin.ListStartOffsets(ctx, name)
	ends, endErr := r.admin.ListEndOffsets(ctx, name)
	if err := cmp.Or(startErr, endErr, starts.Error(), ends.Error()); err != nil {
		return fmt.Errorf("reading the offsets of the topic %s: %w", name, err)
	}
	unread := ends[name]
	for partition, end := range unread {
		if end.Offset == starts[name][partition].Offset {
			delete(unread, partition)
		}
	}
	if len(unread) == 0 {
		return nil
	}
	found, err := r.findMarkedRecord(ctx, unread)
	switch {
	case err != nil:
		return fmt.Errorf("reading the topic %s: %w", name, err)
	case !found:
		return fmt.Errorf("the topic %s has records that Partita did not write, so it may belong to an application. Choose an unused name with --topic", name)
	}
	return nil
}

// findMarkedRecord reports whether one of the topic's newest records is marked. It reads each of the given partitions
// up to the given end, and removes the partition from the map there.
func (r *Room) findMarkedRecord(ctx context.Context, unread map[int32]kadm.ListedOffset) (bool, error) {
	reader, err := r.config.newClient(roomRequests, append(tailOptions(), kgo.ConsumeTopics(r.config.Topic))...)
	if err != nil {
		return false, err
	}
	defer reader.Close()
	ctx, cancel := context.WithTimeout(ctx, sampleTimeout) // compaction can have removed the last record
	defer cancel()
	for len(unread) > 0 {
		fetches := reader.PollFetches(ctx)
		if slices.ContainsFunc(fetches.Records(), func(record *kgo.Record) bool { return markOf(record) != nil }) {
			return true, nil
		}
		if ctx.Err() != nil {
			break
		}
		if err := fetches.Err(); err != nil {
			return false, err
		}
		for record := range fetches.RecordsAll() {
			if record.Offset+1 >= unread[record.Partition].Offset {
				delete(unread, record.Partition)
			}
		}
	}
	return false, nil
}
