package lang

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// particlePairs are the forms that particles and the page's josa choose between.
var particlePairs = []string{"[이/가]", "[은/는]", "[을/를]", "[과/와]", "[으로/로]", "[이라/라]"}

var particlePair = regexp.MustCompile(`\[[가-힣]*/[가-힣]*\]`)

// TestParticlePairsAreKnown fails for a pair that would reach the screen with its brackets.
func TestParticlePairsAreKnown(t *testing.T) {
	for _, pair := range particlePairs {
		if got := particles("c1" + pair); strings.Contains(got, "[") {
			t.Errorf("particles does not know %s", pair)
		}
	}
	for _, k := range koreanTexts(t) {
		for _, pair := range particlePair.FindAllString(k.text, -1) {
			if strings.Contains(k.at, ".md:") {
				t.Errorf("%s has %s, but Markdown is shown as it is. Write the form that fits", k.at, pair)
			} else if !slices.Contains(particlePairs, pair) {
				t.Errorf("%s has %s. Write one of %s and put the rest after it: [이라/라]는", k.at, pair, particlePairs)
			}
		}
	}
}

// TestParticlePairsAreChosen fails for a pair in a script that is not passed to josa.
func TestParticlePairsAreChosen(t *testing.T) {
	names, _ := filepath.Glob("../ui/lang/ko/*.ts")
	chosen := regexp.MustCompile("josa\\(\\s*(`[^`]*`|\"[^\"]*\")")
	for _, name := range names {
		// All texts of the last two files pass through josa in one place.
		if slices.Contains([]string{"josa.ts", "answers.ts", "reasons.ts"}, filepath.Base(name)) {
			continue
		}
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(chosen.ReplaceAllString(string(source), "")) {
			if particlePair.MatchString(line) {
				t.Errorf("%s: wrap this text in josa(…): %s", name, strings.TrimSpace(line))
			}
		}
	}
}

// TestParticlesAfterDigits checks the particles that are written out after a name such as c1 or a number.
func TestParticlesAfterDigits(t *testing.T) {
	written := regexp.MustCompile("([\\w-]*\\d`?)(이|가|은|는|을|를|과|와|으로|로)(?:[^가-힣]|$)")
	for _, k := range koreanTexts(t) {
		for _, m := range written.FindAllStringSubmatch(k.text, -1) {
			i := slices.IndexFunc(particlePairs, func(pair string) bool {
				return slices.Contains(strings.Split(strings.Trim(pair, "[]"), "/"), m[2])
			})
			if want := particles(m[1] + particlePairs[i]); want != m[1]+m[2] {
				t.Errorf("%s says %q. Write: %s", k.at, m[1]+m[2], want)
			}
		}
	}
}
