package i18n

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// particlePairs lists the supported pairs of Korean particles.
var particlePairs = slices.Sorted(maps.Keys(particleRule.Pairs))

// TestParticlePairsAreKnown checks that the Korean texts use only supported particle pairs. An unsupported pair
// would be shown to users with its brackets.
func TestParticlePairsAreKnown(t *testing.T) {
	for _, pair := range particlePairs {
		if got := particles("c1" + pair); strings.Contains(got, "[") {
			t.Errorf("particles does not replace the pair %s: write it as two Korean forms in korean_particles.json", pair)
		}
	}
	for _, k := range koreanTexts(t) {
		for _, pair := range particlePair.FindAllString(k.text, -1) {
			if strings.Contains(k.at, ".md:") {
				t.Errorf("%s has the pair %s, but pairs are not replaced in Markdown files. Write the correct form directly", k.at, pair)
			} else if !slices.Contains(particlePairs, pair) {
				t.Errorf("%s has the unsupported pair %s. Use one of %s and put any suffix after the bracket, as in [이라/라]는", k.at, pair, particlePairs)
			}
		}
	}
}

// TestParticlesAfterDigits checks that a fixed Korean particle after a digit, as in "c1이", has the correct form.
func TestParticlesAfterDigits(t *testing.T) {
	written := regexp.MustCompile("([\\w-]*\\d`?)(이|가|은|는|을|를|과|와|으로|로)(?:[^가-힣]|$)")
	for _, k := range koreanTexts(t) {
		for _, m := range written.FindAllStringSubmatch(k.text, -1) {
			i := slices.IndexFunc(particlePairs, func(pair string) bool {
				return slices.Contains(strings.Split(strings.Trim(pair, "[]"), "/"), m[2])
			})
			if want := particles(m[1] + particlePairs[i]); want != m[1]+m[2] {
				t.Errorf("%s has the wrong particle in %q. Write: %s", k.at, m[1]+m[2], want)
			}
		}
	}
}
