package apps

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// connect follows the workers of one Kafka Connect cluster in distributed mode.
type connect struct {
	group string // group.id of the workers
	instanceTracker
	tasks    map[Task]bool         // the connectors and tasks, including the tasks that wait for a lost worker
	written  map[connectWrite]bool // the topics that tasks have written
	internal map[string]bool       // the topics for configs, offsets and statuses
	delayMs  int64                 // the group leader's delay in the last assignment

	connectors map[string]*connector // rebuilt from each observation
}

// connectWrite says that the tasks of a connector write a topic.
type connectWrite struct {
	connector, topic string
	deadLetters      bool
}

// connector is one connector in the picture.
type connector struct {
	node     *Node
	readings []reading
	owned    map[int32][]protocol.TopicPartition // the partitions of each running task of a sink connector
}

// The client id of a task is one of these prefixes, the connector's name, a dash and the task's number (Worker).
const (
	sourceClient     = "connector-producer-"
	sinkClient       = "connector-consumer-"
	deadLetterClient = "connector-dlq-producer-"
)

// parseTaskClient returns the task that uses a client id with the given prefix.
func parseTaskClient(client, prefix string) (Task, bool) {
	rest, ok := strings.CutPrefix(client, prefix)
	dash := strings.LastIndexByte(rest, '-')
	index, err := strconv.ParseUint(rest[dash+1:], 10, 31)
	if !ok || dash < 0 || err != nil {
		return Task{}, false
	}
	return Task{rest[:dash], int32(index)}, true
}

func (c *connect) draw(o *observation) *drawing {
	g := o.group(c.group)
	if g == nil {
		return nil
	}
	d := newDrawing("Kafka Connect", c.group)
	d.groups = []string{c.group}
	if undecoded := c.readGroup(g, o.At); undecoded > 0 {
		d.Doubts = append(d.Doubts, texts.Say("The assignment of {0} cannot be decoded, so tasks may be missing.", texts.Count(int64(undecoded), "{0} member", "{0} members")))
	}
	c.noteWrites(o)
	c.addConnectors(d, o)
	c.advanceHandovers(o.At, c, func(t Task) bool { return c.tasks[t] })
	c.drawInstances(d, o, c, func(int64) string {
		return texts.Say("If it crashes, its tasks move after a delay, by default 5 min") // scheduled.rebalance.max.delay.ms
	})
	delay := ""
	if c.delayMs > 0 {
		delay = texts.Say("The other workers wait {0} more for it to return (scheduled.rebalance.max.delay.ms).", span(c.delayEnds-o.At))
	}
	c.offerHeadlines(d, o, delay)
	d.calm.text = texts.Say("{0} runs {1} on {2}.", d.Name, texts.Count(int64(len(c.connectors)), "{0} connector", "{0} connectors"), texts.Count(int64(len(c.processes)), "{0} worker", "{0} workers"))
	if c.hasSharedSink() {
		d.Doubts = append(d.Doubts, texts.Say("A sink does not wait for the delay: its surviving tasks take over the partitions after the consumer's session timeout, by default 45 s."))
	}
	d.Internal = slices.Sorted(maps.Keys(c.internal))
	d.Doubts = append(d.Doubts, texts.Say("A failed or paused task keeps its worker. That state is in Connect's status topic and REST API, which Partita does not read."))
	if o.Watched {
		d.Doubts = append(d.Doubts, texts.Say("The output topics are missing, because a real cluster does not report its producers."))
	}
	return d
}

// hasSharedSink reports whether a sink connector has several tasks. These tasks form a consumer group, which
// rebalances independently of the workers.
func (c *connect) hasSharedSink() bool {
	for name, one := range c.connectors {
		if one.owned != nil && c.tasks[Task{name, 1}] {
			return true
		}
	}
	return false
}

// readGroup updates the crew and the list of tasks. It returns the number of members that it could not decode.
func (c *connect) readGroup(g *Group, now int64) (undecoded int) {
	var delayMs int64
	undecoded = c.update(g, now, func(m *Member) (thread, bool) {
		w, ok := decodeWorker(m.Subscription, m.Assignment)
		t := thread{Member: *m, key: m.ID, processName: m.Client}
		if _, address, found := strings.Cut(w.url, "://"); found {
			t.processName = strings.TrimSuffix(address, "/")
		}
		if ok = ok && g.Stable; ok { // during a rebalance, the subscription is newer than the assignment
			t.Active, delayMs = w.tasks, max(delayMs, w.delayMs)
		}
		return t, ok
	})
	if g.Stable && delayMs != c.delayMs {
		c.delayMs, c.delayEnds = delayMs, now+delayMs
	}
	// A task without an owner was deleted, unless the workers wait for a lost worker.
	if c.tasks == nil || g.Stable && delayMs == 0 && len(c.processes) > 0 {
		c.tasks = map[Task]bool{}
	}
	for _, t := range c.threads {
		for _, task := range t.Active {
			if len(c.tasks) < maxTasks {
				c.tasks[task] = true
			}
		}
	}
	return undecoded
}

