// Package why explains the current state of a world. An answer gives the formula with the current numbers, the
// relevant settings, and the chain of causes back to a user's action. Answer describes the format of answers.
//
// # Questions
//
//	record orders-0 5          partition orders-0         topic orders
//	hw orders-0                leo orders-0               lso orders-0    start orders-0
//	place billing orders-0     group billing              member billing c1
//	producer p1                broker 101
//	note 17                                 a sentence shown to the user, by its number
//	verdict lost orders-0 5 billing         a ledger entry; the group is optional
//	flight produce p1 orders-0 1200 1250    records in transit, with send and arrival time in ms; also fetch c1, replica 102
//	rebalance billing 3                     a rebalance of the group, by its number; without a number, the newest
//
// A name that contains spaces must be quoted.
package why

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/wait"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

// Asker answers questions about a world. It never modifies the world.
type Asker struct {
	World *sim.World
	// Open decompresses record batches, or returns them unchanged if it cannot. If Open is nil, compressed records
	// are not shown.
	Open func(batches []byte) []byte
}

// query holds the answer to one question while the answer is being built.
type query struct {
	Answer
	w     *sim.World
	e     *cluster.Engine
	open  func([]byte) []byte
	waits *wait.Finder
	bad   string // the error message if the question cannot be answered
}

// Why answers a question, such as "group billing". The package comment lists all forms. The error says what is
// wrong with the question.
func (a *Asker) Why(thing string) (answer string, err error) {
	q := &query{w: a.World, e: a.World.Engine(), open: a.Open, waits: wait.New(a.World)}
	q.waits.Open = a.Open
	words := append(split(thing), "", "", "", "", "", "")
	for i := range words {
		words[i] = a.World.ResolveName(words[i])
	}
	switch words[0] {
	case "record":
		if p, ok := q.parsePlace(words[1]); ok {
			q.explainRecord(p, protocol.Offset(q.number(words[2])))
		}
	case "partition", "hw", "leo", "lso", "start":
		if p, ok := q.parsePlace(words[1]); ok {
			q.explainPartition(p, words[0])
		}
	case "place":
		if p, ok := q.parsePlace(words[2]); ok {
			q.explainProgress(words[1], p)
		}
	case "topic":
		q.explainTopic(words[1])
	case "group":
		q.explainGroup(words[1])
	case "member":
		if name := words[1]; words[2] == "" { // the group name can be omitted
			words[1], words[2] = q.explainNamed(name), name
		}
		if len(q.lines) == 0 {
			q.explainMember(words[1], words[2])
		}
	case "producer":
		q.explainProducer(words[1])
	case "broker":
		q.explainBroker(int32(q.number(words[1])))
	case "note":
		q.explainNote(q.number(words[1]))
	case "verdict":
		if p, ok := q.parsePlace(words[2]); ok {
			q.explainVerdict(words[1], p, protocol.Offset(q.number(words[3])), words[4])
		}
	case "flight":
		if p, ok := q.parsePlace(words[3]); ok {
			q.explainFlight(words[1], words[2], p, protocol.Time(q.number(words[4])), protocol.Time(q.number(words[5])))
		}
	case "rebalance":
		q.explainRebalance(words[1], int32(q.number(cmp.Or(words[2], "0"))))
	default:
		q.bad = texts.Say("why cannot explain {0}. Ask about a record, a partition, a place, a topic, a group, a member, a producer, a broker, a note, a verdict, a flight or a rebalance.", texts.DoubleQuote(words[0]))
	}
	if q.bad != "" {
		return "", texts.Refusal(q.bad)
	}
	q.insertCauses(words)
	return q.String(), nil
}

// split splits a question into words at spaces. A word in double quotes can contain spaces and the escapes \" and
// \\.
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

// Question joins words into a question for Why. It quotes words that are empty or contain spaces or quotes.
func Question(words ...string) string {
	for i, w := range words {
		w = texts.Name(w) // World.ResolveName finds the real name again.
		if w == "" || strings.ContainsAny(w, ` "`) {
			w = texts.DoubleQuote(w)
		}
		words[i] = w
	}
	return strings.Join(words, " ")
}

// place is the partition that a question refers to, with its current state.
type place struct {
	protocol.TopicPartition
	id protocol.TopicID
	v  cluster.PartitionView
}

// parsePlace looks up a partition by its name, such as "orders-0". If the partition does not exist, it sets q.bad.
func (q *query) parsePlace(text string) (p place, ok bool) {
	if p.TopicPartition, ok = ledger.PartitionNamed(text); ok {
		var t cluster.TopicView
		if t, ok = q.e.Topic(p.Topic); ok {
			p.id = t.ID
			p.v, ok = q.e.Partition(t.ID, p.Partition)
		}
	}
	if !ok {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("partition"), text)
	}
	return p, ok
}

func (q *query) number(text string) int64 {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		q.bad = texts.Say("{0} is not a number", texts.DoubleQuote(text))
	}
	return n
}

func itoa[T ~int64 | ~int32 | ~int](n T) string { return strconv.FormatInt(int64(n), 10) }

// partitionName returns the name of a partition, such as "orders-0".
func (q *query) partitionName(id protocol.TopicID, p protocol.Partition) string {
	return protocol.TopicPartition{Topic: q.e.TopicName(id), Partition: p}.String()
}
