package capture

import (
	"bytes"
	"compress/gzip"
	"encoding/xml"
	"io"
	"reflect"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/svg"
	"partita/engine/room"
	"partita/engine/script"
)

const shop = `topic create orders partitions=3
producer add shop topic=orders rate=2/s keys=pie,bun,egg,rice
consumer add Heron group=billing topics=orders auto.offset.reset=earliest
consumer add Lynx group=billing topics=orders auto.offset.reset=earliest
advance 8s
`

const story = shop + "# caption: Both read.\nconsumer leave Lynx\n# caption: Lynx has closed.\nadvance 8s\n# caption:\n"

func mustCapture(t *testing.T, text string, o Options) *svg.Picture {
	t.Helper()
	p, err := Script(text, o)
	if err != nil {
		t.Fatal(err)
	}
	p.Translate(texts.Plain)
	return p
}

func TestFileSizes(t *testing.T) {
	const maxBytes, maxPacked = 60_000, 6500
	for _, view := range []string{"topic", "brokers"} {
		p := mustCapture(t, shop, Options{Scene: view})
		var packed bytes.Buffer
		z := gzip.NewWriter(&packed)
		io.WriteString(z, p.File())
		z.Close()
		if p.LengthMs() != UsualMs || len(p.File()) > maxBytes || packed.Len() > maxPacked {
			t.Errorf("%s: %d ms have %d bytes, and %d with gzip; want 20 s in at most %d and %d", view, p.LengthMs(), len(p.File()), packed.Len(), maxBytes, maxPacked)
		}
	}
}

func TestStory(t *testing.T) {
	p := mustCapture(t, story, Options{})
	want := []string{"Both read.", "Lynx has closed.", "Lynx closed. Heron took partition 2"}
	if len(p.Steps) != len(want) {
		t.Fatalf("the picture has %d steps, want %d", len(p.Steps), len(want))
	}
	for i, at := range p.Steps {
		if got := p.Stills[at].Sentence; !strings.HasPrefix(got, want[i]) {
			t.Errorf("step %d says %q, want %q", i+1, got, want[i])
		}
	}
	for i := 1; i < len(p.Stills); i++ {
		still, before := &p.Stills[i], &p.Stills[i-1]
		if still.Sentence != "" && still.Sentence == before.Sentence && !reflect.DeepEqual(still.Stage, before.Stage) {
			t.Errorf("the picture moves below the caption %q", still.Sentence)
		}
	}
	if alt := p.Alt(); !strings.HasPrefix(alt, "Both read. Lynx has closed. ") || !strings.Contains(alt, "Heron took") {
		t.Errorf("the text alternative is %q, want all captions", alt)
	}
}

func TestAuthorsRecordIsNotTheReaders(t *testing.T) {
	for _, lines := range []string{"send orders tea", "# caption: Tea.\nsend orders tea\nadvance 1s"} {
		r, _ := room.New(room.Config{Seed: 1, Script: shop + lines})
		for range 12 {
			r.CatchUp(svg.TickMs)
			if f := r.Picture(cells, ""); len(f.Answers) > 0 {
				t.Fatalf("after %q the frame explains the record %v as the reader's own", lines, f.Answers)
			}
		}
		r.Script(0, "send orders pie\nplay")
		if r.CatchUp(1000); len(r.Picture(cells, "").Answers) != 1 {
			t.Errorf("after %q the frame does not explain the reader's own record", lines)
		}
	}
}

func TestLastPartOfARun(t *testing.T) {
	run := shop + "consumer leave Lynx\nadvance 6s\n" + script.PausedMark
	moving, still := mustCapture(t, run, Options{LastMs: 7000, Height: 400}), mustCapture(t, run, Options{Height: 400})
	if last := moving.Stills[len(moving.Stills)-1]; moving.LengthMs() != 7000 || len(still.Stills) != 1 || last.Stage.Summary != still.Stills[0].Stage.Summary {
		t.Errorf("the last part lasts %d ms and ends with %q; want 7000 ms and the one still of the paused run, %q", moving.LengthMs(), last.Stage.Summary, still.Stills[0].Stage.Summary)
	}
	if reflect.DeepEqual(moving.Stills[0], moving.Stills[len(moving.Stills)-1]) {
		t.Error("the last part does not move")
	}
}

func TestReplay(t *testing.T) {
	r, _ := room.New(room.Config{Seed: 1, Script: story + "fork forget"})
	shared, err := r.Ask("share 2 billing")
	if err != nil {
		t.Fatal(err)
	}
	if file := mustCapture(t, shared, Options{}).File(); !strings.Contains(file, "LeaveGroup") || !strings.Contains(file, "SyncGroup") {
		t.Error("the picture of a replay does not name its requests")
	}
	steps := mustCapture(t, shared, Options{IsWhole: true}).StepFiles()
	if len(steps) < 5 {
		t.Fatalf("the replay has %d stills, want one for each of its steps", len(steps))
	}
	for i, s := range steps {
		if !strings.Contains(s.Stage, "LeaveGroup") || !strings.Contains(s.Stage, "SyncGroup") {
			t.Errorf("still %d lacks the first or the last request", i+1)
		}
		if strings.Contains(s.File, "saved rebalance") || i > 0 && s.Sentence == steps[i-1].Sentence {
			t.Errorf("still %d says %q and %q, want the sentence of its own step", i+1, s.Sentence, s.Detail)
		}
	}
}

func TestErrorsSayWhatToDo(t *testing.T) {
	for text, want := range map[string]string{
		shop + "# caption:\nconsumer crash Nobody": "line 7 of the script",
		shop + "# start\nspeed 1\nadvance 3m":      "a higher speed",
		"topic create orders partitions=8\nproducer add shop topic=orders rate=300/s\n# start\nspeed 1\nadvance 100s": "fewer records a second",
	} {
		p, err := Script(text, Options{Width: 1200, Height: 400})
		if err == nil {
			_, err = File(p)
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v for\n%s\nwant %q", err, text, want)
		}
	}
}

// TestNamesCannotAddElements puts markup and control characters into each text that a user chooses.
func TestNamesCannotAddElements(t *testing.T) {
	p := mustCapture(t, "# title: </title><script>&\ntopic create orders\nproducer add shop topic=orders rate=0\n"+
		"# caption: \"><script>\xff\x0b\nproducer send shop tea key=\"<script>\"\nadvance 1s", Options{Scene: "topic"})
	for _, text := range []string{p.File(), p.Inline("x", false)} {
		for decoder := xml.NewDecoder(strings.NewReader(text)); ; {
			token, err := decoder.Token()
			if err == io.EOF {
				break
			}
			if start, _ := token.(xml.StartElement); err != nil || start.Name.Local == "script" {
				t.Fatalf("got the element %q and the error %v, want XML without a script", start.Name.Local, err)
			}
		}
	}
}

func TestNeedsConsole(t *testing.T) {
	for text, want := range map[string]bool{
		story + `goal "One; two" group billing members=1` + "\n# button: \"Tea & pie\" send orders tea": false,
		"kafka-topics --list": true, "# button: \"List\" kafka-topics --list": true, "show topics | head": true,
		"consumer add c1 group=g topics=ord.*": true, "terminal 1 kafka-topics --list": true,
	} {
		if got := script.NeedsConsole(text); got != want {
			t.Errorf("NeedsConsole(%q) = %v, want %v", text, got, want)
		}
	}
}
