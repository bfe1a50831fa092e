//go:build js && wasm

package main

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/svg"
	"partita/engine/room"
	"partita/engine/room/capture"
	"partita/engine/room/full"
	"partita/engine/sim"
	"partita/wasm/port"
)

// A page makes a picture in two calls, because only the page can translate. web/ui/picture/paint.ts is the other side.
// Lists, rows and fields end with ASCII's group, record and unit separators.
const listEnd, rowEnd, fieldEnd = "\x1d", "\x1e", "\x1f"

var (
	picture *svg.Picture
	phrases []string // the phrases of the picture, each once
)

// record captures what the n bytes in the input buffer describe. That is "script", the width or "whole", the scene,
// the ms for Options.LastMs and a script, or "stage" and the fields that readStage reads. The output is an error, or an empty row
// and the phrases to translate. record returns its length, or -1000 on failure.
//
//go:wasmexport record
func record(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	var err error
	if kind, rest, _ := strings.Cut(string(port.In(n)), fieldEnd); kind == "stage" {
		picture = readStage(rest)
	} else {
		f := strings.SplitN(rest, fieldEnd, 4)
		picture, err = capture.Script(f[3], capture.Options{Features: full.Features(), Limits: sim.Limits{Memory: room.LinkMemory},
			Width: whole(f[0]), IsWhole: f[0] == "whole", Scene: f[1], LastMs: int(whole(f[2]))})
	}
	if err != nil {
		return port.Put([]byte(texts.ErrorPhrase(err)))
	}
	phrases = []string{""}
	seen := map[string]bool{"": true}
	picture.Translate(func(phrase string) string {
		if !seen[phrase] {
			seen[phrase], phrases = true, append(phrases, phrase)
		}
		return phrase
	})
	return port.Put([]byte(strings.Join(phrases, rowEnd) + rowEnd))
}

// paint writes the recorded picture. The input has the translations of record's rows. The output is an error, or
// four lists: the single files and facts, the frames, the pages, and the steps.
//
//go:wasmexport paint
func paint(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	translated := map[string]string{}
	for i, text := range strings.Split(string(port.In(n)), rowEnd)[:len(phrases)] {
		translated[phrases[i]] = text
	}
	picture.Translate(func(phrase string) string { return translated[phrase] })
	file, err := capture.File(picture)
	if err != nil {
		return port.Put([]byte(texts.ErrorPhrase(err)))
	}
	pages, isLandscape := picture.Pages()
	var steps []string
	for _, s := range picture.StepFiles() {
		steps = append(steps, strings.Join([]string{s.Sentence, s.Detail, s.Alt, s.File, s.Stage}, fieldEnd))
	}
	var lists []string
	for _, rows := range [][]string{{"", picture.Alt(), file, picture.Sheet(), strconv.FormatBool(isLandscape)}, picture.Frames(), pages, steps} {
		lists = append(lists, strings.Join(rows, rowEnd))
	}
	return port.Put([]byte(strings.Join(lists, listEnd)))
}

// readStage reads the stage that a page shows. The first row has its texts and its size. Each other row is a shape.
func readStage(text string) *svg.Picture {
	rows := strings.Split(text, rowEnd)
	head := strings.Split(rows[0], fieldEnd)
	s := frame.Stage{View: head[2], Summary: head[3], Width: whole(head[4]), Height: whole(head[5])}
	for _, row := range rows[1:] {
		f := strings.Split(row, fieldEnd)
		offset, _ := strconv.ParseInt(f[3], 10, 64)
		shape := frame.Shape{ID: f[0], Layer: f[1], Text: f[2], Offset: offset, Form: frame.Form(whole(f[4])), Look: frame.Look(whole(f[5])),
			Color: uint8(whole(f[6])), Under: uint8(whole(f[7])), X: whole(f[8]), Y: whole(f[9]), W: whole(f[10]), H: whole(f[11]), Shift: whole(f[12]), Size: whole(f[13]), Key: f[14]}
		s.Shapes = append(s.Shapes, shape)
	}
	p := &svg.Picture{}
	p.Add(&s, head[0], head[1])
	return p
}

func whole(text string) int32 {
	n, _ := strconv.ParseInt(text, 10, 32)
	return int32(n)
}
