package stage

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// isOffline reports whether a replica cannot be reached: its broker is down or silent, or its disk has failed.
func isOffline(r *frame.Replica) bool {
	return r.State == frame.ReplicaOffline
}

// isStopped reports whether a replica neither answers nor copies.
func (v *brokers) isStopped(r *frame.Replica) bool {
	i := slices.IndexFunc(v.Frame.Brokers, func(b frame.Broker) bool { return b.ID == r.Broker })
	if isOffline(r) || i < 0 {
		return true
	}
	_, stopped := brokerState(&v.Frame.Brokers[i])
	return stopped
}

// drawPartition draws one row: the partition's name, its wires and its replicas.
func (v *brokers) drawPartition(index int) {
	f, log := v.Frame, &v.Frame.Logs[index]
	topic := f.Topics[log.Topic].Name
	id := topic + "-" + number(log.Partition)
	row, _ := v.replicaAt(index, 0)
	x, y, above := v.table.X-v.labels, row.middle(), texts.Say("partition")
	if f.Logs[0].Topic != f.Logs[len(f.Logs)-1].Topic {
		above = topic
	}
	switch look := lineOrStrong(log.Problem != ""); {
	case v.labels > 30 && row.H >= 2*cardLine+4:
		v.small("word "+id, frame.FormText, frame.LookFaint, x+2, y-10, v.labels-4, above)
		v.Text("label "+id, frame.FormText, look, x+2, y+9, v.labels-4, number(log.Partition)).Size = 18
	case above == topic:
		v.small("label "+id, frame.FormText, look, x+2, y, v.labels-4, id)
	default:
		v.Text("label "+id, frame.FormRight, look, v.table.X-6, y, v.labels-4, number(log.Partition))
	}
	v.inspect("partition "+id, "partitions", aboutLog(f, "log", log), texts.Say("Partition {0}", number(log.Partition)), Rect{x, row.Y, v.labels, row.H})
	for i := range log.Replicas {
		r := &log.Replicas[i]
		if at, ok := v.replicaAt(index, r.Broker); ok {
			if r.Broker == log.Leader {
				v.drawWires(index, id, at, v.isStopped(r))
			}
			v.drawReplica(index, r, id+" "+number(r.Broker), at)
		}
	}
}

// drawWires joins a partition leader to its producers, and to its owners.
func (v *brokers) drawWires(index int, id string, at Rect, blocked bool) {
	f, look := v.Frame, frame.LookWire
	if blocked {
		look = frame.LookBlocked
	}
	for i := range f.Producers[:min(len(f.Producers), 4)] {
		if p := &f.Producers[i]; p.Topic == f.Topics[f.Logs[index].Topic].Name && len(v.producers) > 0 {
			v.drawPath("wire "+id+" "+p.Name, look, 0, v.produceWay(p.Name, at))
		}
	}
	if len(f.Producers) == 0 && len(v.producers) > 0 {
		v.drawPath("wire "+id+" by hand", look, 0, v.produceWay(v.producers[0].name, at))
	}
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Log) == index && m.Member >= 0 {
			member := &f.Groups[m.Group].Members[m.Member]
			v.drawPath("wire "+id+" to "+f.Groups[m.Group].Name, look, member.Color, v.fetchWay(at, member))
		}
	}
}

// drawReplica draws the role of a replica, its newest records, and what is wrong with it.
func (v *brokers) drawReplica(index int, r *frame.Replica, id string, at Rect) {
	f, log := v.Frame, &v.Frame.Logs[index]
	leads, stopped, pad := r.Broker == log.Leader, v.isStopped(r), min(8, at.W/14)
	outline := frame.LookFollower
	if leads {
		outline = frame.LookLeader
	}
	v.Add("replica "+id, frame.FormBox, outline, at).About = aboutLog(f, "log", log)
	boxes := Rect{at.X + pad - boxGap, at.Y + 4, at.W - 2*pad + boxGap, at.H - 8}
	role, faulty := v.roleOf(log, r, false)
	short, _ := v.roleOf(log, r, true)
	large := at.H >= 72+minLargeHeight && boxes.W >= 3*(minLargePitch+4)
	if v.pitch >= rolePitch {
		boxes.Y, boxes.H = at.Y+24, min(30, at.H-28)
		look := lineLook(faulty)
		if leads && !faulty {
			look = frame.LookStrong
		}
		v.say("role "+id, frame.FormText, look, Rect{at.X + pad, at.Y + 12, at.W - pad - 2, 0}, SmallFont, role, short)
	} else if faulty && at.W >= 170 {
		v.say("role "+id, frame.FormRight, frame.LookAlert, Rect{at.right() - 4, at.middle(), 90, 0}, SmallFont, short)
		boxes.W -= 90
	}
	if large {
		boxes.Y, boxes.H = boxes.Y+offsetsHeight-2, min(52, at.H-64-cardLine/2)
	}
	if note, faulty := v.noteOf(log, r, stopped); v.pitch >= notePitch {
		below := at.bottom() - boxes.bottom() - 2
		v.say("note "+id, frame.FormText, lineLook(faulty), Rect{at.X + pad, boxes.bottom() + below/2 + 1, at.W - pad - 2, below}, SmallFont, note)
	}
	v.drawCopy(index, r, id, boxes, stopped, large)
}

