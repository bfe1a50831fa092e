package room_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// This file reads the shapes of a frame for TestRandomStories, and compares them with what the consumers did.

// lagMs is the longest time for which a consumer and the brokers can disagree, because requests are on their way.
const lagMs = 2500

// picture is what a viewer sees in a frame.
type picture struct {
	readers [room.TabsPartitions]string // the ends of the wires; "": no wire
	status  map[string]string           // the text in each consumer's window
	colors  map[string]uint8
	boxes   []box
}

// box is one drawn record.
type box struct {
	place
	look         frame.Look
	color        uint8
	isDue, start bool // it has the bar "to be repeated"; a new reader's start is marked before it
}

// memory is what the checks remember from earlier frames.
type memory struct {
	before       picture
	checkedTo    int                                  // the length of the log at the previous frame
	since        [room.TabsPartitions]protocol.Time   // when each wire last changed
	unread       [room.TabsPartitions][]protocol.Time // the frames in which each partition had no wire
	announced    map[place]bool                       // the records that any rebalance has counted as repeats
	repeatAt     protocol.Time                        // the newest repeat
	began        protocol.Time
	headline     string
	generation   int32
	rebalancedAt protocol.Time // when the generation or the epoch last changed
}

func newMemory() memory { return memory{announced: map[place]bool{}} }

// start begins the checks. The room's opening has run before.
func (p *play) start() {
	p.checkedTo, p.began = len(p.log), p.now
	p.before = readPicture(&p.r.Picture(48, "\n1600 1000 topic billing").Stage)
	p.noteAnnounced()
	for i := range p.since {
		p.since[i] = p.now
	}
}

var wireID, layerID = regexp.MustCompile(`^wire orders-(\d) (\w+)`), regexp.MustCompile(`orders-(\d)`)

var statusTag = regexp.MustCompile(`^(static|Eager|Cooperative|KIP-848), `)

