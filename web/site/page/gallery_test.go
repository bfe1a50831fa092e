package page

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web/site/i18n"
)

var rewritePicture = flag.Bool("rewrite", false, "write the README's picture")

func TestPictures(t *testing.T) {
	for _, p := range Pictures() {
		for _, narrow := range []bool{false, true} {
			if d, err := p.Draw(narrow); err != nil || !strings.Contains(d.File, `class="moving"`) || len(d.Alt) < 20 {
				t.Errorf("%s has the error %v and the text %q, want a moving picture with a text", p.URL(narrow), err, d.Alt)
			}
		}
	}
}

// TestGalleryCaptions runs the gallery's files with their expect lines, which must follow each caption.
func TestGalleryCaptions(t *testing.T) {
	files, _ := filepath.Glob(galleryFolder + "/*")
	if len(files) != 24 {
		t.Errorf("the gallery has %d figures, want 24", len(files))
	}
	for _, file := range files {
		text, _ := os.ReadFile(file)
		lines, korean := translatedLines(i18n.English, string(text)), translatedLines(i18n.Korean, string(text))
		if n := len(script.StepsOf(lines)); n < 2 || n > 5 {
			t.Errorf("%s has %d steps, want 2 to 5", file, n)
		}
		r := script.NewStandalone(1, console.New(), sim.Limits{})
		for i, line := range lines {
			if _, err := r.Run(line); err != nil {
				t.Errorf("%s: %s: %v", file, line, err)
			}
			if _, ok := script.Caption(line); ok && !strings.HasPrefix(append(lines, "")[i+1], "expect ") {
				t.Errorf("%s: no expect line proves %s", file, line)
			}
			if strings.HasPrefix(line, "# ") && line == korean[i] {
				t.Errorf("%s: a line \"# ko:\" must follow %s", file, line)
			}
		}
	}
}

func TestReadmePicture(t *testing.T) {
	const file = "../../../static/rebalance.svg"
	for _, p := range picturesOf(i18n.English, false) {
		if p.Name != RebalanceFigure {
			continue
		}
		d, _ := p.Draw(false)
		if *rewritePicture {
			os.WriteFile(file, []byte(d.File), 0o644)
		}
		if have, _ := os.ReadFile(file); string(have) != d.File {
			t.Error("the README's picture is out of date. Run: go test ./web/site/page -run Readme -rewrite")
		}
		return
	}
	t.Error("the gallery has no rebalance")
}
