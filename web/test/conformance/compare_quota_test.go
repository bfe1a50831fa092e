package conformance

import (
	"encoding/binary"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"
)

func init() { addAct("throttle", throttledFetches) }

// throttledFetches tests fetches that exceed a quota of 1000 bytes per second. The quota allows 10,000 bytes per
// measurement window.
func throttledFetches(p *play) {
	p.topic("throttle", 1)
	p.topic("throttle.large", 1)
	for range 12 {
		p.produce("send", "throttle", batchOf(recs(strings.Repeat("x", 1400)), nil))
	}
	p.produce("send", "throttle.large", batchOf(recs(strings.Repeat("x", 15_000)), nil))

	// Retry the first fetch. Kafka also counts the headers and a truncated batch, so its first response is just
	// over the quota and is sent without records. A retry shortly afterwards gets the records.
	client, first := p.limitFetches(), ""
	p.until("the window's records", func() bool {
		first = p.fetchAs(client, "throttle", 0)
		return strings.HasPrefix(first, "offsets")
	})
	p.observe("the window limits a fetch", first)
	p.observe("the next fetch", p.fetchAs(client, "throttle", 6))
	p.observe("a batch larger than the window", p.fetchAs(p.limitFetches(), "throttle.large", 0))
}

// limitFetches sets a fetch quota for a new client id, waits until the broker enforces it, and returns the id.
// Polling with that id would use up its quota. So limitFetches sets the same quota for a second client id
// afterwards, and polls with the second id. This works because the broker applies changes in order.
func (p *play) limitFetches() (client string) {
	client = p.step(p.act + ".client")
	for _, name := range []string{client, client + ".probe"} {
		q := kmsg.NewPtrAlterClientQuotasRequest()
		q.Entries = []kmsg.AlterClientQuotasRequestEntry{{Entity: []kmsg.AlterClientQuotasRequestEntryEntity{{Type: "client-id", Name: &name}},
			Ops: []kmsg.AlterClientQuotasRequestEntryOp{{Key: "consumer_byte_rate", Value: 1000}}}}
		p.do("set a quota", q)
	}
	p.until("the quota is in force", func() bool { return p.fetchAs(client+".probe", "throttle", 0) == "no records, throttled" })
	return client
}

// fetchAs fetches partition 0 with the given client id on a new connection. It returns a text with the offsets of
// the complete batches, which also says whether the fetch was throttled.
func (p *play) fetchAs(client, topic string, from int64) string {
	w, err := dial(p.at.addr)
	if err != nil {
		return errorText(err)
	}
	defer w.Close()
	q, part := kmsg.NewPtrFetchRequest(), kmsg.NewFetchRequestTopicPartition()
	part.FetchOffset, part.PartitionMaxBytes = from, 1<<20
	q.Version, q.MaxBytes, q.SessionEpoch = 12, 1<<20, -1
	q.Topics = []kmsg.FetchRequestTopic{{Topic: topic, Partitions: []kmsg.FetchRequestTopicPartition{part}}}
	r, err := w.request(q, client)
	if err != nil {
		return errorText(err)
	}
	a, text := r.(*kmsg.FetchResponse), "no records"
	var offsets []uint64
	for _, t := range a.Topics {
		for data := t.Partitions[0].RecordBatches; len(data) >= 12; {
			size := 12 + int(binary.BigEndian.Uint32(data[8:]))
			if size > len(data) {
				break
			}
			offsets, data = append(offsets, binary.BigEndian.Uint64(data)), data[size:]
			text = fmt.Sprint("offsets ", offsets[0], " to ", offsets[len(offsets)-1])
		}
	}
	if a.ThrottleMillis > 0 {
		text += ", throttled"
	}
	return text
}
