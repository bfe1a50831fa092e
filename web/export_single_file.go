package web

import (
	"bytes"
	"cmp"
	"compress/flate"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/course/lesson"
	"partita/engine/room/capture"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/static"
	"partita/web/live/host"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// maxScriptBytes is the maximum size of the decompressed script in a link. web/ui/run/share-link.ts has the same
// limit.
const maxScriptBytes = 1_000_000

var errLink = errors.New("the link is incomplete, or is not a link to a run. Copy it again with Share")

// Single is a figure or a lesson that is exported as one HTML file. The file loads no other resources, so it works
// offline, from a disk and in a strict sandbox.
type Single struct {
	Title       string
	lang        i18n.Lang
	startScript string           // script that sets up the world
	picture     string           // the URL of a figure's first picture
	lesson      *page.LessonView // nil for a figure
}

// SingleFigure returns a figure that plays a script. It returns an error if the script fails.
func SingleFigure(l i18n.Lang, text string, limits sim.Limits) (*Single, error) {
	if _, err := host.Play(text, limits); err != nil {
		return nil, errors.New(l.Translate(texts.ErrorPhrase(err)))
	}
	drawn, _ := page.DrawScript(l, text, capture.Options{Limits: limits}, false) // a figure works without its first picture
	return &Single{Title: cmp.Or(script.HeaderOf(text).Title, l.Text("Partita: a Kafka you can watch")), lang: l, startScript: text, picture: "data:image/svg+xml," + url.PathEscape(drawn.File)}, nil
}

// SingleLesson returns one lesson without links to other lessons. It returns an error if the lesson's start script
// fails.
func SingleLesson(l i18n.Lang, one *lesson.Lesson) (*Single, error) {
	v, err := page.Lesson(l, &lesson.Course{Parts: []lesson.Part{{Lessons: []*lesson.Lesson{one}}}}, one.Name, host.Play)
	if err != nil {
		if problems := one.Check(one.Name + ".md"); problems != nil { // They have the line numbers of the file.
			return nil, lesson.Problems(problems)
		}
		return nil, errors.New(l.Translate(err.Error()))
	}
	v.Steps, v.IsHomework = nil, true
	return &Single{Title: one.Question, lang: l, startScript: v.Start(), lesson: v}, nil
}

// HTML returns the content of the file.
func (s *Single) HTML() ([]byte, error) { return s.html() }

// html renders the file. The arguments name additional built scripts, which are inserted before the page's main
// script.
func (s *Single) html(beside ...string) ([]byte, error) {
	engine, err := engineScript(s.lesson != nil || script.NeedsConsole(s.startScript))()
	if err != nil {
		return nil, err
	}
	return s.render(string(engine), beside...)
}

// singleTemplate returns the file of a figure with placeholders. web/ui/editor/single-file.ts fills them in.
func singleTemplate(l i18n.Lang, beside ...string) ([]byte, error) {
	return (&Single{Title: "@TITLE@", lang: l, startScript: "@SCRIPT@", picture: "@PICTURE@"}).render("@ENGINE@", beside...)
}

func (s *Single) render(engine string, beside ...string) ([]byte, error) {
	view := page.SingleView{Lang: s.lang, Title: s.Title, Script: s.startScript, Picture: s.picture, Lesson: s.lesson, Scripts: []string{engine}}
	styleSheet, head, script := "figure.css", "figure-head.js", "figure.js"
	if s.lesson != nil {
		styleSheet, head, script = "lesson.css", "head.js", "lesson-single.js"
	}
	for _, name := range []string{"style.css", styleSheet} {
		text, err := static.Read(name)
		if err != nil {
			return nil, err
		}
		view.Styles += string(text)
	}
	for _, name := range slices.Concat([]string{head, s.lang.Script()}, beside, []string{script}) {
		if name == "" {
			continue
		}
		text, err := static.Read(name)
		if err != nil {
			return nil, err
		}
		view.Scripts = append(view.Scripts, string(text))
	}
	nowhere := page.WithAddresses(context.Background(), func(string) string { return "" }) // a single file has no other pages to link to
	return rendered(nowhere, page.SinglePage(view))
}

// ScriptFromLink returns the script from a link that shares a simulation. The script is encoded in the link's URL
// fragment.
func ScriptFromLink(link string) (string, error) {
	_, fragment, _ := strings.Cut(link, "#")
	name, text, ok := strings.Cut(fragment, "=")
	switch {
	case ok && (name == "script" || strings.HasPrefix(name, "script.")):
		script, err := url.PathUnescape(text)
		if _, sum, summed := strings.Cut(name, "."); err != nil || summed && !strings.HasPrefix(sum, lastDigits(scriptChecksum(script), 4)) {
			return "", errLink
		}
		return script, nil
	case ok && name == "run":
		letters, sum, summed := strings.Cut(text, "~")
		packed, err := base64.RawURLEncoding.DecodeString(letters)
		if err != nil {
			return "", errLink
		}
		script, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), maxScriptBytes+1))
		if err != nil || len(script) > maxScriptBytes || summed && sum != scriptChecksum(string(script)) {
			return "", errLink
		}
		return string(script), nil
	}
	return "", fmt.Errorf("%q: %w", link, errLink)
}

// scriptChecksum returns the checksum of a script, in base 36. It is used to detect damaged links.
func scriptChecksum(script string) string {
	h := fnv.New32a()
	h.Write([]byte(script))
	return strconv.FormatUint(uint64(h.Sum32()), 36)
}

// lastDigits returns the last n characters of sum, padded with leading zeros.
func lastDigits(sum string, n int) string {
	sum = strings.Repeat("0", max(0, n-len(sum))) + sum
	return sum[len(sum)-n:]
}
