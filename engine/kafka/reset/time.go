package reset

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/config"
)

// Datetime parses a time such as 2026-12-18T09:30:00.000 into Unix milliseconds, like Kafka's Utils.getDateTime.
// The time is UTC unless a zone follows: Z, +09, +0900 or +09:00. Every field is required and may have any number
// of digits, so .5 means 5 ms. ok is false for any other text, and for a day that the month does not have.
func Datetime(text string) (ms int64, ok bool) {
	const separators = "--T::."
	var n [7]int64 // year, month, day, hour, minute, second, millisecond
	for i, maximum := range [...]uint64{9999, 12, 31, 23, 59, 59, 999} {
		rest := strings.TrimLeft(text, "0123456789")
		field, err := texts.ParseUpTo(text[:len(text)-len(rest)], maximum)
		if n[i], text = int64(field), rest; err != nil {
			return 0, false
		}
		if i < len(separators) {
			if text, ok = strings.CutPrefix(text, separators[i:i+1]); !ok {
				return 0, false
			}
		}
	}
	zone, ok := zoneMinutes(text)
	day := daysTo(n[0], n[1], n[2])
	ok = ok && n[1] > 0 && n[2] > 0 && day < daysTo(n[0], n[1]+1, 1)
	return (((day*24+n[3])*60+n[4]-zone)*60+n[5])*1000 + n[6], ok
}

// zoneMinutes parses a time zone and returns its offset from UTC in minutes. Like Kafka, it ignores text after the
// zone. It also ignores minutes without a colon, so +0530 is five hours.
func zoneMinutes(text string) (minutes int64, ok bool) {
	if text == "" || text[0] == 'Z' {
		return 0, true
	}
	if len(text) < 3 || text[0] != '+' && text[0] != '-' {
		return 0, false
	}
	hours, err := texts.ParseUpTo(text[1:3], 23)
	minutes = int64(hours) * 60
	if len(text) >= 6 && text[3] == ':' {
		if n, err := texts.ParseUpTo(text[4:6], 59); err == nil {
			minutes += int64(n)
		}
	}
	if text[0] == '-' {
		minutes = -minutes
	}
	return minutes, err == nil
}

// DatetimeText formats Unix milliseconds from 1970 on as a UTC time, such as 2026-12-18T09:30:00.000.
func DatetimeText(ms int64) string {
	days, year, month := ms/86_400_000, 1970+ms/86_400_000/366, int64(1)
	for daysTo(year+1, 1, 1) <= days {
		year++
	}
	for daysTo(year, month+1, 1) <= days {
		month++
	}
	digits := func(n, bound int64) string { return strconv.FormatInt(bound+n, 10)[1:] }
	return digits(year, 10_000) + "-" + digits(month, 100) + "-" + digits(days-daysTo(year, month, 1)+1, 100) + "T" +
		digits(ms/3_600_000%24, 100) + ":" + digits(ms/60_000%60, 100) + ":" + digits(ms/1000%60, 100) + "." + digits(ms%1000, 1000)
}

// daysTo returns the number of days from 1970-01-01 to a Gregorian date. Month 13 is January of the next year. The
// formula starts each year in March, so that the leap day comes last.
func daysTo(year, month, day int64) int64 {
	if month -= 3; month < 0 {
		month += 12
		year--
	}
	return year*365 + year/4 - year/100 + year/400 + (month*153+2)/5 + day - 719_469
}

// duration returns the milliseconds of an ISO 8601 duration such as PT1H30M, which can be negative. Unlike
// Kafka's tool it also reads 1h30m, 7d and 500ms, as the rest of Partita does.
func duration(text string) (ms int64, ok bool) {
	if number, short := strings.CutSuffix(text, "ms"); short {
		n, err := texts.ParseUpTo(number, 1<<53)
		return int64(n), err == nil
	}
	if ms, ok = config.ISODuration(text); ok || text == "" || text[0] < '0' || text[0] > '9' {
		return ms, ok
	}
	if ms, ok = config.ISODuration("PT" + text); ok {
		return ms, true
	}
	return config.ISODuration("P" + text)
}
