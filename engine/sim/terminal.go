package sim

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// This file has the programs in the user's terminals. They are part of the world, so that their output goes back in
// time with it, and a script reproduces it.

// Limits of the terminals. A terminal forgets its oldest lines, and cuts a long line.
const (
	MaxTerminals     = 6
	maxTerminalLines = 500
	maxTerminalBytes = 1000 // of one line
)

// ConsoleGroup begins the name of the group that a console consumer makes for itself.
const ConsoleGroup = "console-consumer-"

// Program is a command that has run in a terminal, or still runs there.
type Program struct {
	ID int64 // from 1, in the order of the programs' starts
	// Terminal is from 1 to MaxTerminals. A program with 0 writes to a pipe: Terminals.OnPrint gets its output.
	Terminal   int
	Command    string
	Client     string        // the name of its consumer or producer; empty for a command that ends at once
	Topic      string        // the first topic of the client
	Running    bool          // the program has not ended
	Lines      []string      // the newest lines of its output and its input; a line can be a translatable phrase
	Printed    int64         // the number of all its lines
	Records    int64         // the number of records that it has printed or read from the keyboard
	LastRecord protocol.Time // when a consumer last printed a record

	// Format returns the lines for at most the last limit records of a FactProcessed. It is set for a consumer.
	Format func(w *World, f *client.Fact, limit int) []string
	// Explain returns the line that says why a consumer has ended without a record, or "". It is set for a consumer.
	Explain func(c *Consumer, w *World) string
	// Read sends the n-th typed line, from 1, as a record. It is set for a producer.
	Read func(w *World, p *Producer, line string, n int) error
}

// silentMs is how long a consumer must have printed nothing before its terminal says why. A shorter time would make that
// line flicker between records.
const silentMs = 5000

// IsSilent reports whether a program is a running consumer that has printed no record, or none lately.
func (p *Program) IsSilent(now protocol.Time) bool {
	return p.Running && p.Format != nil && (p.Records == 0 || now-p.LastRecord >= silentMs)
}

// Terminals holds the programs of a world, with their output.
type Terminals struct {
	OnPrint  func(line string) // receives the output of a Program without a terminal; can be nil
	Programs []Program         // the programs of all terminals, oldest first; read-only
	Started  int64             // the number of programs that have started
}

// Foreground returns the program that runs in a terminal, or nil. The pointer is valid until the world changes.
func (t *Terminals) Foreground(terminal int) *Program {
	return t.last(func(p *Program) bool { return p.Terminal == terminal && p.Running })
}

func (t *Terminals) last(fits func(p *Program) bool) *Program {
	for i := len(t.Programs) - 1; i >= 0; i-- {
		if fits(&t.Programs[i]) {
			return &t.Programs[i]
		}
	}
	return nil
}

// programOf returns the running program of a producer or of a consumer, or nil.
func (t *Terminals) programOf(name string, isProducer bool) *Program {
	return t.last(func(p *Program) bool { return p.Running && p.Client == name && (p.Read != nil) == isProducer })
}

// Add adds a program to its terminal, with the lines that it has printed so far.
func (t *Terminals) Add(p Program, lines ...string) {
	t.Started++
	p.ID, p.Running, p.Command = t.Started, p.Client != "", cutLine(p.Command)
	t.Programs = append(lists.RemoveFunc(t.Programs, func(o Program) bool { return o.Terminal == 0 && !o.Running }), p)
	t.Print(&t.Programs[len(t.Programs)-1], lines...)
}

// freeName returns a name for the client of a terminal. The client of the previous program may still be closing.
func (w *World) freeName(kind string, terminal int) string {
	name := kind + "-" + itoa(int64(terminal))
	for n := int64(2); w.Consumer(name) != nil || w.Producer(name) != nil; n++ {
		name = kind + "-" + itoa(int64(terminal)) + "." + itoa(n)
	}
	return name
}

// RunConsumer starts a consumer as a program with a Format. It logs in as Admin.
func (w *World) RunConsumer(p Program, cfg client.ConsumerConfig, settings string) error {
	if old := w.Terminals.Foreground(p.Terminal); old != nil { // the user has gone back in time, into the wait of a pipe
		w.Interrupt(old)
	}
	cfg.ClientID = cmp.Or(cfg.ClientID, w.freeName("consumer", p.Terminal))
	c, err := w.addConsumer(cfg, settings, true)
	if err == nil {
		c.prints, p.Client = true, c.Name
		w.Terminals.Add(p)
	}
	return err
}

// RunProducer starts a producer as a program with a Read function. It logs in as Admin.
func (w *World) RunProducer(p Program, cfg client.ProducerConfig, settings string) error {
	if cfg.ClientID == consoleName {
		cfg.ClientID = w.freeName("producer", p.Terminal)
	}
	producer, err := w.addProducer(cfg, Generator{Topic: p.Topic}, settings, &network{latency: w.latency, user: Admin})
	if err == nil {
		producer.typed, p.Client = true, producer.Name
		w.Terminals.Add(p)
	}
	return err
}

// Type gives a line to the producer that runs in a terminal. A line that it cannot read ends it, as in Kafka.
func (w *World) Type(p *Program, line string) {
	p.Records++
	terminal, read, n := p.Terminal, p.Read, int(p.Records)
	w.Terminals.Print(p, ">"+texts.Plain(line))
	p = w.Terminals.Foreground(terminal)
	if err := read(w, w.Producer(p.Client), line, n); err != nil {
		w.Terminals.Print(w.Terminals.Foreground(terminal), texts.ErrorPhrase(err))
		w.Producer(w.Terminals.Foreground(terminal).Client).EndTool()
	}
}

