package browser

import (
	"archive/zip"
	"bytes"
	"fmt"
	"html"
	"image/gif"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"strings"
	"testing"
	"time"

	"partita/engine/explain/stage"
	"partita/engine/room/capture"
	"partita/web"
	"partita/web/site/page"
)

// saveFor chooses a destination, in the open dialog or in the bar.
func (b *tab) saveFor(destination string) {
	b.t.Helper()
	b.click(":is(.save-picture[open], body:not(:has(.save-picture[open])) partita-take) [data-for="+destination+"]", "")
}

// savedPicture returns the file of the open dialog whose name has the given ending.
func (b *tab) savedPicture(ending string) []byte {
	b.t.Helper()
	return b.savedFile(".save-picture [data-file='"+ending+"']", "")
}

// savedZip returns the files in such a file, by their names.
func (b *tab) savedZip(ending string) map[string]string {
	b.t.Helper()
	packed := b.savedPicture(ending)
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		b.t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range archive.File {
		content, _ := fs.ReadFile(archive, f.Name) // a folder has no content
		files[f.Name] = string(content)
	}
	return files
}

// shortStory has two steps. Heron, who comes in the second one, is blue.
const shortStory = `# title: Tea
# view: topic
topic create orders
send orders tea key=ann
# caption: The shop sends <tea> & cake.
consumer add Heron group=billing topics=orders auto.offset.reset=earliest
advance 5s
# caption: Heron bills it.`

// TestExtraDeskPublishes saves a figure at the desk of a static site, for each destination.
func TestExtraDeskPublishes(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(laptop).open("/embed/#script=" + url.PathEscape(shortStory))
	b.untilReviewed("The shop sends")
	b.saveFor("readme")
	b.audit("the dialog that saves a figure")
	b.check("the writers of files are not loaded yet", `!performance.getEntriesByType("resource").some((e) => e.name.includes("/office."))`)
	files := b.savedZip(".zip")
	for name, width := range map[string]int32{"tea.svg": 0, "tea-narrow.svg": stage.NarrowWidth} {
		if want, _ := page.DrawScript("en", shortStory, capture.Options{Width: width}, false); files[name] != want.File {
			t.Errorf("the desk saves %s as\n%.400s\nwant the file of partita export --svg:\n%.400s", name, files[name], want.File)
		}
	}
	b.check("the code names both files", `/srcset="tea-narrow.svg">\s*<img src="tea.svg" alt="Tea. The shop sends &lt;tea>/.test(document.querySelector(".save-picture textarea").value)`)

	b.saveFor("slides")
	if pngs := b.savedZip("-png.zip"); len(pngs) != 2 || !strings.HasPrefix(pngs["tea-2.png"], "\x89PNG") || pngs["tea-1.png"] == pngs["tea-2.png"] {
		t.Errorf("got %d PNG files, want a different one for each of the two steps", len(pngs))
	}
	moving, err := gif.DecodeAll(bytes.NewReader(b.savedPicture(".gif")))
	if err != nil || len(moving.Image) < 3 || bytes.Equal(moving.Image[0].Pix, moving.Image[len(moving.Image)-1].Pix) || len(moving.Image[0].Palette) < 16 {
		t.Fatalf("the GIF does not move, or is blank (error: %v)", err)
	}

	b.saveFor("paper")
	if sheet := string(b.savedPicture("-sheet.svg")); !strings.Contains(sheet, ">2. Heron bills it.<") {
		t.Errorf("the sheet lacks its second step: %.400s", sheet)
	}
	b.do(emulateMedia("print"))
	b.until("only the sheet is printed", `partitaTest.find(".printed img") && !partitaTest.find("dialog") && !partitaTest.find("partita-desk")`)
	b.do(emulateMedia(""))

	b.saveFor("course")
	b.check("the page prints itself again", `!document.querySelector(".printed")`)
	scorm := b.savedZip("-scorm.zip")
	if !strings.Contains(scorm["imsmanifest.xml"], "<title>Tea</title>") || !strings.Contains(scorm["index.html"], "LMSInitialize") {
		t.Errorf("the package lacks its title, or does not talk to the platform. Its manifest is:\n%s", scorm["imsmanifest.xml"])
	}
	file := b.savedPicture(".html")
	b.close()
	one := openForeignPage(t, string(file), "")
	one.until("the file plays without another file", `partitaTest.find(".news", "The shop sends") && !document.querySelector(".first-picture") && partitaTest.find(".record", "tea")`)
	one.do(emulateMedia("print"))
	one.until("it prints both stills", printsStory("document")+` && !partitaTest.find("partita-figure")`)
}

