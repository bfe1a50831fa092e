package why

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/wait"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// This file writes the reasons of package wait into the answers.

// maxReasons limits the reasons below one heading, because a group or a topic can have hundreds of clients.
const maxReasons = 6

// putReasons writes a heading and its reasons. It writes nothing if no reason has a text.
func (q *query) putReasons(heading string, list ...wait.Reason) {
	var told, shown []string
	for i := range list {
		r := &list[i]
		if r.Text == "" || slices.Contains(told, r.Text) || len(told) == maxReasons {
			continue
		}
		if told = append(told, r.Text); len(told) == 1 {
			q.Heading(heading)
		}
		if q.Sentence(r.Text); r.Detail != "" {
			q.Sentence(r.Detail)
		}
		for _, name := range r.Settings {
			before := len(q.lines)
			if q.putSetting(r, name); len(q.lines) > before && slices.Contains(shown, q.lines[before]) {
				q.lines = q.lines[:before]
			}
			shown = append(shown, q.lines[before:]...)
		}
	}
}

// putSetting writes one setting of a reason, with the value of the first owner that has such a setting.
func (q *query) putSetting(r *wait.Reason, name string) {
	names, before := []string{name}, len(q.lines)
	if r.Producer != nil {
		q.producerSettings(r.Producer, name)
	}
	if r.Consumer != nil && len(q.lines) == before {
		if cfg := r.Consumer.ProcessConfig(); cfg.Has(name) {
			q.settings(cfg.Settings(), "consumer "+r.Consumer.Name, names)
		}
	}
	if r.Topic != "" && len(q.lines) == before {
		q.topicSettings(r.Topic, name)
	}
	g, _ := q.e.Group(r.Group)
	if g.ID != 0 && g.Kind != protocol.GroupClassic && (g.Kind == protocol.GroupShare) == strings.HasPrefix(name, "share.") && len(q.lines) == before {
		q.configs(q.e.GroupConfigs(r.Group), "group "+r.Group, names)
	}
	if len(q.lines) == before {
		q.brokerSettings(0, name)
	}
}

// explainUnwritten explains the records that producers have not got into a topic yet.
func (q *query) explainUnwritten(topic, producer string) {
	list := q.waits.Unwritten(topic, producer)
	if producer == "" && len(q.e.ClientIDsFrom(protocol.WireSessions)) > 0 {
		list = append(list, wait.Reason{Text: unseenBuffer})
	}
	q.putReasons(texts.Say("Which records are not written yet, and why?"), list...)
}

var unseenBuffer = texts.Say("Partita cannot see the buffer of a real client. Records wait there for linger.ms, and are gone if the client ends without a flush.")

// explainReaders explains why the readers of a group get no record, and why their positions are not committed.
func (q *query) explainReaders(heading string, readers ...*wait.Reader) {
	var silence, uncommitted []wait.Reason
	// Members without a partition are the last to join, and the most likely subject of the question.
	for _, r := range readers[max(0, len(readers)-maxReasons):] {
		reasons := r.Silence()
		if len(readers) > 1 { // Routine steps of one member must not displace the other members.
			last := reasons[len(reasons)-1]
			reasons = append(lists.RemoveFunc(reasons, func(reason wait.Reason) bool { return reason.Routine }), last)
		}
		silence = append(silence, reasons...)
		uncommitted = append(uncommitted, r.Uncommitted())
	}
	q.putReasons(heading, silence...)
	q.putReasons(texts.Say("Why is the position not committed yet?"), uncommitted...)
}

// explainGroupWaits explains what the running consumers of a group wait for, or that the group has none.
func (q *query) explainGroupWaits(name string) {
	heading, readers := texts.Say("What do its consumers wait for?"), q.waits.RunningReaders(name)
	q.explainReaders(heading, readers...)
	if len(readers) == 0 {
		q.putReasons(heading, q.waits.Deserted(name))
	}
}

