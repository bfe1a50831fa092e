package diagnosis_test

import (
	"strings"
	"testing"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

const now = 1_000_000

// ago returns the onset of a state that began ms milliseconds ago.
func ago(ms protocol.Time) protocol.Time { return now - ms }

// healthy returns the facts of a healthy cluster: three brokers, two partitions with
// three replicas each, and a group with one member that has read everything. A second topic makes the sentences name
// the topic.
func healthy() *diagnosis.Cluster {
	c := &diagnosis.Cluster{Now: now, Brokers: []diagnosis.Broker{{ID: 1}, {ID: 2}, {ID: 3}}, Topics: []diagnosis.Topic{{Name: "orders", Partitions: 2}, {Name: "bills", Partitions: 1}},
		Groups: []diagnosis.Group{{Name: "billing", Since: ago(600_000), Members: []diagnosis.Member{{ID: "a-1", Name: "a"}}}}}
	for p := range protocol.Partition(2) {
		tp := protocol.TopicPartition{Topic: "orders", Partition: p}
		c.Partitions = append(c.Partitions, diagnosis.Partition{TopicPartition: tp, Leader: int32(p) + 1, MinISR: 2,
			Replicas: []diagnosis.Replica{{Broker: 1, InSync: true}, {Broker: 2, InSync: true}, {Broker: 3, InSync: true}}})
		c.Groups[0].Progress = append(c.Groups[0].Progress, diagnosis.Progress{TopicPartition: tp, Committed: 50, Processed: -1, End: 50})
	}
	return c
}

// wait gives a group a lag of 30 records in partition orders-0.
func wait(g *diagnosis.Group, ms protocol.Time) {
	p := &g.Progress[0]
	p.End, p.Waiting, p.WaitingSince = 80, true, ago(ms)
}

func desert(g *diagnosis.Group) { g.Members, g.Progress[0].Owner, g.Progress[1].Owner = nil, -1, -1 }

// reachTransaction puts a group's simulated consumer at the first offset of a transaction that has been open for a
// minute.
func reachTransaction(g *diagnosis.Group, readCommitted bool) {
	wait(g, 1000)
	g.Members[0].App = &diagnosis.App{ReadCommitted: readCommitted}
	g.Progress[0].Processed, g.Progress[0].Open = 50, &diagnosis.Transaction{First: 50, Since: ago(60_000)}
}

// TestFacts checks the verdict and the causes for hand-written inputs. Most of these situations occur only with
// external clients.
func TestFacts(t *testing.T) {
	type cluster = diagnosis.Cluster
	type group = diagnosis.Group
	const well, wrong = diagnosis.Well, diagnosis.Wrong
	for _, test := range []struct {
		name    string
		change  func(c *cluster, g *group)
		verdict diagnosis.Verdict
		want    string
	}{
		{"healthy", func(*cluster, *group) {}, well, ""},
		{"a frozen leader", func(c *cluster, g *group) { c.Brokers[0].State = diagnosis.BrokerFrozen; wait(g, 300_000) }, wrong,
			"Broker 1 is frozen. Nobody can write to or read orders-0: the partition leader does not answer."},
		{"a frozen follower", func(c *cluster, _ *group) { c.Brokers[2].State = diagnosis.BrokerFrozen }, wrong,
			"Broker 3 is frozen. Writes with acks=all wait in orders-0, orders-1, because they need every replica in the ISR."},
		{"two brokers down", func(c *cluster, _ *group) {
			c.Brokers[1].State, c.Brokers[2].State, c.Partitions[1].Leader = diagnosis.BrokerDown, diagnosis.BrokerDown, -1
			c.Partitions[0].Replicas[1].InSync, c.Partitions[0].Replicas[2].InSync = false, false
			c.Partitions[1].Replicas[1].Awaited = true
		}, wrong, "Brokers 2, 3 are down. Nobody can write to or read orders-1: the partition leader is missing. " +
			"Producers with acks=all cannot write to orders-0: 1 replica in sync, and min.insync.replicas is 2."},
		{"no eligible replica", func(c *cluster, _ *group) { c.Partitions[0].Leader = -1 }, wrong,
			"Nobody can write to or read orders-0: the partition leader is missing."},
		{"two late replicas", func(c *cluster, _ *group) {
			c.Partitions[0].Replicas[2].InSync, c.Partitions[1].Replicas[0].InSync = false, false
		}, wrong,
			"Brokers 1, 3 are too far behind in orders-0, orders-1: they are out of the ISR."},
		// Kafka caps min.insync.replicas at the number of replicas (Partition.effectiveMinIsr).
		{"fewer replicas than min.insync.replicas", func(c *cluster, _ *group) { c.Partitions[0].Replicas = c.Partitions[0].Replicas[:1] }, well, ""},
		{"a reassignment", func(c *cluster, _ *group) { c.Partitions[0].Moving = true }, well, "A reassignment moves orders-0."},
		{"records wait for a moment", func(_ *cluster, g *group) { wait(g, 60_000) }, well, ""},
		{"records wait for long", func(_ *cluster, g *group) { wait(g, 130_000) }, wrong,
			"billing is behind: records wait for long in orders-0. The lag there is 30."},
		// A transaction marker has an offset, but no consumer receives it. So a lag of 1 can stay forever.
		{"a lag of 1", func(_ *cluster, g *group) { wait(g, 130_000); g.Progress[0].End = 51 }, well, ""},
		{"a lag of 2", func(_ *cluster, g *group) { wait(g, 130_000); g.Progress[0].End = 52 }, wrong,
			"billing is behind: records wait for long in orders-0. The lag there is 2."},
		{"no commit yet", func(_ *cluster, g *group) { wait(g, 130_000); g.Progress[0].Committed = -1 }, wrong,
			"billing has never committed an offset in orders-0. The lag there is 80."},
		{"stalled at a transaction", func(_ *cluster, g *group) { wait(g, 130_000); g.Progress[0].Open = &diagnosis.Transaction{First: 50} }, wrong,
			"A transaction is still open. billing uses read_committed, so it cannot read the last 30 records of orders-0 yet."},
		// Only a consumer with read_committed stops at the last stable offset (KIP-98).
		{"read_committed at a transaction", func(_ *cluster, g *group) { reachTransaction(g, true) }, wrong,
			"A transaction is still open. billing uses read_committed, so it cannot read the last 30 records of orders-0 yet."},
		{"read_uncommitted at a transaction", func(_ *cluster, g *group) { reachTransaction(g, false) }, well, ""},
		{"an offset beyond the end", func(_ *cluster, g *group) { g.Progress[0].End = 7 }, wrong,
			"billing has committed offset 50 of orders-0, but the log ends at 7. The group may skip records in orders-0, and its lag there means nothing."},
		{"an offset behind the high watermark", func(_ *cluster, g *group) { g.Progress[0].End, g.Progress[0].Unreadable = 45, 5 }, well, ""},
		{"no members", func(_ *cluster, g *group) { desert(g); wait(g, 20_000) }, wrong, "billing has no members. Nobody reads for billing, and its lag is 30."},
		{"a retired group", func(_ *cluster, g *group) { desert(g); wait(g, 20_000); g.Retired = true }, wrong,
			"billing has no members. Nobody reads for billing, and its lag is 30."},
		{"one member of two is behind", func(_ *cluster, g *group) {
			g.Members, g.Progress[1].Owner = append(g.Members, diagnosis.Member{ID: "b-1", Name: "b"}), 1
			wait(g, 130_000)
		}, wrong, "billing is behind: records wait for long in orders-0. The lag there is 30. These records wait for a."},
		{"most of the lag is in a partition without a commit", func(_ *cluster, g *group) {
			wait(g, 130_000)
			g.Progress[1].Committed, g.Progress[1].End = -1, 1200
		}, wrong, "billing is behind: records wait for long in orders-0. The lag there is 30. In all partitions together it is 1230."},
		{"retention passes the committed offset", func(_ *cluster, g *group) { wait(g, 20_000); g.Progress[0].Start = 65 }, wrong,
			"billing is losing records: they are deleted before it reads them. Retention or an admin has deleted 15 records that billing still had to read."},
		{"two groups with similar names", func(c *cluster, g *group) {
			other := *g
			other.Name = "biling"
			c.Groups = append(c.Groups, other)
		}, well, "The groups biling and billing have almost the same name, and read the same topic. Each of the two groups gets every record."},
		{"an empty topic beside an unrelated topic", func(c *cluster, _ *group) {
			c.Topics = []diagnosis.Topic{{Name: "orders", Partitions: 2, Empty: true}, {Name: "orders-2", Partitions: 1, LastWrite: now}}
		}, well, ""},
		{"a late group leader", func(_ *cluster, g *group) { g.Phase, g.Cooperative, g.Members[0].Late = diagnosis.Syncing, true, true }, wrong,
			"billing cannot finish its rebalance: a, the group leader, has not assigned the partitions yet."},
		{"no heartbeat", func(_ *cluster, g *group) {
			g.Members[0].State, g.Members[0].Session = diagnosis.MemberUnheard, now+5000
			wait(g, 130_000)
		}, wrong,
			"No heartbeat comes from a. Nobody in billing reads orders-0, orders-1."},
		{"no coordinator", func(c *cluster, g *group) {
			c.Brokers = append(c.Brokers, diagnosis.Broker{ID: 4, State: diagnosis.BrokerDown})
			c.Partitions = append(c.Partitions, diagnosis.Partition{TopicPartition: protocol.TopicPartition{Topic: protocol.OffsetsTopic}, Leader: -1, Replicas: []diagnosis.Replica{{Broker: 4, Awaited: true}}})
			g.Members[0].State = diagnosis.MemberUnheard
			wait(g, 130_000)
		}, wrong, "Broker 4 is down. billing cannot commit or rebalance: its group coordinator is not available."},
	} {
		c := healthy()
		test.change(c, &c.Groups[0])
		report := diagnosis.Diagnose(c)
		if got := strings.TrimSpace(describe(report.Causes)); got != test.want || report.Verdict != test.verdict {
			t.Errorf("%s: got verdict %s and causes\n%s\nwant verdict %s and causes\n%s", test.name, report.Verdict, got, test.verdict, test.want)
		}
	}
}

// TestAffectedProducers checks which producers a broker fault affects. min.insync.replicas and the wait for followers
// apply only to acks=all, but every producer needs a partition leader.
func TestAffectedProducers(t *testing.T) {
	for _, test := range []struct {
		name   string
		change func(c *diagnosis.Cluster)
		want   string
	}{
		{"too few replicas in sync", func(c *diagnosis.Cluster) {
			c.Brokers[2].State = diagnosis.BrokerDown
			for i := range c.Partitions {
				c.Partitions[i].MinISR, c.Partitions[i].Replicas[2].InSync = 3, false
			}
		}, "acks-all"},
		{"a frozen follower", func(c *diagnosis.Cluster) { c.Brokers[2].State = diagnosis.BrokerFrozen }, "acks-all"},
		{"no leader", func(c *diagnosis.Cluster) { c.Partitions[0].Leader = -1 }, "acks-all acks-1"},
	} {
		c := healthy()
		c.Producers = []diagnosis.Producer{{Name: "acks-all", Topic: "orders", Running: true, AcksAll: true}, {Name: "acks-1", Topic: "orders", Running: true}}
		test.change(c)
		if causes := diagnosis.Diagnose(c).Causes; len(causes) != 1 || strings.Join(causes[0].Producers, " ") != test.want {
			t.Errorf("%s: got the causes %+v, want one that affects the producers %q", test.name, causes, test.want)
		}
	}
}

func TestAreSimilar(t *testing.T) {
	for want, pairs := range map[bool]string{
		true: "orders order, orders ordres, orders Orders, orders oders, orders prders, orders orderz, billing biling, user-events user_events, " +
			"user-events userevents, shop.orders.v1 shop.order.v1",
		false: "orders orders, orders rides, orders-1 orders-2, orders orders2, orders-eu orders-es, groupA groupB, group-a group-b, g1 g2, ta tb, " +
			"orders orders-dead, orders odrers2, topic0 topic1, app-10 app-01, a ab",
	} {
		for pair := range strings.SplitSeq(pairs, ", ") {
			if a, b, _ := strings.Cut(pair, " "); diagnosis.AreSimilar(a, b) != want || diagnosis.AreSimilar(b, a) != want {
				t.Errorf("AreSimilar(%q, %q) is not %t in both orders", a, b, want)
			}
		}
	}
}
