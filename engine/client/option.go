package client

import (
	"errors"
	"slices"
	"strconv"
	"strings"
)

// option maps the Kafka name of a setting to the config field that stores it. One of the fields num, text and flag
// points to that config field. If the field special is set, the setting has its own conversion code.
type option struct {
	name    string
	num     *int64
	min     int64
	max     int64
	text    *string
	words   []string // allowed values of a text setting; nil allows any non-empty string
	flag    *bool
	special uint8
}

func (o *option) value() string {
	switch {
	case o.num != nil:
		return itoa(*o.num)
	case o.flag != nil:
		return strconv.FormatBool(*o.flag)
	}
	return *o.text
}

func find(options []option, name, of string) (*option, error) {
	for i := range options {
		if options[i].name == name {
			return &options[i], nil
		}
	}
	return nil, errors.New(name + " is not a setting of a " + of + ", or is not modelled.")
}

func (o *option) set(value string) error {
	switch {
	case o.num != nil:
		n, err := strconv.ParseInt(value, 10, 64)
		switch {
		case err != nil || n > o.max:
			kind := "INT"
			if o.max > maxInt32 {
				kind = "LONG"
			}
			return o.invalidValueError(value, "Not a number of type "+kind)
		case n < o.min:
			return o.invalidValueError(value, "Value must be at least "+itoa(o.min))
		}
		*o.num = n
	case o.flag != nil:
		if value != "true" && value != "false" {
			return o.invalidValueError(value, "Expected value to be either true or false")
		}
		*o.flag = value == "true"
	case o.words != nil:
		if _, err := o.wordIndex(o.words, value); err != nil {
			return err
		}
		*o.text = value
	case value == "":
		return o.invalidValueError(value, "String must be non-empty")
	default:
		*o.text = value
	}
	return nil
}

// wordIndex returns the index of value in words, or an error that lists the allowed values.
func (o *option) wordIndex(words []string, value string) (int, error) {
	i := slices.Index(words, value)
	if i < 0 {
		return i, o.invalidValueError(value, "String must be one of: "+strings.Join(words, ", "))
	}
	return i, nil
}

// invalidValueError returns an error with the same text as Kafka's ConfigException.
func (o *option) invalidValueError(value, why string) error {
	return errors.New("Invalid value " + value + " for configuration " + o.name + ": " + why)
}

// Duration parses a duration such as 200ms, 2s or 1m, or a plain number of milliseconds. The range is 0 to one
// day.
func Duration(text string) (ms int64, err error) {
	number, unit := text, int64(1)
	for _, u := range [...]struct {
		suffix string
		ms     int64
	}{{"ms", 1}, {"s", 1_000}, {"m", 60_000}} {
		if rest, ok := strings.CutSuffix(text, u.suffix); ok {
			number, unit = rest, u.ms
			break
		}
	}
	n, err := strconv.ParseInt(number, 10, 32)
	if err != nil || n < 0 || n*unit > 86_400_000 {
		return 0, errors.New("\"" + text + "\" is not a duration from 0 to one day. Use 200ms, 2s or 1m.")
	}
	return n * unit, nil
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
