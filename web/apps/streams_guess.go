package apps

import (
	"math"
	"slices"
	"strings"

	"partita/engine/base/texts"
)

// This file finds the sub-topology that writes a topic. It first removes the sub-topologies that cannot be the
// writer. If several remain, it guesses from names and record counts (streams_evidence.go).

// addWrittenTopics adds the repartition topics, the stores and the output topics to the picture.
func (s *streams) addWrittenTopics(d *drawing) {
	byKind, count := map[topicKind][]string{}, 0
	for _, topic := range s.o.names {
		_, kind := s.parseInternal(topic)
		if s.written[topic] || s.described[topic] != "" || kind == repartitionTopic && d.topics[topic] != nil || kind == changelogTopic && s.ownsName(topic) {
			if count++; count <= maxTopics && s.parts != nil {
				byKind[kind] = append(byKind[kind], topic)
			}
		}
	}
	d.clipped = d.clipped || count > maxTopics
	// Each guess depends on the earlier guesses, so go through the repartition topics in the order of their readers.
	slices.SortStableFunc(byKind[repartitionTopic], func(a, b string) int { return compareNames(s.inputs[a], s.inputs[b]) })
	guesses := map[string]string{}
	for _, kind := range []topicKind{repartitionTopic, changelogTopic, userTopic} {
		for _, topic := range byKind[kind] {
			p, guess := s.findWriter(topic)
			if guess {
				guesses[topic] = p.id
			}
			if flow := s.o.writeFlow(topic, d.commitGapMs(topic)); kind == changelogTopic {
				s.addStore(p, topic, flow, guess)
			} else {
				p.writes = append(p.writes, topic)
				d.addArrow(p.node, s.addTopic(d, topic, texts.Say("output")), flow, guess)
			}
		}
	}
	if s.guessed = guesses; len(guesses) > 0 {
		d.Doubts = append(d.Doubts, texts.Say("Dashed: Kafka does not report the writer, so Partita guesses from names and record counts. Solid: Kafka reports the link, or only one sub-topology fits."))
	}
	if s.o.Watched {
		d.Doubts = append(d.Doubts, texts.Say("The output topics are missing, because a real cluster does not report its producers."))
	}
}

// ownsName reports whether a changelog without an observed write belongs to this application. The topic belongs
// to another application if that application has a longer id that also fits the topic's name.
func (s *streams) ownsName(topic string) bool {
	return s.described == nil && !slices.ContainsFunc(s.o.Groups, func(g Group) bool {
		return len(g.Name) > len(s.id) && strings.HasPrefix(topic, g.Name+"-") && (g.isStreams() || len(g.Members) == 0)
	})
}

func (s *streams) addStore(p *subtopology, topic string, flow Flow, guess bool) {
	name, _ := s.parseInternal(topic)
	store := Store{Name: shortenGenerated(name), Topic: texts.Name(topic), Rate: flow.Rate, Guess: guess}
	for _, log := range s.o.Topics[topic] {
		if store.Records += log.size(); log.size() == unknown {
			store.Records = unknown
			break
		}
	}
	p.stores, p.node.Stores = append(p.stores, topic), append(p.node.Stores, store)
}

// findWriter returns the sub-topology that writes a topic, and reports whether the result is a guess. The
// application must have a sub-topology.
func (s *streams) findWriter(topic string) (writer *subtopology, guess bool) {
	if p := s.part(s.described[topic]); p != nil {
		return p, false
	}
	if p := s.part(s.inputs[s.relatedInput(topic)]); p != nil {
		return p, false
	}
	candidates := s.possibleWriters(topic)
	if guess = len(candidates) != 1; candidates == nil {
		candidates = s.parts
	}
	best := math.Inf(-1)
	for _, p := range candidates {
		if score := s.scoreWriter(p, topic); score > best {
			writer, best = p, score
		}
	}
	return writer, guess
}

// possibleWriters returns the sub-topologies that the facts do not exclude as the writer of a topic.
func (s *streams) possibleWriters(topic string) (list []*subtopology) {
	_, kind := s.parseInternal(topic)
	for _, p := range s.parts {
		switch {
		case s.excluded[writerClaim{topic, p.id}]:
		case kind == changelogTopic && (p.tasks != len(s.o.Topics[topic]) || s.stateful != nil && s.stateful[p.id] == 0):
		case kind == repartitionTopic && s.inputs[topic] == p.id:
		default:
			list = append(list, p)
		}
	}
	return list
}

// The weights of the hints that a sub-topology writes a topic.
const (
	sharedWordWeight = 2   // the topic's name shares a word with an input or a store of the sub-topology
	unusedWeight     = 3   // the sub-topology has no other known purpose
	orderWeight      = 2   // the sub-topology has a lower number than the reader of the topic
	numberWeight     = 4   // the number in a generated name follows the number of an input of the sub-topology
	countWeight      = 2   // the topic has about as many records as the sub-topology has read
	threadWeight     = 20  // the threads write the topic in the shares in which they read for the sub-topology
	statefulWeight   = 1   // results usually come from a sub-topology with a store
	previousWeight   = 0.5 // keeps the picture still while two candidates are about equal
)

// scoreWriter returns how likely a sub-topology is to write a topic. Only the order of the results has a meaning.
func (s *streams) scoreWriter(p *subtopology, topic string) (score float64) {
	name, kind := s.parseInternal(topic)
	hint := func(weight float64, applies bool) {
		if applies {
			score += weight
		}
	}
	hint(sharedWordWeight, slices.ContainsFunc(slices.Concat(p.inputs, p.stores), func(other string) bool {
		other, _ = s.parseInternal(other)
		return shareWord(name, other)
	}))
	hint(previousWeight, s.guessed[topic] == p.id)
	switch kind {
	case changelogTopic:
		// Kafka Streams repartitions records for a stateful operation, and numbers the generated names in order.
		repartitioned := slices.ContainsFunc(p.inputs, func(input string) bool { return strings.HasPrefix(input, s.id+"-") })
		hint(unusedWeight, repartitioned && p.stores == nil)
		hint(numberWeight, p.id == s.readerBefore(generatedNumber(name)))
	case repartitionTopic:
		hint(unusedWeight, p.writes == nil)
		hint(orderWeight, compareNames(p.id, s.inputs[topic]) < 0)
	default:
		hint(unusedWeight, p.writes == nil)
		hint(statefulWeight, p.stores != nil)
	}
	return score + countWeight*s.countSimilarity(p, topic) + threadWeight*s.threadSimilarity(p.id, topic)
}

// countSimilarity compares the offsets that a sub-topology has read with the offsets of a topic. The result is
// between 0 and 1, and 1 means that the numbers are equal.
func (s *streams) countSimilarity(p *subtopology, topic string) float64 {
	read, written := 1.0, 1.0
	for i := range p.readings {
		for _, in := range p.readings[i].partitions {
			read += float64(max(0, in.committed))
		}
	}
	for _, log := range s.o.Topics[topic] {
		written += float64(max(0, log.End))
	}
	return min(read, written) / max(read, written)
}

// readerBefore returns the sub-topology whose input has the highest generated number below the given number, or "".
func (s *streams) readerBefore(number int) (id string) {
	best := -1
	for _, p := range s.parts {
		for _, input := range p.inputs {
			if n := generatedNumber(input); n > best && n < number {
				id, best = p.id, n
			}
		}
	}
	return id
}
