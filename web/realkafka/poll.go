package realkafka

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"

	"partita/engine/base/texts"
)

const (
	// pollInterval is the pause between two polls while the room has a session, and idlePollInterval without one.
	pollInterval     = 500 * time.Millisecond
	idlePollInterval = 5 * time.Second
	// stepTimeout limits each step of a poll, so that a frozen broker does not stop the whole picture.
	stepTimeout = 3 * time.Second
)

// snapshot is the state of the topic and the group at one poll. A published snapshot does not change.
type snapshot struct {
	at         time.Time
	clusterID  string
	brokers    kadm.BrokerDetails // the brokers that are alive
	topicID    kadm.TopicID
	partitions []partition // by number
	group      *group
}

type partition struct {
	kadm.PartitionDetail
	start, end int64 // the log start offset and the high watermark
	committed  int64 // the group's committed offset, or unknown
}

// poll publishes snapshots until ctx ends.
func (r *Room) poll(ctx context.Context) {
	for {
		interval := idlePollInterval
		if r.hasSessions() {
			interval = pollInterval
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(interval):
		case <-r.firstSession:
		}
		next, err := r.readSnapshot(ctx, r.latest.Load())
		if ctx.Err() != nil {
			return
		}
		r.setTrouble(err)
		r.publish(next)
	}
}

// readSnapshot polls the cluster. If a step fails, the result keeps that part of the last snapshot, and the error says
// why.
func (r *Room) readSnapshot(ctx context.Context, last *snapshot) (*snapshot, error) {
	next := *last
	next.at = time.Now()
	next.partitions = append([]partition(nil), last.partitions...)
	step := func(read func(context.Context, *snapshot) error) error {
		ctx, cancel := context.WithTimeout(ctx, stepTimeout)
		defer cancel()
		return read(ctx, &next)
	}
	topicErr := step(r.readMetadata)
	groupErr := step(r.readGroup) // the commits come before the ends, so that no commit is beyond the end of its log
	if topicErr == nil {          // for a missing topic, the client would ask for the metadata of all topics
		topicErr = step(r.readOffsets)
	}
	return &next, cmp.Or(topicErr, groupErr)
}

// errTopicReplaced means that the topic was deleted and created again. The room's clients still use the old topic id.
var errTopicReplaced = errors.New("the topic was deleted and created again")

func (r *Room) readMetadata(ctx context.Context, s *snapshot) error {
	metadata, err := r.admin.Metadata(ctx, r.config.Topic)
	topic := metadata.Topics[r.config.Topic]
	if err := cmp.Or(err, topic.Err); err != nil {
		return fmt.Errorf("describing the topic %s: %w", r.config.Topic, err)
	}
	if s.partitions != nil && topic.ID != s.topicID {
		return errTopicReplaced
	}
	s.clusterID, s.brokers, s.topicID = metadata.Cluster, metadata.Brokers, topic.ID
	for i, detail := range topic.Partitions.Sorted() {
		if i == len(s.partitions) {
			s.partitions = append(s.partitions, partition{committed: unknown}) // a new partition is empty
		}
		s.partitions[i].PartitionDetail = detail
	}
	return nil
}

func (r *Room) readGroup(ctx context.Context, s *snapshot) error {
	g, err := r.admin.describeGroup(ctx, r.config.Group)
	if err != nil {
		return fmt.Errorf("describing the group %s: %w", r.config.Group, err)
	}
	committed, err := r.admin.committedOffsets(ctx, g.name)
	if err != nil {
		return fmt.Errorf("reading the committed offsets of the group %s: %w", g.name, err)
	}
	s.group = g
	for i := range s.partitions {
		s.partitions[i].committed = unknown
		if offset, ok := committed.Lookup(r.config.Topic, int32(i)); ok {
			s.partitions[i].committed = min(offset.At, maxOffset) // a broker stores any offset that a client commits
		}
	}
	return nil
}

func (r *Room) readOffsets(ctx context.Context, s *snapshot) error {
	topic := r.config.Topic
	ends, endErr := r.admin.ListEndOffsets(ctx, topic)
	starts, startErr := r.admin.ListStartOffsets(ctx, topic)
	for i := range s.partitions {
		p := &s.partitions[i]
		if end, ok := ends.Lookup(topic, int32(i)); ok && end.Err == nil {
			p.end = end.Offset
		}
		if start, ok := starts.Lookup(topic, int32(i)); ok && start.Err == nil {
			p.start = start.Offset
		}
		p.start = min(p.start, p.end)
	}
	if err := cmp.Or(endErr, startErr, ends.Error()); err != nil {
		return fmt.Errorf("reading the offsets of the topic %s: %w", topic, err)
	}
	return nil
}

// setTrouble chooses the warning for visitors after a poll. Only the log gets the error, which can contain addresses
// and the name of the server's user.
func (r *Room) setTrouble(pollErr error) {
	err := cmp.Or(pollErr, r.producer.lastError())
	trouble := ""
	switch {
	case errors.Is(pollErr, kerr.UnknownTopicOrPartition), errors.Is(pollErr, errTopicReplaced):
		trouble = texts.Say("The topic {0} has been deleted. Start Partita again.", r.config.Topic)
	case pollErr != nil:
		trouble = texts.Say("The cluster does not answer all requests, so this picture may be old. The server's log says more.")
	case err != nil:
		trouble = texts.Say("The cluster does not take Partita's records. The server's log says why.")
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case trouble == r.trouble:
	case err != nil:
		r.log.Warn("the demo on the real cluster is disturbed", "error", r.config.explain(err))
	default:
		r.log.Info("the demo on the real cluster works again")
	}
	r.trouble = trouble
}
