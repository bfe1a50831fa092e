package script

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// maxEvents is the maximum number of events that "show events" prints.
const maxEvents = 100_000

// showEvents prints all events so far as a tab-separated table, for export to a file. It gets the events by
// replaying the simulation in a new world.
func showEvents(r *Runner, _ *args) {
	t := r.tape()
	if t == nil {
		return
	}
	w := r.World.NewBeside()
	again := r.ForWorld(w)
	again.MaxWork = r.MaxWork
	r.Print("ms\tevent\tcode\ttopic\tpartition\tgroup\tmember\tepoch\toffset\tend\tnumber\ttext")
	left := maxEvents
	w.OnEvent = func(ev *protocol.Event) {
		if left--; left >= 0 {
			r.out = appendEvent(r.out, w, ev)
		}
	}
	now := r.World.Now()
	t.Edits(-1, func(at protocol.Time, line string) {
		if at <= now && left >= 0 {
			w.Advance(at, r.Budget())
			_, err := again.Run(line)
			r.Check(err)
		}
	})
	w.Advance(now, r.Budget())
	if left < 0 {
		r.Print("# " + itoa(int64(-left)) + " more: a file holds " + itoa(maxEvents))
	}
}

func appendEvent(out []byte, w *sim.World, ev *protocol.Event) []byte {
	number := func(n int64, there bool) {
		out = append(out, '\t')
		if there {
			out = strconv.AppendInt(out, n, 10)
		}
	}
	text := func(s string) {
		if out = append(out, '\t'); s != "" {
			out = texts.AppendCell(out, s)
		}
	}
	out = strconv.AppendInt(out, int64(ev.At), 10)
	text(ev.Kind.String())
	if ev.Code == protocol.None {
		text("")
	} else {
		text(ev.Code.String())
	}
	topic := w.Engine().TopicName(ev.Topic)
	text(topic)
	number(int64(ev.Partition), topic != "")
	text(w.Ledger.GroupName(ev.Group))
	member := ""
	if ev.Member != 0 {
		member = w.Ledger.MemberName(ev.Member)
	}
	text(member)
	number(int64(ev.Epoch), ev.Epoch != 0)
	number(int64(ev.Offset), ev.Offset != 0 || ev.End != 0)
	number(int64(ev.End), ev.End != 0)
	number(ev.Aux, ev.Aux != 0)
	text(printable(ev.Bytes))
	return append(out, '\n')
}

// printable returns b as a string if it is printable text. For other data, such as a record batch, it returns the
// length.
func printable(b []byte) string {
	if !utf8.Valid(b) || strings.ContainsFunc(string(b), func(c rune) bool { return c < ' ' || c == 0x7f }) {
		return itoa(int64(len(b))) + " bytes"
	}
	return string(b)
}
