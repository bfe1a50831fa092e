package trouble

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// checkFailingRecords finds records that block a partition because a simulated consumer keeps retrying them. A
// single failed attempt is not reported.
func (f *Finder) checkFailingRecords(g *engine.GroupView, parts []part) {
	if g.Kind == protocol.GroupShare {
		return // a failing record does not block a share group
	}
	for _, p := range parts {
		c := f.w.MemberConsumer(f.members[p.owner].ID)
		topic, _ := f.w.Engine().Topic(p.at.Topic)
		for _, o := range f.w.Failures(g.Name, topic.ID, p.at.Partition) {
			if c == nil || o.Times < 2 || o.Remedy != client.RemedyRetry {
				continue
			}
			f.add(Trouble{Kind: Stuck, Since: f.firstFailed(g.Name, topic.ID, p.at.Partition, o.Offset),
				Why:  "record " + p.at.String() + " " + itoa(int64(o.Offset)),
				Text: sim.Say("{0} is stuck at offset {1} of {2}: {3} fails there.", g.Name, itoa(int64(o.Offset)), p.at.String(), c.Name),
				Ends: sim.Say("It ends when {0} can process that record, or puts it aside.", c.Name)})
		}
	}
}

// firstFailed returns the time when the group first failed to process a record, or the current time if that is
// unknown.
func (f *Finder) firstFailed(group string, id protocol.TopicID, p protocol.Partition, o protocol.Offset) protocol.Time {
	for _, h := range f.w.Happenings() {
		if h.What == sim.ByClient && h.Fact == client.FactFailed && h.Group == group && h.Event.Topic == id && h.Event.Partition == p && h.Event.Offset == o {
			return h.Event.At
		}
	}
	return f.w.Now()
}
