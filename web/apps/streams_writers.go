package apps

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"partita/engine/base/texts"
)

// This file finds the sub-topology that writes a topic. The classic protocol does not report the writer, so the picture
// links a topic to a sub-topology only if no other sub-topology can be the writer.

// noteWrites records the topics that the application's threads have written. A real cluster reports no writes.
func (s *streams) noteWrites(o *observation) {
	maps.DeleteFunc(s.written, func(topic string, _ bool) bool { return o.Topics[topic] == nil })
	clients := map[string]bool{}
	for _, t := range s.threads {
		clients[strings.TrimSuffix(t.Client, consumerSuffix)] = true
	}
	for _, w := range o.Writes {
		if clients[strings.TrimSuffix(w.Client, producerSuffix)] && o.Topics[w.Topic] != nil && len(s.written) < maxTopics {
			s.written[w.Topic] = true
		}
	}
}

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
	var unlinked []string
	for _, kind := range []topicKind{repartitionTopic, changelogTopic, userTopic} {
		for _, topic := range byKind[kind] {
			if !s.addWrittenTopic(d, topic, kind) {
				name, _ := s.parseInternal(topic)
				unlinked = append(unlinked, shortenGenerated(name))
			}
		}
	}
	if unlinked != nil {
		d.Doubts = append(d.Doubts, texts.Say("Kafka does not report which sub-topology writes these topics: {0}", listNames(unlinked)))
	}
	if s.o.Watched {
		d.Doubts = append(d.Doubts, texts.Say("The output topics are missing, because a real cluster does not report its producers."))
	}
}

// addWrittenTopic adds a topic to the picture, and reports whether the topic's writer is known.
func (s *streams) addWrittenTopic(d *drawing, topic string, kind topicKind) (linked bool) {
	writers, flow := s.possibleWriters(topic), s.o.writeFlow(topic, d.commitGapMs(topic))
	switch linked = len(writers) == 1; {
	case kind != changelogTopic:
		if n := s.addTopic(d, topic, texts.Say("output")); linked {
			d.addArrow(writers[0].node, n, flow, false)
		}
	case linked:
		s.addStore(writers[0], topic, flow)
	default:
		d.Internal = append(d.Internal, texts.Name(topic))
		for _, p := range writers {
			p.mayHaveMoreStores = true
		}
	}
	return linked
}

// ownsName reports whether a changelog without an observed write belongs to this application. The topic belongs
// to another application if that application has a longer id that also fits the topic's name.
func (s *streams) ownsName(topic string) bool {
	return s.described == nil && !slices.ContainsFunc(s.o.Groups, func(g Group) bool {
		return len(g.Name) > len(s.id) && strings.HasPrefix(topic, g.Name+"-") && (g.isStreams() || len(g.Members) == 0)
	})
}

func (s *streams) addStore(p *subtopology, topic string, flow Flow) {
	name, _ := s.parseInternal(topic)
	store := Store{Name: shortenGenerated(name), Topic: texts.Name(topic), Rate: flow.Rate}
	for _, log := range s.o.Topics[topic] {
		if store.Records += log.size(); log.size() == unknown {
			store.Records = unknown
			break
		}
	}
	p.stores, p.node.Stores = append(p.stores, topic), append(p.node.Stores, store)
}

// possibleWriters returns the sub-topologies that the facts do not exclude as the writer of a topic.
func (s *streams) possibleWriters(topic string) (list []*subtopology) {
	if p := cmp.Or(s.part(s.described[topic]), s.part(s.inputs[s.relatedInput(topic)])); p != nil {
		return []*subtopology{p}
	}
	_, kind := s.parseInternal(topic)
	for _, p := range s.parts {
		switch {
		case kind == changelogTopic && p.tasks != len(s.o.Topics[topic]): // a changelog has one partition for each task
		case kind == repartitionTopic && s.inputs[topic] == p.id:
		default:
			list = append(list, p)
		}
	}
	return list
}
