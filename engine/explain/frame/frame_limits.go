package frame

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/group"
	"partita/engine/sim"
)

// MaxFrameBytes is the maximum size of an encoded frame, in bytes. It follows from the limits below, the string limits
// in encode.go, and the limits of a cluster. To meet the limits, the least visible parts are dropped first. If
// groups or members are dropped, the frame tells the user.
const MaxFrameBytes = 1 << 20

const (
	// maxGroups is the maximum number of groups in a frame. Groups with members have priority. See
	// Builder.visibleGroups.
	maxGroups = 32
	// maxMembers is the maximum number of members in all groups together. Members that own a visible partition
	// are kept first.
	maxMembers = 500
	maxChips   = 10_000 // limit for the partition labels (chips) of all members together
	// maxRanges limits the marked offset ranges of all logs together. Committed transactions are dropped first.
	maxRanges = 2048
)

// Fit truncates a frame to the limits above. The parameter groups is the number of groups that the caller has
// already left out. The frame reports that number to the user.
func (f *Frame) Fit(groups int) {
	f.fitMembers()
	if n := len(f.Logs); n > 0 {
		for i := range f.Logs {
			f.Logs[i].fitRanges(max(1, maxRanges/n))
		}
	}
	if groups > 0 && f.Trouble == "" {
		f.Trouble = texts.Say("This picture has no room for {0}.", texts.Count(int64(groups), "{0} more group", "{0} more groups"))
	}
}

func (f *Frame) fitMembers() {
	members, chips := maxMembers, maxChips
	for g := range f.Groups {
		group := &f.Groups[g]
		if more := len(group.Members) - members; more > 0 {
			f.limitMembers(g, members)
			group.Detail = texts.Say("{0}", texts.Count(int64(more), "{0} more member", "{0} more members"))
		}
		members -= len(group.Members)
		for i := range group.Members {
			m := &group.Members[i]
			for _, list := range [...]*[]Chip{&m.Chips, &m.Revoking, &m.Awaiting} {
				*list = (*list)[:min(len(*list), chips)]
				chips -= len(*list)
			}
		}
	}
}

// limitMembers reduces a group to the given number of members. It first keeps the members that own a visible
// partition, and then the earliest other members.
func (f *Frame) limitMembers(group, maximum int) {
	members := f.Groups[group].Members
	owns := make([]bool, len(members))
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == group && m.Member >= 0 {
			owns[m.Member] = true
		}
	}
	to, kept := make([]int32, len(members)), 0 // new index of each member; -1: dropped
	for _, first := range [...]bool{true, false} {
		for i := range members {
			if owns[i] != first {
				continue
			}
			if to[i] = -1; kept < maximum {
				to[i] = int32(kept)
				kept++
			}
		}
	}
	chosen := make([]Member, kept)
	for i := range members {
		if to[i] >= 0 {
			chosen[to[i]] = members[i]
		}
	}
	f.Groups[group].Members = chosen
	f.renumber(group, to)
}

// renumber updates all references to a group's members. The slice to maps each old index to the new index, or to
// -1 for a dropped member.
func (f *Frame) renumber(group int, to []int32) {
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == group && m.Member >= 0 {
			m.Member = to[m.Member]
		}
	}
	for i := range f.Logs {
		for j := range f.Logs[i].Ranges {
			if r := &f.Logs[i].Ranges[j]; r.Kind == RangeAcquired && int(r.Group) == group && r.Member >= 0 {
				r.Member = to[r.Member]
			}
		}
	}
	f.Flights = lists.RemoveFunc(f.Flights, func(fl Flight) bool {
		return fl.Kind == FlightFetch && int(fl.Group) == group && to[fl.Member] < 0
	})
	for i := range f.Flights {
		if fl := &f.Flights[i]; fl.Kind == FlightFetch && int(fl.Group) == group {
			fl.Member = uint16(to[fl.Member])
		}
	}
}

func (s *Log) fitRanges(maximum int) {
	for i := 0; i < len(s.Ranges) && len(s.Ranges) > maximum; {
		if s.Ranges[i].Kind == RangeCommitted {
			s.Ranges = lists.RemoveAt(s.Ranges, i)
		} else {
			i++
		}
	}
	s.Ranges = s.Ranges[:min(len(s.Ranges), maximum)]
}

// visibleGroups returns the groups that fit in a frame, and the number of groups that were left out. A playground
// keeps the order of its script while all topics are in view. Otherwise the groups with traffic come first.
func (b *Builder) visibleGroups(f *Frame) (list []group.View, more int) {
	list, busy := b.groups[:0], 0
	b.world.Engine().Groups(func(g group.View) bool {
		if g.MemberCount == 0 && strings.HasPrefix(g.Name, sim.ConsoleGroup) { // its console consumer has ended
			return true
		}
		if list = append(list, g); g.MemberCount > 0 {
			busy++
		}
		return true
	})
	b.groups = list
	if len(list) > 1 && (f.Live || int(f.Partitions) > len(f.Logs)) {
		b.orderGroups(f, list)
	}
	if len(list) <= maxGroups {
		return list, 0
	}
	more = len(list) - maxGroups
	named := slices.IndexFunc(list, func(g group.View) bool { return b.report.IsAbout(g.Name) })
	free, kept := maxGroups, ""
	if named >= 0 { // the group in the headline always gets a place
		free, kept, busy = free-1, list[named].Name, busy-min(1, list[named].MemberCount)
	}
	busy = min(busy, free)
	idle := free - busy
	return lists.RemoveFunc(list, func(g group.View) bool {
		if named >= 0 && g.Name == kept {
			return false
		}
		places := &idle
		if g.MemberCount > 0 {
			places = &busy
		}
		*places--
		return *places < 0
	}), more
}

// SanitizeNames cleans all client-chosen names in a frame, so that they are safe to show. The names are drawn as
// text, inserted into sentences and exported as SVG.
func (f *Frame) SanitizeNames() {
	for i := range f.Producers {
		p := &f.Producers[i]
		p.Name, p.TransactionalID = texts.Name(p.Name), texts.Name(p.TransactionalID)
	}
	for i := range f.Groups {
		g := &f.Groups[i]
		g.Name, g.Protocol = texts.Name(g.Name), texts.Name(g.Protocol)
		for j := range g.Members {
			m := &g.Members[j]
			m.Name, m.ID, m.Instance, m.Rack = texts.Name(m.Name), texts.Name(m.ID), texts.Name(m.Instance), texts.Name(m.Rack)
		}
	}
	for i := range f.Ledger.Alarms {
		a := &f.Ledger.Alarms[i]
		a.Client, a.Group = texts.Name(a.Client), texts.Name(a.Group)
	}
}
