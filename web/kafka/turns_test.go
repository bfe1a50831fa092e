package kafka

import (
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/host"
)

// longPoll returns a Fetch request that waits up to an hour for records on an empty partition.
func longPoll() *kmsg.FetchRequest {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.ReplicaID, q.MaxWaitMillis, q.MinBytes, q.MaxBytes, q.SessionEpoch = 12, -1, int32(time.Hour/time.Millisecond), 1, 1<<20, -1
	p := kmsg.NewFetchRequestTopicPartition()
	p.PartitionMaxBytes, p.CurrentLeaderEpoch = 1<<20, -1
	q.Topics = []kmsg.FetchRequestTopic{{Topic: host.TabsTopic, Partitions: []kmsg.FetchRequestTopicPartition{p}}}
	return q
}

// TestGoneWhileItWaits checks that the server detects a disconnect while a request is waiting and more requests
// are queued behind it.
func TestGoneWhileItWaits(t *testing.T) {
	s, _ := pipes(t)
	for range 3 {
		r, ended := pipe(t, s)
		r.send(longPoll())
		for range aheadMost { // a pipe has no buffer, so each send proves that the server reads ahead
			r.send(kmsg.NewPtrApiVersionsRequest())
		}
		r.Close()
		waitForEnd(t, "a client that went", ended)
	}
}

// TestManyAtOnce checks that pipelined requests are answered in order, even if some of them wait. If a malformed
// request closes the connection, the immediate responses to earlier requests are still sent.
func TestManyAtOnce(t *testing.T) {
	s, _ := pipes(t)
	const count = 40
	for _, every := range []int32{7, count + 1} {
		r, ended := pipe(t, s)
		var all []byte
		for i := range int32(count) {
			if i%every == every-1 {
				q := longPoll()
				q.MaxWaitMillis = 1
				all = append(all, bytesOf(q, i)...)
				continue
			}
			all = append(all, bytesOf(kmsg.NewPtrApiVersionsRequest(), i)...)
		}
		if every > count {
			all = append(all, 0, 0, 0, 2, 0, 0) // a request of 2 bytes, too short for a header
		}
		go r.Write(all)
		for i := range int32(count) {
			var a kmsg.Response = kmsg.NewPtrApiVersionsResponse()
			if i%every == every-1 {
				a = kmsg.NewPtrFetchResponse()
				a.SetVersion(12)
			}
			if err := r.readResponse(i, a); err != nil {
				t.Fatal(i, err)
			}
		}
		if every > count {
			waitForEnd(t, "a request without a header", ended)
		}
	}
}
