package room

import (
	"errors"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/script/cmdline"
	"partita/engine/sim/timeline"
)

// Result is the outcome of one script line.
type Result struct {
	Line   int            // line number, starting at 1
	Text   string         // the text of the line
	Output string         // empty if the line printed nothing
	Error  string         // empty if the line succeeded
	phrase string         // the output or the error in translatable form (see texts.Say)
	sequel cmdline.Sequel // how an interactive console goes on after the line
}

// Phrase returns the output or the error in translatable form, so that each page can show it in its own language.
func (r *Result) Phrase() string { return r.phrase }

// Script is a list of lines that run in order. It continues after a line that fails. Blank lines and comments have
// no result.
type Script struct {
	Results []Result
	Denied  int // number of lines refused because only presenters may run them
	// Sent is an optional callback. It is called with the key and the value of each record that the script sends.
	Sent func(key, value []byte)
	// MayWait allows "expect … within=" in a live room. The caller of Run must then pause while Waits is true.
	MayWait bool
	// Waits is true if Run has stopped at such a line, because its condition does not hold yet. The next call of Run
	// checks the condition again.
	Waits bool

	console  script.Console // the variables and files of the sender; can be nil
	lines    []string
	terminal int // the terminal into which the lines were typed; 0: none
	next     int
	since    protocol.Time // the caller's time at which the line next was first run
	looked   bool          // true if all lines so far were read-only
	cut      bool          // true if the method Cut removed lines
	said     int           // bytes of output and errors so far
	asLive   bool          // whether the commands that a live room refuses are refused in every room
}

// Output limits in a live room, in bytes: maxLineOutputBytes for one line, and maxScriptOutputBytes for a whole script.
const (
	maxLineOutputBytes   = 512 << 10
	maxScriptOutputBytes = 2 << 20
)

// NewScript splits a text into the lines of a script. It keeps at most maxLines lines. The script runs with the
// variables and files of the console, which can be nil.
//
// A first line such as "# terminal 2" says that the user has typed the other lines into that terminal.
func NewScript(text string, console script.Console) *Script {
	s := &Script{looked: true, console: console}
	if first, rest, ok := strings.Cut(text, "\n"); ok && strings.HasPrefix(first, "# terminal ") {
		if terminal, _, ok := script.CutTerminal(first[2:] + " ."); ok {
			text, s.terminal = rest, terminal
		}
	}
	s.lines = script.SplitLines(text, maxLines, console)
	if len(s.lines) > maxLines {
		s.Cut(maxLines)
	}
	return s
}

// Len returns the number of lines.
func (s *Script) Len() int { return len(s.lines) }

// Cut removes all lines after the first n. Run then adds a result that says that these lines were not run.
func (s *Script) Cut(n int) { s.lines, s.cut = s.lines[:n], true }

// Script runs lines with the rights of the room's owner and returns their results.
func (r *Room) Script(now protocol.Time, lines string) []Result {
	s := NewScript(lines, r.config.Features.newConsole())
	r.Run(now, &Visitor{}, s, nil)
	return s.Results
}

// ScriptAsLive is like Script, but refuses the commands that a live room refuses. Those commands move the time, or
// replay or copy the run, so one of them can take a minute. Variables and files last from one call to the next.
func (r *Room) ScriptAsLive(now protocol.Time, lines string) []Result {
	s := NewScript(lines, r.sharedConsole)
	s.asLive = true
	r.Run(now, &Visitor{}, s, nil)
	return s.Results
}

// Run continues a visitor's script and reports whether the script is finished. If enough is not nil, Run calls it
// after each line and stops early when it returns true.
func (r *Room) Run(now protocol.Time, who *Visitor, s *Script, enough func() bool) (done bool) {
	r.Advance(now, maxWorkPerPacket)
	r.world.History.SetAuthor(who.signature())
	r.runner.Participant, r.runner.Muted, r.order.by = who.Standing == Participant, r.order.whyMuted(who), who.signature()
	r.runner.Sent, r.runner.Live = s.Sent, r.config.Live || s.asLive
	if s.MayWait {
		r.runner.Retry = func(within protocol.Time) { s.Waits = now-s.since < within }
	}
	console := r.runner.Console
	r.runner.Console, r.runner.Between = s.console, r.runDueWork
	paused := r.paused
	defer func() {
		if r.paused != paused {
			r.opening.halted = r.paused
		}
		r.world.History.SetAuthor("")
		r.runner.Participant, r.runner.Muted, r.runner.Sent, r.runner.Retry = false, "", nil, nil
		r.runner.Live, r.runner.Console = r.config.Live, console
		r.looked = s.looked
		r.changed = r.changed || !r.looked
	}()
	for s.next < len(s.lines) {
		if line := strings.TrimSpace(s.lines[s.next]); script.IsCommand(line) {
			if s.terminal > 0 {
				line = script.InTerminal(s.terminal, line)
			}
			if !s.Waits {
				s.since = now
			}
			s.Waits = false
			result := r.runScriptLine(s.next+1, line, maxScriptOutputBytes-s.said)
			if s.Waits {
				return false
			}
			s.Results = append(s.Results, result)
			if result.phrase == script.ForPresenters {
				s.Denied++
			}
			s.looked = s.looked && r.runner.Looked()
			r.followUser()
			if r.config.Live {
				s.countOutput(&result, r.runner.Cut())
			}
		} else if script.EndsStep(line) && !r.runner.Live {
			r.runScriptLine(s.next+1, line, 0)
			r.followUser()
			s.looked = false
		}
		if s.next++; enough != nil && enough() {
			return false
		}
	}
	if s.cut {
		told := texts.Say("Too many lines came at once, so nothing from line {0} on was run. Wait a minute, then send fewer lines.", itoa(int32(s.next+1)))
		s.Results = append(s.Results, Result{Line: s.next + 1, Error: texts.Plain(told), phrase: told})
		s.cut = false
	}
	return true
}

