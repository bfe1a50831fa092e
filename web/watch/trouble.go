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

// This file finds the cluster's current problems. Every viewer sees a problem for as long as it lasts, above all
// news items. The wording and the order come from package trouble, as for simulated clusters.

// stuckAfter is how long a rebalance, a reassignment or a lagging replica may last before it is reported as a
// problem.
const stuckAfter = 5 * time.Second

// noticedAfter is the time after which a controller has certainly noticed missing broker heartbeats. It is well
// above the default broker.session.timeout.ms of 9 s.
const noticedAfter = 20 * time.Second

// onset is the time at which a problem was first seen. If earlier is true, the problem may be older, because the
// cluster was not being polled just before.
type onset struct {
	at      time.Time
	earlier bool
}

// pendingRebalance is a group's rebalance that has not finished yet.
type pendingRebalance struct {
	group string
	since time.Time
	waits []string // names of the members that may be blocking the rebalance
	known bool     // every member in waits is certainly blocking the rebalance
}

// findProblems returns the broker and partition problems in the snapshot.
func (p *snapshot) findProblems() (c clusterProblems) {
	ours := 0
	for i := range p.topics {
		t := &p.topics[i]
		if !t.Internal {
			ours++
		}
		for j := range t.Partitions {
			p.addPartitionProblems(&c, protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(j)}, &t.Partitions[j])
		}
	}
	for _, id := range p.silent {
		if !slices.Contains(c.led.Brokers, id) { // a silent leader is already reported with its partitions
			c.silent.Add(protocol.TopicPartition{}, 0, id)
		}
	}
	for _, id := range p.slow {
		c.Slow.Add(protocol.TopicPartition{}, 0, id)
	}
	if p.headless {
		c.headless.Add(protocol.TopicPartition{}, 0)
	}
	p.findOrphanedGroups(&c)
	c.Several = ours > 1 || slices.ContainsFunc(slices.Concat(c.Gone.Parts, c.led.Parts, c.UnderMinISR.Parts, c.Late.Parts, c.diskless.Parts), func(at protocol.TopicPartition) bool {
		return p.topic(at.Topic).Internal // name the topic, because users do not expect an internal one
	})
	return c
}

func (p *snapshot) addPartitionProblems(c *clusterProblems, at protocol.TopicPartition, part *remote.Partition) {
	dead := func(id int32) bool { return !p.isBrokerLive(id) }
	missing := slices.DeleteFunc(slices.Clone(part.Replicas), p.isBrokerLive)
	for _, id := range missing {
		if !slices.Contains(c.Down.Brokers, id) {
			c.Down.Add(protocol.TopicPartition{}, 0, id)
		}
	}
	if least := p.least[at.Topic]; !part.HasLiveLeader(p.brokers) {
		heirs := slices.DeleteFunc(slices.Clone(part.InSync), p.isBrokerLive)
		if len(heirs) == 0 {
			// Wait for any replica that is down: a running replica that is eligible would already be the leader.
			heirs = missing
		}
		c.Gone.Add(at, 0, heirs...)
	} else if slices.Contains(p.silent, part.Leader) {
		c.led.Add(at, 0, part.Leader)
	} else if part.BelowMinISR(least) {
		c.UnderMinISR.Add(at, 0, missing...)
		c.MinISR, c.InSync = int64(least), int64(len(part.InSync))
	}
	// An offline replica on a live broker means a failed disk. The broker must also have been live when the
	// metadata was fetched, or it may just have restarted.
	for _, id := range part.Offline {
		if p.isBrokerLive(id) && slices.Contains(p.lived, id) {
			c.diskless.Add(at, 0, id)
		}
	}
	moving, moves := p.moving[at]
	if moves {
		c.Moving.Add(at, 0, slices.DeleteFunc(slices.Clone(moving.Adding), func(id int32) bool { return slices.Contains(part.InSync, id) })...)
	}
	switch {
	case !part.IsUnderReplicated(moving):
	case slices.ContainsFunc(part.Replicas, dead):
		c.Missing++
	case len(part.Offline) > 0: // already reported above as a failed disk
	case part.HasLiveLeader(p.brokers):
		c.Late.Add(at, 0, slices.DeleteFunc(slices.Clone(part.Replicas), func(id int32) bool {
			return slices.Contains(part.InSync, id) || slices.Contains(moving.Adding, id) || slices.Contains(part.Offline, id)
		})...)
	}
}

func (p *snapshot) isBrokerLive(id int32) bool {
	return slices.ContainsFunc(p.brokers, func(b remote.Broker) bool { return b.ID == id })
}

