package wait

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Reader is a simulated consumer, a tab or a real client. It is valid until the world changes.
type Reader struct {
	Name string

	*Finder
	group  group.View        // has only a name if the coordinator does not know the group
	member *group.MemberView // nil if the reader is not in the group now
	sim    *sim.Consumer     // nil for a tab or a real client; cfg and view are empty then
	cfg    client.ConsumerConfig
	view   client.ConsumerView
	owns   []protocol.TopicPartition
	owned  map[protocol.TopicPartition]bool // see isOwner
}

// isOwner reports whether a reader owns a partition. It uses a set, because callers ask for each of 10,000 partitions.
func (r *Reader) isOwner(tp protocol.TopicPartition) bool {
	if r.owned == nil {
		r.owned = make(map[protocol.TopicPartition]bool, len(r.owns))
		for _, own := range r.owns {
			r.owned[own] = true
		}
	}
	return r.owned[tp]
}

// maxExamined limits the partitions of one reader that an answer examines. Each costs a walk over the reader's fetch,
// and a terminal asks in every frame.
const maxExamined = 64

// examined returns the reader's partitions. If they are too many, those with uncommitted records come first.
func (r *Reader) examined() []protocol.TopicPartition {
	if len(r.owns) <= maxExamined {
		return r.owns
	}
	var behind, others []protocol.TopicPartition
	for _, tp := range r.owns {
		if at := r.Place(tp.Topic, tp.Partition); at.LogEnd > max(0, r.committed(r.group.ID, at)) {
			behind = append(behind, tp)
		} else {
			others = append(others, tp)
		}
	}
	return append(behind, others...)[:maxExamined]
}

