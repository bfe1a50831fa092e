package rebalance

import (
	"slices"

	"partita/engine/kafka/protocol"
)

// Members of a share group, and consumers that choose their partitions with assign(), take part in no rebalance. The
// history keeps only which records they have processed.

// outsideRunsKept is the least number of such runs that a history keeps, for all partitions together.
const outsideRunsKept = 128

// OutsideRun is a range of offsets that such a consumer has processed. End is exclusive.
type OutsideRun struct {
	Key
	First, End protocol.Offset
	Name       string
}

func (h *History) addOutsideRun(run OutsideRun) {
	for i := len(h.OutsideRuns) - 1; i >= 0; i-- {
		if last := &h.OutsideRuns[i]; last.Key == run.Key {
			if last.Name == run.Name && last.End == run.First {
				last.End = run.End
				return
			}
			break
		}
	}
	if len(h.OutsideRuns) == 2*outsideRunsKept {
		h.OutsideRuns = append(h.OutsideRuns[:0], h.OutsideRuns[outsideRunsKept:]...)
	}
	h.OutsideRuns = append(h.OutsideRuns, run)
}

// namedColors has the names that get the same colour in every story, in the order of the colours.
var namedColors = [Colors]string{"Heron", "Lynx", "Otter", "Wren", "Badger", "Puffin", "Koala", "Finch"}

// ColorOf returns the colour of a consumer, from 1 to Colors. For a consumer that the history does not know, the colour
// follows from the name, so that s1 and s2 differ.
func (h *History) ColorOf(name string) uint8 {
	if who := h.Consumer(name); who != nil {
		return who.Color
	}
	if i := slices.Index(namedColors[:], name); i >= 0 {
		return uint8(i + 1)
	}
	sum := h.FirstColor
	for _, letter := range []byte(name) {
		sum += int(letter)
	}
	return uint8(sum%Colors + 1)
}
