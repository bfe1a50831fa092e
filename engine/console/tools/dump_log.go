package tools

import (
	"math"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// dump holds the options of kafka-dump-log.
type dump struct {
	*runner
	deep, contents, metadata bool
	left                     int // how many more bytes can be decompressed
}

// toolDumpLog implements kafka-dump-log for log segments (Kafka's class DumpLogSegments). The files
// are those of the partition leader.
func toolDumpLog(r *runner, o *options) {
	d := &dump{runner: r, contents: o.has("print-data-log"), metadata: !o.has("skip-record-metadata"), left: maxDecompressedBytes}
	d.deep = d.contents || o.has("deep-iteration")
	maximum := o.number(r, "max-bytes", 0, math.MaxInt32, math.MaxInt32)
	for _, path := range strings.Split(o.require(r, "files"), ",") {
		folder, name := path[:strings.LastIndexByte(path, '/')+1], path[strings.LastIndexByte(path, '/')+1:]
		for _, base := range r.findSegments(folder, name) {
			if r.err == nil && !r.cut {
				d.printSegment(folder, base, maximum)
			}
		}
	}
}

// segmentName returns the name of the file of the segment that begins at an offset.
func segmentName(base int64) string {
	return strings.Repeat("0", 20-len(itoa(base))) + itoa(base) + ".log"
}

// partitionOf returns the partition whose log is in a folder such as /tmp/kafka-logs/orders-0/.
func partitionOf(folder string) protocol.TopicPartition {
	folder = strings.TrimSuffix(folder, "/")
	name := folder[strings.LastIndexByte(folder, '/')+1:]
	dash := strings.LastIndexByte(name, '-')
	p, err := strconv.ParseUint(name[dash+1:], 10, 31)
	if err != nil || dash < 0 {
		return protocol.TopicPartition{}
	}
	return protocol.TopicPartition{Topic: name[:dash], Partition: protocol.Partition(p)}
}

// findSegments returns the base offsets of the segments that a file name means. The name *.log means all
// segments of the folder.
func (r *runner) findSegments(folder, name string) []int64 {
	base, err := texts.ParseUpTo(strings.TrimSuffix(name, ".log"), math.MaxInt64)
	named, at := err == nil && segmentName(int64(base)) == name, partitionOf(folder)
	if r.err != nil {
		return nil
	} else if at.Topic == "" || !named && name != "*.log" {
		r.fail(texts.Say("kafka-dump-log reads only log segments here. Example: {0}", texts.Words+"--files "+protocol.DefaultLogDir+"/orders-0/"+segmentName(0)))
		return nil
	}
	if r.admin().requirePartitions(at.Topic, int32(at.Partition)); r.err != nil {
		return nil
	}
	t, _ := r.world.Engine().Topic(at.Topic)
	bases, list := r.world.Engine().Segments(t.ID, at.Partition), ""
	for _, b := range bases {
		if list += ", " + segmentName(b); named && b == int64(base) {
			return []int64{b}
		}
	}
	if named {
		r.fail(texts.Say("{0} has no such segment. Choose from: {1}", at.String(), "*.log"+list))
	}
	return bases
}

// printSegment prints the batches that lie within the first most bytes of a segment.
func (d *dump) printSegment(folder string, base, maximum int64) {
	path, position := folder+segmentName(base), int64(0)
	d.say("Dumping " + path)
	d.say("Log starting offset: " + itoa(base))
	d.readSegment(partitionOf(folder), base, func(batches []byte) (more bool) {
		for h := (batch.Header{}); len(batches) > 0; batches, position = batches[h.Size():], position+int64(h.Size()) {
			if h.Read(batches) != nil || position+int64(h.Size()) > maximum || d.cut || d.err != nil {
				return false
			}
			d.printBatch(&h, batches[:h.Size()], position)
		}
		return true
	})
}

// readSegment passes the batches of a segment to visit, until visit returns false. It leaves out the batches below the
// log start offset, which Kafka's file would still hold.
func (r *runner) readSegment(at protocol.TopicPartition, base int64, visit func(batches []byte) bool) {
	e := r.world.Engine()
	t, _ := e.Topic(at.Topic)
	v, _ := e.Partition(t.ID, at.Partition)
	end := int64(v.LogEnd)
	for _, later := range e.Segments(t.ID, at.Partition) {
		if later > base {
			end = min(end, later)
		}
	}
	for next := max(base, int64(v.LogStart)); next < end; {
		one := e.Peek(t.ID, at.Partition, protocol.Offset(next), 1)
		h, err := batch.Parse(one)
		if err != nil || h.BaseOffset >= end || !visit(r.world.Masked(one)) {
			return
		}
		next = h.NextOffset()
	}
}

func (d *dump) printBatch(h *batch.Header, bytes []byte, position int64) {
	horizon := "OptionalLong.empty"
	if ms, ok := h.DeleteHorizon(); ok {
		horizon = "OptionalLong[" + itoa(ms) + "]"
	}
	d.say("baseOffset: " + itoa(h.BaseOffset) + " lastOffset: " + itoa(h.LastOffset()) + " count: " + itoa(int64(h.Count)) +
		" baseSequence: " + itoa(int64(h.BaseSequence)) + " lastSequence: " + itoa(int64(h.LastSequence())) +
		" producerId: " + itoa(h.ProducerID) + " producerEpoch: " + itoa(int64(h.ProducerEpoch)) + " partitionLeaderEpoch: " + itoa(int64(h.LeaderEpoch)) +
		" isTransactional: " + strconv.FormatBool(h.IsTransactional()) + " isControl: " + strconv.FormatBool(h.IsControl()) + " deleteHorizonMs: " + horizon +
		" position: " + itoa(position) + " " + h.TimestampType() + ": " + itoa(h.MaxTimestamp) + " size: " + itoa(int64(h.Size())) +
		" magic: 2 compresscodec: " + h.Codec().String() + " crc: " + itoa(int64(h.CRC)) + " isvalid: " + strconv.FormatBool(batch.CheckCRC(bytes) == nil))
	if d.deep && h.Codec() != batch.None {
		bytes = d.script.Decompress(bytes)
	}
	if d.left -= len(bytes); d.left < 0 {
		d.fail(texts.Say("These records take more than 32 MB. Ask for fewer with --max-bytes."))
	} else if d.deep {
		it := batch.Records(bytes)
		for in := (batch.Record{}); !d.cut && it.Next(&in); {
			d.say(d.recordText(h, &in))
		}
		d.check(it.Err())
	}
}

func (d *dump) recordText(h *batch.Header, in *batch.Record) (text string) {
	size := func(b []byte) string {
		if b == nil {
			return "-1"
		}
		return itoa(int64(len(b)))
	}
	if d.metadata {
		sequence, keys := int32(-1), ""
		if h.BaseSequence >= 0 {
			sequence = batch.AddSequence(h.BaseSequence, in.OffsetDelta)
		}
		for headers, one := in.Headers(), (batch.RecordHeader{}); len(keys) < 1<<16 && headers.Next(&one); {
			keys += "," + string(one.Key)
		}
		text = " offset: " + itoa(h.BaseOffset+int64(in.OffsetDelta)) + " " + h.TimestampType() + ": " + itoa(h.Timestamp(in)) + " keySize: " + size(in.Key) +
			" valueSize: " + size(in.Value) + " sequence: " + itoa(int64(sequence)) + " headerKeys: [" + strings.TrimPrefix(keys, ",") + "]"
	}
	if marker, err := batch.ParseEndTxn(in); h.IsControl() && d.metadata && err == nil {
		kind := "ABORT"
		if marker.Commit {
			kind = "COMMIT"
		}
		text += " endTxnMarker: " + kind + " coordinatorEpoch: " + itoa(int64(marker.CoordinatorEpoch))
	}
	if d.contents && !h.IsControl() && in.Key != nil {
		text += " key: " + string(in.Key)
	}
	if d.contents && !h.IsControl() && in.Value != nil {
		text += " payload: " + string(in.Value)
	}
	if text == "" {
		return ""
	}
	return "|" + string([]rune(text)) // the conversion replaces invalid UTF-8
}