// countOutput adds the size of a line's output to the script's total. The parameter cut says whether that output
// was truncated. When the total reaches maxScriptOutputBytes, countOutput adds the notice that further output is hidden.
func (s *Script) countOutput(result *Result, cut bool) {
	left := maxScriptOutputBytes - s.said
	if s.said += len(result.Output) + len(result.Error); left <= 0 || s.said < maxScriptOutputBytes && (!cut || left >= maxLineOutputBytes) {
		return
	}
	s.said = max(s.said, maxScriptOutputBytes)
	told := texts.Say("The output is too long, so only errors are shown from line {0} on. All lines still run.", itoa(int32(result.Line+1)))
	s.Results = append(s.Results, Result{Line: result.Line, Output: texts.Plain(told), phrase: told})
}

// runScriptLine runs one script line and returns its result. In a live room, the parameter left limits the output,
// in bytes.
func (r *Room) runScriptLine(number int, line string, left int) Result {
	result := Result{Line: number, Text: line}
	if r.config.Live {
		r.runner.MaxOutput = max(1, min(maxLineOutputBytes, left))
		defer func() { r.runner.MaxOutput = 0 }()
	}
	output, err := r.runLine(line)
	if r.config.Live && left <= 0 {
		output = ""
	}
	result.Output, result.phrase, result.sequel = output, output, r.runner.Sequel()
	if said := r.runner.Said(); output != "" && strings.HasPrefix(said, texts.Words) {
		result.phrase = said
	}
	if err != nil {
		if !r.runner.RanShell() { // If a shell's line fails, keep the output that it printed before the error.
			result.phrase = ""
		}
		result.Error, result.phrase = err.Error(), texts.FailurePhrase(result.phrase, err)
	}
	return result
}

// WasReadOnly reports whether the last script changed nothing, so that viewers need no new frame.
func (r *Room) WasReadOnly() bool { return r.looked }

func (r *Room) runScript(now protocol.Time, s *session, body []byte) error {
	if len(body) < 4 {
		return errors.New("the script packet is too short")
	}
	lines := r.sessionScript(s, body[4:])
	if len(lines.lines) > 0 && script.IsStart(lines.lines[0]) && timeline.Of(r.world) != nil {
		r.tellStory(now, &s.who, lines)
	} else {
		r.Run(now, &s.who, lines, nil)
	}
	r.queueResults(s, body[:4], lines.Results)
	return nil
}

// ParseScriptPacket returns the script in a session's ToScript packet, and the visitor that sent it. ok is false
// for any other packet. The caller can run the script in steps and then pass the packet to AddResults.
func (r *Room) ParseScriptPacket(id Session, packet []byte) (who Visitor, lines *Script, ok bool) {
	s := r.session(id)
	if s == nil || !s.hello || len(packet) < 5 || packet[0] != ToScript {
		return Visitor{}, nil, false
	}
	return s.who, r.sessionScript(s, packet[5:]), true
}

// sessionScript returns a script that runs with the session's variables and files.
func (r *Room) sessionScript(s *session, text []byte) *Script {
	if s.console == nil {
		s.console = r.config.Features.newConsole()
	}
	return NewScript(string(text), s.console)
}

// AddResults queues the results of a script, to be sent to the session that sent the script. The caller passes the
// original packet and the script from ParseScriptPacket.
func (r *Room) AddResults(id Session, packet []byte, lines *Script) {
	if s := r.session(id); s != nil {
		r.queueResults(s, packet[1:5], lines.Results)
	}
}

// queueResults queues a FromResult packet. number is the request number from the ToScript packet.
func (r *Room) queueResults(s *session, number []byte, results []Result) {
	packet := append(append(s.out.bytes, FromResult), number...)
	for i := range results {
		result := &results[i]
		packet = AppendResult(packet, result.Line, result.phrase, result.Error != "", result.sequel)
	}
	s.out.bytes = packet
	r.endPacket(s)
}

// AppendResult appends the result of one line to a FromResult packet. A sequel becomes a second entry for the same
// line, whose first byte is the sequel's kind.
func AppendResult(packet []byte, line int, text string, failed bool, sequel cmdline.Sequel) []byte {
	add := func(kind byte, text string) {
		packet = appendUint32(append(packet, kind), uint32(line))
		packet = append(appendUint32(packet, uint32(len(text))), text...)
	}
	if failed {
		add(1, text)
	} else {
		add(0, text)
	}
	if sequel.Kind != 0 {
		add(byte(sequel.Kind), sequel.Text)
	}
	return packet
}

// clock lets the script commands play, pause and speed control the room's time.
type clock struct{ r *Room }

// Play starts the clock. After the last step of a story, the run goes on without the story.
func (c clock) Play() {
	if c.r.story.isAtEnd() {
		c.r.leaveStory()
	}
	c.r.story.holds = false
	c.r.paused, c.r.until, c.r.changed, c.r.overBudget = false, protocol.Forever, true, ""
}

func (c clock) PlayFor(ms protocol.Time) {
	c.r.leaveStory()
	c.Play()
	c.r.until, c.r.paused = c.r.world.Now().Plus(ms), ms <= 0
}

func (c clock) Pause() { c.r.paused, c.r.changed = true, true }

// Paused reports whether the room's time stands still.
func (c clock) Paused() bool { return c.r.paused }

// SetSpeed sets the ratio of simulated time to the caller's time, in thousandths.
func (c clock) SetSpeed(thousandths int32) { c.r.speed, c.r.changed = int64(thousandths), true }
