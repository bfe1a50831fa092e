package room

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
	"partita/engine/sim/rebalance"
)

// drawEvery is the minimum interval between two pictures of a seat, in milliseconds.
const drawEvery = 100

// maxNamedPartitions is the maximum number of partitions that a seat's heading lists.
const maxNamedPartitions = 4

// warn shows a sentence about this consumer for announcementMs, in the place of the story of the last rebalance.
func (s *Seat) warn(now protocol.Time, tone history.Tone, text string) {
	s.warning, s.warningTone, s.drawn = announcement{text, now.Plus(announcementMs)}, tone, 0
}

// refreshView copies the consumer's state to s.view, if the seat has a consumer.
func (s *Seat) refreshView() {
	if s.consumer != nil {
		s.consumer.View(&s.view)
	}
}

// Draw queues a picture for the page, unless the last picture was queued less than drawEvery ms ago.
func (s *Seat) Draw(now protocol.Time) {
	if now-s.drawn < drawEvery && s.drawn != 0 {
		return
	}
	s.drawn = now
	s.paint(now)
	s.out.bytes = append(s.out.bytes, ToPage)
	s.out.bytes = frame.AppendSeat(s.out.bytes, &s.picture)
	s.out.end()
}

func (s *Seat) paint(now protocol.Time) {
	s.refreshView()
	p := &s.picture
	*p = frame.Seat{
		Room: s.room, Group: s.config.GroupID, Name: s.config.ClientID, Color: s.ownColor(), State: s.state(),
		Online: s.isRoomReachable(now), Waiting: s.unadmitted, Polling: s.polling, CanThaw: s.pause.own,
		CanChange: s.roomTopics != nil && !s.config.Share, Instance: s.config.GroupInstanceID,
		ProcessMs: int32(s.config.App.ProcessMs), Processed: int64(len(s.history.rows)),
		Partitions: p.Partitions[:0], Stage: p.Stage,
	}
	s.paintPartitions()
	p.Heading, p.Title = texts.Say("{0} {1}", texts.Say("You are {0}.", p.Name), s.activity()), s.title(now, int32(len(p.Partitions)))
	if now < s.warning.until {
		p.News, p.NewsTone = s.warning.text, s.warningTone
	} else if s.consumer != nil && s.pause.by == "" {
		p.News = s.story
	}
}

// ownColor returns the colour that the group's history has given to this consumer. Share groups tell no colour, and a
// real cluster tells it late, so the name decides there.
func (s *Seat) ownColor() uint8 {
	if (s.roomTopics != nil || s.color != 0) && !s.config.Share {
		return s.color
	}
	sum := 0
	for _, b := range []byte(s.config.ClientID) {
		sum += int(b)
	}
	return uint8(1 + sum%rebalance.Colors)
}

func (s *Seat) state() frame.MemberState {
	switch {
	case s.pause.by != "":
		return frame.MemberFrozen
	case s.crashed:
		return frame.MemberCrashed
	case s.consumer == nil:
		return frame.MemberGone
	}
	switch s.view.State {
	case client.Stable:
		if len(s.view.Partitions) == 0 {
			return frame.MemberIdle
		}
		return frame.MemberActive
	case client.OutOfGroup, client.Fenced, client.Failed, client.Closed:
		return frame.MemberGone
	}
	return frame.MemberJoining
}

// activity returns the second sentence of the heading. It uses the picture's state and partitions.
func (s *Seat) activity() string {
	parts := s.picture.Partitions
	switch state := s.picture.State; {
	case state == frame.MemberFrozen:
		return texts.Say("You are frozen.")
	case state == frame.MemberCrashed || state == frame.MemberGone:
		return texts.Say("You read nothing.")
	case len(parts) == 0:
		return texts.Say("You have no partition now.")
	case !s.polling:
		return texts.Say("You do not poll.")
	case len(parts) == 1 && len(s.config.Topics) == 1:
		return texts.Say("You read {0}.", texts.Say("partition {0}", itoa(int32(s.view.Partitions[0].Partition))))
	case len(parts) == 1:
		only := &s.view.Partitions[0]
		return texts.Say("You read {0}.", protocol.TopicPartition{Topic: only.Topic, Partition: only.Partition}.String())
	case len(parts) > maxNamedPartitions || len(s.config.Topics) > 1:
		return texts.Say("You read {0}.", texts.Count(int64(len(parts)), "{0} partition", "{0} partitions"))
	}
	numbers := make([]string, len(parts))
	for i := range numbers {
		numbers[i] = itoa(int32(s.view.Partitions[i].Partition))
	}
	return texts.Say("You read {0}.", texts.Say("partitions {0}", listText(numbers)))
}

