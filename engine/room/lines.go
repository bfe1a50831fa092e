package room

import (
	"errors"
	"strings"

	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/tools"
)

// Result is what one script line gave.
type Result struct {
	Line   int    // from 1
	Text   string // the line
	Output string // empty if it had nothing to say
	Error  string // empty if it went well
	told   string // the output or the error, as a phrase
}

// Told is the output or the error, as a phrase, which each page tells in its own language.
func (r *Result) Told() string { return r.told }

// Script is lines that run one after another. It goes on after a line that fails. Blank
// lines and comments have no result.
type Script struct {
	Results []Result
	Denied  int // lines that only presenters may run
	lines   []string
	next    int
	looked  bool // so far it did nothing else
	cut     bool // there were more
	said    int  // bytes, so far
}

// Where lines come from others, saidMost bounds what one of them says, and scriptSaidMost what all
// of a script say together, in bytes.
const (
	saidMost       = 512 << 10
	scriptSaidMost = 2 << 20
)

// NewScript makes a script of the lines of a text.
func NewScript(text string) *Script {
	s := &Script{lines: strings.Split(text, "\n"), looked: true}
	if len(s.lines) > linesMost {
		s.Cut(linesMost)
	}
	return s
}

// Len is the number of lines.
func (s *Script) Len() int { return len(s.lines) }

// Cut takes away all lines after the first n. The result of the next one says so.
func (s *Script) Cut(n int) { s.lines, s.cut = s.lines[:n], true }

// Script runs lines of whose room it is.
func (r *Room) Script(now protocol.Time, lines string) []Result {
	s := NewScript(lines)
	r.Run(now, &Visitor{}, s, nil)
	return s.Results
}

// Run goes on with a visitor's script until it is done, or until enough says so between two
// lines.
func (r *Room) Run(now protocol.Time, who *Visitor, s *Script, enough func() bool) (done bool) {
	r.Advance(now, packetMost)
	r.world.By(who.signs())
	r.runner.Participant, r.runner.Muted, r.order.by = who.Standing == Participant, r.order.whyMuted(who), who.signs()
	paused := r.paused
	defer func() {
		if r.paused != paused {
			r.opening.halted = r.paused
		}
		r.world.By("")
		r.runner.Participant, r.runner.Muted = false, ""
		r.looked = s.looked
		r.changed = r.changed || !r.looked
	}()
	for ; s.next < len(s.lines); s.next++ {
		if line := strings.TrimSpace(s.lines[s.next]); line != "" && !strings.HasPrefix(line, "#") {
			result := r.line(s.next+1, line, scriptSaidMost-s.said)
			s.Results = append(s.Results, result)
			if result.told == script.ForPresenters {
				s.Denied++
			}
			s.looked = s.looked && r.runner.Looked()
			if r.config.Live {
				s.count(&result, r.runner.Cut())
			}
		}
		if enough != nil && enough() {
			s.next++
			return false
		}
	}
	if s.cut {
		told := sim.Say("nothing from line {0} on was run: there were too many lines at once. Wait a minute, and send fewer", itoa(int32(s.next+1)))
		s.Results = append(s.Results, Result{Line: s.next + 1, Error: sim.Plain(told), told: told})
		s.cut = false
	}
	return true
}

// count counts what a line has said. cut: it had more to say. When there is no room for more, the
// result of one more line says so.
func (s *Script) count(result *Result, cut bool) {
	left := scriptSaidMost - s.said
	if s.said += len(result.Output) + len(result.Error); left <= 0 || s.said < scriptSaidMost && (!cut || left >= saidMost) {
		return
	}
	s.said = max(s.said, scriptSaidMost)
	told := sim.Say("from line {0} on you see only what went wrong: these lines say too much together. They are run all the same", itoa(int32(result.Line+1)))
	s.Results = append(s.Results, Result{Line: result.Line, Output: sim.Plain(told), told: told})
}

// line runs one line, which may say so many bytes in a live room.
func (r *Room) line(number int, line string, left int) Result {
	result := Result{Line: number, Text: line}
	if r.config.Live {
		r.runner.Most = max(1, min(saidMost, left))
		defer func() { r.runner.Most = 0 }()
	}
	output, err := r.run(line)
	if r.config.Live && left <= 0 {
		output = ""
	}
	result.Output, result.told = output, output
	if said := r.runner.Said(); output != "" && strings.HasPrefix(said, sim.Words) {
		result.told = said
	}
	if err != nil {
		if !tools.IsLine(line) { // a tool prints the rows that it could read, and then names the missing rows
			result.told = ""
		}
		result.Error, result.told = err.Error(), tools.Told(result.told, err)
	}
	return result
}

// Looked reports whether the last script only looked: nobody has anything new to see.
func (r *Room) Looked() bool { return r.looked }

func (r *Room) runScript(now protocol.Time, s *session, body []byte) error {
	if len(body) < 4 {
		return errors.New("a script packet that is too short")
	}
	lines := NewScript(string(body[4:]))
	r.Run(now, &s.who, lines, nil)
	r.told(s, body[:4], lines.Results)
	return nil
}

// Scripted reads a packet of a session that is a script, for an owner who runs it piece by
// piece and then gives the packet to Told; ok is false for any other packet.
func (r *Room) Scripted(id Session, packet []byte) (who Visitor, lines *Script, ok bool) {
	s := r.session(id)
	if s == nil || !s.hello || len(packet) < 5 || packet[0] != ToScript {
		return Visitor{}, nil, false
	}
	return s.who, NewScript(string(packet[5:])), true
}

// AddResults queues the results of such a script.
func (r *Room) AddResults(id Session, packet []byte, lines *Script) {
	if s := r.session(id); s != nil {
		r.told(s, packet[1:5], lines.Results)
	}
}

// told queues results under the number of the packet that asked for them.
func (r *Room) told(s *session, number []byte, results []Result) {
	packet := append(append(s.out.bytes, FromResult), number...)
	for i := range results {
		failed, text := byte(0), results[i].told
		if results[i].Error != "" {
			failed = 1
		}
		packet = appendUint32(append(packet, failed), uint32(results[i].Line))
		packet = append(appendUint32(packet, uint32(len(text))), text...)
	}
	s.out.bytes = packet
	r.queued(s)
}

// clock is the room's own clock, for the verbs play, pause and speed.
type clock struct{ r *Room }

func (c clock) Play() { c.r.paused, c.r.until, c.r.changed = false, protocol.Forever, true }

func (c clock) PlayFor(ms protocol.Time) {
	c.Play()
	c.r.until, c.r.paused = c.r.world.Now().Plus(ms), ms <= 0
}

func (c clock) Pause() { c.r.paused, c.r.changed = true, true }

// SetSpeed sets virtual time against the caller's, in thousandths.
func (c clock) SetSpeed(thousandths int32) { c.r.speed, c.r.changed = int64(thousandths), true }
