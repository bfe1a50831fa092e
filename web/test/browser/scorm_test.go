//go:build hosts

package browser

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"os"
	"path/filepath"
	"testing"

	"partita/engine/course/lesson"
	"partita/engine/sim"
	"partita/web"
	"partita/web/site/i18n"
)

// platform is an HTML page that simulates a learning platform, with the SCORM 1.2 API of the scorm-again library.
// Like a real platform, it saves the learner's data when a session ends.
const platform = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A learning platform</title><link rel="icon" href="data:,">
<script src="node_modules/scorm-again/dist/scorm12.min.js"></script>
<script>
let saved = null;
const visit = () => {
	globalThis.API = new Scorm12API({ autocommit: false });
	if (saved) API.loadFromJSON(saved);
	API.on("LMSFinish", () => saved = API.renderCMIToJSONObject());
};
const core = () => API.renderCMIToJSONObject().cmi.core;
visit();
</script>
<iframe width="900" height="500"></iframe>`

// singleFigure returns a single-file figure for the script, with a title that needs XML escaping.
func singleFigure(t *testing.T, script string) *web.Single {
	t.Helper()
	one, err := web.SingleFigure(i18n.English, script, sim.Limits{})
	if err != nil {
		t.Fatal(err)
	}
	one.Title = "Who reads <what> & why"
	return one
}

// unpackScorm builds a SCORM package, extracts it into dir and returns the start page that its manifest names.
func unpackScorm(t *testing.T, dir string, one *web.Single) string {
	t.Helper()
	packed, err := one.Scorm()
	if err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err == nil {
		err = os.CopyFS(dir, archive)
	}
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(filepath.Join(dir, "imsmanifest.xml"))
	if err != nil {
		t.Fatal(err)
	}
	var manifest struct {
		XMLName       xml.Name `xml:"http://www.imsproject.org/xsd/imscp_rootv1p1p2 manifest"`
		Schema        string   `xml:"metadata>schema"`
		Version       string   `xml:"metadata>schemaversion"`
		Organizations struct {
			Default string `xml:"default,attr"`
			List    []struct {
				ID    string `xml:"identifier,attr"`
				Title string `xml:"title"`
				Item  struct {
					Of string `xml:"identifierref,attr"`
				} `xml:"item"`
			} `xml:"organization"`
		} `xml:"organizations"`
		Resources []struct {
			ID   string `xml:"identifier,attr"`
			Kind string `xml:"http://www.adlnet.org/xsd/adlcp_rootv1p2 scormtype,attr"`
			Page string `xml:"href,attr"`
		} `xml:"resources>resource"`
	}
	if err := xml.Unmarshal(text, &manifest); err != nil {
		t.Fatal(err)
	}
	course := manifest.Organizations.List[0]
	if manifest.Schema != "ADL SCORM" || manifest.Version != "1.2" || course.ID != manifest.Organizations.Default || course.Title != one.Title {
		t.Errorf("got manifest %+v, want ADL SCORM 1.2 with a default organization that has the package's title", manifest)
	}
	for _, r := range manifest.Resources {
		if r.ID == course.Item.Of && r.Kind == "sco" {
			return r.Page
		}
	}
	t.Fatalf("the manifest has no SCO resource for its item: %s", text)
	return ""
}

// learningPlatform opens a SCORM package twice, first in an iframe and then in its own window. It checks that
// goals reached in the first session still count in the second.
func learningPlatform(t *testing.T, dir string) {
	page := unpackScorm(t, filepath.Join(dir, "course"), singleFigure(t, sharingScript(3, 2)+threeShare+"\ngoal \"A fourth has nothing to do\" group billing members=4 state=Stable"))
	write(t, platform, dir, "platform.html")
	b := visit(t, serveFiles(t, dir)).on(screen{1000, 700}).open("/platform.html")

	b.eval(nil, `document.querySelector("iframe").src = "course/`+page+`"`)
	b.until("the lesson has begun", `core().lesson_status === "incomplete" && core().score.raw === "0"`)
	b.addConsumer("iframe")
	b.until("half of the goals is half of the score", `core().score.raw === "50" && core().score.max === "100"`)
	b.eval(nil, `document.querySelector("iframe").remove()`)
	b.until("the visit is over", `saved?.cmi.core.exit === "suspend" && /^\d+:\d\d:\d\d$/.test(saved.cmi.core.session_time)`)

	b.eval(nil, `visit()`)
	window := b.followNewTab("the lesson in a window", func() { b.eval(nil, `void open("course/`+page+`", "", "width=900,height=600")`) })
	window.until("the first goal is still reached", `partitaTest.find("partita-goals .met", "Three consumers") && partitaTest.find("partita-goals li:not(.met)", "A fourth")`)
	for _, members := range []string{"3", "4"} {
		window.click(".row button", "Add a consumer")
		window.until("there are "+members, `partitaTest.find(".member", "c`+members+`")`)
	}
	window.until("all goals are reached", `partitaTest.find("partita-goals .met", "A fourth")`)
	b.until("the platform lets the learner pass", `core().lesson_status === "passed" && core().score.raw === "100"`)
	window.close()
	b.until("the second visit is over", `saved.cmi.core.lesson_status === "passed"`)

	seen := unpackScorm(t, filepath.Join(dir, "seen"), singleFigure(t, sharingScript(3, 2)))
	b.eval(nil, `(() => { saved = null; visit(); document.body.append(Object.assign(document.createElement("iframe"), { width: 900, height: 500, src: "seen/`+seen+`" })) })()`)
	b.until("a lesson without goals is complete once it is seen", `core().lesson_status === "completed" && core().score.raw === ""`)
}

// openOnPlatform opens a built-in lesson as a SCORM package. It returns the platform's tab and the lesson's window.
func openOnPlatform(t *testing.T, dir, name string) (b, window *tab) {
	text, err := lesson.Read(lesson.Built(), name, "")
	if err != nil {
		t.Fatal(err)
	}
	one, err := web.SingleLesson(i18n.English, text)
	if err != nil {
		t.Fatal(err)
	}
	taught := unpackScorm(t, filepath.Join(dir, name), one)
	write(t, platform, dir, "course.html")
	b = visit(t, serveFiles(t, dir)).on(screen{1000, 700}).open("/course.html")
	window = b.followNewTab("a lesson", func() { b.eval(nil, `void open("`+name+`/`+taught+`", "", "width=1000,height=700")`) })
	window.untilLessonPart("the question")
	b.until("nothing is reached yet", `core().lesson_status === "incomplete" && core().score.raw === "0"`)
	return b, window
}

// lessonOnPlatform checks that the platform gets the status "passed" when a choice or a free task is solved.
func lessonOnPlatform(t *testing.T, dir string) {
	b, window := openOnPlatform(t, dir, "which-partition")
	window.click("partita-lesson .bets button", "")
	window.pressNextUntil("the answer is shown", answerIsShown)
	window.click(redButton, "Your turn")
	window.click(".ways button", "Use the customer")
	b.until("the right way passes", `core().lesson_status === "passed" && core().score.raw === "100"`)
	window.close()

	b, window = openOnPlatform(t, dir, "more-partitions")
	window.click("partita-lesson .bets button", "")
	window.untilLessonPart("the task")
	window.play("topic create new-orders partitions=6")
	window.until("one goal is reached", `document.querySelectorAll("partita-lesson .goals .met").length === 1`)
	b.until("half of the goals is half of the score", `core().score.raw === "50"`)
	window.line("producer add app topic=new-orders rate=1/s keys=oat")
	b.until("who has solved it has passed", `core().lesson_status === "passed" && core().score.raw === "100"`)
}
