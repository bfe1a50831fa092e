package web

import (
	"bytes"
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

	"partita/engine/lesson"
	"partita/engine/room"
	"partita/static"
	"partita/web/host"
	"partita/web/lang"
	"partita/web/page"
)

// scriptBytesMost is the longest script that a link unpacks to, as in web/ui/run/share.ts.
const scriptBytesMost = 1_000_000

var errLink = errors.New("this is no link to a run, or a part of it is missing: copy it again with Share")

// Single is what one file shows: a figure, or a lesson. The file loads nothing, so it works
// offline, from a disk and in a strict sandbox.
type Single struct {
	Title  string
	lang   lang.Lang
	begins string           // the script of its world
	lesson *page.LessonView // nil: it is a figure
}

// SingleFigure is a figure that plays a script. One that does not run is an error.
func SingleFigure(l lang.Lang, script string) (*Single, error) {
	if _, err := room.New(room.Config{Code: "playground", Seed: host.OpeningSeed, Script: script}); err != nil {
		return nil, errors.New(l.Tell(err.Error()))
	}
	return &Single{Title: l.Text("Partita: a Kafka you can watch"), lang: l, begins: script}, nil
}

// SingleLesson is a lesson without those beside it. One whose start does not run is an error.
func SingleLesson(l lang.Lang, one *lesson.Lesson) (*Single, error) {
	v, err := page.Lesson(l, &lesson.Course{Parts: []lesson.Part{{Lessons: []*lesson.Lesson{one}}}}, one.Name, afterStart)
	if err != nil {
		return nil, errors.New(l.Tell(err.Error()))
	}
	v.Steps = nil
	return &Single{Title: one.Question, lang: l, begins: v.Start(), lesson: v}, nil
}

// HTML is the file.
func (s *Single) HTML() ([]byte, error) { return s.html() }

// html also puts built scripts before the one that brings the page to life.
func (s *Single) html(beside ...string) ([]byte, error) {
	engine, err := carried()
	if err != nil {
		return nil, err
	}
	view := page.SingleView{Lang: s.lang, Title: s.Title, Script: s.begins, Lesson: s.lesson, Scripts: []string{string(engine)}}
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
	var file bytes.Buffer
	nowhere := page.With(context.Background(), func(string) string { return "" }) // there is no other page
	err = page.SinglePage(view).Render(nowhere, &file)
	return file.Bytes(), err
}

// ScriptOf reads the script out of a link to a run, which carries it behind its #.
func ScriptOf(link string) (string, error) {
	_, fragment, _ := strings.Cut(link, "#")
	name, text, ok := strings.Cut(fragment, "=")
	switch {
	case ok && (name == "script" || strings.HasPrefix(name, "script.")):
		script, err := url.PathUnescape(text)
		if _, sum, summed := strings.Cut(name, "."); err != nil || summed && !strings.HasPrefix(sum, lastOf(sumOf(script), 4)) {
			return "", errLink
		}
		return script, nil
	case ok && name == "run":
		letters, sum, summed := strings.Cut(text, "~")
		packed, err := base64.RawURLEncoding.DecodeString(letters)
		if err != nil {
			return "", errLink
		}
		script, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), scriptBytesMost))
		if err != nil || summed && sum != sumOf(string(script)) {
			return "", errLink
		}
		return string(script), nil
	}
	return "", fmt.Errorf("%q: %w", link, errLink)
}

// sumOf tells whether a link is as it was made.
func sumOf(script string) string {
	h := fnv.New32a()
	h.Write([]byte(script))
	return strconv.FormatUint(uint64(h.Sum32()), 36)
}

// lastOf is the end of a sum, filled up in front.
func lastOf(sum string, n int) string {
	sum = strings.Repeat("0", max(0, n-len(sum))) + sum
	return sum[len(sum)-n:]
}
