// Package history keeps the recent history of a world, and describes its events to users in translatable sentences.
// Package why builds its explanations from this history.
package history

import (
	"slices"

	"partita/engine/base/size"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// World is what a Log asks about the simulated clients.
type World interface {
	ClientName(s protocol.Session) string
}

// Log holds the script lines, the notable events of the cluster and the clients, and each group's polls and commits. Its
// size is limited. Call Attach before any other method.
type Log struct {
	// OnNote receives the sentence for each event that is worth showing to the user. It can be nil.
	OnNote func(at protocol.Time, tone Tone, text string)
	// Step collects the routine events while the user steps through a run. It is nil at other times.
	Step *Step
	// Deferring is true while the world handles an event of the cluster. New sentences then wait for NoteEvent, so that
	// they follow the sentence of that event.
	Deferring bool
	Entries   []Entry // oldest first; read-only, because snapshots share it
	Moments   uint64  // the number of simulation steps, script lines and reached goals that had a visible effect
	Notable   int64   // the number of sentences so far that were good or bad news (not TonePlain)

	engine *cluster.Engine
	ledger *ledger.Ledger
	world  World
	now    *protocol.Time

	groupSteps []groupStep // polls and commits, oldest first; append-only
	names      []string    // the distinct client and group names that the polls and commits use; append-only
	sends      []send      // the records that script lines have sent, oldest first; append-only
	deferred   []Entry
	texts      int64  // total bytes of text in the fields Entries and names; see the method trim
	seq        int64  // sequence number of the newest entry
	line       int64  // sequence number of the entry for the running script line, or 0
	notes      int64  // the number of sentences passed to OnNote so far
	by         string // the author of the script lines; empty if anonymous
	signature  string // the text "author: line" for the running script line; empty once announced
}

// Attach connects the log to its cluster, to the ledger that names members and groups, and to its world.
func (l *Log) Attach(engine *cluster.Engine, names *ledger.Ledger, world World, now *protocol.Time) {
	l.engine, l.ledger, l.world, l.now = engine, names, world, now
}

// Unshare makes a shallow copy of a log independent of the original. Call Attach afterwards.
func (l *Log) Unshare() {
	l.OnNote, l.Step, l.deferred = nil, nil, nil
	e, s, n := len(l.Entries), len(l.groupSteps), len(l.names)
	l.Entries, l.groupSteps, l.names = l.Entries[:e:e], l.groupSteps[:s:s], l.names[:n:n]
	l.sends = slices.Clip(l.sends)
}

// Bytes returns the approximate memory of the log.
func (l *Log) Bytes() int64 {
	return size.HistoryEntry*int64(len(l.Entries)) + size.List(l.groupSteps) + size.List(l.sends) + l.texts
}

// Blocks calls visit for each array that the log can share with its copies.
func (l *Log) Blocks(visit func(id any, bytes int64)) {
	if len(l.Entries) > 0 {
		visit(&l.Entries[0], size.HistoryEntry*int64(len(l.Entries)))
	}
	if len(l.groupSteps) > 0 { // on average, append leaves an eighth of the array unused
		visit(&l.groupSteps[0], size.List(l.groupSteps)*9/8)
	}
	if len(l.sends) > 0 {
		visit(&l.sends[0], size.List(l.sends))
	}
}

// The limits of a log. Its lists of entries and of group steps can grow to twice their limit, and are then cut back.
const (
	maxEntries    = 1024
	maxGroupSteps = 2048
	maxTextsBytes = 4 << 20 // bytes
	maxStepNames  = 5 * maxGroupSteps
)

// What is the kind of a Entry.
type What uint8

// These are the kinds of entries.
const (
	ByCluster What = iota // an event of the cluster, in Event
	ByLine                // a user ran the script line in Text
	ByClient              // a simulated client reported Fact
	Crash                 // a simulated client crashed
	Freeze
	Thaw
	Restart
	Moved // a partition moved to a new owner, which starts at Event.Offset
	// Breached means that Event.Aux records, starting at Event.Offset, were lost, duplicated, reordered or
	// skipped. The field Verdict says which, and the field Setting names the setting that allowed it.
	Breached
	SendError // a producer gave up on sending Event.Aux records
	Achieved  // a goal was reached
	Chance    // a RequestFault dropped or delayed a request or its response
	Healed    // a group has now processed all its lost or skipped records of a partition
)

// Entry is one entry of a Log.
type Entry struct {
	Seq     int64 // sequence number, starting at 1
	Line    int64 // Seq of the script line that was running at the time, or 0
	Note    int64 // number of the event sentence that told users about it, from 1; 0 if none did
	What    What
	Fact    client.FactKind
	Verdict ledger.Verdict
	Event   protocol.Event // Event.At is always set; the other fields depend on What
	Who     string         // the name of the client involved
	Group   string
	Text    string // the script line or the event sentence; empty if Event gives the sentence
	Parts   string // for the kind ByClient: the partitions concerned, or the topic of a fatal error
	Tone    Tone
	Setting string // for the kind Breached: the setting that allowed the loss or other problem
}

// GroupStep is one poll or one commit of a group in a partition.
type GroupStep struct {
	At     protocol.Time
	Who    string
	Offset protocol.Offset // the first polled offset, or the committed offset
	End    protocol.Offset // one past the last polled offset
	Commit bool
}

// groupStep is the stored form of a GroupStep. A busy world creates thousands per second, so it has no pointers for
// the garbage collector to scan.
type groupStep struct {
	at          protocol.Time
	offset, end protocol.Offset
	topic       protocol.TopicID
	part        protocol.Partition
	who, group  int32 // indexes into Log.names
	commit      bool
}

// appendBounded appends x to a list. When the list reaches twice the limit (the parameter most), it keeps only the
// newer half, in a new array. It never overwrites an element, because snapshots may share the list.
func appendBounded[T any](list []T, x T, maximum int) []T {
	if len(list) >= 2*maximum {
		list = append(list[:0:0], list[len(list)-maximum:]...)
	}
	return append(list, x)
}

// add appends h to the log. The returned pointer is valid only until the next call.
func (l *Log) add(h Entry) *Entry {
	l.seq++
	h.Seq = l.seq
	if h.Line == 0 {
		h.Line = l.line
	}
	if h.Event.At == 0 {
		h.Event.At = *l.now
	}
	l.trim(h.length())
	l.Entries = appendBounded(l.Entries, h, maxEntries)
	return &l.Entries[len(l.Entries)-1]
}

// trim makes room for the given number of text bytes. While the texts exceed maxTextsBytes, it drops the older half of
// the history. This limit is needed because users can write long lines and use many names.
func (l *Log) trim(bytes int) {
	if l.texts += int64(bytes); l.texts <= maxTextsBytes && len(l.names) <= maxStepNames {
		return
	}
	for l.recountTexts(); l.texts > maxTextsBytes && len(l.Entries)+len(l.groupSteps) > 0; l.recountTexts() {
		l.Entries, l.groupSteps = l.Entries[(len(l.Entries)+1)/2:], l.groupSteps[(len(l.groupSteps)+1)/2:]
	}
	l.texts += int64(bytes)
}

// recountTexts recomputes the size of the texts, and removes the names that no stored poll or commit uses. It
// copies the lists, because snapshots may share them.
func (l *Log) recountTexts() {
	l.Entries = append(l.Entries[:0:0], l.Entries...)
	steps, names := append(l.groupSteps[:0:0], l.groupSteps...), l.names
	l.groupSteps, l.names, l.texts = steps, nil, 0
	for i := range l.Entries {
		l.texts += int64(l.Entries[i].length())
	}
	places := make([]int32, len(names)) // for each old index, the new index plus one; 0 if not used yet
	for i := range steps {
		for _, at := range [...]*int32{&steps[i].who, &steps[i].group} {
			if places[*at] == 0 {
				l.names = append(l.names, names[*at])
				l.texts += int64(len(names[*at]))
				places[*at] = int32(len(l.names))
			}
			*at = places[*at] - 1
		}
	}
}

// length returns the total size of the entry's texts, in bytes.
func (h *Entry) length() int {
	return len(h.Text) + len(h.Event.Bytes) + len(h.Who) + len(h.Group) + len(h.Parts)
}

func (l *Log) addGroupStep(who, group string, f groupStep) {
	l.trim(len(who) + len(group))
	f.at, f.who, f.group = *l.now, l.nameIndex(who), l.nameIndex(group)
	// Check whether f only repeats the group's previous commit. Search only the last 16 stored polls and commits.
	for i := len(l.groupSteps) - 1; i >= max(0, len(l.groupSteps)-16); i-- {
		o := &l.groupSteps[i]
		if o.topic != f.topic || o.part != f.part || o.group != f.group || o.commit != f.commit {
			continue
		}
		if f.commit && o.offset == f.offset && o.who == f.who {
			return // skip it: consumers commit the same offset every few seconds
		}
		break
	}
	l.groupSteps = appendBounded(l.groupSteps, f, maxGroupSteps)
}

// nameIndex returns the index of a name in l.names, and adds the name if it is new.
func (l *Log) nameIndex(of string) int32 {
	i := slices.Index(l.names, of)
	if i < 0 {
		i = len(l.names)
		l.names = append(l.names, of)
	}
	return int32(i)
}

// Reset removes all entries, polls and commits. Only the entry for the running script line stays.
func (l *Log) Reset() {
	n := len(l.Entries)
	if l.line == 0 || n == 0 || l.Entries[n-1].Seq != l.line {
		n++
	}
	l.Entries, l.groupSteps, l.sends = l.Entries[min(n-1, len(l.Entries)):], nil, nil
}

// MaskLines replaces each script line in the history with text if match returns true for the line. It copies the
// history first, because snapshots may share it.
func (l *Log) MaskLines(match func(line string) bool, text string) {
	l.Entries = append(l.Entries[:0:0], l.Entries...)
	for i := range l.Entries {
		if h := &l.Entries[i]; h.What == ByLine && match(h.Text) {
			h.Text = text
		}
	}
	l.recountTexts()
}

// GroupSteps returns the recent polls and commits of a group in one partition, oldest first.
func (l *Log) GroupSteps(group string, id protocol.TopicID, part protocol.Partition) (list []GroupStep) {
	for i := range l.groupSteps {
		if f := &l.groupSteps[i]; f.topic == id && f.part == part && l.names[f.group] == group {
			list = append(list, GroupStep{f.at, l.names[f.who], f.offset, f.end, f.commit})
		}
	}
	return list
}

// Entry returns the entry with the given sequence number, or nil if the log no longer has it.
func (l *Log) Entry(seq int64) *Entry {
	list := l.Entries
	if len(list) > 0 {
		if i := seq - list[0].Seq; i >= 0 && i < int64(len(list)) {
			return &list[i]
		}
	}
	return nil
}

// ViolationOf returns the violation that a history entry announced. It returns nil if the records were processed later, or
// if the violation is too old to be stored.
func (l *Log) ViolationOf(h *Entry) *ledger.Violation {
	list := l.ledger.Violations()
	for i := range list {
		b, ev := &list[i], &h.Event
		if h.What == Breached && b.At == ev.At && b.Verdict == h.Verdict && b.Group == h.Group && b.Client == h.Who &&
			b.Topic == ev.Topic && b.Partition == ev.Partition && b.Offset == ev.Offset {
			return b
		}
	}
	return nil
}

// SilenceBefore takes the history entry h for a member's removal after a session timeout. It returns how long the
// member had sent no heartbeat. ok is false for every other entry.
func (l *Log) SilenceBefore(h *Entry) (ms protocol.Time, ok bool) {
	if h.What != ByCluster || h.Event.Kind != protocol.KindMemberRemoved || protocol.Removal(h.Event.Aux) != protocol.RemovedSessionTimeout {
		return 0, false
	}
	return l.ledger.SessionTimeout(h.Event.Member)
}
