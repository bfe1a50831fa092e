package group

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// DescribeGroups describes classic groups (API key 15).
func (co *Coordinator) DescribeGroups(c *protocol.DescribeGroups, req protocol.Request) {
	names := lists.Unique(c.Groups)
	body := &protocol.DescribeGroupsReply{Groups: make([]protocol.DescribedGroup, len(names))}
	for i, name := range names {
		d := &body.Groups[i]
		*d = protocol.DescribedGroup{Code: co.cluster.CheckCoordinator(req.Broker, name), Group: name, State: protocol.GroupDead.String()}
		if d.Code == protocol.None {
			d.Code = co.cluster.Authorize(req.From, protocol.OpDescribe, protocol.OnGroup, name, true)
		}
		if g := co.groupNamed(name); d.Code != protocol.None {
			d.State = ""
		} else if !co.isVisible(g) || g.kind != protocol.GroupClassic {
			d.Code = protocol.GroupIDNotFound // Kafka uses this code since DescribeGroups v6, and None before
		} else {
			g.describe(d)
		}
	}
	co.k.Reply(req, protocol.None, body)
}

// isVisible reports whether clients can see the group, which is true once its first record is replicated.
func (co *Coordinator) isVisible(g *group) bool {
	return g != nil && co.cluster.Partition(g.log).HighWatermark >= g.born
}

// isCoordinator reports whether a broker coordinates a group. Broker 0 means any broker.
func (co *Coordinator) isCoordinator(broker int32, g *group) bool {
	p := co.cluster.Partition(g.log)
	return broker == 0 || p.Leading && p.Leader == broker
}

func (g *group) describe(d *protocol.DescribedGroup) {
	d.State, d.ProtocolType, d.Generation = g.state.String(), g.protocolType, g.generation
	if g.leader != nil {
		d.Leader = g.leader.name
	}
	if g.state == protocol.GroupStable {
		d.Protocol = g.protocol
	}
	d.Members = make([]protocol.DescribedMember, len(g.members))
	for i, m := range g.members {
		d.Members[i] = protocol.DescribedMember{Member: m.name, Instance: m.instance, ClientID: m.clientID, Host: m.host, Assignment: m.assignment}
		if g.state == protocol.GroupStable {
			d.Members[i].Metadata = m.metadata(g.protocol)
		}
	}
}

// ListGroups lists the groups that the request's broker coordinates (API key 16).
func (co *Coordinator) ListGroups(c *protocol.ListGroups, req protocol.Request) {
	body := &protocol.ListGroupsReply{}
	for _, g := range co.byID {
		if co.isVisible(g) && co.isCoordinator(req.Broker, g) && matchesFilter(c.States, g.state.String()) && matchesFilter(c.Types, g.kind.String()) &&
			(co.isDescribable(req.From, protocol.OnCluster, protocol.ClusterName) || co.isDescribable(req.From, protocol.OnGroup, g.name)) {
			body.Groups = append(body.Groups, protocol.ListedGroup{Group: g.name, ProtocolType: g.protocolType, State: g.state.String(), Type: g.kind.String()})
		}
	}
	list := body.Groups
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	co.k.Reply(req, req.Unserved, body)
}

// matchesFilter reports whether filter contains word, ignoring case. An empty filter matches every word.
func matchesFilter(filter []string, word string) bool {
	return len(filter) == 0 || lists.Has(filter, func(s string) bool { return strings.ToLower(s) == strings.ToLower(word) })
}

// ConsumerGroupDescribe describes consumer groups (API key 69).
func (co *Coordinator) ConsumerGroupDescribe(c *protocol.ConsumerGroupDescribe, req protocol.Request) {
	co.describeModern(protocol.GroupConsumer, c.Groups, req)
}

// ShareGroupDescribe describes share groups (API key 77).
func (co *Coordinator) ShareGroupDescribe(c *protocol.ShareGroupDescribe, req protocol.Request) {
	co.describeModern(protocol.GroupShare, c.Groups, req)
}

