package room

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/frame"
	"partita/engine/kafka/batch"
	brokerconfig "partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
	"partita/engine/sim/timeline"
)

// RunMark is the first line of a recording's file (see package recording). It ends with a version that has two parts.
// Increase the first part when the file format changes. The second part is derived from the fields of the
// commands.
const RunMark = runWords + "2-" + codec.RunVersion + "\n"

// runWords is the text with which a recording's file begins, in every version of the format.
const runWords = "partita run "

// IsRecording reports whether a text is the file of a recording, in any version of the format.
func IsRecording(text string) bool { return strings.HasPrefix(text, runWords) }

// Recorder records all input of a live room, so that a playground can replay it.
type Recorder interface {
	// Begin is called with an empty world: at the start, and again after the world is cleared.
	Begin(w *sim.World, code string)
	// Line records a script line that changed the world. Command records a request of an external client. The room
	// runs all due simulation work before it calls either method.
	Line(text string)
	Command(broker int32, from Session, tok protocol.Token, cmd protocol.Command)
	// Reading records what a tab or a Kafka client has fetched, processed or dropped.
	Reading(r *ledger.Reading)
}

// runDueWork runs the simulation work that is due now, if the room is being recorded. This keeps the order the
// same in the live room and in the replay: first the due work, then the next input.
func (r *Room) runDueWork() {
	if r.config.Recorder != nil {
		r.world.Advance(r.world.Now(), 0)
	}
}

// replay is the parsed file of a run that was recorded in a live room.
type replay struct {
	head  string
	to    protocol.Time // the end time of the run
	last  int           // the number of the file's last line
	lines []replayLine
	calls []call
	// opened maps the compressed records of a batch to the decompressed records.
	opened map[string][]byte
	// lowered is true if the replay has lower limits than the header asks for.
	lowered bool
}

// replayLine is one recorded input and its time. The field line has one of five forms: a script line, "#" plus
// the index of a recorded command, "=" plus a ledger.Reading as text, "?" plus a request that a fault has hit, or ">"
// plus a sentence.
type replayLine struct {
	at     protocol.Time
	line   string
	number int // the line's number in the file
}

// call is a recorded command of an external client. It holds both the text from the file and the parsed fields.
type call struct {
	text   string
	from   Session
	broker int32
	waits  bool
	cmd    []byte
}

