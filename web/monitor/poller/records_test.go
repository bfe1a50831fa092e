package poller

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// TestRecords checks that a room that watches a cluster draws the same record cells as the simulation. The
// operator must allow showing records; otherwise the room must reveal none. Masked fields must stay hidden.
func TestRecords(t *testing.T) {
	t.Parallel()
	const script = `topic delete orders
topic create places partitions=2
send places "{\"card\":4111}" key=truck-7 partition=0
send places hello key=truck-8 partition=0
send places bye partition=1`
	w := newPair(t, Config{}, script)
	blind := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	card, err := client.ParseMask("places:$.card")
	if err != nil {
		t.Fatal(err)
	}
	w.shown = client.Shown{Keys: true, Values: true, Masks: []client.Mask{card}}
	w.outside = w.watch(t, Config{})
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	cells := func(f *frame.Frame) (all []uint32) {
		for _, s := range f.Logs {
			all = append(all, s.Cells...)
		}
		return all
	}
	pollertest.Until(t, "the same cells", func() bool {
		v.Pull("places")
		var in, out []uint32
		if err := w.inside.Picture(24, func(f *frame.Frame) { in = cells(f) }); err != nil {
			t.Fatal(err)
		}
		w.outside.Picture(24, func(f *frame.Frame) { out = cells(f) })
		return len(in) == 3 && slices.Equal(in, out)
	})
	v.Ask(room.ToAsk, "why record places-0 0")
	if got := string(v.Next(room.FromAnswer)[5:]); !strings.Contains(got, "f\t"+texts.Say("key")+"\ttruck-7") || !strings.Contains(got, "•••") || strings.Contains(got, "4111") {
		t.Errorf("got first record %q, want key truck-7 and a masked card number", got)
	}
	blind.Ask(room.ToAsk, "why record places-0 0")
	if got := blind.Next(room.FromAnswer); got[4] != 1 || strings.Contains(string(got), "truck") {
		t.Errorf("with records disabled, got %q, want an error without record contents", got)
	}
}
