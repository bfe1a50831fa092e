// Package setting has the settings of topics, brokers and groups by Kafka's names: their defaults,
// what they may be, and which value is in force. It knows nothing of what they do.
package setting

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/ascii"
)

// rule is one setting: Kafka's name, its default, and what it may be. Values are kept
// as integers: a word as its index, a list of words as bits, a fraction in millionths,
// a text as its place in Brokers.texts.
type rule struct {
	name     string
	broker   string // of a topic's setting: the broker's setting that is its default, or empty
	value    int64
	min, max int64
	words    []string
	flags    ruleFlags
}

type ruleFlags uint8

const (
	ruleList     ruleFlags = 1 << iota // several words, separated by commas
	ruleFraction                       // between 0 and 1
	ruleText                           // anything
	ruleDynamic                        // of a broker's setting: may change while it runs
	ruleDuration                       // besides words by_duration:PT20S, whose value is -1 minus the milliseconds
	ruleInternal                       // the setting is listed only where it is set (ConfigDef.defineInternal)
)

// Million is what fractions are counted in.
const Million = 1_000_000

var (
	policyWords = []string{"delete", "compact"}
	// The default comes first.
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

// parse reads a value, or says what is wrong with it in Kafka's words.
func (r *rule) parse(text string) (v int64, wrong string) {
	switch {
	case r.isBool():
		if v = int64(slices.Index(boolWords, ascii.Lower(text))); v < 0 {
			return 0, "Expected value to be either true or false"
		}
		return v, ""
	case r.flags&ruleList != 0 && strings.TrimSpace(text) == "":
		return 0, "" // since Kafka 4.2: records stay
	case r.words != nil:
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
				return 0, r.notOne(word)
			}
			if r.flags&ruleList == 0 {
				return int64(i), ""
			}
			v |= 1 << i
		}
		return v, ""
	}
	return r.parseNumber(text)
}

// notOne says that a word is none of those that may be there. Kafka lists most the other way round.
func (r *rule) notOne(word string) string {
	if r.flags&ruleDuration != 0 {
		return "Invalid value `" + word + "` for configuration " + r.name + ". The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'."
	}
	words := slices.Clone(r.words)
	if words[0] > words[1] {
		slices.Reverse(words)
	}
	return "String must be one of: " + strings.Join(words, ", ")
}

func (r *rule) parseNumber(text string) (v int64, wrong string) {
	err := error(nil)
	if text = strings.TrimSpace(text); r.flags&ruleFraction != 0 {
		if v, err = parseMillionths(text); err != nil {
			return 0, "Not a number of type DOUBLE"
		}
	} else if v, err = ascii.ParseInt(text, 64); err != nil || r.max <= math.MaxInt32 && int64(int32(v)) != v {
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

// parseMillionths reads a decimal number; more than six digits after the point are cut.
func parseMillionths(text string) (int64, error) {
	whole, part, _ := strings.Cut(text, ".")
	if whole == "" && part != "" {
		whole = "0"
	}
	digits := part
	if len(digits) > 6 {
		digits = digits[:6]
	}
	n, err := ascii.ParseInt(whole+digits+"000000"[len(digits):], 64)
	if err == nil && part != "" {
		_, err = ascii.ParseInt(part, 64)
	}
	return n, err
}

// text writes a value as it is read. A text's value says nothing without its broker.
func (r *rule) text(v int64) string {
	switch {
	case r.flags&ruleList != 0:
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
		digits := strconv.FormatInt(Million+v%Million, 10)[1:]
		if digits = strings.TrimRight(digits, "0"); digits == "" {
			digits = "0"
		}
		return strconv.FormatInt(v/Million, 10) + "." + digits
	}
	return strconv.FormatInt(v, 10)
}

// Entry is one setting by its Kafka name.
type Entry struct {
	Name  string
	Value string
	Unset bool // in AlterConfig: go back to the default
}

// Bytes are name=value, or the name alone when it is unset.
func (c *Entry) Bytes() []byte {
	text := c.Name
	if !c.Unset {
		text += "=" + c.Value
	}
	return []byte(text)
}

// fallback is the default of Kafka itself.
func (r *rule) fallback() string {
	if r.flags&ruleText != 0 {
		return texts[r.value]
	}
	return r.text(r.value)
}

// invalidValue is Kafka's sentence about a value that a setting may not have.
func invalidValue(entry *Entry, wrong string) string {
	return "Invalid value " + entry.Value + " for configuration " + entry.Name + ": " + wrong
}
