package shell

import (
	"math"
	"strconv"
	"strings"
)

// This file converts decimal numbers without package strconv's code for floats, which is large.

// cutNumber parses the decimal number at the start of text, after blanks. It returns 0 and the whole text if no
// number is there.
func cutNumber(text string) (n float64, rest string) {
	rest, negative := strings.CutPrefix(strings.TrimLeft(text, " \t"), "-")
	scale, digits := 0.0, 0
	for ; rest != "" && (isDigit(rest[0]) || rest[0] == '.' && scale == 0); rest = rest[1:] {
		if rest[0] == '.' {
			scale = 1
			continue
		}
		// The conversion keeps the compiler from fusing the operations, which would round differently.
		n, scale, digits = float64(n*10)+float64(rest[0]-'0'), scale*10, digits+1
	}
	if digits == 0 {
		return 0, text
	} else if negative {
		n = -n
	}
	return n / max(scale, 1), rest
}

func toNumber(text string) float64 { n, _ := cutNumber(text); return n }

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

// numberText formats a number as awk prints it: a whole number exactly, and any other with six digits. Unlike awk,
// it never uses an exponent.
func numberText(n float64) string {
	decimals := 5
	for size := math.Abs(n); size >= 10 && decimals > 0; size /= 10 {
		decimals--
	}
	for size := math.Abs(n); size < 1 && decimals < 15; size *= 10 {
		decimals++
	}
	if decimals == 0 {
		return FixedPoint(n, 0)
	}
	return strings.TrimSuffix(strings.TrimRight(FixedPoint(n, decimals), "0"), ".")
}

// format implements %s, %d and %f of printf, with widths and precisions. It also returns how many arguments it has
// used.
func (f *filter) format(format string, args []string) (text string, used int) {
	var out []byte
	for f.ok() {
		before, rest, found := strings.Cut(format, "%")
		if out = append(out, before...); !found {
			break
		}
		format = strings.TrimLeft(rest, "-0123456789.")
		width, precision, precise := strings.Cut(rest[:len(rest)-len(format)], ".")
		size, decimals := int(max(-999, min(toNumber(width), 999))), int(max(0, min(toNumber(precision), 999)))
		verb, arg := format[:min(1, len(format))], ""
		if format = format[len(verb):]; verb != "%" && used < len(args) {
			arg, used = args[used], used+1
		}
		switch {
		case verb == "%":
			arg = "%"
		case verb == "s" && precise:
			arg = string([]rune(arg)[:min(decimals, len([]rune(arg)))])
		case verb == "d" && !precise:
			arg = FixedPoint(math.Trunc(toNumber(arg)), 0)
		case verb == "f" && precise:
			arg = FixedPoint(toNumber(arg), decimals)
		case verb == "f":
			arg = FixedPoint(toNumber(arg), 6)
		case verb != "s":
			f.fail(NoOption("printf", "%"+verb, "%s %d %f %-10s %.2f"))
		}
		if digits := strings.TrimPrefix(arg, "-"); strings.HasPrefix(width, "0") && verb != "s" {
			arg = arg[:len(arg)-len(digits)] + strings.Repeat("0", max(0, size-len(arg))) + digits
		}
		arg = pad(arg, size)
		f.x.spend(lineWork + byteWork*len(arg))
		out = append(out, arg...)
	}
	f.x.spend(byteWork * len(out))
	return string(out), used
}
