package compare

import (
	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/sim/rebalance"
)

// describe sets the picture from the runs so far.
func (c *comparison) describe() {
	p := stage.Comparison{Done: c.played == protocols*phases, Method: c.method(), Events: c.labels, Event: c.choice.Event,
		Members: c.members, Busy: c.members[c.busyMember()].Name, Rows: c.rows}
	p.Title = texts.Say("{0}: Partita plays this event under three protocols.", c.labels[c.choice.Event])
	p.Detail = texts.Say("Partita has played {0} of {1} runs.", itoa(c.played), itoa(protocols*phases))
	if p.Done {
		p.Title, p.Detail = c.verdict(), c.reason()
	}
	for i := 0; i < protocols && c.played > 0; i++ {
		o := c.median(i)
		run := stage.ComparedRun{Protocol: rebalance.Protocol(i), Rows: o.rows, Paused: o.paused, LongestMs: o.longestMs, SumMs: o.sumMs,
			TimeoutMs: o.timeoutMs, Timeout: texts.Say("until the session times out")}
		if c.event == stopsPolling && !c.static {
			run.Timeout = texts.Say("until the poll interval ends")
		}
		run.Title, run.Detail, run.Sum = o.words()
		if ms := o.firstReadMs(c.members[c.subject]); ms > 0 && c.choice.Busy && c.event == joins {
			run.Detail = texts.Say("{0} first reads after {1}.", c.members[c.subject].Name, rebalance.Duration(ms))
		}
		p.Runs, p.EndMs = append(p.Runs, run), max(p.EndMs, o.endMs)
	}
	c.picture = p
}

// join joins the sentences that are not empty.
func join(sentences ...string) (text string) {
	for _, s := range sentences {
		if text == "" {
			text = s
		} else if s != "" {
			text = texts.Say("{0} {1}", text, s)
		}
	}
	return text
}

// method says how the runs were made, and names each time that they assume.
func (s *scenario) method() string {
	size := texts.Say("Each picture is the median of nine simulated runs with {0} and {1}.", texts.Count(int64(len(s.members)), "{0} member", "{0} members"),
		texts.Count(int64(len(s.rows)), "{0} partition", "{0} partitions"))
	times := texts.Say("They have Kafka's defaults: heartbeats every {0} (KIP-848: {1}), and a session timeout of {2}.",
		rebalance.Duration(classicHeartbeatMs), rebalance.Duration(modernHeartbeatMs), rebalance.Duration(sessionMs))
	if ms := s.choice.HeartbeatMs(); ms > 0 {
		times = texts.Say("They have heartbeats every {0}, and Kafka's default session timeout of {1}.", rebalance.Duration(ms), rebalance.Duration(sessionMs))
	}
	if s.hasShortTimes {
		times = join(times, texts.Say("The group that you watched has shorter times."))
	}
	costs := texts.Say("The network takes {0}. Processing, and taking or giving up a partition, take no time.", rebalance.Duration(latencyMs))
	if ms := s.choice.CallbackMs(); ms > 0 {
		costs = texts.Say("The network takes {0}, processing no time, and taking or giving up a partition {1}.", rebalance.Duration(latencyMs), rebalance.Duration(ms))
	}
	return join(size, times, costs, texts.Say("Classic heartbeats are in step, as after any rebalance."))
}

// verdict names the protocols with the shortest pause, and those with the least time without a reader in all.
func (c *comparison) verdict() string {
	event, shortest := c.labels[c.choice.Event], c.best(func(o *outcome) int64 { return o.longestMs })
	if head := c.headStart(); head != "" {
		return texts.Say("{0}: {1}", event, head)
	}
	switch least := c.best(func(o *outcome) int64 { return o.sumMs }); {
	case shortest == "" && least == "":
		return texts.Say("{0}: the three protocols pause about equally long.", event)
	case shortest == "":
		return texts.Say("{0}: the sum of all pauses is least with {1}.", event, least)
	case least == shortest || least == "":
		return texts.Say("{0}: the pause is shortest with {1}.", event, shortest)
	default:
		return join(texts.Say("{0}: the pause is shortest with {1}.", event, shortest), texts.Say("The sum of all pauses is least with {0}.", least))
	}
}

// headStart returns the verdict for a join beside a busy member, if KIP-848 lets the new member begin clearly earlier.
// Otherwise it returns "". The pauses would hide that gain: a partition that waits for the busy member still has a reader.
func (c *comparison) headStart() string {
	if !c.choice.Busy || c.event != joins {
		return ""
	}
	first := func(p rebalance.Protocol) int64 { return c.median(int(p)).firstReadMs(c.members[c.subject]) }
	modern, classic := first(rebalance.Incremental), min(first(rebalance.Eager), first(rebalance.Cooperative))
	if modern == 0 || classic-modern < 1000 {
		return ""
	}
	return texts.Say("with KIP-848 it reads after {0}, otherwise after {1} or more.", rebalance.Duration(modern), rebalance.Duration(classic))
}

// best names the protocols whose figure is within a twentieth of the lowest. It returns "" if that is true of all three.
func (c *comparison) best(figure func(o *outcome) int64) string {
	const noticeableMs = 200
	lowest := min(figure(c.median(0)), figure(c.median(1)), figure(c.median(2)))
	var names []string
	for p := range protocols {
		if figure(c.median(p)) <= lowest+max(lowest/20, noticeableMs) {
			names = append(names, rebalance.Protocol(p).Name())
		}
	}
	switch len(names) {
	case 1:
		return names[0]
	case 2:
		return texts.Say("{0} and {1}", names[0], names[1])
	}
	return ""
}

// words returns what stands beside the ribbon of a run: two figures, and a sentence about the partitions.
func (o *outcome) words() (title, detail, sum string) {
	switch {
	case o.paused == 0:
		return texts.Say("No partition pauses"), "", ""
	case o.refused:
		detail = texts.Say("The new process must wait for the old session's end.")
	case o.returned > 0:
		detail = texts.Count(int64(o.returned), "{0} partition pauses and does not move.", "{0} partitions pause and do not move.")
	default:
		detail = texts.Say("Only partitions that move pause.")
	}
	return texts.Say("Longest pause: {0}", rebalance.Duration(o.longestMs)), detail, texts.Say("Sum of pauses: {0}", rebalance.Duration(o.sumMs))
}
