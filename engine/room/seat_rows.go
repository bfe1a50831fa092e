package room

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
)

// A seat shows each of its partitions as a row of boxes: the records that it has processed, a few that wait, and
// before its first record those of the previous reader.

// The limits of the rows. Partitions beyond maxDrawnPartitions have no boxes.
const (
	boxesKept          = 20 // processed records of one partition
	maxWaitingBoxes    = 3
	maxDrawnPartitions = 256
)

// row is what a seat remembers of one partition.
type row struct {
	id        protocol.TopicID
	partition protocol.Partition
	start     protocol.Offset   // the offset at which the seat took the partition over; -1: not known yet
	offsets   []protocol.Offset // the newest processed records
	// A row outlives its assignment, because an eager rebalance often returns a partition to the same consumer.
	revoked bool

	// The records from earlierFirst up to earlierEnd were processed by a consumer with earlierColor.
	earlierFirst, earlierEnd protocol.Offset
	earlierColor             uint8
}

func (s *Seat) rowOf(id protocol.TopicID, p protocol.Partition) *row {
	i := slices.IndexFunc(s.rows, func(r row) bool { return r.id == id && r.partition == p })
	if i < 0 {
		i, s.rows = len(s.rows), append(s.rows, row{id: id, partition: p, start: -1})
	}
	return &s.rows[i]
}

// beginAt notes the offset at which the consumer goes on after an assignment. The row begins again, unless the
// consumer continues where it stopped.
func (r *row) beginAt(offset protocol.Offset) {
	next := r.start
	if n := len(r.offsets); n > 0 {
		next = r.offsets[n-1] + 1
	}
	switch {
	case r.start < 0:
		r.start = offset
	case r.revoked && offset != next:
		r.start, r.offsets = offset, nil
	}
	r.revoked = false
}

func (r *row) addProcessed(offset protocol.Offset) {
	r.beginAt(offset)
	r.offsets = append(slices.Delete(r.offsets, 0, max(0, len(r.offsets)+1-boxesKept)), offset)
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

// part returns the display data of one partition. It includes the boxes only if the parameter drawn is true.
func (s *Seat) part(v *client.PartitionView, drawn bool) frame.SeatPart {
	part := frame.SeatPart{Label: protocol.TopicPartition{Topic: v.Topic, Partition: v.Partition}.String()}
	if part.Name = part.Label; len(s.config.Topics) == 1 {
		part.Name = texts.Say("partition {0}", itoa(int32(v.Partition)))
	}
	if v.HighWatermark >= 0 && v.Committed >= 0 {
		lag, waiting := max(0, v.HighWatermark-v.Committed), max(0, v.HighWatermark-max(v.Processed, v.Committed))
		part.Lag = texts.Say("lag {0}", strconv.FormatInt(int64(lag), 10))
		part.Detail = texts.Say("{0} to process, {1} to commit", strconv.FormatInt(int64(waiting), 10), strconv.FormatInt(int64(lag-waiting), 10))
	}
	if drawn {
		part.Boxes = s.boxes(v)
	}
	return part
}

func (s *Seat) boxes(v *client.PartitionView) (list []frame.SeatBox) {
	r := s.rowOf(v.ID, v.Partition)
	if v.Processed >= 0 {
		r.beginAt(v.Processed)
	}
	add := func(o protocol.Offset, color uint8, future bool) {
		list = append(list, frame.SeatBox{Offset: int64(o), Color: color, Start: o == r.start && o > 0 && !s.config.Share, Future: future})
	}
	for o := max(r.earlierFirst, r.start-protocol.Offset(boxesKept-len(r.offsets))); r.earlierEnd == r.start && o < r.start; o++ {
		add(o, r.earlierColor, false)
	}
	for _, o := range r.offsets {
		add(o, max(1, s.ownColor()), false)
	}
	if v.Processed < 0 || s.config.Share {
		return list
	}
	for o := v.Processed; o < min(v.HighWatermark, v.Processed+maxWaitingBoxes); o++ {
		add(o, 0, false)
	}
	if len(r.offsets) == 0 && r.start > 0 && v.HighWatermark <= v.Processed {
		add(v.Processed, 0, true) // The mark of the start needs a box.
	}
	return list
}
