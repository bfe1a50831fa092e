package script

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

var clusterShows = []verb{
	{words: "show brokers", run: showBrokers, equivalent: equivalent{text: "kafka-broker-api-versions" + server}},
	{words: "show replicas", form: "t", run: showReplicas,
		equivalent: equivalent{text: "kafka-topics" + server + " --describe --topic @2"}},
	{words: "show transactions", run: showTransactions, equivalent: equivalent{text: "kafka-transactions" + server + " list"}},
	{words: "show record", form: "po", run: showRecord, equivalent: equivalent{write: func(l *Line) string {
		return sameRecords(l) + " --max-messages 1 --property print.timestamp=true --property print.headers=true"
	}}},
	{words: "show ledger", run: showLedger},
	{words: "show links", run: showLinks},
	{words: "show broker", form: "b", run: showBroker,
		equivalent: equivalent{text: "kafka-configs" + server + " --describe --all --entity-type brokers --entity-name @2"}},
	{words: "show acls", run: showACLs, equivalent: equivalent{text: "kafka-acls" + server + " --list"}},
	{words: "show quotas", run: showQuotas, equivalent: equivalent{text: "kafka-configs" + server + " --describe --entity-type clients"}},
	{words: "show share", form: "g", run: showShare, equivalent: equivalent{text: "kafka-share-groups" + server + " --describe --group @2"}},
}

func showBrokers(r *Runner, _ *args) {
	r.titles("broker", "rack", "state", "role")
	for _, b := range r.World.Engine().Brokers(nil) {
		role := "-"
		switch {
		case b.Controller:
			role = "controller"
		case b.Fenced:
			role = "fenced"
		}
		r.row(brokerText(b.ID), or(b.Rack, "-"), condition(&b), role)
	}
	r.table(4)
	if q := r.World.Engine().Quorum(); q.Voters[0].ID < protocol.FirstBroker {
		r.Print(texts.Say("The controllers run on machines of their own. Use: {0}", "kafka-metadata-quorum describe --status"))
	}
}

// condition returns a broker's state as text, followed by its faults (slow, disk full).
func condition(b *cluster.BrokerView) string {
	text := brokerStates[b.State]
	if b.SlowMs > 0 {
		text += ", " + itoa(b.SlowMs) + " ms slower"
	}
	if b.DiskFull {
		text += ", disk full"
	}
	return text
}

// showReplicas prints one row for each replica of a topic. In each partition, the preferred leader comes first.
func showReplicas(r *Runner, a *args) {
	r.titles("partition", "broker", "state", "in sync", "start", "end", "high watermark", "diverges at")
	for p := range protocol.Partition(a.topic.Partitions) {
		list := r.World.Engine().Replicas(a.topic.ID, p, nil)
		for i := range list {
			v := &list[i]
			r.row(protocol.TopicPartition{Topic: a.topic.Name, Partition: p}.String(), brokerText(v.Broker), replicaState(v), inSyncText(v),
				offset(v.LogStart), offset(v.LEO), offset(v.HW), offset(v.Diverged))
		}
	}
	r.table(8)
}

func showTransactions(r *Runner, _ *args) {
	r.titles("transactional id", "state", "producer id", "epoch", "partitions")
	r.World.Engine().Transactions(func(v cluster.TransactionView) bool {
		r.row(v.TransactionalID, v.State.String(), itoa(v.ProducerID), itoa(int64(v.Epoch)), itoa(int64(len(v.Partitions))))
		return true
	})
	r.table(5)
}

