package i18n

import (
	"regexp"
	"slices"
	"strings"
)

// particleRule is the rule that chooses the form of a Korean particle by the sound before it. The pages apply the
// same file (web/ui/lang/ko/josa.ts).
var particleRule = load[struct {
	// Pairs lists the final sounds after which each pair takes its first form.
	Pairs map[string][]string
	// LastWord captures the last word of a text, or its last character if that is not a Latin letter.
	LastWord *regexp.Regexp
	// Endings gives the final sound of that word. The first matching pattern applies.
	Endings []struct {
		Pattern *regexp.Regexp
		Sound   string
	}
}]("korean_particles.json")

var particlePair = regexp.MustCompile(`\[([가-힣]*)/([가-힣]*)\]`)

// particles replaces each bracketed pair of Korean particles with the form that fits the preceding sound:
// "c1[이/가]" becomes "c1이". Text without such pairs is returned unchanged.
func particles(text string) string {
	done := ""
	for _, pair := range particlePair.FindAllStringSubmatch(text, -1) {
		before, after, _ := strings.Cut(text, pair[0])
		done, text = done+before, after
		switch sounds, known := particleRule.Pairs[pair[0]]; {
		case !known:
			done += pair[0]
		case slices.Contains(sounds, finalSound(done)):
			done += pair[1]
		default:
			done += pair[2]
		}
	}
	return done + text
}

func finalSound(text string) string {
	word := particleRule.LastWord.ReplaceAllString(particleRule.LastWord.FindString(strings.ToLower(text)), "$1")
	// The rule expects the final consonant of a Korean syllable as a separate character, as in Unicode's form NFD.
	if r := []rune(word); len(r) == 1 && r[0] >= '가' && r[0] <= '힣' {
		word = string('\u11a7' + (r[0]-'가')%28)
	}
	for _, ending := range particleRule.Endings {
		if ending.Pattern.MatchString(word) {
			return ending.Sound
		}
	}
	return ""
}
