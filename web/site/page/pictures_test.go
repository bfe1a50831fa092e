package page

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/course/lesson"
	"partita/engine/explain/diagnosis/troubletest"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/explain/stage/stagetest"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
	"partita/engine/sim/picture"
	"partita/web/site/i18n"
)

func init() { script.EnableSeatVerbs() }

// moment is a state that users see, with the sentences that stand beside it.
type moment struct {
	step               int // the step of a story, from 1; 0: the script has no steps
	name, script, view string
	text               string   // beside the headline
	sees               []string // the "see" lines of a lesson
	live               bool     // the lines of the script run in the live room, 6 s apart
}

// roomStories has the stories of the live room, and the rare states of its picture.
var roomStories = []string{"", "group add billing", "consumer leave Lynx", "consumer crash Lynx", "consumer crash Lynx\n\n\nconsumer restart Lynx",
	"consumer freeze Lynx\n\n\nconsumer thaw Lynx", "consumer set Lynx process=40s" + strings.Repeat("\n", 8), "consumer restart Lynx clean", "consumer stop Otter\nconsumer leave Lynx",
	"group protocol billing cooperative\n\nconsumer crash Lynx\n\n", "group protocol billing consumer\n\nconsumer leave Lynx",
	"consumer freeze Lynx working\n\n\n\nconsumer thaw Lynx", "consumer crash Lynx;group add billing", "consumer set Lynx group.instance.id=Lynx",
	"group protocol billing cooperative Heron", "group protocol billing consumer Heron",
	"group add shipping", strings.Repeat("group add billing;", 4), strings.Repeat("group add billing;", 30), "topic partitions orders 60\nconsumer set Heron process=2s",
	"topic create more partitions=2\nconsumer add Zed group=billing topics=more\nsend more x",
	"producer add txn topic=orders rate=0 transactional.id=t\nproducer begin txn;producer send txn x\nproducer commit txn",
	"consumer set Lynx commit=before process=3s\nconsumer crash Lynx\n\n",
	"picture show=" + strings.Join(picture.Names[:], ","), "picture hide=" + strings.Join(picture.Names[:], ","), "picture boxes=large",
}

// moments returns the start and the answer of each lesson, each night, each trouble, each figure of the site, and each
// story of the room.
func moments(t *testing.T) (all []moment) {
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	lines := func(lists ...[]lesson.Line) string {
		return strings.Join(lesson.Texts(slices.Concat(lists...)), "\n") + "\npause\nfork forget"
	}
	for _, l := range course.Lessons() {
		all = append(all, moment{name: l.Name + " begins", script: lines(l.Start), view: l.View, text: l.Intro.Markdown},
			moment{name: l.Name + " answers", script: lines(l.Start, l.Ask.Lines), view: l.View, text: l.Seen.Markdown, sees: lesson.Texts(l.Ask.Sees)})
		for _, w := range l.Ways {
			all = append(all, moment{name: l.Name + ": " + w.Says, script: lines(l.TaskStart(), l.Played(&w)), view: l.View, text: w.Result.Markdown})
		}
	}
	for _, n := range course.Nights() {
		all = append(all, moment{name: n.Name, script: lines(n.Start)})
	}
	for _, row := range slices.Concat(troubletest.Rows, troubletest.Causes, troubletest.Storm) {
		all = append(all, moment{name: "trouble " + row.Name, script: row.Begin, view: viewOfTrouble})
	}
	for _, story := range roomStories {
		all = append(all, moment{name: "room: " + story, script: story, view: stage.SceneTopic, live: true})
	}
	all = append(all, moment{name: "playground", script: script.Opening, view: stage.SceneTopic},
		moment{name: "first minute", script: TourScript, view: stage.SceneTour})
	return append(all, figureMoments(t)...)
}

// viewOfTrouble stands for the view to which the headline of a trouble leads.
const viewOfTrouble = "trouble"

// figureMoments returns each step of each figure: those of the gallery, the article and the error pages.
func figureMoments(t *testing.T) (all []moment) {
	add := func(name, text string) {
		lines, view := strings.Split(text, "\n"), script.HeaderOf(text).View
		steps := script.StepsOf(lines)
		for i, step := range steps {
			all = append(all, moment{name: fmt.Sprint(name, ", step ", i+1), script: text, step: i + 1, view: view, text: step.Caption})
		}
		if steps == nil {
			all = append(all, moment{name: name, script: text, view: view})
		}
	}
	for _, p := range Pictures() {
		if p.lang == i18n.English {
			add("figure "+p.Name, p.Script)
		}
	}
	pages, _ := filepath.Glob("text/errors/*.md")
	for _, page := range pages {
		text, err := os.ReadFile(page)
		if err != nil {
			t.Fatal(err)
		}
		for i, m := range figureBlock.FindAllStringSubmatch(string(text), -1) {
			add(fmt.Sprint(filepath.Base(page), " ", i), m[1])
		}
	}
	return all
}

