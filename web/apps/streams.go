package apps

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"partita/engine/base/texts"
)

// streams follows a Kafka Streams application.
type streams struct {
	id string // application.id, which is also the name of the group
	instanceTracker
	// inputs maps each input topic to its sub-topology. The map outlives a rebalance, in which tasks have no owner.
	inputs    map[string]string
	described map[string]string // the sub-topology of each internal topic that a streams group has described
	written   map[string]bool   // the topics that the application's threads have written

	// The following fields are rebuilt from each observation.
	parts []*subtopology // sorted by id
	o     *observation
}

// subtopology is a part of an application whose tasks each read one partition of the same topics.
type subtopology struct {
	id       string
	node     *Node
	tasks    int
	inputs   []string
	readings []reading
	stores   []string
	// mayHaveMoreStores is true if a changelog without a known writer can belong to this sub-topology.
	mayHaveMoreStores bool
}

// Kafka Streams derives the client ids of a thread from client.id, which is the application id and the process id by
// default (StreamThread.create, ClientUtils).
const (
	threadMark     = "-StreamThread-"
	consumerSuffix = "-consumer"
	producerSuffix = "-producer"
	uuidLength     = 36
)

func (s *streams) draw(o *observation) *drawing {
	g := o.group(s.id)
	if g == nil || g.Stable && len(g.Members) > 0 && !g.isStreams() {
		return nil
	}
	d := newDrawing("Kafka Streams", s.id)
	d.groups, s.o = []string{s.id}, o
	if undecoded := s.readGroup(g); undecoded > 0 {
		d.Doubts = append(d.Doubts, texts.Say("The assignment of {0} cannot be decoded, so tasks may be missing.", texts.Count(int64(undecoded), "{0} member", "{0} members")))
	}
	s.addSubtopologies(d)
	s.markHeldUp(d)
	s.noteWrites(o)
	s.addWrittenTopics(d)
	s.advanceHandovers(o.At, s, func(t Task) bool { return s.part(t.Part) != nil })
	s.drawInstances(d, o, s, func(sessionMs int64) string {
		if sessionMs == 0 {
			return texts.Say("If it crashes, its tasks move after the session timeout")
		}
		return texts.Say("If it crashes, its tasks move after the session timeout of {0}", span(sessionMs))
	})
	s.offerHeadlines(d, o, "")
	d.calm.text = texts.Say("{0} keeps up: {1} on {2}.", d.Name, texts.Count(int64(len(s.owners)), "{0} task", "{0} tasks"), texts.Count(int64(len(s.processes)), "{0} instance", "{0} instances"))
	if !s.stable {
		d.calm.text = texts.Say("{0} is rebalancing.", d.Name)
	}
	return d
}

// readGroup updates the crew and the input topics. It returns the number of members that it could not decode.
func (s *streams) readGroup(g *Group) (undecoded int) {
	inputs, subscribed := map[string]string{}, map[string]bool{}
	undecoded = s.update(g, s.o.At, func(m *Member) (thread, bool) {
		t, ok := thread{Member: *m}, true
		if g.ProtocolType != streamsType {
			subscription, joined := decodeStreamsSubscription(m.Subscription)
			assignment, assigned := decodeStreamsAssignment(m.Assignment)
			if ok = joined && assigned; joined {
				t.Process, t.Endpoint = subscription.process, subscription.endpoint
			}
			if ok {
				t.Active, t.Standby = assignment.active, assignment.standby
				for _, in := range assignment.inputs {
					inputs[in.topic] = in.task.Part
				}
			}
			for _, topic := range subscription.topics {
				subscribed[topic] = true
			}
		}
		s.nameThread(&t)
		return t, ok
	})
	if g.Topology != nil {
		s.described = map[string]string{}
	} else if len(inputs) > 0 {
		s.described = nil
	}
	for _, part := range g.Topology {
		for _, topic := range part.Reads {
			inputs[topic], subscribed[topic] = part.ID, true
		}
		for _, topic := range slices.Concat(part.Writes, part.Changelogs) {
			s.described[topic] = part.ID
		}
	}
	s.mergeInputs(inputs, subscribed)
	return undecoded
}

// mergeInputs adds the input topics of the current assignment to the known input topics. It drops a topic that no
// longer exists or that no member subscribes to.
func (s *streams) mergeInputs(inputs map[string]string, subscribed map[string]bool) {
	for topic, part := range s.inputs {
		if _, assigned := inputs[topic]; !assigned && (subscribed[topic] || len(subscribed) == 0) {
			inputs[topic] = part
		}
	}
	maps.DeleteFunc(inputs, func(topic, _ string) bool { return s.o.Topics[topic] == nil })
	s.inputs = inputs
}

// nameThread derives the names of a thread and of its process from the client id.
func (s *streams) nameThread(t *thread) {
	client, number, found := strings.Cut(strings.TrimSuffix(t.Client, consumerSuffix), threadMark)
	if t.name = texts.Say("thread"); found {
		t.name = texts.Say("thread {0}", texts.Short(number))
	}
	t.key, t.processName = cmp.Or(t.Process, client+t.Host), client
	if id, ok := strings.CutPrefix(client, s.id+"-"); ok && len(id) == uuidLength {
		t.processName = cmp.Or(t.Endpoint, s.id+"-"+id[:4])
	}
}