// drawCopy draws the newest records of a replica. All replicas of a partition show the same offsets, unless one is so
// far behind that it would show none.
func (v *brokers) drawCopy(index int, r *frame.Replica, id string, at Rect, stopped, large bool) {
	log, end, last := &v.Frame.Logs[index], r.LEO, lostEnd(&v.Frame.Logs[index])
	if r.Broker == log.Leader {
		end = max(end, last)
	}
	for _, o := range log.Replicas {
		last = max(last, o.LEO)
	}
	pitch, top := min(at.W, int32(max(2, len(number(last))))*digitWidth+smallPadding), at.Y-6
	if large {
		pitch, top = at.W/max(2, at.W/(at.H+6)), at.Y-offsetsHeight
	}
	n := int64(at.W / pitch)
	first := max(last-n, log.LogStart)
	if end <= first {
		first = max(end-(n+1)/2, 0)
	}
	at.W = int32(n) * pitch
	s := v.newStrip("copy "+id, index, at, top, at.bottom()+3, pitch, first, large)
	if r.Broker != log.Leader {
		v.Strips = v.Strips[:len(v.Strips)-1] // the keyboard walks over the leader's records
	}
	from := max(first-1, r.LogStart)
	cells := v.cellsOf(log, from, end)
	for o := from; o < end; o++ {
		cell := &cells[o-from]
		look, color, under := v.rows[index].lookOf(o, cell)
		switch {
		case o >= r.LEO:
			look, color, under = frame.LookLost, 0, 0
		case r.Diverged >= 0 && o >= r.Diverged || o >= log.LEO:
			look, color, under, cell = frame.LookDiverged, 0, 0, &frame.Cell{}
			if i := o - r.Diverged; i >= 0 && i < int64(len(r.Own)) {
				cell = &r.Own[i]
			}
		case stopped:
			look, color, under = frame.LookOffline, 0, 0
		}
		v.addRecord(&s, v.rows[index], o, cell, look, color, under)
	}
	switch {
	case r.Broker != log.Leader || len(log.Replicas) == 1:
	case s.has(log.HW):
		wider := s.wider(Rect{at.X - 6, at.Y - 8, at.W + 15, 16})
		wider.drawWatermark(v.Frame, log)
	case v.pitch >= rolePitch && at.W >= 260: // it is left of the records
		text := texts.Say("back at offset {0}", number(log.HW))
		v.small("early "+id, frame.FormRight, frame.LookPending, at.right(), top-6, at.W*2/3, text)
		v.Add(id+" watermark", frame.FormPointer, frame.LookWatermark, Rect{X: at.right() - TextWidth(text, SmallFont) - 8, Y: top - 2, H: -8}).About = aboutLog(v.Frame, "edge", log, "hw")
	}
}

// roleOf names the role of a replica, in a word or two if short is set.
func (v *brokers) roleOf(log *frame.Log, r *frame.Replica, short bool) (role string, faulty bool) {
	role, state, faulty := texts.Say("follower"), texts.Say("in sync"), true
	if len(log.Replicas) == 1 {
		role = texts.Say("the only replica")
	}
	switch {
	case r.State == frame.ReplicaOffline:
		state = texts.Say("down")
	case v.isStopped(r):
		state = texts.Say("no answer")
	case r.Broker == log.Leader:
		return texts.Say("leader"), false
	case r.State == frame.ReplicaAdded:
		state, faulty = texts.Say("joins"), false
	case r.State == frame.ReplicaRemoved:
		state, faulty = texts.Say("leaves"), false
	case !r.InSync:
		state = texts.Say("out of sync")
	case short && v.column >= 72:
		return role, false
	default:
		faulty = false
	}
	if short {
		return state, faulty
	}
	if r.Broker == log.Leader {
		role = texts.Say("leader")
	}
	return texts.Say("{0}, {1}", role, state), faulty
}