func (co *Coordinator) describeModern(kind protocol.GroupKind, names []string, req protocol.Request) {
	names = lists.Unique(names)
	body := &protocol.ConsumerGroupDescribeReply{Groups: make([]protocol.ConsumerGroupDescription, len(names))}
	for i, name := range names {
		d := &body.Groups[i]
		g, code := co.groupToDescribe(req, name, kind)
		switch d.Code, d.Group = code, name; code {
		case protocol.InvalidGroupID, protocol.GroupIDNotFound:
		default:
			d.State = protocol.GroupDead.String()
		case protocol.None:
			d.State, d.Epoch, d.AssignmentEpoch = g.state.String(), g.generation, g.assignmentEpoch
			d.Assignor = g.assignor()
			for _, m := range g.members {
				d.Members = append(d.Members, protocol.ConsumerMemberDescription{Member: m.name, Instance: m.instance, Rack: m.rack,
					ClientID: m.clientID, Host: m.host, Epoch: m.epoch, Topics: m.topics, Regex: m.regex,
					Assignment: ownedTopics(m.assigned), Target: ownedTopics(m.target), Classic: !m.modern})
			}
		}
	}
	co.k.Reply(req, protocol.None, body)
}

// groupToDescribe returns the named group if it has the given kind and the request is allowed to describe it.
// Otherwise it returns an error code.
func (co *Coordinator) groupToDescribe(req protocol.Request, name string, kind protocol.GroupKind) (*group, protocol.Code) {
	code := co.cluster.CheckCoordinator(req.Broker, name)
	if code == protocol.None {
		code = co.cluster.Authorize(req.From, protocol.OpDescribe, protocol.OnGroup, name, true)
	}
	g := co.groupNamed(name)
	switch {
	case code != protocol.None:
		return nil, code
	case name == "":
		return nil, protocol.InvalidGroupID
	case !co.isVisible(g) || g.kind != kind:
		return nil, protocol.GroupIDNotFound
	}
	return g, protocol.None
}

// DeleteGroups deletes empty groups with their offsets (API key 42).
func (co *Coordinator) DeleteGroups(c *protocol.DeleteGroups, req protocol.Request) {
	body := &protocol.DeleteGroupsReply{Codes: make([]protocol.Code, len(c.Groups))}
	for i, name := range c.Groups {
		if body.Codes[i] = co.cluster.CheckCoordinator(req.Broker, name); body.Codes[i] == protocol.None {
			body.Codes[i] = co.cluster.Authorize(req.From, protocol.OpDelete, protocol.OnGroup, name, true)
		}
		if body.Codes[i] == protocol.None {
			body.Codes[i] = co.deleteGroup(req.From, name)
		}
	}
	co.k.Reply(req, protocol.None, body)
}

func (co *Coordinator) deleteGroup(from protocol.Session, name string) protocol.Code {
	g := co.groupNamed(name)
	switch {
	case g == nil || g.state == protocol.GroupDead:
		return protocol.GroupIDNotFound
	case g.state != protocol.GroupEmpty:
		return protocol.NonEmptyGroup
	}
	for _, sp := range g.shares { // a share group's state must be deleted first (DeleteShareGroupState)
		if !co.shareLog(g, sp.at).Serving {
			return protocol.CoordinatorNotAvailable
		}
	}
	w := &co.writer
	w.begin()
	for _, t := range g.offsets {
		w.tombstones(g, t, int64(co.k.Wall()))
	}
	for i := range g.pending {
		w.tombstone(g, g.pending[i].Topic, g.pending[i].Partition, int64(co.k.Wall()))
	}
	co.forgetGroup(g)
	co.flushRecords(from, g)
	co.forgetShares(g, 0)
	co.forgetShareSessions(g.id)
	delete(co.byName, name)
	co.byID[g.id] = nil
	co.emit(protocol.Event{Kind: protocol.KindGroupDeleted, Session: from, Group: g.id, Bytes: []byte(name)})
	return protocol.None
}