// noteWrites remembers the topics that the tasks and the workers write. A worker's client ids begin with its group.id
// and end with the purpose of the internal topic (DistributedHerder, WorkerConfig.clientIdBase).
func (c *connect) noteWrites(o *observation) {
	if c.written == nil {
		c.written, c.internal = map[connectWrite]bool{}, map[string]bool{}
	}
	for _, w := range o.Writes {
		if len(c.written)+len(c.internal) >= maxTopics {
			break
		}
		isInternal := func(purpose string) bool {
			return strings.HasPrefix(w.Client, c.group) && strings.Contains(w.Client, purpose)
		}
		if task, ok := parseTaskClient(w.Client, sourceClient); ok && c.tasks[task] {
			c.written[connectWrite{task.Part, w.Topic, false}] = true
		} else if task, ok := parseTaskClient(w.Client, deadLetterClient); ok && c.tasks[task] {
			c.written[connectWrite{task.Part, w.Topic, true}] = true
		} else if slices.ContainsFunc([]string{"configs", "offsets", "statuses"}, isInternal) {
			c.internal[w.Topic] = true
		}
	}
	// With exactly-once support, a source task writes its offsets with its own producer (KIP-618).
	for w := range c.written {
		if strings.HasSuffix(w.topic, "offsets") && strings.Contains(w.topic, "connect") {
			c.internal[w.topic] = true
		}
	}
	maps.DeleteFunc(c.internal, func(topic string, _ bool) bool { return o.Topics[topic] == nil })
	maps.DeleteFunc(c.written, func(w connectWrite, _ bool) bool {
		return o.Topics[w.topic] == nil || c.internal[w.topic] || c.stable && !c.tasks[Task{w.connector, connectorItself}] && !c.tasks[Task{w.connector, 0}]
	})
}

// addConnectors adds the connectors and their topics to the picture.
func (c *connect) addConnectors(d *drawing, o *observation) {
	counts, stopped := map[string]int64{}, map[string]int{}
	for task := range c.tasks {
		if counts[task.Part] += 0; task.Index != connectorItself {
			if counts[task.Part]++; !c.isRun(task) {
				stopped[task.Part]++
			}
		}
	}
	names := slices.Sorted(maps.Keys(counts))
	d.clipped, c.connectors = len(names) > maxParts, map[string]*connector{}
	for i, name := range names[:min(len(names), maxParts)] {
		tasks := texts.Count(counts[name], "{0} task", "{0} tasks")
		one := &connector{node: d.addNode(&Node{Kind: PartNode, Name: texts.Name(name), Role: texts.Say("connector, {0}", tasks), Hue: hue(i), State: Fine})}
		c.connectors[name] = one
		if g := o.group(sinkGroupPrefix + name); g != nil {
			one.node.Role = texts.Say("sink, {0}", tasks)
			one.addInputs(d, o, g)
		}
		one.node.markStopped(stopped[name])
		for _, topic := range o.names {
			if c.written[connectWrite{name, topic, false}] {
				one.node.Role = texts.Say("source, {0}", tasks)
				d.addArrow(one.node, d.addTopic(topic, texts.Say("topic")), o.writeFlow(topic, 0), false)
			} else if c.written[connectWrite{name, topic, true}] {
				d.addArrow(one.node, addDeadLetters(d, o, topic), o.writeFlow(topic, 0), false)
			}
		}
	}
}

// addInputs adds the topics that a sink connector reads with its consumer group.
func (one *connector) addInputs(d *drawing, o *observation, g *Group) {
	d.groups, one.owned = append(d.groups, g.Name), map[int32][]protocol.TopicPartition{}
	for i := range g.Members {
		if task, ok := parseTaskClient(g.Members[i].Client, sinkClient); ok && g.Members[i].SilentSince == 0 {
			one.owned[task.Index] = g.Members[i].Partitions
		}
	}
	for _, topic := range o.topicsOf(g) {
		if len(d.topics) >= maxTopics {
			d.clipped = true
			return
		}
		d.addTopic(topic, texts.Say("topic"))
		one.readings = append(one.readings, o.measureGroup(g, topic, 0))
		d.addInput(one.node, one.readings[len(one.readings)-1])
	}
}

func (c *connect) chip(t Task) Chip {
	chip := Chip{Name: texts.Short(texts.Name(t.Part)) + "-" + itoa(int(t.Index)), State: Fine, Lag: unknown}
	if t.Index == connectorItself {
		chip.Name = texts.Say("connector {0}", texts.Short(t.Part))
	}
	one := c.connectors[t.Part]
	if one == nil {
		return chip
	}
	chip.Hue = one.node.Hue
	for _, at := range one.owned[t.Index] {
		for i := range one.readings {
			if r := &one.readings[i]; r.topic == at.Topic {
				r.addLag(&chip, int32(at.Partition))
			}
		}
	}
	return chip
}

// progress reports that no records wait. A task of Kafka Connect has no state to restore, so it runs as soon as it
// has a worker.
func (c *connect) progress(Task) (committed int64, waiting bool) { return 0, false }

func (c *connect) stateSize(Task) (offsets int64, stateful bool) { return 0, false }
