package engine

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// touches says which files may name a part's own fields. Everybody else asks its methods.
// The kernel and the brokers' settings are everybody's.
var touches = map[string]string{
	"cluster": "broker*.go config_alter.go controller*.go election*.go metadata.go placement.go reassign.go replica*.go topic_*.go",
	"topics":  "topic*.go broker_fault.go config_alter.go group_pattern.go group_reconcile.go metadata.go offsets_list.go partition.go produce.go replica*.go retention.go share_partition.go view.go",
	"fetches": "fetch.go",
	"groups":  "group*.go member_name.go offsets*.go share_*.go",
	"txns":    "txn*.go producer_id.go",
	"shares":  "share_*.go member_name.go",
	"access":  "acl*.go caller.go quota*.go",
}

// overseers see to what comes in and goes out, and to the timers, copies, checks and news of all parts.
const overseers = "engine.go kernel.go request.go snapshot.go clock.go stale.go check*.go weigh*.go coordinator.go news.go"

// TestParts holds each part of the engine's state to the files that are about it.
func TestParts(t *testing.T) {
	used := map[string]bool{}
	for name, text := range sources(t) {
		for _, m := range regexp.MustCompile(`\be\.(\w+)\.(\w+)`).FindAllStringSubmatch(text, -1) {
			allowed, isPart := touches[m[1]]
			if !isPart {
				continue
			}
			mine := false
			for _, pattern := range strings.Fields(allowed + " " + overseers) {
				if ok, _ := filepath.Match(pattern, name); ok {
					mine, used[m[1]+pattern] = true, true
				}
			}
			if !mine {
				t.Errorf("%s names e.%s.%s: give the part a method for it in %s, or the file a place in this list", name, m[1], m[2], allowed)
			}
		}
	}
	for part, allowed := range touches {
		for _, pattern := range strings.Fields(allowed) {
			if !used[part+pattern] {
				t.Errorf("%s does not need e.%s any more", pattern, part)
			}
		}
	}
}
