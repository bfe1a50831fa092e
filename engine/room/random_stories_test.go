package room_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

var storyRooms = flag.Int("story-rooms", 0, "how many rooms TestRandomStories plays, with 10 stories each (default: 6 with -short, or else 24)")

const storiesPerRoom, storyFrameMs = 10, 100

// TestRandomStories plays overlapping events with simulated consumers and tabs, under all protocols. At each frame it
// compares three things: the sentences of the headline, the shapes of the picture, and what the consumers really did.
func TestRandomStories(t *testing.T) {
	rooms, played, checked := *storyRooms, 0, map[string]int{}
	if rooms == 0 {
		if rooms = 24; testing.Short() {
			rooms = 6
		}
	}
	for seed := range rooms {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			p := newPlay(t, seed, checked)
			for range storiesPerRoom {
				p.playStory()
			}
			p.finish()
			played++
		})
	}
	t.Logf("%d stories; frames with each claim: %v", played*storiesPerRoom, checked)
	for _, c := range claims {
		if checked[c.name] == 0 && played >= 24 {
			t.Errorf("no headline had the claim %q, so the test has not checked it", c.name)
		}
	}
}

// play is one room with random stories, and the truth about its consumers. The truth comes from the consumers
// themselves, and never from the group's history.
type play struct {
	*audit
	dice    *rand.Rand
	checked map[string]int
	names   []string
	tabs    map[string]*chair
	seen    map[*chair]int // the number of each tab's records that the log has
	lines   []string       // what the test has done, for a failure's message

	log    []work             // all processed records, in order
	by     map[place][]string // who processed each record, in order
	events []event

	memory
}

// work is one processed record.
type work struct {
	place
	name      string
	at        protocol.Time
	isUnwired bool // the picture had no wire from the partition to this consumer
}

// event is something that the test did to a consumer, in the words of a headline.
type event struct {
	name, verb string
	at         protocol.Time
}

func newPlay(t *testing.T, seed int, checked map[string]int) *play {
	p := &play{audit: newLiveRoom(t), dice: rand.New(rand.NewPCG(uint64(seed), 70)), checked: checked, names: []string{"Heron", "Lynx", "Otter"},
		tabs: map[string]*chair{}, seen: map[*chair]int{}, by: map[place][]string{}, memory: newMemory()}
	p.r.World().OnFact = func(c *sim.Consumer, f *client.Fact) {
		for o := f.Offset; f.Kind == client.FactProcessed && o < f.End; o++ {
			p.noteWork(c.Name, place{f.Partition, o})
		}
	}
	p.must("room start", "group protocol billing "+protocols[seed%3])
	for _, name := range []string{"Ann", "Bo"}[:seed/3%3] {
		p.names = append(p.names, name)
		p.openTab(name, "")
	}
	for range 160 {
		p.tick()
	}
	p.start()
	return p
}

func (p *play) noteWork(name string, at place) {
	p.log = append(p.log, work{place: at, name: name, at: p.now})
	p.by[at] = append(p.by[at], name)
}

// tick lets 50 ms pass. A tab's second exchange sends what the first has caused, so the room knows all that it did.
func (p *play) tick() {
	p.now += 50
	p.r.Advance(p.now, 0)
	for _, c := range p.seats {
		p.exchange(c)
		p.exchange(c)
		p.readTabs()
	}
}

func (p *play) readTabs() {
	for _, name := range p.names {
		if c := p.tabs[name]; c != nil {
			p.seen[c] = c.seat.EachProcessed(p.seen[c], func(partition protocol.Partition, offset protocol.Offset) {
				p.noteWork(name, place{partition, offset})
			})
		}
	}
}

// openSeat opens a tab as its page does. A reloaded page has its key, its name and its group.instance.id.
func (a *audit) openSeat(name, instance string) *chair {
	settings := "room=main\ngroup.id=billing\ntopics=orders\nprocess=100ms\nkey=" + name + strings.Repeat("k", room.MinKeyLength) + "\nname=" + name
	if instance != "" {
		settings += "\ngroup.instance.id=" + instance
	}
	seat, err := room.NewSeat(settings)
	if err != nil {
		a.t.Fatal(err)
	}
	c := &chair{seat: seat, session: a.r.Open(student)}
	a.seats = append(a.seats, c)
	if err := seat.Order(a.now, "online"); err != nil {
		a.t.Fatal(err)
	}
	return c
}

func (p *play) openTab(name, instance string) { p.tabs[name] = p.openSeat(name, instance) }

// playStory plays up to three events, which often overlap, and watches until the group has come to rest.
func (p *play) playStory() {
	for range 1 + p.dice.IntN(3) {
		p.disturb(p.names[p.dice.IntN(len(p.names))])
		p.watch([]int{0, 100, 400, 900, 2000, 4000, 12_000}[p.dice.IntN(7)])
	}
	for waited := 0; waited < 2000 || p.history().IsOpen(); waited += 500 {
		if p.watch(500); waited > 90_000 {
			p.fail("the rebalance does not end")
		}
	}
}

// finish lets a consumer catch up. Each repeat that a receipt has foreseen must then have happened.
func (p *play) finish() {
	p.do("producer remove shop")
	for _, name := range p.names {
		if !p.isRunning(name) {
			p.revive(name)
		}
	}
	p.run(90_000)
	p.readTabs()
	for _, at := range slices.SortedFunc(maps.Keys(p.announced), func(a, b place) int { return int(a.offset - b.offset) }) {
		if len(p.by[at]) < 2 {
			p.fail("a receipt counted %v as a repeat, but it was processed by %v", at, p.by[at])
		}
	}
}

