package broker

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/live/host"
)

// TestFetchSession checks the life cycle of a fetch session (KIP-227). The session returns only changes, adds and
// removes partitions, and rejects out-of-order epochs.
func TestFetchSession(t *testing.T) {
	p := start(t)
	r := p.dial()
	fetch := func(id, epoch int32, parts, forget []int32) *kmsg.FetchResponse {
		q := kmsg.NewPtrFetchRequest()
		q.Version, q.SessionID, q.SessionEpoch, q.MaxBytes = 12, id, epoch, 1<<20
		topic := kmsg.FetchRequestTopic{Topic: host.TabsTopic}
		for _, n := range parts {
			part := kmsg.NewFetchRequestTopicPartition()
			part.Partition, part.PartitionMaxBytes, part.CurrentLeaderEpoch = n, 1<<20, -1
			topic.Partitions = append(topic.Partitions, part)
		}
		if parts != nil {
			q.Topics = []kmsg.FetchRequestTopic{topic}
		}
		if forget != nil {
			q.ForgottenTopics = []kmsg.FetchRequestForgottenTopic{{Topic: host.TabsTopic, Partitions: forget}}
		}
		return roundTrip(r, q, kmsg.NewPtrFetchResponse())
	}
	told := func(a *kmsg.FetchResponse) (n int) {
		for i := range a.Topics {
			n += len(a.Topics[i].Partitions)
		}
		return n
	}
	opened := fetch(0, 0, []int32{0, 1, 2}, nil)
	id := opened.SessionID
	if id == 0 || told(opened) != 3 {
		t.Fatalf("opening a session: got id %d and %d partitions, want a nonzero id and 3 partitions", id, told(opened))
	}
	if a := fetch(id, 1, nil, nil); a.ErrorCode != 0 || told(a) != 0 {
		t.Errorf("fetch without new records: got code %d and %d partitions, want 0 and 0", a.ErrorCode, told(a))
	}
	roundTrip(r, produceOf(1), kmsg.NewPtrProduceResponse())
	if a := fetch(id, 2, nil, nil); told(a) != 1 || len(a.Topics[0].Partitions[0].RecordBatches) == 0 {
		t.Errorf("fetch after a new record: got %d partitions, want 1 with records", told(a))
	}
	if a := fetch(id, 3, []int32{3}, []int32{0}); told(a) != 1 || a.Topics[0].Partitions[0].Partition != 3 {
		t.Errorf("after replacing partition 0 with 3: got %+v, want only partition 3", a.Topics)
	}
	if a := fetch(id, 3, nil, nil); a.ErrorCode != codeInvalidFetchSessionEpoch {
		t.Errorf("repeated epoch: got code %d, want INVALID_FETCH_SESSION_EPOCH", a.ErrorCode)
	}
	if a := fetch(id, 4, nil, nil); a.ErrorCode != 0 {
		t.Errorf("correct epoch after a wrong one: got code %d, want no error", a.ErrorCode)
	}
	if a := fetch(id, -1, []int32{0}, nil); a.ErrorCode != 0 || a.SessionID != 0 || told(a) != 1 {
		t.Errorf("closing the session: got %+v, want session id 0 and one partition", a)
	}
	if a := fetch(id, 5, nil, nil); a.ErrorCode != codeFetchSessionIDNotFound {
		t.Errorf("fetch in a closed session: got code %d, want FETCH_SESSION_ID_NOT_FOUND", a.ErrorCode)
	}
}
