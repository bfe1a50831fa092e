package script

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// This file compares values for "expect". An expected value is an exact word or a comparison, as in lag<=5,
// members>=3 or leader!=c1.

// satisfies reports whether got matches want, which is an exact word or a comparison. The value "none" satisfies
// no comparison.
func satisfies(got, want string) bool {
	sign, bound := splitSign(want)
	if sign == 0 {
		return got == want
	}
	n, err := strconv.ParseInt(got, 10, 64)
	limit, _ := strconv.ParseInt(bound, 10, 64)
	return sign == '!' && got != bound && got != "none" || err == nil && (sign == '<' && n <= limit || sign == '>' && n >= limit)
}

// splitSign splits an expected value such as "<=5" into its sign ('<', '>' or '!') and its operand. The sign is 0
// for an exact word.
func splitSign(want string) (sign byte, bound string) {
	if len(want) > 1 && want[1] == '=' && strings.IndexByte("<>!", want[0]) >= 0 {
		return want[0], want[2:]
	}
	return 0, want
}

// checkBound checks the syntax of an expected value. It fails the script line for an unsupported operator, as in
// >5, and if <= or >= is not followed by a number.
func (r *Runner) checkBound(want string) {
	sign, bound := splitSign(want)
	if sign == 0 && len(want) > 1 && strings.IndexByte("<>=!", want[0]) >= 0 || sign != 0 && sign != '!' && strings.Trim(bound, "0123456789") != "" {
		r.Fail(noBound(want))
	}
}

func noBound(text string) string {
	return texts.Say("{0} is not a comparison. <= and >= need a number. Example: lag<=5", texts.Excerpt(text))
}

// shortfallText describes why a goal is not reached yet. The page parses this format and turns it into a sentence
// for users (web/ui/lang/goals.ts).
func shortfallText(name, got, want string) string { return name + " is " + got + ", goal: " + want }