func atoi(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func readPicture(s *frame.Stage) picture {
	p, layers := picture{status: map[string]string{}, colors: map[string]uint8{}}, map[string]*frame.Shape{}
	var marks, boxes []frame.Shape // with the partition in Size, and X from the picture's edge
	for i, shape := range s.Shapes {
		kind, name, _ := strings.Cut(shape.ID, " ")
		if layer := layers[shape.Layer]; layer != nil {
			shape.X += layer.X + layer.Shift
			shape.Size = int32(atoi(layerID.FindStringSubmatch(layer.ID)[1]))
		}
		switch {
		case shape.Form == frame.FormLayer:
			layers[shape.ID] = &s.Shapes[i]
		case kind == "wire" && wireID.MatchString(shape.ID):
			match := wireID.FindStringSubmatch(shape.ID)
			p.readers[atoi(match[1])] = match[2]
		case kind == "name":
			p.colors[name] = shape.Color
		case kind == "status":
			p.status[name] = statusTag.ReplaceAllString(texts.Plain(shape.Text), "")
		case shape.ID == "" && (shape.Form == frame.FormBox || shape.Form == frame.FormRecord):
			if shape.X >= layers[shape.Layer].X { // The others have glided out of sight.
				boxes = append(boxes, shape)
			}
		case shape.Look == frame.LookStart && kind == "start", kind == "due" && shape.Form == frame.FormLine:
			marks = append(marks, shape)
		}
	}
	for _, shape := range boxes {
		b := box{place: place{protocol.Partition(shape.Size), protocol.Offset(shape.Offset)}, look: shape.Look, color: shape.Color}
		for _, m := range marks {
			b.isDue = b.isDue || m.Size == shape.Size && m.Form == frame.FormLine && m.X <= shape.X+shape.W/2 && shape.X+shape.W/2 <= m.X+m.W
			b.start = b.start || m.Size == shape.Size && m.Form == frame.FormBox && m.X < shape.X+2 && m.X > shape.X-6
		}
		p.boxes = append(p.boxes, b)
	}
	return p
}

func (p *play) checkFrame(s *frame.Stage) {
	now := readPicture(s)
	p.headline = texts.Plain(s.Title) + " " + texts.Plain(s.Detail)
	p.noteAnnounced()
	if generation := p.audit.generation(); generation != p.memory.generation {
		p.memory.generation, p.rebalancedAt = generation, p.now
	}
	p.checkBoxes(&now)
	p.checkWires(&now)
	p.checkWindows(&now)
	p.checkHeadline(&now)
	p.before, p.checkedTo = now, len(p.log)
}

func (p *play) noteAnnounced() {
	for _, r := range p.history().Records {
		for _, x := range r.Handovers {
			for _, run := range x.Repeats {
				for o := run.First; o < run.End; o++ {
					p.announced[place{x.Partition, o}] = true
				}
			}
		}
	}
}

// checkBoxes checks that a box has the colour of the consumer that last processed its record, and shows a repeat.
func (p *play) checkBoxes(now *picture) {
	if len(now.boxes) < room.TabsPartitions {
		p.fail("the picture has only %d boxes", len(now.boxes))
	}
	for _, b := range now.boxes {
		by := p.by[b.place]
		switch color, isDrawn := now.colors[last(by)]; {
		case b.look == frame.LookWorking:
		case (b.look == frame.LookTwice) != (len(by) > 1), (b.look == frame.LookWaiting) != (len(by) == 0):
			p.fail("%v has the look %d, and was processed by %v", b.place, b.look, by)
		case isDrawn && color != b.color:
			p.fail("%v has the colour %d, and was processed by %v", b.place, b.color, by)
		}
	}
}

func last(names []string) string {
	if len(names) == 0 {
		return ""
	}
	return names[len(names)-1]
}

// checkWires checks that a consumer processes only partitions with a wire to it, unless it is drawn as out of the
// group. It checks that each repeat is part of a rebalance, and that a wire leads to a consumer with that partition.
func (p *play) checkWires(now *picture) {
	for i := p.checkedTo; i < len(p.log); i++ {
		w := &p.log[i]
		status := now.status[w.name] + p.before.status[w.name]
		isOut := strings.Contains(status, "zombie") || strings.Contains(status, "too slow") || strings.Contains(p.headline, w.name+" processed")
		w.isUnwired = now.readers[w.partition] != w.name && p.before.readers[w.partition] != w.name
		if w.isUnwired && !isOut {
			p.fail("%s processed %v without a wire", w.name, w.place)
		}
		if len(p.by[w.place]) > 1 {
			if p.repeatAt = w.at; !p.announced[w.place] {
				p.fail("%v was processed by %v, and no rebalance counts it", w.place, p.by[w.place])
			}
		}
	}
	for i, name := range now.readers {
		if name != p.before.readers[i] {
			p.since[i] = p.now
		}
		if name == "" {
			p.unread[i] = append(p.unread[i], p.now)
			continue
		}
		has := slices.ContainsFunc(p.viewOf(name).Partitions, func(v client.PartitionView) bool { return int(v.Partition) == i })
		if has && p.isRunning(name) {
			p.since[i] = p.now
		} else if p.now-p.since[i] > lagMs {
			p.fail("partition %d has a wire to %s, which is %q and has it: %t", i, name, p.stateOf(name), has)
		}
	}
}

// checkWindows checks that a window shows a frozen or crashed process as stopped, and a running member as not stopped. A
// process that ends before it has joined leaves the window as it was.
func (p *play) checkWindows(now *picture) {
	for name, status := range now.status {
		if !slices.Contains(p.names, name) || p.lastEventAt(name) > p.now-lagMs {
			continue
		}
		state := p.stateOf(name)
		if isStopped := stoppedStatus.MatchString(status); isStopped && p.viewOf(name).State == client.Stable && state == "" || !isStopped && (state == "frozen" || state == "crashed") {
			p.fail("the window of %s says %q, and its process is %q", name, status, state)
		}
	}
}

var stoppedStatus = regexp.MustCompile(`^(frozen|crashed|closed)`)

func (p *play) lastEventAt(name string) protocol.Time {
	for _, e := range slices.Backward(p.events) {
		if e.name == name {
			return e.at
		}
	}
	return 0
}
