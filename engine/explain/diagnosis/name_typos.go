package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// This file finds mistyped names of topics and groups. Kafka accepts any name, so a typo causes no error.

const (
	// quietMs is how much newer the records of a topic must be than those of a topic with a similar name. The
	// producers then count as having moved.
	quietMs = 30_000
	// minWord is the length from which a word can hold a typo. Shorter words, such as "eu" and "es", differ on purpose.
	minWord = 4
	// maxComparisons limits the pairs of names that one diagnosis compares. A large cluster has millions of pairs.
	maxComparisons = 200_000
	// maxNamesakeGroups is the number of groups up to which all working groups are compared. That search must leave
	// comparisons for the causes that do harm.
	maxNamesakeGroups = 100
)

// AreSimilar reports whether two names differ only as by a typo: in case or separators, by a wrong, missing or extra
// letter, or by two swapped letters. The names of a series, such as "orders-1" and "orders-2" or "groupA" and
// "groupB", are not similar.
func AreSimilar(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(b)-len(a) > 1 || a == b {
		return false
	}
	head, tail := 0, 0
	for head < len(a) && fold(a[head]) == fold(b[head]) {
		head++
	}
	for head+tail < len(a) && fold(a[len(a)-1-tail]) == fold(b[len(b)-1-tail]) {
		tail++
	}
	x, y := a[head:len(a)-tail], b[head:len(b)-tail]
	if x == "" && (y == "" || fold(y[0]) == '-') {
		return true
	}
	first, end := head, head // the word of b in which the names differ
	for first > 0 && isLetter(b[first-1]) {
		first--
	}
	for end < len(b) && isLetter(b[end]) {
		end++
	}
	switch {
	case end-first < minWord || end < head+len(y):
		return false
	case len(x) == 1 && len(y) == 1:
		step := int(fold(x[0])) - int(fold(y[0]))
		return isLetter(x[0]) && (end > head+1 || max(step, -step) > 3)
	}
	return x == "" || len(y) == 2 && len(x) == 2 && fold(x[0]) == fold(y[1]) && fold(x[1]) == fold(y[0])
}

// fold returns an ASCII letter in lower case, and a dash for each separator.
func fold(c byte) byte {
	switch {
	case c == '_' || c == '.':
		return '-'
	case c >= 'A' && c <= 'Z':
		return c + 'a' - 'A'
	}
	return c
}

func isLetter(c byte) bool { return fold(c) >= 'a' && fold(c) <= 'z' }

// findSimilar returns the first index below n for which the function name returns a similar name and the function
// fits returns true. It returns -1 if none does, or if the diagnosis has compared maxComparisons pairs.
func (x *examination) findSimilar(to string, n int, name func(i int) string, fits func(i int) bool) int {
	for i := 0; i < n && x.comparisons < maxComparisons; i++ {
		if x.comparisons++; AreSimilar(to, name(i)) && fits(i) {
			return i
		}
	}
	return -1
}

// similarTopic returns the first topic with a similar name that satisfies a condition, or nil.
func (x *examination) similarTopic(name string, fits func(t *Topic) bool) *Topic {
	if i := x.findSimilar(name, len(x.Topics), func(i int) string { return x.Topics[i].Name }, func(i int) bool { return fits(&x.Topics[i]) }); i >= 0 {
		return &x.Topics[i]
	}
	return nil
}

// subscribes reports whether a member subscribes to a topic, or owns one of its partitions.
func (g *groupExam) subscribes(m *Member, topic string) bool {
	return slices.Contains(m.Topics, topic) || lists.Has(g.owned[m], func(p *Progress) bool { return p.Topic == topic })
}

// examineSubscriptions finds the members that wait for a topic without records, while a topic with a similar name
// has the records.
func (g *groupExam) examineSubscriptions() {
	if g.Phase != Settled || g.orphaned || g.topicCount == 0 {
		return
	}
	for _, m := range g.members {
		if m.MissingTopic == "" || g.blamed[m] || m.ID == "" || m.State != MemberRunning {
			continue
		}
		if intended := g.similarTopic(m.MissingTopic, func(t *Topic) bool { return !g.subscribes(m, t.Name) }); intended != nil {
			g.reportSubscription(m.MissingTopic, intended, texts.Say("{0} subscribes to {1}, but that topic does not exist.", g.Name, m.MissingTopic))
		}
	}
	for i := 0; i < len(g.Progress) && g.topicCount > 1; i++ {
		p := &g.Progress[i]
		if m := g.owner(p); m != nil && !g.blamed[m] && m.State == MemberRunning && (i == 0 || g.Progress[i-1].Topic != p.Topic) {
			g.examineQuietTopic(m, g.topic(p.Topic))
		}
	}
}

// examineQuietTopic reports a topic of a member if the producers write to a topic with a similar name instead. A
// topic that had records counts only if no group reads the other topic. t can be nil.
func (g *groupExam) examineQuietTopic(m *Member, t *Topic) {
	if t == nil || !t.Empty && (t.LastWrite == 0 || !g.lasted(t.LastWrite, quietMs)) ||
		lists.Has(g.Producers, func(p Producer) bool { return p.Topic == t.Name }) {
		return
	}
	intended := g.similarTopic(t.Name, func(o *Topic) bool {
		return o.LastWrite > 0 && !g.subscribes(m, o.Name) && (t.Empty || o.LastWrite-t.LastWrite >= quietMs && !g.hasReader(o.Name))
	})
	switch {
	case intended == nil:
	case t.Empty:
		g.reportSubscription(t.Name, intended, texts.Say("{0} reads {1}, but no producer has ever written to that topic.", g.Name, t.Name))
	default:
		g.reportSubscription(t.Name, intended, texts.Say("{0} reads {1}, but that topic gets no records any more.", g.Name, t.Name))
	}
}

