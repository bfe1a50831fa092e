package sim

import (
	"math/rand/v2"
	"slices"
	"testing"

	"partita/engine/kafka/protocol"
)

func TestAgendaKeepsOrder(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var a eventQueue
	var want []due
	for range 2_000 {
		if r.IntN(3) > 0 || len(want) == 0 {
			a.add(due{at: protocol.Time(r.IntN(50))})
			want = append(want, due{at: a.heap[slices.IndexFunc(a.heap, func(d due) bool { return d.id == a.next })].at, id: a.next})
			continue
		}
		i := 0
		for j := range want {
			if want[j].before(&want[i]) {
				i = j
			}
		}
		if got := a.pop(); got.id != want[i].id {
			t.Fatalf("pop returned id %d at time %d, want id %d at time %d", got.id, got.at, want[i].id, want[i].at)
		}
		want = slices.Delete(want, i, i+1)
	}
}

func TestAccountCountsAndForgets(t *testing.T) {
	a := account{committed: -1}
	for o := protocol.Offset(10); o < 20; o++ {
		a.add(o)
	}
	a.add(12)
	a.add(12)
	if a.count(9) != 0 || a.count(10) != 1 || a.count(12) != 3 || a.count(20) != 0 {
		t.Fatalf("got counts %d %d %d %d for offsets 9, 10, 12 and 20, want 0 1 3 0", a.count(9), a.count(10), a.count(12), a.count(20))
	}
	a.committed = 40
	// Offsets 10 to 15 leave the window. The offsets between 19 and the new record are skipped.
	a.add(10 + window + 5)
	if a.base != 16 || a.count(15) != 0 || a.count(16) != 1 || a.count(10+window+5) != 1 {
		t.Fatalf("after the window moved: got base %d and counts %d %d %d, want base 16 and counts 0 1 1", a.base, a.count(15), a.count(16), a.count(10+window+5))
	}
	a.add(3)
	if a.base != 16 || a.count(3) != 0 {
		t.Fatal("a record older than the window was counted")
	}
	a.add(a.end + 10*window)
	if a.end-a.base > window || a.count(a.end-1) != 1 || a.count(a.end-2) != 0 {
		t.Fatalf("after a long seek: got base %d and end %d, want at most one window between them, with only the last offset counted", a.base, a.end)
	}
}

// TestCopiedAccountsGoTheirOwnWay copies an account (a group's processing counts in one partition). The account
// and its copy must not affect each other, although they share copy-on-write pages.
func TestCopiedAccountsGoTheirOwnWay(t *testing.T) {
	a := account{committed: -1}
	a.addRun(0, 3*pageSize)
	a.add(7) // a duplicate forces the account to allocate its ring of counts
	b := a
	b.counts = a.counts.share()
	a.add(5)
	b.addRun(3*pageSize, 5*pageSize)
	b.add(pageSize)
	a.addRun(3*pageSize, 3*pageSize+1)
	for _, c := range []struct {
		name string
		of   *account
		at   protocol.Offset
		want uint8
	}{
		{"a", &a, 5, 2}, {"b", &b, 5, 1}, {"a", &a, pageSize, 1}, {"b", &b, pageSize, 2},
		{"a", &a, 3 * pageSize, 1}, {"a", &a, 3*pageSize + 1, 0}, {"b", &b, 3*pageSize + 1, 1}, {"b", &b, 5*pageSize - 1, 1},
	} {
		if got := c.of.count(c.at); got != c.want {
			t.Errorf("account %s, offset %d: got count %d, want %d", c.name, c.at, got, c.want)
		}
	}
}

func TestLostCountsWhatWasCommittedAndNeverProcessed(t *testing.T) {
	w := New(Config{Seed: 1})
	a := account{committed: 15}
	a.open(5)
	a.add(5)
	a.add(7)
	if missed := w.missedOffsets("g", 1, 0, &a, 0); !slices.Equal(missed, offsetRanges{{6, 7}, {8, 15}}) {
		t.Fatalf("got missed offsets %v, want [6, 7) and [8, 15)", missed)
	}
}
