package script

import "partita/engine/explain/why"

// askWhy runs the "why" command, which explains the state of a record, partition, member or similar (see package
// why).
func askWhy(r *Runner, a *args) {
	answer, err := (&why.Asker{World: r.World}).Why(why.Question(a.words...))
	if r.check(err) {
		for _, line := range why.Phrases(answer) {
			r.say(line)
		}
	}
}
