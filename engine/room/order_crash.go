package room

import "partita/engine/sim"

// orderCrash has a tab's consumer stop without a word: the others see what a crash is.
const orderCrash = "crash"

// Crash is script.Seats.
func (o *order) Crash(name string) string {
	s, wrong := o.find(name)
	if s != nil {
		o.r.unfreeze(s.tab)
		o.r.tell(s, orderCrash, "", sim.Say("{0} let your consumer crash. Press Start again to come back.", o.author()))
	}
	return wrong
}
