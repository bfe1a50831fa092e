package room

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/sim/rebalance"
)

// The orders that do to a tab's consumer what the "consumer" lines do to a simulated one.
const (
	orderCrash   = "crash"   // stop without leaving the group
	orderClose   = "close"   // commit and leave the group
	orderRestart = "restart" // close, if the consumer is running, and start a new consumer
	orderSet     = "set"     // apply the name=value setting in the order's argument
)

// Crash implements script.Seats. It orders the named tab to crash its consumer.
func (o *order) Crash(name string) string {
	s, wrong := o.findTab(name)
	if s != nil {
		o.r.unfreeze(s.tab)
		o.r.sendOrder(s, orderCrash, "", texts.Say("{0} crashed your consumer. Press Start again to come back.", o.author()))
	}
	return wrong
}

// Close implements script.Seats. It orders the named tab to close its consumer.
func (o *order) Close(name string) string { return o.sendUnlessFrozen(name, orderClose, "") }

// Restart implements script.Seats. It orders the named tab to replace its consumer.
func (o *order) Restart(name string) string { return o.sendUnlessFrozen(name, orderRestart, "") }

// Thaw implements script.Seats. It resumes the named tab's consumer if its own user has frozen it.
func (o *order) Thaw(name string) bool {
	s, _ := o.findTab(name)
	if s == nil || s.tab.state != rebalance.Frozen {
		return false
	}
	o.r.sendOrder(s, orderThaw, "", texts.Say("{0} lets your consumer go on.", o.author()))
	return true
}

// Set implements script.Seats. It orders the named tab to change a setting of its consumer.
func (o *order) Set(name, setting, value string) string {
	config := client.DefaultConsumerConfig()
	if err := setSeatConfig(&config, setting, value); err != nil {
		return texts.ErrorPhrase(err)
	}
	return o.sendUnlessFrozen(name, orderSet, setting+"="+value)
}

func (o *order) sendUnlessFrozen(name, order, rest string) string {
	s, wrong := o.findTab(name)
	switch {
	case s == nil:
		return wrong
	case s.tab.freeze.member != "":
		return texts.Say("{0} is frozen. Use member thaw first.", s.name)
	}
	o.r.sendOrder(s, order, rest, "")
	return ""
}
