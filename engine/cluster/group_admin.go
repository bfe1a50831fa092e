package cluster

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

func (h *handler) DescribeGroups(c *protocol.DescribeGroups, req protocol.Request) {
	e := (*Engine)(h)
	names := lists.Unique(c.Groups)
	body := &protocol.DescribeGroupsReply{Groups: make([]protocol.DescribedGroup, len(names))}
	for i, name := range names {
		d := &body.Groups[i]
		*d = protocol.DescribedGroup{Code: e.coordinatorError(req.Broker, name), Group: name, State: protocol.GroupDead.String()}
		if d.Code == protocol.None {
			d.Code = e.checkAuthorization(req.From, protocol.OpDescribe, protocol.OnGroup, name)
		}
		if g := e.groupNamed(name); d.Code != protocol.None {
			d.State = ""
		} else if !g.isVisible() || g.kind != protocol.GroupClassic {
			d.Code = protocol.GroupIDNotFound // Kafka uses this code since DescribeGroups v6, and None before
		} else {
			g.describe(d)
		}
	}
	e.reply(req, protocol.None, body)
}

// isVisible reports whether clients can see the group, which is true once its first record is replicated.
func (g *group) isVisible() bool { return g != nil && g.log.highWatermark() >= g.born }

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

func (h *handler) ListGroups(c *protocol.ListGroups, req protocol.Request) {
	e := (*Engine)(h)
	body := &protocol.ListGroupsReply{}
	for _, g := range e.groups.byID {
		if g.isVisible() && e.isCoordinator(req.Broker, g.log) && matchesFilter(c.States, filterName(g.state)) && matchesFilter(c.Types, g.kind.String()) &&
			(e.isDescribable(req.From, protocol.OnCluster, protocol.ClusterName) || e.isDescribable(req.From, protocol.OnGroup, g.name)) {
			body.Groups = append(body.Groups, protocol.ListedGroup{Group: g.name, ProtocolType: g.protocolType, State: g.state.String(), Type: g.kind.String()})
		}
	}
	list := body.Groups
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	e.reply(req, req.Unserved, body)
}

// filterName returns the word that selects a state in ListGroups. For NotReady, Kafka expects another spelling than
// it returns (StreamsGroupState.toLowerCaseString).
func filterName(state protocol.GroupState) string {
	if state == protocol.GroupNotReady {
		return "not_ready"
	}
	return state.String()
}

// matchesFilter reports whether filter contains word, ignoring case. An empty filter matches every word.
func matchesFilter(filter []string, word string) bool {
	return len(filter) == 0 || slices.ContainsFunc(filter, func(s string) bool { return strings.ToLower(s) == strings.ToLower(word) })
}

func (h *handler) ConsumerGroupDescribe(c *protocol.ConsumerGroupDescribe, req protocol.Request) {
	e := (*Engine)(h)
	e.describeModern(protocol.GroupConsumer, c.Groups, req)
}

func (h *handler) ShareGroupDescribe(c *protocol.ShareGroupDescribe, req protocol.Request) {
	e := (*Engine)(h)
	e.describeModern(protocol.GroupShare, c.Groups, req)
}

func (e *Engine) describeModern(kind protocol.GroupKind, names []string, req protocol.Request) {
	names = lists.Unique(names)
	body := &protocol.ConsumerGroupDescribeReply{Groups: make([]protocol.ConsumerGroupDescription, len(names))}
	for i, name := range names {
		d := &body.Groups[i]
		g, code := e.groupToDescribe(req, name, kind)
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
	e.reply(req, protocol.None, body)
}

// groupToDescribe returns the named group if it has the given kind and the request is allowed to describe it.
// Otherwise it returns an error code.
func (e *Engine) groupToDescribe(req protocol.Request, name string, kind protocol.GroupKind) (*group, protocol.Code) {
	code := e.coordinatorError(req.Broker, name)
	if code == protocol.None {
		code = e.checkAuthorization(req.From, protocol.OpDescribe, protocol.OnGroup, name)
	}
	g := e.groupNamed(name)
	switch {
	case code != protocol.None:
		return nil, code
	case name == "":
		return nil, protocol.InvalidGroupID
	case !g.isVisible() || g.kind != kind:
		return nil, protocol.GroupIDNotFound
	}
	return g, protocol.None
}

func (h *handler) DeleteGroups(c *protocol.DeleteGroups, req protocol.Request) {
	e := (*Engine)(h)
	body := &protocol.DeleteGroupsReply{Codes: make([]protocol.Code, len(c.Groups))}
	for i, name := range c.Groups {
		if body.Codes[i] = e.coordinatorError(req.Broker, name); body.Codes[i] == protocol.None {
			body.Codes[i] = e.checkAuthorization(req.From, protocol.OpDelete, protocol.OnGroup, name)
		}
		if body.Codes[i] == protocol.None {
			body.Codes[i] = e.deleteGroup(req.From, name)
		}
	}
	e.reply(req, protocol.None, body)
}

func (e *Engine) deleteGroup(from protocol.Session, name string) protocol.Code {
	g := e.groupNamed(name)
	switch {
	case g == nil || g.state == protocol.GroupDead:
		return protocol.GroupIDNotFound
	case g.state != protocol.GroupEmpty:
		return protocol.NonEmptyGroup
	}
	for _, sp := range g.shares { // a share group's state must be deleted first (DeleteShareGroupState)
		if !e.isServed(e.shareLog(g, sp.at)) {
			return protocol.CoordinatorNotAvailable
		}
	}
	w := &e.writer
	w.begin()
	for _, t := range g.offsets {
		w.tombstones(g, t, int64(e.wall()))
	}
	for i := range g.pending {
		w.tombstone(g, g.pending[i].Topic, g.pending[i].Partition, int64(e.wall()))
	}
	e.forgetGroup(g)
	e.flushRecords(from, g)
	e.forgetShares(g, 0)
	e.forgetShareSessions(g.id)
	delete(e.groups.byName, name)
	e.groups.byID[g.id] = nil
	e.emit(protocol.Event{Kind: protocol.KindGroupDeleted, Session: from, Group: g.id, Bytes: []byte(name)})
	return protocol.None
}
