package frame

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

func (b *Builder) buildBrokers(f *Frame) {
	f.Brokers = f.Brokers[:0]
	b.brokers = b.world.Engine().Brokers(b.brokers[:0])
	most := 1 // if one broker is cut off from several others, these are not cut off themselves
	for i := range b.brokers {
		most = max(most, len(b.brokers[i].Cut))
	}
	for i := range b.brokers {
		v := &b.brokers[i]
		f.Brokers = append(f.Brokers, Broker{ID: v.ID, Up: v.State != cluster.BrokerDown, Cut: len(v.Cut) == most || b.world.IsCutFromClient(v.ID),
			State: v.State, Fenced: v.Fenced, Controller: v.Controller, Rack: v.Rack, SlowMs: int32(v.SlowMs), DiskFull: v.DiskFull})
	}
}

// buildReplicas adds the replicas of a partition.
func (b *Builder) buildReplicas(s *Log, id protocol.TopicID, p protocol.Partition) {
	b.replicas = b.world.Engine().Replicas(id, p, b.replicas[:0])
	for i := range b.replicas {
		v := &b.replicas[i]
		r := Replica{Broker: v.Broker, LEO: int64(v.LEO), LogStart: int64(v.LogStart), InSync: v.InSync, Diverged: int64(v.Diverged)}
		if v.Diverged >= 0 {
			r.Own = b.divergedCells(id, p, v)
		}
		switch {
		case !v.Online:
			r.State = ReplicaOffline
		case v.Leader:
			r.State = ReplicaLeads
		case v.Adding:
			r.State = ReplicaAdded
		case v.Removing:
			r.State = ReplicaRemoved
		case !v.InSync:
			r.State = ReplicaCatchesUp
		}
		s.Replicas = append(s.Replicas, r)
	}
}

// addReplicaFlights adds the records that are in flight from partition leaders to followers.
func (b *Builder) addReplicaFlights(f *Frame) {
	for i := range f.Logs {
		s := &f.Logs[i]
		b.replicas = b.world.Engine().Replicas(b.topicAt[s.Topic], protocol.Partition(s.Partition), b.replicas[:0])
		for j := range b.replicas {
			v := &b.replicas[j]
			if v.Coming == 0 || v.Due <= v.Sent || len(f.Flights) >= maxFlights {
				continue
			}
			progress := int64(b.world.Now()-v.Sent) * 65535 / int64(v.Due-v.Sent)
			fl := Flight{Kind: FlightReplica, Producer: 65535, Log: uint16(i), Progress: uint16(max(0, min(progress, 65535))),
				Records: uint16(min(v.Coming, 65535)), Broker: v.From, To: v.Broker, Lasts: uint32(v.Due - v.Sent)}
			if at := int64(v.LEO) - s.First; at >= 0 && at < int64(len(s.Cells)) {
				fl.Cell = s.Cells[at]
			}
			f.Flights = append(f.Flights, fl)
		}
	}
}

// formerLeader returns the previous leader of a partition if the leader changed within the last formerMs, and -1
// otherwise.
func (b *Builder) formerLeader(id protocol.TopicID, p protocol.Partition) int32 {
	list := b.world.History.Entries
	for i := len(list) - 1; i >= 0 && b.world.Now()-list[i].Event.At <= formerMs; i-- {
		if ev := &list[i].Event; list[i].What == history.ByCluster && ev.Kind == protocol.KindLeaderChanged && ev.Topic == id && ev.Partition == p {
			return int32(ev.Offset)
		}
	}
	return -1
}

// addRanges adds a partition's open transactions, aborted transactions and lost records to s.Ranges.
func (b *Builder) addRanges(s *Log, id protocol.TopicID, p protocol.Partition) {
	e := b.world.Engine()
	for _, t := range e.OpenTransactions(id, p) {
		s.Ranges = append(s.Ranges, Range{Kind: RangeOpen, First: int64(t.First), End: s.LEO, Member: -1})
	}
	for _, t := range e.AbortedTransactions(id, p, protocol.Offset(s.First), protocol.Offset(s.LEO)) {
		s.Ranges = append(s.Ranges, Range{Kind: RangeAborted, First: int64(t.First), End: int64(t.Marker), Member: -1})
	}
	for _, l := range b.world.Ledger.Violations() {
		if l.Verdict == ledger.Lost && l.Group == "" && l.Topic == id && l.Partition == p && int64(l.Offset) >= s.First {
			s.Ranges = append(s.Ranges, Range{Kind: RangeLost, First: int64(l.Offset), End: int64(l.Offset) + l.Records, Member: -1})
		}
	}
}

