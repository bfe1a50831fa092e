package group

import (
	"slices"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/wire"
)

// This file reads back the records of records_modern.go when a coordinator takes over a log.

// readTopicID reads a topic id that TopicUUID wrote. It returns 0 if the bytes are missing.
func readTopicID(r *wire.Reader) protocol.TopicID {
	if b := r.Next(16); b != nil {
		return protocol.TopicID(batch.Uint32(b[12:]))
	}
	return 0
}

// readPartitions reads a list of partitions that appendPartitions wrote. If the list has assignment epochs, readPartitions
// appends them to epochs.
func readPartitions(r *wire.Reader, epochs []assignedIn) ([]PartitionID, []assignedIn) {
	var list []PartitionID
	for n := r.Elements(); n > 0 && !r.Bad; n-- {
		id, first := readTopicID(r), len(list)
		for k := r.Elements(); k > 0 && !r.Bad; k-- {
			list = append(list, PartitionIDOf(id, protocol.Partition(r.Int32())))
		}
		if tagged := r.Uvarint(); tagged == 0 {
			continue
		}
		r.Uvarint() // skip the tag of the AssignmentEpochs field
		r.Uvarint() // skip the field's size
		r.Elements()
		for _, x := range list[first:] {
			epochs = append(epochs, assignedIn{x, r.Int32()})
		}
	}
	return list, epochs
}

// recordKindOf returns the group kind and the record type for the version number of a key in OffsetsTopic. It
// returns false if the key does not belong to a consumer or share group.
func recordKindOf(version int16) (protocol.GroupKind, int, bool) {
	for kind := protocol.GroupConsumer; kind <= protocol.GroupShare; kind++ {
		if i := slices.Index(recordKeys[kind], uint16(version)); i >= 0 {
			return kind, i, true
		}
	}
	return 0, 0, false
}

// loadModern applies one record of a consumer or share group. It returns false for any other record.
func (co *Coordinator) loadModern(key, value []byte) bool {
	k := wire.Reader{Rest: key}
	kind, what, ok := recordKindOf(k.Int16())
	if !ok {
		return false
	}
	name := k.Text()
	g := co.groupNamed(name)
	if k.Bad || g == nil && value == nil {
		return true
	}
	if g == nil {
		g = co.makeGroup(0, name)
	}
	if value == nil && g.kind != kind {
		return true
	}
	if g.kind != kind {
		g.resetToKind(kind)
		g.state = protocol.GroupEmpty
	}
	v := wire.Reader{Rest: value}
	v.Int16()
	switch what {
	case recordEpoch:
		if value == nil {
			g.resetToKind(protocol.GroupClassic)
			g.members, g.byName, g.byInstance = nil, map[string]*member{}, map[string]*member{}
			if g.state = protocol.GroupDead; len(g.appendOffsets(nil, true)) > 0 {
				g.state = protocol.GroupEmpty
			}
			return true
		}
		g.generation = v.Int32()
	case recordTopics:
		g.subscribed = nil
		for n := v.Elements(); n > 0 && !v.Bad; n-- {
			id := readTopicID(&v)
			v.Compact()
			g.subscribed = append(g.subscribed, PartitionIDOf(id, protocol.Partition(v.Int32())))
			v.Next(2)
		}
	case recordInitialized:
		g.initialized = nil
		v.Elements() // skip the list of initializing topics, which is always empty
		for n := v.Elements(); n > 0 && !v.Bad; n-- {
			id := readTopicID(&v)
			v.Compact()
			partitions := v.Elements()
			v.Next(4*partitions + 1)
			g.initialized = append(g.initialized, PartitionIDOf(id, protocol.Partition(partitions)))
		}
	case recordPattern:
		g.loadPattern(k.Text(), &v)
	case recordTargetEpoch:
		g.assignmentEpoch, g.assignedAt = v.Int32(), 0
		if v.Next(3); !v.Bad { // the time is an optional tagged field; skip its 3-byte header
			g.assignedAt = protocol.Time(v.Int64())
		}
	default:
		co.loadModernMember(g, what, k.Text(), value == nil, &v)
	}
	return true
}

func (co *Coordinator) loadModernMember(g *group, what int, name string, removed bool, v *wire.Reader) {
	m := g.byName[name]
	switch {
	case removed && what == recordMember:
		if m != nil {
			g.remove(m)
		}
		return
	case m == nil && removed:
		return
	// Create the member here, because after compaction its records can be in any order.
	case m == nil:
		m = g.addModern(co.memberNamed(name), name)
	}
	switch what {
	case recordMember:
		co.loadMember(g, m, v)
	case recordTarget:
		m.target, _ = readPartitions(v, nil)
	case recordCurrent:
		m.epoch, m.previousEpoch = v.Int32(), v.Int32()
		m.progress, m.assigned, m.revoking = ProgressStable, nil, nil
		if b := v.Next(1); b != nil {
			m.progress = Progress(b[0])
		}
		if m.assigned, m.assignedIn = readPartitions(v, nil); g.kind == protocol.GroupConsumer {
			m.revoking, m.assignedIn = readPartitions(v, m.assignedIn)
			sortAssignedIn(m.assignedIn)
		}
	}
}

func (co *Coordinator) loadMember(g *group, m *member, v *wire.Reader) {
	if g.kind != protocol.GroupShare {
		if m.instance = v.Compact(); m.instance != "" {
			g.byInstance[m.instance] = m
		}
	}
	m.rack, m.clientID, m.host = v.Compact(), v.Compact(), v.Compact()
	if m.topics = readTexts(v); g.kind == protocol.GroupShare {
		return
	}
	m.regex, m.rebalanceTimeoutMs, m.assignor = v.Compact(), v.Int32(), v.Compact()
	g.vote(m, -1)
	m.protocols = nil
	classic := v.Uvarint() > 0
	if classic {
		v.Uvarint()
		v.Uvarint()
		v.Next(1)
		m.sessionTimeoutMs = v.Int32()
		for n := v.Elements(); n > 0 && !v.Bad; n-- {
			p := protocol.JoinProtocol{Name: v.Compact()}
			p.Metadata = slices.Clone(v.Next(v.Elements()))
			m.protocols = append(m.protocols, p)
			v.Next(1)
		}
		g.vote(m, 1)
	}
	if m.modern == classic {
		m.modern = !classic
		if g.moderns++; classic {
			g.moderns -= 2
		}
	}
}

// finishLoadModern rebuilds the derived state of a group that is not classic, after its records were read. It
// restarts the session timeouts of all members.
func (co *Coordinator) finishLoadModern(g *group) {
	if g.kind == protocol.GroupConsumer {
		g.owner = map[PartitionID]protocol.MemberID{}
	}
	_, session := g.timingSettings()
	for _, m := range g.members {
		// A log that was compacted and has then lost its end can lack the newest epoch records.
		g.assignmentEpoch = max(g.assignmentEpoch, m.epoch)
		g.generation = max(g.generation, g.assignmentEpoch)
		g.setOwner(m, m.assigned)
		g.setOwner(m, m.revoking)
		m.assignment = co.assignmentOf(m.assigned)
		m.timerAt, m.due = -1, 0
		ms := int32(co.groupSetting(g.name, session))
		if !m.modern {
			ms = m.sessionTimeoutMs
		} else if m.progress == ProgressRevoking {
			co.setDue(g, m, m.rebalanceTimeoutMs)
		}
		co.keepAlive(g, m, ms)
	}
	g.topicsSeen = 0
	co.writer.begin()
	co.writer.used = true // no records are buffered, but the group's state must be recomputed
	co.flushAndUpdateState(g, 0)
}
