package script

import (
	"strings"

	"partita/engine/ascii"
	"partita/engine/sim"
)

// An expectation wants a word, or a bound: lag<=5, members>=3, leader!=c1.

// holds compares what was found with what is wanted. No bound holds for what is not there.
func holds(got, want string) bool {
	sign, bound := signed(want)
	if sign == 0 {
		return got == want
	}
	n, err := ascii.ParseInt(got, 64)
	limit, _ := ascii.ParseInt(bound, 64)
	return sign == '!' && got != bound && got != "none" || err == nil && (sign == '<' && n <= limit || sign == '>' && n >= limit)
}

// signed takes the sign from what is wanted: <, > or !, and 0 for a word.
func signed(want string) (sign byte, bound string) {
	if len(want) > 1 && want[1] == '=' && strings.IndexByte("<>!", want[0]) >= 0 {
		return want[0], want[2:]
	}
	return 0, want
}

// checkBound fails for signs that compare nothing, as in >5, and where a number is to be compared
// with what is none.
func (r *Runner) checkBound(want string) {
	sign, bound := signed(want)
	if sign == 0 && len(want) > 1 && strings.IndexByte("<>=!", want[0]) >= 0 || sign != 0 && sign != '!' && strings.Trim(bound, "0123456789") != "" {
		r.fail(noBound(want))
	}
}

func noBound(text string) string {
	return sim.Say("{0} is not a comparison: <= and >= take a number, as in lag<=5", clip(text))
}

// short says what keeps an expectation from holding, as the page reads it: it has the words
// for people (web/ui/lang/goals.ts).
func short(name, got, want string) string { return name + " is " + got + ", goal: " + want }
