package watch

import (
	"slices"
	"strings"
	"time"

	"partita/engine/protocol"
	"partita/engine/trouble"
)

// symptom is a problem with a single broker, partition or group. Partition symptoms of the same kind that begin in
// the same poll form one event. The event ends when all its symptoms have ended.
type symptom struct {
	kind   int // an index into clusterProblems.hurts, or a constant below
	at     protocol.TopicPartition
	broker int32
	group  string // the group's display name
}

// Symptom kinds in addition to the indexes of clusterProblems.hurts.
const (
	unanswered = kinds + iota // the cluster does not respond
	ofGroups                  // a group symptom has the kind ofGroups + its trouble.Kind
)

// update adds the differences between the previous and the current snapshot to the history, and returns the
// history. On the first poll, was is nil.
func (h *hour) update(was, is *snapshot) Hour {
	nobody := symptom{kind: unanswered}
	if r := h.lasting[nobody]; r != nil {
		h.closeSymptom(nobody, r, h.tried.UnixMilli(), is.at)
	}
	h.recordPoll(is.at)
	after := int64(0)
	if was != nil {
		after = was.listed.Add(-oldest).UnixMilli()
		h.recordChanges(was, is, after)
	}
	h.updateTroubles(is, after)
	return h.snapshot(is.at)
}

// updateTroubles adds events for the new symptoms in a snapshot, and closes the symptoms that have ended.
func (h *hour) updateTroubles(is *snapshot, after int64) {
	now := is.symptoms()
	known := map[symptom]bool{}
	var fresh []symptom
	for _, w := range now {
		if !known[w] && h.lasting[w] == nil {
			fresh = append(fresh, w)
		}
		known[w] = true
	}
	for w, r := range h.lasting {
		if !known[w] && !is.unheard[w.group] {
			h.closeSymptom(w, r, after, is.at)
		}
	}
	for len(fresh) > 0 {
		n := symptomsInFirstEvent(fresh)
		r := is.troubleRow(fresh[:n], after)
		kept := h.add(r)
		for _, w := range fresh[:n] {
			h.openSymptom(w, kept)
		}
		fresh = fresh[n:]
	}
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
	if r.wounds--; r.wounds > 0 {
		r.Left = r.wounds
		return
	}
	r.Lasts, r.Left, r.OverAfter, r.Over = false, 0, max(after, r.After), now.UnixMilli()
	if r.brief && r.Over-r.At < stuckAfter.Milliseconds() {
		h.rows = slices.DeleteFunc(h.rows, func(other *row) bool { return other == r })
	}
}

// symptoms returns all symptoms in the snapshot. Symptoms of the same broker or partition problem are adjacent.
func (p *snapshot) symptoms() (list []symptom) {
	for kind, hurt := range p.hurt.hurts() {
		for i, at := range hurt.Parts {
			w := symptom{kind: kind, at: at}
			if at.Topic == "" && i < len(hurt.Brokers) {
				w.broker = hurt.Brokers[i]
			}
			list = append(list, w)
		}
	}
	for i := range p.troubles {
		if group, ok := strings.CutPrefix(p.troubles[i].Why, groupWish); ok {
			list = append(list, symptom{kind: ofGroups + int(p.troubles[i].Kind), group: group})
		}
	}
	return list
}

// symptomsInFirstEvent returns how many symptoms at the start of list form one event. Partition symptoms of the
// same kind share an event. Every other symptom gets its own.
func symptomsInFirstEvent(list []symptom) int {
	first := list[0]
	if n := slices.IndexFunc(list, func(w symptom) bool { return w.kind != first.kind }); first.at.Topic == "" {
		return 1
	} else if n > 0 {
		return n
	}
	return len(list)
}

// troubleRow returns the event for symptoms that began together. The event has the same text as the matching
// trouble.Trouble.
func (p *snapshot) troubleRow(list []symptom, after int64) *row {
	w := list[0]
	if w.kind >= ofGroups {
		return p.groupRow(w)
	}
	var c clusterProblems
	for _, w := range list {
		if w.at.Topic == "" {
			c.hurts()[w.kind].Add(w.at, 0, w.broker)
		} else {
			p.addPartitionProblems(&c, w.at, &p.topic(w.at.Topic).Partitions[w.at.Partition])
		}
	}
	p.findOrphanedGroups(&c)
	for kind, hurt := range c.hurts() {
		if kind != w.kind {
			*hurt = trouble.Affected{}
		}
	}
	c.Several = true
	t := c.troubles()[0]
	about := ""
	switch {
	case w.at.Topic != "":
		// Link to the last topic, because Kafka's internal topics sort first.
		about = "topic " + list[len(list)-1].at.Topic
	// All remaining kinds are about a broker. Broker id 0 is valid.
	case w.kind != atHeadless:
		about = "broker " + number(w.broker)
	}
	return &row{Event: Event{After: after, At: p.at.UnixMilli(), Lasts: true, Tone: t.Kind.Tone(), Text: t.Text, About: about}, key: t.Text,
		brief: slices.Contains([]int{atLate, atMoving, atHeadless}, w.kind)}
}

// groupRow returns the event for a problem of a group. The event starts when the condition began, which can be
// long before it was reported as a problem.
func (p *snapshot) groupRow(w symptom) *row {
	i := slices.IndexFunc(p.troubles, func(t trouble.Trouble) bool { return t.Why == groupWish+w.group && ofGroups+int(t.Kind) == w.kind })
	t := &p.troubles[i]
	r := &row{Event: Event{At: int64(t.Since), Lasts: true, Tone: t.Kind.Tone(), Text: t.Text, About: t.Why}, key: t.Why + t.Kind.String()}
	if !t.Longer {
		r.After = int64(t.Since)
	}
	return r
}
