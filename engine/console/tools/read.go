package tools

import (
	"cmp"
	"errors"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Size limits in bytes. maxFetchBytes limits one fetch. maxDecompressedBytes limits the decompressed batches of one command,
// and also its printed text.
const (
	maxFetchBytes        = 1 << 20
	maxDecompressedBytes = 32 << 20
)

// printer prints the records that are in the cluster now. A consumption selects the records.
type printer struct {
	*admin
	*consumption
	maximum, count    int // the limit for printed records, and their number so far
	unpacked, printed int // the sizes of the decompressed batches and of the printed text so far, in bytes
}

// hasRoom reports whether another record can be printed.
func (p *printer) hasRoom() bool { return p.count < p.maximum && !p.r.cut && p.r.err == nil }

// failIfTooLarge fails the command if it has read or printed more than maxDecompressedBytes, and reports whether it did.
func (p *printer) failIfTooLarge() bool {
	if max(p.unpacked, p.printed) > maxDecompressedBytes {
		p.r.fail(texts.Say("These records take more than 32 MB. Ask for fewer with --max-messages."))
	}
	return p.r.err != nil
}

// printRecord prints a record and reports whether the record was written. The caller must not commit a record that
// was not written.
func (p *printer) printRecord(rec *record) bool {
	r := p.r
	if !p.hasRoom() {
		return false
	}
	if r.script.MaxOutput > 0 {
		rec.Key, rec.Value = rec.Key[:min(len(rec.Key), r.script.MaxOutput)], rec.Value[:min(len(rec.Value), r.script.MaxOutput)]
	}
	text := p.Format(nil, rec)
	if p.printed += len(text); p.failIfTooLarge() {
		return false
	}
	r.sayAsIs(string([]rune(strings.TrimSuffix(string(text), "\n")))) // the conversion replaces invalid UTF-8
	if !r.cut {
		p.count++
	}
	return !r.cut
}

// offsetRange is the part of a partition that is still to be printed.
type offsetRange struct {
	at         protocol.TopicPartition
	start      int64 // the log start offset
	next, end  int64 // the next offset to print, and the first offset not to print
	deliveries int32 // the delivery count of the records in a share group
}

// findRanges returns the range to print for each partition, up to the current high watermark. A partition that
// cannot be read is left out and reported when the command ends.
func (p *printer) findRanges(parts []protocol.TopicPartition) (list []offsetRange) {
	starts, ends := p.listOffsets(parts, protocol.TimestampEarliest), p.listOffsets(parts, protocol.TimestampLatest)
	for i, at := range parts {
		g := offsetRange{at: at, start: int64(starts[i].Offset), end: int64(ends[i].Offset)}
		offset, timestamp := p.Start()
		switch err := cmp.Or(starts[i].Err, ends[i].Err); {
		case err != nil:
			p.deferFailure(at, err)
			continue
		case offset >= 0 && (offset < g.start || offset > g.end):
			p.r.runPart(func() {
				p.r.fail("--offset " + p.Offset + ": the log of " + at.String() + " goes from " + itoa(g.start) + " to " + itoa(g.end))
			})
			continue
		case offset >= 0:
			g.next = offset
		case timestamp == protocol.TimestampEarliest:
			g.next = g.start
		default:
			g.next = max(g.start, g.end-p.Last)
		}
		list = append(list, g)
	}
	return list
}

// deferFailure records that a partition could not be read, unless err is nil. The command continues.
func (p *printer) deferFailure(at protocol.TopicPartition, err error) {
	if err != nil {
		p.r.runPart(func() { p.r.fail(at.String() + " was not read: " + err.Error()) })
	}
}

// readRanges prints the records of the ranges, and advances each range past its printed records.
func (p *printer) readRanges(list []offsetRange) {
	for i := range list {
		p.deferFailure(list[i].at, p.readRange(&list[i]))
	}
}

func (p *printer) readRange(g *offsetRange) error {
	topic, leader, err := p.leader(g.at)
	// With read_committed, an open transaction ends the loop: the fetch then makes no progress.
	for before := int64(-1); err == nil && before < g.next && g.next < g.end && p.hasRoom(); {
		before = g.next
		reply := p.request(leader, &protocol.Fetch{MaxBytes: maxFetchBytes, Committed: p.Committed,
			Parts: []protocol.FetchPart{{Topic: topic, Partition: g.at.Partition, Offset: protocol.Offset(g.next), MaxBytes: maxFetchBytes}}})
		body, ok := reply.Body.(*protocol.FetchReply)
		if !ok {
			return missingBodyError(reply.Code, reply.Reason)
		}
		if err = failure(body.Parts[0].Code, ""); err == nil {
			err = p.printBatches(g, body.Parts[0].Records, body.Parts[0].Aborted)
		}
	}
	return err
}

// printBatches prints the fetched records that are in a range, and advances the range. It skips transaction
// markers and the records of aborted transactions.
func (p *printer) printBatches(g *offsetRange, batches []byte, aborted []protocol.AbortedTxn) error {
	filter := client.AbortFilter{Ahead: aborted}
	for g.next < g.end {
		h, err := batch.Parse(batches)
		if errors.Is(err, batch.ErrShort) { // brokers truncate the last batch
			return nil
		} else if err != nil {
			return err
		}
		if !filter.Hides(&h) && h.NextOffset() > g.next {
			if whole, err := p.printBatch(g, &h, batches[:h.Size()]); !whole {
				return err
			}
		}
		g.next, batches = min(max(g.next, h.NextOffset()), g.end), batches[h.Size():]
	}
	return nil
}

// printBatch prints those records of a batch that are within the offset range. The first result reports whether
// all these records were written.
func (p *printer) printBatch(g *offsetRange, h *batch.Header, bytes []byte) (whole bool, err error) {
	if h.Codec() != batch.None {
		bytes = p.r.script.Decompress(bytes)
	}
	if p.unpacked += len(bytes); p.failIfTooLarge() {
		return false, nil
	}
	return g.visit(h, bytes, p.printRecord)
}

// visit passes those records of an uncompressed batch that are within the range to a function, until that returns
// false. It advances the range past the accepted records, and reports whether these were all.
func (g *offsetRange) visit(h *batch.Header, bytes []byte, accept func(rec *record) bool) (whole bool, err error) {
	it := batch.Records(bytes)
	for in := (batch.Record{}); it.Next(&in); {
		rec := record{TopicPartition: g.at, Offset: h.BaseOffset + int64(in.OffsetDelta), Timestamp: h.Timestamp(&in), LogAppendTime: h.IsLogAppendTime(),
			Key: in.Key, Value: in.Value, Deliveries: g.deliveries}
		if rec.Offset < g.next || rec.Offset >= g.end {
			continue
		}
		for headers, one := in.Headers(), (batch.RecordHeader{}); headers.Next(&one); {
			rec.Headers = append(rec.Headers, one)
		}
		if !accept(&rec) {
			return false, nil
		}
		g.next = rec.Offset + 1
	}
	return it.Err() == nil, it.Err()
}

// Lines returns the formatted records of an uncompressed batch, from the offset first up to end. A record's bytes never
// become a translatable phrase.
func (s *consumption) Lines(at protocol.TopicPartition, bytes []byte, first, end int64, deliveries int32) (lines []string) {
	if h, err := batch.Parse(bytes); err == nil {
		g := offsetRange{at: at, next: first, end: end, deliveries: deliveries}
		_, _ = g.visit(&h, bytes[:h.Size()], func(rec *record) bool { // a damaged batch has ended the consumer before
			if text := s.Format(nil, rec); len(text) > 0 {
				lines = append(lines, texts.Plain(strings.ToValidUTF8(strings.TrimSuffix(string(text), "\n"), "\uFFFD")))
			}
			return true
		})
	}
	return lines
}

// readInGroup prints records as if the tool were the only member of a group, and then commits the offsets after
// the printed records. If a partition has a valid committed offset, reading starts there and not at the requested
// start.
func (p *printer) readInGroup(parts []protocol.TopicPartition) {
	group := p.Group
	if g := p.findGroup(group); g != nil && len(g.Members) > 0 {
		p.r.fail(texts.Say("Group {0} has members, so this consumer would get only some of the partitions. To join the group, use: {1}", texts.Excerpt(group), "consumer add c9 group="+group+" topics="+parts[0].Topic))
	}
	committed := p.committed(group)
	if p.r.err != nil {
		return
	}
	list := p.findRanges(parts)
	for i := range list {
		g := &list[i]
		if old := committedAt(committed, &g.at); old != nil && int64(old.Offset) >= g.start && int64(old.Offset) <= g.end {
			g.next = int64(old.Offset)
		}
	}
	p.readRanges(list)
	cmd := &protocol.OffsetCommit{Group: group, Generation: -1}
	for _, g := range list {
		cmd.Offsets = append(cmd.Offsets, protocol.CommitOffset{Topic: g.at.Topic, Partition: g.at.Partition, Offset: protocol.Offset(g.next), LeaderEpoch: -1})
	}
	if cmd.Offsets != nil {
		p.r.did.Sent = true
		reply := p.askGroup(group, cmd)
		p.failOnReply("", &reply)
	}
}
