package cluster

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// A new command, timer, setting or event kind must also be added in one or two other places. If such a place is
// forgotten, the code compiles but has no effect. The tests in this file name the missing place.
// TestRightsOfCommands in package script checks that each command has a permission.

// sources returns the source code of the packages cluster, group, commitlog and protocol by file name, without tests.
func sources(t *testing.T) map[string]string {
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, other := range []string{"../group/*.go", "../kafka/commitlog/*.go", "../kafka/protocol/*.go"} {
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
		all[strings.TrimPrefix(strings.TrimPrefix(name, "../"), "kafka/")] = string(text)
	}
	return all
}

// declaredConstants returns the sorted names of the constants in file that begin with prefix.
func declaredConstants(t *testing.T, file, prefix string) []string {
	var names []string
	for _, m := range regexp.MustCompile(`(?m)^\t(`+prefix+`[A-Z]\w*)(?:$|[ ,])`).FindAllStringSubmatch(file, -1) {
		names = append(names, m[1])
	}
	if slices.Sort(names); len(names) < 10 {
		t.Fatalf("found only %d constants that begin with %s, want at least 10; fix the pattern in declaredConstants", len(names), prefix)
	}
	return slices.Compact(names)
}

// TestCommandsOfGroups checks that each command with a group id goes to the group's coordinator and requires a
// permission on the group.
func TestCommandsOfGroups(t *testing.T) {
	// Any broker can answer these commands. Group settings are part of the cluster metadata, and partition leaders
	// serve the records of share groups.
	anywhere := " AlterGroupConfig DescribeGroupConfig ShareFetch ShareAcknowledge "
	// The handlers of these commands check the permission for each group themselves, or check a transactional id
	// first.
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
			t.Errorf("command%shas a group but does not go to the coordinator; set Coordinated for it in protocol/command_properties.go", name)
		}
		if n := e.requiredRight(cmd); (n.Resource != protocol.OnGroup || n.Name != "billing") && !strings.Contains(byThemselves, name) {
			t.Errorf("command%shas a group but needs no permission on it; set its Right in protocol/command_properties.go", name)
		}
	}
	if seen < 15 {
		t.Errorf("found only %d commands with a group, want at least 15; check mixerKinds and the field names in this test", seen)
	}
}

// TestTimersFire checks that each timer kind is set somewhere and is handled when it fires.
func TestTimersFire(t *testing.T) {
	all := sources(t)
	whole := strings.Join(slices.Collect(maps.Values(all)), "\n")
	for _, name := range declaredConstants(t, all["timers.go"]+all["group/timers.go"], "timer") {
		if !regexp.MustCompile(`(case [^\n:]*|== )` + name + `\b`).MatchString(whole) {
			t.Errorf("%s is not handled when it fires; add a case for it to the switch in timers.go or group/timers.go", name)
		}
		if !regexp.MustCompile(`(Kind: |, )` + name + `\b`).MatchString(whole) {
			t.Errorf("%s is never set; set it, or remove it", name)
		}
	}
}

// TestSettingsAreObeyed checks that the engine reads every setting. A test in package config checks that every
// setting has a validation rule.
func TestSettingsAreObeyed(t *testing.T) {
	all := sources(t)
	// Skip the files of the consistency checks, because reading a setting there does not give it an effect.
	maps.DeleteFunc(all, func(name, _ string) bool { return strings.HasPrefix(filepath.Base(name), "check") })
	whole := strings.Join(slices.Collect(maps.Values(all)), "\n")
	for _, file := range []string{"topic.go", "broker.go", "group.go"} {
		text, err := os.ReadFile("../kafka/config/" + file)
		if err != nil {
			t.Fatal(err)
		}
		rules := regexp.MustCompile(`(?m)^\t(\w+): +\{.*`).FindAllStringSubmatch(string(text), -1)
		if len(rules) < 5 {
			t.Errorf("found only %d rules in config/%s, want at least 5; fix the pattern in this test", len(rules), file)
		}
		for _, r := range rules {
			isLoud := strings.Contains(r[0], "ruleNoEffect") || strings.Contains(r[0], "min: noLimit, max: noLimit")
			if !regexp.MustCompile(`config\.`+r[1]+`\b`).MatchString(whole) && !isLoud && !strings.Contains(obeyedByTheirRules, " "+r[1]+" ") {
				t.Errorf("the engine never reads config.%s; implement the setting, make package config reject it, or give it ruleNoEffect", r[1])
			}
		}
	}
}

// obeyedByTheirRules lists the settings that the engine reads only indirectly, through package config. The
// methods Group.Get, Group.DeadLetterTopic and Topic.MaxSegmentMs read them.
const obeyedByTheirRules = " InternalSegmentBytes ConsumerAssignMs ShareAssignMs GroupDLQTopic ShareHeartbeat ShareSession ShareLocks ShareLockMs ShareDeliveries ConsumerHeartbeat ConsumerSession MaxCompactionLagMs "

// TestEventsHappen checks that each event kind is emitted somewhere.
func TestEventsHappen(t *testing.T) {
	all := sources(t)
	used := countWords(all)
	for _, name := range declaredConstants(t, all["protocol/event.go"], "Kind") {
		if used[name] < 2 {
			t.Errorf("%s is never emitted; emit it, or remove it from protocol/event.go", name)
		}
	}
}

// countWords returns how often each word occurs in the given sources.
func countWords(all map[string]string) map[string]int {
	n := map[string]int{}
	for _, text := range all {
		for _, word := range regexp.MustCompile(`\w+`).FindAllString(text, -1) {
			n[word]++
		}
	}
	return n
}

// TestTour checks that each function in the code tours of the packages cluster and group exists in the file that the
// tour names.
func TestTour(t *testing.T) {
	all := sources(t)
	for _, dir := range []string{"", "group/"} {
		text := strings.ReplaceAll(all[dir+"doc.go"], "\n// ", " ")
		stops := regexp.MustCompile(`(?:(\w+) and )?(\w+) \(([\w/]+\.go)\)`).FindAllStringSubmatch(text[strings.Index(text, "# A tour"):], -1)
		for _, stop := range stops {
			for _, name := range stop[1:3] {
				if name != "" && !regexp.MustCompile(`(?m)^func (?:\([^)]*\) )?`+name+`\(`).MatchString(all[dir+stop[3]]) {
					t.Errorf("%s has no function %s; update the tour in %sdoc.go", stop[3], name, dir)
				}
			}
		}
		if len(stops) < 15 {
			t.Errorf("found only %d references of the form name (file.go) in %sdoc.go, want at least 15; fix the tour or the pattern in this test", len(stops), dir)
		}
	}
}
