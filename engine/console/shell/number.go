package shell

import (
	"math"
	"strconv"
	"strings"
)

// This file converts decimal numbers without package strconv's code for floats, which is large.

// toNumber parses the decimal number at the start of text, after blanks. It returns 0 if text begins with no number.
func toNumber(text string) (n float64) {
	rest, negative := strings.CutPrefix(strings.TrimLeft(text, " \t"), "-")
	scale := 0.0
	for ; rest != "" && (isDigit(rest[0]) || rest[0] == '.' && scale == 0); rest = rest[1:] {
		if rest[0] == '.' {
			scale = 1
			continue
		}
		// The conversion keeps the compiler from fusing the operations, which would round differently.
		n, scale = float64(n*10)+float64(rest[0]-'0'), scale*10
	}
	if negative {
		n = -n
	}
	return n / max(scale, 1)
}

// FixedPoint formats a number with the given number of decimals, like %f.
func FixedPoint(n float64, decimals int) string {
	sign, whole := "", math.Trunc(math.Abs(n))
	if n < 0 {
		sign = "-"
	}
	if !(whole < 1<<63) {
		return sign + "inf"
	} else if decimals == 0 {
		return sign + strconv.FormatInt(int64(math.RoundToEven(math.Abs(n))), 10)
	}
	scale := int64(1)
	for range min(decimals, 15) {
		scale *= 10
	}
	fraction := int64(math.RoundToEven((math.Abs(n) - whole) * float64(scale)))
	return sign + strconv.FormatInt(int64(whole)+fraction/scale, 10) + "." + strconv.FormatInt(scale+fraction%scale, 10)[1:]
}
