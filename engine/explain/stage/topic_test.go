package stage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/sim/picture"
)

const (
	oneRow    = "cluster group.initial.rebalance.delay.ms=0\ntopic create orders partitions=1\nproducer add shop topic=orders rate=0\n"
	twoOrders = "producer send shop tea key=ann\nproducer send shop pie key=bob\nadvance 1s\n"
	heron     = "consumer add Heron group=billing topics=orders auto.offset.reset=earliest"
	laptop    = "1224 432 topic "
)

func stageOf(t *testing.T, view, lines string) *frame.Stage {
	t.Helper()
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: lines})
	if err != nil {
		t.Fatal(err)
	}
	s := &r.Picture(24, "\n"+view).Stage
	check(t, s, view)
	return s
}

// words returns all texts of a picture, each between bars.
func words(s *frame.Stage) string {
	all := "|"
	for _, shape := range s.Shapes {
		if shape.Text != "" {
			all += texts.Plain(shape.Text) + "|"
		}
	}
	return all
}

// boxes returns the large boxes of a picture: "ann:tea" waits, and "ann:tea:1" has the colour 1.
func boxes(s *frame.Stage) string {
	var list []string
	for _, shape := range s.Shapes {
		if shape.Form == frame.FormRecord {
			list = append(list, strings.TrimSuffix(fmt.Sprint(shape.Key, ":", shape.Text, ":", shape.Color), ":0"))
		}
	}
	return strings.Join(list, " ")
}

// TestColourIsTheConsumer checks that a box has the colour of whoever processed it, for each way to read, in both views.
func TestColourIsTheConsumer(t *testing.T) {
	const transaction = "producer add office topic=orders rate=0 transactional.id=t\nadvance 1s\nproducer begin office\nproducer send office jam key=kim\nadvance 1s\n"
	for _, c := range []struct{ name, group, lines, want string }{
		{"nobody", "", twoOrders, "ann:tea bob:pie"},
		{"a member", "", twoOrders + heron + "\nadvance 2s", "ann:tea:1 bob:pie:1"},
		{"assign()", "", twoOrders + "consumer add Lynx group=billing assign=orders-0 auto.offset.reset=earliest\nadvance 2s", "ann:tea:2 bob:pie:2"},
		{"a share group", "", "share add Otter group=crew topics=orders\nadvance 10s\n" + twoOrders, "ann:tea:3 bob:pie:3"},
		{"the first of two groups", "", twoOrders + heron + "\nconsumer add Otter group=audit topics=orders\nadvance 2s", "ann:tea:1 bob:pie:1"},
		{"the viewer's group", "audit", twoOrders + heron + "\nconsumer add Otter group=audit topics=orders\nadvance 2s", "ann:tea bob:pie"},
		{"the script's group", "", twoOrders + heron + "\nconsumer add Otter group=audit topics=orders\npicture group=audit\nadvance 2s", "ann:tea bob:pie"},
		{"an aborted record", "", transaction + "producer abort office\nadvance 1s\nproducer send shop tea key=ann\n" + heron + " isolation.level=read_committed\nadvance 7s",
			"kim:jam abort:✕ ann:tea:1"},
		{"a tombstone", "", "producer send shop value=null key=ann\nadvance 1s", "ann:∅"},
	} {
		for _, view := range []string{laptop, "1224 432 brokers "} {
			if got := boxes(stageOf(t, view+c.group, oneRow+c.lines)); got != c.want {
				t.Errorf("%s, %s: got the boxes %q, want %q", c.name, view, got, c.want)
			}
		}
	}
}

