package sim

import "strings"

// Sentences for people are English. So that a page can show them in another language, a
// phrase keeps its fixed words apart from what is put into them: it begins with
// Words, and each argument stands between argMark and argEnd. An argument may be a
// phrase in turn. Without those three characters the phrase is its English text (Plain);
// with every argument replaced by {0}, {1} and so on it is the key by which a page finds
// its translation (web/lang).
const (
	Words   = "\x01" // the first character of a phrase
	argMark = "\x02"
	argEnd  = "\x03"
)

// Say returns the phrase for an English template in which {0} to {9} stand for the arguments:
// Say("Nobody in {0} reads {1}.", group, topic). The template is also the key of its translation,
// so it must be a string literal whose numbers count up from {0}. Long arguments are shortened.
func Say(template string, args ...string) string { return fillTemplate(template, args, argument) }

// Fill is Say for a template that is known only at run time. It does not shorten the arguments.
func Fill(template string, args ...string) string { return fillTemplate(template, args, Enclose) }

// fillTemplate replaces {0} to {9} by the enclosed arguments. A missing argument is empty.
func fillTemplate(template string, args []string, enclose func(string) string) string {
	text, from := Words, 0
	for i := 0; i+2 < len(template); i++ {
		n := int(template[i+1]) - '0'
		if template[i] != '{' || template[i+2] != '}' || n < 0 || n > 9 {
			continue
		}
		arg := ""
		if n < len(args) {
			arg = args[n]
		}
		text += template[from:i] + enclose(arg)
		from = i + 3
	}
	return text + template[from:]
}

// argument encloses a text as one that goes into a phrase.
func argument(text string) string {
	if !strings.HasPrefix(text, Words) {
		text = Plain(text) // what others wrote cannot close the argument
		if len(text) > NameMost {
			text = listed(text)
		}
		text = tame(text)
	}
	return argMark + text + argEnd
}

// Enclose marks a phrase, or any other text, as an argument. Words followed by plain text and
// enclosed phrases is a phrase too: a page translates the enclosed phrases and keeps the rest.
func Enclose(text string) string {
	if !strings.HasPrefix(text, Words) {
		text = Plain(text) // what others wrote cannot close the argument
	}
	return argMark + text + argEnd
}

// listed clips the names of a list, and the list: "orders-0, orders-1".
func listed(text string) string {
	names := strings.Split(text, ", ")
	for i := range names {
		names[i] = clip(names[i], NameMost)
	}
	return clip(strings.Join(names, ", "), TextMost)
}

// Plain is the English text of a phrase, and any other text as it is.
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

// Refusal is an error that says a phrase; its Error is the English text.
type Refusal string

// Error is the phrase in English.
func (e Refusal) Error() string { return Plain(string(e)) }

// Count is a phrase such as "1 member" or "3 members".
func Count(n int64, what string) string {
	if n != 1 {
		what += "s"
	}
	return Say("{0} "+what, itoa(n))
}

// Span is a time in ms as people say it: "4 min 15 s".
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

// Text gives a text in the length that pages and packets have room for: at most TextMost bytes. A
// phrase that is longer loses its marks, so it stays English.
func Text(s string) string {
	if len(s) <= TextMost {
		return s
	}
	return clip(Plain(s), TextMost)
}

// Short is a name or a text where there are very many: in at most 48 bytes.
func Short(s string) string {
	if len(s) <= shortMost {
		return s
	}
	return clip(Plain(s), shortMost)
}
