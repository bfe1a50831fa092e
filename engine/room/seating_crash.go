package room

import "partita/engine/base/texts"

// orderCrash stops a tab's consumer without leaving the group, to show the effect of a crash.
const orderCrash = "crash"

// Crash implements script.Seats. It orders the named tab to crash its consumer.
func (o *order) Crash(name string) string {
	s, wrong := o.findTab(name)
	if s != nil {
		o.r.unfreeze(s.tab)
		o.r.sendOrder(s, orderCrash, "", texts.Say("{0} crashed your consumer. Press Start again to come back.", o.author()))
	}
	return wrong
}