func (p *play) watch(ms int) {
	for ; ms > 0; ms -= storyFrameMs {
		for range storyFrameMs / 50 {
			p.tick()
		}
		p.checkFrame(&p.r.Picture(48, "\n1600 1000 topic billing").Stage)
	}
}

func (p *play) history() *rebalance.History { return p.r.World().Ledger.GroupHistory("billing") }

// do runs a line, and reports whether the room has accepted it.
func (p *play) do(line string) bool {
	ok := p.runAs(teacher, line) == ""
	if ok {
		p.lines = append(p.lines, fmt.Sprint(p.now, " ", line))
	}
	return ok
}

// act runs the line for a simulated consumer or the line for a tab. The verbs say what a headline can call the result.
func (p *play) act(name, simulated, tab string, verbs ...string) {
	line := simulated
	if p.tabs[name] != nil {
		line = tab
	}
	if p.do(strings.ReplaceAll(line, "NAME", name)) {
		p.note(name, verbs...)
	}
}

func (p *play) note(name string, verbs ...string) {
	for _, verb := range verbs {
		p.events = append(p.events, event{name, verb, p.now})
	}
}

// stateOf returns the state of a consumer's process, in the words of its window. It is empty if the process runs.
func (p *play) stateOf(name string) string {
	if p.viewOf(name).Fatal == protocol.UnreleasedInstanceID {
		return "crashed" // The coordinator has refused the new process, because it still waits for the crashed one.
	}
	if c := p.tabs[name]; c != nil {
		switch {
		case c.seat.IsFrozen():
			return "frozen"
		case c.seat.HasCrashed():
			return "crashed"
		case c.seat.HasEnded():
			return "closed"
		}
		return ""
	}
	return [...]string{sim.Frozen: "frozen", sim.Crashed: "crashed", sim.Left: "closed"}[p.r.World().Consumer(name).State()]
}

func (p *play) isRunning(name string) bool { return p.stateOf(name) == "" }

func (p *play) viewOf(name string) client.ConsumerView {
	if c := p.tabs[name]; c != nil {
		return c.seat.View()
	}
	return p.r.World().Consumer(name).View()
}

func (p *play) revive(name string) {
	if p.stateOf(name) == "frozen" {
		p.act(name, "consumer thaw NAME", "member thaw billing NAME", "came back", "joined")
	} else {
		p.act(name, "consumer restart NAME", "seat restart NAME", "restarted", "joined")
	}
}

// disturb does something to a consumer.
func (p *play) disturb(name string) {
	restart := []string{"closed", "restarted", "joined"}
	switch n := p.dice.IntN(16); {
	case !p.isRunning(name) && n < 13:
		p.revive(name)
	case n < 2:
		p.act(name, "consumer leave NAME", "seat close NAME", "closed")
	case n < 4 || n == 13:
		p.act(name, "consumer crash NAME", "seat crash NAME", "crashed")
	case n == 4:
		p.act(name, "consumer freeze NAME", "member freeze billing NAME", "froze")
	case n < 7:
		p.act(name, "consumer freeze NAME working", "seat freeze NAME", "froze")
	case n == 7:
		p.act(name, "consumer restart NAME clean", "seat restart NAME", restart...)
	case n == 8 && p.tabs[name] != nil:
		p.reload(name)
		p.note(name, restart...)
	case n == 8:
		p.act(name, "consumer restart NAME", "", "crashed", "restarted", "joined")
	case n < 11:
		setting := "NAME group.instance.id=" + []string{"NAME", "NAME", ""}[p.dice.IntN(3)]
		p.act(name, "consumer set "+setting, "seat set "+setting, restart...)
	case n < 13:
		line := "group protocol billing " + protocols[p.dice.IntN(3)] + " NAME"
		p.act(name, line, line, restart...)
	case n == 14 && p.do("group protocol billing "+protocols[p.dice.IntN(3)]):
		for _, name := range p.names {
			p.note(name, append(restart, "crashed")...)
		}
	default:
		for i := p.dice.IntN(3); i >= 0 && len(p.names) < 8 && p.do("group add billing"); i-- {
			all := p.r.World().Consumers()
			if added := all[len(all)-1].Name; !slices.Contains(p.names, added) {
				p.names = append(p.names, added)
			}
			p.note(all[len(all)-1].Name, "joined", "restarted")
		}
	}
}

func (p *play) reload(name string) {
	p.lines = append(p.lines, fmt.Sprint(p.now, " reload ", name))
	old := p.tabs[name]
	p.closeTab(old)
	p.readTabs()
	p.openTab(name, old.seat.Picture().Instance)
}

// fail ends the room's test with the replay, the headline and the last lines that the test has run.
func (p *play) fail(format string, args ...any) {
	p.t.Helper()
	s := &p.r.Picture(48, "\n1600 1000 topic billing").Stage
	h := p.history()
	for i := max(0, len(h.Records)-2); i < len(h.Records); i++ {
		for _, m := range h.Replay(&h.Records[i]) {
			p.t.Logf("rebalance %d, at %d: %s", h.Records[i].Number, m.Steps[0].At, texts.Plain(m.Title))
		}
	}
	p.t.Fatalf("at %d: %s\n%s | %s\n%s\n%s", p.now, fmt.Sprintf(format, args...), texts.Plain(s.Title), texts.Plain(s.Detail), texts.Plain(s.Summary),
		strings.Join(p.lines[max(0, len(p.lines)-6):], "\n"))
}
