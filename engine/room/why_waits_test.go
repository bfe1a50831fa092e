package room_test

import (
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

func (a *audit) wantWhy(question, want string) {
	a.t.Helper()
	if got := a.askWhy(question); !strings.Contains(got, want) {
		a.t.Errorf("why %s: want %q, got:\n%s", question, want, got)
	}
}

// truckRecord returns the question about a record that audit.send has written.
func truckRecord(offset string) string {
	return "record " + protocol.TopicPartition{Topic: "orders", Partition: truck}.String() + " " + offset
}

// TestWhyReadsTheFetchOfAKafkaClient checks that the reason comes from the request that waits at the broker.
func TestWhyReadsTheFetchOfAKafkaClient(t *testing.T) {
	a := newAudit(newHall(t))
	a.wire("kcat", "fetch.min.bytes=1000000 fetch.max.wait.ms=20000")
	a.run(6_000)
	a.send(1)
	a.run(1_000)
	for _, question := range []string{"member kcat", "group billing", truckRecord("0")} {
		a.wantWhy(question, "holds the fetch of kcat until 1000000 bytes are ready (fetch.min.bytes), or 20000 ms")
	}

	// A second client with the same client id makes the fetches ambiguous.
	a.wire("kcat", "group.id=audit")
	a.run(6_000)
	a.wantWhy("member billing kcat", "Partita cannot see whether that client is busy")
}

func TestWhyDoesNotGuessTheSettingsOfAKafkaClient(t *testing.T) {
	a := newAudit(newHall(t))
	a.send(2)
	a.wire("kcat", "auto.offset.reset=latest enable.auto.commit=false")
	a.run(6_000)
	a.wantWhy("member kcat", "Partita cannot see whether auto.offset.reset or a seek chose that offset")
	a.send(1)
	a.run(1_000)
	a.wantWhy(truckRecord("2"), "Partita cannot see the enable.auto.commit")
	a.wantWhy("producer kcat", "Partita cannot see the buffer")
}

func TestWhyExplainsAClientWithoutAGroup(t *testing.T) {
	a := newAudit(newHall(t))
	a.send(1)
	a.run(1_000)
	topic, _ := a.r.World().Engine().Topic("orders")
	fetch := &protocol.Fetch{MinBytes: 5000, MaxBytes: 1 << 20, MaxWaitMs: 9000, Parts: []protocol.FetchPart{{Topic: topic.ID, Partition: truck, MaxBytes: 1 << 20}}}
	a.r.Submit(a.now, protocol.FirstBroker, a.connect("kcat"), 1, fetch)
	for _, question := range []string{"member kcat", "topic orders", truckRecord("0")} {
		a.wantWhy(question, "holds the fetch of kcat until 5000 bytes are ready")
	}
}

func TestWhyExplainsATab(t *testing.T) {
	a := newAudit(newHall(t))
	a.send(2)
	first := a.sit("ann", "")
	a.run(12_000)
	a.closeTab(first)
	a.sit("bob", "")
	a.run(12_000)
	a.wantWhy("member bob", "A committed offset comes before auto.offset.reset")
	a.send(1)
	a.run(12_000)
	a.wantWhy("member bob", "bob is at the end of orders-")
}
