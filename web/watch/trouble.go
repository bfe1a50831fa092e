package watch

import (
	"context"
	"slices"
	"strings"
	"time"

	"partita/engine/protocol"
	"partita/engine/scene"
	"partita/engine/sim"
	"partita/engine/trouble"
	"partita/web/remote"
)

// What is wrong with the cluster is said for as long as it is so, whatever a viewer looks at, and
// before all news, in the words and the order of package trouble, as of simulated clusters.

// stuckAfter is how long a rebalance, a reassignment or a replica that is behind may take before it is
// trouble.
const stuckAfter = 5 * time.Second

// noticedAfter is how soon a controller notices that heartbeats are missing, and more: broker.session.timeout.ms
// is 9 s by default.
const noticedAfter = 20 * time.Second

// began is when something was first seen. Earlier: it was so already when one began to look.
type began struct {
	at      time.Time
	earlier bool
}

// stuck is a group whose rebalance does not end.
type stuck struct {
	group string
	since time.Time
	waits []string // names of members that may keep it from ending
	known bool     // each of them does
}

// cluster says what is wrong with brokers and partitions.
func (p *picture) cluster() (c outside) {
	ours := 0
	for i := range p.topics {
		t := &p.topics[i]
		if !t.Internal {
			ours++
		}
		for j := range t.Partitions {
			p.partition(&c, protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(j)}, &t.Partitions[j])
		}
	}
	for _, id := range p.silent {
		if !slices.Contains(c.led.Brokers, id) { // it is said already
			c.silent.Add(protocol.TopicPartition{}, 0, id)
		}
	}
	for _, id := range p.slow {
		c.Slow.Add(protocol.TopicPartition{}, 0, id)
	}
	if p.headless {
		c.headless.Add(protocol.TopicPartition{}, 0)
	}
	p.orphaned(&c)
	c.Several = ours > 1 || slices.ContainsFunc(slices.Concat(c.Gone.Parts, c.led.Parts, c.UnderMinISR.Parts, c.Late.Parts, c.diskless.Parts), func(at protocol.TopicPartition) bool {
		return p.topic(at.Topic).Internal // whose partitions nobody thinks of
	})
	return c
}

func (p *picture) partition(c *outside, at protocol.TopicPartition, part *remote.Partition) {
	dead := func(id int32) bool { return !p.lives(id) }
	missing := slices.DeleteFunc(slices.Clone(part.Replicas), p.lives)
	for _, id := range missing {
		if !slices.Contains(c.Down.Brokers, id) {
			c.Down.Add(protocol.TopicPartition{}, 0, id)
		}
	}
	if least := p.least[at.Topic]; !part.Led(p.brokers) {
		heirs := slices.DeleteFunc(slices.Clone(part.InSync), p.lives)
		if len(heirs) == 0 {
			heirs = missing // one of these: whoever runs and may lead would do so
		}
		c.Gone.Add(at, 0, heirs...)
	} else if slices.Contains(p.silent, part.Leader) {
		c.led.Add(at, 0, part.Leader)
	} else if part.Refuses(least) {
		c.UnderMinISR.Add(at, 0, missing...)
		c.MinISR, c.InSync = int64(least), int64(len(part.InSync))
	}
	for _, id := range part.Offline { // and its broker runs, and did when it was said: it may just have come back
		if p.lives(id) && slices.Contains(p.lived, id) {
			c.diskless.Add(at, 0, id)
		}
	}
	moving, moves := p.moving[at]
	if moves {
		c.Moving.Add(at, 0, slices.DeleteFunc(slices.Clone(moving.Adding), func(id int32) bool { return slices.Contains(part.InSync, id) })...)
	}
	switch {
	case !part.Lacks(moving):
	case slices.ContainsFunc(part.Replicas, dead):
		c.Missing++
	case len(part.Offline) > 0: // a disk's fault
	case part.Led(p.brokers):
		c.Late.Add(at, 0, slices.DeleteFunc(slices.Clone(part.Replicas), func(id int32) bool {
			return slices.Contains(part.InSync, id) || slices.Contains(moving.Adding, id) || slices.Contains(part.Offline, id)
		})...)
	}
}

func (p *picture) lives(id int32) bool {
	return slices.ContainsFunc(p.brokers, func(b remote.Broker) bool { return b.ID == id })
}

// last lists what is wrong, and since when each kind of it has lasted, by the picture before.
func (p *picture) last(was *picture) {
	c := p.cluster()
	p.hurt = c
	for kind, h := range c.hurts() {
		if len(h.Parts) == 0 {
			continue
		}
		if p.since[kind] = (began{p.at, was == nil || p.at.Sub(was.at) > awayAfter}); was != nil && !was.since[kind].at.IsZero() {
			p.since[kind] = was.since[kind]
		} // after a break nobody knows when it began
		h.Since, h.Longer = protocol.Time(p.since[kind].at.UnixMilli()), p.since[kind].earlier
		patient := !h.Longer && (h == &c.Late || h == &c.Moving) || h == &c.headless // which another one may just become
		if patient && p.at.Sub(p.since[kind].at) < stuckAfter {
			*h = trouble.Hurt{}
		}
	}
	switch { // a new controller has yet to learn who is there
	case p.headless:
		p.ruled = p.at
	case was != nil:
		p.ruled = was.ruled
	}
	c.heard = len(c.led.Parts) > 0 && p.at.Sub(p.since[atLed].at) > noticedAfter && p.at.Sub(p.ruled) > noticedAfter
	p.troubles = c.troubles()
	for i := range p.stuck {
		if s := &p.stuck[i]; p.at.Sub(s.since) >= stuckAfter {
			p.troubles = append(p.troubles, s.trouble())
		}
	}
	p.troubles = append(p.troubles, p.behind...)
	trouble.Sort(p.troubles)
}

