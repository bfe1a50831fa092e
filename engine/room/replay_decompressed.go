package room

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// A playground has no codecs. A recording therefore carries the decompressed records of each compressed batch: see
// record.AddDecompressed.

// addDecompressed stores the decompressed records of the batch in the newest call. The records are given in hexadecimal
// digits. It reports whether the digits are valid and the call produces a batch.
func (run *replay) addDecompressed(digits string) bool {
	records, ok := texts.DecodeHex(digits)
	if !ok || len(run.calls) == 0 {
		return false
	}
	c := &run.calls[len(run.calls)-1]
	cmd, _ := codec.DecodeRecorded(c.cmd)
	produce, ok := cmd.(*protocol.Produce)
	if !ok || len(produce.Batch) < batch.HeaderSize {
		return false
	}
	if run.opened == nil {
		run.opened = map[string][]byte{}
	}
	run.opened[string(produce.Batch[batch.HeaderSize:])] = records
	c.text += "\n0 ~" + digits // keeps the records when the run is saved again
	return true
}

// open implements Config.Open with the records that the recording carries.
func (run *replay) open(batches []byte) (all []byte) {
	for {
		h, err := batch.Parse(batches)
		if err != nil {
			return all
		}
		stored := batches[:h.Size()]
		batches = batches[h.Size():]
		if records, ok := run.opened[string(stored[batch.HeaderSize:])]; ok && h.Codec() != batch.None {
			start := len(all)
			all = append(append(all, stored[:batch.HeaderSize]...), records...)
			batch.SealDecompressed(all[start:])
		} else {
			all = append(all, stored...)
		}
	}
}
