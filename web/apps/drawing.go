package apps

import (
	"cmp"
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
)

const (
	maxBars = 16 // the maximum number of partitions that a topic draws one by one
	// minBarScale is the smallest lag that fills a bar, so that a small lag looks small.
	minBarScale = 200
)

// hue returns the colour of the i-th part. It leaves out the page's colour 2, a brown that resembles an alarm.
func hue(i int) int {
	hues := [...]int{1, 3, 6, 4, 5}
	return hues[i%len(hues)]
}

// drawing is the picture of an application while a follower builds it.
type drawing struct {
	App
	groups   []string          // the groups that belong to the application
	beside   map[string]string // see frame.Apps
	topics   map[string]*Node
	readings []nodeReading
	clipped  bool // the application exceeds a limit of this package

	// The headlines that the follower offers. An alarm matters more than a slow reader, and news matters less.
	alarm, news, calm sentence
	heldUp            string // names the tasks that a slow reader delays; may be empty
}

// sentence is a headline with the text below it.
type sentence struct{ text, detail string }

// nodeReading is the progress of a reader, with the reader's name in a sentence and the node of its topic.
type nodeReading struct {
	reading
	reader string
	node   *Node
}

func newDrawing(kind, name string) *drawing {
	return &drawing{App: App{Label: Label{Name: texts.Name(name), Kind: kind, State: Fine}}, topics: map[string]*Node{}}
}

func (d *drawing) addNode(n *Node) *Node {
	n.index = len(d.Nodes)
	d.Nodes = append(d.Nodes, n)
	return n
}

// addTopic returns the node of a topic, and adds the node if the picture does not have it yet.
func (d *drawing) addTopic(topic, role string) *Node {
	if d.topics[topic] == nil {
		d.topics[topic] = d.addNode(&Node{Kind: TopicNode, Role: role, Name: texts.Name(topic), Topic: texts.Name(topic)})
	}
	return d.topics[topic]
}

func (d *drawing) addArrow(from, to *Node, flow Flow, guess bool) {
	d.Arrows = append(d.Arrows, &Arrow{from: from, to: to, Flow: flow, Guess: guess})
}

// addInput adds the arrow from a topic to the part that reads the topic. The topic must have a node.
func (d *drawing) addInput(part *Node, r reading) {
	flow := r.Flow
	if flow.State = r.topicState(); r.State == Stopped {
		flow.Note = "" // the part has the note, because an arrow has little room
	}
	d.addArrow(d.topics[r.topic], part, flow, false)
	d.addReading(part.Name, r)
	if part.State = worse(part.State, r.State); part.State == Slow {
		part.Note = texts.Say("slow")
	}
}

// markHeld marks a slow part and its slow inputs as held up by another part.
func (d *drawing) markHeld(part *Node) {
	part.State, part.Note = Held, texts.Say("held up")
	for _, a := range d.Arrows {
		if a.to == part && a.State == Slow {
			a.State, a.from.State = Held, Held
		}
	}
}

// markStopped marks a part of which some tasks have no process.
func (n *Node) markStopped(tasks int) {
	if tasks > 0 {
		n.State, n.Note = Stopped, texts.Say("{0} stopped", itoa(tasks))
	}
}

// addReading records the progress of a reader, for the bars and the headline. The topic must have a node.
func (d *drawing) addReading(reader string, r reading) {
	n := d.topics[r.topic]
	d.readings = append(d.readings, nodeReading{r, reader, n})
	n.State, d.State = worse(n.State, r.topicState()), worse(d.State, r.State)
}

// commitGapMs returns the longest time between two commits in a topic. For a topic that the application does not read,
// it returns the longest time in any topic, or maxWindowMs before the second commit.
func (d *drawing) commitGapMs(topic string) (ms int64) {
	for i := range d.readings {
		if d.readings[i].topic == topic {
			return d.readings[i].gapMs
		}
		ms = max(ms, d.readings[i].gapMs)
	}
	return cmp.Or(ms, maxWindowMs)
}