// showRecord prints one record in full, with its producer, its replication state and how often each group
// processed it.
func showRecord(r *Runner, a *args) {
	found, by := false, texts.Say("from outside")
	r.visitRecords(a.at.id, a.at.Partition, a.offset, func(o protocol.Offset, at int64, rec *batch.Record) bool {
		if o == a.offset {
			found = true
			r.Print(texts.Say("key: {0}", fullText(rec.Key)))
			r.Print(texts.Say("value: {0}", fullText(rec.Value)))
			r.Print(texts.Say("timestamp: {0}", itoa(at)))
			var h batch.RecordHeader
			for it := rec.Headers(); it.Next(&h); {
				if string(h.Key) == client.HeaderTopic {
					by = texts.Say("a broker") // this header marks a dead letter; a simulated consumer can write it too
				}
				r.Print(texts.Say("header {0}: {1}", whole(string(h.Key)), fullText(h.Value)))
			}
		}
		return false
	})
	if !found {
		r.Fail(texts.Say("Offset {0} has no readable record. The record was compacted away, is a transaction marker, or is not readable yet.", itoa(int64(a.offset))))
		return
	}
	if c, ok := r.World.Ledger.Delivery(a.at.id, a.at.Partition, a.offset); ok {
		r.Print(texts.Say("producer: {0}, acknowledged: {1}, replicated: {2}, aborted: {3}, a copy: {4}, late: {5}",
			or(c.Producer, by), boolText(c.Acked), boolText(c.Replicated), boolText(c.Aborted), boolText(c.Copy), boolText(c.Late)))
	}
	r.World.Engine().Groups(func(g group.View) bool {
		n := r.World.Ledger.Processed(g.Name, a.at.id, a.at.Partition, a.offset)
		if r.World.Ledger.WhyProcessedUnknown(g.Name, a.at.id, a.at.Partition, a.offset) != "" {
			r.Print(texts.Say("processed in {0}: {1} or more", whole(g.Name), itoa(int64(n))))
		} else if n > 0 {
			r.Print(texts.Say("processed in {0}: {1}", whole(g.Name), itoa(int64(n))))
		}
		return true
	})
}

// fullText returns a record's key or value as a translatable phrase, without shortening it. It returns "null" for
// nil.
func fullText(b []byte) string {
	if b == nil {
		return "null"
	}
	return whole(string([]rune(string(b))))
}

func showLedger(r *Runner, _ *args) {
	t := r.ledgerText
	r.Print(texts.Say("sent {0}, acknowledged {1}, given up {2}, in logs {3}", t("sent"), t("acked"), t("failed"), t("appended")))
	r.Print(texts.Say("lost {0}, skipped {1}, duplicated {2}, out of order {3}", t("lost"), t("skipped"), t("duplicated"), t("disordered")))
	doubts := r.World.Ledger.Uncertainty()
	for _, sentence := range doubts.Sentences() {
		r.Print(sentence)
	}
	for _, u := range r.World.Ledger.Unsent() {
		r.Print(u.Sentence())
	}
	list := r.World.Ledger.Violations()
	if len(list) == 0 {
		return
	}
	r.titles("time", "verdict", "records", "partition", "offset", "client", "group", "permitted by")
	for i := range list {
		b := &list[i]
		by := or(b.Setting, "nothing")
		if b.Verdict == ledger.Skipped && b.Client == "" {
			by = "somebody" // a user or tool moved the committed offset
		} else if b.Group != "" && b.Setting == "" {
			by = "unknown" // the settings of tabs and real Kafka clients are not known
		}
		r.row(seconds(b.At), b.Verdict.String(), itoa(b.Remaining()), r.World.Ledger.PlaceOf(b),
			offset(b.Offset), or(b.Client, "-"), or(b.Group, "-"), by)
	}
	r.table(8)
}

func showLinks(r *Runner, _ *args) {
	r.titles("client", "broker", "requests", "replies", "drop", "duplicate", "reorder", "delay", "jitter")
	list := r.World.FaultsNow()
	for _, f := range list {
		if f.Chosen.Times > 0 {
			continue
		}
		broker := allBrokers
		if f.Broker != 0 {
			broker = brokerText(f.Broker)
		}
		r.row(f.Client, broker, cutText(f.Cut[sim.Out]), cutText(f.Cut[sim.In]), bothWays(&f, func(f *sim.Faults) string { return percentText(f.Drop) }),
			bothWays(&f, func(f *sim.Faults) string { return percentText(f.Duplicate) }), bothWays(&f, func(f *sim.Faults) string { return percentText(f.Reorder) }),
			bothWays(&f, func(f *sim.Faults) string { return percentText(f.Delay) }), bothWays(&f, func(f *sim.Faults) string { return itoa(f.JitterMs) + "ms" }))
	}
	if len(r.cells) > 9 {
		r.table(9)
	}
	r.cells = r.cells[:0]
	for _, f := range list {
		if k := &f.Chosen; k.Times > 0 {
			r.Print(requestFaultLine(f.Client, k))
		}
	}
	for _, b := range r.World.Engine().Brokers(nil) {
		for _, to := range b.Cut {
			r.Print(texts.Say("nothing gets from {0} to {1}", brokerText(b.ID), brokerText(to)))
		}
	}
}

