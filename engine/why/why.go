// Package why says why something is as it is: its formula with the numbers of now, the
// settings behind it, and the chain of causes back to what a person did.
//
// # The answer
//
// An answer is text: a line for each part, whose fields are separated by tabs. The first
// field is one letter that says what the part is. Templates are English sentences in which
// {0}, {1} and so on stand for the fields that follow; whoever shows an answer in another
// language looks the template up. \t, \n and \\ in a field stand for a tab, a new line and
// a backslash.
//
//	t template args            the name of the thing
//	h template args            a question; what follows answers it
//	f label value              a fact; the label is a template without arguments
//	= template args            a formula
//	n template args            a sentence
//	s name value default owner a setting: the owner is a thing, as in "consumer c1"
//	c at tone template args    a cause, oldest first: what happened, and when
//	l at line                  the line of script that somebody wrote, where a chain begins
//	o thing template args      something else that can be asked about
//
// # The things
//
//	record orders-0 5          partition orders-0         topic orders
//	hw orders-0                leo orders-0               lso orders-0    start orders-0
//	place billing orders-0     group billing              member billing c1
//	producer p1                broker 101
//	note 17                    a sentence, by its number
//	verdict lost orders-0 5 billing     of the ledger; the group may be left out
//	flight produce p1 orders-0 1200 1250    on its way, from when to when in ms: or fetch c1, replica 102
//	exchange billing c1 join 1200 reply     a request to the coordinator that left at an instant; without reply, not its answer
//	owned billing orders-0 2            in generation 2 of a group
//
// A name with blanks stands in quotes.
package why

