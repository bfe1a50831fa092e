package sim

import "strings"

// Sentences for people are English. So that a page can show them in another language, a
// phrase keeps its fixed words apart from what is put into them: it begins with
// Words, and each argument stands between argMark and argEnd. An argument may be a
// phrase in turn. Without those three characters the phrase is its English text (Plain);
// with every argument replaced by {0}, {1} and so on it is the key by which a page finds
// its translation (web/lang).
const (
	Words   = "\x01" // begins a phrase: Words + "caught up" is one without arguments
	argMark = "\x02"
	argEnd  = "\x03"
)

// Phrase makes a phrase of fixed words and arguments in turn, beginning with words:
// Phrase("lag ", "3").
func Phrase(parts ...string) string {
	text := Words
	for i, part := range parts {
		if i%2 == 1 {
			part = argument(part)
		}
		text += part
	}
	return text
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

// Fill makes a phrase of a template in which $1 to $9 stand for arguments. Unlike Phrase it does
// not shorten the arguments. An argument that is missing is empty.
func Fill(template string, args ...string) string {
	text := Words
	for {
		i := strings.IndexByte(template, '$')
		if i < 0 || i+1 == len(template) {
			return text + template
		}
		arg := ""
		if n := int(template[i+1]) - '1'; n >= 0 && n < len(args) {
			arg = args[n]
		}
		text += template[:i] + Enclose(arg)
		template = template[i+2:]
	}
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
	return Phrase("", itoa(n), " "+what)
}

// Span is a time in ms as people say it: "4 min 15 s".
func Span(ms int64) string {
	s := (ms + 999) / 1000
	switch {
	case s < 60:
		return Phrase("", itoa(s), " s")
	case s%60 == 0:
		return Phrase("", itoa(s/60), " min")
	}
	return Phrase("", itoa(s/60), " min ", itoa(s%60), " s")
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
