package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// A part of the picture appears when the run first needs it, unless a script has shown or hidden it.

// The least numbers of records for which a run needs the part Lag, and the part Fetched.
const neededLag, neededFetched = 40, 4

// Needs returns the parts that a frame needs, beyond those of every picture. A room collects them for Source.Needed.
func Needs(f *frame.Frame) (parts picture.Parts) {
	for i := range f.Marks {
		m := &f.Marks[i]
		if m.Lag >= neededLag && !f.Live || f.Logs[m.Log].HW-m.Reached >= neededLag && m.Reached >= 0 {
			parts |= picture.Lag
		}
		if m.Processed >= 0 && m.Position-m.Processed >= neededFetched {
			parts |= picture.Fetched
		}
	}
	for i := range f.Groups {
		for j := range f.Groups[i].Members {
			m := &f.Groups[i].Members[j]
			if m.HasSink {
				parts |= picture.Effects
			}
			if (m.State == frame.MemberFrozen || m.State == frame.MemberCrashed) && m.Session.Total > 0 {
				parts |= picture.Heartbeats
			}
		}
	}
	if hasHotPartition(f) {
		parts |= picture.Keys
	}
	return parts
}

// hasHotPartition reports whether one partition of a topic has far more records than its share.
func hasHotPartition(f *frame.Frame) bool {
	return lists.Has(f.Logs, func(log frame.Log) bool {
		t := &f.Topics[log.Topic]
		records := log.LEO - log.LogStart
		return t.Partitions > 2 && records >= neededLag && records*int64(t.Partitions) > 2*t.Records
	})
}

// usualParts returns the parts that the Topic view draws without a choice. Some of them need large boxes.
func (t *topicView) usualParts() picture.Parts {
	f := t.Frame
	parts := picture.Producers | picture.Commits | picture.Legend | t.Needed | t.space.parts | Needs(f)
	if t.isBare() {
		parts &^= picture.Legend
	}
	if f.Live && t.index >= 0 && !t.isShare() {
		parts |= picture.Ribbon | picture.Coordinator
	}
	if lists.Has(f.Topics, func(topic frame.Topic) bool { return topic.Compacted && topic.InView }) {
		parts |= picture.Segments
	}
	if t.plain {
		return picture.Producers | picture.Commits
	}
	return parts | picture.Hash | picture.Requests
}

// dropUnfitParts removes the parts that do not suit the size of the boxes, unless a script has chosen them.
func (t *topicView) dropUnfitParts() {
	unfit := picture.Keys // large boxes show their keys
	if !t.large {
		if unfit = picture.Fetched | picture.Requests | picture.Segments; len(t.Frame.Answers) == 0 {
			unfit |= picture.Hash
		}
	}
	t.parts &^= unfit &^ t.Frame.Picture.Shown
}

// partLabels has the entries of the menu "Show", in the order of picture.Names.
var partLabels = [len(picture.Names)]string{texts.Say("Producers"), texts.Say("The hash of the key"), texts.Say("Committed offsets"),
	texts.Say("Fetched records"), texts.Say("Lag"), texts.Say("The keys of each partition"), texts.Say("Heartbeats"), texts.Say("Fetches and replies"),
	texts.Say("Group coordinator"), texts.Say("Who read each partition"), texts.Say("Segments"), texts.Say("Effects, such as bills"), texts.Say("Legend")}

// addPartsMenu fills the menu "Show". Each entry runs the line that switches its part.
func (t *topicView) addPartsMenu() {
	if t.Polled || t.NoControls {
		return
	}
	for i, name := range picture.Names {
		shown, setting := t.parts.Has(1<<i), "show="
		if shown {
			setting = "hide="
		}
		a := run(partLabels[i], "", "picture", setting+name)
		a.Chosen = shown
		t.Parts = append(t.Parts, a)
	}
}
