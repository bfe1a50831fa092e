//go:build office

package browser

import (
	"image/png"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSlidesInLibreOffice saves a figure as a PowerPoint file. LibreOffice turns it into a PDF, whose text and pixels
// show what an audience would see.
func TestSlidesInLibreOffice(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/embed#script=" + url.PathEscape(shortStory))
	b.untilReviewed("The shop sends")
	b.saveFor("slides")
	slide := b.savedZip(".pptx")["ppt/slides/slide2.xml"]
	if !strings.Contains(slide, `type="title"`) || !strings.Contains(slide, `descr="`) || !strings.Contains(slide, "orders") {
		t.Errorf("the second slide lacks a title, or a text that describes its picture:\n%s", slide)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "tea.pptx"), b.savedPicture(".pptx"), 0o666); err != nil {
		t.Fatal(err)
	}
	b.close()
	run := func(name string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), name, args...)
		cmd.Dir = dir
		text, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v. To install it, run: make install-office", name, err)
		}
		return string(text)
	}
	run("soffice", "-env:UserInstallation=file://"+filepath.ToSlash(dir)+"/profile", "--headless", "--convert-to", "pdf", "tea.pptx")
	run("pdftoppm", "-png", "-scale-to", "1280", "tea.pdf", "slide")
	text := strings.Join(strings.Fields(run("pdftotext", "-layout", "tea.pdf", "-")), " ")
	if want := "The shop sends <tea> & cake. Tea 1 Heron bills it. Tea 2"; text != want {
		t.Errorf("the slides have the text %q, want %q", text, want)
	}
	const tray, heron = 0xf4f0e5, 0x7fb3d5
	first, second := coloursOf(t, dir, "slide-1.png"), coloursOf(t, dir, "slide-2.png")
	if first(tray) < 20_000 || second(tray) < 20_000 {
		t.Errorf("the partition covers %d and %d pixels, want a large picture on both slides", first(tray), second(tray))
	}
	if first(heron) > 100 || second(heron) < 5000 {
		t.Errorf("Heron's blue covers %d and %d pixels, want it only on the second slide", first(heron), second(heron))
	}
}

// coloursOf reads a slide of 16:9. It returns a function that counts the pixels near a colour.
func coloursOf(t *testing.T, path ...string) func(rgb int) int {
	t.Helper()
	file, err := os.Open(filepath.Join(path...))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	image, err := png.Decode(file)
	if err != nil {
		t.Fatal(err)
	}
	size := image.Bounds().Size()
	if size.X != 1280 || size.Y < 719 || size.Y > 721 {
		t.Errorf("a slide has the size %v, want 16:9", size)
	}
	isNear := func(channel uint32, want int) bool {
		return max(int(channel>>8)-want&0xff, want&0xff-int(channel>>8)) <= 4
	}
	return func(rgb int) (n int) {
		for i := range size.X * size.Y {
			if r, g, b, _ := image.At(i%size.X, i/size.X).RGBA(); isNear(r, rgb>>16) && isNear(g, rgb>>8) && isNear(b, rgb) {
				n++
			}
		}
		return n
	}
}
