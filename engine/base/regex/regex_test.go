package regex

import (
	"regexp"
	"runtime"
	"strings"
	"testing"
)

func TestMatchesAsRegexpDoes(t *testing.T) {
	names := []string{"", "a", "b", "aa", "ab", "abc", "orders", "orders-eu", "orders-us", "orders.dlq", "Orders", "a1", "a_1", "__consumer_offsets",
		"payments", "aaa", "aaaa", "order", "x-y", "a]", "a-", "a^", "é", "äb"}
	for _, s := range []string{"", "a", "ab", "a|b", "a|", "(a|b)*", "(ab)+c?", "orders.*", "orders-(eu|us)", "^orders$", "^a|b$", "[a-c]+", "[^a]*", ".",
		".*", ".+s", `orders\.dlq`, `\w+`, `\W`, `a\d`, `[\w-]+`, `[\d_a]*`, "a{2}", "a{2,}", "a{1,3}", "(?:a|b)b", "a*?b?", "[]a]+", "[a-]+", "[a^]+", "((a)(b)?)*c?",
		"(a*)*", "(a|a?)+", "^", "$", "a^", `\D\D`, `[.]`, "x.y", "é", "[à-ä]b"} {
		p, want := Compile(s), regexp.MustCompile("^(?:"+s+")$")
		if p == nil {
			t.Errorf("Compile(%q) = nil, want a pattern", s)
			continue
		}
		for _, name := range names {
			if p.Match(name) != want.MatchString(name) {
				t.Errorf("pattern %q on name %q: got match=%v, but package regexp says the opposite", s, name, p.Match(name))
			}
		}
	}
}

func TestRefuses(t *testing.T) {
	for _, s := range []string{"(", ")", "a)", "(a", "[a", "[", "*", "+a", "a**", "a{3,2}", "a{1001}", `\`, `a\`, `\b`, `\1`, `\pL`, `\Qa\E`,
		"(?i)a", "(?=a)", "(?!a)", "(?P<n>a)", "[b-a]", "((a{100}){100}){100}", "?", "{0}", "a|{2}"} {
		if Compile(s) != nil {
			t.Errorf("Compile(%q) succeeded, want nil", s)
		}
	}
}

// TestEvilPatternsCostLittle checks that hostile patterns need little memory and time. Patterns are untrusted
// input, and other clients wait while a pattern is compiled.
func TestEvilPatternsCostLittle(t *testing.T) {
	for name, s := range map[string]string{
		"repeats":               strings.Repeat("x{1000}", 3000),
		"parentheses":           strings.Repeat("(", 1<<20),
		"closed parentheses":    strings.Repeat("(", 8000) + strings.Repeat(")", 8000),
		"alternatives":          strings.Repeat("|", 1<<20),
		"repeated choices":      "(" + strings.Repeat("a|", 900) + "b)*",
		"repeated options":      "((a?){30}){30}",
		"a long class":          "[" + strings.Repeat("a-z", 5000) + "]{1000}",
		"letters of all":        "[" + strings.Repeat("à-ï", 3000) + "]{1000}",
		"empty repeats":         strings.Repeat("(){1000}", 2000),
		"nested single repeats": strings.Repeat("(", 3200) + "a{990}b{990}" + strings.Repeat("){1}", 3200),
		"dropped repeats":       strings.Repeat("(a{990}b{990}){0}", 900),
		"a long text":           strings.Repeat("x", 1<<20),
	} {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		p := Compile(s)
		p.Match(strings.Repeat("a", 249))
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; took > 4<<20 {
			t.Errorf("%s: compiling and matching allocated %d bytes, want at most 4 MiB", name, took)
		}
		if most := maxSize * 250; p.Work(strings.Repeat("a", 249)) > most {
			t.Errorf("%s: matching the longest topic name takes %d steps, want at most 250 * maxSize", name, p.Work(strings.Repeat("a", 249)))
		}
	}
	if !Compile("[" + strings.Repeat("a-z", 5000) + "]+").Match("orders") {
		t.Error("a class with 5000 ranges a-z does not match \"orders\", want a match")
	}
}

func FuzzRegex(f *testing.F) {
	f.Add("(a|b)*[^c-d]{1,2}$", "abx")
	f.Add(`\d+\.?`, "12.")
	f.Fuzz(func(t *testing.T, s, name string) {
		p := Compile(s)
		if p == nil || len(name) > 100 {
			return
		}
		if want, err := regexp.Compile("^(?:" + s + ")$"); err != nil {
			t.Errorf("Compile accepts %q, but package regexp rejects it: %v", s, err)
		} else if p.Match(name) != want.MatchString(name) {
			t.Errorf("pattern %q on name %q: got match=%v, but package regexp says the opposite", s, name, p.Match(name))
		}
	})
}

func TestFind(t *testing.T) {
	for _, c := range []struct {
		expression, text string
		from, start, end int
	}{
		{"a|ab", "xab", 0, 1, 3},
		{"^a", "aa", 0, 0, 1},
		{"^a", "aa", 1, -1, -1},
		{"^a|b", "aab", 1, 2, 3},
		{"a$", "aa", 1, 1, 2},
	} {
		if start, end := Compile(c.expression).Find(c.text, c.from); start != c.start || end != c.end {
			t.Errorf("%q in %q from %d: got %d to %d, want %d to %d", c.expression, c.text, c.from, start, end, c.start, c.end)
		}
	}
}
