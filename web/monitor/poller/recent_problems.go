package poller

import (
	"slices"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// symptom is the part of a cause or effect that concerns a single broker, partition or group. New symptoms form
// one event if they come from the same sentence of the diagnosis in the same poll. The event ends when all its
// symptoms have ended.
type symptom struct {
	kind   diagnosis.Kind
	at     protocol.TopicPartition
	broker int32
	group  string
}

// unanswered is the symptom of a cluster that does not respond.
var unanswered = symptom{kind: diagnosis.Unreachable}

// interval is the time between two polls, in Unix ms. The changes that the later poll found happened in it.
type interval struct{ after, at int64 }

// pollsKept is the number of intervals that the history remembers.
const pollsKept = 32

// update adds the differences between the previous and the current snapshot to the history, and returns the
// history. On the first poll, the previous snapshot is nil.
func (h *hour) update(was, is *snapshot) Hour {
	if r := h.lasting[unanswered]; r != nil {
		h.closeSymptom(unanswered, r, h.tried.UnixMilli(), is.at)
	}
	h.recordPoll(is.at)
	poll := interval{at: is.at.UnixMilli()}
	if was != nil {
		poll.after = was.listed.Add(-oldest).UnixMilli()
		h.recordChanges(was, is, poll.after)
	}
	h.polls = append(h.polls[max(0, len(h.polls)-pollsKept+1):], poll)
	present := map[symptom]bool{}
	// Each broker gets its own event, because each broker returns at its own time.
	for i := range is.facts.Brokers {
		alone := diagnosis.Diagnose(&diagnosis.Cluster{Now: is.facts.Now, Brokers: is.facts.Brokers[i : i+1]})
		for j := range alone.Causes {
			h.recordCause(&alone.Causes[j], present)
		}
	}
	for i := range is.report.Causes {
		h.recordCause(&is.report.Causes[i], present)
	}
	for w, r := range h.lasting {
		// The problem of a group that could not be read may still exist.
		if g := is.progressOf(w.group); !present[w] && (g == nil || g.read) {
			h.closeSymptom(w, r, poll.after, is.at)
		}
	}
	return h.snapshot(is.at)
}

// recordCause adds history events for a cause and for those effects that stop writes or commits. Only new symptoms
// create an event, but all symptoms go into the map present. Unread parts of the cluster and idle members create
// no events.
func (h *hour) recordCause(c *diagnosis.Cause, present map[symptom]bool) {
	if !c.Kind.Harms() && c.Kind != diagnosis.Moving {
		return
	}
	symptoms := causeSymptoms(c)
	began := h.polls[len(h.polls)-1]
	if !slices.ContainsFunc(symptoms, func(w symptom) bool { return h.lasting[w] != nil }) {
		began = h.intervalOf(c.Since)
	}
	for _, e := range c.Effects {
		if e.Kind == diagnosis.Leaderless || e.Kind == diagnosis.Refused || e.Kind == diagnosis.Uncoordinated {
			h.recordSymptoms(symptomsIn(e.Kind, e.Group, e.Partitions), Event{After: began.after, At: began.at, Tone: c.Tone, Text: e.Text}, present)
		}
	}
	h.recordSymptoms(symptoms, Event{After: began.after, At: began.at, Tone: c.Tone, Text: c.Text}, present)
}

// intervalOf returns the interval in which a state with the given onset began.
func (h *hour) intervalOf(startTime diagnosis.StartTime) interval {
	at := int64(startTime.At)
	if i := slices.IndexFunc(h.polls, func(poll interval) bool { return poll.at == at }); i >= 0 {
		return h.polls[i]
	}
	if startTime.Longer {
		return interval{at: at}
	}
	return interval{at, at}
}

// causeSymptoms returns the symptoms of a cause without those of its effects.
func causeSymptoms(c *diagnosis.Cause) (list []symptom) {
	switch {
	case c.Kind == diagnosis.Uncontrolled:
		return []symptom{{kind: c.Kind, broker: -1}}
	case c.Kind <= diagnosis.Slow:
		for _, id := range c.Brokers {
			list = append(list, symptom{kind: c.Kind, broker: id})
		}
		return list
	case c.Kind > diagnosis.Late && c.Kind != diagnosis.Moving && len(c.Groups) > 0:
		return symptomsIn(c.Kind, c.Groups[0], nil)
	}
	return symptomsIn(c.Kind, "", c.Partitions)
}

// symptomsIn returns one symptom for a group. If group is empty, it returns one symptom for each partition.
func symptomsIn(kind diagnosis.Kind, group string, parts []protocol.TopicPartition) (list []symptom) {
	if group != "" {
		return []symptom{{kind: kind, group: group}}
	}
	for _, at := range parts {
		list = append(list, symptom{kind: kind, at: at})
	}
	return list
}

// recordSymptoms adds one event for all symptoms that are new. It also adds every symptom to the map present.
func (h *hour) recordSymptoms(symptoms []symptom, e Event, present map[symptom]bool) {
	var r *row
	// Iterate backward. The event links to the first new symptom found, which should not be an internal topic.
	// Internal topics sort first.
	for _, w := range slices.Backward(symptoms) {
		if present[w] = true; h.lasting[w] != nil {
			continue
		}
		if r == nil {
			e.Lasts, e.About = true, w.subject()
			r = h.add(&row{Event: e, key: w.kind.String() + " " + e.About})
		}
		h.openSymptom(w, r)
	}
}

// subject returns the object to select on the page to show a symptom, or "" if the page draws no such object.
func (w symptom) subject() string {
	switch {
	case w.group != "":
		return groupWish + w.group
	case w.at.Topic != "":
		return "topic " + w.at.Topic
	case w.broker >= 0:
		return brokerWish + number(w.broker)
	}
	return ""
}

func (h *hour) openSymptom(w symptom, r *row) {
	if h.lasting == nil {
		h.lasting = map[symptom]*row{}
	}
	h.lasting[w] = r
	r.wounds++
}

// closeSymptom marks a symptom as ended. If it was the last open symptom of its event, the event ends too.
func (h *hour) closeSymptom(w symptom, r *row, after int64, now time.Time) {
	delete(h.lasting, w)
	if r.wounds--; r.wounds == 0 {
		r.Lasts, r.Left, r.OverAfter, r.Over = false, 0, max(after, r.After), now.UnixMilli()
	} else if w.at.Topic != "" {
		r.Left = r.wounds
	}
}
