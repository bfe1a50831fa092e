package room

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/script"
)

// This file chooses the caption of a step whose author has written none. It names the most important change.

// summary is what a caption compares between two stills.
type summary struct {
	headline       frame.Headline
	gaps, logStart int64   // summed over all partitions: offsets that compaction has emptied, and log start offsets
	outOfSync      []int32 // the broker of each replica that is not in sync
}

func summarize(f *frame.Frame) summary {
	s := summary{headline: f.Headline}
	for i := range f.Logs {
		log := &f.Logs[i]
		s.logStart += log.LogStart
		for j := range log.Cells {
			if log.Cells[j].Kind == frame.CellGap && log.First+int64(j) >= log.LogStart {
				s.gaps++
			}
		}
		for j := range log.Replicas {
			if !log.Replicas[j].InSync {
				s.outOfSync = append(s.outOfSync, log.Replicas[j].Broker)
			}
		}
	}
	return s
}

// changeSince describes what the brokers have done to the logs since an earlier still, or returns "".
func (s summary) changeSince(before summary) string {
	if n := s.gaps - before.gaps; n > 0 {
		return texts.Count(n, "Compaction has removed {0} record. The offsets stay.", "Compaction has removed {0} records. The offsets stay.")
	}
	if n := s.logStart - before.logStart; n > 0 {
		return texts.Count(n, "Kafka has deleted {0} old record.", "Kafka has deleted {0} old records.")
	}
	for _, broker := range before.outOfSync {
		if !slices.Contains(s.outOfSync, broker) {
			return texts.Say("Broker {0} is in sync again.", itoa(broker))
		}
	}
	return ""
}

// ownCaption returns Partita's sentence about a step that has just ended.
func (r *Room) ownCaption(f *frame.Frame, s script.Step) string {
	p := &r.story.plan
	lines := p.text[s.First:s.CaptionAt]
	if len(p.steps) == 0 && len(f.Topics) > 0 && !lists.Has(lines, script.IsCommand) {
		if len(f.Groups) > 0 {
			return texts.Say("The group {0} reads the topic {1}.", f.Groups[0].Name, f.Topics[0].Name)
		}
		return texts.Say("The topic {0} has {1}.", f.Topics[0].Name, texts.Count(int64(f.Topics[0].Partitions), "{0} partition", "{0} partitions"))
	}
	var actions []string
	for _, line := range lines {
		if word, _, _ := strings.Cut(strings.TrimSpace(line), " "); script.IsCommand(line) && !slices.Contains([]string{"advance", "settle", "speed", "picture"}, word) {
			actions = append(actions, strings.TrimSpace(line))
		}
	}
	sent := sentCaption(f, actions)
	if lists.Has(actions, func(line string) bool { return !isSend(line) }) && refusalOf(f) == "" {
		return cmp.Or(r.newsOfStep(f), sent, r.actionCaption(f, actions[len(actions)-1]))
	}
	if text := cmp.Or(summarize(f).changeSince(p.before), sent); text != "" {
		return text
	}
	if f.Picture.Key != "" && lists.Has(lines, func(line string) bool { return strings.HasPrefix(line, "picture key=") }) {
		return texts.Say("The outlined records have the key {0}.", f.Picture.Key)
	}
	quiet := texts.Say("Watch what happens next.")
	if span := r.world.Now() - r.story.markOf(len(p.steps)).Time(); span >= 1000 {
		quiet = texts.Say("{0} later.", texts.Span(int64(span-span%1000)))
	}
	return cmp.Or(r.newsOfStep(f), quiet)
}

// newsOfStep returns the receipt of a step's rebalance, a change of the logs, or a new headline. It can return "".
func (r *Room) newsOfStep(f *frame.Frame) string {
	p := &r.story.plan
	for i := range f.Groups {
		h := r.world.Ledger.GroupHistory(f.Groups[i].Name)
		if h != nil && h.Last() != nil && h.Last().Done && h.Last().Ended > r.story.markOf(len(p.steps)).Time() {
			receipt, _ := h.Receipt(h.Last())
			return receipt
		}
	}
	for _, text := range [...]string{summarize(f).changeSince(p.before), f.Headline.Text, f.Headline.News} {
		if text != "" && text != p.before.headline.Text && text != p.before.headline.News {
			return text
		}
	}
	return ""
}

func (r *Room) actionCaption(f *frame.Frame, line string) string {
	if n := len(f.Producers); strings.HasPrefix(line, "producer add ") && n > 0 && f.Producers[n-1].Rate == 0 {
		return texts.Say("The producer {0} is ready.", f.Producers[n-1].Name)
	}
	return r.runner.Explain(line).Text
}

func isSend(line string) bool {
	return strings.HasPrefix(line, "send ") || strings.HasPrefix(line, "producer send ")
}

// refusalOf returns the error with which a broker keeps refusing a producer's records, or "".
func refusalOf(f *frame.Frame) string {
	if i := slices.IndexFunc(f.Choices, func(c frame.Choice) bool { return c.Refusal != "" }); i >= 0 {
		return f.Choices[i].Refusal
	}
	return ""
}

// sentCaption describes the records that some actions have sent, or a refusal. It can return "".
func sentCaption(f *frame.Frame, actions []string) string {
	sends := lists.RemoveFunc(slices.Clone(actions), func(line string) bool { return !isSend(line) })
	if refusal := refusalOf(f); refusal != "" && len(actions) > 0 {
		return texts.Say("The leader refuses the record: {0}.", refusal)
	}
	at := slices.IndexFunc(f.Choices, func(c frame.Choice) bool {
		sender := "send "
		if c.Producer != frame.ByHand {
			sender = "producer send " + f.Producers[c.Producer].Name + " "
		}
		return len(sends) > 0 && strings.HasPrefix(sends[0], sender)
	})
	if at < 0 {
		return ""
	}
	switch newest := &f.Choices[at]; {
	case len(sends) > 1:
		return texts.Say("The producer has sent {0} records.", itoa(int32(len(sends))))
	case newest.Key == "":
		return texts.Say("A record without a key goes to {0}.", frame.NameOfLog(f, int(newest.Log)))
	case strings.Contains(sends[0], " value=null"):
		return texts.Say("A tombstone marks the key {0} as deleted.", newest.Key)
	case len(f.Logs) == 1:
		return texts.Say("A record with the key {0} is added at the end.", newest.Key)
	default:
		return texts.Say("A record with the key {0} goes to {1}.", newest.Key, frame.NameOfLog(f, int(newest.Log)))
	}
}
