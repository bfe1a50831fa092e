package why

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// insertCauses inserts the current problems of a question's subject directly below the answer's title. The answer
// then begins with the same statement as the page's headline. The parameter words holds the words of the question,
// padded with empty strings.
func (q *query) insertCauses(words []string) {
	causes := lists.RemoveFunc(slices.Clone(q.waits.Report.Causes), func(c diagnosis.Cause) bool { return !concerns(&c, words) })
	if len(causes) == 0 {
		return
	}
	body := min(1, len(q.lines))
	// Skip the facts directly below the title, because they belong to the title.
	for body < len(q.lines) && q.lines[body][0] == factLine {
		body++
	}
	rest := slices.Clone(q.lines[body:])
	q.lines = q.lines[:body]
	q.Heading(texts.Say("What is wrong?"))
	for i := range causes {
		c := &causes[i]
		q.Sentence(c.Text)
		for _, e := range c.Effects {
			if e.Text != c.Text {
				q.Sentence(e.Text)
			}
		}
	}
	q.lines = append(q.lines, rest...)
}

// concerns reports whether a diagnosed problem involves the object that a question asks about.
func concerns(c *diagnosis.Cause, words []string) bool {
	isPartition := func(tp protocol.TopicPartition) bool { return tp.String() == words[1] }
	switch words[0] {
	case "broker":
		return lists.Has(c.Brokers, func(id int32) bool { return itoa(id) == words[1] })
	case "group":
		return slices.Contains(c.Groups, words[1])
	case "member":
		return lists.Has(c.Members, func(m diagnosis.MemberRef) bool { return m.Group == words[1] && m.Name == words[2] })
	case "producer":
		return slices.Contains(c.Producers, words[1])
	case "partition", "hw", "lso":
		return lists.Has(c.Partitions, isPartition) ||
			lists.Has(c.Effects, func(e diagnosis.Effect) bool { return lists.Has(e.Partitions, isPartition) })
	case "record":
		return c.Why == "record "+words[1]+" "+words[2]
	}
	return false
}
