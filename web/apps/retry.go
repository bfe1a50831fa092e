package apps

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
)

// retries follows a topic that has retry topics or a dead letter topic. Only the names link these topics.
type retries struct{ topic string }

// retryStep is a topic that receives the failed records of another topic.
type retryStep struct {
	topic, parent string
	dead          bool  // a dead letter topic
	number        int64 // the number in the name: a delay in ms, or an index; -1 without a number
}

// minDelayMs is the smallest number in a retry topic's name that counts as a delay and not as an index.
const minDelayMs = 100

// parseRetryStep parses the names that Spring Kafka gives to such topics by default: orders-retry, orders-retry-0,
// orders-retry-1000, orders-dlt and orders.DLT (TopicSuffixingStrategy, DeadLetterPublishingRecoverer). It also
// accepts dlq, any case, and a dot or an underscore in place of a dash.
func parseRetryStep(topic string) (step retryStep, ok bool) {
	step = retryStep{topic: topic, number: unknown}
	rest, word := cutLastWord(topic)
	if n, err := strconv.ParseUint(word, 10, 40); err == nil {
		step.number = int64(n)
		rest, word = cutLastWord(rest)
	}
	word = strings.ToLower(word)
	step.parent, step.dead = rest, step.number == unknown && (word == "dlt" || word == "dlq")
	return step, rest != "" && (step.dead || word == "retry")
}

func cutLastWord(name string) (rest, word string) {
	i := strings.LastIndexAny(name, "-._")
	return name[:max(0, i)], name[i+1:]
}

// retryParent returns the topic whose failed records a retry topic or a dead letter topic receives, judged by the
// name. It returns "" for any other name.
func retryParent(topic string) string {
	if step, ok := parseRetryStep(topic); ok {
		return step.parent
	}
	return ""
}

// retriedTopics returns the topics that have a retry topic or a dead letter topic, and that a plain consumer reads.
func (o *observation) retriedTopics() (list []string) {
	read := map[string]bool{}
	for i := range o.Groups {
		for j := 0; j < len(o.Groups[i].Members) && isPlainGroup(&o.Groups[i]); j++ {
			for _, at := range o.Groups[i].Members[j].Partitions {
				read[at.Topic] = true
			}
		}
	}
	for _, topic := range o.names {
		if parent := retryParent(topic); read[parent] && o.Topics[parent] != nil && retryParent(parent) == "" {
			list, read[parent] = append(list, parent), false
		}
	}
	return list
}

// isPlainGroup reports whether a group belongs neither to Kafka Streams nor to Kafka Connect.
func isPlainGroup(g *Group) bool {
	return !g.isStreams() && g.ProtocolType != connectType && !strings.HasPrefix(g.Name, sinkGroupPrefix)
}

// steps returns the topic's retry topics in the order of their numbers, and then its dead letter topics.
func (r *retries) steps(o *observation) (list []retryStep) {
	first, _ := slices.BinarySearch(o.names, r.topic)
	for _, topic := range o.names[first:] {
		if !strings.HasPrefix(topic, r.topic) {
			break
		}
		if step, ok := parseRetryStep(topic); ok && step.parent == r.topic {
			list = append(list, step)
		}
	}
	order := func(s retryStep) int64 {
		switch {
		case s.dead:
			return math.MaxInt64
		case s.number == unknown: // Spring reuses one topic for the attempts that have the longest delay
			return math.MaxInt64 - 1
		}
		return s.number
	}
	slices.SortStableFunc(list, func(a, b retryStep) int { return cmp.Compare(order(a), order(b)) })
	return list
}

func (r *retries) draw(o *observation) *drawing {
	steps := r.steps(o)
	readers := o.readersOf(r.topic)
	if steps == nil || readers == nil {
		return nil
	}
	d := newDrawing(texts.Say("retry topics"), r.topic)
	d.clipped, d.beside = len(steps) > maxParts, map[string]string{}
	steps = steps[:min(len(steps), maxParts)]
	group := chooseRetrier(readers, o.readersOf(steps[0].topic))
	previous := d.addTopic(r.topic, texts.Say("topic"))
	addReader(d, o, previous, group, 0)
	var deadRate int64
	for _, step := range steps {
		n, delayMs := addRetryStep(d, o, step)
		d.addArrow(previous, n, o.writeFlow(step.topic, 0), true)
		d.Arrows[len(d.Arrows)-1].Note = texts.Say("failed")
		if readers := o.readersOf(step.topic); readers != nil {
			addReader(d, o, n, chooseRetrier(readers, []*Group{group}), delayMs)
		}
		if d.beside[step.topic] = r.topic; !step.dead {
			previous = n
		} else {
			deadRate += max(0, o.writeFlow(step.topic, maxWindowMs).Rate)
		}
	}
	d.calm.text = r.describeKeepingUp(group.Name, o.writeFlow(r.topic, maxWindowMs).Rate, deadRate)
	d.Doubts = append(d.Doubts, texts.Say("Dashed: Partita guesses the links from the names of the topics. A name also gives the order and the delay of a retry."))
	return d
}