// Interrupt ends a program as Ctrl-C does. A consumer commits and leaves, and a producer sends what it still has.
func (w *World) Interrupt(p *Program) {
	name, terminal, isProducer := p.Client, p.Terminal, p.Read != nil
	if terminal != 0 {
		w.Terminals.Print(p, "^C")
	}
	if isProducer {
		w.Producer(name).EndTool()
		return
	}
	c := w.Consumer(name)
	c.endProgram(Left)
	c.EndTool()
}

// CloseTerminal interrupts the program of a terminal, and forgets the terminal's lines.
func (w *World) CloseTerminal(terminal int) {
	if p := w.Terminals.Foreground(terminal); p != nil {
		w.Interrupt(p)
	}
	w.Terminals.Programs = lists.RemoveFunc(w.Terminals.Programs, func(p Program) bool { return p.Terminal == terminal })
}

// endProgram ends the program of a consumer, with the last words of kafka-console-consumer.
func (c *Consumer) endProgram(state State) {
	p := c.world.Terminals.programOf(c.Name, false)
	if c.prints = false; p == nil {
		return
	}
	last := []string{"Processed a total of " + itoa(p.Records) + " messages"}
	if code := c.View().Fatal; state == Crashed {
		last[0] = "Killed"
	} else if code != 0 {
		last = append([]string{"ERROR Error processing message, terminating consumer process: " + code.String()}, last...)
	}
	if p.Records == 0 && p.Terminal != 0 && p.Explain != nil {
		if line := p.Explain(c, c.world); line != "" {
			last = append(last, line)
		}
	}
	if p.Running = false; p.Terminal != 0 {
		c.world.Terminals.Print(p, last...)
	}
}

// endProgram ends the program of a producer.
func (p *Producer) endProgram() {
	if program := p.world.Terminals.programOf(p.Name, true); program != nil && p.typed {
		program.Running = false
	}
}

// printRecords prints the records that the consumer of a program has processed.
func (c *Consumer) printRecords(f *client.Fact) {
	p := c.world.Terminals.programOf(c.Name, false)
	n := int(f.End - f.Offset)
	p.LastRecord = c.world.now
	if p.Records += int64(n); p.Terminal != 0 {
		p.Printed += int64(max(0, n-maxTerminalLines))
		c.world.Terminals.Print(p, p.Format(c.world, f, maxTerminalLines)...)
	} else if c.world.Terminals.OnPrint != nil {
		c.world.Terminals.Print(p, p.Format(c.world, f, n)...)
	}
}

// BatchOf returns the uncompressed batch with the records of a FactProcessed, as Hooks.Mask lets users see it. If the
// log no longer has the record, the batch has only its key and value.
func (w *World) BatchOf(f *client.Fact) []byte {
	bytes := f.Batch
	if bytes == nil {
		bytes = w.engine.Peek(f.ID, f.Partition, f.Offset, 1)
	}
	if h, err := batch.Parse(bytes); err != nil || h.BaseOffset > int64(f.Offset) {
		var b batch.Builder
		b.Reset(nil)
		b.Header.BaseOffset = int64(f.Offset)
		b.Add(-1, f.Key, f.Value, nil)
		bytes = b.Finish()
	} else if h.Codec() != batch.None && w.cfg.Open != nil {
		bytes = w.cfg.Open(bytes)
	}
	return w.Masked(bytes)
}

// Print appends lines to a program's output. It can make the pointer p invalid.
func (t *Terminals) Print(p *Program, lines ...string) {
	for _, line := range lines {
		if p.Terminal != 0 {
			p.Lines = append(p.Lines, cutLine(line))
		} else if t.OnPrint != nil {
			t.OnPrint(line)
		}
	}
	p.Printed += int64(len(lines))
	terminal, left := p.Terminal, maxTerminalLines
	for i := len(t.Programs) - 1; i >= 0; i-- {
		switch o := &t.Programs[i]; {
		case o.Terminal != terminal:
		case left <= 0:
			t.Programs = lists.RemoveAt(t.Programs, i)
		default:
			o.Lines = o.Lines[max(0, len(o.Lines)-left):]
			left -= 1 + len(o.Lines)
		}
	}
}

func cutLine(line string) string {
	if len(line) <= maxTerminalBytes {
		return line
	}
	return strings.ToValidUTF8(texts.Plain(line)[:min(len(texts.Plain(line)), maxTerminalBytes)], "") + "…"
}

// Masked returns record batches as users are allowed to see them; see Hooks.Mask.
func (w *World) Masked(batches []byte) []byte {
	if w.Mask == nil {
		return batches
	}
	return w.Mask(batches)
}

// MaskReply masks the records in a Fetch or ShareFetch reply that users will see.
func (w *World) MaskReply(reply *protocol.Reply) {
	switch body := reply.Body.(type) {
	case *protocol.FetchReply:
		for i := range body.Parts {
			body.Parts[i].Records = w.Masked(body.Parts[i].Records)
		}
	case *protocol.ShareFetchReply:
		for i := range body.Parts {
			body.Parts[i].Records = w.Masked(body.Parts[i].Records)
		}
	}
}

// unshare prepares a shallow copy for a snapshot. It shares the lines, which only grow at the end.
func (t *Terminals) unshare() {
	t.OnPrint, t.Programs = nil, append(t.Programs[:0:0], t.Programs...)
	for i := range t.Programs {
		t.Programs[i].Lines = slices.Clip(t.Programs[i].Lines)
	}
}
