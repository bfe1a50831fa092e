package history

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// maxSends limits Log.sends in the same way as maxEntries limits the entries.
const maxSends = 1024

// send connects a record with the script line that sent it. The time alone cannot do that, because many lines run in
// the same millisecond.
type send struct {
	line      int64 // Seq of the line's entry
	timestamp int64
	content   int32              // a hash of the topic, the key and the value
	partition protocol.Partition // -1 if the partitioner chooses
}

func hashContent(topic string, key, value []byte) int32 {
	return (protocol.StringHash(topic)*31+protocol.Murmur2(key))*31 + protocol.Murmur2(value)
}

// NoteSend records that the running script line has given a record to a producer.
func (l *Log) NoteSend(to protocol.TopicPartition, e *batch.Entry) {
	if l.line != 0 {
		l.sends = appendBounded(l.sends, send{l.line, e.Timestamp, hashContent(to.Topic, e.Key, e.Value), to.Partition}, maxSends)
	}
}

// LineOf returns the script line that sent a record of the batch h, or nil if no remembered line did.
func (l *Log) LineOf(at protocol.TopicPartition, h *batch.Header, r *batch.Record) *Entry {
	content, timestamp := hashContent(at.Topic, r.Key, r.Value), h.Timestamp(r)
	for i := len(l.sends) - 1; i >= 0; i-- {
		s := &l.sends[i]
		isThen := s.timestamp == timestamp || h.IsLogAppendTime() && s.timestamp < timestamp
		if isThen && s.content == content && (s.partition < 0 || s.partition == at.Partition) {
			return l.Entry(s.line)
		}
	}
	return nil
}
