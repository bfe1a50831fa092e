package broker

import (
	"encoding/binary"
	"errors"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// Produce is served in versions 3 to 13, with exactly one record batch for each partition.
//   - v5 returns the log start offset.
//   - v7 allows zstd.
//   - v8 returns errors for single records.
//   - v9 uses the flexible encoding.
//   - v10 returns the current leader with NOT_LEADER_OR_FOLLOWER (KIP-951).
//   - v12 adds partitions to a transaction implicitly (KIP-890).
//   - v13 uses topic ids instead of names.
//
// Versions 0 to 2 carried message formats 0 and 1, which Kafka 4 rejects (KIP-724); see advertisedMin.
//
// A batch is either appended or rejected as a whole. The response lists the records that caused a rejection.
func init() { on(0, 3, 13, produce) }

// minKeptBatchBytes is the minimum size, in bytes, of a batch that the engine stores without copying it.
const minKeptBatchBytes = 32 << 10

// maxKeptBatches limits when the engine keeps a request's buffer instead of copying the batches. The request can have
// at most this many large batches. The limit exists because the whole buffer stays in memory as long as any of
// these batches is in a log.
const maxKeptBatches = 8

// canKeepBuffer reports whether the large batches of a request almost fill its buffer. The engine can then keep
// the buffer instead of copying the batches, without wasting memory.
func (q *request) canKeepBuffer() bool {
	n, size := 0, 0
	for i := range q.checked {
		if p := &q.checked[i]; p.code == protocol.None && len(p.batch) >= minKeptBatchBytes {
			n, size = n+1, size+len(p.batch)
		}
	}
	return n > 0 && n <= maxKeptBatches && size >= cap(q.frame)-cap(q.frame)/8
}

// produced holds one partition's batch from a Produce request, or the reason why the batch is invalid.
type produced struct {
	batch []byte
	code  protocol.Code
	why   string
	early bool // rejected before log access, so the response has no log start offset
}

// checkProduce parses and validates the batches of a request. It appends the results to the given slice, in
// request order.
func checkProduce(q *kmsg.ProduceRequest, all []produced) []produced {
	for i := range q.Topics {
		for j := range q.Topics[i].Partitions {
			p := checkRecords(q.Topics[i].Partitions[j].Records, q.Version)
			if h, err := batch.Parse(p.batch); err == nil && h.IsTransactional() && text(q.TransactionID) == "" {
				p = produced{code: protocol.TransactionalIDAuthorizationFailed, why: "transactional records without a transactional id"}
			}
			all = append(all, p)
		}
	}
	return all
}

func checkRecords(records []byte, version int16) produced {
	h, err := batch.Check(records)
	switch {
	case errors.Is(err, batch.ErrShort) && (len(records) <= atMagic || records[atMagic] <= 2):
		// The data is so short that Kafka would find no batch in it.
		return produced{code: protocol.InvalidRecord, why: err.Error(), early: true}
	case errors.Is(err, batch.ErrMagic) && isOldFormat(records):
		return produced{code: protocol.InvalidRecord, why: err.Error(), early: true} // as in Kafka's ProduceRequest.validateRecords
	case err != nil:
		return invalidBatch(err)
	case h.BaseOffset != 0:
		return produced{code: protocol.InvalidRecord, why: "The base offset of a batch that a client sends must be 0."}
	case h.Codec() == batch.Zstd && version < 7:
		return produced{code: protocol.UnsupportedCompressionType, why: "zstd needs Produce version 7"}
	}
	return produced{batch: records}
}

// The limits on a participant's compressed records, in bytes after decompression. Clients fill a batch with about 1 MB.
const (
	maxOpenedBatch   = 2 << 20
	maxOpenedRequest = 64 << 20
)

// checkCompressed decompresses the batches of a participant's request and validates their records. The room and its
// tabs must read these records later, so a batch that lies about them would stop a class.
func checkCompressed(all []produced) {
	left := maxOpenedRequest
	for i := range all {
		p := &all[i]
		h, err := batch.Parse(p.batch)
		if err != nil || h.Codec() == batch.None {
			continue
		}
		var opened []byte
		if left > 0 {
			opened, err = decompress(slices.Clone(p.batch[:batch.HeaderSize]), h.Codec(), p.batch[batch.HeaderSize:])
		}
		switch {
		case left <= 0 || errors.Is(err, errOpened) || err == nil && len(opened) > maxOpenedBatch:
			*p = produced{code: protocol.MessageTooLarge, why: "A participant's records can have 2 MiB in a batch and 64 MiB in a request when they are decompressed."}
			left -= maxDecompressedBytes
		case err != nil:
			*p = produced{code: protocol.InvalidRecord, why: "The records cannot be decompressed: " + err.Error()}
			left -= maxDecompressedBytes // the decoder may have done that much work
		default:
			left -= len(opened)
			batch.SealDecompressed(opened)
			if _, err := batch.Check(opened); err != nil {
				*p = produced{code: protocol.InvalidRecord, why: err.Error()}
			}
		}
	}
}

// invalidBatch maps a batch validation error to Kafka's error code.
func invalidBatch(err error) produced {
	code := protocol.InvalidRecord
	if errors.Is(err, batch.ErrCRC) || errors.Is(err, batch.ErrMagic) || errors.Is(err, batch.ErrShort) || errors.Is(err, batch.ErrLength) {
		code = protocol.CorruptMessage
	}
	return produced{code: code, why: err.Error(), early: errors.Is(err, batch.ErrTrailing)}
}

func produce(c *call, q *kmsg.ProduceRequest, a *kmsg.ProduceResponse) {
	checked := c.request.checked
	if c.restricted {
		checkCompressed(checked)
	}
	w := &c.producing
	w.topics, w.leaders, w.commands = resizeKeeping(w.topics, len(q.Topics)), resizeKeeping(w.leaders, len(checked)), resizeKeeping(w.commands, len(checked))
	topics, leaders := w.topics, w.leaders
	defer clear(w.commands) // drop the references to the batches
	// With acks=0 the only way to report an error is to close the connection. A slow broker does that later, from
	// another goroutine. Send the responses to earlier requests first.
	if c.silent = q.Acks == 0; c.silent && c.flush() != nil {
		c.gone = true
	}
	c.request.kept = c.request.canKeepBuffer()
	topic, partition := 0, -1 // position in the request of the next command
	replies := c.applyAll(len(checked), func(d host.Commands, i int) protocol.Command {
		for partition++; partition == len(q.Topics[topic].Partitions); topic++ {
			partition = 0
		}
		t := &q.Topics[topic]
		if partition == 0 {
			topics[topic] = c.producedTo(d.Engine(), t)
		}
		p := protocol.Partition(t.Partitions[partition].Partition)
		leaders[i], _ = d.Engine().Partition(topics[topic], p)
		if checked[i].code != protocol.None {
			return nil
		}
		keep := c.request.kept && len(checked[i].batch) >= minKeptBatchBytes
		w.commands[i] = protocol.Produce{Topic: topics[topic], Partition: p, Acks: q.Acks, Batch: checked[i].batch, Keep: keep,
			TimeoutMs: q.TimeoutMillis, TransactionalID: text(q.TransactionID), Version: c.version}
		return &w.commands[i]
	})
	if c.silent {
		c.gone = c.gone || slices.ContainsFunc(checked, func(p produced) bool { return p.code != protocol.None })
		return
	}
	i := 0
	for ti := range q.Topics {
		a.Topics = resizeKeeping(a.Topics, ti+1)
		t := &a.Topics[ti]
		t.Topic, t.TopicID, t.Partitions = q.Topics[ti].Topic, q.Topics[ti].TopicID, resizeKeeping(t.Partitions, len(q.Topics[ti].Partitions))
		for pi := range t.Partitions {
			p := &t.Partitions[pi]
			*p = kmsg.NewProduceResponseTopicPartition()
			p.Partition = q.Topics[ti].Partitions[pi].Partition
			c.produceResult(p, &checked[i], &replies[i], &leaders[i])
			if topics[ti] == 0 && c.version >= topicIDsFrom && p.ErrorCode == int16(protocol.UnknownTopicOrPartition) {
				p.ErrorCode = int16(protocol.UnknownTopicID)
			}
			if code := replies[i].Code; code == protocol.InvalidRecord || code == protocol.InvalidTimestamp {
				c.addRecordErrors(p, topics[ti], checked[i].batch)
			}
			i++
		}
	}
}

// producedTo returns the engine's id for a topic in a Produce request, or 0 if the topic does not exist.
func (c *call) producedTo(e *cluster.Engine, t *kmsg.ProduceRequestTopic) protocol.TopicID {
	if c.version >= topicIDsFrom {
		if id := topicOf(c.cluster, t.TopicID); e.TopicName(id) != "" {
			return id
		}
		return 0
	}
	view, _ := e.Topic(t.Topic)
	return view.ID
}

// producing holds the buffers that a connection reuses for its Produce requests.
type producing struct {
	topics   []protocol.TopicID
	leaders  []cluster.PartitionView
	commands []protocol.Produce
}

// produceResult fills in the Produce response for one partition.
func (c *call) produceResult(a *kmsg.ProduceResponseTopicPartition, sent *produced, r *protocol.Reply, view *cluster.PartitionView) {
	a.BaseOffset, a.LogAppendTime, a.LogStartOffset = -1, -1, -1
	code := r.Code
	if sent.code != protocol.None {
		code, a.ErrorMessage = sent.code, &sent.why
	}
	if a.ErrorCode = int16(code); !sent.early && reachedLog(code) {
		a.LogStartOffset = int64(view.LogStart)
	}
	if sent.code != protocol.None {
		return
	}
	switch r.Code {
	case protocol.None:
		a.BaseOffset, a.LogAppendTime, a.LogStartOffset = int64(r.Offset), int64(r.At), int64(view.LogStart)
	case protocol.NotLeaderOrFollower:
		a.CurrentLeader.LeaderID, a.CurrentLeader.LeaderEpoch = view.Leader, view.LeaderEpoch
	}
}

// reachedLog reports whether Kafka returns this error code after it has accessed the log. The response then
// includes the log start offset.
func reachedLog(code protocol.Code) bool {
	switch code {
	case protocol.InvalidRecord, protocol.InvalidTimestamp, protocol.OutOfOrderSequenceNumber, protocol.InvalidProducerEpoch, protocol.InvalidTxnState,
		protocol.NotEnoughReplicas, protocol.UnsupportedCompressionType:
		return true
	}
	return false
}

// Positions and sizes that record batches have in common with message formats 0 and 1.
const (
	atLength          = 8
	atMagic           = 16
	minOldRecordBytes = 14 // bytes of a format 0 record with a null key and value
)

// isOldFormat reports whether the data begins like a record of message format 0 or 1. The data must be long enough
// to contain the magic byte at the index atMagic.
func isOldFormat(records []byte) bool {
	return records[atMagic] < 2 && int32(binary.BigEndian.Uint32(records[atLength:])) >= minOldRecordBytes
}
