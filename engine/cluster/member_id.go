package cluster

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// memberNames maps the engine's member numbers to Kafka's member ids. It has all current members, and some ids of
// members that have left or never joined.
type memberNames struct {
	list []memberName // the names, sorted by member number
	last protocol.MemberID
	kept int // the length of list after the last call of forgetNames
}

type memberName struct {
	id   protocol.MemberID
	name string
}

// spareNames is how many of the newest member ids are kept even if their members have left.
const spareNames = 64

// MemberName returns Kafka's member id for a member number. The id stays available for a while after the member
// has left. After that, MemberName returns "".
func (e *Engine) MemberName(id protocol.MemberID) string {
	list := e.groups.names.list
	if i, ok := lists.Search(len(list), func(i int) int { return cmp.Compare(list[i].id, id) }); ok {
		return list[i].name
	}
	return ""
}

// numberMember assigns the next member number to a member id.
func (e *Engine) numberMember(name string) protocol.MemberID {
	if names := &e.groups.names; len(names.list) >= 2*(names.kept+spareNames) {
		e.forgetNames()
	}
	e.groups.names.last++
	e.groups.names.list = append(e.groups.names.list, memberName{e.groups.names.last, name})
	return e.groups.names.last
}

// memberNamed returns the number of a member id, and assigns a new number if the id is unknown. It searches from
// the end, because the id was usually issued recently.
func (e *Engine) memberNamed(name string) protocol.MemberID {
	for i := len(e.groups.names.list) - 1; i >= 0; i-- {
		if one := &e.groups.names.list[i]; one.name == name {
			return one.id
		}
	}
	return e.numberMember(name)
}

// forgetSpareNames calls forgetNames if enough names were added since its last call. It is used when memory is
// low.
func (e *Engine) forgetSpareNames() {
	if names := &e.groups.names; len(names.list) > names.kept+2*spareNames {
		e.forgetNames()
	}
}

// forgetNames removes the ids of members that have left. It keeps the newest ids; the constant spareNames says how
// many.
func (e *Engine) forgetNames() {
	var ids []protocol.MemberID
	for _, g := range e.groups.byID {
		if g == nil {
			continue
		}
		for _, m := range g.byName {
			ids = append(ids, m.id)
		}
	}
	for _, s := range e.shares.sessions {
		ids = append(ids, s.member)
	}
	lists.SortBy(len(ids), func(i, j int) bool { return ids[i] < ids[j] }, func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	names, at := &e.groups.names, 0
	var kept []memberName
	for i, one := range names.list {
		for at < len(ids) && ids[at] < one.id {
			at++
		}
		if i >= len(names.list)-spareNames || at < len(ids) && ids[at] == one.id {
			kept = append(kept, one)
		}
	}
	names.list, names.kept = kept, len(kept)
}
