package client

import (
	"sync"

	"partita/engine/kafka/protocol"
)

// topicNumbers gives topics the numbers by which the engine's commands and replies identify them. The zero value is
// ready for use, also by several goroutines.
type topicNumbers struct {
	mu      sync.Mutex
	topics  []seatTopic // the number of a topic is its index plus 1
	numbers map[string]protocol.TopicID
}

// TopicName returns the name of a topic.
func (t *topicNumbers) TopicName(number protocol.TopicID) string { return t.topic(number).name }

// TopicUUID returns the id of a topic.
func (t *topicNumbers) TopicUUID(number protocol.TopicID) [16]byte { return t.topic(number).id }

func (t *topicNumbers) topic(number protocol.TopicID) seatTopic {
	t.mu.Lock()
	defer t.mu.Unlock()
	if number < 1 || int(number) > len(t.topics) {
		return seatTopic{}
	}
	return t.topics[number-1]
}

// number records a topic from a response. It returns the number by which engine commands identify the topic, and
// assigns a new number if needed.
func (t *topicNumbers) number(name string, id [16]byte) protocol.TopicID {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.numbers == nil {
		t.numbers = map[string]protocol.TopicID{}
	}
	if t.numbers[name] == 0 {
		t.topics = append(t.topics, seatTopic{})
		t.numbers[name] = protocol.TopicID(len(t.topics))
	}
	t.topics[t.numbers[name]-1] = seatTopic{name, id}
	return t.numbers[name]
}
