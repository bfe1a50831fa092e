package room

import (
	"errors"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/stage"
	"partita/engine/script"
	"partita/engine/sim"
)

// MaxQuestion is the maximum size of a question, in bytes.
const MaxQuestion = 8192

// Ask answers a read-only question from a page. The answer is text, with one line per item and tabs between
// fields. The questions are:
//
//	why THING          an explanation of THING's state; see package why for the things and the answer format
//	other why THING    the same for the comparison run
//	complete LINE      the last word of LINE, then one line per completion, with a hint
//	same LINE          the equivalent of LINE in Kafka's own tools or client; empty if none exists
//	means LINE         four lines: the meaning of LINE, its equivalent in Kafka, why LINE is malformed, and a
//	                   name that the world lacks. Then one line per setting: name and meaning
//	share NUMBER GROUP a rebalance of the group as a script for a link; see rebalance.History.Share
//	actions            what the users of a live room have done, as a script; only for presenters
//	waits GROUP        the members that the group's rebalance waits for, and the longest wait; may be empty
//	members GROUP      the number of members; 0 if the group does not exist. A seat gets more lines:
//	                   see tabStory
//	terminal NUMBER    the programs of a terminal. Each has a line with "$", or "!" if it had no client, its id, a tab
//	                   and its command, and then its lines of output, each after a space
//	settings KIND NAME the settings of a consumer, producer, topic or broker: name, value, default,
//	                   valid values, flags (k: a Kafka setting, l: cannot be changed now) and meaning
func (r *Room) Ask(question string) (answer string, err error) {
	verb, rest, _ := strings.Cut(question, " ")
	world := r.world
	if verb == "other" {
		if world, _ = r.runner.Other(); world == nil {
			return "", texts.Refusal(texts.Say("No second run has started."))
		}
		verb, rest, _ = strings.Cut(rest, " ")
	}
	switch f := &r.config.Features; verb {
	case "why":
		if f.Why != nil {
			return f.Why(world, r.config.Open, rest)
		}
	case "complete":
		if f.Complete != nil {
			return completionAnswer(f.Complete(world, rest)), nil
		}
	case "same":
		return r.runner.ForWorld(world).Equivalent(rest), nil
	case "means":
		return meaningAnswer(r.runner.ForWorld(world).Explain(rest)), nil
	case "share":
		return shareRebalance(world.Ledger.GroupHistory, rest)
	case "actions":
		if f.ActionScript != nil {
			return f.ActionScript(r)
		}
	case "waits":
		return r.recentReport().RebalanceWait(rest), nil
	case "members":
		g, _ := world.Engine().Group(rest)
		return itoa(int32(g.MemberCount)), nil
	case "terminal":
		return terminalAnswer(world, rest), nil
	case "settings":
		return settings(world, rest)
	}
	return "", errUnknownQuestion
}

var errUnknownQuestion = texts.Refusal(texts.Say("This room does not understand the question. The page may be out of date: reload it."))

// reportMs is how long a diagnosis is cached for the questions of participants' tabs. Each tab asks every few
// seconds, and a new diagnosis must examine all members.
const reportMs = 250

// recentReport returns a diagnosis of the room's world that is at most reportMs old.
func (r *Room) recentReport() *diagnosis.Report {
	if age := r.world.Now() - r.reportAt; r.report == nil || age < 0 || age > reportMs {
		report := diagnosis.Of(r.world)
		r.report, r.reportAt = &report, r.world.Now()
	}
	return r.report
}

func terminalAnswer(w *sim.World, number string) string {
	var b strings.Builder
	for _, p := range w.Terminals.Programs {
		if itoa(int32(p.Terminal)) == number {
			kind := "$"
			if p.Client == "" {
				kind = "!"
			}
			b.WriteString(kind + itoa(int32(p.ID)) + "\t" + strings.ReplaceAll(p.Command, "\n", " ") + "\n")
			for _, line := range p.Lines {
				b.WriteString(" " + strings.ReplaceAll(line, "\n", "\n ") + "\n")
			}
		}
	}
	return b.String()
}

func completionAnswer(word string, list []script.Candidate) string {
	for _, c := range list {
		word += "\n" + c.Text + "\t" + c.Hint
	}
	return word
}

func meaningAnswer(e script.Explanation) string {
	answer := e.Text + "\n" + e.Kafka + "\n" + e.Problem + "\n" + e.Missing
	for _, s := range e.Settings {
		answer += "\n" + s.Name + "\t" + s.Value
	}
	return answer
}

func settings(w *sim.World, of string) (answer string, err error) {
	kind, name, _ := strings.Cut(of, " ")
	rows, err := (&script.Runner{World: w}).Settings(kind, name)
	for i := range rows {
		s := &rows[i]
		answer += s.Name + "\t" + strings.ReplaceAll(s.Value, "\t", " ") + "\t" + s.Default + "\t" + s.Valid + "\t"
		if s.Kafka {
			answer += "k"
		}
		if s.Locked {
			answer += "l"
		}
		answer += "\t" + s.Meaning + "\n"
	}
	return answer, err
}

// isForPresenters reports whether the answer to a question can hold a presenter's lines.
func isForPresenters(question string) bool {
	verb, _, _ := strings.Cut(strings.TrimPrefix(question, "other "), " ")
	return verb == "terminal" || verb == "actions"
}

func (r *Room) answer(s *session, body []byte) error {
	if len(body) < 4 {
		return errors.New("the question packet is too short")
	}
	text, err := "", error(texts.Refusal(texts.Say("A question can have at most 8 kB.")))
	if rest, ok := strings.CutPrefix(string(body[4:]), "helps "); ok && len(body) <= MaxQuestion {
		text, err = r.askHelps(&s.who, rest)
	} else if rest, ok := strings.CutPrefix(string(body[4:]), stage.CompareQuestion); ok && len(body) <= MaxQuestion {
		text, err = r.askProtocols(rest)
	} else if rest, ok := strings.CutPrefix(string(body[4:]), "judge "); ok && !r.config.Live { // a task can exceed MaxQuestion
		text, err = r.askJudge(rest)
	} else if isForPresenters(string(body[4:])) && s.who.Standing == Participant {
		err = texts.Refusal(script.ForPresenters)
	} else if len(body) <= MaxQuestion {
		text, err = r.Ask(string(body[4:]))
		if group, ok := strings.CutPrefix(string(body[4:]), "members "); ok && s.tab != nil {
			text += r.tabStory(s, group)
		}
	}
	if len(text) > MaxPacket {
		text, err = "", texts.Refusal(script.TooMuch)
	}
	failed := byte(0)
	if err != nil {
		failed, text = 1, texts.ErrorPhrase(err)
	}
	s.out.bytes = append(append(append(s.out.bytes, FromAnswer), body[:4]...), failed)
	s.out.bytes = append(s.out.bytes, text...)
	r.endPacket(s)
	return nil
}
