package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// A seat is a browser tab that is a consumer. Its picture has the rows of the Topic view, without producers and windows.

// Seat is what a tab knows about its partitions.
type Seat struct {
	Reader rebalance.Reader
	Share  bool      // the tab is in a share group, so other members read the same partitions
	Rows   []SeatRow // sorted by topic and partition
}

// SeatRow is one partition of a Seat. An offset that is not known is -1.
type SeatRow struct {
	protocol.TopicPartition
	Start      int64 // the offset at which the tab began
	FromCommit bool  // Start was the committed offset of the group
	// The consumer with EarlierColor processed the records from Earlier up to Start. EarlierColor is 0 if the tab does not know it.
	Earlier      int64
	EarlierColor uint8

	Committed, Processed, Position, HighWatermark int64 // see client.PartitionView

	Done []SeatRecord // the newest SeatRecords records that the tab has processed, sorted by offset
	Held []SeatRecord // the records that poll has returned, and that are not processed yet
}

// SeatRecord is a record that a tab has received.
type SeatRecord struct {
	Offset  int64
	Cell    frame.Cell
	Working bool // the tab processes the record right now
}

// SeatRecords is the number of processed records that a SeatRow needs. The widest row has fewer boxes.
const SeatRecords = 48

// Lag returns the number of offsets from the committed offset to the high watermark, or -1 if one is not known.
func (r *SeatRow) Lag() int64 {
	if r.Committed < 0 || r.HighWatermark < 0 {
		return -1
	}
	return max(0, r.HighWatermark-r.Committed)
}

// end returns the offset after the newest record of which the tab knows.
func (r *SeatRow) end() int64 {
	end := max(0, r.HighWatermark, r.Position)
	for _, records := range [...][]SeatRecord{r.Done, r.Held} {
		if n := len(records); n > 0 {
			end = max(end, records[n-1].Offset+1)
		}
	}
	return end
}

// lowSeat is the height below which a seat's picture has no legend, and does not name its only topic.
const lowSeat = 200

// seatView holds the state of one call of LayoutSeat.
type seatView struct {
	topicView
	seat *Seat
}

// LayoutSeat fills a stage with the partitions of a tab, for a place of the given size in CSS pixels. The stage can be
// smaller than the place, and the page then enlarges it.
func LayoutSeat(s *frame.Stage, seat *Seat, width, height int32) {
	group := &frame.Group{}
	if seat.Share {
		group.Kind = frame.KindShare
	}
	l := layout{Canvas: NewCanvas(s, seatSize(len(seat.Rows), width, height)), Source: Source{Frame: &frame.Frame{}}}
	l.scene = &scene{group: group, history: rebalance.HistoryOf(&seat.Reader), windows: []window{{reader: &seat.Reader}}}
	if len(seat.Rows) == 0 {
		return
	}
	t := seatView{topicView{layout: &l}, seat}
	t.addSeatRows()
	t.drawSeat()
	s.Controls, s.Strips, s.Handles = s.Controls[:0], s.Strips[:0], s.Handles[:0] // a tab's picture cannot be pressed
}

// seatSize returns the size of the picture for a place. A few rows in a large place are enlarged until they fill it.
func seatSize(rows int, width, height int32) View {
	const rowHeight, minEnlarged, maxPercent = 124, 300, 200
	width, height = max(width, 1), max(height, 1)
	filled := headHeight + int32(rows)*rowHeight + 2*legendLine + 4
	percent := max(100, min(height*100/filled, width*100/minEnlarged, maxPercent), width*100/maxWidth)
	percent = max(1, min(percent, width*100/minWidth))
	return View{Width: min(max(width*100/percent, minWidth), maxWidth), Height: min(max(height*100/percent, minHeight), maxHeight)}
}

// addSeatRows adds the topics, the logs and the rows, without their records.
func (t *seatView) addSeatRows() {
	f := t.Frame
	f.Logs, t.rows = make([]frame.Log, len(t.seat.Rows)), make([]row, len(t.seat.Rows))
	for i := range t.seat.Rows {
		own, r := &t.seat.Rows[i], &t.rows[i]
		if i == 0 || own.Topic != t.seat.Rows[i-1].Topic {
			f.Topics = append(f.Topics, frame.Topic{Name: own.Topic})
		}
		end := own.end()
		f.Logs[i] = frame.Log{Topic: uint16(len(f.Topics) - 1), Partition: uint16(own.Partition), HW: end, LEO: end}
		*r = t.newRow(f, i)
		r.reader, r.committed = &t.seat.Reader, own.Committed
		r.mark = &frame.Mark{Processed: own.Processed, Lag: max(0, own.Lag())}
		t.partitions = append(t.partitions, partition{row: r})
	}
	t.windows[0].rows = []*row{&t.rows[0]} // the legend takes its colour from a window that reads
}

// addRecords gives a row its cells and its colours. Only a record in SeatRow.Done gets the tab's colour.
func (t *seatView) addRecords(r *row) {
	own, me := &t.seat.Rows[r.logIndex], &t.seat.Reader
	t.addCells(r.log, own)
	began := !t.seat.Share && own.Start >= 0
	if began {
		earlier := processed{first: own.Start, end: own.Start} // it is empty, and makes the offsets before it grey
		if own.EarlierColor != 0 && own.EarlierColor != me.Color {
			earlier.first, earlier.color = own.Earlier, own.EarlierColor
		}
		r.runs = append(r.runs, earlier)
	}
	for _, record := range own.Done {
		r.runs = append(r.runs, processed{record.Offset, record.Offset + 1, max(1, me.Color)})
	}
	if began {
		next := max(own.Start, own.Processed)
		r.runs = append(r.runs, processed{first: next, end: next}) // it is empty, and keeps the tab's place in sight
	}
	if began && own.FromCommit && own.Start > 0 {
		r.handover = &rebalance.Handover{To: me, Offset: protocol.Offset(own.Start)}
	}
	for _, record := range own.Held {
		if record.Working {
			r.mark.Work = append(r.mark.Work, frame.Work{Offset: record.Offset, Name: me.Name})
		}
	}
}

