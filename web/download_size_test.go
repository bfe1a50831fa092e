package web

import (
	"compress/gzip"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/static"
	"partita/static/statictest"
)

// maxShellBytes is the download budget of the first page in bytes, without the engine. Static files are measured
// with brotli. The HTML is measured with gzip, because it is rendered for each visit. The engine's budgets are in
// cmd/bundle.
//
// The design goal is 55 kB, and its gate is 66 kB. The first page also contains the tour and its moving picture.
const maxShellBytes = 65_000

// maxLessonBytes is the download budget in bytes for a lesson of average length. Such a lesson loads about as
// much as the playground. Longer lessons must still stay within maxShellBytes.
const maxLessonBytes = 61_500

// Download budgets in bytes for embed.js, and for the page inside a figure's iframe.
const (
	maxElementBytes = 12_000
	maxFigureBytes  = 60_000
)

// TestShellBudget checks the download size of the home page and of the lessons. The size is the HTML plus every
// script, style sheet and image that the page references or imports.
func TestShellBudget(t *testing.T) {
	t.Run("home", func(t *testing.T) { checkPageBudget(t, "/", maxShellBytes, "style.css", "tour.js", "worker.js") })
	t.Run("lesson", func(t *testing.T) {
		parts := checkPageBudget(t, "/learn/next-offset", maxLessonBytes, "style.css", "lesson.js", "lesson.css")
		h := serve(t).Handler()
		_, shelf := request(t, h, "GET", "/learn")
		lessons := regexp.MustCompile(`href="(/learn/[^"]+)"`).FindAllStringSubmatch(shelf, -1)
		if len(lessons) == 0 {
			t.Error("/learn links to no lessons, want at least one")
		}
		for _, match := range lessons {
			if _, html := request(t, h, "GET", match[1], "Accept-Encoding", "gzip"); len(html)+parts > maxShellBytes {
				t.Errorf("%s is %d bytes compressed, over the budget of %d. Shorten the lesson, or raise maxShellBytes in web/download_size_test.go", match[1], len(html)+parts, maxShellBytes)
			}
		}
	})
}

// checkPageBudget fails the test if a page and its files exceed the given number of bytes. It returns the size of
// the files without the HTML.
func checkPageBudget(t *testing.T, path string, maximum int, needs ...string) (parts int) {
	site, err := static.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	names := site.Manifest()
	logical := map[string]string{}
	for name, file := range names {
		logical[file.Name] = name
	}
	h := serve(t).Handler()
	response, html := request(t, h, "GET", path)
	if response.StatusCode != 200 {
		t.Fatalf("GET of the page: got status %d, want 200", response.StatusCode)
	}
	_, sent := request(t, h, "GET", path, "Accept-Encoding", "gzip, deflate, br, zstd")
	var wanted []string
	for _, match := range regexp.MustCompile(static.Prefix+`([^"'\s)#]+)`).FindAllStringSubmatch(html, -1) {
		name, ok := logical[match[1]]
		if !ok {
			t.Errorf("the page references %s, which is not in the built site. Check the name, then run make build", match[0])
			continue
		}
		wanted = append(wanted, name)
	}
	all, err := names.Closure(wanted...)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%8d HTML (%d plain)", len(sent), len(html))
	for _, name := range all {
		if strings.HasSuffix(name, ".wasm") || name == "office.js" { // the page loads that script only to save a file
			continue
		}
		bytes := statictest.PackedSize(t, names[name].Name)
		t.Logf("%8d %s", bytes, name)
		parts += bytes
	}
	for _, part := range needs {
		if !slices.Contains(all, part) {
			t.Errorf("the page does not load %s, so the measured size is too small. If that is intended, update the file list in TestShellBudget", part)
		}
	}
	shell := len(sent) + parts
	t.Logf("%8d of %d: page shell", shell, maximum)
	if shell > maximum {
		t.Errorf("the page is %d bytes compressed, over the budget of %d. Make its scripts or styles smaller, or raise the budget in web/download_size_test.go", shell, maximum)
	}
	return parts
}

// TestEmbedBudget checks the download size of embed.js, which other sites load, and of each figure. The engine is
// not counted, because the browser caches it.
func TestEmbedBudget(t *testing.T) {
	site, err := static.Embedded()
	if err != nil {
		t.Fatal(err)
	}
	names := site.Manifest()
	element := statictest.PackedSize(t, names["embed.js"].Name)
	figure := 0
	for _, name := range []string{"figure-head.js", "figure.js", "worker.js", "style.css", "figure.css"} {
		figure += statictest.PackedSize(t, names[name].Name)
	}
	t.Logf("%8d of %d: embed.js", element, maxElementBytes)
	t.Logf("%8d of %d: a figure", figure, maxFigureBytes)
	if element == 0 || element > maxElementBytes || figure > maxFigureBytes {
		t.Error("embed.js is empty, or embed.js or a figure is over its budget (see the sizes above). Make the files smaller, or raise the budget in web/download_size_test.go")
	}
}

// TestPagesAreCompressed checks that a page is sent with gzip only if the client accepts gzip, and that it
// decompresses to the original page.
func TestPagesAreCompressed(t *testing.T) {
	h := serve(t).Handler()
	_, plain := request(t, h, "GET", "/about")
	response, sent := request(t, h, "GET", "/about", "Accept-Encoding", "br, gzip")
	if response.Header.Get("Content-Encoding") != "gzip" || response.Header.Get("Vary") != "Accept-Encoding, Accept-Language, Cookie" {
		t.Fatalf("got headers %v, want Content-Encoding gzip and Vary on Accept-Encoding, Accept-Language and Cookie", response.Header)
	}
	unpacker, err := gzip.NewReader(strings.NewReader(sent))
	if err != nil {
		t.Fatal(err)
	}
	unpacked, err := io.ReadAll(unpacker)
	if err != nil || string(unpacked) != plain {
		t.Errorf("unpacked %d bytes, error %v; want the %d bytes of the page", len(unpacked), err, len(plain))
	}
	if response, _ := request(t, h, "GET", "/about", "Accept-Encoding", "gzip;q=0"); response.Header.Get("Content-Encoding") != "" {
		t.Error("the response is compressed, although the request had gzip;q=0")
	}
}
