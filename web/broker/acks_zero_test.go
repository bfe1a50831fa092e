package broker

import (
	"errors"
	"io"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/sim"
)

// TestWithoutAcksARefusalEndsTheConnection checks that the broker closes the connection when it rejects a Produce
// with acks=0. Such a Produce has no response, so this is the only way to report the error. Clients then refresh
// their metadata and connect to the leader.
func TestWithoutAcksARefusalEndsTheConnection(t *testing.T) {
	p := startOf(t, 3)
	p.topic("t partitions=1 replicas=101:102:103 retention.ms=-1")
	for _, c := range []struct {
		name   string
		broker int32
		script string
		change func(q *kmsg.ProduceRequestTopic)
		ends   bool
	}{
		{"the leader", 101, "", nil, false},
		{"broken records", 101, "", func(q *kmsg.ProduceRequestTopic) { q.Partitions[0].Records[60] ^= 1 }, true},
		{"an unknown partition", 101, "", func(q *kmsg.ProduceRequestTopic) { q.Partitions[0].Partition = 7 }, true},
		{"a follower", 102, "", nil, true},
		{"a slow follower", 103, "broker slow 103 20ms", nil, true},
		{"a broker that has crashed", 102, "broker crash 102", nil, true},
	} {
		r := p.dialTo(c.broker)
		versions := kmsg.NewPtrApiVersionsRequest()
		roundTrip(r, kmsg.NewPtrMetadataRequest(), kmsg.NewPtrMetadataResponse())
		if c.script != "" {
			p.script(c.script)
		}
		q := produceOf(0)
		q.Topics[0].Topic = "t"
		if c.change != nil {
			c.change(&q.Topics[0])
		}
		if _, err := r.Write(append(bytesOf(versions, 2), bytesOf(q, 3)...)); err != nil {
			t.Fatal(err)
		}
		if err := r.readResponse(2, kmsg.NewPtrApiVersionsResponse()); err != nil {
			t.Errorf("%s: the request before the Produce got no valid response: %v", c.name, err)
		}
		if !c.ends {
			r.correlation = 3
			roundTrip(r, versions, kmsg.NewPtrApiVersionsResponse())
		} else if _, err := r.Read(make([]byte, 1)); !errors.Is(err, io.EOF) {
			t.Errorf("%s: got %v, want the connection to be closed", c.name, err)
		}
	}
	// Check the log end offset, because the high watermark depends on when the follower crashed.
	p.main().Look(func(w *sim.World) {
		v, _ := w.Engine().Topic("t")
		if part, _ := w.Engine().Partition(v.ID, 0); part.LogEnd != 1 {
			t.Errorf("%d records are in the log, want 1", part.LogEnd)
		}
	})
}
