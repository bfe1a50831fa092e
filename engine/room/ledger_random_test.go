package room_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim/ledger"
)

var accountSeeds = flag.Int("account-seeds", 12, "how many classes TestAccountOfRandomClasses plays")

// class is a seeded random test run in which consumers of every kind join, fail and leave.
type class struct {
	*audit
	dice     *rand.Rand
	kind     string         // the setting that chooses the group's protocol
	silent   bool           // some consumers never report: Kafka clients and killed tabs
	passed   map[place]bool // records that the group committed before processing them
	wasCut   bool           // a tab lost its connection and reported late on a new connection
	arrivals int
}

// TestAccountOfRandomClasses compares the room's count of lost and duplicated records with what the consumers
// really processed. The room must never count too many, and must mark each uncertain record. Its counts must be
// exact once every tab has reported.
func TestAccountOfRandomClasses(t *testing.T) {
	var sum ledger.Totals
	var doubts ledger.Uncertainty
	for seed := range *accountSeeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := &class{audit: newAudit(newHall(t)), dice: rand.New(rand.NewPCG(uint64(seed), 4)), silent: seed%2 == 1, passed: map[place]bool{},
				kind: []string{"", "group.protocol=consumer", "", "group.protocol=consumer", "share=true", "partition.assignment.strategy=cooperative-sticky"}[seed/2%6]}
			c.play()
			got, d := c.r.World().Ledger.Totals(), c.r.World().Ledger.Uncertainty()
			sum.Duplicated, sum.Lost, sum.Skipped = sum.Duplicated+got.Duplicated, sum.Lost+got.Lost, sum.Skipped+got.Skipped
			doubts.Unreported, doubts.Fetched, doubts.Resent = doubts.Unreported+d.Unreported, doubts.Fetched+d.Fetched, doubts.Resent+d.Resent
		})
	}
	if t.Logf("%+v %+v", sum, doubts); min(sum.Duplicated, sum.Lost, sum.Skipped, doubts.Unreported, doubts.Fetched, doubts.Resent) == 0 {
		t.Error("a total or a doubt in the log line above is 0, so the random runs do not cover every outcome. Raise -account-seeds or extend disturb")
	}
}

func (c *class) play() {
	c.arrive()
	c.run(6_000)
	c.script("producer add p1 topic=orders rate=20/s keys=truck-1..truck-30")
	c.run(4_000)
	for range 24 {
		c.disturb()
		c.run(50 * int64(1+c.dice.IntN(120)))
		c.compare()
	}
	c.script("producer remove p1")
	c.resumeAll()
	c.run(20_000)
	for _, seat := range c.seats {
		if !seat.gone {
			c.closeTab(seat)
		}
	}
	for _, consumer := range slices.Clone(c.r.World().Consumers()) {
		c.r.Script(c.now, "consumer remove "+consumer.Name) // a simulated consumer's losses count only after it releases its partitions
	}
	c.run(2_000)
	missed := c.compare()
	got, d := c.r.World().Ledger.Totals(), c.r.World().Ledger.Uncertainty()
	if got.Lost+got.Skipped < missed {
		c.t.Errorf("%d records were committed but never processed; the room counts fewer as lost or skipped: %+v", missed, got)
	}
	// After a tab has reported late, the room may never learn the order in which the reported records were
	// processed.
	if _, again := c.truth(); !c.silent && (got.Duplicated != again || len(d.Tabs) > 0 || d.Unknown() > 0 && !c.wasCut) {
		c.t.Errorf("every tab has reported, so want exactly %d duplicates and no doubts; got %+v and %+v", again, got, d)
	}
	c.wantSameInReplay()
}

func (c *class) pick(list ...string) string { return list[c.dice.IntN(len(list))] }

// settings returns random settings for a new consumer.
func (c *class) settings() string {
	if c.kind == "share=true" {
		return c.kind + " process=" + c.pick("1ms", "150ms")
	}
	return c.kind + " process=" + c.pick("1ms", "60ms", "300ms") + " " + c.pick("", "", "commit=after", "commit=before", "threads=3")
}

func (c *class) arrive() {
	c.arrivals++
	c.sit(fmt.Sprint("tab", c.arrivals), c.settings())
}

