package broker

import (
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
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
		for range maxQueuedRequests { // a pipe has no buffer, so each send proves that the server reads ahead
			r.send(kmsg.NewPtrApiVersionsRequest())
		}
		r.Close()
		waitForEnd(t, "a client that went", ended)
	}
}

// TestRequestsOfAClosedConnectionAreServed closes a connection on which requests are queued behind a waiting one.
// The server must serve them in order when the wait ends, but must not wait longer than the idle timeout.
func TestRequestsOfAClosedConnectionAreServed(t *testing.T) {
	for wait, want := range map[time.Duration]bool{time.Minute: true, time.Hour: false} {
		synctest.Test(t, func(t *testing.T) {
			s, rooms := pipes(t)
			r, ended := pipe(t, s)
			poll := longPoll()
			poll.MaxWaitMillis = int32(wait / time.Millisecond)
			r.send(poll)
			for _, name := range []string{"first", "second"} {
				r.send(&kmsg.CreateTopicsRequest{Version: 5, TimeoutMillis: 1000, Topics: []kmsg.CreateTopicsRequestTopic{{Topic: name, NumPartitions: 1, ReplicationFactor: 1}}})
			}
			r.Close()
			<-ended
			h, _ := rooms.Visit(host.MainCode)
			results, err := h.Script("expect topic second partitions=1")
			if served := err == nil && results[0].Error == ""; served != want {
				t.Errorf("behind a wait of %v: the last request was served: %t, want %t", wait, served, want)
			}
		})
	}
}

// TestLeaveBehindAWaitingJoin checks a member that is closed during a rebalance. As in Kafka, the rebalance ends with
// that member, and its LeaveGroup then starts the next one.
func TestLeaveBehindAWaitingJoin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := pipes(t)
		join := func(member string) *kmsg.JoinGroupRequest {
			return &kmsg.JoinGroupRequest{Version: 4, Group: "g", MemberID: member, ProtocolType: "demo", SessionTimeoutMillis: 45_000,
				RebalanceTimeoutMillis: 60_000, Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "p"}}}
		}
		stays, _ := pipe(t, s)
		goes, ended := pipe(t, s)
		first := roundTrip(stays, join(""), kmsg.NewPtrJoinGroupResponse()).MemberID
		roundTrip(stays, join(first), kmsg.NewPtrJoinGroupResponse())
		second := roundTrip(goes, join(""), kmsg.NewPtrJoinGroupResponse()).MemberID
		goes.send(join(second))
		goes.send(&kmsg.LeaveGroupRequest{Group: "g", MemberID: second})
		goes.Close()
		synctest.Wait()
		joined := roundTrip(stays, join(first), kmsg.NewPtrJoinGroupResponse())
		<-ended
		beat := roundTrip(stays, &kmsg.HeartbeatRequest{Group: "g", MemberID: first, Generation: joined.Generation}, kmsg.NewPtrHeartbeatResponse())
		if code := protocol.Code(beat.ErrorCode); len(joined.Members) != 2 || code != protocol.RebalanceInProgress {
			t.Errorf("got %d members and then %v, want 2 and REBALANCE_IN_PROGRESS", len(joined.Members), code)
		}
	})
}

// TestFullPipelineBehindAJoin sends more requests behind a waiting JoinGroup than the server reads ahead. The server
// must notice a disconnect before the rebalance ends. A client that stays must get the queued responses.
func TestFullPipelineBehindAJoin(t *testing.T) {
	join := kmsg.NewPtrJoinGroupRequest()
	join.Version, join.Group, join.ProtocolType, join.SessionTimeoutMillis, join.RebalanceTimeoutMillis = 1, "g", "consumer", 300_000, 300_000
	join.Protocols = []kmsg.JoinGroupRequestProtocol{{Name: "range"}}
	for _, stays := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			s, _ := pipes(t)
			first, _ := pipe(t, s)
			roundTrip(first, join, kmsg.NewPtrJoinGroupResponse()) // This member never rejoins.
			r, ended := pipe(t, s)
			r.SetDeadline(time.Time{})
			began := time.Now()
			r.send(join)
			for range 10 * maxQueuedRequests {
				r.send(kmsg.NewPtrApiVersionsRequest())
			}
			if !stays {
				r.Close()
				if <-ended; time.Since(began) > usual.stall {
					t.Errorf("the server noticed the disconnect after %v of virtual time, want %v", time.Since(began), usual.stall)
				}
				return
			}
			for i := range 1 + maxQueuedRequests {
				if _, err := r.sizeOfNext(); err != nil {
					t.Fatalf("response %d: %v", i, err)
				}
			}
			if _, err := r.sizeOfNext(); err != io.EOF {
				t.Errorf("after the queued responses: got %v, want a closed connection", err)
			}
		})
	}
}

// TestIdleConnectionsKeepLittle checks that a connection keeps no buffer of a large request or its response.
func TestIdleConnectionsKeepLittle(t *testing.T) {
	produce, fetch := produceOf(1), longPoll()
	produce.Topics[0].Partitions = slices.Repeat(produce.Topics[0].Partitions, 1500)
	for i := range int32(1500) {
		fetch.Topics[0].Partitions = append(fetch.Topics[0].Partitions, kmsg.FetchRequestTopicPartition{Partition: i + 1})
	}
	synctest.Test(t, func(t *testing.T) {
		s, _ := pipes(t)
		r, _ := pipe(t, s)
		roundTrip(r, produce, kmsg.NewPtrProduceResponse())
		roundTrip(r, fetch, kmsg.NewPtrFetchResponse())
		synctest.Wait()
		for c := range s.conns {
			if n := cap(c.out.bytes) + cap(c.replies) + cap(c.producing.commands) + cap(c.fetching.command.Parts); n > fewPartitions || c.call.request != nil {
				t.Errorf("the idle connection keeps its request, or buffers with %d elements: release them in dropScratch", n)
			}
		}
	})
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
