package client_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// eachCode calls try for every error code, including codes that package protocol does not define.
func eachCode(try func(code protocol.Code)) {
	for code := protocol.Code(-1); code <= 140; code++ {
		if code != protocol.None {
			try(code)
		}
	}
}

// among reports whether a code is in a list of Kafka's error names. The word "retriable" matches the subclasses of
// RetriableException, and "all" matches every code. A name with the prefix "-" is excluded.
func among(list string, code protocol.Code) bool {
	words := strings.Fields(list)
	return !slices.Contains(words, "-"+code.String()) &&
		(slices.Contains(words, code.String()) || slices.Contains(words, "all") || slices.Contains(words, "retriable") && code.Retriable())
}

// newAnyCoordinator is like newCoordinator, but also answers the requests of consumer groups and share groups.
func newAnyCoordinator(t *testing.T, pairs ...string) *coordinator {
	k := newCoordinator(t, pairs...)
	beat := func(cmd protocol.Command) protocol.Reply {
		c, ok := cmd.(*protocol.ConsumerGroupHeartbeat)
		return protocol.Reply{Body: &protocol.ConsumerGroupHeartbeatReply{Member: "m", Epoch: 1, HeartbeatIntervalMs: 500, Assigned: !ok || c.Epoch == 0,
			Assignment: []protocol.OwnedTopic{{Topic: 1, Partitions: []protocol.Partition{0}}}}}
	}
	k.answers["ConsumerGroupHeartbeat"], k.answers["ShareGroupHeartbeat"] = beat, beat
	k.answers["ShareAcknowledge"] = with(&protocol.ShareAcknowledgeReply{})
	return k
}

// TestConsumerReactsToEveryCode answers each kind of request once with each error code. It checks that the
// consumer resends the request if Kafka 4.4's Java consumer survives that code, and stops otherwise.
func TestConsumerReactsToEveryCode(t *testing.T) {
	whole := func(code protocol.Code) protocol.Reply { return protocol.Reply{Code: code} }
	ofPartition := func(code protocol.Code) protocol.Reply {
		return protocol.Reply{Body: &protocol.FoundOffsetsReply{Parts: []protocol.FoundOffset{{Code: code}}}}
	}
	const generation = "retriable UNKNOWN_MEMBER_ID ILLEGAL_GENERATION REBALANCE_IN_PROGRESS"
	for _, c := range []struct {
		kind, settings, survives string
		reply                    func(protocol.Code) protocol.Reply
	}{
		{"Metadata", "", "all", whole},
		{"FindCoordinator", "", "retriable", whole},
		{"JoinGroup", "", generation + " MEMBER_ID_REQUIRED", whole},
		{"SyncGroup", "", generation, whole},
		{"Heartbeat", "heartbeat.interval.ms=500", "all -FENCED_INSTANCE_ID", whole},
		{"ConsumerGroupHeartbeat", "group.protocol=consumer", "retriable UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH", whole},
		{"ShareGroupHeartbeat", "share=true", "retriable UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH", whole},
		{"OffsetFetch", "group.protocol=consumer", "retriable STALE_MEMBER_EPOCH UNKNOWN_MEMBER_ID", whole},
		{"OffsetFetch", "", "retriable STALE_MEMBER_EPOCH UNKNOWN_MEMBER_ID", func(code protocol.Code) protocol.Reply {
			return protocol.Reply{Body: &protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Code: code}}}}
		}},
		{"ListOffsets", "", "all -TOPIC_AUTHORIZATION_FAILED", whole},
		{"OffsetForLeaderEpoch", "", "all -TOPIC_AUTHORIZATION_FAILED", whole},
		{"ListOffsets", "", "all -TOPIC_AUTHORIZATION_FAILED", ofPartition},
		{"OffsetForLeaderEpoch", "", "all -TOPIC_AUTHORIZATION_FAILED", ofPartition},
		{"Fetch", "", "all", whole},
		{"Fetch", "", "retriable UNKNOWN_SERVER_ERROR OFFSET_OUT_OF_RANGE", fetchCode},
		{"ShareFetch", "share=true", "all", whole},
		{"ShareFetch", "share=true", "retriable UNKNOWN_SERVER_ERROR", func(code protocol.Code) protocol.Reply {
			return protocol.Reply{Body: &protocol.ShareFetchReply{Parts: []protocol.SharedPart{{Topic: 1, Code: code}}}}
		}},
	} {
		eachCode(func(code protocol.Code) {
			k := newAnyCoordinator(t, strings.Fields(c.settings)...)
			if c.kind == "ListOffsets" {
				k.answers["OffsetFetch"] = with(&protocol.OffsetFetchReply{Offsets: []protocol.FetchedOffset{{Topic: "orders", Offset: -1}}})
			}
			k.replyOnce(c.kind, c.reply(code))
			k.run(2_000)
			again := k.seen(c.kind) > 1 || c.kind == "OffsetForLeaderEpoch" && code == protocol.UnsupportedVersion // the consumer fetches without validating its position
			if want := among(c.survives, code); k.c.Ended() == want || want && !again {
				t.Errorf("%s with %s: want the consumer to retry and continue: %v; got ended: %v; requests: %v", c.kind, code, want, k.c.Ended(), k.saw)
			}
		})
	}
}

