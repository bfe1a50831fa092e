package sim

import (
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// worldFields says how a snapshot treats each field of a world that holds a reference. A new field needs a line
// here. A field marked Copied also needs code in snapshot.go.
var worldFields = statetest.Fields{
	"World.Hooks.OnEvent":                   statetest.Buffer,
	"World.Hooks.OnReply":                   statetest.Buffer,
	"World.Hooks.OnFact":                    statetest.Buffer,
	"World.Hooks.OnSent":                    statetest.Buffer,
	"World.Terminals.OnPrint":               statetest.Buffer,
	"World.Terminals.Programs":              statetest.Copied,
	"Program.Lines":                         statetest.Shared,
	"Program.Format":                        statetest.Buffer, // a function, not state
	"Program.Explain":                       statetest.Buffer,
	"Program.Read":                          statetest.Buffer,
	"World.Hooks.OnClear":                   statetest.Buffer,
	"World.History.OnNote":                  statetest.Buffer,
	"World.Ledger.OnViolation":              statetest.Buffer,
	"World.Ledger.ShowsRebalance":           statetest.Buffer,
	"World.Hooks.Permit":                    statetest.Buffer,
	"World.Hooks.Called":                    statetest.Buffer,
	"World.Hooks.Mask":                      statetest.Buffer,
	"World.Hooks.Halt":                      statetest.Buffer,
	"World.Hooks.Budget":                    statetest.Buffer,
	"World.Hooks.Beside":                    statetest.Buffer,
	"World.brokers":                         statetest.Buffer,
	"World.Ledger.offsets":                  statetest.Buffer,
	"World.Ledger.replicas":                 statetest.Buffer,
	"partitionDelivery.doomed":              statetest.Copied,
	"World.History.deferred":                statetest.Buffer,
	"Consumer.inTxn":                        statetest.Copied,
	"World.StartTimes.throttles":            statetest.Copied,
	"World.Ledger.unsent":                   statetest.Shared,
	"World.Ledger.deletedTopics":            statetest.Shared,
	"World.Hooks.OnFrozen":                  statetest.Buffer,
	"World.Hooks.OnBegin":                   statetest.Buffer,
	"World.Unfired":                         statetest.Copied,
	"World.frozenClients":                   statetest.Copied,
	"World.kafkaClients":                    statetest.Copied,
	"World.Goals.Missing":                   statetest.Buffer,
	"World.Goals.List":                      statetest.Shared,
	"World.Metrics.List":                    statetest.Shared, // never changed in place
	"FrozenClient.sessions":                 statetest.Shared,
	"World.History.Entries":                 statetest.Shared,
	"World.History.groupSteps":              statetest.Shared,
	"World.History.sends":                   statetest.Shared,
	"World.History.names":                   statetest.Shared,
	"World.Ledger.awaited":                  statetest.Copied,
	"groupLedger.history.OutsideRuns":       statetest.Copied,
	"groupLedger.history.Consumers":         statetest.Copied,
	"groupLedger.history.Topics":            statetest.Copied,
	"groupLedger.history.Records":           statetest.Copied,
	"groupLedger.history.members":           statetest.Copied,
	"groupLedger.history.expelled":          statetest.Copied,
	"groupLedger.history.memberIDs":         statetest.Copied,
	"groupLedger.history.consumerAt":        statetest.Copied,
	"World.applying":                        statetest.Buffer, // nil between two requests
	"World.Ledger.delivery.topics":          statetest.Copied,
	"World.Ledger.delivery.violations":      statetest.Copied,
	"partitionDelivery.held.pages":          statetest.Copied,
	"batchPage.batches":                     statetest.Shared, // each page is copied before a write
	"partitionDelivery.newest":              statetest.Copied,
	"Producer.sender.out":                   statetest.Copied,
	"Consumer.Sender.out":                   statetest.Copied,
	"World.called":                          statetest.Buffer,
	"World.Recorder":                        statetest.Buffer,
	"World.spare":                           statetest.Buffer,
	"World.engine":                          statetest.Buffer, // stored in Snapshot.log
	"World.cfg.Cluster.Settings":            statetest.Shared,
	"World.cfg.Cluster.Racks":               statetest.Shared,
	"World.cfg.Broker":                      statetest.Shared,
	"World.cfg.Open":                        statetest.Buffer, // a function, not state
	"World.cfg.Regex":                       statetest.Buffer, // a function, not state
	"Consumer.cfg.Matches":                  statetest.Buffer, // a function, not state
	"World.cfg.Memory":                      statetest.Buffer, // a function, not state
	"World.eventQueue.heap":                 statetest.Copied,
	"World.links":                           statetest.Copied,
	"World.closing":                         statetest.Copied,
	"World.underway":                        statetest.Copied,
	"World.consumers":                       statetest.Copied,
	"World.producers":                       statetest.Copied,
	"World.console":                         statetest.Copied,
	"World.Ledger.members":                  statetest.Copied,
	"World.Ledger.groups":                   statetest.Copied,
	"World.Ledger.early":                    statetest.Copied,
	"World.Ledger.closed":                   statetest.Copied,
	"due.link":                              statetest.Copied,
	"due.packet":                            statetest.Copied,
	"link.machine":                          statetest.Buffer, // points to the machine of the consumer or producer
	"link.world":                            statetest.Copied,
	"Consumer.world":                        statetest.Copied,
	"Producer.world":                        statetest.Copied,
	"link.consumer":                         statetest.Copied,
	"link.producer":                         statetest.Copied,
	"link.serving":                          statetest.Copied,
	"link.unread":                           statetest.Copied,
	"link.waiting":                          statetest.Copied,
	"link.wakes":                            statetest.Copied,
	"link.network":                          statetest.Copied,
	"Consumer.network":                      statetest.Copied,
	"kafkaClient.network":                   statetest.Copied,
	"Producer.network":                      statetest.Copied,
	"network.routes":                        statetest.Copied,
	"network.chosen":                        statetest.Copied,
	"packet.link":                           statetest.Copied,
	"packet.cmd":                            statetest.Shared, // except a Produce request, which is in packet.produce
	"packet.reply.Body":                     statetest.Shared,
	"packet.produce.Batch":                  statetest.Buffer, // copied only if cmd points to packet.produce
	"Consumer.cfg.Topics":                   statetest.Shared,
	"Consumer.cfg.Assigned":                 statetest.Shared,
	"Consumer.cfg.Assignors":                statetest.Shared,
	"Consumer.machine":                      statetest.Buffer, // package client tests that Clone copies every field
	"Consumer.view.Partitions":              statetest.Buffer,
	"Consumer.link":                         statetest.Copied,
	"Consumer.group":                        statetest.Copied,
	"Producer.gen.Values":                   statetest.Shared,
	"Producer.gen.Keys":                     statetest.Shared,
	"Producer.machine":                      statetest.Buffer,
	"Producer.link":                         statetest.Copied,
	"Producer.key":                          statetest.Buffer,
	"Producer.value":                        statetest.Buffer,
	"memberName.consumer":                   statetest.Copied,
	"groupLedger.topics":                    statetest.Copied,
	"account.counts.pages":                  statetest.Listed,
	"account.counts.own":                    statetest.Buffer, // marks the writable pages; a snapshot clears the marks, because it shares all pages
	"groupLedger.keys":                      statetest.Copied,
	"account.anomalies":                     statetest.Copied,
	"anomalies.lost.offsets":                statetest.Copied,
	"anomalies.skipped.offsets":             statetest.Copied,
	"account.handed":                        statetest.Copied,
	"account.unknown":                       statetest.Copied,
	"account.sent":                          statetest.Copied,
	"partitionDelivery.fetched":             statetest.Copied,
	"World.Ledger.outside.tabs":             statetest.Copied,
	"World.Ledger.outside.unreportedRanges": statetest.Copied,
	"World.Ledger.outside.clients":          statetest.Copied,
	"World.Ledger.outside.uncertain.Tabs":   statetest.Buffer, // set only in the result of Ledger.Uncertainty
	"account.failures":                      statetest.Listed,
	"World.Ledger.engine":                   statetest.Buffer, // set by attachParts
	"World.History.Step":                    statetest.Buffer,
	"World.History.engine":                  statetest.Buffer,
	"World.History.ledger":                  statetest.Buffer,
	"World.History.world":                   statetest.Buffer,
	"World.Goals.now":                       statetest.Copied,
	"World.Goals.work":                      statetest.Copied,
	"World.Ledger.now":                      statetest.Copied,
	"World.Ledger.work":                     statetest.Copied,
	"World.History.now":                     statetest.Copied,
	"World.Metrics.now":                     statetest.Copied,
	"World.Goals.history":                   statetest.Buffer,
	"World.Goals.ledger":                    statetest.Buffer,
	"World.Metrics.engine":                  statetest.Buffer,
	"World.Metrics.ledger":                  statetest.Buffer,
	"World.Metrics.world":                   statetest.Buffer,
	"World.Ledger.world":                    statetest.Buffer,
	"World.Ledger.listener":                 statetest.Buffer,
	"World.Ledger.brokers":                  statetest.Buffer,
	"World.Ledger.Consumers":                statetest.Copied,
	"Consumer.record":                       statetest.Copied,
	"Consumer.Process":                      statetest.Copied,
	"Consumer.Config":                       statetest.Buffer, // points to Consumer.cfg
	"account.by":                            statetest.Copied,
	"account.owner":                         statetest.Copied,
}

func TestSnapshotCopiesEveryField(t *testing.T) {
	worldFields.Check(t, World{}, "partita/engine/sim/ledger", "partita/engine/sim/history")
}

func busyWorld(t *testing.T) *World {
	t.Helper()
	w := New(Config{Seed: 5, LatencyMs: 40})
	w.Call(&protocol.CreateTopic{Name: "orders", Partitions: 4}, nil)
	p := client.DefaultProducerConfig()
	p.ClientID = "p1"
	if _, err := w.AddProducer(p, Generator{Topic: "orders", Rate: 90_000, Keys: []string{"a", "b", "c"}, Value: "{n}"}, ""); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"c1", "c2", "c3", "c4"} {
		cfg := client.DefaultConsumerConfig()
		cfg.ClientID, cfg.GroupID, cfg.Topics = name, "billing", []string{"orders"}
		cfg.SessionTimeoutMs, cfg.App.ProcessMs = 6_000, 7
		if _, err := w.AddConsumer(cfg, ""); err != nil {
			t.Fatal(err)
		}
	}
	w.Advance(4_000, 0)
	w.Consumer("c2").Crash()
	w.Consumer("c3").Freeze()
	if err := w.Send("orders", -1, []byte("a"), nil, -1); err != nil {
		t.Fatal(err)
	}
	w.Advance(4_517, 0)
	w.Consumer("c4").Remove()
	w.Advance(4_530, 0)
	return w
}

