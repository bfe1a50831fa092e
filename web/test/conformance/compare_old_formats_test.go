package conformance

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() { addAct("formats", oldFormats) }

// oldFormats sends the requests of clients older than Kafka 0.11: old versions of Produce and Fetch, and records
// in message formats 0 and 1.
func oldFormats(p *play) {
	p.topic("formats.a", 2)
	p.observeMinVersions()
	good := batchOf(recs("a", "b"), nil)
	send := func(step string, version int16, records ...[]byte) {
		q := kmsg.NewPtrProduceRequest()
		q.Acks, q.TimeoutMillis, q.Topics = -1, 5000, []kmsg.ProduceRequestTopic{{Topic: "formats.a"}}
		for i, r := range records {
			q.Topics[0].Partitions = append(q.Topics[0].Partitions, kmsg.ProduceRequestTopicPartition{Partition: int32(i), Records: r})
		}
		p.doAt(fmt.Sprint(step, " in Produce ", version), version, q)
	}
	for _, version := range []int16{0, 1, 2, 3, 8, 12} {
		send("format 0", version, oldRecord(0))
		send("format 1", version, oldRecord(1))
		send("format 2", version, good)
	}
	send("format 1 beside a batch", 12, oldRecord(1), good)
	send("format 1 behind a batch", 12, slices.Concat(good, oldRecord(1)))
	send("format 1 before a batch", 12, slices.Concat(oldRecord(1), good))
	send("format 1 cut", 12, oldRecord(1)[:20])
	send("zeros", 12, make([]byte, 80))
	for version := range int16(6) {
		q := kmsg.NewPtrFetchRequest()
		part := kmsg.NewFetchRequestTopicPartition()
		part.PartitionMaxBytes = 1 << 20
		q.Topics = []kmsg.FetchRequestTopic{{Topic: "formats.a", Partitions: []kmsg.FetchRequestTopicPartition{part}}}
		p.doAt(fmt.Sprint("Fetch ", version), version, q)
	}
}

// observeMinVersions saves, for comparison, the oldest versions that ApiVersions lists for the main producer and
// consumer requests.
func (p *play) observeMinVersions() {
	q := kmsg.NewPtrApiVersionsRequest()
	a, err := p.request(0, q)
	if err != nil {
		p.observe("versions", errorText(err))
		return
	}
	for _, api := range a.(*kmsg.ApiVersionsResponse).ApiKeys {
		switch key := kmsg.Key(api.ApiKey); key {
		case kmsg.Produce, kmsg.Fetch, kmsg.ListOffsets, kmsg.OffsetCommit, kmsg.OffsetFetch:
			p.observe("oldest version of "+key.Name(), api.MinVersion)
		}
	}
}

// oldRecord encodes one record in message format 0 or 1.
func oldRecord(magic int8) []byte {
	data := (&kmsg.MessageV0{Value: []byte("old")}).AppendTo(nil)
	if magic == 1 {
		data = (&kmsg.MessageV1{Magic: 1, Timestamp: first, Value: []byte("old")}).AppendTo(nil)
	}
	binary.BigEndian.PutUint32(data[8:], uint32(len(data)-12))
	binary.BigEndian.PutUint32(data[12:], crc32.ChecksumIEEE(data[16:]))
	return data
}