// printsStory returns an expression that is true if the stills of shortStory are shown below a root. Only the second
// one has Heron's blue.
func printsStory(root string) string {
	return `[...` + root + `.querySelectorAll(".sheet img")].filter((img) => img.offsetHeight > 50).map((img) =>
		img.parentElement.textContent + decodeURIComponent(img.src).includes("fill: rgb(127, 179, 213)")).join("|") ===
		"1. The shop sends <tea> & cake.false|2. Heron bills it.true"`
}

// TestExtraStepsOnPaper prints a dark page whose only figure the reader has never seen.
func TestExtraStepsOnPaper(t *testing.T) {
	t.Parallel()
	site := figureSite(t, false, `<style>body{background:#111;color:#eee}</style><p style="height: 20000px"></p><partita-embed><pre>`+
		html.EscapeString(shortStory)+`</pre></partita-embed>`, func(string) {})
	b := visit(t, &server{url: site.URL}).on(laptop).open("/")
	b.until("the figure has sent its stills", `told.includes("stills")`)
	b.do(emulateMedia("print"))
	b.until("they replace the figure", printsStory(`document.querySelector("partita-embed").shadowRoot`)+` && !partitaTest.find("iframe")`)
}

// figureSite returns a plain file server with the folder for figures at /partita, and a page at /. It calls before with
// the name of each requested file.
func figureSite(t testing.TB, isFull bool, body string, before func(name string)) *httptest.Server {
	t.Helper()
	files, err := web.FigureFolder(isFull)
	if err != nil {
		t.Fatal(err)
	}
	drawn, _ := page.DrawScript("en", sharingScript(3, 2), capture.Options{}, false)
	files["figure.svg"] = []byte(drawn.File)
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		before(path.Base(r.URL.Path))
		if file := files[strings.TrimPrefix(r.URL.Path, "/partita/")]; file != nil {
			http.ServeContent(w, r, r.URL.Path, time.Time{}, bytes.NewReader(file))
		} else if r.URL.Path == "/" {
			io.WriteString(w, foreignPage+body+`<script src="partita/embed.js" defer></script>`)
		} else {
			http.NotFound(w, r)
		}
	}))
	t.Cleanup(site.Close)
	return site
}

const withPicture = `<partita-embed buttons="consumer add"><img src="partita/figure.svg" alt="A cluster"><pre>%s</pre></partita-embed>`

// TestExtraFigureOnASlowLink holds the engine back. The picture must move meanwhile, and a click must be acknowledged. The
// run must then go on from the picture's moment, with that click.
func TestExtraFigureOnASlowLink(t *testing.T) {
	t.Parallel()
	arrives := make(chan struct{})
	site := figureSite(t, false, fmt.Sprintf(withPicture, sharingScript(3, 2)), func(name string) {
		if strings.HasSuffix(name, ".wasm.bin") {
			select {
			case <-arrives:
			case <-t.Context().Done():
			}
		}
	})
	b := visit(t, &server{url: site.URL}).on(laptop).withMotion().open("/")
	button := inFrame(0, ".row button", "Add a consumer")
	b.until("the figure has its button", button)
	b.eval(nil, button+".click()") // the figure stays busy until its engine arrives
	b.until("the click is acknowledged", inFrame(0, ".loading[role=status]", "Your click waits"))
	b.until("the picture is shown", `partitaTest.find("img")?.complete && (globalThis.shownAt = performance.now())`)
	b.until("the picture has moved for 4 s", `performance.now() - shownAt > 4000`)
	b.eval(nil, `addEventListener("partita-ready", (e) => e.target.state().then((s) => (globalThis.firstTime = s.time)))`)
	close(arrives)
	b.until("the figure has the third consumer", `document.querySelector("partita-embed").state().then((s) => s.groups[0].members.length === 3)`)
	b.until("the picture and the notice are gone", `!partitaTest.find("img") && !partitaTest.inFrame(0).querySelector(".loading") && !told.includes("error")`)
	b.until("the run began 3 s after the script's end", `firstTime >= 15_000`)
	b.clickInFrame(0, ".again", "")
	b.check("it has started again", `document.querySelector("partita-embed").state().then((s) => s.groups[0].members.length === 2)`)
}

