package config

import (
	"math"
	"strconv"
	"strings"
)

// ParseDouble parses a decimal number as Java's Double.parseDouble does, such as 0.5, .5, 1.0E-4 or 5e-1d. It
// returns the number times ten to the power of decimals, because the engine has no floating-point numbers. Further
// decimals are dropped, and a number that is too large becomes the largest int64 or its negative. NaN and
// hexadecimal numbers are errors.
func ParseDouble(text string, decimals int) (int64, error) {
	text, sign := strings.ToLower(strings.TrimSpace(text)), int64(1)
	if strings.HasPrefix(text, "-") {
		text, sign = text[1:], -1
	} else {
		text = strings.TrimPrefix(text, "+")
	}
	if text == "infinity" {
		return sign * math.MaxInt64, nil
	}
	if strings.HasSuffix(text, "d") || strings.HasSuffix(text, "f") {
		text = text[:len(text)-1]
	}
	text, power, hasPower := strings.Cut(text, "e")
	whole, part, _ := strings.Cut(text, ".")
	digits := whole + part
	exponent, err := strconv.ParseInt(power, 10, 16)
	if hasPower && err != nil || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return 0, strconv.ErrSyntax
	}
	n := int64(0)
	for i := range len(whole) + int(exponent) + decimals {
		d := int64(0)
		if i < len(digits) {
			d = int64(digits[i] - '0')
		} else if n == 0 {
			break
		}
		if n > (math.MaxInt64-d)/10 {
			return sign * math.MaxInt64, nil
		}
		n = n*10 + d
	}
	return sign * n, nil
}

// FormatDouble is the inverse of ParseDouble for n >= 0. It writes the number as Java's Double.toString does: 0.5,
// 2.0, and below 0.001 or from ten million on with an exponent, such as 1.0E-4.
func FormatDouble(n int64, decimals int) string {
	digits, suffix := strconv.FormatInt(n, 10), ""
	point := len(digits) - decimals // the number of digits before the point
	switch {
	case n == 0:
		return "0.0"
	case point < -2 || point > 7:
		point, suffix = 1, "E"+strconv.Itoa(point-1)
	case point < 1:
		digits, point = strings.Repeat("0", 1-point)+digits, 1
	}
	part := strings.TrimRight(digits[point:], "0")
	if part == "" {
		part = "0"
	}
	return digits[:point] + "." + part + suffix
}
