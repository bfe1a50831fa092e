package stage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/explain/stage/stagetest"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
	"partita/engine/simtest"
)

func init() { script.EnableSeatVerbs() }

// sizes lists the places of the picture on a laptop, a phone, a small window, a large screen, and above a console.
var sizes = []string{"1224 480", "360 480", "720 264", "1600 720", "1224 120", "288 72"}

// demo is a live room in its opening state.
type demo struct {
	t   testing.TB
	r   *room.Room
	now protocol.Time
}

func newDemo(t testing.TB) *demo {
	d := &demo{t: t, now: 1_000_000}
	var err error
	if d.r, err = room.NewLive(room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: d.now}); err != nil {
		t.Fatal(err)
	}
	d.run("room start")
	return d
}

// run sends script lines as a page does.
func (d *demo) run(lines string) {
	d.t.Helper()
	s := d.r.Open(room.Visitor{})
	defer d.r.Close(d.now, s, true)
	d.r.Receive(d.now, s, room.AppendHello(nil, room.Hello{}))
	d.r.Receive(d.now, s, append([]byte{room.ToScript, 1, 0, 0, 0}, lines...))
	d.r.DrainOutbox(s, func(packet []byte) {
		if packet[0] == room.FromResult && len(packet) > 5 && packet[5] == 1 {
			d.t.Fatalf("%q failed: %s", lines, texts.Plain(string(packet[14:])))
		}
	})
}

func (d *demo) wait(ms protocol.Time) {
	for end := d.now + ms; d.now < end; d.now += 100 {
		d.r.Advance(d.now+100, 0)
	}
}

func (d *demo) show(size, scene string) *frame.Stage {
	return &d.r.Picture(24, "\n"+size+" "+scene+" ").Stage
}

// press runs the button or the menu entry with a label.
func (d *demo) press(label string) {
	d.t.Helper()
	s := d.show(sizes[0], stage.SceneTopic)
	all := slices.Concat(s.Actions, s.More, s.Switch, s.Parts)
	for _, c := range s.Controls {
		all = append(all, c.Actions...)
	}
	i := slices.IndexFunc(all, func(a frame.Action) bool { return texts.Plain(a.Label) == label })
	if i < 0 {
		d.t.Fatalf("no button is called %q under the headline %q", label, texts.Plain(s.Title))
	}
	d.run(all[i].Value)
}

// check tests the rules that hold for every picture.
func check(t testing.TB, s *frame.Stage, what string) {
	t.Helper()
	for _, fault := range stagetest.Faults(s, texts.Plain) {
		t.Errorf("%s: %s", what, fault)
	}
}

// checkAll checks the present and each step of the newest replay, in all sizes.
func checkAll(t testing.TB, w *sim.World, group string) {
	t.Helper()
	var f frame.Frame
	frame.NewBuilder(w).Build(&f, frame.Viewport{Cells: 24})
	scenes := []string{stage.SceneTopic, stage.SceneBrokers}
	for h, step := w.Ledger.GroupHistory(group), 1; h != nil && h.Last() != nil && step <= len(h.Replay(h.Last())); step++ {
		scenes = append(scenes, fmt.Sprintf("replay:%d:%d", h.Last().Number, step))
	}
	for _, size := range sizes {
		for _, scene := range scenes {
			_, view, _ := stage.ParseSubject("\n" + size + " " + scene + " " + group)
			stage.Layout(stage.Source{Frame: &f, History: w.Ledger.GroupHistory}, view)
			check(t, &f.Stage, size+" "+scene)
		}
	}
}

var stories = []struct {
	buttons []string
	title   string // the beginning of the receipt, 14 s after the last button
}{
	{[]string{"Add a consumer"}, "Wren joined. Wren took partition"},
	{[]string{"Close Lynx"}, "Lynx closed. "},
	{[]string{"Crash Lynx"}, "Lynx crashed. "},
	{[]string{"Crash Lynx", "Start Lynx again"}, "Lynx joined. Lynx took partitions"},
	{[]string{"Freeze Lynx"}, "Lynx froze. "},
	{[]string{"Freeze Lynx", "Let Lynx go on"}, "Lynx came back as a zombie. "},
	{[]string{"Make Lynx slow"}, "Lynx did not poll in time. "},
	{[]string{"Make Lynx slow", "Make Lynx quick again"}, "Lynx joined. "},
	{[]string{"Restart Lynx"}, "Lynx restarted. "},
	{[]string{"Make Lynx static", "Restart Lynx"}, "Lynx restarted. It has its partitions again, without a rebalance."},
	{[]string{"Add more members than partitions"}, "Wren, Badger, Puffin and Koala joined. "},
	{[]string{"Close Lynx", "Start again"}, "3 consumers share 6 partitions."},
}

