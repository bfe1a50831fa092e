package rebalance

import (
	"slices"

	"partita/engine/base/texts"
)

// CauseText returns the sentences that say what began a rebalance, such as "Lynx closed."
func (r *Record) CauseText() (text string) {
	migrants, to := r.migrants()
	if r.isSwitch() {
		return texts.Say("{0}.", texts.Say("{0} restarted with {1}", names(migrants, r.MoreCauses), to.Name()))
	}
	if r.Switched && len(migrants) == 0 {
		text = texts.Say("The group changed its protocol to {0}.", r.Protocol.Name())
	}
	if len(r.Causes) == 1 {
		return sentences(text, texts.Say("{0}.", r.Causes[0].Label()))
	}
	const maxSentences = 3
	var kinds []CauseKind
	for _, c := range r.Causes {
		if !slices.Contains(kinds, c.Kind) {
			kinds = append(kinds, c.Kind)
		}
	}
	if len(kinds) > maxSentences || len(kinds) > 1 && r.MoreCauses > 0 {
		return sentences(text, texts.Say("{0} consumers came or went.", number(len(r.Causes)+r.MoreCauses)))
	}
	for _, kind := range kinds {
		text = sentences(text, texts.Say("{0}.", causeLabel(kind, r.readersOf(kind), r.MoreCauses)))
	}
	return text
}

// Label returns what began a rebalance in a few words, such as "Lynx closed".
func (r *Record) Label() string {
	if _, to := r.migrants(); r.isSwitch() {
		return to.Name()
	}
	return causeLabel(r.Causes[0].Kind, r.readersOf(r.Causes[0].Kind), r.MoreCauses)
}

// readersOf returns the readers of all causes of one kind.
func (r *Record) readersOf(kind CauseKind) (readers []*Reader) {
	for _, c := range r.Causes {
		if c.Kind == kind && c.Reader != nil {
			readers = append(readers, c.Reader)
		}
	}
	return readers
}

// Label returns a cause in a few words, such as "Lynx closed".
func (c *Cause) Label() string {
	switch {
	case c.Reader == nil:
		return causeLabel(c.Kind, nil, 0)
	case c.Change == NewProtocol:
		return texts.Say("{0} restarted with {1}", c.Reader.Name, c.Protocol.Name())
	case c.Change == NowStatic:
		return texts.Say("{0} restarted as a static member", c.Reader.Name)
	case c.Change == NowDynamic:
		return texts.Say("{0} restarted as a dynamic member", c.Reader.Name)
	}
	return causeLabel(c.Kind, []*Reader{c.Reader}, 0)
}

func causeLabel(kind CauseKind, readers []*Reader, more int) string {
	switch who := names(readers, more); {
	case kind == TopicsChanged:
		return texts.Say("The topics changed")
	case len(readers) == 0:
		return texts.Say("The coordinator began a rebalance")
	case kind == Joined:
		return texts.Say("{0} joined", who)
	case kind == Left && readers[0].Kind == Client:
		return texts.Say("{0} left the group", who)
	case kind == Left:
		return texts.Say("{0} closed", who)
	case kind == Crash:
		return texts.Say("{0} crashed", who)
	case kind == Freeze:
		return texts.Say("{0} froze", who)
	case kind == WentSilent:
		return texts.Say("{0} went silent", who)
	case kind == Vanished:
		return texts.Say("{0} went away", who)
	case kind == TooSlow:
		return texts.Say("{0} did not poll in time", who)
	case kind == Woke && len(readers) > 1:
		return texts.Say("{0} came back as zombies", who)
	case kind == Woke:
		return texts.Say("{0} came back as a zombie", who)
	case kind == Restarted:
		return texts.Say("{0} restarted", who)
	default:
		return texts.Say("{0} asked for a rebalance", who)
	}
}
