// Package config defines the settings of topics, brokers and groups under their Kafka names: their defaults,
// their valid values, and which value takes precedence. It does not implement their effects.
package config

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// rule defines one setting: its Kafka name, its default and its valid values. Every value is stored as an integer.
// An enum value is its index in the field words, and a list of enum values is a bit set (see listReversed). A
// fraction is stored as a multiple of 1/One, and free text as an index into Brokers.texts.
type rule struct {
	name     string
	broker   string // for a topic setting, the broker setting that supplies its default; may be empty
	value    int64
	min, max int64
	words    []string
	flags    ruleFlags
}

type ruleFlags uint8

const (
	ruleList     ruleFlags = 1 << iota // the value is a comma-separated list of words
	ruleFraction                       // the value is a fraction between 0 and 1
	ruleText                           // the value is free text
	ruleDynamic                        // the broker setting can change at run time
	ruleDuration                       // also accepts by_duration:PT20S, stored as -1 minus the milliseconds
	ruleAnyCase                        // a word can be in upper case
	ruleInternal                       // the setting is listed only if it has been set (ConfigDef.defineInternal)
	ruleNoEffect                       // the setting is kept and shown, and changes nothing; see HasNoEffect
)

// listReversed is set in the value of a list if its two words were given in the opposite order of rule.words. Kafka
// reports a list in the order in which it was given. No list setting has more than two valid words.
const listReversed = 1 << 2

// One is the stored value of the fraction 1.0. It has enough decimals to show a double as the client wrote it.
const One = 1_000_000_000_000_000_000

const fractionDecimals = 18

var (
	policyWords = []string{"delete", "compact"}
	// The first word of each list is the default.
	compressionWords = []string{"producer", "gzip", "snappy", "lz4", "zstd", "uncompressed"}
	timeTypeWords    = []string{"CreateTime", "LogAppendTime"}
	boolWords        = []string{"false", "true"}
)

func (r *rule) kind() Type {
	switch {
	case r.flags&ruleList != 0:
		return List
	case r.flags&ruleFraction != 0:
		return Double
	case r.isBool():
		return Boolean
	case r.words != nil || r.flags&ruleText != 0:
		return String
	case r.max > math.MaxInt32:
		return Long
	}
	return Int
}

func (r *rule) isBool() bool { return r.words != nil && &r.words[0] == &boolWords[0] }

// parse parses a value of the setting. If the value is invalid, wrong is Kafka's error message.
func (r *rule) parse(text string) (v int64, wrong string) {
	switch {
	case r.isBool():
		if v = int64(slices.Index(boolWords, strings.ToLower(text))); v < 0 {
			return 0, "Expected value to be either true or false"
		}
		return v, ""
	case r.flags&ruleList != 0 && strings.TrimSpace(text) == "":
		return 0, "" // since Kafka 4.2, cleanup.policy may be empty, which keeps all records
	case r.words != nil:
		if r.flags&ruleAnyCase != 0 {
			text = strings.ToLower(text)
		}
		for rest, more := text, true; more; {
			word := rest
			if more = false; r.flags&ruleList != 0 {
				word, rest, more = strings.Cut(rest, ",")
				word = strings.TrimSpace(word)
			}
			i := slices.Index(r.words, word)
			if ms, ok := ByDuration(word); ok && r.flags&ruleDuration != 0 {
				return -1 - ms, ""
			}
			if i < 0 {
				return 0, r.invalidWordMessage(word)
			}
			if r.flags&ruleList == 0 {
				return int64(i), ""
			}
			if v >= 2<<i && v&(1<<i) == 0 {
				v |= listReversed
			}
			v |= 1 << i
		}
		return v, ""
	}
	return r.parseNumber(text)
}

// invalidWordMessage returns Kafka's error message for a word that is not a valid value. For most settings, Kafka
// lists the valid values in the reverse order of r.words.
func (r *rule) invalidWordMessage(word string) string {
	if r.flags&ruleDuration != 0 {
		return "Invalid value `" + word + "` for configuration " + r.name + ". The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'."
	}
	words := slices.Clone(r.words)
	if len(words) > 1 && words[0] > words[1] {
		slices.Reverse(words)
	}
	return "String must be one of: " + strings.Join(words, ", ")
}

func (r *rule) parseNumber(text string) (v int64, wrong string) {
	err := error(nil)
	if text = strings.TrimSpace(text); r.flags&ruleFraction != 0 {
		if v, err = ParseDouble(text, fractionDecimals); err != nil {
			return 0, "Not a number of type DOUBLE"
		}
	} else if v, err = strconv.ParseInt(text, 10, 64); err != nil || r.max <= math.MaxInt32 && int64(int32(v)) != v {
		if r.max > math.MaxInt32 {
			return 0, "Not a number of type LONG"
		}
		return 0, "Not a number of type INT"
	}
	switch {
	case v < r.min:
		return 0, "Value must be at least " + strings.TrimSuffix(r.text(r.min), ".0")
	case v > r.max:
		return 0, "Value must be no more than " + strings.TrimSuffix(r.text(r.max), ".0")
	}
	return v, ""
}

// text formats a value so that parse can read it back. It does not work for free-text settings, whose values are
// in Brokers.texts.
func (r *rule) text(v int64) string {
	switch {
	case r.flags&ruleList != 0:
		if v&listReversed != 0 {
			return r.words[1] + "," + r.words[0]
		}
		s := ""
		for i, word := range r.words {
			if v>>i&1 == 0 {
				continue
			}
			if s != "" {
				s += ","
			}
			s += word
		}
		return s
	case r.flags&ruleDuration != 0 && v < 0:
		return durationText(-1 - v)
	case r.words != nil:
		return r.words[v]
	case r.flags&ruleFraction != 0:
		return FormatDouble(v, fractionDecimals)
	}
	return strconv.FormatInt(v, 10)
}

// Entry is the Kafka name of a setting together with a value.
type Entry struct {
	Name  string
	Value string
	Unset bool // in AlterConfig, true restores the default
}

// Bytes returns the entry as name=value, or only the name if the entry is unset.
func (c *Entry) Bytes() []byte {
	text := c.Name
	if !c.Unset {
		text += "=" + c.Value
	}
	return []byte(text)
}

// defaultText returns Kafka's built-in default as text.
func (r *rule) defaultText() string {
	if r.flags&ruleText != 0 {
		return defaultTexts[r.value]
	}
	return r.text(r.value)
}

// invalidValue returns Kafka's error message for an invalid value. The parameter wrong is the reason.
func invalidValue(entry *Entry, wrong string) string {
	return "Invalid value " + entry.Value + " for configuration " + entry.Name + ": " + wrong
}
