package editor

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/picture"
)

// This file compares each caption with its picture.

// eachStill calls see with the picture of each step, as a saved file has it.
func eachStill(text string, see func(step int, f *frame.Frame)) error {
	r, err := room.New(room.Config{Features: full.Features(), Code: "playground", Seed: 1, Script: text, Limits: sim.Limits{Memory: room.LinkMemory}})
	if err != nil {
		return err
	}
	const cells = 24
	view := stage.View{Width: stage.UsualWidth, Scene: cmp.Or(script.HeaderOf(text).View, stage.SceneAuto), Height: 480}
	first := r.Picture(cells, "\n"+view.String())
	view.Height = stage.HeightFor(first.Stage.Liked)
	for i := range len(first.Story.Captions) {
		r.Script(0, "story go "+strconv.Itoa(i+1))
		see(i, r.Picture(cells, "\n"+view.String()))
	}
	return nil
}

// checkCaptions adds a warning for each caption that names something that its picture does not have.
func (r *review) checkCaptions(lines []string) {
	steps, names := script.StepsOf(lines), namesIn(lines)
	if len(steps) == 0 {
		return
	}
	// Another row reports a line that fails.
	_ = eachStill(strings.Join(lines, "\n"), func(i int, f *frame.Frame) {
		at := steps[i].CaptionAt
		thing, part := undrawn(steps[i].Caption, names, f)
		if thing == "" {
			return
		}
		line, headline := strconv.Itoa(at+1), texts.Say("The caption names {0}, but its picture does not show that.", texts.DoubleQuote(thing))
		r.add("warning", line, headline, texts.Say("A caption describes the result of the lines above it."))
		if part != "" {
			r.add("repair", line, texts.Say("Show it"), "picture show="+part+"\n"+lines[at], "", "", "")
		}
	})
}

// namesIn returns the words that a caption can only mean as names: those of the cast, of clients and of keys.
func namesIn(lines []string) []string {
	names := slices.Clone(script.FriendlyNames)
	for _, text := range lines {
		l, _ := script.Parse(text)
		c := command{l}
		if c.word(1) == "add" && c.word(0) != "group" {
			names = append(names, c.word(2))
		}
		names = append(names, strings.Split(c.take("key")+","+c.take("keys"), ",")...)
	}
	return lists.RemoveFunc(names, func(name string) bool { return len(name) < 2 })
}

// partWords has the words, in English and Korean, with which a caption names a part of the Topic view.
var partWords = [...][3]string{{"lag", "lag", "랙"}, {"heartbeats", "heartbeat", "하트비트"}, {"segments", "segment", "세그먼트"},
	{"hash", "hash", "해시"}, {"coordinator", "coordinator", "코디네이터"}}

// undrawn returns the first thing that a caption names and a picture lacks. If the thing is a part of the picture, the
// second result is its name in a script.
func undrawn(caption string, names []string, f *frame.Frame) (thing, part string) {
	words, drawn := wordsOf(caption), drawnWords(f)
	for i, word := range words {
		before := ""
		if i > 0 {
			before = strings.TrimSuffix(words[i-1], "s")
		}
		if _, err := strconv.Atoi(word); err == nil && slices.Contains([]string{"partition", "offset", "broker"}, before) && !drawn[before+" "+word] {
			return before + " " + word, ""
		}
		if at := slices.IndexFunc(names, func(name string) bool { return strings.EqualFold(name, word) }); at >= 0 && !drawn[word] {
			return names[at], ""
		}
		for _, p := range partWords {
			at := slices.Index(picture.Names[:], p[0])
			if (strings.TrimSuffix(word, "s") == p[1] || strings.HasPrefix(word, p[2])) && at < len(f.Stage.Parts) && !f.Stage.Parts[at].Chosen {
				return word, p[0]
			}
		}
	}
	return "", ""
}

// wordsOf splits a text into words in lower case. Korean joins a particle to a name, so a change of script ends a word.
func wordsOf(text string) (words []string) {
	last := 0
	for _, c := range strings.ToLower(text) {
		kind := 0
		if c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-' || c == '_' {
			kind = 1
		} else if c >= '가' && c <= '힣' {
			kind = 2
		}
		if kind != 0 && kind != last {
			words = append(words, "")
		}
		if kind != 0 {
			words[len(words)-1] += string(c)
		}
		last = kind
	}
	return words
}

// drawnWords returns the words of a picture, and its numbered things in the form "partition 2".
func drawnWords(f *frame.Frame) map[string]bool {
	drawn, shifts := map[string]bool{}, map[string]int32{}
	for i := range f.Logs {
		drawn["partition "+strconv.Itoa(int(f.Logs[i].Partition))] = true
		drawn["offset "+strconv.FormatInt(f.Logs[i].LEO, 10)] = true
	}
	for i := range f.Stage.Shapes {
		s := &f.Stage.Shapes[i]
		if s.Form == frame.FormLayer {
			shifts[s.ID] = s.Shift
		}
		if s.Layer != "" && s.X+shifts[s.Layer] < 0 {
			continue // it has glided out of its row
		}
		if s.ID == "" {
			drawn["offset "+strconv.FormatInt(s.Offset, 10)] = true
		}
		shown := texts.Plain(s.Text)
		if s.Form != frame.FormBox { // a small box does not show its key
			shown += " " + s.Key
		}
		words := wordsOf(shown)
		for j, word := range words {
			drawn[word] = true
			drawn[words[max(0, j-1)]+" "+word] = true
		}
	}
	return drawn
}