// TestMechanismsAreDrawn checks that a part appears when the run needs it, and not before.
func TestMechanismsAreDrawn(t *testing.T) {
	const three = "topic create orders partitions=3\nproducer add shop topic=orders rate=0\n"
	const hot = "topic create orders partitions=8\nproducer add shop topic=orders rate=20/s keys=ann,ann,ann,bob\n"
	for _, c := range []struct{ before, then, want string }{
		{three, "producer send shop tea key=ann\nadvance 1s", "|hash(ann) % 3 = 2|"},
		{three + "producer send shop tea key=ann partition=0\nadvance 1s\n", "producer send shop tea\nadvance 1s", "|no key, so no hash|"},
		{oneRow + twoOrders, heron + " process=5s\nadvance 2s", "|bills ann's tea|"},
		{oneRow + twoOrders + heron + "\nadvance 1s\n", "advance 6s", "|committed: a restart begins here|"},
		{oneRow + twoOrders, heron + " sink=plain\nadvance 2s", "|2 bills|"},
		{oneRow + heron + " process=10s\nadvance 2s\n", "producer set shop rate=100/s\nadvance 2s", "|lag 19"},
		{oneRow + heron + " process=10s\nadvance 2s\n", "producer set shop rate=100/s\nadvance 2s", "|+19"},
		{oneRow + heron + "\nadvance 2s\n", "consumer freeze Heron\nadvance 1s", "|heartbeat|"},
		{oneRow + "topic create bills partitions=1\n", heron + " output=bills\nadvance 2s", "|writes to bills|"},
		{oneRow + twoOrders, "picture show=segments", "|active segment|"},
		{oneRow + twoOrders, "picture key=bob", "|outlined: the key bob|"},
		{hot + "advance 1s\n", "advance 9s", "|newest keys: ann 100%|"},
		{"topic create orders partitions=6\nsend orders tea key=ann\nadvance 1s\n", "picture boxes=large", "|tea|"},
		{"", "topic create many partitions=10000", "|topic, 10000 partitions|"},
	} {
		if got := words(stageOf(t, laptop, c.before)); strings.Contains(got, c.want) {
			t.Errorf("%q is drawn before %q", c.want, c.then)
		}
		if got := words(stageOf(t, laptop, c.before+c.then)); !strings.Contains(got, c.want) {
			t.Errorf("after %q: got the texts %s, want %q", c.then, got, c.want)
		}
	}
}

// TestArrowEndsAtTheNextRecord checks that a producer has one arrow, which ends in the row that it has just chosen.
func TestArrowEndsAtTheNextRecord(t *testing.T) {
	for _, view := range []string{laptop, "360 480 topic "} {
		shapes := stageOf(t, view, "topic create orders partitions=3\nproducer add shop topic=orders rate=0\nproducer send shop tea key=bob\nadvance 1s\n"+
			"producer send shop tea key=ann\nadvance 1s").Shapes
		next := shapes[slices.IndexFunc(shapes, func(s frame.Shape) bool { return s.ID == "next orders-2" })]
		hooks := slices.DeleteFunc(shapes, func(s frame.Shape) bool { return s.Form != frame.FormHook })
		if len(hooks) != 1 || hooks[0].X+hooks[0].W != next.X+next.W/2 || hooks[0].Y+hooks[0].H != next.Y {
			t.Errorf("%s: got the arrows %+v, want one that ends at %+v", view, hooks, next)
		}
	}
}

// TestEachPartCanBeSwitched presses each entry of the menu "Show", in a run that has something for each part.
func TestEachPartCanBeSwitched(t *testing.T) {
	const run = "link latency=300ms\ntopic create orders partitions=2\nproducer add shop topic=orders rate=4/s keys=ann,dan values=tea\n" +
		heron + " process=100ms sink=plain\nadvance 30s\n"
	const view = "1224 600 topic "
	usual := stageOf(t, view, run)
	if len(usual.Parts) != len(picture.Names) {
		t.Fatalf("the menu has %d entries, want %d", len(usual.Parts), len(picture.Names))
	}
	for i, entry := range usual.Parts {
		changes := false
		for ms := 100; ms <= 800 && !changes; ms += 100 { // a request is not always on its way
			later := fmt.Sprint(run, "advance ", ms, "ms\n")
			switched := stageOf(t, view, later+entry.Value)
			changes = switched.Parts[i].Chosen != entry.Chosen && !slices.Equal(switched.Shapes, stageOf(t, view, later).Shapes)
		}
		if !changes {
			t.Errorf("%q changes nothing", entry.Value)
		}
	}
}

// TestNeededPartStays checks that the lag is still drawn after the consumer has caught up.
func TestNeededPartStays(t *testing.T) {
	d := newDemo(t)
	d.run("consumer set Lynx process=5s\nproducer set shop rate=100/s")
	d.wait(4000)
	d.show(sizes[0], "topic")
	d.run("producer set shop rate=1/s\nconsumer set Lynx process=1ms")
	d.wait(30_000)
	if got := words(d.show(sizes[0], "topic")); !strings.Contains(got, "|lag: ") {
		t.Errorf("got the texts %s, want the lag", got)
	}
}
