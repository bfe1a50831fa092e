// Package diagnosis decides what is wrong with a cluster. It is the only place that does: the headline, the marks
// and buttons of the stage, Why, the JSON API and the metrics all show its Report.
//
// The input is a Cluster: plain facts about a simulated or live cluster. Diagnose first looks
// for faults of brokers and clients. It then attributes each symptom, such as a partition without a leader or a
// growing lag, to the fault that explains it. A symptom becomes a cause of its own only if no fault explains it. So
// a crashed broker is one cause with several effects, and the effects disappear together with it.
//
// Diagnose has no memory. The input carries the time at which each state began.
package diagnosis

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// PatienceMs is how long a rebalance, an election, a reassignment or a replica's catch-up may take before it counts
// as a problem. Members detect a rebalance through their heartbeats, which are 3 s apart by default.
const PatienceMs = 5000

// examination holds the state of one call of Diagnose.
type examination struct {
	*Cluster
	causes      []*Cause
	topicCount  int               // the number of topics that are not internal
	comparisons int               // the pairs of names that were compared so far
	topics      map[string]*Topic // see the method topic
	several     bool              // the cluster has several topics, so sentences name the topic of each partition

	blocked       map[protocol.TopicPartition]*Cause // the fault that stops or delays the records of a partition
	uncoordinated map[protocol.Partition]*Cause      // the fault that disables a partition of __consumer_offsets
	unserved      map[string]bool                    // the groups that wait for an internal topic
	links         map[string]*Cause                  // the network fault of each client
	quotas        map[string]*Cause                  // the quota that throttles each client
}

// Diagnose returns the verdict about a cluster, and the causes of all its problems. The report shares no memory
// with c.
func Diagnose(c *Cluster) Report {
	x := &examination{Cluster: c}
	for i := range c.Topics {
		if !c.Topics[i].Internal {
			x.topicCount++
		}
	}
	x.several = x.topicCount > 1
	x.examineBrokers()
	x.examineInternalTopics()
	x.examineLinks()
	x.examineQuotas()
	x.examineRecreated()
	for i := range c.Groups {
		x.examineGroup(&c.Groups[i])
	}
	for i := range c.Producers {
		x.examineProducer(&c.Producers[i])
	}
	return x.report()
}

// add adds a cause and returns it for further changes. The default severity is ToneWarn.
func (x *examination) add(c *Cause) *Cause {
	if c.Tone == history.TonePlain && c.Kind != Moving {
		c.Tone = history.ToneWarn
	}
	x.causes = append(x.causes, c)
	return c
}

// topic returns the topic with the given name, or nil.
func (x *examination) topic(name string) *Topic {
	if x.topics == nil {
		x.topics = make(map[string]*Topic, len(x.Topics))
		for i := range x.Topics {
			x.topics[x.Topics[i].Name] = &x.Topics[i]
		}
	}
	return x.topics[name]
}

// lasted reports whether a state has existed for at least ms milliseconds.
func (x *examination) lasted(since protocol.Time, ms int64) bool { return int64(x.Now-since) >= ms }

// addEffect adds a consequence to a cause. If the effect stops the flow of records, the cause's severity becomes
// ToneBad.
func (c *Cause) addEffect(e Effect) {
	c.Effects = append(c.Effects, e)
	if e.Group != "" {
		c.Groups = appendOnce(c.Groups, e.Group)
	}
	switch e.Kind {
	case Leaderless, Refused, Uncoordinated, Waiting, Unread:
		c.Tone = history.ToneBad
	}
}

// summarize sorts the effects and sets the summary text c.Follows. The summary names the most severe effect, and a
// second effect if that is informative. Rejected writes always count as informative; a replica out of the ISR
// never does.
func (c *Cause) summarize() {
	sortByRank(c.Effects, func(e *Effect) int { return int(e.Kind) })
	effects := c.Effects
	if len(effects) > 0 && effects[0].Text == c.Text {
		effects = effects[1:] // the effect is itself the cause
	}
	if len(effects) == 0 {
		return
	}
	c.Follows = effects[0].Text
	for _, e := range effects[1:] {
		if e.Kind == Refused || effects[0].Kind > Refused && e.Kind != Late {
			c.Follows = texts.Say("{0} {1}", c.Follows, e.Text)
			return
		}
	}
}

// report completes and sorts the causes, and derives the verdict from them.
func (x *examination) report() (r Report) {
	sortByRank(x.causes, func(c **Cause) int {
		if (*c).Tone == history.ToneBad {
			return int((*c).Kind) - len(kindNames)
		}
		return int((*c).Kind)
	})
	for _, c := range x.causes {
		c.summarize()
		r.Causes = append(r.Causes, *c)
	}
	if lists.Has(x.causes, func(c *Cause) bool { return c.Kind.Harms() }) {
		r.Verdict = Wrong
	}
	return r
}

// sortByRank is a stable sort for short lists. Each use of the sorts in package slices adds about 2 kB to the
// compressed WebAssembly binary.
func sortByRank[T any](list []T, rank func(item *T) int) {
	for i := range list {
		for j := i; j > 0 && rank(&list[j]) < rank(&list[j-1]); j-- {
			list[j], list[j-1] = list[j-1], list[j]
		}
	}
}

func appendOnce[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