// Readers returns the members of a group, and then its simulated consumers that are not members now.
func (f *Finder) Readers(name string) (list []*Reader) {
	g, _ := f.World.Engine().Group(name)
	g.Name = name
	members := f.World.Engine().Members(g.ID, nil)
	for i := range members {
		m := &members[i]
		r := &Reader{Name: f.World.Ledger.MemberName(m.ID), Finder: f, group: g, member: m}
		if c := f.World.MemberConsumer(m.ID); c != nil && !f.World.Ledger.Outlived(m.ID) {
			r.observe(c)
		}
		for _, t := range f.World.Ledger.Assigned(m.Assignment) {
			for _, p := range t.Partitions {
				r.owns = append(r.owns, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
			}
		}
		list = append(list, r)
	}
	for _, c := range f.World.Consumers() {
		if c.Group == name && !lists.Has(list, func(r *Reader) bool { return r.sim == c }) {
			r := &Reader{Name: c.Name, Finder: f, group: g}
			if r.observe(c); !c.HasEnded() {
				r.owns = r.cfg.Assigned
			}
			list = append(list, r)
		}
	}
	return list
}

// RunningReaders is like Readers, but leaves out the simulated consumers that have ended and are no members any more.
func (f *Finder) RunningReaders(name string) []*Reader {
	return lists.RemoveFunc(f.Readers(name), func(r *Reader) bool { return r.member == nil && r.sim.HasEnded() })
}

// Reader returns the reader with a name, or nil. A restarted consumer comes before the member of its old process.
func (f *Finder) Reader(group, name string) (found *Reader) {
	for _, r := range f.Readers(group) {
		if r.Name == name && (found == nil || r.sim != nil) {
			found = r
		}
	}
	return found
}

// Groups returns the names of the groups that read a topic, or have committed offsets in it.
func (f *Finder) Groups(topic string) (names []string) {
	e := f.World.Engine()
	e.Groups(func(g group.View) bool {
		if lists.Has(e.Offsets(g.ID, nil), func(o protocol.FetchedOffset) bool { return o.Topic == topic }) ||
			lists.Has(f.Readers(g.Name), func(r *Reader) bool { return r.subscribes(topic) }) {
			names = append(names, g.Name)
		}
		return true
	})
	for _, c := range f.World.Consumers() {
		if cfg := c.Config(); !c.HasEnded() && (cfg.Subscribes(topic) || slices.Contains(cfg.Topics, topic)) && !slices.Contains(names, c.Group) {
			names = append(names, c.Group)
		}
	}
	return names
}

func (r *Reader) observe(c *sim.Consumer) {
	r.sim, r.cfg, r.view = c, c.ProcessConfig(), c.View()
	r.view.Partitions = slices.Clone(r.view.Partitions)
}

// sign names the reader as the owner of a reason's settings.
func (r *Reader) sign(reason Reason) Reason {
	reason.Consumer, reason.Group = r.sim, r.group.Name
	return reason
}

func (r *Reader) isShared() bool { return r.cfg.Share || r.group.Kind == protocol.GroupShare }

// topics returns the subscribed topics. With a pattern, they are the existing topics that match.
func (r *Reader) topics() (names []string) {
	switch {
	case r.sim == nil:
		names = slices.Clone(r.World.Engine().SubscribedTopics(r.group.ID, r.member.Name))
		for _, tp := range r.owns { // a subscription of KIP-848 can be a pattern
			names = append(names, tp.Topic)
		}
		return lists.SortUnique(names)
	case r.cfg.Pattern == "":
		return r.cfg.Topics
	}
	r.World.Engine().Topics(func(t cluster.TopicView) bool {
		if !t.Internal && r.cfg.Subscribes(t.Name) {
			names = append(names, t.Name)
		}
		return true
	})
	return names
}

func (r *Reader) subscribes(topic string) bool { return slices.Contains(r.topics(), topic) }

// progress is what is known about a reader in one partition.
type progress struct {
	Place
	position      protocol.Offset // the next offset that the reader gets; -1 if unknown
	processed     protocol.Offset // for a simulated consumer: the offset after its last processed record
	committed     protocol.Offset // the group's committed offset; -1 if none
	isPaused      bool
	readCommitted bool
	fetch         *cluster.WaitingFetch // nil if no fetch of the reader is known to wait at a broker
}

func (r *Reader) progressIn(at Place) progress {
	e := r.World.Engine()
	p := progress{Place: at, position: -1, committed: r.committed(r.group.ID, at), readCommitted: r.cfg.ReadCommitted}
	if fetches := e.WaitingFetches(at.ID, at.Partition, r.hasSession); len(fetches) == 1 && !r.hasTwin(at) {
		p.fetch, p.position, p.readCommitted = &fetches[0], fetches[0].Offset, fetches[0].ReadCommitted
	}
	for _, v := range r.view.Partitions {
		if v.ID == at.ID && v.Partition == at.Partition {
			p.position, p.processed, p.isPaused = v.Position, v.Processed, v.Paused
		}
	}
	if r.isShared() {
		p.position = r.shareOf(at).End
		p.readCommitted = lists.Has(e.GroupConfigs(r.group.Name), func(c protocol.DescribedConfig) bool { return c.Value == "read_committed" })
	}
	return p
}

// committed returns a group's committed offset in a partition, or -1.
func (f *Finder) committed(group protocol.GroupID, at Place) protocol.Offset {
	if o, ok := f.World.Engine().Committed(group, at.Topic, at.Partition); ok {
		return o.Offset
	}
	return -1
}

// shareOf returns a share group's state in a partition. Its End is -1 before the first fetch.
func (r *Reader) shareOf(at Place) group.SharePartitionView {
	for _, s := range r.World.Engine().SharePartitions(r.group.ID, nil) {
		if s.Topic == at.ID && s.Partition == at.Partition {
			return s
		}
	}
	return group.SharePartitionView{End: -1}
}

// hasSession reports whether a connection belongs to the reader. A Fetch names no member, and a real client has
// several connections. So a broker can only compare their user, address and client id.
func (r *Reader) hasSession(s protocol.Session) bool {
	switch e := r.World.Engine(); {
	case r.sim != nil:
		return s < protocol.ExternalSessions && r.World.ClientName(s) == r.Name
	case s >= protocol.WireSessions && r.member.Session >= protocol.WireSessions:
		return e.Identity(s) == e.Identity(r.member.Session)
	}
	return s == r.member.Session
}

// hasTwin reports whether a real client that looks like the reader owns the partition in another group. A waiting fetch
// can then belong to either client.
func (r *Reader) hasTwin(at Place) (found bool) {
	if r.sim == nil && r.member.Session >= protocol.WireSessions {
		r.World.Engine().Groups(func(g group.View) bool {
			found = g.ID != r.group.ID && lists.Has(r.Readers(g.Name), func(o *Reader) bool {
				return o.member != nil && r.hasSession(o.member.Session) && o.isOwner(at.TopicPartition)
			})
			return !found
		})
	}
	return found
}

// Owner returns the reader of a group that owns a partition, or nil.
func (f *Finder) Owner(group string, tp protocol.TopicPartition) *Reader {
	return ownerOf(f.Readers(group), Place{TopicPartition: tp})
}

// ownerOf returns the reader that owns a partition, or nil.
func ownerOf(readers []*Reader, at Place) *Reader {
	for _, r := range readers {
		if r.isOwner(at.TopicPartition) {
			return r
		}
	}
	return nil
}
