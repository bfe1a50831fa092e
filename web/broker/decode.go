package broker

import (
	"encoding/binary"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/limit/lengths"
)

// This file decodes Produce and Fetch requests, which are nearly all of the traffic. It reuses the structs of an
// earlier request, so it allocates nothing. Unusual requests (a tagged field, an unexpected null, too few bytes)
// are left to kmsg. FuzzDecode checks that both decoders agree.

// decoder reads the fields of a request body in order. The first invalid or unusual field sets the flag d.odd, and
// all later reads return zero.
type decoder struct {
	b        []byte
	counted  int // total number of array elements so far
	flexible bool
	odd      bool
	names    *names
}

func (d *decoder) nextBytes(n int) []byte {
	if n < 0 || n > len(d.b) {
		d.odd, d.b = true, nil
		return nil
	}
	v := d.b[:n:n]
	d.b = d.b[n:]
	return v
}

func (d *decoder) int8() int8 {
	if v := d.nextBytes(1); v != nil {
		return int8(v[0])
	}
	return 0
}

func (d *decoder) int16() int16 {
	if v := d.nextBytes(2); v != nil {
		return int16(binary.BigEndian.Uint16(v))
	}
	return 0
}

func (d *decoder) int32() int32 {
	if v := d.nextBytes(4); v != nil {
		return int32(binary.BigEndian.Uint32(v))
	}
	return 0
}

func (d *decoder) int64() int64 {
	if v := d.nextBytes(8); v != nil {
		return int64(binary.BigEndian.Uint64(v))
	}
	return 0
}

// compact reads the varint length of a compact string or array, and returns -1 for null. A valid length has at
// most five bytes.
func (d *decoder) compact() int {
	v, n := binary.Uvarint(d.b[:min(len(d.b), 5)])
	if n <= 0 || v > 1<<31-1 {
		d.odd, d.b = true, nil
		return 0
	}
	d.b = d.b[n:]
	return int(v) - 1
}

// count reads the length of an array whose elements have at least one byte each. It sets the flag d.odd if the
// request has more than maxElements elements. Decoding that many elements can need far more memory than the
// request's size.
func (d *decoder) count() int {
	n := 0
	if d.flexible {
		n = d.compact()
	} else {
		n = int(d.int32())
	}
	if d.counted += n; n < 0 || n > len(d.b) || d.counted > maxElements {
		d.odd, d.b = true, nil
		return 0
	}
	return n
}

// text reads a string. A null string sets d.odd unless mayBeNull is true.
func (d *decoder) text(mayBeNull bool) (s string, null bool) {
	n := 0
	if d.flexible {
		n = d.compact()
	} else {
		n = int(d.int16())
	}
	if n == -1 && mayBeNull {
		return "", true
	}
	if n > lengths.MaxStringBytes {
		d.odd, d.b = true, nil
		return "", false
	}
	return d.names.intern(d.nextBytes(n)), false
}

func (d *decoder) bytes() []byte {
	n := 0
	if d.flexible {
		n = d.compact()
	} else {
		n = int(d.int32())
	}
	if n == -1 {
		return nil
	}
	return d.nextBytes(n)
}

func (d *decoder) uuid() (id [16]byte) {
	copy(id[:], d.nextBytes(len(id)))
	return id
}

// noTags reads the number of tagged fields of a struct, and sets d.odd unless it is zero.
func (d *decoder) noTags() {
	if d.flexible && d.int8() != 0 {
		d.odd, d.b = true, nil
	}
}

// decodeProduce decodes a Produce request of version 3 or later into q. It returns false if kmsg must decode the
// request instead.
func decodeProduce(b []byte, q *kmsg.ProduceRequest, txn *string, names *names) bool {
	d := decoder{b: b, flexible: q.Version >= 9, names: names}
	var null bool
	q.TransactionID = txn
	if *txn, null = d.text(true); null {
		q.TransactionID = nil
	}
	q.Acks, q.TimeoutMillis = d.int16(), d.int32()
	q.Topics = resizeKeeping(q.Topics, d.count())
	for i := range q.Topics {
		t := &q.Topics[i]
		t.Topic, t.TopicID = d.topic(q.Version)
		t.Partitions = resizeKeeping(t.Partitions, d.count())
		for j := range t.Partitions {
			p := &t.Partitions[j]
			p.Partition, p.Records = d.int32(), d.bytes()
			d.noTags()
		}
		d.noTags()
	}
	d.noTags()
	return !d.odd
}

