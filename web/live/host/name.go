package host

import (
	"cmp"
	"strings"
	"unicode"
)

// Limits for a user's name. They keep the name short enough for a list, and keep it from looking like a sentence.
const (
	maxNameLength     = 40 // maximum length in characters
	maxWords          = 4
	maxCombiningMarks = 3 // combining marks on one letter; Vietnamese and Thai need two
	shortWord         = 3 // maximum letters in a word that ends with a dot: Dr., J.
)

// PlainName sanitizes a user's name for display. It keeps up to four words. A word can contain letters of any
// writing system, digits, hyphens, underscores and apostrophes. The result cannot change the text direction, look
// like a sentence or contain "presenter". Kafka itself accepts any text as a client id.
func PlainName(name string) string {
	kept, marks := make([]rune, 0, maxNameLength), 0
	for _, r := range name {
		if unicode.IsSpace(r) {
			r = ' '
		}
		if len(kept) == maxNameLength {
			break
		}
		switch {
		case isInvisibleOrStyled(r):
		case r == ' ' && (len(kept) == 0 || kept[len(kept)-1] == ' '):
		case r == '.' && !endsInAbbreviation(kept):
		case unicode.IsMark(r):
			// Drop a combining mark at the start, because it would combine with the text before the name.
			if marks++; len(kept) > 0 && marks <= maxCombiningMarks {
				kept = append(kept, r)
			}
		case r == ' ', unicode.IsLetter(r), unicode.IsDigit(r), strings.ContainsRune("-._'’", r):
			kept, marks = append(kept, r), 0
		}
	}
	words := strings.Fields(string(kept))
	for i := range words {
		if strings.Contains(skeleton(words[i]), presenterSkeleton) || strings.Contains(words[i], "발표자") {
			words[i] = ""
		}
	}
	words = strings.Fields(strings.Join(words, " "))
	plain := strings.Join(words[:min(len(words), maxWords)], " ")
	if strings.Contains(skeleton(plain), presenterSkeleton) { // "presenter" split over several words
		return ""
	}
	return plain
}

// isInvisibleOrStyled reports whether r is an invisible character, or a styled form of a letter such as bold,
// small capital or superscript.
func isInvisibleOrStyled(r rune) bool {
	return unicode.In(r, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector) ||
		r >= 0x1d00 && r <= 0x1dbf || r >= 0x2070 && r <= 0x218f || r >= 0xff21 && r <= 0xff5a || r >= 0x1d400 && r <= 0x1d7ff
}

// endsInAbbreviation reports whether name ends in a word that is short enough to be followed by a dot, such as
// "Dr".
func endsInAbbreviation(name []rune) bool {
	n := 0
	for n < len(name) && unicode.IsLetter(name[len(name)-1-n]) {
		n++
	}
	return n > 0 && n <= shortWord
}

// NameKey returns the same text for names that look alike. It ignores case, accents, spaces and punctuation, and
// treats letters that look like Latin letters as those letters.
func NameKey(name string) string { return cmp.Or(skeleton(name), name) }

// looks lists groups of letters that look alike. The first letter of each group represents the group.
var looks = strings.Fields(`aàáâãäåāăąаαɑ bвβь cçćčсϲ dďđԁ eèéêëēęěеєεё gğģɡ hһн jјʝ kķкκ lłļiìíîïīįıіїιӏ1| mм nñńňпηո
	oòóôõöøōőоοσօ0 pрρ rřŕгʀ sśşšѕ tţťтτ uùúûüūůűųυцս vνѵ wшωѡ xхχ yýÿуγү zžźż`)

var looksLike = func() map[rune]rune {
	all := map[rune]rune{}
	for _, group := range looks {
		first := []rune(group)[0]
		for _, r := range group {
			all[r] = first
		}
	}
	return all
}()

// presenterSkeleton is the normalized form of the word "presenter". Only the room is allowed to add this word to a
// name.
var presenterSkeleton = skeleton("presenter")

// skeleton normalizes a name for comparison. It converts to lower case, replaces look-alike letters, and drops
// accents, spaces and punctuation.
func skeleton(name string) string {
	return strings.Map(func(r rune) rune {
		r = unicode.ToLower(r)
		switch like, ok := looksLike[r]; {
		case ok:
			return like
		case unicode.IsLetter(r), unicode.IsDigit(r), unicode.IsMark(r) && r > 0x36f:
			return r
		}
		return -1
	}, name)
}