// finish adds the parts of the picture that are the same for every kind of application.
func (d *drawing) finish(o *observation) *App {
	d.addBars()
	d.layOut()
	d.chooseHeadline(o)
	if o.Watched {
		d.Doubts = append(d.Doubts, texts.Say("Rates come from offsets, so they include transaction markers."))
	}
	if d.clipped {
		d.Doubts = append(d.Doubts, texts.Say("This application is too large for the picture, so a part is left out."))
	}
	return &d.App
}

func (d *drawing) addBars() {
	maximum := int64(minBarScale)
	for i := range d.readings {
		for _, p := range d.readings[i].partitions {
			maximum = max(maximum, p.lag)
		}
	}
	for i := range d.readings {
		if r := &d.readings[i]; len(r.partitions) <= maxBars && r.node.Bars == nil {
			for _, p := range r.partitions {
				r.node.Bars = append(r.node.Bars, int(scale(p.lag, 100, maximum)))
			}
		}
	}
}

// chooseHeadline sets the headline. It leaves the headline to the diagnosis if brokers have a fault. An application
// that looks fine also leaves it if the diagnosis has found a problem of the application, or cannot tell.
// So does an application with a backlog that the diagnosis does not report yet, because it may not keep up.
func (d *drawing) chooseHeadline(o *observation) {
	if d.State == Fine && d.news.text == "" && slices.ContainsFunc(d.readings, func(r nodeReading) bool { return r.hasBacklog }) {
		return
	}
	if slices.ContainsFunc(d.readings, func(r nodeReading) bool { return !r.isMeasured }) {
		d.calm = sentence{texts.Say("It is not known yet whether {0} keeps up.", d.Name), texts.Say("Partita needs the offsets of all partitions, and two commits in each.")}
	}
	s := cmp.Or(d.alarm, d.describeWorstReader(), d.news, d.calm)
	if s != d.alarm && s != d.news { // the news follows a slow reader
		s.detail = joinSentences(s.detail, d.news.text)
	}
	elsewhere := ""
	for _, c := range o.Causes {
		isOwn := slices.ContainsFunc(c.Groups, func(group string) bool { return slices.Contains(d.groups, group) })
		switch {
		case c.Kind < diagnosis.Disconnected, d.State == Fine && (isOwn && c.Kind.Harms() || c.Kind == diagnosis.Unknown):
			return
		case !isOwn && c.Kind.Harms() && elsewhere == "":
			elsewhere = texts.Say("Elsewhere in the cluster: {0}", c.Text)
		}
	}
	d.Headline, d.Detail = s.text, joinSentences(s.detail, elsewhere)
}

// worstReading returns the reading in the worst state that has the largest lag, or nil if nothing is read.
func (d *drawing) worstReading() (r *nodeReading) {
	for i := range d.readings {
		next := &d.readings[i]
		if r == nil || worse(r.State, next.State) != r.State || r.State == next.State && next.Lag > r.Lag {
			r = next
		}
	}
	return r
}

// describeWorstReader returns the headline about the reader that is furthest behind, or nothing if all keep up.
func (d *drawing) describeWorstReader() sentence {
	r := d.worstReading()
	if r == nil || r.State == Fine {
		return sentence{}
	}
	lag := texts.Say("The lag in {0} is {1}.", r.node.Name, grouped(r.Lag))
	switch {
	case r.State == Stopped:
		return sentence{texts.Say("{0} does not read all partitions of {1}.", r.reader, r.node.Name), lag}
	case r.State == Catching:
		return sentence{texts.Say("{0} is catching up, and needs about {1} more.", r.reader, span(r.catchUpMs)), lag}
	case r.Rate == 0:
		return sentence{texts.Say("{0} has stopped committing, although records wait.", r.reader), lag}
	}
	return sentence{texts.Say("{0} is slow: it reads {1} records a second while {2} arrive.", r.reader, formatRate(r.Rate), formatRate(r.arriving)),
		joinSentences(texts.Say("The records that it reads now have waited about {0}.", span(r.behindMs)), lag, d.heldUp)}
}
