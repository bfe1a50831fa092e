package stage

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// View is what a viewer asks for. Its text is "WIDTH HEIGHT SCENE GROUP", such as "1224 480 replay:3:1 billing".
type View struct {
	Width, Height int32
	// Scene is SceneNow, or SceneReplay with the number of a rebalance and of a step, joined by colons, or
	// SceneCompare with the number of a rebalance and of a variant. A page gets these texts as values of actions,
	// and never builds one.
	Scene string
	Group string // empty or unknown: the group with the most members
}

// The first parts of View.Scene.
const (
	SceneNow     = "now"
	SceneReplay  = "replay"
	SceneCompare = "compare"
)

// Limits of a view's size, in CSS pixels. A page scales the picture to any other size. Sizes are rounded down to
// multiples of sizeStep, so that viewers of similar size share one picture.
const (
	minWidth, maxWidth   = 288, 1600
	minHeight, maxHeight = 120, 1000
	sizeStep             = 24
	maxSceneBytes        = 32
)

// ParseSubject reads what a page wants to see: a topic, and optionally a newline and the text of a view. It
// normalizes the view's size. The result ok is false if the subject has no valid view.
func ParseSubject(subject string) (topic string, v View, ok bool) {
	topic, text, _ := strings.Cut(subject, "\n")
	words := strings.SplitN(text, " ", 4)
	if len(words) < 4 || len(words[2]) > maxSceneBytes {
		return topic, v, false
	}
	width, wide := texts.ParseUpTo(words[0], 1<<20)
	height, high := texts.ParseUpTo(words[1], 1<<20)
	v = View{Scene: words[2], Group: words[3]}
	v.Width = min(max(int32(width)/sizeStep*sizeStep, minWidth), maxWidth)
	v.Height = min(max(int32(height)/sizeStep*sizeStep, minHeight), maxHeight)
	return topic, v, wide == nil && high == nil
}

// String returns the text of a view.
func (v View) String() string {
	return number(v.Width) + " " + number(v.Height) + " " + v.Scene + " " + v.Group
}

// Parts returns the first part of the scene, and the two numbers behind it. A missing number is 0.
func (v View) Parts() (kind string, first, second int32) {
	parts := append(strings.Split(v.Scene, ":"), "", "")
	a, _ := texts.ParseUpTo(parts[1], 1<<30)
	b, _ := texts.ParseUpTo(parts[2], 1<<30)
	return parts[0], int32(a), int32(b)
}

func replayScene(rebalance int32, step int) string {
	return SceneReplay + ":" + number(rebalance) + ":" + number(step)
}

func number[T ~int | ~int32 | ~int64 | ~uint16](n T) string { return strconv.FormatInt(int64(n), 10) }