// listText returns "a, b and c" for two or more items.
func listText(items []string) string {
	last := len(items) - 1
	return texts.Say("{0} and {1}", strings.Join(items[:last], ", "), items[last])
}

// title returns one or two sentences that describe the tab's state.
func (s *Seat) title(now protocol.Time, owned int32) string {
	switch {
	case s.unadmitted:
		return s.evicted
	case !s.isRoomReachable(now):
		return texts.Say("The room cannot be reached. This tab tries again by itself.")
	case s.pause.by != "":
		return s.frozenTitle(now)
	case s.crashed && s.view.SessionDeadline > 0 && now > s.view.SessionDeadline:
		return texts.Say("Your consumer crashed, and its session has timed out. Press Start again to come back.")
	case s.crashed:
		return texts.Say("Your consumer crashed. Its partitions wait until the session times out.")
	case s.consumer == nil && s.evicted != "":
		return s.evicted
	case s.consumer == nil && s.config.GroupInstanceID != "":
		return texts.Say("Your consumer closed. It is a static member, so its partitions wait until the session times out.")
	case s.consumer == nil:
		return texts.Say("You left the group. Your partitions belong to the others now.")
	case s.view.State == client.Fenced:
		return texts.Say("Another consumer uses your group.instance.id: this one is fenced.")
	case s.view.Fatal == protocol.GroupAuthorizationFailed && s.participant && s.roomTopics != nil:
		return texts.Say("You cannot join {0}: only a presenter can create a group.", s.config.GroupID)
	case s.view.State == client.Failed:
		return texts.Say("An error stopped your consumer: {0}. Press Start again to come back.", s.view.Fatal.String())
	case s.view.State == client.OutOfGroup && s.overslept:
		return texts.Say("You did not poll for max.poll.interval.ms, so you left the group. Press Start again to rejoin.")
	case s.waits != "" && !s.polling:
		return texts.Say("The others wait for you, because you have stopped polling.")
	case s.waits != "":
		return s.waits
	case s.cause != "":
		return s.cause
	case !s.polling && s.view.PollDeadline > now:
		return texts.Say("Your heartbeats go on. Without a poll, you leave the group in {0}.", texts.Span(int64(s.view.PollDeadline-now)))
	case s.view.State != client.Stable && owned == 0:
		return texts.Say("Joining the group. A rebalance waits until every member has joined.")
	}
	own := texts.Say("You own {0}.", strconv.Itoa(int(owned)))
	if s.total >= 0 {
		own = texts.Say("You own {0} of {1}.", strconv.Itoa(int(owned)), texts.Count(int64(s.total), "{0} partition", "{0} partitions"))
	}
	switch {
	case s.total == 0:
		return texts.Say("You have nothing to read: the topic is gone.")
	case owned > 0 && s.hasNoRecords():
		return texts.Say("{0} No records have arrived yet: you read them as soon as a producer sends some.", own)
	case owned == 0 && s.total > 0 && s.members > s.total:
		return texts.Say("{0} The group has more members than partitions, so you are idle.", own)
	case owned == 0:
		return texts.Say("{0} You get a partition only after another member has given it up.", own)
	case s.members > 2:
		return texts.Say("{0} {1} other members share the rest.", own, strconv.Itoa(int(s.members-1)))
	case s.members == 2:
		return texts.Say("{0} One other member has the rest.", own)
	case s.members == 1:
		return texts.Say("{0} Nobody else is in the group.", own)
	}
	return own
}

// hasNoRecords reports whether the high watermark is 0 in all partitions that the tab owns.
func (s *Seat) hasNoRecords() bool {
	return !lists.Any(len(s.view.Partitions), func(i int) bool { return s.view.Partitions[i].HighWatermark != 0 })
}
