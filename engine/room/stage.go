package room

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// layOut adds the picture to the room's frame.
func (r *Room) layOut(v stage.View) {
	if r.shared != nil {
		stage.LayoutShared(&r.frame.Stage, r.shared, v, r.config.NoControls)
		return
	}
	r.needed |= stage.Needs(&r.frame)
	stage.Layout(r.stageSource(), v)
}

// stageSource returns what the picture of the room's frame shows.
func (r *Room) stageSource() stage.Source {
	from := stage.Source{Frame: &r.frame, Needed: r.needed, History: r.world.Ledger.GroupHistory, ReadCells: r.builder.ReadCells,
		Announced: r.world.Now() < r.news.until, Waits: r.story.isPlayed() && !r.story.moves, NoControls: r.config.NoControls,
		HasConsumer: func(name string) bool { return r.world.Consumer(name) != nil }}
	if len(r.story.captions) > 0 {
		from.Space, from.Captioned = &r.story.space, r.story.hasCaptions && !r.story.isLeft
	}
	from.NextProtocol = r.nextProtocol
	if r.config.Features.NewComparisons != nil {
		from.Comparison = r.comparedProtocols
	}
	if r.config.Live {
		from.KeepsCluster = r.openWires > 0 || r.hasClientData
		from.HasTab = func(name string) bool {
			return lists.Has(r.sessions, func(s *session) bool { return s.tab != nil && s.name == name })
		}
	}
	return from
}

// showsRebalance implements ledger.Ledger.ShowsRebalance. Participants can cause any number of rebalances, and these
// must not displace the rebalance that a presenter replays or compares.
func (r *Room) showsRebalance(number int32) bool {
	return lists.Has(r.sessions, func(s *session) bool {
		if s.who.Standing == Participant {
			return false
		}
		_, view, _ := stage.ParseSubject(s.topic)
		kind, shown, _ := view.Parts()
		return shown == number && (kind == stage.SceneReplay || kind == stage.SceneCompare)
	})
}

// nextProtocol implements stage.Source.NextProtocol.
func (r *Room) nextProtocol(group string) (p rebalance.Protocol, ok bool) {
	for _, c := range r.world.Consumers() {
		if cfg := c.Config(); c.Group == group && c.State() == sim.Running {
			own := rebalance.Eager
			if cfg.GroupProtocol == "consumer" {
				own = rebalance.Incremental
			} else if len(cfg.Assignors) == 1 && cfg.Assignors[0] == "cooperative-sticky" {
				own = rebalance.Cooperative
			}
			if ok && own != p {
				return 0, false
			}
			p, ok = own, true
		}
	}
	return p, ok
}

// shareRebalance answers the question "share NUMBER GROUP".
func shareRebalance(history func(group string) *rebalance.History, question string) (string, error) {
	word, group, _ := strings.Cut(question, " ")
	number, _ := texts.ParseUpTo(word, 1<<30)
	if h := history(group); h != nil && h.Record(int32(number)) != nil {
		return h.Share(h.Record(int32(number))), nil
	}
	return "", texts.Refusal(texts.Say("The room no longer has this rebalance. It keeps the last eight of each group."))
}

// newShared returns a room without a cluster that shows the shared rebalance in config.Script.
func newShared(config Config) (*Room, error) {
	h := rebalance.ParseShared(config.Script)
	if h == nil {
		return nil, texts.Refusal(texts.Say("This saved rebalance is damaged. Ask for a new link."))
	}
	config.Script, config.LastMs = "pause", 0
	r, err := New(config)
	if err == nil {
		r.shared = h
	}
	return r, err
}
