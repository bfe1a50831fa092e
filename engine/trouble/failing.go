package trouble

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// failing finds records that hold everybody up behind them: a consumer of ours goes back to them again
// and again. Once is no trouble yet.
func (f *Finder) failing(g *engine.GroupView, parts []part) {
	if g.Kind == protocol.GroupShare {
		return // others go on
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

// firstFailed is when a record was tried first.
func (f *Finder) firstFailed(group string, id protocol.TopicID, p protocol.Partition, o protocol.Offset) protocol.Time {
	for _, h := range f.w.Happenings() {
		if h.What == sim.ByClient && h.Fact == client.FactFailed && h.Group == group && h.Event.Topic == id && h.Event.Partition == p && h.Event.Offset == o {
			return h.Event.At
		}
	}
	return f.w.Now()
}
