package page

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/course/lesson"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web/site/i18n"
)

// keepsUpMs is a limit on how long a record waits to be processed. If a record waits longer, its group does not
// count as keeping up.
const keepsUpMs = 15_000

// TestGroupsCatchUp crashes all consumers of each example cluster and restarts them after an outage. A group that
// kept up before the outage must catch up. Otherwise the example would wrongly teach that Kafka does not recover.
// This test typically fails because a poll takes longer than max.poll.interval.ms.
func TestGroupsCatchUp(t *testing.T) {
	tried := 0
	for name, text := range shownClusters(t) {
		r := console.NewRunner(1)
		for _, line := range strings.Split(text, "\n") {
			// Ignore errors. Some lines are meant to fail, and other tests check each script.
			r.Run(line)
		}
		groups, before := keepingUp(r), r.World.Capture()
		for _, minutes := range []protocol.Time{1, 3, 10, 60} {
			if len(groups) == 0 {
				break
			}
			tried++
			t.Run(fmt.Sprint(name, ", ", minutes, " min"), func(t *testing.T) {
				r.World.Restore(before)
				for _, group := range outage(r, groups, minutes*60_000) {
					t.Errorf("group %s does not catch up: its oldest record has waited %d s. Check max.poll.records and process against "+
						"max.poll.interval.ms in:\n%s", group.name, r.World.Ledger.BacklogAgeMs(group.name)/1000, text)
				}
			})
		}
	}
	if tried < 200 {
		t.Errorf("only %d outages were tested, want at least 200: check whether shownClusters or keepingUp misses clusters", tried)
	}
}

// TestOpeningRecovers checks that the playground's default cluster catches up after different faults that last ten
// minutes.
func TestOpeningRecovers(t *testing.T) {
	for _, lines := range [][2]string{
		{"consumer freeze Heron\nconsumer freeze Lynx", "consumer thaw Heron\nconsumer thaw Lynx"},
		{"consumer stop Heron\nconsumer stop Lynx", "consumer poll Heron\nconsumer poll Lynx"},
		{"consumer crash Heron\nconsumer crash Lynx", "consumer restart Lynx"},
		{"link cut Heron\nlink cut Lynx", "link heal"},
		{"broker crash 101", "broker start 101"},
		{"producer set shop rate=15/s", "producer set shop rate=1.5/s"},
	} {
		r := console.NewRunner(1)
		for _, line := range strings.Split(script.Opening+"\n"+lines[0]+"\nadvance 10m\n"+lines[1]+"\nadvance 90m\nexpect lag billing <=30", "\n") {
			if _, err := r.Run(line); err != nil {
				t.Errorf("after the fault %q, the line %s failed: %v", lines[0], line, err)
			}
		}
	}
}

// busyGroup is a group that processes records, with its rate per minute.
type busyGroup struct {
	name      string
	perMinute int64
	commits   bool // false if a consumer commits only when the user presses a button
}

// keepsUp reports whether no record has waited longer than keepsUpMs, and the committed offsets are close to the
// end of the log.
func (g busyGroup) keepsUp(r *script.Runner) bool {
	_, lags := r.Run(fmt.Sprint("expect lag ", g.name, " <=", 5+g.perMinute/2))
	return (lags == nil || !g.commits) && r.World.Ledger.BacklogAgeMs(g.name) <= keepsUpMs
}

// keepingUp simulates four minutes. It returns the groups that process records in the second minute and keep up
// during the last two minutes.
func keepingUp(r *script.Runner) (groups []busyGroup) {
	w, processed := r.World, map[string]int64{}
	for _, sign := range []int64{-1, 1} {
		w.Advance(w.Now()+60_000, 0)
		for _, c := range w.Consumers() {
			processed[c.Group] += sign * c.Processed()
		}
	}
	for _, name := range slices.Sorted(maps.Keys(processed)) {
		byButton := func(c *sim.Consumer) bool { return c.Group == name && strings.Contains(c.Settings, "commit=none") }
		groups = append(groups, busyGroup{name, processed[name], !slices.ContainsFunc(w.Consumers(), byButton)})
	}
	for range 24 {
		w.Advance(w.Now()+5_000, 0)
		groups = slices.DeleteFunc(groups, func(g busyGroup) bool { return g.perMinute <= 0 || !g.keepsUp(r) })
	}
	return groups
}

