// Package texts builds the texts that users see: sentences that a page can translate (Say), names that are safe to
// show (Name), and quoted words for scripts, shells and tables. It imports no other package of the project.
package texts

import (
	"errors"
	"strings"
)

// A phrase is an English sentence with markers that let the page translate it. It begins with the marker character
// in the constant Words. Each argument is enclosed in the markers argMark and argEnd. An argument may itself be a
// phrase.
//
// Removing the three markers gives the English text (Plain). Replacing the arguments with {0}, {1} and so on gives
// the translation key (web/site/i18n).
const (
	Words   = "\x01" // the first character of a phrase
	argMark = "\x02"
	argEnd  = "\x03"
)

// IsPhrase reports whether a text begins like a phrase. Say does not clean such an argument, so a name from a client must
// be refused, or must pass through Name.
func IsPhrase(text string) bool { return strings.HasPrefix(text, Words) }

// Say returns the phrase for an English template in which {0} to {9} stand for the arguments:
// Say("Nobody in {0} reads {1}.", group, topic). The template is also the key of its translation,
// so it must be a string literal whose numbers count up from {0}. Long arguments are shortened.
func Say(template string, args ...string) string { return fillTemplate(template, args, true) }

// SayTemplate is Say for a template from a table of sentences, which need not be a literal at the call.
func SayTemplate(template string, args ...string) string { return fillTemplate(template, args, true) }

// Fill returns the translatable phrase for a template that is known only at run time. Unlike Say, it does not
// shorten the arguments.
func Fill(template string, args ...string) string { return fillTemplate(template, args, false) }

// fillTemplate replaces {0} to {9} by the enclosed arguments. A missing argument is empty.
func fillTemplate(template string, args []string, shorten bool) string {
	text, from := append(make([]byte, 0, 256), Words...), 0
	for i := 0; i+2 < len(template); i++ {
		n := int(template[i+1]) - '0'
		if template[i] != '{' || template[i+2] != '}' || n < 0 || n > 9 {
			continue
		}
		text = append(append(text, template[from:i]...), argMark...)
		if n < len(args) {
			text = append(text, cleanArgument(args[n], shorten)...)
		}
		text, from = append(text, argEnd...), i+3
	}
	return string(append(text, template[from:]...))
}

// cleanArgument prepares an argument of a translatable phrase. An argument that is itself a phrase stays
// unchanged. From other text it removes the markers, so that untrusted text cannot end the argument. If the
// parameter shorten is true, it also sanitizes and shortens that text.
func cleanArgument(text string, shorten bool) string {
	if IsPhrase(text) {
		return text
	}
	if text = Plain(text); !shorten {
		return text
	}
	if len(text) > MaxNameBytes {
		text = clipList(text)
	}
	return sanitize(text)
}

// Enclose encloses a phrase or plain text in the argument markers. Use it to build a phrase without a template:
// concatenate the marker Words, plain text and enclosed phrases. The page translates the enclosed phrases and
// leaves the rest unchanged.
func Enclose(text string) string { return argMark + cleanArgument(text, false) + argEnd }

// clipList shortens each name in a list such as "orders-0, orders-1", and then the whole list.
func clipList(text string) string {
	names := strings.Split(text, ", ")
	for i := range names {
		names[i] = clip(names[i], MaxNameBytes)
	}
	return clip(strings.Join(names, ", "), MaxTextBytes)
}

// Plain returns the English text of a phrase, without markers. Other text is returned unchanged.
func Plain(text string) string {
	if strings.IndexByte(text, Words[0]) < 0 && strings.IndexByte(text, argMark[0]) < 0 && strings.IndexByte(text, argEnd[0]) < 0 {
		return text
	}
	return strings.Map(func(r rune) rune {
		if r >= 1 && r <= 3 {
			return -1
		}
		return r
	}, text)
}

// Refusal is an error whose message is a translatable phrase.
type Refusal string

// Error returns the English text of the phrase.
func (e Refusal) Error() string { return Plain(string(e)) }

// ErrorPhrase returns the message of an error. For a Refusal, it returns the translatable phrase.
func ErrorPhrase(err error) string {
	if text, ok := errors.AsType[Refusal](err); ok {
		return string(text)
	}
	return err.Error()
}

// FailurePhrase joins the output and the error of a failed command into one translatable phrase. Pages use it
// because they show a single text for each command.
func FailurePhrase(output string, err error) string {
	if output == "" {
		return ErrorPhrase(err)
	}
	return Words + Enclose(output) + "\n" + Enclose(ErrorPhrase(err))
}

// Count returns a phrase such as "1 member" or "3 members": Count(n, "{0} member", "{0} members"). As with Say,
// both templates must be string literals.
func Count(n int64, singular, plural string) string {
	if n == 1 {
		return Fill(singular, "1")
	}
	return Fill(plural, itoa(n))
}

// Span formats a duration in ms as a phrase such as "4 min 15 s", rounded up to seconds.
func Span(ms int64) string {
	s := (ms + 999) / 1000
	switch {
	case s < 60:
		return Say("{0} s", itoa(s))
	case s%60 == 0:
		return Say("{0} min", itoa(s/60))
	}
	return Say("{0} min {1} s", itoa(s/60), itoa(s%60))
}

// Text shortens s to at most MaxTextBytes bytes, the limit for pages and packets. A shortened phrase loses its
// markers, so it is not translated.
func Text(s string) string {
	if len(s) <= MaxTextBytes {
		return s
	}
	return clip(Plain(s), MaxTextBytes)
}

// Short shortens s to at most 48 bytes, for places that show very many names or texts.
func Short(s string) string {
	if len(s) <= maxShortNameBytes {
		return s
	}
	return clip(Plain(s), maxShortNameBytes)
}
