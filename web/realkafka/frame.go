package realkafka

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/sim/rebalance"
)

// maxDrawnPartitions limits a frame, because an operator can give the topic any number of partitions.
const maxDrawnPartitions = 1000

// draw returns the frame for a viewer, with the Topic view. The caller holds mu.
func (r *Room) draw(v stage.View) *frame.Frame {
	f := r.buildFrame(int64(v.Cells()))
	if v.Width > 0 {
		// Tabs can join, and no script line reaches them.
		stage.Layout(stage.Source{Frame: f, History: r.historyOf, Polled: true, HasTab: func(string) bool { return false }}, v)
	}
	return f
}

func (r *Room) historyOf(string) *rebalance.History { return &r.history.History }

// buildFrame returns the frame of the latest snapshot, with at most the given number of cells in each log. The caller
// holds mu.
func (r *Room) buildFrame(cells int64) *frame.Frame {
	s := r.latest.Load()
	f := &frame.Frame{Room: Code, Live: true, Speed: 1000, Time: s.at.UnixMilli(), Trouble: r.trouble, Partitions: int32(len(s.partitions)),
		Viewers: int32(len(r.sessions) - r.seatCount()), Notes: r.history.notes, LastNote: r.history.lastNote}
	f.Headline.Text = texts.Say("The group {0} reads the topic {1} in a real Kafka cluster.", r.config.Group, r.config.Topic)
	for _, b := range s.brokers {
		f.Brokers = append(f.Brokers, frame.Broker{ID: b.NodeID, Up: true, Rack: stringOrEmpty(b.Rack)})
	}
	topic := frame.Topic{Name: r.config.Topic, Partitions: f.Partitions, InView: true}
	for i := range min(len(s.partitions), maxDrawnPartitions) {
		p := &s.partitions[i]
		f.Logs = append(f.Logs, r.logOf(p, cells))
		topic.Records += p.end - p.start
		topic.Replicas = int32(len(p.Replicas))
	}
	f.Topics = []frame.Topic{topic}
	addGroup(f, s)
	f.Fit(0)
	f.SanitizeNames()
	f.AddColors(r.historyOf)
	return f
}

// logOf converts a partition. A client sees only the high watermark, so that is also the end of the log.
func (r *Room) logOf(p *partition, cells int64) frame.Log {
	log := frame.Log{Partition: uint16(p.Partition), Leader: p.Leader, LeaderEpoch: p.LeaderEpoch, Led: unknown,
		LogStart: p.start, HW: p.end, LSO: p.end, LEO: p.end, First: max(p.start, p.end-cells)}
	log.Cells = r.tail.cells(p.Partition, log.First, log.LEO)
	for _, id := range p.Replicas {
		replica := frame.Replica{Broker: id, LEO: unknown, InSync: slices.Contains(p.ISR, id), Diverged: unknown}
		switch {
		case id == p.Leader:
			replica.State, replica.LEO = frame.ReplicaLeads, p.end
		case slices.Contains(p.OfflineReplicas, id):
			replica.State = frame.ReplicaOffline
		case !replica.InSync:
			replica.State = frame.ReplicaCatchesUp
		}
		log.Replicas = append(log.Replicas, replica)
	}
	return log
}

// addGroup adds the group and its offsets to a frame that has the logs.
func addGroup(f *frame.Frame, s *snapshot) {
	g := frame.Group{Name: s.group.name, Kind: s.group.kind, State: s.group.state, Generation: s.group.epoch, Protocol: s.group.assignor}
	for i, name := range s.group.memberNames() {
		m := &s.group.members[i]
		member := frame.Member{Name: name, ID: m.id, Instance: m.instance, Epoch: m.epoch, Kind: frame.MemberForeign, State: frame.MemberIdle}
		if m.isTab() {
			member.Kind = frame.MemberTab
			f.Tabs++
		}
		if s.group.kind == frame.KindClassic && s.group.isRebalancing() {
			member.State, member.Status = frame.MemberJoining, texts.Say("in a rebalance")
		}
		g.Members = append(g.Members, member)
	}
	for i, owner := range s.owners(f.Topics[0].Name)[:len(f.Logs)] {
		p := &s.partitions[i]
		mark := frame.Mark{Log: uint16(i), Member: int32(owner), Committed: p.committed, Reached: p.committed, Position: unknown, Processed: unknown,
			Lag: max(0, p.end-max(p.committed, p.start))}
		f.Marks = append(f.Marks, mark)
		g.Lag += mark.Lag
		if owner != unknown {
			member := &g.Members[owner]
			member.Chips = append(member.Chips, frame.Chip{Partition: uint16(i)})
			member.Lag += mark.Lag
			if member.State == frame.MemberIdle {
				member.State = frame.MemberActive
			}
		}
	}
	f.Groups = []frame.Group{g}
}
