package sim

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// ClientName returns the name of the simulated client of a session, or "a client".
func (w *World) ClientName(s protocol.Session) string {
	if l := w.linkOf(s); l != nil && l.consumer != nil {
		return l.consumer.Name
	} else if l != nil && l.producer != nil {
		return l.producer.Name
	}
	return "a client"
}

// SenderName returns the name of the simulated client that has the given ledger.Sender.Number, or "".
func (w *World) SenderName(number uint32) string {
	for _, p := range w.producers {
		if p.sender.Number == number {
			return p.Name
		}
	}
	for _, c := range w.consumers {
		if c.record.Sender.Number == number {
			return c.Name
		}
	}
	if w.console != nil && w.console.sender.Number == number {
		return w.console.Name
	}
	return ""
}

// MissingTopic returns the first of the given topics that does not exist, or "".
func (w *World) MissingTopic(topics []string) string {
	for _, name := range topics {
		if _, there := w.engine.Topic(name); !there {
			return name
		}
	}
	return ""
}

// ResolveName returns the real name behind a displayed name, which may be shortened or sanitized (see Name). It is
// needed because a click in the page sends the displayed name. If no name or several names match, it returns its
// argument unchanged, and the caller's lookup then fails.
func (w *World) ResolveName(shown string) string {
	if !strings.Contains(shown, texts.ClipMark) && !strings.Contains(shown, "\ufffd") {
		return shown
	}
	begins, _, _ := strings.Cut(shown, texts.ClipMark)
	begins, _, _ = strings.Cut(begins, "\ufffd")
	begins, _, _ = strings.Cut(begins, "[") // ClientName replaces "(" with "["
	found := ""
	real := func(name string) {
		if !strings.HasPrefix(name, begins) || name == found {
			return
		}
		n, called := texts.Name(name), texts.ClientName(name)
		if n != shown && texts.Short(n) != shown && called != shown && texts.Short(called) != shown {
			return
		}
		if found != "" {
			name = shown // ambiguous: two names are displayed alike
		}
		found = name
	}
	var members []group.MemberView
	w.engine.Groups(func(g group.View) bool {
		real(g.Name)
		members = w.engine.Members(g.ID, members[:0])
		for i := range members {
			m := &members[i]
			real(m.Name)
			real(m.Instance)
			real(m.ClientID)
		}
		return true
	})
	for _, c := range w.consumers {
		real(c.Name)
		real(c.Group)
	}
	for _, p := range w.producers {
		real(p.Name)
		real(p.Config().TransactionalID)
	}
	if found == "" {
		return shown
	}
	return found
}

func partitionName(topic string, p protocol.Partition) string {
	return protocol.TopicPartition{Topic: topic, Partition: p}.String()
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