// buildShares adds ranges for the in-flight records of share groups.
func (b *Builder) buildShares(f *Frame) {
	for gi := range f.Groups {
		if f.Groups[gi].Kind != KindShare {
			continue
		}
		for _, v := range b.world.Engine().SharePartitions(b.groupAt[gi], nil) {
			for ti, id := range b.topicAt {
				i := -1
				if id == v.Topic {
					i = b.logIndex(f, ti, v.Partition)
				}
				if i < 0 {
					continue
				}
				s := &f.Logs[i]
				for _, run := range v.Runs {
					r := Range{Kind: RangeAvailable, First: int64(run.First), End: int64(run.End), Group: uint16(gi), Member: -1,
						Count: int32(run.Deliveries)}
					switch run.State {
					case group.ShareAcquired:
						r.Kind = RangeAcquired
						name := b.world.Ledger.MemberName(run.Member)
						for mi := range f.Groups[gi].Members {
							if f.Groups[gi].Members[mi].Name == name {
								r.Member = int32(mi)
							}
						}
					case group.ShareAcknowledged:
						r.Kind = RangeAcknowledged
					case group.ShareArchiving:
						r.Kind = RangeArchiving
					case group.ShareArchived:
						r.Kind = RangeArchived
					}
					s.Ranges = append(s.Ranges, r)
				}
			}
		}
	}
}

func (b *Builder) buildLedger(f *Frame) {
	t, d := b.world.Ledger.Totals(), b.world.Ledger.Uncertainty()
	t.Skipped -= b.world.Ledger.HarmlessSkips() // the page shows skipped records as harm
	f.Ledger = Ledger{Sent: t.Sent, Acked: t.Acked, Failed: t.Failed,
		Lost: t.Lost, Skipped: t.Skipped, Duplicated: t.Duplicated, Disordered: t.Disordered, Alarms: f.Ledger.Alarms[:0],
		Clean: ledger.Clean(&t, &d), Doubts: d.Sentences()}
	for i := range b.cluster.Groups {
		if g := &b.cluster.Groups[i]; g.DeletedUnowned() > 0 && len(f.Ledger.Doubts) < MaxNotes {
			f.Ledger.Clean = false
			f.Ledger.Doubts = append(f.Ledger.Doubts, texts.Say("{0} had not read {1} when they were deleted. The ledger counts them when the group reads on.",
				g.Name, texts.Count(g.DeletedUnowned(), "{0} record", "{0} records")))
		}
	}
	for _, u := range b.world.Ledger.Unsent() {
		if f.Ledger.Clean = false; len(f.Ledger.Doubts) < MaxNotes {
			f.Ledger.Doubts = append(f.Ledger.Doubts, u.Sentence())
		}
	}
	list := b.world.Ledger.Violations()
	for _, a := range list[max(0, len(list)-MaxNotes):] {
		if a.Harmless {
			continue
		}
		f.Ledger.Alarms = append(f.Ledger.Alarms, Alarm{At: int64(a.At), Verdict: a.Verdict.String(), Client: a.Client, Group: a.Group,
			Partition: b.world.Ledger.PlaceOf(&a), Offset: int64(a.Offset), Records: a.Remaining(), Setting: a.Setting})
	}
}

// addTally adds a group's counts of duplicated, lost and reordered records to the frame.
func (b *Builder) addTally(g *Group) {
	t := b.world.Ledger.Tally(g.Name)
	g.Duplicates, g.Lost, g.Disorder, g.Effects, g.Repeats = t.Duplicates, t.Lost, t.KeyDisorder, t.Effects, t.Repeats
}

// addReconciliation sets the epoch of a member of a consumer or share group. It also lists the partitions that the
// member must revoke and the partitions that it is waiting for.
func (b *Builder) addReconciliation(m *Member, mv *group.MemberView) {
	m.Epoch = mv.Epoch
	m.Revoking = b.appendChips(m.Revoking, mv.Revoking, nil)
	m.Awaiting = b.appendChips(m.Awaiting, mv.Target, m.Chips)
}

// appendChips appends a partition label (chip) to dst for each partition in list. It skips the partitions in the
// parameter without.
func (b *Builder) appendChips(dst []Chip, list []protocol.OwnedTopic, without []Chip) []Chip {
	for _, t := range list {
		for i, id := range b.topicAt {
			if id != t.Topic {
				continue
			}
			for _, p := range t.Partitions {
				chip, has := Chip{Topic: uint16(i), Partition: uint16(p)}, false
				for _, c := range without {
					has = has || c.Topic == chip.Topic && c.Partition == chip.Partition
				}
				if !has {
					dst = append(dst, chip)
				}
			}
		}
	}
	return dst
}

// countUncommitted returns the number of records that a consumer has processed but not committed.
func countUncommitted(v *client.ConsumerView) (n int64) {
	for i := range v.Partitions {
		if p := &v.Partitions[i]; p.Committed >= 0 {
			n += max(0, int64(p.Processed-p.Committed))
		}
	}
	return n
}
