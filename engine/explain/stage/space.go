package stage

import (
	"cmp"

	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// Space is what the pictures of all steps of a story need. Each picture reserves it, so that nothing jumps.
type Space struct {
	// IsBare is true for a figure with captions. It has no legend, unless its script asks for one.
	IsBare bool

	parts                 picture.Parts
	records               int64 // the most offsets of a row
	rows, topics          int
	hasProducer, hasGroup bool
	hasFollowers          bool
	liked                 [2]int32 // for a wide and for a narrow picture
}

// The widths of the stage in the files for a laptop and for a phone, in CSS pixels.
const UsualWidth, NarrowWidth = 768, 360

// HeightFor returns the height of a view that has at least the height that a picture likes.
func HeightFor(liked int32) int32 { return liked + sizeStep - 1 }

// Reserve adds what a picture needs. The scene is that of the script's "# view:", and can be empty.
func (s *Space) Reserve(from Source, scene string) {
	f := from.Frame
	s.parts |= Needs(f)
	s.rows, s.topics = max(s.rows, len(f.Logs)), max(s.topics, len(f.Topics))
	for i := range f.Logs {
		s.records = max(s.records, f.Logs[i].LEO)
	}
	s.hasProducer = s.hasProducer || len(f.Producers)+len(f.Choices) > 0
	s.hasGroup = s.hasGroup || len(f.Groups) > 0
	s.hasFollowers = s.hasFollowers || hasFollowers(f)
	from.Space, from.Captioned = &Space{IsBare: s.IsBare, hasProducer: s.hasProducer}, false
	for i, width := range [...]int32{UsualWidth, NarrowWidth} {
		Layout(from, View{Width: width, Height: maxLiked, Scene: cmp.Or(scene, SceneAuto)})
		s.liked[i] = max(s.liked[i], f.Stage.Liked)
	}
}

// isBare reports whether the picture leaves out its legend.
func (l *layout) isBare() bool {
	return l.space.IsBare && !l.Frame.Picture.Shown.Has(picture.Legend)
}

// isStrayFlight reports whether a still leaves out a flight. A producer with a rate always has records on their way,
// and they would cover what the caption is about.
func (l *layout) isStrayFlight(flight *frame.Flight) bool {
	f := l.Frame
	return f.Story.Caption != "" && flight.Kind == frame.FlightProduce && int(flight.Producer) < len(f.Producers) && f.Producers[flight.Producer].Rate > 0
}

// fitIntoStory makes each picture of a story ask for the same height. A caption replaces the picture's own headline.
func (l *layout) fitIntoStory() {
	liked := l.space.liked[0]
	if l.Narrow() {
		liked = l.space.liked[1]
	}
	l.Liked = max(l.Liked, liked)
	if l.Captioned {
		l.Liked = cmp.Or(liked, l.Liked)
		l.Title, l.Detail, l.Frame.Headline = "", "", frame.Headline{Seq: l.Frame.Headline.Seq, Text: l.Frame.Story.Caption}
	}
}
