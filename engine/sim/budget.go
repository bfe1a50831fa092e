package sim

import (
	"cmp"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// A file is as untrusted as a guest. This file decides how much memory and work a script, a link, a lesson or a saved
// run gets.

// The default limits. Memory, in bytes, and topics are also the defaults of a server's rooms.
const (
	UsualMemory = 512 << 20
	UsualTopics = 1000 // One Kafka Streams application can need dozens.
	UsualWork   = 50_000_000
)

// Limits says what the world of a file is allowed to use. Only a flag sets them, never a file. A field that is 0 has
// its default.
type Limits struct {
	Memory int64 // bytes, as World.Bytes counts them
	Work   int64 // the work of all lines together; see World.Spend
	// Topics and Partitions are passed to Config. They are also the most that a saved run can ask for.
	Topics, Partitions int
	// OnLine receives the number of each line of the file before that line runs. It can be nil.
	OnLine func(number int)
}

// OrUsual returns the limits with the default in each field that is 0.
func (l Limits) OrUsual() Limits {
	l.Memory, l.Work = cmp.Or(l.Memory, UsualMemory), cmp.Or(l.Work, UsualWork)
	l.Topics, l.Partitions = cmp.Or(l.Topics, UsualTopics), cmp.Or(l.Partitions, protocol.MaxPartitions)
	return l
}

// Buffer returns the Config.Buffer with which all producers together fill at most half of the memory.
func (l Limits) Buffer() int64 { return l.OrUsual().Memory / 2 / MaxProducers }

// FileBytes returns the size of the largest file. A file takes several times its size once it is parsed.
func (l Limits) FileBytes() int64 { return l.OrUsual().Memory / 16 }

// BeginLine calls OnLine if it is set.
func (l Limits) BeginLine(number int) {
	if l.OnLine != nil {
		l.OnLine(number)
	}
}

// Budget counts what a file has used. All worlds of one file share it, and going back in time returns nothing.
type Budget struct {
	Limits
	// Pause is set if a user watches the run, and can grant more. At a limit, the budget then doubles that limit, and
	// calls Pause with a phrase for the user. The world stops once, and is not overspent.
	Pause func(why string)

	spent     int64
	measureAt int64  // the value of spent at which the memory is measured next
	over      string // see Overspent
	mustHalt  bool   // true from a call of Pause until ShouldHalt has stopped the world
}

// NewBudget returns an unused budget.
func NewBudget(l Limits) *Budget { return &Budget{Limits: l.OrUsual()} }

// measureWork is the work between two measurements of the memory. A measurement scans the whole world.
const measureWork = 8192

// bytesPerWork is the size of the records and requests that count as one unit of work. So large records bring the
// next measurement closer.
const bytesPerWork = 256

// Spend adds work to the world's budget, if the world has one. The units are those of Advance. Lines, output and large
// requests count too, because they take time without steps.
func (w *World) Spend(work int64) {
	if w.Budget != nil {
		w.Budget.spent += work
	}
}

// Overspent returns a phrase that names the exceeded limit, or "". Time never advances again in a world whose budget is
// overspent. The budget can be nil.
func (b *Budget) Overspent() string {
	if b == nil {
		return ""
	}
	return b.over
}

// CheckBudget compares the work and the memory with their limits, and reports whether the world must stop.
func (w *World) CheckBudget() (stop bool) {
	b := w.Budget
	return b != nil && (b.over != "" || b.mustHalt || b.spent >= b.measureAt && b.check(w))
}

func (b *Budget) check(w *World) (stop bool) {
	b.measureAt = b.spent + measureWork
	held := w.Bytes()
	if w.Beside != nil {
		held += w.Beside.Bytes()
	}
	number := func(n int64) string { return strconv.FormatInt(n, 10) }
	switch {
	case held <= b.Memory && b.spent <= b.Work:
		return false
	case held > b.Memory && b.Pause != nil:
		b.Pause(texts.Say("This run has filled {0} MB of memory, so time is paused. Press Play to give it {1} MB.", number(b.Memory>>20), number(b.Memory>>19)))
		b.Memory *= 2
	case held > b.Memory:
		b.over = texts.Say("This run needs more than {0} MiB of memory. To raise the limit, use --max-room-memory.", number(b.Memory>>20))
	case b.Pause != nil:
		b.Pause(texts.Say("This run has taken {0} million steps, so time is paused. Press Play to give it as many again.", number(b.Work/1_000_000)))
		b.Work *= 2
	default:
		b.over = texts.Say("This run needs more than {0} million steps. To raise the limit, use --max-work.", number(b.Work/1_000_000))
	}
	b.mustHalt = true
	return true
}

// NewBeside returns an empty world with the configuration of w. The two worlds share their budget and stop together.
func (w *World) NewBeside() *World {
	other := New(w.cfg)
	other.Halt, other.Budget, other.Beside = w.Halt, w.Budget, w
	return other
}
