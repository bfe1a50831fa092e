package room

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// A seat remembers the newest records that it has processed in each partition. Package stage draws them.

// row is what a seat remembers of one partition.
type row struct {
	id         protocol.TopicID
	partition  protocol.Partition
	start      protocol.Offset    // the offset at which the seat took the partition over; -1: not known yet
	fromCommit bool               // start has been seen as the committed offset
	done       []stage.SeatRecord // the newest processed records, sorted by offset
	// A row outlives its assignment, because an eager rebalance often returns a partition to the same consumer.
	revoked bool

	// The records from earlierFirst up to earlierEnd were processed by a consumer with earlierColor.
	earlierFirst, earlierEnd protocol.Offset
	earlierColor             uint8
}

// rowOf returns the row of a partition, and adds it if it is new. The pointer is valid until the next call.
func (s *Seat) rowOf(id protocol.TopicID, p protocol.Partition) *row {
	i, found := lists.Search(len(s.rows), func(i int) int {
		if r := &s.rows[i]; r.id != id {
			return int(r.id) - int(id)
		}
		return int(s.rows[i].partition) - int(p)
	})
	if !found {
		s.rows = slices.Insert(s.rows, i, row{id: id, partition: p, start: -1})
	}
	return &s.rows[i]
}

// beginAt notes the offset at which the consumer goes on after an assignment. The row begins again, unless the
// consumer continues where it stopped.
func (r *row) beginAt(offset protocol.Offset) {
	next := r.start
	if n := len(r.done); n > 0 {
		next = protocol.Offset(r.done[n-1].Offset + 1)
	}
	if r.start < 0 || r.revoked && offset != next {
		r.start, r.fromCommit, r.done = offset, false, nil
	}
	r.revoked = false
}

// addProcessed remembers a record. Threads and share groups can process records out of order, or again.
func (r *row) addProcessed(f *client.Fact) {
	record := stage.SeatRecord{Offset: int64(f.Offset), Cell: frame.NewCell(f.Key, f.Value)}
	i := len(r.done)
	for i > 0 && r.done[i-1].Offset >= record.Offset {
		i--
	}
	if i < len(r.done) && r.done[i].Offset == record.Offset {
		r.done[i] = record
		return
	}
	r.done = slices.Insert(r.done, i, record)
	r.done = r.done[max(0, len(r.done)-stage.SeatRecords):]
}

// setEarlier stores a line of Room.tabStory about the previous reader of a partition.
func (s *Seat) setEarlier(line string) {
	var n [5]int64
	for i, word := range strings.SplitN(line, " ", len(n)) {
		n[i], _ = strconv.ParseInt(word, 10, 64)
	}
	r := s.rowOf(protocol.TopicID(n[0]), protocol.Partition(n[1]))
	r.earlierFirst, r.earlierEnd, r.earlierColor = protocol.Offset(n[2]), protocol.Offset(n[3]), uint8(n[4])
}

// setSize stores the size of the page's place for the picture, from the text "WIDTH HEIGHT".
func (s *Seat) setSize(text string) {
	const maxSize = 1 << 15
	first, second, _ := strings.Cut(text, " ")
	width, _ := texts.ParseUpTo(first, maxSize)
	height, _ := texts.ParseUpTo(second, maxSize)
	s.width, s.height = int32(width), int32(height)
}

// paintPartitions adds the tab's partitions to the picture, in words and as shapes.
func (s *Seat) paintPartitions() {
	p := &s.picture
	seat := stage.Seat{Reader: rebalance.Reader{Name: p.Name, Color: p.Color}, Share: s.config.Share}
	for i := 0; s.consumer != nil && i < len(s.view.Partitions); i++ {
		r := s.seatRow(&s.view.Partitions[i])
		text := r.TopicPartition.String()
		if lag := r.Lag(); lag >= 0 {
			text = texts.Say("{0}, {1}", text, texts.Say("lag {0}", strconv.FormatInt(lag, 10)))
		}
		seat.Rows, p.Partitions = append(seat.Rows, r), append(p.Partitions, text)
	}
	if s.width == 0 {
		return
	}
	if s.consumer != nil {
		s.consumer.EachHeld(func(h client.HeldRecord) {
			r := &seat.Rows[h.Partition]
			r.Held = append(r.Held, stage.SeatRecord{Offset: int64(h.Offset), Cell: frame.NewCell(h.Key, h.Value), Working: h.Working})
		})
	}
	stage.LayoutSeat(&p.Stage, &seat, s.width, s.height)
}

// seatRow returns what the tab knows about a partition, without the records that it holds.
func (s *Seat) seatRow(v *client.PartitionView) stage.SeatRow {
	r := s.rowOf(v.ID, v.Partition)
	known := stage.SeatRow{TopicPartition: protocol.TopicPartition{Topic: v.Topic, Partition: v.Partition},
		Start: -1, Committed: -1, Processed: -1, Position: -1, HighWatermark: -1, Done: r.done}
	if s.config.Share { // its members have no offsets of their own
		return known
	}
	if v.Processed >= 0 {
		r.beginAt(v.Processed)
	}
	if r.earlierEnd == r.start {
		known.Earlier, known.EarlierColor = int64(r.earlierFirst), r.earlierColor
	}
	r.fromCommit = r.fromCommit || r.start >= 0 && (v.Committed == r.start || r.earlierEnd == r.start)
	known.Start, known.FromCommit, known.Done = int64(r.start), r.fromCommit, r.done
	known.Committed, known.HighWatermark = int64(v.Committed), int64(v.HighWatermark)
	known.Processed, known.Position = int64(v.Processed), int64(v.Position)
	return known
}