// open returns a room in the state of a moment.
func (m *moment) open(t *testing.T) *room.Room {
	t.Helper()
	if !m.live {
		r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: m.script})
		if err != nil {
			t.Fatalf("%s: %v", m.name, err)
		}
		if m.step > 0 {
			r.Script(0, fmt.Sprint("story go ", m.step))
		}
		return r
	}
	now := protocol.Time(1_000_000)
	r, err := room.NewLive(room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: now})
	if err != nil {
		t.Fatal(err)
	}
	session := r.Open(room.Visitor{})
	r.Receive(now, session, room.AppendHello(nil, room.Hello{}))
	for line := range strings.SplitSeq("room start\n"+m.script, "\n") {
		r.Receive(now, session, append([]byte{room.ToScript, 1, 0, 0, 0}, strings.ReplaceAll(line, ";", "\n")...))
		r.DrainOutbox(session, func(packet []byte) {
			if packet[0] == room.FromResult && len(packet) > 5 && packet[5] == 1 {
				t.Fatalf("%q failed: %s", line, texts.Plain(string(packet[14:])))
			}
		})
		for range 60 {
			now += 100
			r.Advance(now, 0)
		}
	}
	return r
}

var (
	figureBlock = regexp.MustCompile("(?s)```partita[^\n]*\n(.*?)```")
	word        = regexp.MustCompile(`[\w-]+`)
	namedRecord = regexp.MustCompile(`offset (\d+) of (?:([\w.]+)-|partition )(\d+)|(?:([\w.]+)-|partition )(\d+),? (?:at )?offset (\d+)`)
)

// drawn returns the things that a picture shows: "p1", "102", "orders-0", "orders-0 12", and the labels of ranges.
func drawn(f *frame.Frame) map[string]bool {
	things, layers := map[string]bool{}, map[string]frame.Shape{}
	partition := func(about string) string { return strings.Join(strings.Split(about, "\t")[1:3], "-") }
	for _, s := range f.Stage.Strips {
		things[fmt.Sprint(f.Topics[f.Logs[s.Log].Topic].Name, "-", f.Logs[s.Log].Partition)] = true
	}
	for _, c := range f.Stage.Controls {
		if strings.HasPrefix(c.About, "log\t") {
			things[partition(c.About)] = true
		} else if name, isEntry := strings.CutPrefix(c.ID, "entry "); isEntry {
			things[name] = true
		}
	}
	for _, s := range f.Stage.Shapes {
		switch layer := layers[s.Layer]; {
		case s.Form == frame.FormLayer:
			layers[s.ID] = s
		case layer.About != "" && s.ID == "" && s.Form != frame.FormCentered && s.X+layer.Shift >= 0:
			things[fmt.Sprint(partition(layer.About), " ", s.Offset)] = true
		case strings.HasPrefix(s.ID, "tile "):
			things[partition(s.About)] = true
		default:
			for _, w := range word.FindAllString(texts.Plain(s.Text), -1) {
				things[w] = true
			}
		}
	}
	return things
}

// named returns the things of a frame that a text names, in the form of drawn.
func named(f *frame.Frame, text string) (things []string) {
	if len(f.Logs) == 0 {
		return nil
	}
	words := word.FindAllString(text, -1)
	add := func(name string) {
		if slices.Contains(words, name) {
			things = append(things, name)
		}
	}
	for _, p := range f.Producers {
		if p.Topic != "" {
			add(p.Name)
		}
	}
	for _, g := range f.Groups {
		for _, m := range g.Members {
			add(m.Name)
		}
	}
	for _, b := range f.Brokers {
		add(fmt.Sprint(b.ID))
	}
	for _, log := range f.Logs {
		name := fmt.Sprint(f.Topics[log.Topic].Name, "-", log.Partition)
		if add(name); strings.Contains(text, fmt.Sprint("partition ", log.Partition)) && log.Topic == f.Logs[0].Topic {
			things = append(things, name)
		}
	}
	for _, m := range namedRecord.FindAllStringSubmatch(text, -1) {
		name, offset := cmp.Or(m[2]+m[4], f.Topics[f.Logs[0].Topic].Name)+"-"+m[3]+m[5], m[1]+m[6]
		if n, _ := strconv.ParseInt(offset, 10, 64); slices.ContainsFunc(f.Logs, func(log frame.Log) bool {
			return fmt.Sprint(f.Topics[log.Topic].Name, "-", log.Partition) == name && n >= log.LogStart && n < log.LEO
		}) {
			things = append(things, name+" "+offset)
		}
	}
	return things
}