// TestExtraFullFolder checks that only a figure that needs the full engine loads it, and that readers can open real tabs.
func TestExtraFullFolder(t *testing.T) {
	t.Parallel()
	engines := make(chan string, 100)
	site := figureSite(t, true, `<partita-embed><pre>topic create orders</pre></partita-embed>`, func(name string) {
		if kind, _, _ := strings.Cut(name, "."); strings.HasSuffix(name, ".wasm.bin") {
			engines <- kind
		}
	})
	b := visit(t, &server{url: site.URL}).on(laptop).open("/")
	b.until("the figure runs", `told.includes("ready")`)
	if n := len(engines); n != 1 || <-engines != "figure" {
		t.Errorf("the page loaded %d engines, want only the engine for figures", n)
	}
	b.until("a tool works", `document.querySelector("partita-embed").run("kafka-topics --list").then((r) => r.text.includes("orders"))`)
	b.eval(nil, `void (document.body.innerHTML = "<partita-embed>kafka-topics --create --topic mine</partita-embed>")`)
	b.until("a script with a tool works", `document.querySelector("partita-embed").state().then((s) => s.topics[0].name === "mine")`)

	b.eval(nil, `void (document.body.innerHTML = "<partita-embed>room</partita-embed>")`)
	const opens = `document.querySelector("iframe").contentDocument.querySelector(".group-actions a[target]")`
	b.until("the room offers a tab", opens)
	var seat string
	b.eval(&seat, opens+`.pathname`)
	tab := b.visitor.open(seat)
	tab.untilText("You own")
	b.bringToFront()
	b.until("the tab has taken a partition", `/joined.* took/.test(document.querySelector("iframe").contentDocument.querySelector(".receipt").textContent)`)
	tab.close()
	b.bringToFront()
	b.until("the room tells who took over", `/closed.* took/.test(document.querySelector("iframe").contentDocument.querySelector(".receipt").textContent)`)
}

func TestExtraGallery(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(phone).open("/figures/")
	b.until("the first still is there", `partitaTest.find("ol img").naturalWidth > 0`)
	b.check("nothing moves, and no engine is loaded", `performance.getEntriesByType("resource").every((e) => !/figures\/[\w-]+(\.narrow)?\.svg|wasm/.test(e.name))`)
	b.fits()
	b.audit("the gallery")
	var broken []string
	if b.eval(&broken, brokenLinks); len(broken) > 0 {
		t.Errorf("the gallery has the broken links %q", broken)
	}
	b.click("ol a[href='#at-least-once']", "")
	b.until("the figure runs with its player", `document.querySelector("#at-least-once iframe")?.contentDocument?.querySelector("partita-player")`)
	b.fits()
	b.saveFor("slides")
	b.check("its steps are slides", `document.querySelectorAll(".slide").length > 1`)
	b.click(".save-picture header form button", "")
	b.click("#at-least-once a", "Change it")
	b.untilReviewed("# caption: ")
	b.check("the desk finds no mistake", `!partitaTest.find("partita-desk .error")`)
}

// TestExtraFigureFromAFolder checks a button for a consumer that comes later in the story, and that no link leads to a
// playground that the folder does not have.
func TestExtraFigureFromAFolder(t *testing.T) {
	t.Parallel()
	site := figureSite(t, false, `<partita-embed><pre>topic create orders partitions=1
# caption: Nobody reads.
advance 1s
consumer add Heron group=billing topics=orders
# caption: Heron has come.
# button: consumer crash Heron</pre></partita-embed>`, func(string) {})
	b := visit(t, &server{url: site.URL}).on(laptop).withMotion().open("/")
	b.until("the story ends without an error, and the figure has no link",
		inFrame(0, ".news", "Heron has come.")+` && !partitaTest.inFrame(0).querySelector("a")`)
}
