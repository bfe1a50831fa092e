package script

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// args holds the resolved arguments of a script line. The command (verb) declares their types in its field form.
// When the command runs, all its required arguments are set.
type args struct {
	*Line
	words    []string // the words after the verb
	topic    *cluster.TopicView
	group    *group.View
	at       *place
	consumer *sim.Consumer
	producer *sim.Producer
	offset   protocol.Offset
	broker   int32
}

// place is a partition with its topic id and current state.
type place struct {
	protocol.TopicPartition
	id   protocol.TopicID
	view cluster.PartitionView
}

// The letters that can appear in verb.form, the argument signature of a script command. Each letter gives the type
// of one argument, and arguments after | are optional. For any other letter, the command parses the argument
// itself.
const (
	isTopic     = 't'
	isPartition = 'p' // written as orders-0
	isConsumer  = 'c'
	isProducer  = 'd'
	isGroup     = 'g'
	isOffset    = 'o'
	isBroker    = 'b'
)

// resolveArgs looks up the topics, groups and other things that a script line's arguments name. The line fails if
// one of them does not exist.
func (r *Runner) resolveArgs(v *verb, l *Line) *args {
	a := &args{Line: l, words: l.Words[v.count():]}
	if v.form == anyWords {
		return a
	}
	for i, j := 0, 0; i < len(a.words); i, j = i+1, j+1 {
		if v.form[j] == '|' {
			j++
		}
		word := a.words[i]
		switch v.form[j] {
		case isTopic:
			a.topic = r.topic(word)
		case isPartition:
			a.at = r.place(word)
		case isConsumer:
			a.consumer = r.consumer(word)
		case isProducer:
			a.producer = r.producer(word)
		case isGroup:
			a.group = r.groupFor(v, word)
		case isOffset:
			a.offset = protocol.Offset(r.Number("an offset", word, 0, 1<<53))
		case isBroker:
			a.broker = r.broker(word)
		}
	}
	return a
}

// word returns the i-th word after the verb, or "" if the line has fewer words.
func (a *args) word(i int) string {
	if i < len(a.words) {
		return a.words[i]
	}
	return ""
}

// topic returns the topic with the given name. If it does not exist, the line fails and topic returns nil.
func (r *Runner) topic(name string) *cluster.TopicView {
	t, ok := r.World.Engine().Topic(name)
	if !ok {
		r.failUnmet(r.NoTopic(name))
		return nil
	}
	return &t
}

// NoTopic returns the phrase for a missing topic, with a similar name if one exists.
func (r *Runner) NoTopic(name string) string {
	m := missing{what: texts.Say("topic"), name: name}
	r.World.Engine().Topics(func(t cluster.TopicView) bool {
		m.addCandidate(t.Name)
		return true
	})
	return m.text()
}

// place returns the partition that is written as "orders-0". If it does not exist, the line fails and place
// returns nil.
func (r *Runner) place(text string) *place {
	name, p := r.splitPartition(text)
	if name == "" {
		return nil
	}
	t := r.topic(name)
	if t == nil {
		return nil
	}
	v, ok := r.World.Engine().Partition(t.ID, p)
	if !ok {
		r.failUnmet(texts.Say("Partition {0} does not exist. {1} has partitions 0 to {2}.", texts.Excerpt(text), name, itoa(int64(t.Partitions)-1)))
		return nil
	}
	return &place{protocol.TopicPartition{Topic: name, Partition: p}, t.ID, v}
}

// group returns the group with the given name. If it does not exist, the line fails and group returns nil.
func (r *Runner) group(name string) *group.View {
	g, ok := r.World.Engine().Group(name)
	if !ok {
		r.failUnmet(r.NoGroup(name))
		return nil
	}
	return &g
}

// groupFor is like group. But in a cluster that cannot have groups, an expectation can name the group that a simulated
// consumer waits for. That group has no members, and has processed nothing.
func (r *Runner) groupFor(v *verb, name string) *group.View {
	waits := func(c *sim.Consumer) bool { return c.Group == name }
	if v.noun() == "expect" && !r.World.Engine().CanHaveGroups() && lists.Has(r.World.Consumers(), waits) {
		return &group.View{Name: name, State: protocol.GroupDead}
	}
	return r.group(name)
}

// NoGroup returns the phrase for a missing group, with a similar name if one exists.
func (r *Runner) NoGroup(name string) string {
	m := missing{what: texts.Say("group"), name: name}
	r.World.Engine().Groups(func(g group.View) bool {
		m.addCandidate(g.Name)
		return true
	})
	return m.text()
}

func (r *Runner) consumer(name string) *sim.Consumer {
	c := r.World.Consumer(name)
	if c == nil {
		m := missing{what: texts.Say("consumer"), name: name}
		for _, c := range r.World.Consumers() {
			m.addCandidate(c.Name)
		}
		if group := r.groupOfExternalClient(name); group != "" {
			r.Fail(texts.Excerpt(name) + " is run from elsewhere: what works on it is member freeze " + group + " " + texts.Excerpt(name) + ", and member thaw")
		}
		r.failUnmet(m.text())
	}
	return c
}

func (r *Runner) producer(name string) *sim.Producer {
	p := r.World.Producer(name)
	if p == nil {
		m := missing{what: texts.Say("producer"), name: name}
		for _, p := range r.World.Producers() {
			m.addCandidate(p.Name)
		}
		r.failUnmet(m.text())
	}
	return p
}

// missing builds the error message for an unknown name. The message lists up to 12 names that do exist.
type missing struct {
	what, name, list string
	n                int
}

func (m *missing) addCandidate(name string) {
	if m.n++; m.n <= 12 {
		m.list += ", " + texts.Excerpt(name)
	}
}

func (m *missing) text() string {
	what, name := m.what, texts.Excerpt(m.name)
	switch {
	case m.n == 0:
		return texts.Say("No {0} is called {1}. None exists yet.", what, name)
	case m.n == 1:
		return texts.Say("No {0} is called {1}. The only one is {2}.", what, name, m.list[2:])
	case m.n > 12:
		m.list = texts.Say("{0} and more", m.list[2:])
	default:
		m.list = m.list[2:]
	}
	return texts.Say("No {0} is called {1}. Choose from: {2}", what, name, m.list)
}