// offsetsText names the offsets from first up to end.
func offsetsText(first, end int64) string {
	if end-first == 1 {
		return texts.Say("offset {0}", number(first))
	}
	return texts.Say("{0} to {1}", number(first), number(end-1))
}

// noteOf returns the sentence below the records of a replica, or "".
func (v *brokers) noteOf(log *frame.Log, r *frame.Replica, stopped bool) (note string, faulty bool) {
	if r.Broker != log.Leader {
		switch {
		case r.Diverged >= 0 && r.LEO > r.Diverged && v.nothingIsLost():
			return texts.Say("never confirmed: {0}", offsetsText(r.Diverged, r.LEO)), false
		case r.Diverged >= 0 && r.LEO > r.Diverged:
			return texts.Say("will delete {0}", offsetsText(r.Diverged, r.LEO)), true
		case log.Leader < 0:
			return texts.Say("no leader"), true
		case r.LEO >= 0 && r.LEO < log.LEO && (stopped || !r.InSync):
			return texts.Say("lacks {0}", offsetsText(r.LEO, log.LEO)), true
		case r.LEO >= 0 && log.LEO-r.LEO > 4:
			return texts.Say("copies {0}", offsetsText(r.LEO, log.LEO)), false
		}
		return "", false
	}
	var synced, awaited []string
	for i := range log.Replicas {
		if o := &log.Replicas[i]; o.InSync {
			if synced = append(synced, number(o.Broker)); o != r && (v.isStopped(o) || o.LEO <= log.HW && log.Problem != "") {
				awaited = append(awaited, number(o.Broker))
			}
		}
	}
	own, hasOwn := ownOffset(v.Frame, log)
	lost := slices.IndexFunc(log.Ranges, func(x frame.Range) bool { return x.Kind == frame.RangeLost })
	switch {
	case stopped:
		return texts.Say("nobody can write or read"), true
	case lost >= 0:
		return texts.Say("lost: {0}", offsetsText(log.Ranges[lost].First, log.Ranges[lost].End)), true
	case len(awaited) > 0 && (log.HW < log.LEO || log.Problem == ""):
		return texts.Say("waits for broker {0}", strings.Join(awaited, ", ")), true
	case hasOwn && log.Problem == "":
		return texts.Say("your record: offset {0}", number(own)), false
	case log.Led >= 0 && log.Led != log.Leader:
		return texts.Say("took over from broker {0}", number(log.Led)), false
	case len(log.Replicas) > 1 && len(synced) < int(v.Frame.Topics[log.Topic].MinISR):
		return texts.Say("in sync: {0}, too few", strings.Join(synced, ", ")), true
	case len(log.Replicas) > 1:
		return texts.Say("in sync: {0}", strings.Join(synced, ", ")), false
	}
	return log.Problem, true
}

// drawTiles draws many partitions: each replica is a small tile in the column of its broker.
func (v *brokers) drawTiles() {
	f := v.Frame
	for c, b := range v.shown {
		area := Rect{v.table.X + int32(c)*v.column + 2, v.table.Y + v.head, v.column - v.gap() - 4, v.table.H - v.head - 2}
		var logs []int
		var replicas []*frame.Replica
		for i := range f.Logs {
			if j := slices.IndexFunc(f.Logs[i].Replicas, func(r frame.Replica) bool { return r.Broker == b.ID }); j >= 0 {
				logs, replicas = append(logs, i), append(replicas, &f.Logs[i].Replicas[j])
			}
		}
		columns := max(1, area.W/32)
		lines := (int32(len(logs)) + columns - 1) / columns
		width, height := area.W/columns, min(max(area.H/max(1, lines), 18), 30)
		places := int(max(0, area.H) / height * columns)
		for i, index := range logs[:min(len(logs), places)] {
			log, r, id := &f.Logs[index], replicas[i], "tile "+number(b.ID)+" "+number(index)
			at := Rect{area.X + int32(i)%columns*width, area.Y + int32(i)/columns*height, width - 2, height - 2}
			text, look := "P"+number(log.Partition), lineLook(!r.InSync || v.isStopped(r))
			if i == places-1 && len(logs) > places {
				text, look = "+"+number(len(logs)-i), frame.LookFaint
			} else if r.Broker == log.Leader {
				v.Add("leader "+id, frame.FormBox, frame.LookLeader, at).About = aboutLog(f, "log", log)
				look = lineOrStrong(look == frame.LookAlert)
			}
			v.small(id, frame.FormCentered, look, at.X+at.W/2, at.middle(), 0, text).About = aboutLog(f, "log", log)
		}
	}
}