// unreachable puts before all else that nobody answers.
func (p *picture) unreachable() {
	t := trouble.Trouble{Kind: trouble.Unreachable, Since: protocol.Time(p.at.UnixMilli()), Text: sim.Say("The cluster does not answer. This is how it was."),
		Ends: sim.Say("It is asked again and again, and shown as soon as it answers.")}
	if p.unread != nil {
		t.Text, t.Ends = sim.Say("Partita could not read the cluster."), sim.Say("Partita keeps asking. The server's log has the details.")
	} else if p.unseen() {
		t.Text = sim.Say("The cluster does not answer yet.")
	}
	p.troubles = append([]trouble.Trouble{t}, p.troubles...)
}

// wrong adds what is wrong to a frame: the gravest is the headline, above the news.
func (p *picture) wrong(f *scene.Frame) {
	for i := range p.troubles[:min(len(p.troubles), scene.TroublesMost)] {
		t := &p.troubles[i]
		f.Troubles = append(f.Troubles, scene.Trouble{Since: int64(t.Since), Text: t.Text, Ends: t.Ends, Longer: t.Longer})
	}
	if len(p.troubles) > 0 {
		t, news := &p.troubles[0], f.Headline.Text
		if f.Headline.Tone == sim.ToneBad {
			news = "" // that is the trouble's beginning
		}
		f.Headline = scene.Headline{Seq: int64(t.Since) + 1, Tone: t.Kind.Tone(), Text: t.Text, News: news}
	}
}

// lookedMost is how old a picture may be for whoever asks what is wrong.
const lookedMost = 5 * time.Second

// Troubles lists what is wrong with the cluster now, the gravest first. Where nobody has looked for a
// while it looks first.
func (r *Room) Troubles(ctx context.Context) (list []trouble.Trouble, at time.Time) {
	ctx, cancel := context.WithTimeout(ctx, lookedMost)
	defer cancel()
	r.mu.Lock()
	defer r.mu.Unlock()
	for asked := time.Now(); !r.ended && ctx.Err() == nil && asked.Sub(r.looked) > lookedMost; {
		r.asked = true
		next := r.published
		r.mu.Unlock()
		select {
		case r.wake <- struct{}{}:
		default:
		}
		select {
		case <-next:
		case <-ctx.Done():
		case <-r.ctx.Done():
		}
		r.mu.Lock()
	}
	return r.picture.troubles, r.looked
}

// rebalancing lists the groups that are in a rebalance, the longest first. Of those whose coordinator is
// silent nobody knows.
func (p *poller) rebalancing() (list []stuck) {
	for name, l := range p.listed {
		if at := p.peers[l.broker]; !l.since.IsZero() && at != nil && !at.groups.silent {
			list = append(list, stuck{name, l.since, l.waits, l.Kind != remote.Classic})
		}
	}
	slices.SortFunc(list, func(a, b stuck) int {
		if c := a.since.Compare(b.since); c != 0 {
			return c
		}
		return strings.Compare(a.group, b.group)
	})
	return list
}

// members notes who may keep a group from the end of its rebalance. The coordinators of KIP-848 tell
// what each has and is to have. A classic one tells only who is in the group: it waits for some of
// those who were in it before.
func (l *listing) members(g *remote.Group) {
	l.waits = nil
	if !rebalances(g.State) {
		return
	}
	for i := range g.Members {
		m := &g.Members[i]
		switch {
		case g.Kind == remote.Classic && g.State == "PreparingRebalance" && l.rest.has(m.ID),
			g.Kind == remote.Consumer && !slices.Equal(m.Now, m.Next):
			l.waits = append(l.waits, nameOf(g, i))
		}
	}
}

// latest is the headline of what happened in view; without text when it is none any more.
func latest(f *scene.Frame, news []item) (h scene.Headline) {
	for i := range news {
		if n := &news[i]; f.Time-n.At < headlineMs && inView(f, n) {
			h = scene.Headline{Seq: n.Seq, Tone: n.Tone, Text: n.Text}
		}
	}
	return h
}

// inView tells whether news are about something that a frame shows.
func inView(f *scene.Frame, n *item) bool {
	return (n.topic == "" || topicIn(f, n.topic) >= 0) &&
		(n.group == "" || slices.ContainsFunc(f.Groups, func(g scene.Group) bool { return g.Name == n.group }))
}