// TestCommitIsRetriedForEveryCode checks after which error codes commitSync retries, and after which it looks up
// the coordinator again.
func TestCommitIsRetriedForEveryCode(t *testing.T) {
	for _, groupProtocol := range []string{"classic", "consumer"} {
		eachCode(func(code protocol.Code) {
			k := newAnyCoordinator(t, "commit=none", "group.protocol="+groupProtocol)
			k.run(1_000)
			if err := k.c.Commit(k.now); err != nil {
				t.Fatal(err)
			}
			k.replyOnce("OffsetCommit", protocol.Reply{Body: &protocol.OffsetCommitReply{Codes: []protocol.Code{code}}})
			k.run(3_000)
			if got, want := k.fact(client.FactCommitted, protocol.None), among("retriable STALE_MEMBER_EPOCH", code); got != want {
				t.Errorf("%s, %s: committed: %v, want %v", groupProtocol, code, got, want)
			}
			if got, want := k.seen("FindCoordinator") > 1, among("NOT_COORDINATOR COORDINATOR_NOT_AVAILABLE REQUEST_TIMED_OUT", code); got != want {
				t.Errorf("%s, %s: looked up the coordinator again: %v, want %v", groupProtocol, code, got, want)
			}
		})
	}
}

// TestAcknowledgementsAreRetriedForEveryCode checks that acknowledgements are resent after a retriable error,
// unless the share session or the leader is gone.
func TestAcknowledgementsAreRetriedForEveryCode(t *testing.T) {
	const retried = "retriable -NETWORK_EXCEPTION -SHARE_SESSION_NOT_FOUND -INVALID_SHARE_SESSION_EPOCH " +
		"-NOT_LEADER_OR_FOLLOWER -FENCED_LEADER_EPOCH -UNKNOWN_TOPIC_OR_PARTITION -UNKNOWN_TOPIC_ID"
	eachCode(func(code protocol.Code) {
		for _, reply := range []protocol.Reply{{Code: code}, {Body: &protocol.ShareAcknowledgeReply{Codes: []protocol.Code{code}}}} {
			k := newAnyCoordinator(t, "share=true", "share.acknowledgement.mode=explicit")
			k.replyOnce("ShareFetch", protocol.Reply{Body: &protocol.ShareFetchReply{Parts: []protocol.SharedPart{
				{Topic: 1, Records: numbered(0, 1), Acquired: []protocol.Acquired{{Deliveries: 1}}}}}})
			k.replyOnce("ShareAcknowledge", reply)
			k.run(2_000)
			ok := false
			for _, r := range k.sent {
				if fetch, is := r.Command.(*protocol.ShareFetch); is {
					ok = len(fetch.Parts) > 0 && len(fetch.Parts[0].Acks) > 0
				}
			}
			if want := among(retried, code); ok != want || k.c.Ended() || k.seen("ShareAcknowledge") != 1 {
				t.Errorf("%s: sent again: %v, want %v; requests: %v", code, ok, want, k.saw)
			}
		}
	})
}

