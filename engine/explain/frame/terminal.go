package frame

import (
	"partita/engine/base/texts"
	"partita/engine/explain/wait"
	"partita/engine/sim"
)

// Terminal describes one of the user's terminals. A page gets its lines with the question "terminal".
type Terminal struct {
	Number  uint8 // from 1
	Version int32 // changes with the terminal's lines
	// The following fields describe the program that runs in the terminal. They are empty without one.
	Client string // the name of its consumer or producer
	Topic  string
	Group  string `wire:"-"`
	Color  uint8  // the colour of a consumer, from 1 to 8; 0 for a producer
	Reads  bool   // it reads typed lines
	Status string // why a consumer prints nothing, as a translatable phrase; may be empty
}

func (b *Builder) buildTerminals(f *Frame) {
	f.Terminals = f.Terminals[:0]
	for number := 1; number <= sim.MaxTerminals && len(b.world.Terminals.Programs) > 0; number++ {
		t := Terminal{Number: uint8(number)}
		for _, p := range b.world.Terminals.Programs {
			if p.Terminal == number {
				t.Version = (t.Version*31+int32(p.ID)*7+int32(p.Printed)*131+int32(len(p.Command)))&(1<<30-1) | 1<<30
			}
		}
		if p := b.world.Terminals.Foreground(number); p != nil {
			if t.Client, t.Topic, t.Reads = texts.Plain(texts.Excerpt(p.Client)), p.Topic, p.Read != nil; !t.Reads {
				b.describeConsumer(f, &t, p)
			}
		}
		if t.Version != 0 {
			f.Terminals = append(f.Terminals, t)
		}
	}
}

func (b *Builder) describeConsumer(f *Frame, t *Terminal, p *sim.Program) {
	c := b.world.Consumer(p.Client)
	t.Group = c.Group
	if h := b.world.Ledger.GroupHistory(c.Group); h != nil && h.Consumer(c.Name) != nil {
		t.Color = h.Consumer(c.Name).Color
	}
	finder := wait.Finder{World: b.world, Report: &b.report}
	switch t.Status = finder.TerminalLine(p); {
	case f.Paused && t.Status != "":
		t.Status = texts.Fill("{0} · {1}", texts.Say("the clock is paused"), t.Status)
	case f.Paused:
		t.Status = texts.Say("the clock is paused")
	}
}
