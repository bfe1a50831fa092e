package stage

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// View is what a viewer asks for. Its text is "WIDTH HEIGHT SCENE GROUP", such as "1224 480 replay:3:1 billing".
type View struct {
	Width, Height int32
	// Scene is one of the constants below, with up to two numbers, joined by colons.
	Scene string
	// Group is the group whose colours the boxes have. If it is empty or unknown, the picture chooses one.
	Group string
}

// The first parts of View.Scene.
const (
	SceneTopic   = "topic"   // the Topic view; a number, from 1, chooses the partition above a list of partitions
	SceneBrokers = "brokers" // the Brokers view
	SceneAuto    = "auto"    // the Brokers view if a partition has several replicas, and otherwise the Topic view
	SceneTour    = "tour"    // the Topic view without Kafka's terms, for the first minute
	SceneReplay  = "replay"  // with the numbers of a rebalance and of a step
	SceneCompare = "compare" // with the number of a rebalance, and the digits of a CompareChoice
)

// Limits of a view's size, in CSS pixels. A page scales the picture to any other size. Sizes are rounded down to
// multiples of sizeStep, so that viewers of similar size share one picture.
const (
	minWidth, maxWidth   = 288, 1600
	minHeight, maxHeight = 72, 1000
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
	step := int32(sizeStep)
	if height < twoPartsFrom {
		step /= 3 // a low picture needs each pixel
	}
	v.Height = min(max(int32(height)/step*step, minHeight), maxHeight)
	return topic, v, wide == nil && high == nil
}

// Cells returns how many of the newest records of each partition a frame needs for the view.
func (v View) Cells() uint16 { return uint16(v.Width / (minDigits*digitWidth + smallPadding)) }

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