// outage crashes all running consumers and restarts them after ms. It returns the groups that do not catch up. The
// time limit is generous, because some groups are meant to be only a little faster than their producers.
func outage(r *script.Runner, groups []busyGroup, ms protocol.Time) (behind []busyGroup) {
	w := r.World
	var crashed []*sim.Consumer
	for _, c := range w.Consumers() {
		if c.State() == sim.Running {
			crashed = append(crashed, c)
			c.Crash()
		}
	}
	w.Advance(w.Now()+ms, 0)
	for _, c := range crashed {
		c.Restart()
	}
	behind = slices.Clone(groups)
	for limit := w.Now() + 12*ms + 300_000; len(behind) > 0 && w.Now() < limit; {
		w.Advance(w.Now()+15_000, 0)
		behind = slices.DeleteFunc(behind, func(g busyGroup) bool { return g.keepsUp(r) })
	}
	return behind
}

// shownClusters returns the scripts of all example clusters in the product, by name. A lesson appears twice,
// before and after its solution. An on-call exercise appears only after its repair.
func shownClusters(t *testing.T) map[string]string {
	all := map[string]string{"opening": script.Opening}
	for _, e := range examplesIn(i18n.English) {
		if !strings.HasPrefix(e.Text, "---") {
			all["editor: "+e.Name] = e.Text
		}
	}
	_, article := textOf(i18n.English, "article")
	for i, m := range regexp.MustCompile("(?s)```partita[^\n]*\n(.*?)```").FindAllStringSubmatch(article, -1) {
		all[fmt.Sprint("article ", i+1)] = m[1]
	}
	for _, c := range Codes(i18n.English) {
		all["error "+c.Name] = c.Script
	}
	course, err := lesson.Load(lesson.Built(), "en")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range course.Lessons() {
		all["lesson "+l.Name] = scriptOf(l.Start)
		if l.IsChoice() {
			continue // its page has no control that could stop a broker
		}
		all["lesson "+l.Name+" solved"] = scriptOf(l.Start, l.Ask.Lines, l.Solution)
	}
	for _, n := range course.Nights() {
		all["night "+n.Name+" repaired"] = scriptOf(n.Start, n.Ways[0].Lines)
	}
	for i, text := range scriptsIn(t, "../../ui/run/comparisons.ts") {
		all[fmt.Sprint("comparison ", i+1)] = text
	}
	return all
}

func scriptOf(parts ...[]lesson.Line) (text string) {
	for _, line := range slices.Concat(parts...) {
		text += line.Text + "\n"
	}
	return text
}

// scriptsIn returns the cluster scripts in a TypeScript file: the template strings that contain "consumer add". It
// substitutes the file's constants.
func scriptsIn(t *testing.T, path string) (scripts []string) {
	source, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	constants := map[string]string{}
	for _, m := range regexp.MustCompile(`const (\w+) =\s+"([^"]*)"`).FindAllStringSubmatch(string(source), -1) {
		constants[m[1]] = m[2]
	}
	value := regexp.MustCompile(`\$\{(\w+)(?:\.replace\("([^"]*)", "([^"]*)"\))?\}`)
	for _, m := range regexp.MustCompile("`((?:clear|cluster)[^`]*consumer add[^`]*)`").FindAllStringSubmatch(string(source), -1) {
		scripts = append(scripts, value.ReplaceAllStringFunc(m[1], func(use string) string {
			part := value.FindStringSubmatch(use)
			return strings.Replace(constants[part[1]], part[2], part[3], 1)
		}))
	}
	if len(scripts) == 0 {
		t.Fatalf("%s no longer contains a cluster script: remove the file from the list in shownClusters", path)
	}
	return scripts
}
