package apps

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/assignor"
)

// Question is the first word of a page's question for an application. The id of an application may follow.
const Question = "apps"

// Tracker follows the applications of one cluster. The zero value is ready for use. A Tracker is not safe for
// concurrent use.
type Tracker struct {
	followed map[string]follower // by Label.ID
	groups   map[string]bool     // the groups of the followed applications
	meters   meters
}

// follower remembers one application between observations.
type follower interface {
	// draw returns the picture of the application, or nil if the application no longer exists.
	draw(o *observation) *drawing
}

// observation is a Cluster with indexes.
type observation struct {
	*Cluster
	meters    *meters
	committed map[readerKey]int64
	written   map[string]int64    // the sum of Cluster.Writes for each topic
	names     []string            // the names of all topics, sorted
	reads     map[*Group][]string // the results of topicsOf
}

// Report is the result of one observation. It is immutable. A nil Report has no applications.
type Report struct {
	Apps []*App // sorted by id

	stage   frame.Apps
	topics  []string
	answers map[string]string // the JSON for each application's id
}

// Update adds an observation, which must be newer than the previous observation. It returns nil if the cluster has
// no application.
func (t *Tracker) Update(c *Cluster) *Report {
	o := t.index(c)
	t.discover(o)
	r := &Report{stage: frame.Apps{Folded: map[string]bool{}, Beside: map[string]string{}}, answers: map[string]string{}}
	t.groups = map[string]bool{}
	for _, id := range slices.Sorted(maps.Keys(t.followed)) {
		d := t.followed[id].draw(o)
		if d == nil {
			delete(t.followed, id)
			continue
		}
		d.ID = id
		r.add(d.finish(o))
		maps.Copy(r.stage.Beside, d.beside)
		for _, group := range d.groups {
			t.groups[group] = true
		}
	}
	if r.Apps == nil {
		return nil
	}
	r.encodeAnswers()
	return r
}

func (t *Tracker) index(c *Cluster) *observation {
	t.meters.advance(c)
	o := &observation{Cluster: c, meters: &t.meters, committed: map[readerKey]int64{}, written: map[string]int64{}, reads: map[*Group][]string{},
		names: slices.Sorted(maps.Keys(c.Topics))}
	for i := range c.Groups {
		for _, commit := range c.Groups[i].Commits {
			o.committed[readerKey{c.Groups[i].Name, commit.TopicPartition}] = commit.Offset
		}
	}
	o.decodePartitions()
	for _, w := range c.Writes {
		o.written[w.Topic] += w.Records
	}
	return o
}

// decodePartitions sets the partitions of each member for which the observer has only the encoded assignment. It also
// limits the partitions of all members together.
func (o *observation) decodePartitions() {
	budget := maxCommits
	for i := range o.Groups {
		for j := range o.Groups[i].Members {
			m := &o.Groups[i].Members[j]
			if m.Partitions == nil && budget > 0 && o.Groups[i].ProtocolType != connectType {
				a, _ := assignor.ParseAssignment(m.Assignment) // a malformed assignment has no partitions
				m.Partitions, _ = flattenPartitions(a.Partitions)
			}
			m.Partitions = m.Partitions[:min(len(m.Partitions), budget)]
			budget -= len(m.Partitions)
		}
	}
}

// discover begins to follow the applications that have members and are not followed yet.
func (t *Tracker) discover(o *observation) {
	if t.followed == nil {
		t.followed = map[string]follower{}
	}
	follow := func(kind, name string, f follower) {
		if id := kind + " " + texts.Name(name); t.followed[id] == nil && len(t.followed) < maxApps {
			t.followed[id] = f
		}
	}
	for i := range o.Groups {
		switch g := &o.Groups[i]; {
		case len(g.Members) == 0:
		case g.isStreams():
			follow("streams", g.Name, &streams{id: g.Name, written: map[string]bool{}, instanceTracker: instanceTracker{hasState: true}})
		case g.ProtocolType == connectType:
			follow("connect", g.Name, &connect{group: g.Name})
		}
	}
	for _, topic := range o.retriedTopics() {
		follow("retry", topic, &retries{topic: topic})
	}
}

// add adds an application to the report.
func (r *Report) add(app *App) {
	r.Apps = append(r.Apps, app)
	r.stage.Count++
	fold := func(topic string) { r.stage.Folded[topic] = true }
	for _, n := range app.Nodes {
		if n.Topic != "" {
			r.topics = append(r.topics, n.Topic)
		}
		if n.Internal {
			fold(n.Topic)
		}
		for _, store := range n.Stores {
			r.topics = append(r.topics, store.Topic)
			fold(store.Topic)
		}
	}
	for _, topic := range app.Internal {
		fold(topic)
	}
}

// encodeAnswers encodes each answer once, so that the number of viewers does not add work.
func (r *Report) encodeAnswers() {
	var answer struct {
		All []Label `json:"all"`
		App *App    `json:"app"`
	}
	for _, app := range r.Apps {
		answer.All = append(answer.All, app.Label)
	}
	for _, answer.App = range r.Apps {
		text, _ := json.Marshal(answer) // these types always encode
		r.answers[answer.App.ID] = string(text)
	}
	first := slices.MinFunc(r.Apps, func(a, b *App) int { return cmp.Compare(a.order(), b.order()) })
	r.answers[""] = r.answers[first.ID]
}

// order ranks an application for a viewer that has not chosen one: an application in trouble comes first, and then
// the application with the largest picture.
func (a *App) order() int {
	if a.State == Slow || a.State == Stopped {
		return -len(a.Nodes) - 1<<20
	}
	return -len(a.Nodes)
}

// Stage returns the facts that the stage needs.
func (r *Report) Stage() frame.Apps {
	if r == nil {
		return frame.Apps{}
	}
	return r.stage
}

// Topics returns the topics in the pictures. The next observation needs their offsets.
func (r *Report) Topics() []string {
	if r == nil {
		return nil
	}
	return r.topics
}

// Answer answers the question "apps" or "apps ID" with JSON: the labels of all applications and the picture of one.
// If the id is missing or unknown, the report chooses the application. Without applications the answer is "null".
func (r *Report) Answer(question string) string {
	if r == nil {
		return "null"
	}
	_, id, _ := strings.Cut(question, " ")
	return cmp.Or(r.answers[id], r.answers[""])
}
