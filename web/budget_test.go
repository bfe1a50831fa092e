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

// shellBytesMost is what the first page may cost without its engine, in bytes as a browser
// receives them: brotli, and gzip for the page itself, which is made anew for each visit
// (1 kB is 1000 bytes). The engine has its budgets in cmd/bundle.
const shellBytesMost = 60_000

// lessonBytesMost is the same for a lesson of middling length, which loads about as much as the
// playground; none may have more than that one's budget.
const lessonBytesMost = 60_000

// The same for embed.js, and for the page in a figure's frame.
const (
	elementBytesMost = 12_000
	figureBytesMost  = 60_000
)

// TestShellBudget measures the site that is built in: a page's HTML with every script, style and
// picture that it names or imports. A lesson has its text and its goals besides.
func TestShellBudget(t *testing.T) {
	t.Run("playground", func(t *testing.T) { pageWithin(t, "/", shellBytesMost, "style.css", "playground.js", "worker.js") })
	t.Run("lesson", func(t *testing.T) {
		parts := pageWithin(t, "/learn/next-offset", lessonBytesMost, "style.css", "lesson.js", "lesson.css")
		h := serve(t).Handler()
		_, shelf := request(t, h, "GET", "/learn")
		lessons := regexp.MustCompile(`href="(/learn/[^"]+)"`).FindAllStringSubmatch(shelf, -1)
		if len(lessons) == 0 {
			t.Error("there is no lesson")
		}
		for _, match := range lessons {
			if _, html := request(t, h, "GET", match[1], "Accept-Encoding", "gzip"); len(html)+parts > shellBytesMost {
				t.Errorf("%s has %d bytes compressed, more than %d", match[1], len(html)+parts, shellBytesMost)
			}
		}
	})
}

// pageWithin weighs a page, and gives what its parts weigh without its HTML.
func pageWithin(t *testing.T, path string, most int, needs ...string) (parts int) {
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
		t.Fatalf("status %d", response.StatusCode)
	}
	_, sent := request(t, h, "GET", path, "Accept-Encoding", "gzip, deflate, br, zstd")
	var wanted []string
	for _, match := range regexp.MustCompile(static.Prefix+`([^"'\s)]+)`).FindAllStringSubmatch(html, -1) {
		name, ok := logical[match[1]]
		if !ok {
			t.Errorf("the page names %s, which was not built", match[0])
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
		if strings.HasSuffix(name, ".wasm") {
			continue
		}
		bytes := statictest.PackedSize(t, names[name].Name)
		t.Logf("%8d %s", bytes, name)
		parts += bytes
	}
	for _, part := range needs {
		if !slices.Contains(all, part) {
			t.Errorf("%s is not among what the page needs: the sum is too small", part)
		}
	}
	shell := len(sent) + parts
	t.Logf("%8d of %d: page shell", shell, most)
	if shell > most {
		t.Errorf("the page shell has %d bytes compressed, more than %d", shell, most)
	}
	return parts
}

// TestEmbedBudget weighs what a page of others loads for its figures, and what each of them
// loads besides the engine, which the browser keeps.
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
	t.Logf("%8d of %d: embed.js", element, elementBytesMost)
	t.Logf("%8d of %d: a figure", figure, figureBytesMost)
	if element == 0 || element > elementBytesMost || figure > figureBytesMost {
		t.Error("too much")
	}
}

// TestPagesAreCompressed: what arrives unpacks to the page, for those who take it only.
func TestPagesAreCompressed(t *testing.T) {
	h := serve(t).Handler()
	_, plain := request(t, h, "GET", "/about")
	response, sent := request(t, h, "GET", "/about", "Accept-Encoding", "br, gzip")
	if response.Header.Get("Content-Encoding") != "gzip" || response.Header.Get("Vary") != "Accept-Encoding, Accept-Language, Cookie" {
		t.Fatalf("headers %v", response.Header)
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
		t.Error("a browser that refuses gzip got it")
	}
}
