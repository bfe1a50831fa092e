package compare

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/sim/rebalance"
)

// reason says what decides the verdict. TestReasonsAreTrue checks its sentences against the runs of all choices.
func (c *comparison) reason() string {
	subject := c.members[c.subject].Name
	cooperative, modern := c.median(int(rebalance.Cooperative)), c.median(int(rebalance.Incremental))
	busy, callbacks := c.busyReason(), c.callbackReason()
	switch {
	case modern.refused:
		return texts.Say("{0} is a static member. A classic group lets its new process take over at once. KIP-848 refuses that process until the old session has timed out.", subject)
	case c.all(func(o *outcome) bool { return !o.rebalanced }):
		return texts.Say("{0} is back before its session times out, so the group does not rebalance.", subject)
	case cooperative.paused == 0 && modern.paused == 0:
		return join(texts.Say("No partition has to move, but Eager gives all of them up."), busy, callbacks)
	case c.all(func(o *outcome) bool { return 2*o.timeoutMs > o.longestMs }):
		return join(c.timeoutReason(), busy, callbacks)
	case !c.all(func(o *outcome) bool { return o.timeoutMs == 0 }):
		return texts.Say("{0} is away for about as long as the session timeout. The time of its last request decides whether the coordinator removes it.", subject)
	case busy != "":
		return join(busy, callbacks)
	case c.choice.CallbackMs()*int64(len(c.rows)) > c.heartbeatMs(rebalance.Eager):
		return join(callbacks, c.heartbeatReason())
	}
	return join(c.heartbeatReason(), callbacks)
}

// all reports whether something is true of the median run of each protocol.
func (c *comparison) all(is func(o *outcome) bool) bool {
	return !lists.Any(protocols, func(p int) bool { return !is(c.median(p)) })
}

func (c *comparison) timeoutReason() string {
	if c.event == stopsPolling {
		return texts.Say("Under each protocol, most of the pause is the wait for max.poll.interval.ms, which is {0} by default.", rebalance.Duration(pollIntervalMs))
	}
	text := texts.Say("Under each protocol, most of the pause is the wait for the session timeout of {0}.", rebalance.Duration(sessionMs))
	if c.event == crashes && c.downMs > 0 && !c.static {
		return join(text, texts.Say("The new process begins a rebalance that waits for the old one, and Eager stops all partitions meanwhile."))
	}
	return text
}

// busyReason returns "" if no member is busy, or if the busy member keeps no partition of another member waiting.
func (c *comparison) busyReason() string {
	busy := c.members[c.busyMember()].Name
	switch {
	case !c.choice.Busy || c.event == crashes && c.downMs > 0:
		return ""
	case len(c.members) > 2:
		return join(texts.Say("A classic rebalance cannot end until {0} polls again, and Eager stops the other members meanwhile.", busy),
			texts.Say("Under KIP-848, only a partition that moves to or from {0} waits for it.", busy))
	case c.event == joins || c.downMs > 0 || count(c.startOwners(), c.subject) == 0:
		return ""
	}
	return texts.Say("Only {0} is left, and it takes no partition until it polls again.", busy)
}

// callbackReason returns "" if taking a partition takes no time.
func (c *comparison) callbackReason() string {
	if c.choice.CallbackMs() == 0 {
		return ""
	}
	return texts.Say("Eager spends {0} on taking each partition, the other two only on those that move. A member reads nothing during that time.", rebalance.Duration(c.choice.CallbackMs()))
}

func (c *comparison) heartbeatReason() string {
	text := texts.Say("The other members learn of the change with their next heartbeat.")
	switch {
	case c.downMs > 0:
		text = texts.Say("A classic rebalance waits for the next heartbeat of every member. KIP-848 waits only for the members whose partitions change.")
	case c.event == joins:
		text = texts.Say("Eager hands the partitions over in one round. Under the other two, a partition that was given up waits for the next heartbeat of {0}.", c.members[c.subject].Name)
	}
	switch {
	case c.choice.HeartbeatMs() == 0:
		return join(text, texts.Say("By default, heartbeats come every {0}, but under KIP-848 every {1}.", rebalance.Duration(classicHeartbeatMs), rebalance.Duration(modernHeartbeatMs)))
	case c.event == closes && c.downMs == 0 && len(c.members) > 2 && count(c.startOwners(), c.subject) > 1:
		return join(text, texts.Say("Classic heartbeats are in step. Those of KIP-848 are not, and the latest one counts."))
	}
	return text
}