// computeTroubles sets p.troubles to the current problems. A problem that also exists in the previous snapshot,
// was, keeps its start time.
func (p *snapshot) computeTroubles(was *snapshot) {
	c := p.findProblems()
	p.hurt = c
	for kind, h := range c.hurts() {
		if len(h.Parts) == 0 {
			continue
		}
		if p.since[kind] = (onset{p.at, was == nil || p.at.Sub(was.at) > awayAfter}); was != nil && !was.since[kind].at.IsZero() {
			p.since[kind] = was.since[kind]
		} // keep the start time of a problem that continues
		h.Since, h.Longer = protocol.Time(p.since[kind].at.UnixMilli()), p.since[kind].earlier
		// Report these problems only if they last. For example, a new controller may be elected in a moment.
		patient := !h.Longer && (h == &c.Late || h == &c.Moving) || h == &c.headless
		if patient && p.at.Sub(p.since[kind].at) < stuckAfter {
			*h = trouble.Affected{}
		}
	}
	// Remember when the controller was last missing: a new controller needs time to notice dead brokers.
	switch {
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

// prependUnreachable adds a first entry to p.troubles, which says that the cluster does not respond or could not
// be read.
func (p *snapshot) prependUnreachable() {
	t := trouble.Trouble{Kind: trouble.Unreachable, Since: protocol.Time(p.at.UnixMilli()), Text: sim.Say("The cluster does not answer. This is how it was."),
		Ends: sim.Say("It is asked again and again, and shown as soon as it answers.")}
	if p.unread != nil {
		t.Text, t.Ends = sim.Say("Partita could not read the cluster."), sim.Say("Partita keeps asking. The server's log has the details.")
	} else if p.neverAnswered() {
		t.Text = sim.Say("The cluster does not answer yet.")
	}
	p.troubles = append([]trouble.Trouble{t}, p.troubles...)
}

// addTroubles adds the current problems to a frame. The most severe problem becomes the headline, and the news is
// shown below it.
func (p *snapshot) addTroubles(f *scene.Frame) {
	for i := range p.troubles[:min(len(p.troubles), scene.TroublesMost)] {
		t := &p.troubles[i]
		f.Troubles = append(f.Troubles, scene.Trouble{Since: int64(t.Since), Text: t.Text, Advice: t.Ends, Longer: t.Longer})
	}
	if len(p.troubles) > 0 {
		t, news := &p.troubles[0], f.Headline.Text
		if f.Headline.Tone == sim.ToneBad {
			news = "" // omit bad news: it only announces the same problem
		}
		f.Headline = scene.Headline{Seq: int64(t.Since) + 1, Tone: t.Kind.Tone(), Text: t.Text, News: news}
	}
}

// lookedMost is the maximum age of a snapshot that Troubles uses without a new poll. It is also the timeout for
// that poll.
const lookedMost = 5 * time.Second

// Troubles returns the cluster's current problems, the most severe first, and the time of the last poll. If the
// latest snapshot is older than lookedMost, it waits for a new poll first.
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

// pendingRebalances returns the rebalances in progress, the longest first. It omits groups whose coordinator does
// not respond, because their state is unknown.
func (p *poller) pendingRebalances() (list []pendingRebalance) {
	for name, l := range p.listed {
		if at := p.peers[l.broker]; !l.since.IsZero() && at != nil && !at.groups.silent {
			list = append(list, pendingRebalance{name, l.since, l.waits, l.Kind != remote.Classic})
		}
	}
	slices.SortFunc(list, func(a, b pendingRebalance) int {
		if c := a.since.Compare(b.since); c != 0 {
			return c
		}
		return strings.Compare(a.group, b.group)
	})
	return list
}

// findBlockingMembers sets l.waits to the members that may be blocking the group's rebalance. A KIP-848
// coordinator reports each member's current and target assignment, so these members are known exactly. A classic
// coordinator reports only the member list, so every member from before the rebalance is a candidate.
func (l *listing) findBlockingMembers(g *remote.Group) {
	l.waits = nil
	if !isRebalancing(g.State) {
		return
	}
	for i := range g.Members {
		m := &g.Members[i]
		switch {
		case g.Kind == remote.Classic && g.State == "PreparingRebalance" && l.rest.hasMember(m.ID),
			g.Kind == remote.Consumer && !slices.Equal(m.Now, m.Next):
			l.waits = append(l.waits, nameOf(g, i))
		}
	}
}

// latestHeadline returns the newest news item that is relevant to the frame, as a headline. The headline is empty
// if no such item is younger than headlineMs.
func latestHeadline(f *scene.Frame, news []newsItem) (h scene.Headline) {
	for i := range news {
		if n := &news[i]; f.Time-n.At < headlineMs && inView(f, n) {
			h = scene.Headline{Seq: n.Seq, Tone: n.Tone, Text: n.Text}
		}
	}
	return h
}

// inView reports whether a news item is relevant to the topics and groups that a frame shows.
func inView(f *scene.Frame, n *newsItem) bool {
	return (n.topic == "" || topicIn(f, n.topic) >= 0) &&
		(n.group == "" || slices.ContainsFunc(f.Groups, func(g scene.Group) bool { return g.Name == n.group }))
}