// The sizes of the stage: beside and above the text of a lesson, and then on a laptop, a phone and a projector.
var (
	lessonSizes = []string{"816 456", "360 360"}
	stageSizes  = append([]string{"1224 432", "360 480", "864 384"}, lessonSizes...)
	// The smallest stage, those above a terminal, and the largest. They must keep the rules too.
	extremeSizes = []string{"288 72", "1224 120", "720 264", "1600 720"}
)

// TestEveryPicture lays out each moment in both views, all sizes and both languages. No sentence is cut, no two labels
// overlap, and everything that a sentence names is drawn. A form or a look that never appears is dead.
func TestEveryPicture(t *testing.T) {
	looks, forms, things := map[frame.Look]bool{}, map[frame.Form]bool{}, 0
	for i, m := range moments(t) {
		if testing.Short() && i%8 != 0 {
			continue
		}
		r := m.open(t)
		things += checkNamed(t, r, &m)
		for _, size := range slices.Concat(stageSizes, extremeSizes) {
			for _, scene := range scenesOf(r, &m) {
				s := &r.Picture(24, "\n"+size+" "+scene+" ").Stage
				for _, l := range [...]i18n.Lang{i18n.English, i18n.Korean} {
					for _, fault := range stagetest.Faults(s, l.Translate) {
						t.Errorf("%q, %s %s, %s: %s", m.name, size, scene, l, fault)
					}
				}
				for _, shape := range s.Shapes {
					looks[shape.Look], forms[shape.Form] = true, true
				}
			}
		}
	}
	if things < 40 {
		t.Errorf("the sentences name only %d things, so the test has checked almost nothing", things)
	}
	for look := 0; look < frame.Looks && !testing.Short(); look++ {
		if !looks[frame.Look(look)] {
			t.Errorf("look %d never appears", look)
		}
	}
	for form := range frame.FormFlight + 1 {
		if !forms[form] && !testing.Short() {
			t.Errorf("form %d never appears", form)
		}
	}
}

// scenesOf returns both views of a moment. The room also has each step of its newest replay.
func scenesOf(r *room.Room, m *moment) []string {
	scenes := []string{stage.SceneTopic, stage.SceneBrokers}
	if m.view == stage.SceneTour {
		scenes = append(scenes, m.view)
	}
	if h := r.World().Ledger.GroupHistory("billing"); m.live && h.Last() != nil {
		for step := range h.Replay(h.Last()) {
			scenes = append(scenes, fmt.Sprintf("replay:%d:%d", h.Last().Number, step+1))
		}
	}
	return scenes
}

// checkNamed checks that each record, partition, program and broker that a sentence names is in the picture. It returns
// their number.
func checkNamed(t *testing.T, r *room.Room, m *moment) (things int) {
	t.Helper()
	view, sizes := cmp.Or(m.view, stage.SceneAuto), lessonSizes
	if troubles := r.Picture(24, "").Troubles; view == viewOfTrouble && len(troubles) > 0 {
		view = troubles[0].View
	}
	if m.live {
		sizes = stageSizes[:3]
	}
	for _, size := range sizes {
		f := r.Picture(24, "\n"+size+" "+view+" ")
		headline := texts.Plain(cmp.Or(f.Stage.Title, f.Headline.Text))
		want, has := named(f, headline+" "+m.text), drawn(f)
		for _, see := range m.sees {
			if kind, thing, _ := strings.Cut(strings.TrimPrefix(see, "see "), " "); kind == "record" || kind == "member" || kind == "broker" {
				want = append(want, thing)
			}
		}
		for _, thing := range want {
			if things++; !has[thing] {
				t.Errorf("%q, %s: %s is not drawn in the %s view, under the headline %q", m.name, size, thing, f.Stage.View, headline)
			}
		}
	}
	return things
}
