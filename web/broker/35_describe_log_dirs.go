package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// DescribeLogDirs is served in versions 0 to 5. Each broker has one log directory and reports only its own
// replicas.
//   - v2 uses the flexible encoding.
//   - v3 adds a top-level error code.
//   - v4 adds the disk size, which is reported as unknown.
//   - v5 reports whether the directory accepts new partitions.
func init() { on(35, 0, 5, describeLogDirs) }

func describeLogDirs(c *call, q *kmsg.DescribeLogDirsRequest, a *kmsg.DescribeLogDirsResponse) {
	r := c.apply(&protocol.DescribeLogDirs{})
	body, ok := r.Body.(*protocol.DescribeLogDirsReply)
	if !ok {
		a.ErrorCode = int16(r.Code)
		return
	}
	wanted := map[partKey]bool{}
	for i := range q.Topics {
		for _, p := range q.Topics[i].Partitions {
			wanted[partKey{topic: q.Topics[i].Topic, partition: p}] = true
		}
	}
	dir := kmsg.NewDescribeLogDirsResponseDir()
	dir.Dir = body.Dirs[0].Path
	last := protocol.TopicID(0)
	c.withEngine(func(e *cluster.Engine) {
		for _, held := range body.Dirs[0].Replicas {
			name := e.TopicName(held.Topic)
			if q.Topics != nil && !wanted[partKey{topic: name, partition: int32(held.Partition)}] {
				continue
			}
			if held.Topic != last {
				dir.Topics, last = append(dir.Topics, kmsg.DescribeLogDirsResponseDirTopic{Topic: name}), held.Topic
			}
			t := &dir.Topics[len(dir.Topics)-1]
			t.Partitions = append(t.Partitions, kmsg.DescribeLogDirsResponseDirTopicPartition{Partition: int32(held.Partition), Size: held.Bytes, OffsetLag: held.Lag})
		}
	})
	a.Dirs = append(a.Dirs, dir)
}
