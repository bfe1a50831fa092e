package room

import (
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
)

// Picture returns the newest picture that Draw has queued.
func (s *Seat) Picture() *frame.Seat { return &s.picture }

// EachProcessed calls visit for the records that the tab has processed, from the given index on. It returns their total.
func (s *Seat) EachProcessed(from int, visit func(protocol.Partition, protocol.Offset)) int {
	for _, row := range s.history.rows[from:] {
		visit(row.partition, row.offset)
	}
	return len(s.history.rows)
}

// View returns the state of the tab's consumer.
func (s *Seat) View() client.ConsumerView {
	s.refreshView()
	return s.view
}

// Protocol returns the rebalance protocol of the tab's settings.
func (s *Seat) Protocol() client.RebalanceProtocol { return s.config.RebalanceProtocol() }

// HasEnded reports whether the tab has no running consumer.
func (s *Seat) HasEnded() bool { return s.consumer == nil || s.consumer.Ended() }

// IsFrozen and HasCrashed report what has happened to the tab's consumer.
func (s *Seat) IsFrozen() bool   { return s.pause.by != "" }
func (s *Seat) HasCrashed() bool { return s.crashed }