// hasReader reports whether a member of any group owns a partition of a topic.
func (x *examination) hasReader(topic string) bool {
	return lists.Has(x.Groups, func(g Group) bool {
		return lists.Has(g.Progress, func(p Progress) bool { return p.Topic == topic && p.Owner >= 0 })
	})
}

// reportSubscription reports the members that subscribe to the topic quiet, and not to the similar topic meant.
func (g *groupExam) reportSubscription(quiet string, intended *Topic, text string) {
	members := lists.RemoveFunc(g.readers(), func(m *Member) bool { return !g.subscribes(m, quiet) || g.subscribes(m, intended.Name) })
	if len(members) == 0 {
		return
	}
	c := g.addCause(&Cause{Kind: NoTopic, Since: g.Since, Text: text, Topic: intended.Name})
	t := g.topic(quiet)
	if t != nil && !t.Empty {
		c.Since = t.LastWrite
	}
	for _, m := range members { // the cause does not explain a lag in the members' other topics
		c.Members, g.blamed[m] = append(c.Members, MemberRef{Group: g.Name, Name: m.Name, ID: m.ID}), true
	}
	c.addEffect(Effect{Kind: NoTopic, Group: g.Name, Text: describeSimilar(intended, memberList(members))})
	// The newer of the two topics is the typo. The records that are in it must be read too.
	var moves []string
	for _, p := range g.Producers {
		if t != nil && t.number < intended.number && p.Topic == intended.Name {
			moves = append(moves, "producer set "+word(p.Name)+" topic="+quiet)
		}
	}
	label, lines := texts.Say("Subscribe to {0}", intended.Name), g.resubscribeLines(members, quiet, intended.Name)
	if moves != nil {
		label, lines = texts.Say("Write to {0}, and read the rest of {1}", quiet, intended.Name), append(moves, g.resubscribeLines(members, quiet, quiet+","+intended.Name)...)
	}
	c.offer(label, lines...)
}

func describeSimilar(t *Topic, readers string) string {
	return texts.Say("The topic {0} has almost the same name, but is not read by {1}.", t.Name, readers)
}

// resubscribeLines returns the lines that replace simulated members. The new consumers read the given topics instead
// of the topic old, from the oldest record.
func (g *groupExam) resubscribeLines(members []*Member, old, topics string) (lines []string) {
	if members[0].App == nil || members[0].App.Assigns {
		return nil
	}
	kept := lists.RemoveFunc(slices.Clone(members[0].Topics), func(name string) bool { return name == old })
	settings := []string{"topics=" + strings.Join(append(kept, topics), ","), "auto.offset.reset=earliest"}
	if g.Share {
		lines, settings = []string{"group config " + word(g.Name) + " share.auto.offset.reset=earliest"}, settings[:1]
	}
	return slices.Concat(lines, consumerLines("remove", members, ""), g.newConsumerLines(members[0], len(members), settings...))
}

// similarGroup returns a group with members and a similar name that reads one of this group's topics, or nil.
func (g *groupExam) similarGroup() *groupExam {
	i := g.findSimilar(g.Name, len(g.Groups), func(i int) string { return g.Groups[i].Name }, func(i int) bool {
		return lists.Has(g.Groups[i].Progress, func(p Progress) bool { return p.Owner >= 0 && p.Partition == 0 && g.reads(p.Topic) })
	})
	if i < 0 {
		return nil
	}
	return g.newGroupExam(&g.Groups[i])
}

// addSuccessor adds a group to the cause c if its consumers may have been meant for this group, which has no
// members.
func (g *groupExam) addSuccessor(c *Cause) {
	other := g.similarGroup()
	if other == nil {
		return
	}
	c.Outlook = texts.Say("The group {0} has almost the same name and reads the same topic, but with its own committed offsets.", other.Name)
	if strays := other.runningConsumers(); len(strays) > 0 && !g.Live {
		c.offer(texts.Say("Move {0} to {1}", memberList(strays), g.Name), slices.Concat(consumerLines("remove", strays, ""),
			g.newConsumerLines(strays[0], len(strays), "group="+word(g.Name)), []string{"advance 5s", "group delete " + word(other.Name)})...)
	}
}

// examineNamesake reports two working groups with similar names that read the same topic. That can be intended, so
// the cause does no harm.
func (g *groupExam) examineNamesake() {
	if len(g.owned) == 0 || len(g.Groups) > maxNamesakeGroups {
		return
	}
	if other := g.similarGroup(); other != nil && other.Name < g.Name { // report each pair once
		c := g.addCause(&Cause{Kind: Namesake, Since: max(g.Since, other.Since),
			Text: texts.Say("The groups {0} and {1} have almost the same name, and read the same topic.", other.Name, g.Name)})
		c.addEffect(Effect{Kind: Namesake, Group: other.Name, Text: texts.Say("Each of the two groups gets every record.")})
	}
}