// describeKeepingUp returns the headline for a group that keeps up. The rates count the records that arrive in the topic
// and in its dead letter topics, in the same unit.
func (r *retries) describeKeepingUp(group string, arriving, dead int64) string {
	if dead == 0 {
		return texts.Say("{0} keeps up with {1}.", group, r.topic)
	}
	percent := (scale(dead, 200, arriving) + 1) / 2
	if percent == 0 || dead > arriving { // the share is below 1%, or the dead letters stem from older records
		return texts.Say("{0} keeps up with {1}, but some records become dead letters.", group, r.topic)
	}
	return texts.Say("{0} keeps up with {1}, but about {2}% of the records become dead letters.", group, r.topic, grouped(percent))
}

// addRetryStep adds the node of a step. It also returns how long the step's reader holds back a record on purpose.
func addRetryStep(d *drawing, o *observation, step retryStep) (n *Node, delayMs int64) {
	switch {
	case step.dead:
		return addDeadLetters(d, o, step.topic), 0
	case step.number >= minDelayMs && step.number%1000 != 0:
		return d.addTopic(step.topic, texts.Say("retry after {0} ms", grouped(step.number))), step.number
	case step.number >= minDelayMs:
		return d.addTopic(step.topic, texts.Say("retry after {0}", span(step.number))), step.number
	}
	return d.addTopic(step.topic, texts.Say("retry")), diagnosis.StalledMs
}

// addDeadLetters adds the node of a dead letter topic, with the number of its records. The text below a calm
// headline repeats that number.
func addDeadLetters(d *drawing, o *observation, topic string) *Node {
	n, records := d.addTopic(topic, texts.Say("dead letters")), int64(0)
	for _, log := range o.Topics[topic] {
		if records += log.size(); log.size() == unknown {
			return n
		}
	}
	if n.Note = texts.Say("{0} records", grouped(records)); records == 1 {
		n.Note = texts.Count(1, "{0} record", "{0} records")
	}
	if records > 0 {
		d.calm.detail = texts.Say("{0} holds {1} that failed for good.", topic, n.Note)
	}
	return n
}

// addReader adds a group to the node of the topic that the group reads. It also adds a card with the group's members.
func addReader(d *drawing, o *observation, n *Node, g *Group, delayMs int64) {
	r := o.measureGroup(g, n.Topic, delayMs)
	n.Reader, n.Hue, d.groups = &Reader{texts.Name(g.Name), r.Flow}, hue(len(d.groups)), append(d.groups, g.Name)
	d.addReading(n.Reader.Group, r)
	card := Instance{Name: n.Reader.Group, State: Fine, Status: texts.Count(int64(len(g.Members)), "{0} member", "{0} members")}
	if r.State == Stopped {
		card.State = Stopped
	}
	d.clipped = d.clipped || len(g.Members) > maxInstances
	for _, m := range g.Members[:min(len(g.Members), maxInstances)] {
		member := Thread{Name: texts.Short(texts.Name(m.Client))}
		for _, at := range m.Partitions {
			if at.Topic == n.Topic && m.SilentSince == 0 {
				chip := Chip{Name: texts.Say("partition {0}", itoa(int(at.Partition))), Hue: n.Hue, State: Fine, Lag: unknown}
				r.addLag(&chip, int32(at.Partition))
				member.Active = append(member.Active, chip)
			}
		}
		card.Threads = append(card.Threads, member)
	}
	d.Instances = append(d.Instances, card)
}

// chooseRetrier returns the reader of a topic that belongs to the same listener as a reader of the next or previous
// step. Spring Kafka appends the suffix of a retry topic to the group id. Without such a pair, it returns the first
// reader that has members, or else the first reader.
func chooseRetrier(readers, others []*Group) *Group {
	isRelated := func(g *Group) bool {
		return slices.ContainsFunc(others, func(other *Group) bool {
			return strings.HasPrefix(other.Name, g.Name) || strings.HasPrefix(g.Name, other.Name)
		})
	}
	if i := slices.IndexFunc(readers, isRelated); i >= 0 {
		return readers[i]
	}
	return readers[max(0, slices.IndexFunc(readers, func(g *Group) bool { return len(g.Members) > 0 }))]
}

// readersOf returns the plain groups that own a partition of a topic or have a commit in it.
func (o *observation) readersOf(topic string) (list []*Group) {
	for i := range o.Groups {
		if g := &o.Groups[i]; isPlainGroup(g) && slices.Contains(o.topicsOf(g), topic) {
			list = append(list, g)
		}
	}
	return list
}
