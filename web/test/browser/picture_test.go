package browser

import (
	"bytes"
	"fmt"
	"image/gif"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"strings"
	"testing"
	"time"

	"partita/engine/room/capture"
	"partita/web"
	"partita/web/site/page"
)

// savedPicture waits for the dialog that saves a picture, and returns one of its files.
func (b *tab) savedPicture(kind string) []byte {
	b.t.Helper()
	b.until("the picture is painted", `document.querySelector(".save-picture[open] img")`)
	return b.savedFile(".save-picture [data-do="+kind+"]", "")
}

const shortStory = "# title: Tea\n# view: topic\ntopic create orders\nproducer add shop topic=orders rate=1/s keys=tea\n# caption: The shop sends tea.\nadvance 3s"

// TestExtraDeskPublishes saves a figure at the desk of a static site, as SVG, GIF and HTML file.
func TestExtraDeskPublishes(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(laptop).open("/embed/#script=" + url.PathEscape(shortStory))
	b.untilReviewed("The shop sends tea")
	b.click("partita-take button", "Save as a picture")
	want, _ := page.DrawScript("en", shortStory+"\n", capture.Options{}, false)
	if file := b.savedPicture("svg"); string(file) != want.File {
		t.Errorf("the desk saves\n%.400s\nwant the file of partita export --svg:\n%.400s", file, want.File)
	}
	b.until("the code has the text alternative", `document.querySelector(".save-picture textarea").value === `+quote("!["+want.Alt+"](tea.svg)"))
	b.audit("the dialog that saves a picture")
	moving, err := gif.DecodeAll(bytes.NewReader(b.savedPicture("gif")))
	if err != nil || len(moving.Image) < 3 || bytes.Equal(moving.Image[0].Pix, moving.Image[len(moving.Image)-1].Pix) || len(moving.Image[0].Palette) < 16 {
		t.Fatalf("the GIF does not move, or is blank (error: %v)", err)
	}
	b.click(".save-picture header button", "")
	b.click(".formats button", "File")
	file := b.savedFile(".deeds button", "Download")
	b.close()
	one := openForeignPage(t, string(file), "")
	one.until("the file plays without another file", `partitaTest.find(".news", "The shop sends tea.") && !document.querySelector("img") && partitaTest.find(".record", "tea")`)
}

// figureSite returns a plain file server with the folder for figures at /partita, and a page at /. It calls before with
// the name of each requested file.
func figureSite(t testing.TB, isFull bool, html string, before func(name string)) *httptest.Server {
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
			io.WriteString(w, foreignPage+html+`<script src="partita/embed.js" defer></script>`)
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
	b.until("the first picture is there", `document.querySelector("img").naturalWidth === 392`)
	b.fits()
	b.audit("the gallery")
	var broken []string
	if b.eval(&broken, brokenLinks); len(broken) > 0 {
		t.Errorf("the gallery has the broken links %q", broken)
	}
	b.click("#at-least-once a", "Change it")
	b.untilReviewed("# caption: Heron has crashed")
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
	b := visit(t, &server{url: site.URL}).on(laptop).open("/")
	b.until("the story ends without an error, and the figure has no link",
		inFrame(0, ".news", "Heron has come.")+` && !partitaTest.inFrame(0).querySelector("a")`)
}