// addSubtopologies adds the sub-topologies and their input topics to the picture.
func (s *streams) addSubtopologies(d *drawing) {
	s.parts = nil
	for i, topic := range slices.Sorted(maps.Keys(s.inputs)) {
		p := s.part(s.inputs[topic])
		if i >= maxTopics || p == nil && len(s.parts) == maxParts {
			d.clipped = true
			continue
		}
		if p == nil {
			p = &subtopology{id: s.inputs[topic]}
			s.parts = append(s.parts, p)
		}
		p.inputs, p.tasks = append(p.inputs, topic), max(p.tasks, len(s.o.Topics[topic]))
	}
	slices.SortFunc(s.parts, func(a, b *subtopology) int { return compareNames(a.id, b.id) })
	for i, p := range s.parts {
		p.node = d.addNode(&Node{Kind: PartNode, Name: texts.Say("Sub-topology {0}", texts.Short(p.id)), Hue: hue(i), State: Fine,
			Role: texts.Count(int64(p.tasks), "{0} task", "{0} tasks")})
		isRun := func(index int32) bool { return s.isRun(Task{p.id, index}) }
		for _, topic := range p.inputs {
			s.addTopic(d, topic, texts.Say("source"))
			p.readings = append(p.readings, s.o.measure(s.id, topic, 0, isRun))
			d.addInput(p.node, p.readings[len(p.readings)-1])
		}
		stopped := 0
		for index := range int32(p.tasks) {
			if !isRun(index) {
				stopped++
			}
		}
		p.node.markStopped(stopped)
	}
}

// markHeldUp finds the sub-topologies that are behind only in threads that also run a slow task of the slowest
// sub-topology. A thread runs its tasks in turn, so a slow task delays the other tasks of its thread.
func (s *streams) markHeldUp(d *drawing) {
	worst := d.worstReading()
	if worst == nil || worst.State != Slow {
		return
	}
	slowest, held, independent := s.inputs[worst.topic], map[string][]Task{}, map[string]bool{}
	for _, t := range s.threads {
		behind := slices.DeleteFunc(slices.Clone(t.Active), func(task Task) bool { return s.chip(task).State != Slow })
		isHeld := slices.ContainsFunc(behind, func(task Task) bool { return task.Part == slowest })
		for _, task := range behind {
			held[task.Part], independent[task.Part] = append(held[task.Part], task), independent[task.Part] || !isHeld
		}
	}
	var names []string
	for _, p := range s.parts {
		if p.id != slowest && p.node.State == Slow && held[p.id] != nil && !independent[p.id] {
			d.markHeld(p.node)
			for _, task := range sortTasks(held[p.id]) {
				names = append(names, s.chip(task).Name)
			}
		}
	}
	if names != nil {
		d.heldUp = texts.Say("It probably holds up other tasks in its threads: {0}.", listNames(names))
	}
}

// addTopic returns the node of a topic. The role applies to a topic that the application does not own.
func (s *streams) addTopic(d *drawing, topic, role string) *Node {
	n := d.addTopic(topic, role)
	if name, kind := s.parseInternal(topic); kind == repartitionTopic {
		n.Name, n.Role, n.Internal = shortenGenerated(name), texts.Say("repartition"), true
	}
	return n
}

// part returns the sub-topology with an id, or nil.
func (s *streams) part(id string) *subtopology {
	if i := slices.IndexFunc(s.parts, func(p *subtopology) bool { return p.id == id }); i >= 0 {
		return s.parts[i]
	}
	return nil
}

// visitInputs calls visit for each input partition of a task.
func (s *streams) visitInputs(t Task, visit func(r *reading, in *partitionReading)) {
	p := s.part(t.Part)
	for i := 0; p != nil && i < len(p.readings); i++ {
		if r := &p.readings[i]; t.Index >= 0 && int(t.Index) < len(r.partitions) {
			visit(r, &r.partitions[t.Index])
		}
	}
}

func (s *streams) chip(t Task) Chip {
	chip := Chip{Name: texts.Short(texts.Name(t.Part)) + "_" + itoa(int(t.Index)), State: Fine, Lag: unknown}
	if p := s.part(t.Part); p != nil {
		chip.Hue = p.node.Hue
	}
	s.visitInputs(t, func(r *reading, _ *partitionReading) { r.addLag(&chip, t.Index) })
	return chip
}

func (s *streams) progress(t Task) (committed int64, waiting bool) {
	s.visitInputs(t, func(_ *reading, in *partitionReading) {
		committed, waiting = committed+in.committed, waiting || in.waiting
	})
	return committed, waiting
}

func (s *streams) stateSize(t Task) (offsets int64, stateful bool) {
	p := s.part(t.Part)
	if p == nil {
		return 0, false
	} else if p.mayHaveMoreStores {
		return unknown, p.stores != nil
	}
	for _, topic := range p.stores {
		if logs := s.o.Topics[topic]; t.Index >= 0 && int(t.Index) < len(logs) {
			if logs[t.Index].size() == unknown {
				return unknown, true
			}
			offsets += logs[t.Index].size()
		}
	}
	return offsets, p.stores != nil
}
