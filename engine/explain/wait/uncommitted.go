package wait

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Uncommitted returns the reason why a group that has got the record at an offset has not committed past it. It returns
// no reason if the group has.
func (f *Finder) Uncommitted(name string, at Place, o protocol.Offset) Reason {
	g, _ := f.World.Engine().Group(name)
	switch r := f.Owner(name, at.TopicPartition); {
	case f.committed(g.ID, at) > o:
		return Reason{}
	case r == nil:
		return because(texts.Say("No consumer of {0} owns {1} now, so none commits there.", name, at.String()))
	case r.isShared():
		return r.sign(r.delivered(at, o))
	default:
		return r.sign(r.commitRule())
	}
}

// Uncommitted returns the reason why a position of the reader is not committed. It returns no reason if all are.
func (r *Reader) Uncommitted() (reason Reason) {
	for _, tp := range r.examined() {
		if reason = r.UncommittedIn(tp); reason.Text != "" {
			break
		}
	}
	return reason
}

// UncommittedIn is like Uncommitted, for one of the reader's partitions.
func (r *Reader) UncommittedIn(tp protocol.TopicPartition) (reason Reason) {
	switch p := r.progressIn(r.Place(tp.Topic, tp.Partition)); {
	case r.isShared():
		reason = r.delivered(p.Place, p.committed)
	case p.committed < 0:
		reason = r.commitRule()
		dash := texts.Say("{0} has no committed offset in {1}, so kafka-consumer-groups shows a dash for the offset and the lag.", r.group.Name, p.String())
		reason.Text = texts.Fill("{0} {1}", dash, reason.Text)
	case p.committed < p.position:
		reason = r.commitRule()
	}
	return r.sign(reason)
}

// commitRule says when a reader commits.
func (r *Reader) commitRule() Reason {
	app := &r.cfg.App
	switch stopped := r.processState(); {
	case stopped.Text != "":
		return stopped
	case r.sim == nil:
		return because(texts.Say("The coordinator has not got the commit from {0} yet. Partita cannot see the enable.auto.commit and auto.commit.interval.ms of that client.", r.Name))
	case app.ExactlyOnce:
		return because(texts.Say("{0} commits its offsets in a transaction. They count only when the transaction commits.", r.Name), "processing.guarantee")
	case app.Commit == client.CommitAfter || app.Commit == client.CommitBefore || app.Output != "":
		return because(texts.Say("The application of {0} commits once for each poll, and that commit has not arrived yet.", r.Name), "enable.auto.commit", "commit", "max.poll.records")
	case r.cfg.EnableAutoCommit:
		reason := because(texts.Say("{0} commits only every {1} ms (auto.commit.interval.ms), inside poll.", r.Name, itoa(r.cfg.AutoCommitIntervalMs)), "enable.auto.commit", "auto.commit.interval.ms")
		if ms := r.msUntil(r.view.NextCommit); ms > 0 {
			reason.Detail = texts.Say("The next commit is due in {0}.", texts.Span(ms))
		}
		return reason
	case strings.HasPrefix(r.group.Name, sim.ConsoleGroup):
		return because(texts.Say("A console consumer without --group sets enable.auto.commit=false, and never commits."), "enable.auto.commit")
	}
	return because(texts.Say("{0} has enable.auto.commit=false, so it commits only when its application asks for it.", r.Name), "enable.auto.commit")
}
