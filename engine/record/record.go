// Package record writes down what happens in a live room, so that a playground can do it again.
package record

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"

	"partita/engine/codec"
	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/engine/size"
)

// The same commands at the same times give the same events. So a live room is written down as what came into
// it: lines, and the commands of tabs and Kafka clients. A page that plays them has the room again, and can go
// to any instant of it. A run's file is text:
//
//	partita run 2-1a2b3c4d           the version of the format; see room.RunMark
//	seed=7 date=1766336625000 …      what its cluster is made of; see head
//	0 topic create orders partitions=6        a line, so many milliseconds after the one before
//	300 !16777216 0 0a1f…            a command: its session, its broker, and its bytes
//	300 #0                           the first of these commands again
//	50 =p 3 1 4 120 2 0              a tab has processed two records: see sim.Reading
//	90000 .                          the end; at=60000 in the second line: where it opens

// recordedMost bounds what a room keeps of itself, in bytes: a class of thirty for some hours.
const recordedMost = 16 << 20

// partBytes is how much of it lies together, and afterMost what an entry has besides its words.
const partBytes, afterMost = 64 << 10, 24

// callsMost is how many commands are remembered, to be named by their number.
const callsMost = 1 << 14

// Run is what has come into a live room since it began, or since everything was cleared. It is a
// room.Recorder.
type Run struct {
	world *sim.World
	code  string
	from  protocol.Time // when it begins
	last  protocol.Time // of the newest entry
	parts [][]byte      // the text. What was written never changes, so that whoever takes it home shares it
	size  int           // of the text, in bytes
	calls map[string]int
	named int    // commands so far
	call  []byte // a buffer: of the one at hand
	bytes []byte // likewise, its bytes
	ended bool   // it did not fit, or the cluster ran out of memory

	forgotten bool
}

var _ room.Recorder = (*Run)(nil)

// Begin forgets what was recorded, and goes on with a world that is empty now.
func (r *Run) Begin(w *sim.World, code string) {
	*r = Run{world: w, code: code, from: w.Now(), last: w.Now(), calls: map[string]int{}}
}

// Line writes down a line that has changed the world.
func (r *Run) Line(text string) {
	if !strings.HasPrefix(text, "seat ") && text != "clear" { // seats are tabs, whose commands follow; clear begins anew
		r.add(text)
	}
}

// Command writes down a command of a client from outside.
func (r *Run) Command(broker int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	if r.ended || onlyAsks(cmd) {
		return
	}
	var fits bool
	if r.bytes, fits = codec.AppendRecorded(r.bytes[:0], cmd); !fits {
		r.ended = true // presenters seldom change settings and rights with Kafka's tools, so a run cannot contain that
		return
	}
	r.call = strconv.AppendInt(append(r.call[:0], '!'), int64(from), 10)
	if tok == 0 {
		r.call = append(r.call, '-') // nobody waits for the answer
	} else {
		r.call = append(r.call, ' ')
	}
	r.call = append(strconv.AppendInt(r.call, int64(broker), 10), ' ')
	r.call = hex.AppendEncode(r.call, r.bytes)
	if n, known := r.calls[string(r.call)]; known {
		r.call = strconv.AppendInt(append(r.call[:0], '#'), int64(n), 10)
	} else {
		if r.named < callsMost {
			r.calls[string(r.call)] = r.named
		}
		r.named++
	}
	r.enter(r.call)
}

// Reading writes down what became known about the records of a tab or a Kafka client.
func (r *Run) Reading(reading *sim.Reading) {
	if !r.ended {
		r.call = reading.AppendText(append(r.call[:0], '='))
		r.enter(r.call)
	}
}

func (r *Run) add(entry string) { r.enter([]byte(entry)) }

func (r *Run) enter(entry []byte) {
	if r.ended = r.ended || r.size+len(entry) > recordedMost; r.ended {
		return
	}
	last, most := len(r.parts)-1, len(entry)+afterMost
	if last < 0 || cap(r.parts[last])-len(r.parts[last]) < most {
		r.parts, last = append(r.parts, make([]byte, 0, max(partBytes, most))), last+1
	}
	now, text := r.world.Now(), r.parts[last]
	r.size -= len(text)
	text = strconv.AppendInt(text, int64(now-r.last), 10)
	text = append(append(append(text, ' '), entry...), '\n')
	r.parts[last], r.last = text, now
	r.size += len(text)
}

// onlyAsks tells whether a command leaves a cluster as it is.
func onlyAsks(cmd protocol.Command) bool {
	if c, is := cmd.(*protocol.Metadata); is {
		return !c.Create
	}
	name := protocol.About(cmd).Name
	return strings.HasPrefix(name, "Describe") || strings.HasPrefix(name, "List") || strings.HasSuffix(name, "Describe") || strings.HasSuffix(name, "Fetch") && name != "ShareFetch" || name == "OffsetForLeaderEpoch"
}

// head says what the cluster of a run is made of.
func (r *Run) head() string {
	c := r.world.Config()
	text := "name=" + sim.Quote(r.code) + " seed=" + strconv.FormatUint(c.Seed, 10) + " live=" + strconv.FormatUint(uint64(c.LiveID), 10) +
		" date=" + strconv.FormatInt(int64(r.from), 10) +
		" latency=" + strconv.Itoa(int(c.LatencyMs)) + " brokers=" + strconv.Itoa(c.Cluster.Brokers) + " between=" + strconv.Itoa(int(c.Cluster.LatencyMs)) +
		" buffer=" + strconv.Itoa(int(c.Buffer)) + " topics=" + strconv.Itoa(c.Topics) + " partitions=" + strconv.Itoa(c.Partitions)
	for i, s := range c.Broker {
		if !slices.ContainsFunc(c.Broker[i+1:], func(later protocol.ConfigEntry) bool { return later.Name == s.Name }) {
			text += " " + s.Name + "=" + sim.Quote(s.Value)
		}
	}
	return text + "\n"
}

// File is the run so far, as a playground opens it, in pieces, and from when until when it goes. Nothing of it
// is copied: its room stands still meanwhile.
func (r *Run) File() (pieces [][]byte, from, to protocol.Time) {
	pieces, to = append([][]byte{[]byte(room.RunMark + r.head())}, r.parts...), r.last
	if !r.ended {
		to = r.world.Now()
		pieces = append(pieces, append(strconv.AppendInt(nil, int64(to-r.last), 10), " .\n"...))
	}
	return pieces, r.from, to
}

// Size is what the recording takes, in bytes.
func (r *Run) Size() int64 {
	return int64(max(r.size, len(r.parts)*partBytes)) + int64(len(r.calls))*size.Command
}

// Forget gives the memory back that the recording takes: there is none to take home any more, until
// everything is cleared.
func (r *Run) Forget() { r.parts, r.size, r.calls, r.ended, r.forgotten = nil, 0, nil, true, true }

// Forgotten tells whether it was.
func (r *Run) Forgotten() bool { return r.forgotten }

// End ends it: from now on something happens that no command says, such as a lack of memory.
func (r *Run) End() { r.ended = true }