// explainLog explains the waits of the records in some partitions of one topic, from the write to the deletion.
func (q *query) explainLog(places []wait.Place) {
	topic := places[0].Topic
	q.explainUnwritten(topic, "")
	q.putReasons(texts.Say("Why are some partitions empty?"), q.waits.Uneven(topic))
	q.explainGroupless(places, "")
	if places = lists.RemoveFunc(places, func(at wait.Place) bool { return at.LogStart == at.LogEnd }); len(places) == 0 {
		return
	}
	groups := q.groupsOf(topic)
	for _, group := range groups[:min(len(groups), maxReasons)] {
		q.explainFirstUnread(group, places)
	}
	if o := q.waits.FirstToGo(places[0]); o >= 0 {
		q.explainUndeleted(places[0], o)
	}
}

// explainGroupless explains what real clients without a group wait for. An empty client id stands for all.
func (q *query) explainGroupless(places []wait.Place, clientID string) {
	var list []wait.Reason
	for _, at := range places {
		if list = append(list, q.waits.Groupless(at, clientID)...); len(list) >= maxReasons {
			break
		}
	}
	q.putReasons(texts.Say("What do consumers without a group wait for?"), list...)
}

// explainNamed explains a consumer for which the question names no group. It returns the consumer's group instead, if
// the consumer has one.
func (q *query) explainNamed(name string) (groupName string) {
	if c := q.w.Consumer(name); c != nil {
		return c.Group
	}
	q.e.Groups(func(g group.View) bool {
		if q.waits.Reader(g.Name, name) != nil {
			groupName = g.Name
		}
		return groupName == ""
	})
	if groupName != "" {
		return groupName
	}
	var places []wait.Place
	q.e.Topics(func(t cluster.TopicView) bool {
		places = append(places, q.waits.Places(t.Name)...)
		return true
	})
	q.Title(texts.Say("consumer {0}", texts.Name(name)))
	if q.explainGroupless(places, name); len(q.lines) == 1 {
		q.bad = texts.Say("No member is called {0}, and no fetch of such a client waits at a broker.", name)
	}
	return ""
}

// explainFirstUnread explains the first record that a group still has to read in one of the partitions. If the group has
// none, it explains the records before the group's start.
func (q *query) explainFirstUnread(group string, places []wait.Place) {
	for _, at := range places {
		if o := at.HighWatermark - protocol.Offset(q.w.Ledger.WaitingRecords(group, at.ID, at.Partition)); o < at.LogEnd {
			q.explainNotRead(group, at, o)
			return
		}
	}
	for _, at := range places {
		if q.w.Ledger.FirstStart(group, at.ID, at.Partition) > at.LogStart {
			q.explainNotRead(group, at, at.LogStart)
			return
		}
	}
}

func (q *query) explainNotRead(group string, at wait.Place, o protocol.Offset) {
	q.putReasons(texts.Say("Why does {0} not get offset {1} of {2}?", group, itoa(o), at.String()), q.waits.Unread(group, at, o))
}

// groupsOf returns the groups that read a topic. If no group does, it writes that as the reason why nothing is read.
func (q *query) groupsOf(topic string) []string {
	groups := q.waits.Groups(topic)
	if len(groups) == 0 {
		q.Heading(texts.Say("Who reads it?"))
		q.Sentence(texts.Say("No group is known to read {0}. A broker sends records only to consumers that ask for them.", topic))
	}
	return groups
}

func (q *query) explainUndeleted(at wait.Place, o protocol.Offset) {
	rule := wait.Reason{Text: texts.Say("Reading or committing never deletes a record: cleanup.policy decides."), Topic: at.Topic, Settings: []string{"cleanup.policy"}}
	q.putReasons(texts.Say("Why is offset {0} of {1} not deleted?", itoa(o), at.String()), append([]wait.Reason{rule}, q.waits.Undeleted(at, o)...)...)
}
