package sim

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// This file decides whether a count is the whole truth. A world sees all that a simulated client does, the reports
// of a tab, and only the requests of a Kafka client. A count that can miss something is a lower bound, and must
// never be shown or checked as if it were exact.

// CountKind names the knowledge that a count needs.
type CountKind uint8

// The kinds of counts.
const (
	CountOfLosses     CountKind = iota // the records that a group has lost or skipped
	CountOfProcessing                  // how often, and in which order, a group has processed its records
	CountOfCopies                      // CountOfProcessing, and also a producer's retries in a log
	CountInConsumers                   // what happens inside a consumer: its sink, its polls, its revoked partitions
	CountInProducers                   // what a producer has sent, got acknowledged or given up
	CountOfFetches                     // the records that brokers have sent to a group
)

// externals says which kinds of external clients have taken part in a group, or in the world.
type externals struct {
	tabs, clients bool
	// unmatched is true if a Kafka client has fetched records, and the world cannot tell whether it did so for this
	// group.
	unmatched bool
}

// note records a request or an event of a session.
func (e *externals) note(s protocol.Session) {
	e.tabs, e.clients = e.tabs || s >= ExternalBase && s < WireBase, e.clients || s >= WireBase
}

// WhyUnknown returns a translatable sentence that says why a count can be higher than the world knows. It returns ""
// if the count is exact. An empty group means the totals of the world.
func (w *World) WhyUnknown(kind CountKind, group string) string {
	var seen externals
	l := w.ledgerNamed(group)
	if group == "" {
		seen = w.outside.consumers
	} else if l != nil {
		seen = l.externals
	}
	switch {
	case kind == CountInProducers:
		if w.outside.producers {
			return texts.Say("Only a producer knows what it has sent and what was acknowledged, and a real client does not tell.")
		}
	case kind == CountOfFetches:
		if seen.unmatched {
			return texts.Say("A fetch names no group, so Partita matches it to a member by its client.id. Give each group its own client.id, and use subscribe().")
		}
	case kind == CountOfCopies && w.outside.uncertain.Unnumbered > 0:
		return texts.Say("A Kafka client writes without idempotence, so a broker cannot tell a retry from a new record.")
	case seen.clients:
		return texts.Say("A broker cannot see what a Kafka client does with its records.")
	case kind == CountInConsumers:
		if seen.tabs {
			return texts.Say("A tab does not report this.")
		}
	case w.hasUncertainRecords(l, group):
		if seen.tabs {
			return texts.Say("A tab has not reported what it did with some records.")
		}
		if kind != CountOfLosses { // the ledger keeps missed offsets of any age
			return forgottenSentence
		}
	}
	return ""
}

var forgottenSentence = texts.Say("The ledger remembers only the last 65,536 offsets of a partition.")

// hasUncertainRecords reports whether the fate of a record is unknown in a group, or in any group if the name is empty.
func (w *World) hasUncertainRecords(l *ledger, group string) bool {
	if group == "" {
		d := w.Doubts()
		return d.Unknown() > d.Unnumbered
	}
	if l == nil || w.outside.uncertain.Unknown() == 0 && len(w.outside.unreportedRanges) == 0 {
		return false
	}
	for _, parts := range l.topics {
		for i := range parts {
			if len(parts[i].unknown) > 0 {
				return true
			}
		}
	}
	var d Doubts
	w.addUncertainUnreported(&d, group)
	return d.Unreported > 0
}

// WhyProcessedUnknown is like WhyUnknown, for the result of Processed.
func (w *World) WhyProcessedUnknown(group string, id protocol.TopicID, p protocol.Partition, o protocol.Offset) string {
	l := w.ledgerNamed(group)
	switch a := l.find(id, p); {
	case a != nil && o < a.base && a.end-a.base >= window:
		return forgottenSentence
	case !w.Unsure(group, id, p, o):
		return ""
	case l.externals.clients:
		return w.WhyUnknown(CountOfProcessing, group)
	}
	return texts.Say("A tab has not reported what it did with some records.")
}
