package i18n

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// particles replaces each bracketed pair of Korean particles with the form that fits the preceding sound:
// "c1[이/가]" becomes "c1이". Text without such pairs is returned unchanged.
func particles(text string) string {
	var b strings.Builder
	for {
		open := strings.IndexByte(text, '[')
		if open < 0 {
			break
		}
		closed := strings.IndexByte(text[open:], ']')
		if closed < 0 {
			break
		}
		first, second, ok := strings.Cut(text[open+1:open+closed], "/")
		b.WriteString(text[:open])
		if !ok || !isParticle(first) {
			b.WriteString(text[open : open+closed+1])
		} else if before := finalSound(b.String()); before == closedSound || before == soundL && first != "으로" {
			b.WriteString(first)
		} else {
			b.WriteString(second)
		}
		text = text[open+closed+1:]
	}
	if b.Len() == 0 {
		return text
	}
	b.WriteString(text)
	return b.String()
}

func isParticle(form string) bool {
	switch form {
	case "이", "은", "을", "과", "으로", "이라":
		return true
	}
	return false
}

// The kinds of final sound of a word. The final sound determines the form of a Korean particle.
const (
	openSound   = iota // the word ends in a vowel
	soundL             // the word ends in ㄹ, which counts as a vowel only before 으로/로
	closedSound        // the word ends in any other consonant
)

// digits holds the final sound of the Korean names of 0 to 9: 영 일 이 삼 사 오 육 칠 팔 구.
var digits = [10]int{closedSound, soundL, openSound, closedSound, openSound, openSound, closedSound, soundL, soundL, openSound}

// latin holds rules for the final sound of a word in Latin letters, as Koreans pronounce it. The first matching
// rule applies.
var latin = []struct {
	word  *regexp.Regexp
	sound int
}{
	// Short words and words without a vowel, such as sql, are read letter by letter.
	{regexp.MustCompile(`^([a-z]?|[^aeiouy]*)[lr]$`), soundL},
	{regexp.MustCompile(`^([a-z]?|[^aeiouy]*)[mn]$`), closedSound},
	{regexp.MustCompile(`^([a-z]{1,2}|[^aeiouy]+)$`), openSound}, // read letter by letter: db is 디비, cdc is 씨디씨
	{regexp.MustCompile(`le?$`), soundL},                         // for example: email, table
	{regexp.MustCompile(`(me?|ne?|ng|out|type|ck|group|pp|eep)$`), closedSound},
	// Koreans pronounce the following endings with a final consonant. They add a vowel to other words, such as hub.
	{regexp.MustCompile(`([aeio]b|[aeiou]c|oo?k)$`), closedSound}, // matches web, topic and book, but not hub or sync
	{regexp.MustCompile(`(^|[^aeiou])[aeiou][pt]$`), closedSound}, // matches map and audit, but not loop or client
}

// finalSound returns the kind of sound that a text ends with. It ignores trailing brackets, quotes and
// punctuation.
func finalSound(text string) int {
	text = strings.TrimRight(text, "\"')]}>» \u201d\u2019`*.,")
	last, _ := utf8.DecodeLastRuneInString(text)
	switch {
	case last >= '가' && last <= '힣':
		switch (last - '가') % 28 {
		case 0:
			return openSound
		case 8:
			return soundL
		}
		return closedSound
	case last >= '0' && last <= '9':
		return digits[last-'0']
	}
	text = strings.ToLower(text)
	word := text[len(strings.TrimRight(text, "abcdefghijklmnopqrstuvwxyz")):]
	for _, rule := range latin {
		if rule.word.MatchString(word) {
			return rule.sound
		}
	}
	return openSound
}
