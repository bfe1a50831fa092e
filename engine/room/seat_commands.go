package room

import (
	"errors"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// handleOrder executes the order in a FromOrder packet.
func (s *Seat) handleOrder(now protocol.Time, order string) {
	order, why, _ := strings.Cut(order, "\n")
	order, rest, _ := strings.Cut(order, " ")
	switch order {
	case orderFreeze:
		s.freeze(now, rest, why)
		return
	case orderThaw:
		s.thaw(now)
	case orderOut:
		s.evict(why)
		s.out.bytes = append(s.out.bytes, ToBye) // Leave the group, in case a join is in flight.
		s.out.end()
		return
	case orderCrash:
		s.pause = pause{}
		s.crash(now, why)
		return
	case orderWait:
		s.evict(why)
		s.greeted, s.unadmitted, s.drawn = false, true, 0
		s.showQuestion(nil)
		return
	case orderTopics:
		s.roomTopics = strings.Split(rest, ",")
		s.followRoom()
	case orderPoll:
		if s.polling = true; s.consumer != nil {
			s.consumer.StopPolling(false)
		}
	case orderName:
		s.config.ClientID = rest
	case orderClose:
		s.leave(now)
	case orderHang:
		s.hangs = true
	case orderRestart:
		s.restart(now)
	case orderSet:
		name, value, _ := strings.Cut(rest, "=")
		_ = s.set(name, value) // The room has checked the setting.
	case orderProtocols:
		s.setProtocols(rest)
	case orderCluster:
		s.setCluster(now, rest)
	}
	if why != "" {
		s.warn(now, history.ToneWarn, why)
	}
}

// evict drops the consumer after the room has removed or refused its group member. The parameter why is the
// reason, as translatable text.
func (s *Seat) evict(why string) {
	s.pause = pause{}
	s.consumer, s.crashed, s.evicted = nil, false, why
	s.waiting = s.waiting[:0]
}

// maxSeatName is the maximum length of a group.id or a group.instance.id that is set on a running seat, in bytes.
const maxSeatName = 249

// setSeatConfig applies one of the settings that can change while a seat is open.
func setSeatConfig(c *client.ConsumerConfig, name, value string) (err error) {
	switch {
	case len(value) > maxSeatName || strings.Contains(value, "\n"):
		return texts.Refusal(texts.Say("{0} must be one line of at most 249 bytes.", name))
	case name == "group.instance.id":
		c.GroupInstanceID = value
	case name == "process" && value == "":
		c.App.ProcessMs = client.QuickProcessMs
	case name == "max.poll.interval.ms":
		c.MaxPollIntervalMs, err = client.Duration(value)
	case name == "heartbeat.interval.ms":
		c.HeartbeatIntervalMs, err = client.Duration(value)
	case name == "process" || name == "group.id":
		return c.Set(name, value)
	default:
		return errors.New(name + " cannot be changed while the consumer runs")
	}
	return err
}

// set changes a setting of the seat. As in Kafka, every setting but the application's own needs a new consumer.
func (s *Seat) set(name, value string) error {
	c := s.config
	if err := setSeatConfig(&c, name, value); err != nil {
		return err
	}
	was := &s.config
	if c.GroupID != was.GroupID {
		s.rows, s.color = nil, 0
	}
	s.outdated = s.outdated || c.GroupID != was.GroupID || c.GroupInstanceID != was.GroupInstanceID ||
		c.MaxPollIntervalMs != was.MaxPollIntervalMs || c.HeartbeatIntervalMs != was.HeartbeatIntervalMs
	if s.config = c; s.consumer != nil {
		s.consumer.SetProcess(c.App.ProcessMs)
	}
	s.followProtocol()
	return nil
}

// pause is the state of a seat that a presenter or its own user has frozen. The consumer does nothing, like a stopped process. The
// seat still receives packets from the room, because it must receive the order to resume.
type pause struct {
	by      string // the presenter's name, as translatable text; empty: not frozen
	own     bool   // true if the seat's own user froze it; by is then that user's name
	since   protocol.Time
	old     bool              // true after a reconnect, until the room confirms that the seat is still frozen
	replies []*protocol.Reply // replies received while frozen, for the few requests that were in flight
	heard   uint32            // reporter.replies before the first of these replies
}

// freeze stops the consumer. ms is how long the tab has already been frozen, which matters after a page reload.
func (s *Seat) freeze(now protocol.Time, ms, by string) {
	n, _ := strconv.Atoi(ms)
	s.pause.by, s.pause.since, s.pause.old, s.pause.own, s.drawn = by, now-protocol.Time(n), false, false, 0
}

// thaw resumes the consumer and delivers the replies that arrived while it was frozen.
func (s *Seat) thaw(now protocol.Time) {
	replies := s.pause.replies
	s.pause = pause{}
	for _, reply := range replies {
		s.deliverReply(now, reply)
	}
}

// deliverReply passes a reply to the consumer, or stores the reply while the consumer is frozen. It drops replies
// that were meant for one of the seat's earlier consumers.
func (s *Seat) deliverReply(now protocol.Time, reply *protocol.Reply) {
	switch {
	case s.pause.by != "":
		if len(s.pause.replies) == 0 {
			s.pause.heard = max(s.reporter.replies, 1) - 1
		}
		s.pause.replies = append(s.pause.replies, reply)
	case s.consumer != nil && reply.Token&startBits == s.starts:
		reply.Token &^= startBits
		s.consumer.Reply(now, reply)
	}
}

// frozenTitle returns the message that says which presenter froze the tab, or when its session ends.
func (s *Seat) frozenTitle(now protocol.Time) string {
	switch left := s.view.SessionDeadline - now; {
	case !s.pause.own:
	case s.roomTopics == nil && s.config.GroupProtocol == "consumer": // Only the coordinator knows this session timeout.
		return texts.Say("No heartbeat leaves this tab.")
	case left > 0:
		return texts.Say("{0} {1}", texts.Say("No heartbeat leaves this tab."), texts.Say("Your session ends in {0}, and the others take your partitions.", texts.Span(int64(left))))
	default:
		return texts.Say("Your session has ended. When you go on, you join the group again.")
	}
	return texts.Say("{0} froze your consumer {1} ago. No heartbeat leaves it until a presenter lets it go on.", s.pause.by, texts.Span(int64(now-s.pause.since)))
}
