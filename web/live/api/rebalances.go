package api

import (
	"net/http"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// Rebalances holds the newest rebalances of a group, oldest first.
type Rebalances struct {
	Rebalances []Rebalance `json:"rebalances"`
}

// Rebalance is the JSON view of a rebalance.Record. Times are the room's, in Unix milliseconds.
type Rebalance struct {
	Number    int32            `json:"number"`
	Protocol  string           `json:"protocol"` // eager, cooperative or consumer
	Began     int64            `json:"began"`
	Ended     *int64           `json:"ended"` // null while the rebalance lasts
	Title     string           `json:"title"`
	Detail    string           `json:"detail"`
	Causes    []RebalanceCause `json:"causes"`
	Handovers []Handover       `json:"handovers"`
	Steps     []Step           `json:"steps"`
}

// RebalanceCause is one reason for a rebalance.
type RebalanceCause struct {
	Kind   string  `json:"kind"` // see causeNames
	Member *string `json:"member"`
	At     int64   `json:"at"`
}

// Handover says what happened to one partition. From and To are equal if the partition only paused.
type Handover struct {
	TopicPartition
	From     *string `json:"from"`
	To       *string `json:"to"`
	Offset   *int64  `json:"offset"` // where To began; null if it went on, or if the group had no committed offset
	UnreadMs int64   `json:"unreadMs"`
	Again    int64   `json:"again"` // records that are processed again, or fetched again by a real client
	// Missed counts the records that were committed and never processed. It is null for a real client.
	Missed *int64 `json:"missed"`
}

// Step is one step of the replay.
type Step struct {
	At   int64  `json:"at"`
	Text string `json:"text"`
}

var (
	protocolNames = [...]string{rebalance.Eager: "eager", rebalance.Cooperative: "cooperative", rebalance.Incremental: "consumer"}
	causeNames    = [...]string{rebalance.Joined: "joined", rebalance.Left: "left", rebalance.Crash: "crashed", rebalance.Freeze: "frozen",
		rebalance.WentSilent: "silent", rebalance.TooSlow: "slow", rebalance.Restarted: "restarted", rebalance.Requested: "requested",
		rebalance.TopicsChanged: "topics", rebalance.Other: "other", rebalance.Woke: "zombie"}
)

func (h *handler) rebalances(r *http.Request) (any, error) {
	room, err := h.find(r)
	if err != nil {
		return nil, err
	}
	view, found := Rebalances{Rebalances: []Rebalance{}}, false
	err = room.Look(func(w *sim.World) {
		g, ok := w.Engine().Group(w.ResolveName(r.PathValue("group")))
		if found = ok; !found {
			return
		}
		history := w.Ledger.GroupHistory(g.Name)
		for i := range history.Records {
			view.Rebalances = append(view.Rebalances, viewRebalance(history, &history.Records[i], w.Now()))
		}
	})
	if err == nil && !found {
		err = noGroup(r, room.Code())
	}
	return view, err
}

func viewRebalance(h *rebalance.History, r *rebalance.Record, now protocol.Time) Rebalance {
	title, detail := h.Receipt(r)
	view := Rebalance{Number: r.Number, Protocol: protocolNames[r.Protocol], Began: int64(r.Began), Title: texts.Plain(title), Detail: texts.Plain(detail),
		Handovers: []Handover{}, Steps: []Step{}}
	if r.Done {
		view.Ended = new(int64(r.Ended))
	}
	for _, c := range r.Causes {
		view.Causes = append(view.Causes, RebalanceCause{Kind: causeNames[c.Kind], Member: readerName(c.Reader), At: int64(c.At)})
	}
	for _, x := range r.SortedHandovers() {
		one := Handover{TopicPartition: TopicPartition{x.TopicName, int32(x.Partition)}, From: readerName(x.From), To: readerName(x.To), UnreadMs: x.UnreadAt(now), Again: x.Again}
		if x.Offset >= 0 {
			one.Offset = new(int64(x.Offset))
		}
		if x.From == nil || x.From.Kind != rebalance.Client {
			one.Missed = new(x.Missed)
		}
		view.Handovers = append(view.Handovers, one)
	}
	for _, m := range h.Replay(r) {
		view.Steps = append(view.Steps, Step{At: int64(m.Steps[0].At), Text: texts.Plain(m.Title)})
	}
	return view
}

func readerName(r *rebalance.Reader) *string {
	if r == nil {
		return nil
	}
	return &r.Name
}