// TestStories presses the buttons of each story under each protocol, and checks the receipt and every picture.
func TestStories(t *testing.T) {
	for _, p := range []string{"Eager", "Cooperative", "KIP-848"} {
		for _, story := range stories {
			t.Run(p+"/"+strings.Join(story.buttons, ", "), func(t *testing.T) {
				d := newDemo(t)
				if p != "Eager" {
					d.press(p)
					d.wait(10_000)
					if got, want := texts.Plain(d.show(sizes[0], stage.SceneTopic).Title), "Heron, Lynx and Otter restarted with "+p+"."; got != want {
						t.Errorf("got the headline %q, want %q", got, want)
					}
				}
				for _, button := range story.buttons {
					d.press(button)
					d.wait(1000)
					checkAll(t, d.r.World(), "billing")
					if d.wait(13_000); strings.HasSuffix(button, "slow") {
						d.wait(20_000) // until max.poll.interval.ms has passed
					}
				}
				if got := texts.Plain(d.show(sizes[0], stage.SceneTopic).Title); !strings.HasPrefix(got, story.title) {
					t.Errorf("got the headline %q, want it to begin with %q", got, story.title)
				}
				checkAll(t, d.r.World(), "billing")
			})
		}
	}
}

// TestReceiptStaysInSight checks that the offsets which a receipt names are still drawn much later, in every size.
func TestReceiptStaysInSight(t *testing.T) {
	d := newDemo(t)
	d.wait(3000)
	d.press("Crash Lynx")
	d.wait(120_000)
	again := int64(0)
	for _, size := range sizes[:2] {
		s := d.show(size, stage.SceneTopic)
		if !strings.HasPrefix(texts.Plain(s.Title), "Lynx crashed.") {
			t.Errorf("got the headline %q after two minutes, want the receipt", texts.Plain(s.Title))
		}
		for _, x := range d.r.World().Ledger.GroupHistory("billing").Last().Handovers {
			want := frame.LookProcessed
			if again += x.Again; x.Again > 0 {
				want = frame.LookTwice
			}
			if x.Moved() && !slices.ContainsFunc(s.Shapes, func(box frame.Shape) bool {
				return strings.Contains(box.Layer, fmt.Sprint("orders-", x.Partition)) && box.ID == "" && box.Offset == int64(x.Offset) && box.Color == x.To.Color && box.Look == want
			}) {
				t.Errorf("%s: offset %d of partition %d is not drawn in the colour of %s", size, x.Offset, x.Partition, x.To.Name)
			}
		}
	}
	if again == 0 {
		t.Error("the crash repeated no record, so the test has not seen the mark for that")
	}
}

// TestRandomWorlds lays out the worlds of the swarm. Each ends healthy, so no record may stay open.
func TestRandomWorlds(t *testing.T) {
	for seed := range statetest.Runs(12) {
		r := console.NewRunner(seed + 1)
		for _, line := range simtest.Run(seed+1, simtest.Options{Keep: true}).Script {
			r.Run(line) // The swarm also tries lines that fail.
		}
		var groups []group.View
		r.World.Engine().Groups(func(g group.View) bool { groups = append(groups, g); return true })
		for _, g := range groups {
			checkAll(t, r.World, g.Name)
			if h := r.World.Ledger.GroupHistory(g.Name); g.State == protocol.GroupStable && h.Last() != nil && !h.Last().Done && r.World.Now()-h.Last().Steps[len(h.Last().Steps)-1].At > 20_000 {
				title, detail := h.Receipt(h.Last())
				t.Errorf("seed %d: %s has been stable for 20 s, but its record is open: %s %s", seed+1, g.Name, texts.Plain(title), texts.Plain(detail))
			}
		}
	}
}