// disturb performs one random action, such as adding, freezing or crashing a consumer.
func (c *class) disturb() {
	seat := c.seats[c.dice.IntN(len(c.seats))]
	switch n := c.dice.IntN(14); {
	case n < 2:
		c.arrive()
	case n == 2 && c.silent:
		c.arrivals++
		c.wire(c.pick("rdkafka", fmt.Sprint("app", c.arrivals)), c.settings())
	case n == 3 && len(c.wires) > 0:
		w := c.wires[c.dice.IntN(len(c.wires))]
		w.frozen = !w.frozen
	case n == 4:
		c.arrivals++
		reset := "auto.offset.reset=earliest "
		if c.kind == "share=true" {
			reset = "" // a share consumer refuses this setting
		}
		c.script(fmt.Sprintf("consumer add c%d group=billing topics=orders "+reset+"%s", c.arrivals, c.settings()))
	case n == 5 && c.kind != "share=true":
		c.reset()
	case seat.gone:
		c.arrive()
	case n == 6 || n == 7:
		seat.frozen = !seat.frozen
	case n == 8 && c.silent: // the browser kills the tab
		seat.gone = true
		c.r.Close(c.now, seat.session, false)
	case seat.frozen:
		seat.frozen = false
	case seat.cut:
		c.reconnect(seat)
	case n == 9:
		seat.cut = true
	case n == 10:
		c.silent = !c.closeTab(seat) || c.silent
	case n == 11:
		c.r.Script(c.now, c.pick("member freeze billing ", "member thaw billing ")+fmt.Sprint("tab", 1+c.dice.IntN(c.arrivals)))
	default:
		_ = seat.seat.Order(c.now, c.pick("crash", "crash", "leave", "restart", "restart")) // the seat may reject the order in its current state
	}
}

func (c *class) reconnect(seat *chair) {
	c.r.Close(c.now, c.comeBack(seat), false)
	seat.cut, c.wasCut = false, true
}

// reset empties the group and moves its offsets, as a presenter does.
func (c *class) reset() {
	c.resumeAll()
	c.run(100) // give the tabs time to receive the order to resume
	for _, seat := range c.seats {
		_ = seat.seat.Order(c.now, "leave")
	}
	for _, w := range c.wires {
		w.consumer.Close(c.now)
	}
	for _, consumer := range slices.Clone(c.r.World().Consumers()) {
		c.r.Script(c.now, "consumer remove "+consumer.Name)
	}
	for i := 0; i < 100 && (i < 11 || len(c.members()) > 0); i++ {
		c.run(1_000)
	}
	c.notePassed()
	c.shows("kafka-consumer-groups --group billing --topic orders --reset-offsets --execute " + c.pick("--to-latest", "--shift-by -7", "--shift-by 5"))
	c.notePassed()
	c.resumeAll()
}

// resumeAll unfreezes, reconnects and restarts the tabs' consumers, and unfreezes the Kafka clients.
func (c *class) resumeAll() {
	for i := 1; i <= c.arrivals; i++ {
		c.r.Script(c.now, fmt.Sprint("member thaw billing tab", i))
	}
	for _, w := range c.wires {
		w.frozen = false
	}
	for _, seat := range c.seats {
		if seat.frozen = false; seat.gone {
			continue
		}
		if seat.cut {
			c.reconnect(seat)
		}
		_ = seat.seat.Order(c.now, "restart")
	}
}

// eachRecord calls visit for each record. committed is true if the group has committed past the record.
func (c *class) eachRecord(visit func(at place, committed bool)) {
	e := c.r.World().Engine()
	g, _ := e.Group(room.TabsGroup)
	topic, _ := e.Topic(room.TabsTopic)
	for p := range protocol.Partition(topic.Partitions) {
		v, _ := e.Partition(topic.ID, p)
		o, _ := e.Committed(g.ID, room.TabsTopic, p)
		for offset := range v.LogEnd {
			visit(place{p, offset}, offset < o.Offset && g.Kind != protocol.GroupShare)
		}
	}
}

func (c *class) notePassed() {
	times, _ := c.truth()
	c.eachRecord(func(at place, committed bool) {
		if committed && times[at] == 0 {
			c.passed[at] = true
		}
	})
}

// compare checks the room's counts against what the consumers really processed. It returns the number of records
// that were committed but never processed. That number excludes the records that the room marks as uncertain.
func (c *class) compare() (missed int64) {
	c.t.Helper()
	for _, seat := range c.seats {
		c.exchange(seat) // deliver the reports that are in flight
	}
	c.notePassed()
	w := c.r.World()
	times, again := c.truth()
	topic, _ := w.Engine().Topic(room.TabsTopic)
	c.eachRecord(func(at place, committed bool) {
		n, unsure := w.Ledger.Processed(room.TabsGroup, topic.ID, at.partition, at.offset), w.Ledger.Unsure(room.TabsGroup, topic.ID, at.partition, at.offset)
		if n > times[at] || n < times[at] && !unsure {
			c.t.Fatalf("record %v was processed %d times, but the room counts %d (unsure: %v)", at, times[at], n, unsure)
		}
		if committed && times[at] == 0 && !unsure {
			missed++
		}
	})
	got, d := w.Ledger.Totals(), w.Ledger.Uncertainty()
	if got.Duplicated > again || got.Duplicated < again && d.Unknown() == 0 {
		c.t.Fatalf("got %d real duplicates, but the room has the totals %+v and the doubts %+v", again, got, d)
	}
	stillMissed := int64(0)
	for at := range c.passed {
		if w.Ledger.Processed(room.TabsGroup, topic.ID, at.partition, at.offset) == 0 {
			stillMissed++
		}
	}
	if got.Lost+got.Skipped > stillMissed {
		c.t.Fatalf("only %d records are still missed, but the room counts more as lost or skipped: %+v", stillMissed, got)
	}
	return missed
}
