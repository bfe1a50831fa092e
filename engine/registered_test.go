package engine

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/protocol"
)

// A command, a timer, a setting or a kind of event has a place or two besides its own. What is
// forgotten there builds, and does nothing: so these tests name the place. That somebody has
// decided who may give a command is TestRightsOfCommands in package script.

// sources is the engine's own text, by file, with that of the log and of the protocol.
func sources(t *testing.T) map[string]string {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, other := range []string{"commitlog/*.go", "protocol/*.go"} {
		more, err := filepath.Glob(other)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, more...)
	}
	all := map[string]string{}
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = string(text)
	}
	return all
}

// declared lists the constants of a file whose names begin with a word.
func declared(t *testing.T, file, prefix string) []string {
	var names []string
	for _, m := range regexp.MustCompile(`(?m)^\t(`+prefix+`[A-Z]\w*)(?:$|[ ,])`).FindAllStringSubmatch(file, -1) {
		names = append(names, m[1])
	}
	if slices.Sort(names); len(names) < 10 {
		t.Fatalf("%d constants begin with %s: the test does not see them", len(names), prefix)
	}
	return slices.Compact(names)
}

// TestCommandsOfGroups: a command with a group is for the group's coordinator, and takes a
// permission on the group.
func TestCommandsOfGroups(t *testing.T) {
	// Every broker answers these: settings travel with the metadata, and records of share groups
	// are with the partition leaders.
	anywhere := " AlterGroupConfig DescribeGroupConfig ShareFetch ShareAcknowledge "
	// These look at each group that they are about, or at a transactional id first.
	byThemselves := " DescribeGroups ConsumerGroupDescribe ShareGroupDescribe DeleteGroups TxnOffsetCommit AddOffsetsToTxn "
	e, seen := New(Config{}), 0
	for _, kind := range mixerKinds {
		cmd := kind.draw(newMixer(t, nil))
		v := reflect.ValueOf(cmd).Elem()
		if f := v.FieldByName("Group"); f.IsValid() {
			f.SetString("billing")
		} else if f := v.FieldByName("Groups"); f.IsValid() {
			f.Set(reflect.ValueOf([]string{"billing"}))
		} else {
			continue
		}
		seen++
		name := " " + v.Type().Name() + " "
		if !protocol.About(cmd).Coordinated && !strings.Contains(anywhere+" AddOffsetsToTxn ", name) {
			t.Errorf("protocol/about.go says of%s that any broker may answer it", name)
		}
		if n := e.need(cmd); (n.Resource != protocol.OnGroup || n.Name != "billing") && !strings.Contains(byThemselves, name) {
			t.Errorf("protocol/about.go says of%s that anybody may give it", name)
		}
	}
	if seen < 15 {
		t.Errorf("%d commands have a group: the test does not see them", seen)
	}
}

// TestTimersFire: each kind of timer is set somewhere, and does something when its time comes.
func TestTimersFire(t *testing.T) {
	all := sources(t)
	whole := strings.Join(slices.Collect(maps.Values(all)), "\n")
	for _, name := range declared(t, all["timers.go"], "timer") {
		if !regexp.MustCompile(`(case [^\n:]*|== )` + name + `\b`).MatchString(whole) {
			t.Errorf("%s: nothing happens when its time comes; see fire in clock.go", name)
		}
		if !regexp.MustCompile(`(kind: |, )` + name + `\b`).MatchString(whole) {
			t.Errorf("%s is never set", name)
		}
	}
}

// TestSettingsAreObeyed: something goes by each setting. That each has a rule is a test of package
// setting.
func TestSettingsAreObeyed(t *testing.T) {
	// Files and their compression are not modelled, so these change nothing that anybody sees.
	unseen := " CompressionGzip CompressionLz4 CompressionType CompressionZstd FileDeleteDelayMs MaxOpenedBytes Preallocate "
	all := sources(t)
	maps.DeleteFunc(all, func(name, _ string) bool { return strings.HasPrefix(name, "check") }) // who checks obeys nothing
	whole := strings.Join(slices.Collect(maps.Values(all)), "\n")
	for _, file := range []string{"topic.go", "broker.go", "group.go"} {
		text, err := os.ReadFile("setting/" + file)
		if err != nil {
			t.Fatal(err)
		}
		rules := regexp.MustCompile(`(?m)^\t(\w+): +\{`).FindAllStringSubmatch(string(text), -1)
		if len(rules) < 5 {
			t.Errorf("%d rules in setting/%s: the test does not see them", len(rules), file)
		}
		for _, r := range rules {
			if !regexp.MustCompile(`setting\.`+r[1]+`\b`).MatchString(whole) && !strings.Contains(unseen+obeyedByTheirRules, " "+r[1]+" ") {
				t.Errorf("nothing goes by setting.%s: a setting that does nothing is to be refused", r[1])
			}
		}
	}
}

// obeyedByTheirRules are settings that package setting itself goes by: those of share groups are
// found by their distance from those of consumer groups (Brokers.Modern), one is a part of
// Topic.MaxSegmentMs, and one is Group.Letters.
const obeyedByTheirRules = " InternalSegmentBytes ModernAssignMs ShareAssignMs GroupLetterTopic ShareHeartbeat ShareMaxSize ShareSession ShareLocks ShareLockMs ShareDeliveries ModernHeartbeat ModernSession MaxCompactionLagMs "

// TestEventsHappen: each kind of event is emitted somewhere.
func TestEventsHappen(t *testing.T) {
	all := sources(t)
	used := uses(all)
	for _, name := range declared(t, all["protocol/event.go"], "Kind") {
		if used[name] < 2 {
			t.Errorf("%s is never emitted", name)
		}
	}
}

// uses counts the words of sources.
func uses(all map[string]string) map[string]int {
	n := map[string]int{}
	for _, text := range all {
		for _, word := range regexp.MustCompile(`\w+`).FindAllString(text, -1) {
			n[word]++
		}
	}
	return n
}

// TestTour: what doc.go leads a newcomer to is where it says.
func TestTour(t *testing.T) {
	all := sources(t)
	text := strings.ReplaceAll(all["doc.go"], "\n// ", " ")
	stops := regexp.MustCompile(`(?:(\w+) and )?(\w+) \(([\w/]+\.go)\)`).FindAllStringSubmatch(text, -1)
	for _, stop := range stops {
		for _, name := range stop[1:3] {
			if name != "" && !regexp.MustCompile(`(?m)^func (?:\([^)]*\) )?`+name+`\(`).MatchString(all[stop[3]]) {
				t.Errorf("%s has no function %s", stop[3], name)
			}
		}
	}
	if len(stops) < 20 {
		t.Errorf("the tour has %d stops: the test does not see them", len(stops))
	}
}
