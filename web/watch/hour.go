package watch

import (
	"cmp"
	"slices"
	"time"

	"partita/engine/sim"
)

// Whoever is called at night asks what happened before he looked. So the whole cluster is looked at also
// while nobody looks, slowly, and what happened is kept for an hour: troubles, which have a beginning and
// an end, and changes, which have a moment. From outside nobody knows one exactly: each lies between two
// looks, and that is what is told.

// Hour is what happened to the whole cluster lately.
type Hour struct {
	Since  int64   `json:"since"`  // Unix ms; nothing is known of the time before
	Events []Event `json:"events"` // the newest first
	Unseen string  `json:"unseen"` // a phrase: why there may be more; empty: there is no reason
}

// Event is a trouble with its beginning and its end, or a change. Times are Unix ms.
type Event struct {
	After     int64    `json:"after"`          // it began or happened after this, at the earliest; 0: it was so when one began to look
	At        int64    `json:"at"`             // and by this time at the latest
	Lasts     bool     `json:"lasts"`          // it is a trouble, and not over
	Left      int      `json:"left,omitempty"` // of how many partitions it is still true; 0: of all
	OverAfter int64    `json:"overAfter,omitempty"`
	Over      int64    `json:"over,omitempty"`  // when a trouble ended, between these two
	Times     int      `json:"times"`           // how often, in all that time
	Tone      sim.Tone `json:"tone"`            // of Text
	Text      string   `json:"text"`            // a phrase; where it happened several times, of the last
	About     string   `json:"about,omitempty"` // where to look: "group billing", "topic orders", "broker 3"
}

// Plain gives it in English, for programs.
func (h Hour) Plain() Hour {
	h.Events, h.Unseen = slices.Clone(h.Events), sim.Plain(h.Unseen)
	for i := range h.Events {
		h.Events[i].Text = sim.Plain(h.Events[i].Text)
	}
	return h
}

// hint tells whoever sees that all is well now that it was not.
func (h Hour) hint() string {
	if !slices.ContainsFunc(h.Events, func(e Event) bool { return e.Over > 0 && e.Tone != sim.TonePlain }) {
		return ""
	}
	return sim.Say("There was trouble in the last hour: Whole cluster tells what, and when.")
}

const (
	// hourLong is how long what is over is remembered, and rowsMost how many things are.
	hourLong = time.Hour
	rowsMost = 200
	// sameMost is how often the same thing is told by itself. When it happens again within againWithin, the
	// last time is counted on, so that what comes and goes all the time leaves room for the rest.
	sameMost    = 3
	againWithin = 5 * time.Minute
	// oldest is how much older than a look an answer in it may be, and how late a silence is noticed.
	oldest = 3 * time.Second
	// pauseLeast is how long nobody has looked, at least, when that is said.
	pauseLeast = 2 * time.Minute
)

// row is an event as it is kept.
type row struct {
	Event
	begins int64  // Event.At when it was new, by which events are sorted
	key    string // equal for what is the same thing again
	wounds int    // how many that belong to it are open; see hour_troubles.go
	brief  bool   // it is worth no word unless it lasts
}

// last is when something was last heard of it.
func (r *row) last() int64 { return max(r.At, r.Over) }

// hour collects what happens. Only the poller uses it.
type hour struct {
	every   time.Duration // between two looks while nobody looks
	since   time.Time     // it knows nothing of the time before
	tried   time.Time     // when the cluster was last asked, be it in vain
	rows    []*row
	lasting map[wound]*row
}

// add takes something new, or counts on.
func (h *hour) add(r *row) *row {
	r.Times, r.begins = 1, r.At
	var same []*row
	for _, before := range h.rows {
		if before.key == r.key && !before.Lasts {
			same = append(same, before)
		}
	}
	if n := len(same); n >= sameMost && r.At-same[n-1].last() <= againWithin.Milliseconds() {
		return same[n-1].again(r)
	}
	h.rows = append(h.rows, r)
	return r
}

// again counts on.
func (r *row) again(now *row) *row {
	r.Times++
	r.Text, r.Tone, r.Lasts = now.Text, now.Tone, now.Lasts
	if r.Lasts {
		r.OverAfter, r.Over = 0, 0
	} else {
		r.At = now.At
	}
	return r
}

// forget leaves out what is over for an hour and, where there is too much, the oldest, of which what lasts is
// the last to go.
func (h *hour) forget(now time.Time) {
	from := now.Add(-hourLong)
	h.rows = slices.DeleteFunc(h.rows, func(r *row) bool { return !r.Lasts && r.last() < from.UnixMilli() })
	slices.SortStableFunc(h.rows, func(a, b *row) int { return cmp.Compare(a.begins, b.begins) })
	for _, lasts := range []bool{false, true} {
		more := len(h.rows) - rowsMost
		h.rows = slices.DeleteFunc(h.rows, func(r *row) bool {
			drops := more > 0 && r.Lasts == lasts
			if drops {
				more, from = more-1, time.UnixMilli(r.last())
			}
			return drops
		})
	}
	if h.since.Before(from) {
		h.since = from
	}
}

// told gives what is known now.
func (h *hour) told(now time.Time) Hour {
	h.forget(now)
	all := Hour{Since: h.since.UnixMilli(), Events: []Event{}}
	for _, r := range slices.Backward(h.rows) {
		if !r.brief || !r.Lasts || now.UnixMilli()-r.At >= stuckAfter.Milliseconds() {
			all.Events = append(all.Events, r.Event)
		}
	}
	return all
}

// ask notes that the cluster is asked now. Where nobody did for long, what came and went is not known.
func (h *hour) ask(now time.Time) {
	if h.since.IsZero() {
		h.since = now
	} else if now.Sub(h.tried) > max(pauseLeast, 2*h.every) {
		h.add(&row{Event: Event{After: h.tried.UnixMilli(), At: now.UnixMilli(), Tone: sim.ToneWarn,
			Text: sim.Say("Nobody looked at the cluster: what came and went meanwhile is not known.")}, key: "pause"})
	}
	h.tried = now
}

// silent notes that the cluster did not answer.
func (h *hour) silent(now time.Time) Hour {
	return h.failed(now, sim.Say("The cluster does not answer: what happens there meanwhile is not known."))
}

// failed notes that a look has failed. The text says why, unless the look before has failed, too.
func (h *hour) failed(now time.Time, text string) Hour {
	after := h.tried
	h.ask(now)
	if nobody := (wound{kind: unanswered}); h.lasting[nobody] == nil {
		r := &row{Event: Event{At: now.UnixMilli(), Lasts: true, Tone: sim.ToneBad, Text: text}, key: "silent"}
		if !after.IsZero() {
			r.After = after.UnixMilli()
		}
		h.open(nobody, h.add(r))
	}
	return h.told(now)
}
