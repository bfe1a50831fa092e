// Package recording records the input of a live room, so that a playground can replay it.
package recording

import (
	"encoding/hex"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

// The engine is deterministic: the same commands at the same times produce the same events. A recording therefore
// holds only a room's input: script lines, and the commands of tabs and Kafka clients. A page can replay the input
// to any point in time. The file is text, and each entry begins with the milliseconds since the previous entry:
//
//	partita run 2-1a2b3c4d               the format version; see room.RunMark
//	seed=7 date=1766336625000 …          the cluster's configuration (see head); at=60000 opens the run at that time
//	0 topic create orders partitions=6   a script line
//	300 !16777216 0 0a1f…                a command: session, broker and encoded bytes
//	0 ~1e00…                             the decompressed records of the command above; see AddDecompressed
//	0 ?16777216 101 Produce true         a network fault has hit this response; see room.Room.DecideFault
//	300 #0                               a repeat of command number 0
//	50 =p 3 1 4 120 2 0                  a tab has processed two records; see ledger.Reading
//	0 +52000                             the server did not run for 52 s; see room.Room.ShiftDate
//	0 >Later, at 07:36:52.123 UTC …      a sentence about the time after the last input; see Run.Note
//	90000 .                              the end of the run

// maxRecordedBytes is the size limit of a recording, in bytes. It is enough for a class of thirty for several hours.
const maxRecordedBytes = 16 << 20

// partBytes is the size of one chunk of the recording. maxEntryOverhead is the maximum size of an entry's time prefix and
// separators.
const partBytes, maxEntryOverhead = 64 << 10, 24

// maxCalls is the maximum number of distinct commands that the recorder remembers. When a remembered command is
// sent again, only its number is recorded.
const maxCalls = 1 << 14

// Run is the recorded input of a live room since it started or was last cleared. It implements room.Recorder.
type Run struct {
	world *sim.World
	code  string
	from  protocol.Time // start time of the recording
	last  protocol.Time // time of the newest entry
	parts [][]byte      // the text in chunks; append-only, so File can share them without copying
	size  int           // total length of the text, in bytes
	calls map[string]int
	named int    // number of commands written in full so far
	call  []byte // reused buffer for the current entry
	bytes []byte // reused buffer for the current encoded command
	ended bool   // recording has stopped, for example at the size limit

	ending []byte // the entries that Note has added; append-only, like parts
}

var _ room.Recorder = (*Run)(nil)

// Begin discards the recording and starts a new recording of w, which must be empty.
func (r *Run) Begin(w *sim.World, code string) {
	*r = Run{world: w, code: code, from: w.Now(), last: w.Now(), calls: map[string]int{}}
}

// Line records a script line that has changed the world.
func (r *Run) Line(text string) {
	// Skip lines such as "seat crash", which control the consumers in browser tabs. The tabs then send commands, and
	// those commands are recorded. Also skip the line "clear", because it starts a new recording.
	if !strings.HasPrefix(text, "seat ") && text != "clear" {
		r.add(text)
	}
}

// Command records a command from an external client.
func (r *Run) Command(broker int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	if r.ended || isReadOnly(cmd) {
		return
	}
	var fits bool
	if r.bytes, fits = codec.AppendRecorded(r.bytes[:0], cmd); !fits {
		// The command cannot be encoded, and a replay without it would differ, so stop recording.
		// TestEveryCommandHasItsPlace checks that clients cannot send such a command.
		r.ended = true
		return
	}
	r.call = strconv.AppendInt(append(r.call[:0], '!'), int64(from), 10)
	if tok == 0 {
		r.call = append(r.call, '-') // the sender expects no reply
	} else {
		r.call = append(r.call, ' ')
	}
	r.call = append(strconv.AppendInt(r.call, int64(broker), 10), ' ')
	r.call = hex.AppendEncode(r.call, r.bytes)
	if n, known := r.calls[string(r.call)]; known {
		r.call = strconv.AppendInt(append(r.call[:0], '#'), int64(n), 10)
	} else {
		if r.named < maxCalls {
			r.calls[string(r.call)] = r.named
		}
		r.named++
	}
	r.appendEntry(r.call)
}

// Reading adds an entry that says which Kafka records a browser tab or a Kafka client has fetched, processed or
// dropped.
func (r *Run) Reading(reading *ledger.Reading) {
	if !r.ended {
		r.call = reading.AppendText(append(r.call[:0], '='))
		r.appendEntry(r.call)
	}
}

func (r *Run) add(entry string) { r.appendEntry([]byte(entry)) }

func (r *Run) appendEntry(entry []byte) {
	if r.ended = r.ended || r.size+len(entry) > maxRecordedBytes; r.ended {
		return
	}
	last, maximum := len(r.parts)-1, len(entry)+maxEntryOverhead
	if last < 0 || cap(r.parts[last])-len(r.parts[last]) < maximum {
		r.parts, last = append(r.parts, make([]byte, 0, max(partBytes, maximum))), last+1
	}
	now, text := r.world.Now(), r.parts[last]
	r.size -= len(text)
	text = strconv.AppendInt(text, int64(now-r.last), 10)
	text = append(append(append(text, ' '), entry...), '\n')
	r.parts[last], r.last = text, now
	r.size += len(text)
}

// isReadOnly reports whether a command leaves the cluster's state unchanged.
func isReadOnly(cmd protocol.Command) bool {
	switch c := cmd.(type) {
	case *protocol.Metadata:
		return !c.Create
	case *protocol.OffsetFetch: // tells the group's history that a member starts to read
		return c.All
	}
	name := protocol.About(cmd).Name
	return strings.HasPrefix(name, "Describe") || strings.HasPrefix(name, "List") || strings.HasSuffix(name, "Describe") || strings.HasSuffix(name, "Fetch") && name != "ShareFetch" || name == "OffsetForLeaderEpoch"
}

// head returns the header line with the cluster's configuration.
func (r *Run) head() string {
	c := r.world.Config()
	text := "name=" + texts.DoubleQuote(r.code) + " seed=" + strconv.FormatUint(c.Seed, 10) + " live=" + strconv.FormatUint(uint64(c.LiveID), 10) +
		" date=" + strconv.FormatInt(int64(r.from), 10) +
		" latency=" + strconv.Itoa(int(c.LatencyMs)) + " brokers=" + strconv.Itoa(c.Cluster.Brokers) + " between=" + strconv.Itoa(int(c.Cluster.LatencyMs)) +
		" buffer=" + strconv.Itoa(int(c.Buffer)) + " topics=" + strconv.Itoa(c.Topics) + " partitions=" + strconv.Itoa(c.Partitions)
	if c.AnyClient {
		text += " bare=1"
	}
	for i, s := range c.Broker {
		if !lists.Has(c.Broker[i+1:], func(later protocol.ConfigEntry) bool { return later.Name == s.Name }) {
			text += " " + s.Name + "=" + texts.DoubleQuote(s.Value)
		}
	}
	return text + "\n"
}

// File returns the recording so far as the chunks of a file, and its start and end time. A playground can open
// that file. File does not copy the text, because copying would block the room.
func (r *Run) File() (pieces [][]byte, from, to protocol.Time) {
	pieces, to = append([][]byte{[]byte(room.RunMark + r.head())}, r.parts...), r.last
	if r.ended {
		pieces = append(pieces, []byte(endingNotice), r.ending)
	} else {
		to = r.world.Now()
		pieces = append(pieces, append(strconv.AppendInt(nil, int64(to-r.last), 10), " .\n"...))
	}
	return pieces, r.from, to
}

// Len returns the length of the recorded text, in bytes.
func (r *Run) Len() int { return r.size }

// Size returns the recording's memory use, in bytes.
func (r *Run) Size() int64 {
	return int64(max(r.size, len(r.parts)*partBytes)+cap(r.ending)) + int64(len(r.calls))*size.Command
}

// Forget discards the recorded input to free its memory. Until the room is cleared, the file has only the sentences
// from Note.
func (r *Run) Forget() { r.parts, r.size, r.calls, r.ended, r.last = nil, 0, nil, true, r.from }

// End stops recording. Call it when something happens that a replay cannot reproduce, such as running out of
// memory.
func (r *Run) End() { r.ended = true }
