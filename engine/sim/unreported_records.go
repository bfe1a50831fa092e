package sim

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// maxUnreportedRanges is the maximum number of loans in a world. A loan is a range of records that a tab has received but
// not yet reported on. A tab has two or three loans for each partition in which it lags.
const maxUnreportedRanges = 4096

// UnreportedRanges returns the ranges of records that tabs have received but not yet reported as processed or dropped, oldest
// first. The slice is valid until the next NoteReading.
func (w *World) UnreportedRanges() []UnreportedRange { return w.outside.unreportedRanges }

// findTab returns the index at which a tab is, or belongs, in the sorted list of tabs.
func (w *World) findTab(id protocol.Session) (index int, found bool) {
	return lists.Search(len(w.outside.tabs), func(i int) int { return int(int64(w.outside.tabs[i].id) - int64(id)) })
}

// tabAt returns the index of a tab, or -1.
func (w *World) tabAt(id protocol.Session) int {
	if i, found := w.findTab(id); found {
		return i
	}
	return -1
}

func (w *World) tabName(id protocol.Session) string { return w.outside.tabs[w.tabAt(id)].name }

func (w *World) nameTab(r *Reading) bool {
	o, tab := &w.outside, tabReader{r.Reader, r.Group, r.Name}
	switch i, found := w.findTab(r.Reader); {
	case !found:
		o.tabs = lists.InsertAt(o.tabs, i, tab)
	case o.tabs[i] == tab:
		return false
	default:
		o.tabs[i] = tab
	}
	return true
}

// forgetTab removes a tab, and reports whether it existed. For the records that the tab has not reported on, it
// stays unknown whether they were processed.
func (w *World) forgetTab(id protocol.Session) bool {
	i := w.tabAt(id)
	if i < 0 {
		return false
	}
	w.outside.tabs = lists.RemoveAt(w.outside.tabs, i)
	w.abandonUnreported(id)
	return true
}

// abandonUnreported stops waiting for a tab's reports about the records that it has received (its loans). Those
// records then count as unreported.
func (w *World) abandonUnreported(id protocol.Session) {
	w.outside.unreportedRanges = slices.DeleteFunc(w.outside.unreportedRanges, func(l UnreportedRange) bool {
		if l.Reader == id {
			if _, a := w.accountOf(l.group, &l.Offsets); a != nil {
				w.outside.uncertain.Unreported += a.markUnknown(l.First, l.End)
			}
		}
		return l.Reader == id
	})
}

// addUnreported records that a range of offsets was sent to a tab (a loan). If the world then has too many loans, it
// drops all loans of the tab with the most loans. Those records count as unreported.
func (w *World) addUnreported(r *Reading) bool {
	o, i := &w.outside, w.tabAt(r.Reader)
	if i < 0 {
		return false
	}
	l, a := w.accountOf(o.tabs[i].group, &r.Offsets)
	if a == nil {
		return false
	}
	a.open(r.First)
	l.externals.tabs, o.consumers.tabs = true, true
	if g, _ := w.engine.Group(l.group); g.Kind != protocol.GroupShare {
		w.countFetched(l, a, &r.Offsets)
	}
	o.unreportedRanges = append(o.unreportedRanges, UnreportedRange{r.Offsets, r.Reader, r.Reply, o.tabs[i].group})
	w.limitUnreported()
	return true
}

func (w *World) limitUnreported() {
	if len(w.outside.unreportedRanges) <= maxUnreportedRanges {
		return
	}
	counts, maximum := map[protocol.Session]int{}, protocol.Session(0)
	for i := range w.outside.unreportedRanges {
		id := w.outside.unreportedRanges[i].Reader
		if counts[id]++; counts[id] > counts[maximum] {
			maximum = id
		}
	}
	w.abandonUnreported(maximum)
}

// removeUnreported removes the offsets in r from the ranges that were sent to the tab (its loans). If several loans
// contain an offset, it uses the oldest. It returns the removed parts.
func (w *World) removeUnreported(r *Reading) (taken []UnreportedRange) {
	unreportedRanges, wanted := w.outside.unreportedRanges, offsetRanges{{r.First, r.End}}
	for i := 0; i < len(unreportedRanges) && len(wanted) > 0; i++ {
		l := unreportedRanges[i]
		if l.Reader != r.Reader || l.Topic != r.Topic || l.Partition != r.Partition {
			continue
		}
		hit := wanted.within(l.First, l.End)
		if len(hit) == 0 {
			continue
		}
		rest := offsetRanges{{l.First, l.End}}.minus(hit)
		wanted, unreportedRanges = wanted.minus(hit), lists.RemoveAt(unreportedRanges, i)
		for _, s := range hit {
			l.First, l.End = s.first, s.end
			taken = append(taken, l)
		}
		for _, s := range rest {
			l.First, l.End = s.first, s.end
			unreportedRanges = lists.InsertAt(unreportedRanges, i, l)
			i++
		}
		i--
	}
	w.outside.unreportedRanges = unreportedRanges
	return taken
}