// TestSnapshotGoesOnAlike takes a snapshot of a busy world. A world restored from the snapshot must continue
// exactly like the original.
func TestSnapshotGoesOnAlike(t *testing.T) {
	w := busyWorld(t)
	s := w.Capture()
	then := worldFields.Dump(w)
	if got := worldFields.Dump(&s.world); got != then {
		t.Fatal("the snapshot differs from the world:\n" + statetest.Difference(then, got))
	}
	worldFields.CheckUnshared(t, w, &s.world)
	goOn := func(w *World) uint64 {
		w.Advance(9_000, 0)
		w.Consumer("c3").Thaw()
		w.Consumer("c2").Restart()
		w.Advance(30_000, 0)
		return w.engine.Digest()
	}
	want, end := goOn(w), worldFields.Dump(w)
	if got := worldFields.Dump(&s.world); got != then {
		t.Fatal("the snapshot changed when the world continued:\n" + statetest.Difference(then, got))
	}
	for range 2 {
		again := New(Config{})
		again.Restore(s)
		if got := goOn(again); got != want {
			t.Errorf("the original world has digest %x, but the restored world has %x", want, got)
		}
		if got := worldFields.Dump(again); got != end {
			t.Error("the restored world ended in a different state than the original:\n" + statetest.Difference(end, got))
		}
	}
}
