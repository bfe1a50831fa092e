package rebalance

import (
	"slices"

	"partita/engine/base/texts"
)

// A group changes its protocol by a rolling restart: one member after another restarts with the new settings, and the
// group has members of both kinds in between. See KIP-429 and KIP-726 for the cooperative protocol, and KIP-848.

// Mix counts the members of a group by their protocols.
type Mix [Incremental + 1]int

// IsMixed reports whether the members have more than one protocol.
func (m Mix) IsMixed() bool { return slices.Max(m[:]) < m.total() }

func (m Mix) total() int { return m[Eager] + m[Cooperative] + m[Incremental] }

// Change says which setting a restarted consumer has changed.
type Change uint8

// The values of Change.
const (
	NoChange Change = iota
	NewProtocol
	NowStatic  // it has got a group.instance.id
	NowDynamic // it has lost its group.instance.id
)

func changeOf(was, is Settings) Change {
	switch {
	case was.Protocol != is.Protocol:
		return NewProtocol
	case is.Static && !was.Static:
		return NowStatic
	case was.Static && !is.Static:
		return NowDynamic
	}
	return NoChange
}

// noteChange adds to a consumer's cause what its new process has changed. A consumer that returns long after the group
// has changed its protocol is no part of a migration.
func (h *History) noteChange(r *Record, who *Consumer, was Settings) {
	cause, change := r.causeOf(who.Reader), changeOf(was, who.Settings)
	if cause == nil {
		return
	}
	if cause.isStatic = who.Static; change == NoChange || cause.Kind != Restarted && !h.isMigrating && !h.mix.IsMixed() {
		return
	}
	cause.Change, cause.Protocol = change, who.Protocol
	if change == NewProtocol {
		h.migratesTo, h.isMigrating = who.Protocol, true
	}
}

// Migration returns the protocol to which members have restarted. The result ok is false unless other members still
// have another protocol.
func (h *History) Migration() (to Protocol, ok bool) {
	return h.migratesTo, h.isMigrating && h.mix.IsMixed()
}

// migrants returns the consumers that restarted with another protocol, and the protocol of the last one.
func (r *Record) migrants() (readers []*Reader, to Protocol) {
	for i := range r.Causes {
		if c := &r.Causes[i]; c.Change == NewProtocol {
			readers, to = append(readers, c.Reader), c.Protocol
		}
	}
	return readers, to
}

// isSwitch reports whether several members restarted together to change the protocol, and nothing else happened.
func (r *Record) isSwitch() bool {
	readers, _ := r.migrants()
	return len(readers) > 1 && len(readers) == len(r.Causes)
}

// ShortCutText says how a switch of all members at once differs from a real migration.
func ShortCutText() string {
	return texts.Say("This switch is a short cut: it stops the members together. In production they restart one by one.")
}

// migrationReceipt says how far a finished record has brought a migration. Both results are empty without a migration.
func (r *Record) migrationReceipt() (title, detail string) {
	readers, to := r.migrants()
	switch {
	case len(readers) == 0 || r.Mix[to] == 0:
		return "", ""
	case r.Mix.IsMixed():
		title, detail = texts.Say("{0} runs on {1} of {2} members.", to.Name(), number(r.Mix[to]), number(r.Members)), r.Mix.text()
	case len(readers) == 1 && r.Members > 1:
		title, detail = texts.Say("The rolling restart is complete."), to.Meaning()
	default:
		detail = to.Meaning()
	}
	if len(readers) > 1 {
		detail = sentences(ShortCutText(), detail)
	}
	return title, detail
}

// text says how members with several protocols work in one group.
func (m Mix) text() string {
	if m[Incremental] > 0 {
		return texts.Say("The coordinator now computes the plan, also for the classic members.")
	}
	return texts.Say("The group uses cooperative-sticky. Members that also offer an eager assignor still give up all their partitions.")
}

// migrationText says in a replay what the record means for the migration.
func (r *Record) migrationText() string {
	title, detail := r.migrationReceipt()
	return sentences(title, detail)
}