// decodeFetch decodes a Fetch request of version 4 or later into q. It returns false if kmsg must decode the
// request instead.
func decodeFetch(b []byte, q *kmsg.FetchRequest, names *names) bool {
	v := q.Version
	d := decoder{b: b, flexible: v >= 12, names: names}
	q.Default()
	q.Rack = ""
	if v <= 14 {
		q.ReplicaID = d.int32()
	}
	q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.IsolationLevel = d.int32(), d.int32(), d.int32(), d.int8()
	q.SessionID = 0
	if v >= 7 {
		q.SessionID, q.SessionEpoch = d.int32(), d.int32()
	}
	q.Topics = resizeKeeping(q.Topics, d.count())
	for i := range q.Topics {
		t := &q.Topics[i]
		t.Topic, t.TopicID = d.topic(v)
		t.Partitions = resizeKeeping(t.Partitions, d.count())
		for j := range t.Partitions {
			d.fetchPart(v, &t.Partitions[j])
		}
		d.noTags()
	}
	q.ForgottenTopics = q.ForgottenTopics[:0]
	if v >= 7 {
		q.ForgottenTopics = resizeKeeping(q.ForgottenTopics, d.count())
	}
	for i := range q.ForgottenTopics {
		t := &q.ForgottenTopics[i]
		t.Topic, t.TopicID = d.topic(v)
		t.Partitions = resizeKeeping(t.Partitions, d.count())
		for j := range t.Partitions {
			t.Partitions[j] = d.int32()
		}
		d.noTags()
	}
	if v >= 11 {
		q.Rack, _ = d.text(false)
	}
	d.noTags()
	return !d.odd
}

// topicIDsFrom is the first version of Produce and Fetch that identifies topics by id instead of by name.
const topicIDsFrom = 13

// topic reads a topic's name or its id.
func (d *decoder) topic(v int16) (name string, id [16]byte) {
	if v >= topicIDsFrom {
		return "", d.uuid()
	}
	name, _ = d.text(false)
	return name, id
}

func (d *decoder) fetchPart(v int16, p *kmsg.FetchRequestTopicPartition) {
	*p = kmsg.NewFetchRequestTopicPartition()
	p.Partition = d.int32()
	if v >= 9 {
		p.CurrentLeaderEpoch = d.int32()
	}
	p.FetchOffset = d.int64()
	if v >= 12 {
		p.LastFetchedEpoch = d.int32()
	}
	if v >= 5 {
		p.LogStartOffset = d.int64()
	}
	p.PartitionMaxBytes = d.int32()
	d.noTags()
}

// resizeKeeping returns s with length n. It does not clear old elements, so their nested slices can be reused.
func resizeKeeping[T any](s []T, n int) []T {
	if n > cap(s) {
		s = append(s[:cap(s)], make([]T, n-cap(s))...)
	}
	return s[:n]
}

// maxNames is the maximum number of names that a connection caches. maxCachedNameBytes is the maximum length of a cached
// name in bytes, which is also the maximum length of a topic name.
const (
	maxNames           = 256
	maxCachedNameBytes = 249
)

// names caches the topic names, client ids and racks from earlier requests, to avoid allocating the strings again.
type names struct{ known map[string]string }

func (n *names) intern(b []byte) string {
	if s, ok := n.known[string(b)]; ok {
		return s
	}
	s := string(b)
	if len(s) > maxCachedNameBytes {
		return s
	}
	if n.known == nil || len(n.known) >= maxNames {
		n.known = map[string]string{}
	}
	n.known[s] = s
	return s
}
