package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// drawLesson draws two lines below the brokers. They say what the copies are good for now, which the headline about a
// fault does not.
func (v *brokers) drawLesson() {
	if v.foot == 0 {
		return
	}
	y := v.bottom() + 14
	first, second := v.lesson()
	for i, line := range [...]string{first, second} {
		v.say("lesson "+number(i), frame.FormCentered, frame.LookPlain, Rect{v.Width / 2, y + int32(i)*cardLine, v.Width, 0}, min(UsualFont, max(SmallFont, v.Width/30+1)), line)
	}
}

// lesson returns two sentences about the state of the copies. Each can be empty.
func (v *brokers) lesson() (first, second string) {
	f, narrow := v.Frame, v.Narrow()
	pick := func(long, short string) string {
		if narrow {
			return short
		}
		return long
	}
	if i := slices.IndexFunc(f.Brokers, func(b frame.Broker) bool { _, stopped := brokerState(&b); return stopped && !b.Fenced }); i >= 0 {
		id := number(f.Brokers[i].ID)
		return pick(texts.Say("The cluster cannot know yet that broker {0} is gone. It waits until its heartbeats are overdue.", id), texts.Say("The cluster still waits for broker {0}.", id)),
			pick(texts.Say("Meanwhile new records are not readable, and producers send refused records again."), texts.Say("Producers send refused records again."))
	}
	if lists.Has(f.Brokers, func(b frame.Broker) bool { return b.Fenced }) {
		if !v.nothingIsLost() {
			return "", ""
		}
		return pick(texts.Say("No record is lost: the leaders have a copy of each record that was confirmed."), texts.Say("No record is lost: the leaders have copies.")),
			pick(texts.Say("If a record was never confirmed, its producer sends it again."), texts.Say("Producers sent the others again."))
	}
	lines := []string{}
	if v.usesAcks(-1) {
		lines = append(lines, pick(texts.Say("With acks=all, the leader confirms a record (✓) when all followers in sync have copied it."), texts.Say("acks=all: ✓ after the followers have copied.")))
	}
	if v.usesAcks(1) {
		lines = append(lines, pick(texts.Say("With acks=1, the leader confirms at once. A crash before the copy would lose the record."), texts.Say("acks=1: ✓ at once, before any copy.")))
	}
	if v.usesAcks(0) {
		lines = append(lines, pick(texts.Say("With acks=0, nobody confirms. The producer never learns of a lost record."), texts.Say("acks=0: no reply at all.")))
	}
	lines = append(lines, "", "")
	return lines[0], lines[1]
}

func (v *brokers) usesAcks(acks int) bool {
	return lists.Has(v.Frame.Producers, func(p frame.Producer) bool { return int(p.Acks) == acks })
}

// nothingIsLost reports whether it is certain that each record is in a log, or still with its producer.
func (v *brokers) nothingIsLost() bool {
	l := &v.Frame.Ledger
	return l.Lost == 0 && l.Failed == 0 && len(l.Doubts) == 0 && !v.usesAcks(0) &&
		!lists.Has(v.Frame.Logs, func(log frame.Log) bool { return log.Leader < 0 || len(log.Replicas) == 1 })
}