// parseReplay parses the recorded run in config.Script and returns the Config of a playground that replays it.
func parseReplay(config Config) (Config, error) {
	mark, rest, _ := strings.Cut(config.Script, "\n")
	if strings.TrimSpace(mark)+"\n" != RunMark {
		return config, texts.Refusal(texts.Say("This run was saved by another version of Partita, and this version cannot play it. Open it with the version that saved it."))
	}
	lines := strings.Split(strings.TrimSpace(rest), "\n")
	run, at := &replay{last: len(lines) + 1}, protocol.Time(-1)
	wrong := func(line int) (Config, error) {
		return config, texts.Refusal(texts.Say("line {0} of the script: {1}", itoa(int32(line+2)), texts.Say("This is not a run that Partita saved.")))
	}
	head, err := script.Parse(lines[0])
	if err != nil || len(head.Words) > 0 {
		return wrong(0)
	}
	config.Broker = nil
	for _, s := range head.Settings {
		n, err := strconv.ParseUint(s.Value, 10, 63)
		switch s.Name {
		case "at":
			at = protocol.Time(n)
			continue // Do not copy "at" to run.head, because the method replay.file writes a new value.
		case "name":
			config.Code, err = s.Value, nil
		case "seed":
			config.Seed, err = strconv.ParseUint(s.Value, 10, 64)
		case "live":
			config.liveID = uint32(n)
		case "date":
			config.Cluster.Date = protocol.Time(n)
		case "latency":
			config.latencyMs = int64(n)
		case "brokers":
			config.Cluster.Brokers = int(n)
		case "between":
			config.Cluster.LatencyMs = int64(n)
		case "bare":
			config.Bare = n != 0
		case "buffer":
			config.Buffer = int64(n)
		case "topics":
			config.Topics = int(n)
		case "partitions":
			config.Partitions = int(n)
		default:
			config.Broker, err = append(config.Broker, protocol.ConfigEntry{Name: s.Name, Value: s.Value}), nil
		}
		if err != nil {
			return wrong(0)
		}
		run.head += s.Name + "=" + texts.DoubleQuote(s.Value) + " "
	}
	if err := run.limitHeader(&config); err != nil {
		return config, lineError(2, err)
	}
	if len(config.Code) > texts.MaxNameBytes || config.Cluster.Brokers > cluster.MaxBrokers || at > script.MaxAdvanceMs ||
		max(config.latencyMs, config.Cluster.LatencyMs) > script.MaxLatencyMs {
		return wrong(0)
	}
	if conflict := brokerconfig.CheckDefaults(config.Broker); conflict != "" {
		return config, lineError(2, texts.Refusal(conflict))
	}
	for i, line := range lines[1:] {
		after, what, ok := strings.Cut(line, " ")
		ms, err := texts.ParseUpTo(after, 1<<40)
		if !ok || err != nil || what == "" {
			return wrong(i + 1)
		}
		run.to = run.to.Plus(protocol.Time(ms))
		isTooLong := len(what) > script.MaxLine && (what[0] == '>' || what[0] == '?')
		if isTooLong || run.to > script.MaxAdvanceMs {
			return wrong(i + 1)
		}
		switch what[0] {
		case '.':
			continue
		case '~':
			if !run.addDecompressed(what[1:]) {
				return wrong(i + 1)
			}
			config.Open = run.open
			continue
		case '!':
			c, ok := readCall(what[1:])
			if !ok {
				return wrong(i + 1)
			}
			run.calls = append(run.calls, c)
			what = "#" + strconv.Itoa(len(run.calls)-1)
		case '=':
			if _, ok := ledger.ParseReading(what[1:]); !ok {
				return wrong(i + 1)
			}
		case '+':
			if _, err := texts.ParseUpTo(what[1:], maxShiftMs); err != nil {
				return wrong(i + 1)
			}
		case '#':
			if n, err := texts.ParseUpTo(what[1:], 1<<31); err != nil || n >= uint64(len(run.calls)) {
				return wrong(i + 1)
			}
		default:
			if script.IsUnrecorded(what) {
				return wrong(i + 1)
			}
		}
		run.lines = append(run.lines, replayLine{run.to, what, i + 3})
	}
	config.run, config.Script = run, "advance "+strconv.Itoa(int(run.to))+"ms"
	if at >= 0 {
		config.Script += "\nseek " + strconv.Itoa(int(at)) + "ms"
	}
	return config, nil
}

func readCall(text string) (c call, ok bool) {
	end := strings.IndexAny(text, " -")
	if end < 0 {
		return c, false
	}
	from, err := texts.ParseUpTo(text[:end], 1<<62)
	broker, bytes, _ := strings.Cut(text[end+1:], " ")
	at, err2 := strconv.ParseUint(broker, 10, 31)
	raw, whole := texts.DecodeHex(bytes)
	_, err3 := codec.DecodeRecorded(raw)
	return call{text, Session(from), int32(at), text[end] == ' ', raw}, err == nil && err2 == nil && err3 == nil && whole && Session(from) >= protocol.AdminSession
}