// bothWays formats the amount of a link fault as "requests/responses", or as one value if both directions are
// equal.
func bothWays(f *sim.Fault, much func(f *sim.Faults) string) string {
	out, in := much(&f.Faults[sim.Out]), much(&f.Faults[sim.In])
	if out == in {
		return out
	}
	return out + "/" + in
}

// requestFaultLine returns the script line that would set the fault k. In that line, times= is the number of
// requests that the fault will still affect.
func requestFaultLine(client string, k *sim.RequestFault) string {
	line := "link drop " + client
	if k.DelayMs > 0 {
		line = "link delay " + client
	}
	if k.Broker != 0 {
		line += " " + brokerText(k.Broker)
	}
	line += " " + k.Request
	if k.DelayMs > 0 {
		line += " by=" + itoa(k.DelayMs) + "ms"
	}
	if k.Answer {
		line += " direction=in"
	}
	return line + " times=" + itoa(k.Times)
}

func cutText(cut bool) string {
	if cut {
		return "cut"
	}
	return "whole"
}

// percentText formats thousandths as a percentage.
func percentText(n int64) string {
	if n%10 == 0 {
		return itoa(n/10) + "%"
	}
	return itoa(n/10) + "." + itoa(n%10) + "%"
}

// showBroker prints the settings of a broker that differ from Kafka's defaults.
func showBroker(r *Runner, a *args) {
	r.failWithCode(r.World.Call(&protocol.DescribeBrokerConfigs{Broker: a.broker}, func(reply *protocol.Reply) {
		body, ok := reply.Body.(*protocol.DescribeConfigsReply)
		if !ok {
			return
		}
		said := false
		for _, c := range body.Entries {
			if !c.Default {
				r.Print(c.Name + "=" + c.Value)
				said = true
			}
		}
		if !said {
			r.Print(texts.Say("all of its settings are Kafka's defaults"))
		}
	}), texts.Say("That broker does not exist. Use: show brokers"))
}

func showACLs(r *Runner, _ *args) {
	r.titles("principal", "permission", "operation", "resource", "name", "pattern")
	r.World.Call(&protocol.DescribeACLs{}, func(reply *protocol.Reply) {
		if body, ok := reply.Body.(*protocol.DescribeACLsReply); ok {
			for _, c := range body.Rules {
				r.row(c.Principal, c.Permission, c.Operation, c.Resource, c.Name, c.Pattern)
			}
		}
	})
	r.table(6)
}

func showQuotas(r *Runner, _ *args) {
	r.titles("user", "client", "quota", "value")
	r.World.Call(&protocol.DescribeQuotas{}, func(reply *protocol.Reply) {
		if body, ok := reply.Body.(*protocol.DescribeQuotasReply); ok {
			for _, q := range body.Entries {
				r.row(or(q.User, "-"), or(q.ClientID, "-"), q.Key, protocol.QuotaText(q.Value, q.Millionths))
			}
		}
	})
	r.table(4)
}

var shareStates = [...]string{group.ShareAvailable: "available", group.ShareAcquired: "acquired",
	group.ShareAcknowledged: "acknowledged", group.ShareArchiving: "archiving", group.ShareArchived: "archived"}

// showShare prints the in-flight records of a share group.
func showShare(r *Runner, a *args) {
	r.titles("partition", "records", "state", "deliveries", "member")
	for _, v := range r.World.Engine().SharePartitions(a.group.ID, nil) {
		at := protocol.TopicPartition{Topic: r.World.Engine().TopicName(v.Topic), Partition: v.Partition}.String()
		r.row(at, "from "+offset(v.Start), "start", "-", "-")
		for _, run := range v.Runs {
			who := "-"
			if run.Member != 0 {
				who = r.World.Ledger.MemberName(run.Member)
			}
			r.row(at, offset(run.First)+" to "+offset(run.End-1), shareStates[run.State], itoa(int64(run.Deliveries)), who)
		}
	}
	r.table(5)
}