// addCells adds the cells around the tab's place in a log.
func (t *seatView) addCells(log *frame.Log, own *SeatRow) {
	place := own.Processed
	if t.seat.Share || place < 0 {
		place = log.LEO
	}
	log.First = max(0, place-SeatRecords)
	end := max(log.First, min(log.LEO, place+SeatRecords))
	log.Cells = make([]frame.Cell, end-log.First)
	for o := max(log.First, own.Start); !t.seat.Share && o < min(end, own.Position); o++ {
		log.Cells[o-log.First].Kind = frame.CellPassed
	}
	for _, records := range [...][]SeatRecord{own.Done, own.Held} {
		for _, record := range records {
			if record.Offset >= log.First && record.Offset < end {
				log.Cells[record.Offset-log.First] = record.Cell
			}
		}
	}
}

// drawSeat draws the partitions as rows, or as a list of bars if the rows do not fit.
func (t *seatView) drawSeat() {
	for i := 0; i < len(t.rows) && len(t.rows) <= rebalance.MaxRows; i++ {
		t.addRecords(&t.rows[i])
	}
	area := Rect{W: t.Width, H: t.Height}
	headless := len(t.Frame.Topics) == 1 && t.Height < lowSeat
	if headless {
		area.H += lowHead + 2 // the rows get the height of the heading
	}
	if !t.planSeat(area) {
		t.drawSeatBars()
		return
	}
	if headless {
		t.area.Y = -t.head
	}
	t.planWidths()
	t.drawSeatRows(headless)
	if t.legend.H > 0 {
		t.legend.Y = min(t.partitions[len(t.partitions)-1].bottom+2, t.Height-t.legend.H)
		t.drawLegend(t.legend, nil, t.seatMarks())
	}
}

// planSeat is like plan, without windows. Large boxes and labels matter more than the legend.
func (t *seatView) planSeat(area Rect) bool {
	legend := int32(0)
	if t.Height >= lowSeat {
		legend = t.legendHeight()
	}
	try := func(legend int32, large bool) bool {
		t.geometry = geometry{area: area, large: large, readers: readersAtRows, legend: Rect{W: area.W, H: legend}}
		t.area.H -= legend
		if large {
			return t.planLarge()
		}
		return t.planSmall()
	}
	fits := len(t.rows) <= rebalance.MaxRows &&
		(try(legend, true) || try(0, true) || try(legend, false) && t.laneCount > 0 || try(0, false))
	if !fits {
		try(legend, false)
	}
	return fits
}

func (t *seatView) drawSeatBars() {
	area := Rect{W: t.Width, H: t.Height - t.legend.H}
	t.legend.Y = t.drawBars(area, t.partitions, -1)
	if t.legend.H > 0 && !t.seat.Share {
		t.drawLegend(t.legend, nil, []mark{newMark(frame.LookLag, texts.Say("lag"))})
	}
}

func (t *seatView) drawSeatRows(headless bool) {
	const lagWidth = 64
	lagBeside := t.laneCount == 0 && !t.seat.Share
	if lagBeside {
		t.right -= lagWidth
	}
	t.placeRows()
	for i := range t.partitions {
		p, own := &t.partitions[i], &t.seat.Rows[i]
		if !headless && (i == 0 || own.Topic != t.seat.Rows[i-1].Topic) {
			t.Text("topic "+own.Topic, frame.FormText, frame.LookStrong, 0, p.top-t.head/2-1, t.Width, own.Topic).Size = t.head - 10
		}
		t.drawRow(p)
		if own.HighWatermark < 0 { // the tab does not know where the log ends
			t.Shapes = lists.RemoveFunc(t.Shapes, func(s frame.Shape) bool { return s.ID == "next "+p.id })
		}
		if lagBeside && own.Lag() >= 0 {
			t.say("lag "+p.id, frame.FormText, frame.LookPlain, Rect{t.right + 6, p.tray.middle(), lagWidth - 6, 0}, SmallFont, lagText(own.Lag()), counter(own.Lag()))
		}
	}
	t.drawSeatMarks()
}

// drawSeatMarks draws the marks that a tab can know. A call of drawMarks would add all others to the tab's download.
func (t *seatView) drawSeatMarks() {
	var lines []progressLine
	for i := range t.partitions {
		p := &t.partitions[i]
		t.addLanes(p)
		lines = append(lines, t.progressLines(p)...)
		t.drawCommit(&lines[i])
		t.drawHandover(p)
		t.drawLag(&lines[i])
	}
	t.labelOneCommit(lines)
	for i := range lines {
		t.labelHiddenCommit(&lines[i])
	}
}

// seatMarks returns the entries of a seat's legend.
func (t *seatView) seatMarks() []mark {
	marks := []mark{newMark(frame.LookProcessed, texts.Say("processed by you")), newMark(frame.LookWorking, texts.Say("being processed"))}
	if t.seat.Share {
		return append(marks, newMark(frame.LookWaiting, texts.Say("not processed by you")))
	}
	marks = append(marks, newMark(frame.LookWaiting, texts.Say("waits")), newMark(frame.LookCommitted, texts.Say("committed offset")))
	for _, m := range [...]mark{newMark(frame.LookMarker, texts.Say("not delivered to you")), newMark(frame.LookEarlier, texts.Say("before your start"))} {
		if lists.Has(t.Shapes, func(s frame.Shape) bool { return s.Look == m.look }) {
			marks = append(marks, m)
		}
	}
	return marks
}
