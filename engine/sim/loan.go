package sim

import (
	"slices"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// loansMost is the maximum number of loans in a world. A loan is a range of records that a tab has received but
// not yet reported on. A tab has two or three loans for each partition in which it lags.
const loansMost = 4096

// Loans returns the ranges of records that tabs have received but not yet reported as processed or dropped, oldest
// first. The slice is valid until the next NoteReading.
func (w *World) Loans() []Loan { return w.outside.loans }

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
	w.writeOffLoans(id)
	return true
}

// writeOffLoans stops waiting for a tab's reports about the records that it has received (its loans). Those
// records then count as unreported.
func (w *World) writeOffLoans(id protocol.Session) {
	w.outside.loans = slices.DeleteFunc(w.outside.loans, func(l Loan) bool {
		if l.Reader == id {
			if _, a := w.accountOf(l.group, &l.Offsets); a != nil {
				w.outside.doubts.Unreported += a.markUnknown(l.First, l.End)
			}
		}
		return l.Reader == id
	})
}

// addLoan records that a range of offsets was sent to a tab (a loan). If the world then has too many loans, it
// drops all loans of the tab with the most loans. Those records count as unreported.
func (w *World) addLoan(r *Reading) bool {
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
	o.loans = append(o.loans, Loan{r.Offsets, r.Reader, r.Reply, o.tabs[i].group})
	w.boundLoans()
	return true
}

func (w *World) boundLoans() {
	if len(w.outside.loans) <= loansMost {
		return
	}
	counts, most := map[protocol.Session]int{}, protocol.Session(0)
	for i := range w.outside.loans {
		id := w.outside.loans[i].Reader
		if counts[id]++; counts[id] > counts[most] {
			most = id
		}
	}
	w.writeOffLoans(most)
}

// removeLoans removes the offsets in r from the ranges that were sent to the tab (its loans). If several loans
// contain an offset, it uses the oldest. It returns the removed parts.
func (w *World) removeLoans(r *Reading) (taken []Loan) {
	loans, wanted := w.outside.loans, stretches{{r.First, r.End}}
	for i := 0; i < len(loans) && len(wanted) > 0; i++ {
		l := loans[i]
		if l.Reader != r.Reader || l.Topic != r.Topic || l.Partition != r.Partition {
			continue
		}
		hit := wanted.within(l.First, l.End)
		if len(hit) == 0 {
			continue
		}
		rest := stretches{{l.First, l.End}}.minus(hit)
		wanted, loans = wanted.minus(hit), lists.RemoveAt(loans, i)
		for _, s := range hit {
			l.First, l.End = s.first, s.end
			taken = append(taken, l)
		}
		for _, s := range rest {
			l.First, l.End = s.first, s.end
			loans = lists.InsertAt(loans, i, l)
			i++
		}
		i--
	}
	w.outside.loans = loans
	return taken
}