// TestCrowds lays out clusters from the smallest up to 9 brokers, 64 partitions and 50 members.
func TestCrowds(t *testing.T) {
	for _, c := range []struct{ brokers, partitions, members int }{{1, 1, 1}, {3, 12, 9}, {5, 24, 16}, {9, 64, 50}} {
		script := fmt.Sprintf("cluster brokers=%d\ntopic create orders partitions=%d replication=%d\n", c.brokers, c.partitions, min(c.brokers, 3))
		script += "producer add p1 topic=orders rate=200/s keys=truck-1..truck-90\n"
		for i := range c.members {
			script += fmt.Sprintf("consumer add c%d group=billing topics=orders\n", i+1)
		}
		r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: script + "advance 8s"})
		if err != nil {
			t.Fatal(err)
		}
		for _, size := range sizes {
			for _, scene := range []string{stage.SceneTopic, stage.SceneBrokers} {
				check(t, &r.Picture(24, "\n"+size+" "+scene+" ").Stage, fmt.Sprint(c, " ", size, " ", scene))
			}
		}
	}
}

// sharedReplay returns a room after a crash, and that rebalance as the text of a link.
func sharedReplay(t testing.TB) (*demo, string) {
	d := newDemo(t)
	d.wait(3000)
	d.press("Crash Lynx")
	d.wait(20_000)
	text, err := d.r.Ask(d.show(sizes[0], "replay:2:1").More[0].Value)
	if err != nil {
		t.Fatal(err)
	}
	return d, text
}

func TestSharedReplayIsTheSame(t *testing.T) {
	d, text := sharedReplay(t)
	shared, err := room.New(room.Config{Script: text})
	if err != nil {
		t.Fatal(err)
	}
	for step := range d.show(sizes[0], "replay:2:1").Steps {
		scene := fmt.Sprint("replay:2:", step+1)
		want, got := d.show(sizes[0], scene), &shared.Picture(24, "\n"+sizes[0]+" "+scene+" ").Stage
		if got.Title != want.Title || !slices.Equal(got.Shapes, want.Shapes) {
			t.Errorf("%s: got %q with %d shapes, want %q with the room's %d", scene, got.Title, len(got.Shapes), want.Title, len(want.Shapes))
		}
	}
	if _, err := room.New(room.Config{Script: text[:len(text)/2]}); err == nil {
		t.Error("half a link opens, want an error")
	}
}

// FuzzSharedReplay checks that no link makes the layout panic.
func FuzzSharedReplay(f *testing.F) {
	_, text := sharedReplay(f)
	f.Add(uint16(0), "1")
	f.Add(uint16(40), "-1")
	words := strings.Split(text, " ")
	f.Fuzz(func(t *testing.T, at uint16, word string) {
		changed := slices.Clone(words)
		changed[int(at)%len(changed)] = word
		if h := rebalance.ParseShared(strings.Join(changed, " ")); h != nil {
			for step := range len(h.Last().Steps) {
				stage.LayoutShared(&frame.Stage{}, h, stage.View{Width: 1224, Height: 480, Scene: fmt.Sprint("replay:2:", step+1)}, false)
			}
		}
	})
}

// BenchmarkLayout measures each view alone, after a rebalance.
func BenchmarkLayout(b *testing.B) {
	for name, lines := range map[string]string{"3 members": "", "200 members": strings.Repeat("group add billing\n", 197), "64 partitions": "topic partitions orders 64\n"} {
		d := newDemo(b)
		for line := range strings.Lines(lines + "consumer leave Lynx") {
			d.run(line)
		}
		d.wait(8000)
		from := stage.Source{Frame: d.r.Picture(48, ""), History: d.r.World().Ledger.GroupHistory}
		for _, scene := range [...]string{stage.SceneTopic, stage.SceneBrokers} {
			b.Run(name+"/"+scene, func(b *testing.B) {
				for b.Loop() {
					stage.Layout(from, stage.View{Width: 1224, Height: 480, Scene: scene})
				}
			})
		}
	}
}
