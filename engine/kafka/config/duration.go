package config

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// byDuration is the prefix in a value such as by_duration:PT20S, which says how far back to start reading
// (KIP-1106). The settings auto.offset.reset and share.auto.offset.reset accept such values.
const byDuration = "by_duration:"

// ByDuration parses a value such as by_duration:PT20S and returns whole milliseconds from 0 to 2^53. ok is false
// for any other text, and for a negative duration, which Kafka rejects.
func ByDuration(text string) (ms int64, ok bool) {
	text, ok = strings.CutPrefix(text, byDuration)
	if !ok {
		return 0, false
	}
	ms, ok = ISODuration(text)
	return ms, ok && ms >= 0
}

// ISODuration parses PnDTnHnMn.nS like Java's Duration.parse. Each part is optional and may have a sign, and
// letters may be lower case. It returns milliseconds from -2^53 to 2^53.
func ISODuration(text string) (ms int64, ok bool) {
	text = strings.ToLower(text)
	sign := int64(1)
	if strings.HasPrefix(text, "-") {
		sign = -1
	}
	days, rest, clock := strings.Cut(strings.TrimLeft(text, "+-"), "t")
	if len(text) > 0 && len(text)-len(strings.TrimLeft(text, "+-")) > 1 || !strings.HasPrefix(days, "p") || clock && rest == "" || days == "p" && !clock {
		return 0, false
	}
	units := [...]struct {
		letter string
		ms     int64
		text   *string
	}{{"d", dayMs, &days}, {"h", 3_600_000, &rest}, {"m", 60_000, &rest}, {"s", 1_000, &rest}}
	days = days[1:]
	for _, u := range units {
		number, after, there := strings.Cut(*u.text, u.letter)
		if !there {
			continue
		}
		*u.text = after
		n, good := parseThousandths(number, u.letter == "s")
		if !good || n > 1<<53/u.ms || n < -1<<53/u.ms {
			return 0, false
		}
		ms += n * u.ms / 1_000
	}
	return sign * ms, days == "" && rest == "" && ms <= 1<<53 && ms >= -1<<53
}

// parseThousandths parses a number and returns it multiplied by 1000. If fraction is true, the number may have up
// to nine decimals.
func parseThousandths(text string, fraction bool) (int64, bool) {
	whole, part, point := strings.Cut(strings.Replace(text, ",", ".", 1), ".")
	n, err := strconv.ParseInt(whole, 10, 48)
	if !point || err != nil {
		return n * 1_000, err == nil
	}
	if !fraction || len(part) > 9 {
		return 0, false
	}
	nanos, err := texts.ParseUpTo(part+"000000000"[len(part):], 1e9)
	f := int64(nanos / 1_000_000)
	if strings.HasPrefix(whole, "-") {
		f = -f
	}
	return n*1_000 + f, err == nil
}

// durationText formats milliseconds as a by_duration value in the notation of Java's Duration, as in
// by_duration:PT1H2M3.004S.
func durationText(ms int64) string {
	text := ""
	if h := ms / 3_600_000; h > 0 {
		text += strconv.FormatInt(h, 10) + "H"
	}
	if m := ms / 60_000 % 60; m > 0 {
		text += strconv.FormatInt(m, 10) + "M"
	}
	if s := ms % 60_000; s > 0 || text == "" {
		text += strconv.FormatInt(s/1_000, 10)
		if s%1_000 > 0 {
			text += "." + strings.TrimRight(strconv.FormatInt(1_000+s%1_000, 10)[1:], "0")
		}
		text += "S"
	}
	return byDuration + "PT" + text
}
