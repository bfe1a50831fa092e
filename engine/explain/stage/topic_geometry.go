package stage

import (
	"partita/engine/base/lists"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// This file divides the stage. Space decides the size of the boxes, and where the programs stand.

// Sizes of the Topic view, in CSS pixels.
const (
	headHeight, lowHead = 30, 24           // the name of a topic
	tallHead            = mediumWindow + 6 // with the windows of producers
	wideFrom            = 1000             // the least width that has room for producers beside many boxes
	arrowLane           = 7                // above the offsets, for a producer's arrow
	labelHeight         = 18               // one lane of labels
	groupLine, thinLine = 25, 10           // the line of a group, with and without labels
	minPitch            = 22               // from one row of small boxes to the next
	labeledPitch        = 39               // the least such pitch that has a lane of labels
	producerWidth       = 130
	producerGap         = 26
	trunkWidth          = 10 // left of the rows, for the arrow of a producer in a heading
)

// fewPlaces is the number of boxes in a row of a short story: six records, and the next one.
const fewPlaces = 7

// readersPlace says where the consumers stand.
type readersPlace uint8

const (
	readersBeside readersPlace = iota // windows at the right, with wires
	readersBelow                      // windows below the rows, and a name above each row
	readersAtRows                     // a name at the end of each row, and the others below the rows
)

// geometry is the result of plan.
type geometry struct {
	area        Rect // for the headings and the rows
	large       bool
	readers     readersPlace
	inColumn    bool  // the producers stand left of the rows, and otherwise in the headings
	left, right int32 // the edges of the trays
	inset       int32 // the width of a partition's name in its tray
	head        int32
	above       int32 // from the top of a row to its tray
	pad         int32 // around the boxes in a tray
	boxHeight   int32
	pitch       int32 // from one large box to the next
	linePitch   int32 // 0: the groups have no lines
	laneCount   int32
	rowPitch    int32 // from one row to the next, without the lines of groups
	window      int32 // the height of a window
	foot        int32 // the height of the consumers below the rows
	strays      int32 // the height of the cards that have no other place
	legend      Rect
}

// plan chooses the geometry, and reports whether each partition has a row. Large boxes and labels matter more than the legend.
func (t *topicView) plan(area Rect, hasStrays bool) bool {
	legend := int32(0)
	if t.parts.Has(picture.Legend) && (area.H >= 200 || t.Frame.Picture.Shown.Has(picture.Legend)) {
		legend = t.legendHeight()
	}
	try := func(legend int32, large bool) bool {
		t.geometry = geometry{area: area, legend: Rect{area.X, 0, area.W, legend}}
		if hasStrays && area.H >= 120 {
			t.strays = chipPitch
			t.legend.H = max(0, legend-chipPitch) / legendLine * (legendLine + 2) // they take the legend's place
		}
		t.area.H -= t.legend.H + t.strays
		return t.planRows(large)
	}
	optional := legend // the height of a legend that gives way
	if !t.Frame.Picture.Shown.Has(picture.Legend) {
		optional = 0
	}
	fits := len(t.partitions) <= rebalance.MaxRows && (!t.past && (try(legend, true) || try(optional, true)) ||
		try(legend, false) && t.laneCount > 0 || try(optional, false) && t.laneCount > 0 || try(legend, false) || try(0, false))
	if !fits {
		try(legend, false)
	}
	t.dropUnfitParts()
	t.planWidths()
	return fits
}

// planRows places the consumers, and reports whether the rest has room for rows of large or of small boxes.
func (t *topicView) planRows(large bool) bool {
	t.large = large
	switch {
	case !t.Narrow() && len(t.partitions) <= rebalance.MaxRows && t.planWindows():
		t.readers = readersBeside
	case large && t.Narrow() && t.planFoot(readersBelow) && t.planLarge():
		return true
	default:
		t.planFoot(readersAtRows)
	}
	if large {
		return t.planLarge()
	}
	return t.planSmall()
}

// heightPerRow returns the height that each row has, besides the lines of its groups.
func (t *topicView) heightPerRow() int32 {
	free := t.area.H - t.foot - int32(max(0, t.space.topics-len(t.Frame.Topics)))*t.head
	t.eachTopic(func(_ *frame.Topic, partitions []partition) {
		free -= t.head + int32(len(partitions)*len(partitions[0].lines))*t.linePitch
	})
	return free / int32(max(len(t.partitions), min(t.space.rows, rebalance.MaxRows)))
}

// planLarge chooses the heights of rows with large boxes, and reports whether they fit.
func (t *topicView) planLarge() bool {
	t.head, t.above, t.pad, t.boxHeight, t.linePitch, t.laneCount = headHeight, arrowLane+offsetsHeight, 4, minLargeHeight, groupLine, 1
	if t.readers == readersBelow {
		t.above += labelHeight
	}
	if t.parts.Has(picture.Segments) {
		t.laneCount++
	}
	needed := func() int32 { return t.above + t.boxHeight + 2*t.pad + t.laneCount*labelHeight }
	if len(t.scenes) == 0 && !t.space.hasGroup && t.heightPerRow() < needed() {
		t.laneCount-- // nobody commits
	}
	if t.Frame.Picture.Large && t.heightPerRow() < needed() {
		t.head, t.pad, t.boxHeight, t.linePitch, t.laneCount = lowHead, 2, minLargeHeight-4, thinLine, 0
	}
	if t.Narrow() && !t.plain && t.head == headHeight && (t.heightPerRow()-needed())*int32(len(t.partitions)) >= touchSize-headHeight {
		t.head = touchSize // its controls are then large enough for a finger
	}
	if max(len(t.partitions), t.space.rows) == 1 && t.Width < wideFrom && !t.plain && t.heightPerRow() >= needed()+120 && t.hasProducers() {
		t.head = tallHead // a single row needs the width more than the height
	}
	height := t.heightPerRow()
	if height < needed() {
		return false
	}
	t.planWidths()
	tallest := max(minLargeHeight+8, t.pitch*9/10)
	grow := func(size *int32, unit, limit int32) { *size += max(0, min(limit-*size, (height-needed())/unit)) }
	grow(&t.laneCount, labelHeight, 1)
	grow(&t.boxHeight, 1, min(tallest, 54))
	grow(&t.pad, 2, 6)
	grow(&t.laneCount, labelHeight, t.laneCount+1)
	grow(&t.boxHeight, 1, tallest)
	grow(&t.laneCount, labelHeight, 3)
	t.rowPitch = min(height, needed()+8)
	return true
}

// planSmall chooses the heights of rows with small boxes, and reports whether they fit.
func (t *topicView) planSmall() bool {
	t.head, t.above, t.pad, t.linePitch = headHeight, 0, 3, groupLine
	if t.heightPerRow() < labeledPitch+6 {
		t.head = lowHead + 2
	}
	if t.heightPerRow() < labeledPitch {
		t.linePitch = thinLine
	}
	if t.heightPerRow() < minPitch {
		t.linePitch = 0
	}
	t.rowPitch, t.laneCount = min(t.heightPerRow(), 60), 1
	if t.boxHeight = min(30, t.rowPitch-labelHeight-4); t.rowPitch < labeledPitch {
		t.pad, t.boxHeight, t.laneCount = 1, min(22, t.rowPitch-7), 0
	} else if t.boxHeight < 24 {
		t.pad = 2
	}
	return t.rowPitch >= minPitch || len(t.partitions) == 1 && t.boxHeight > 0
}

func (t *topicView) hasProducers() bool {
	return t.parts.Has(picture.Producers) && (len(t.Frame.Producers)+len(t.Frame.Choices) > 0 || t.space.hasProducer)
}

// planWidths divides the width. Large boxes have the size that leaves room for consumers, even before any has come.
func (t *topicView) planWidths() {
	t.left, t.right = 0, t.Width-1
	t.inColumn = !t.Narrow() && (t.large && t.head != tallHead || t.Width >= wideFrom)
	if t.hasProducers() {
		if t.left = trunkWidth; t.inColumn {
			t.left = producerWidth + producerGap
		}
	}
	beside := t.Width - t.frameWidth() - t.wiresWidth()
	switch {
	case (len(t.scenes) > 0 || t.space.hasGroup) && t.readers == readersBeside:
		t.right = beside
	case len(t.scenes) > 0 && t.readers == readersAtRows:
		t.right = t.Width - t.ownerWidth() - 6
	}
	width := t.right - t.left
	if t.readers == readersBeside {
		width = beside - t.left
	}
	switch t.inset = 24; {
	case t.readers == readersBelow || t.plain && len(t.partitions) == 1:
		t.inset = 0
	case t.large && (width >= 620 || width >= 380 && lists.Has(t.partitions, func(p partition) bool { return len(p.lines) > 0 })):
		t.inset = 76
	case width >= 620:
		t.inset = 98
	}
	width -= t.inset + 12
	places := int32(fewPlaces)
	if t.space.IsBare { // a figure knows its longest row
		places = int32(min(fewPlaces, max(4, t.space.records+1)))
	}
	t.pitch = min(max(width/places, minLargePitch), 88)
	if !t.plain && (t.space.records >= fewPlaces || lists.Has(t.partitions, func(p partition) bool { return p.end >= fewPlaces })) {
		t.pitch = min(t.pitch, max(t.Width/17, 52)) // more boxes, once a row has filled up
	}
	if t.space.IsBare && !t.space.hasGroup && len(t.scenes) == 0 && t.textPitch() > width/5 { // no consumer will come
		width = t.right - t.left - t.inset - 12
	}
	t.pitch = max(t.pitch, min(width/5, t.textPitch()))
	t.pitch = width / max(1, width/t.pitch)
}

// textPitch returns the pitch that the newest keys and values need. A text beyond six letters counts only if most of
// its row is as long, so that the pitch rarely changes. The author of a figure wants each text whole.
func (t *topicView) textPitch() int32 {
	const usual, longest = 6, 10
	letters := int32(0)
	for i := range t.partitions {
		cells := t.partitions[i].log.Cells
		var counts [longest + 1]int
		for j := range cells {
			counts[min(longest, max(monoTenths(cells[j].Key), monoTenths(cells[j].Value))/6)]++
		}
		for n, atLeast := int32(longest), 0; n > letters; n-- {
			if atLeast += counts[n]; 2*atLeast > len(cells) || (n <= usual || t.space.IsBare) && atLeast > 0 {
				letters = n
			}
		}
	}
	return letters*digitWidth + 10
}

// placeRows gives each partition its place. A picture with much spare height stands a little lower.
func (t *topicView) placeRows() {
	y := t.area.Y
	if !t.Frame.Live && !t.past && t.Space == nil {
		y += (t.heightPerRow() - t.rowPitch) * int32(len(t.partitions)) / 4
	}
	t.eachTopic(func(_ *frame.Topic, partitions []partition) {
		y += t.head
		for i := range partitions {
			p := &partitions[i]
			if t.linePitch == 0 {
				p.lines = nil
			}
			p.top, p.tray = y, Rect{t.left, y + t.above, t.right - t.left, t.boxHeight + 2*t.pad}
			y += t.rowPitch + int32(len(p.lines))*t.linePitch
			p.bottom = y
		}
	})
}

// likedHeight returns the height at which the picture shows everything well.
func (t *topicView) likedHeight() int32 {
	const largeRow, smallRow, maxLargeRows = 104, 48, 4
	rows, row := int32(0), int32(smallRow)
	if len(t.partitions) <= maxLargeRows || t.Frame.Picture.Large {
		row = largeRow
	}
	if len(t.partitions) == 1 || t.parts.Has(picture.Segments) {
		row += 2 * labelHeight
	}
	t.eachTopic(func(_ *frame.Topic, partitions []partition) {
		rows += headHeight + int32(len(partitions))*(row+int32(len(partitions[0].lines))*groupLine)
	})
	windows := t.framesHeight(mediumWindow)
	height := max(rows, windows, 150)
	if t.Narrow() {
		height = rows + int32(len(t.partitions))*labelHeight + windows/2
	}
	if t.parts.Has(picture.Ribbon) {
		height += ribbonHeight(len(t.rows), maxLiked/4) + sectionGap
	}
	if t.isBare() {
		return min(maxLiked, height)
	}
	return min(maxLiked, height+2*legendLine+4)
}
