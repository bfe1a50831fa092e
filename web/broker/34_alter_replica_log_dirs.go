package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// AlterReplicaLogDirs is served in versions 0 to 2. v1 changes the throttling, and v2 uses the flexible encoding.
// Each broker has only one log directory. A move to that directory succeeds without a change, and any other
// directory is not found.
func init() { on(34, 0, 2, alterReplicaLogDirs) }

// codeLogDirNotFound is Kafka's LOG_DIR_NOT_FOUND.
const codeLogDirNotFound = 57

func alterReplicaLogDirs(c *call, q *kmsg.AlterReplicaLogDirsRequest, a *kmsg.AlterReplicaLogDirsResponse) {
	allowed, held := c.mayDoOnCluster(alterOperation), c.localReplicas()
	at := map[string]int{} // index of each topic in a.Topics
	said := map[partKey]bool{}
	for i := range q.Dirs {
		for _, t := range q.Dirs[i].Topics {
			for _, p := range t.Partitions {
				key := partKey{topic: t.Topic, partition: p}
				if said[key] {
					continue
				}
				said[key] = true
				code := int16(protocol.None)
				switch {
				case !allowed:
					code = int16(protocol.ClusterAuthorizationFailed)
				case q.Dirs[i].Dir != protocol.DefaultLogDir:
					code = codeLogDirNotFound
				case !held[key]:
					code = int16(c.missingReplicaCode(key))
				}
				if _, ok := at[t.Topic]; !ok {
					at[t.Topic] = len(a.Topics)
					a.Topics = append(a.Topics, kmsg.AlterReplicaLogDirsResponseTopic{Topic: t.Topic})
				}
				out := &a.Topics[at[t.Topic]]
				out.Partitions = append(out.Partitions, kmsg.AlterReplicaLogDirsResponseTopicPartition{Partition: p, ErrorCode: code})
			}
		}
	}
}

// localReplicas returns the set of partitions that have a replica on this broker.
func (c *call) localReplicas() map[partKey]bool {
	held := map[partKey]bool{}
	if body, ok := c.apply(&protocol.DescribeLogDirs{}).Body.(*protocol.DescribeLogDirsReply); ok {
		c.withEngine(func(e *cluster.Engine) {
			for _, r := range body.Dirs[0].Replicas {
				held[partKey{topic: e.TopicName(r.Topic), partition: int32(r.Partition)}] = true
			}
		})
	}
	return held
}

// missingReplicaCode returns the error code for a partition that has no replica on this broker. The code depends
// on whether the partition exists.
func (c *call) missingReplicaCode(key partKey) protocol.Code {
	for _, t := range c.metadataOf(&protocol.Metadata{Names: []string{key.topic}}).Topics {
		if key.partition >= 0 && int(key.partition) < len(t.Partitions) {
			return protocol.ReplicaNotAvailable
		}
	}
	return protocol.UnknownTopicOrPartition
}