// transact runs a producer that sends records. If id is not empty, the producer uses a transaction with offsets.
// The first request of the given kind fails with code, and all other requests succeed.
func transact(id, kind string, code protocol.Code) *client.Producer {
	cfg := idempotentConfig()
	cfg.TransactionalID = id
	p, sent := client.NewProducer(cfg, 1), 0
	bodies := map[string]protocol.Body{
		"Metadata":        &protocol.MetadataReply{Topics: []protocol.TopicMetadata{{Name: "orders", Topic: 1, Partitions: []protocol.PartitionMetadata{{Leader: 101}}}}},
		"FindCoordinator": &protocol.FindCoordinatorReply{Broker: 101},
		"InitProducerID":  &protocol.InitProducerIDReply{},
		"TxnOffsetCommit": &protocol.OffsetCommitReply{Codes: []protocol.Code{protocol.None}},
		"EndTxn":          &protocol.EndTxnReply{},
	}
	p.InitTransactions(0)
	for now, begun := protocol.Time(0), false; now < 2_000; now += 50 {
		switch {
		case id == "" && now%1_000 == 0:
			p.Send(now, "orders", 0, nil, nil, nil)
		case !begun && p.Begin(now) == nil:
			begun = true
			p.Send(now, "orders", 0, nil, nil, nil)
			p.SendOffsets(now, client.GroupMetadata{Group: "g"}, []protocol.CommitOffset{{Topic: "orders"}})
			p.Commit(now)
		}
		p.Tick(now)
		requests := slices.Clone(p.Requests())
		p.Sent()
		for _, r := range requests {
			name := strings.TrimPrefix(fmt.Sprintf("%T", r.Command), "*protocol.")
			reply := protocol.Reply{Token: r.Token, Body: bodies[name]}
			if name == kind {
				if sent++; sent == 1 {
					reply.Code, reply.Body = code, nil
				}
			}
			if name == kind && sent == 1 && kind == "Metadata" {
				reply.Code, reply.Body = protocol.None, &protocol.MetadataReply{Topics: []protocol.TopicMetadata{{Name: "orders", Code: code}}}
			}
			p.Reply(now, &reply)
		}
	}
	return p
}

// TestTransactionReactsToEveryCode checks the producer's state after each error code. The transaction commits if
// Java's producer retries the code. Every other code is an abortable or a fatal error.
func TestTransactionReactsToEveryCode(t *testing.T) {
	for _, c := range []struct{ kind, commits, aborts string }{
		{"FindCoordinator", "retriable", ""},
		{"InitProducerID", "retriable", ""},
		{"Produce", "retriable DUPLICATE_SEQUENCE_NUMBER", "all -CLUSTER_AUTHORIZATION_FAILED -TRANSACTIONAL_ID_AUTHORIZATION_FAILED " +
			"-PRODUCER_FENCED -UNSUPPORTED_VERSION -INVALID_PRODUCER_ID_MAPPING"},
		{"TxnOffsetCommit", "retriable", "GROUP_AUTHORIZATION_FAILED FENCED_INSTANCE_ID TRANSACTION_ABORTABLE " +
			"UNKNOWN_MEMBER_ID ILLEGAL_GENERATION GROUP_ID_NOT_FOUND STALE_MEMBER_EPOCH"},
		{"EndTxn", "retriable", "UNKNOWN_PRODUCER_ID TRANSACTION_ABORTABLE"},
	} {
		eachCode(func(code protocol.Code) {
			want := client.FatalError
			if among(c.commits, code) {
				want = client.Ready
			} else if among(c.aborts, code) {
				want = client.AbortableError
			}
			if p := transact("t", c.kind, code); p.View().State != want || want == client.Ready && p.View().Acked != 1 {
				t.Errorf("%s with %s: %+v, want the state %s", c.kind, code, p.View(), want)
			}
		})
	}
}

// TestIdempotentProducerReactsToEveryCode sends two records. For each error code it checks whether both records
// are written, only the second, or neither.
func TestIdempotentProducerReactsToEveryCode(t *testing.T) {
	for _, c := range []struct{ kind, both, second string }{
		{"Metadata", "all -INVALID_TOPIC_EXCEPTION -TOPIC_AUTHORIZATION_FAILED", "all"},
		{"InitProducerID", "retriable", "CLUSTER_AUTHORIZATION_FAILED TRANSACTIONAL_ID_AUTHORIZATION_FAILED TRANSACTION_ABORTABLE"},
		{"Produce", "retriable DUPLICATE_SEQUENCE_NUMBER UNKNOWN_PRODUCER_ID OUT_OF_ORDER_SEQUENCE_NUMBER",
			"all -CLUSTER_AUTHORIZATION_FAILED -TRANSACTIONAL_ID_AUTHORIZATION_FAILED -PRODUCER_FENCED -UNSUPPORTED_VERSION -INVALID_PRODUCER_ID_MAPPING"},
	} {
		eachCode(func(code protocol.Code) {
			want := int64(0)
			if among(c.both, code) {
				want = 2
			} else if among(c.second, code) {
				want = 1
			}
			if p := transact("", c.kind, code); p.View().Acked != want {
				t.Errorf("%s with %s: %+v, want %d records written", c.kind, code, p.View(), want)
			}
		})
	}
}
