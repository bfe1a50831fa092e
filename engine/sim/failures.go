package sim

import (
	"strings"

	"partita/engine/ascii"
	"partita/engine/client"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// Failure is a record that a simulated consumer could not process.
type Failure struct {
	Offset protocol.Offset
	Times  int32         // that it was tried
	Remedy client.Remedy // what the consumer did about it last
	Shared bool          // in a share group, where it goes to somebody else, or nobody gets it any more
	Topic  string        // that it is written to, or was to be
	Fate   protocol.LetterFate
	To     protocol.TopicPartition // where its dead letter is, for LetterWritten
	Letter protocol.Offset
}

// failuresMost bounds what an account remembers: the newest.
const failuresMost = 16

// SkipSetting and ErrorTopic are the settings by which a group misses a record that it could not
// process, and gets it behind later ones.
const (
	SkipSetting = "on.error=skip"
	ErrorTopic  = "on.error.topic"
)

// noteFailed remembers a record that a consumer could not process. Who skips it has lost it for
// the group; who hands it to another topic has not.
func (w *World) noteFailed(c *Consumer, l *ledger, f *client.Fact) {
	a := l.account(f.ID, f.Partition)
	app := &c.machine.Config().App
	remedy := app.Remedy()
	failure, known := a.failure(f.Offset)
	known = known && failure.Remedy == remedy
	failure.Times, failure.Remedy, failure.Topic, failure.Shared = failure.Times+1, remedy, app.ErrorTopic, c.cfg.Share
	switch {
	case known, c.cfg.Share: // others get it, or a dead letter says that it was there
	case remedy == client.RemedySkip:
		a.told = a.told.cover(f.Offset, f.End)
		l.counts.Lost++
		w.breach(&Breach{Verdict: Lost, Client: c.Name, Group: c.Group, Topic: f.ID, Partition: f.Partition, Offset: f.Offset, Records: 1, Setting: SkipSetting})
	case remedy == client.RemedyTopic:
		w.handsOver = true
		a.handed = a.handed.cover(f.Offset, f.End)
	}
}

// failure is what is known of a record that could not be processed, and whether anything was before.
func (a *account) failure(o protocol.Offset) (f *Failure, known bool) {
	i := lists.Index(len(a.failures), func(i int) bool { return a.failures[i].Offset == o })
	if i >= 0 {
		return &a.failures[i], true
	}
	if len(a.failures) == failuresMost {
		a.failures = lists.RemoveAt(a.failures, 0)
	}
	a.failures = append(a.failures, Failure{Offset: o})
	return &a.failures[len(a.failures)-1], false
}

// noteLetter remembers what became of records that a share group has given up on.
func (w *World) noteLetter(ev *protocol.Event) {
	a := w.ledgers[ev.Group].account(ev.Topic, ev.Partition)
	for o := max(ev.Offset, ev.End-failuresMost); o < ev.End; o++ {
		f, _ := a.failure(o)
		f.Shared, f.Fate, f.Topic = true, protocol.LetterFate(ev.Epoch), string(ev.Bytes)
		if f.Fate == protocol.LetterWritten {
			f.To, _ = PartitionNamed(f.Topic)
			f.Topic, f.Letter = f.To.Topic, protocol.Offset(ev.Aux)+o-ev.Offset
		}
	}
}

// PartitionNamed reads orders-0: what stands after the last dash is the partition.
func PartitionNamed(text string) (tp protocol.TopicPartition, ok bool) {
	i := strings.LastIndexByte(text, '-')
	n, err := ascii.ParseUint(text[i+1:], 1<<31-1)
	if i <= 0 || err != nil {
		return tp, false
	}
	return protocol.TopicPartition{Topic: text[:i], Partition: protocol.Partition(n)}, true
}

// Failures lists the newest records of a partition that a group could not process, and has not
// processed since; lent.
func (w *World) Failures(group string, id protocol.TopicID, p protocol.Partition) []Failure {
	if a := w.ledgerNamed(group).find(id, p); a != nil {
		return a.failures
	}
	return nil
}