// startReplay schedules the inputs of a recording on the room's timeline. The timeline applies them as time
// advances.
func (r *Room) startReplay(run *replay) {
	again, tokens := r.runner.ForWorld(r.world), protocol.Token(0)
	again.InSavedRun = true
	apply := func(line string) {
		if line[0] == '=' {
			reading, _ := ledger.ParseReading(line[1:])
			r.world.Ledger.NoteReading(&reading)
			return
		}
		if line[0] == '?' {
			r.replayFault(line[1:])
			return
		}
		if line[0] == '+' {
			ms, _ := texts.ParseUpTo(line[1:], maxShiftMs)
			r.world.ShiftDate(protocol.Time(ms))
			return
		}
		if line[0] == '>' {
			r.world.History.Announce(line[1:])
			return
		}
		if line[0] != '#' {
			again.Run(line)
			return
		}
		n, _ := texts.ParseUpTo(line[1:], 1<<31)
		c, tok := &run.calls[n], protocol.Token(0)
		if c.waits {
			tokens++
			tok = tokens
		}
		// Decode a copy, because the engine keeps references to the command's bytes.
		cmd, _ := codec.DecodeRecorded(append([]byte(nil), c.cmd...))
		r.world.SubmitTo(c.broker, c.from, tok, cmd)
	}
	tape := timeline.New(r.world, timelineBytes, func(line string) {
		apply(line)
		if r.world.CheckBudget(); r.world.Budget.Overspent() == "" { // The time that passes from now on is the delay of the next line.
			r.beginLine(run.lineNumber(timeline.Of(r.world).Done() + 1))
		}
	}, func() any { return r.builder.Snapshot() }, func(kept any) { r.builder.Restore(kept.(frame.Kept)) })
	for _, l := range run.lines {
		tape.ScheduleLine(l.at, l.line)
	}
	r.beginLine(run.lineNumber(0))
	r.runner.Whole = func() string { return run.file(r.world) }
}

// lineNumber returns the number in the file of the input with the given index.
func (run *replay) lineNumber(index int) int {
	if index < len(run.lines) {
		return run.lines[index].number
	}
	return run.last
}

// file returns the text of the recording's file, including the user's later edits. When the file is loaded, the
// replay starts at the world's current time.
func (run *replay) file(w *sim.World) string {
	text, last, named := []byte(RunMark+run.head+"at="+strconv.Itoa(int(w.Now()))+"\n"), protocol.Time(0), make([]bool, len(run.calls))
	timeline.Of(w).Edits(-1, func(at protocol.Time, line string) {
		if line[0] == '#' {
			if n, _ := texts.ParseUpTo(line[1:], 1<<31); !named[n] {
				named[n], line = true, "!"+run.calls[n].text
			}
		}
		text = append(strconv.AppendInt(text, int64(at-last), 10), ' ')
		text = append(append(text, line...), '\n')
		last = at
	})
	return string(append(strconv.AppendInt(text, int64(max(0, run.to-last, w.Now()-last)), 10), " ."...))
}

// A playground has no codecs. A recording therefore carries the decompressed records of each compressed batch: see
// record.AddDecompressed.

// addDecompressed stores the decompressed records of the batch in the newest call. The records are given in hexadecimal
// digits. It reports whether the digits are valid and the call produces a batch.
func (run *replay) addDecompressed(digits string) bool {
	records, ok := texts.DecodeHex(digits)
	if !ok || len(run.calls) == 0 {
		return false
	}
	c := &run.calls[len(run.calls)-1]
	cmd, _ := codec.DecodeRecorded(c.cmd)
	produce, ok := cmd.(*protocol.Produce)
	if !ok || len(produce.Batch) < batch.HeaderSize {
		return false
	}
	if run.opened == nil {
		run.opened = map[string][]byte{}
	}
	run.opened[string(produce.Batch[batch.HeaderSize:])] = records
	c.text += "\n0 ~" + digits // keeps the records when the run is saved again
	return true
}

// open implements Config.Open with the records that the recording carries.
func (run *replay) open(batches []byte) (all []byte) {
	for {
		h, err := batch.Parse(batches)
		if err != nil {
			return all
		}
		stored := batches[:h.Size()]
		batches = batches[h.Size():]
		if records, ok := run.opened[string(stored[batch.HeaderSize:])]; ok && h.Codec() != batch.None {
			start := len(all)
			all = append(append(all, stored[:batch.HeaderSize]...), records...)
			batch.SealDecompressed(all[start:])
		} else {
			all = append(all, stored...)
		}
	}
}
