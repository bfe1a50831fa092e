package client_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestSettingsAreRead checks that a client or its process reads the field of every setting that Set accepts.
func TestSettingsAreRead(t *testing.T) {
	code, settings := map[bool]string{}, ""
	own, _ := filepath.Glob("*.go")
	for _, name := range append(own, "../sim/consumer.go", "../sim/link.go") {
		text, err := os.ReadFile(name)
		switch {
		case err != nil:
			t.Fatal(err)
		case name == "settings.go":
			settings = string(text)
		case !strings.HasSuffix(name, "_test.go"):
			code[strings.HasPrefix(name, "producer")] += string(text)
		}
	}
	ofConsumer, ofProducer, _ := strings.Cut(settings, "func (c *ProducerConfig) options()")
	count := 0
	for isProducer, text := range map[bool]string{false: ofConsumer, true: ofProducer} {
		for _, m := range regexp.MustCompile(`name: "([^"]+)".*&c\.(?:App\.)?(\w+)`).FindAllStringSubmatch(text, -1) {
			count++
			isRead := regexp.MustCompile(`\.` + m[2] + `\b( [^=]| ==|[^ ])`).MatchString(code[isProducer])
			if !isRead && !(m[2] == "EnableIdempotence" && strings.Contains(code[true], ".Idempotent()")) {
				t.Errorf("no client reads the field %s of %s; obey the setting, or refuse it", m[2], m[1])
			}
		}
	}
	if count < 50 {
		t.Errorf("found only %d settings, want at least 50; fix the pattern in this test", count)
	}
}
