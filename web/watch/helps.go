package watch

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/diagnosis"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/remote"
	"partita/web/twin"
)

// This file answers "What helps?" for a real cluster. Package twin copies the trouble and tries the remedies.

// twinSource returns the facts from which package twin copies a cause of the snapshot.
func (p *snapshot) twinSource(cause *diagnosis.Cause) *twin.Source {
	s := &twin.Source{Metadata: remote.Metadata{Brokers: p.brokers, Topics: p.topics}, Facts: &p.facts, Cause: cause,
		Groups: map[string]*remote.Group{}, Paces: p.paces}
	for i := range p.progress {
		s.Groups[p.facts.Groups[i].Name] = p.progress[i].described
	}
	return s
}

// TwinOf builds a twin of one of the status's causes. It reads some more details from the cluster.
func (s *Status) TwinOf(ctx context.Context, cluster *remote.Cluster, cause *diagnosis.Cause) (*twin.Twin, error) {
	plan, err := twin.Read(ctx, cluster, nil, s.snapshot.twinSource(cause))
	if err != nil {
		return nil, err
	}
	return plan.Build()
}

// Limits on the work that viewers can cause with trials.
const (
	// twinsMost is how many twins a room keeps. A further twin replaces the oldest.
	twinsMost = 4
	// sliceWork is the work for one question, in the units of World.Advance. It takes some 50 ms.
	sliceWork = 100_000
)

// workshop holds the twins of a room's sessions. Only one session at a time builds or plays a twin. Afterwards the
// workshop rests for as long as it has worked. So trials take at most half a core, however many viewers ask.
type workshop struct {
	turn chan struct{} // semaphore; guards the other fields, and the twins
	// The twins with their sessions, oldest first.
	benches []bench
}

type bench struct {
	session *session
	twin    *twin.Twin
}

// work calls do as soon as the workshop is free.
func (w *workshop) work(ctx context.Context, do func() (string, error)) (string, error) {
	select {
	case w.turn <- struct{}{}:
	case <-ctx.Done():
		return "", ctx.Err()
	}
	began := time.Now()
	defer func() { time.AfterFunc(time.Since(began), func() { <-w.turn }) }()
	return do()
}

// remove frees the twin of a session, and the twins of sessions that have ended.
func (w *workshop) remove(s *session) {
	w.benches = slices.DeleteFunc(w.benches, func(b bench) bool { return b.session == s || b.session.ctx.Err() != nil })
}

// answerHelps answers the questions "helps begin", "helps more", "helps try LINE" and "helps end", as a simulated
// room does. The parameter question is the text after "helps ".
func (r *Room) answerHelps(ctx context.Context, s *session, question string) (string, error) {
	w := &r.workshop
	verb, line, _ := strings.Cut(question, " ")
	if verb == "begin" {
		return "", r.beginTwin(ctx, s)
	}
	return w.work(ctx, func() (string, error) {
		switch i := slices.IndexFunc(w.benches, func(b bench) bool { return b.session == s }); {
		case verb == "end":
			w.remove(s)
			return "", nil
		case i < 0:
			return "", sim.Refusal(sim.Say("This twin is gone, because other viewers needed its place. Ask again."))
		case len(line) > lineBytesMost:
			return "", errLongLine(line)
		case verb == "try":
			id, err := w.benches[i].twin.Add(line)
			return strconv.Itoa(id), err
		default:
			w.benches[i].twin.Step(sliceWork)
			return room.HelpsAnswer(w.benches[i].twin.Report()), nil
		}
	})
}

// beginTwin builds a twin of the most severe cause for a session.
func (r *Room) beginTwin(ctx context.Context, s *session) error {
	now := r.newest()
	i := slices.IndexFunc(now.report.Causes, func(c diagnosis.Cause) bool { return c.Kind.Harms() })
	if i < 0 {
		return sim.Refusal(sim.Say("No trouble was found, so no remedy is needed."))
	}
	plan, err := twin.Read(ctx, r.cluster, s.console.limit, now.twinSource(&now.report.Causes[i]))
	if err != nil {
		return err
	}
	w := &r.workshop
	_, err = w.work(ctx, func() (string, error) {
		w.remove(s)
		built, err := plan.Build()
		if err == nil {
			w.benches = append(slices.Delete(w.benches, 0, max(0, len(w.benches)-twinsMost+1)), bench{s, built})
		}
		return "", err
	})
	return err
}