import (
	"strconv"
	"strings"

	"partita/engine"
	"partita/engine/ascii"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// Asker answers questions about a world. It changes nothing.
type Asker struct {
	World *sim.World
	// Open gives compressed record batches without their codec, or as they are; nil: nothing
	// is opened.
	Open func(batches []byte) []byte
}

// query is one question and its answer so far.
type query struct {
	w    *sim.World
	e    *engine.Engine
	open func([]byte) []byte
	out  []byte
	bad  string // why there is no answer
}

// Why answers a question about one of the things above. The error says what is wrong
// with the question.
func (a *Asker) Why(thing string) (answer string, err error) {
	q := &query{w: a.World, e: a.World.Engine(), open: a.Open}
	words := append(split(thing), "", "", "", "", "", "")
	for i := range words {
		words[i] = a.World.NameOfShown(words[i])
	}
	switch words[0] {
	case "record":
		if p, ok := q.place(words[1]); ok {
			q.record(p, protocol.Offset(q.number(words[2])))
		}
	case "partition", "hw", "leo", "lso", "start":
		if p, ok := q.place(words[1]); ok {
			q.partition(p, words[0])
		}
	case "place":
		if p, ok := q.place(words[2]); ok {
			q.standing(words[1], p)
		}
	case "topic":
		q.topic(words[1])
	case "group":
		q.group(words[1])
	case "member":
		if c := a.World.Consumer(words[1]); c != nil && words[2] == "" { // its group goes without saying
			words[1], words[2] = c.Group, c.Name
		}
		q.member(words[1], words[2])
	case "producer":
		q.producer(words[1])
	case "broker":
		q.broker(int32(q.number(words[1])))
	case "note":
		q.note(q.number(words[1]))
	case "verdict":
		if p, ok := q.place(words[2]); ok {
			q.verdict(words[1], p, protocol.Offset(q.number(words[3])), words[4])
		}
	case "flight":
		if p, ok := q.place(words[3]); ok {
			q.flight(words[1], words[2], p, protocol.Time(q.number(words[4])), protocol.Time(q.number(words[5])))
		}
	case "exchange":
		q.exchange(words[1], words[2], words[3], protocol.Time(q.number(words[4])), words[5] == "reply")
	case "owned":
		if p, ok := q.place(words[2]); ok {
			q.owned(words[1], p, int32(q.number(words[3])))
		}
	default:
		q.bad = sim.Say("why does not know {0}: ask about a record, a partition, a place, a topic, a group, a member, a producer, a broker, a note, a verdict, a flight, an exchange, or who owned what", sim.Quote(words[0]))
	}
	if q.bad != "" {
		return "", sim.Refusal(q.bad)
	}
	return string(q.out), nil
}

// split takes a question apart: words between blanks, or in quotes, where \" and \\ stand
// for themselves.
func split(text string) (words []string) {
	for {
		if text = strings.TrimLeft(text, " "); text == "" {
			return words
		}
		if text[0] != '"' {
			word, rest, _ := strings.Cut(text, " ")
			words, text = append(words, word), rest
			continue
		}
		var word []byte
		i := 1
		for ; i < len(text) && text[i] != '"'; i++ {
			if text[i] == '\\' && i+1 < len(text) {
				i++
			}
			word = append(word, text[i])
		}
		words, text = append(words, string(word)), text[min(i+1, len(text)):]
	}
}

// Question makes a question of words, so that split finds them again.
func Question(words ...string) string {
	for i, w := range words {
		if w == "" || strings.ContainsAny(w, ` "`) {
			words[i] = sim.Quote(w)
		}
	}
	return strings.Join(words, " ")
}

// place is a partition that is asked about.
type place struct {
	protocol.TopicPartition
	id protocol.TopicID
	v  engine.PartitionView
}

// place reads orders-0.
func (q *query) place(text string) (p place, ok bool) {
	if p.TopicPartition, ok = sim.PartitionNamed(text); ok {
		var t engine.TopicView
		if t, ok = q.e.Topic(p.Topic); ok {
			p.id = t.ID
			p.v, ok = q.e.Partition(t.ID, p.Partition)
		}
	}
	if !ok {
		q.bad = sim.Say("there is no {0} {1} now", sim.Say("partition"), text)
	}
	return p, ok
}

func (q *query) number(text string) int64 {
	n, err := ascii.ParseInt(text, 64)
	if err != nil {
		q.bad = sim.Say("{0} is not a number", sim.Quote(text))
	}
	return n
}

// put writes one part of the answer.
func (q *query) put(kind byte, fields ...string) {
	q.out = append(q.out, kind)
	for _, f := range fields {
		q.out = append(q.out, '\t')
		for i := range len(f) {
			switch c := f[i]; c {
			case '\t':
				q.out = append(q.out, '\\', 't')
			case '\n':
				q.out = append(q.out, '\\', 'n')
			case '\\':
				q.out = append(q.out, '\\', '\\')
			default:
				q.out = append(q.out, c)
			}
		}
	}
	q.out = append(q.out, '\n')
}

func itoa[T ~int64 | ~int32 | ~int](n T) string { return strconv.FormatInt(int64(n), 10) }

// partOf names a partition of a topic.
func (q *query) partOf(id protocol.TopicID, p protocol.Partition) string {
	return protocol.TopicPartition{Topic: q.e.TopicName(id), Partition: p}.String()
}

// Text returns an answer as English text, with a line for each part.
func Text(answer string) (text string) {
	for _, line := range Phrases(answer) {
		text += sim.Plain(line) + "\n"
	}
	return text
}

// Phrases returns a phrase for each part of an answer, except for the further questions.
func Phrases(answer string) (lines []string) {
	for answer != "" {
		var line string
		line, answer, _ = strings.Cut(answer, "\n")
		fields := strings.Split(line, "\t")
		for i := range fields {
			fields[i] = unescape(fields[i])
		}
		kind := fields[0]
		fields = append(fields[1:], "", "", "", "")
		switch kind {
		case "f":
			line = sim.Fill("{0}: {1}", sim.Fill(fields[0]), fields[1])
		case "s":
			line = sim.Fill("setting {0}={1} (default {2}, {3})", fields...)
		case "c":
			line = sim.Fill("at {0} ms {1}", fields[0], sim.Fill(fields[2], fields[3:]...))
		case "l":
			line = sim.Fill("at {0} ms › {1}", fields...)
		case "o":
			continue
		default:
			line = sim.Fill(fields[0], fields[1:]...)
		}
		lines = append(lines, line)
	}
	return lines
}

func unescape(s string) string {
	if strings.IndexByte(s, '\\') < 0 {
		return s
	}
	return sim.Swap(s, `\t`, "\t", `\n`, "\n", `\\`, `\`)
}
