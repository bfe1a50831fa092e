package why

import (
	"bytes"
	"slices"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
)

// insertCauses inserts the current problems of a question's subject directly below the answer's title. The answer
// then begins with the same statement as the page's headline. The parameter words holds the words of the question,
// padded with empty strings.
func (q *query) insertCauses(words []string) {
	causes := slices.DeleteFunc(diagnosis.Of(q.w).Causes, func(c diagnosis.Cause) bool { return !concerns(&c, words) })
	if len(causes) == 0 {
		return
	}
	body := bytes.IndexByte(q.out, '\n') + 1
	// Skip the "fact" lines directly below the title, because they belong to the title.
	for bytes.HasPrefix(q.out[body:], []byte("f\t")) {
		body += bytes.IndexByte(q.out[body:], '\n') + 1
	}
	rest := slices.Clone(q.out[body:])
	q.out = q.out[:body]
	q.put('h', "What is wrong?")
	for i := range causes {
		c := &causes[i]
		q.put('n', "{0}", c.Text)
		for _, e := range c.Effects {
			if e.Text != c.Text {
				q.put('n', "{0}", e.Text)
			}
		}
	}
	q.out = append(q.out, rest...)
}

// concerns reports whether a diagnosed problem involves the object that a question asks about.
func concerns(c *diagnosis.Cause, words []string) bool {
	isPartition := func(tp protocol.TopicPartition) bool { return tp.String() == words[1] }
	switch words[0] {
	case "broker":
		return slices.ContainsFunc(c.Brokers, func(id int32) bool { return itoa(id) == words[1] })
	case "group":
		return slices.Contains(c.Groups, words[1])
	case "member":
		return slices.ContainsFunc(c.Members, func(m diagnosis.MemberRef) bool { return m.Group == words[1] && m.Name == words[2] })
	case "producer":
		return slices.Contains(c.Producers, words[1])
	case "partition", "hw", "lso":
		return slices.ContainsFunc(c.Partitions, isPartition) ||
			slices.ContainsFunc(c.Effects, func(e diagnosis.Effect) bool { return slices.ContainsFunc(e.Partitions, isPartition) })
	case "record":
		return c.Why == "record "+words[1]+" "+words[2]
	}
	return false
}
