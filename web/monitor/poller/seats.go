package poller

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/script"
	"partita/web/live/host"
	"partita/web/monitor/client"
)

// Seats lets browser tabs join one real consumer group. The tabs are assigned partitions and commit offsets, so
// use a group that no application depends on.
type Seats struct {
	Group  string // the group that tabs join; empty disables seats
	Topics []string
	// Whether tabs can join even if the group has other members, such as a real application.
	Shared bool
}

// Limits for seats.
const (
	maxSeats = 200
	// maxInFlight is the maximum number of unanswered requests per tab.
	maxInFlight = 64
	// maxBytesInFlight is the maximum size of a tab's unanswered commands. It is enough for 1,500 partitions.
	maxBytesInFlight = 128 << 10
	// leaveTimeout is the timeout for leaving the group after a tab has closed.
	leaveTimeout = 5 * time.Second
)

// takeSeat checks that no real application is a member of the tabs' group, and then creates the tab's consumer. It
// waits for the cluster, so it must run in its own goroutine, without holding mu.
func (r *Room) takeSeat(id room.Session, s *session, name string) {
	_, err := r.groupIsFree.Get(func() (struct{}, error) { return struct{}{}, r.checkGroupIsFree() })
	var seat *client.Seat
	if err == nil {
		seat, err = r.scope.Seat(s.ctx, name, s.tab.member)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.sessions[id] == nil: // the session was closed in the meantime
		if seat != nil {
			seat.Close()
		}
	case err != nil:
		s.peer.End(err)
	default:
		s.seat = seat
		s.peer.Send(welcomePacket(id, room.Participant, name))
		if !slices.ContainsFunc(r.config.Seats.Topics, func(topic string) bool { return !r.cluster.Shown().ShowsAll(topic) }) {
			return
		}
		text := texts.Say("Who runs the server hides what is in these records, or a part of it: \u2022\u2022\u2022 stands in its place.")
		s.peer.Send(room.NoticePacket(text))
	}
}

// checkGroupIsFree returns an error if the tabs' group has a member that is not a tab, or if the members cannot be
// listed. Tabs must not take partitions from a real application, unless Seats.Shared is set.
func (r *Room) checkGroupIsFree() error {
	if r.config.Seats.Shared {
		return nil
	}
	ctx, cancel := context.WithTimeout(r.ctx, linePeriod)
	defer cancel()
	list, err := r.cluster.Groups(ctx)
	if err != nil {
		return r.unknownMembersError(err)
	}
	for _, g := range list {
		if g.Group != r.config.Seats.Group {
			continue
		}
		groups, err := r.cluster.Describe(ctx, []protocol.ListedGroup{g})
		if err != nil {
			return r.unknownMembersError(err)
		}
		for i := range groups {
			for j := range groups[i].Members {
				if cl := groups[i].Members[j].Client; !strings.HasSuffix(cl, client.SeatMark) {
					return fmt.Errorf("%s reads for group %s, so no tab takes partitions from it: the server's operator can allow that", texts.Name(cl), g.Group)
				}
			}
		}
	}
	return nil
}

// unknownMembersError logs why the group's members could not be listed, and returns the error for the tab. Only the
// log gets the cause, which can contain the cluster's addresses and the server's user name.
func (r *Room) unknownMembersError(cause error) error {
	r.log.Warn("a tab got no seat, because the group could not be described", "error", r.cluster.Explain(cause))
	return fmt.Errorf("the members of group %s cannot be listed: try again later", r.config.Seats.Group)
}

// seatName derives a name for a tab from the requested name. The result is unique in the room. The caller holds
// mu.
func (r *Room) seatName(name string) string {
	taken := map[string]bool{}
	for _, s := range r.sessions {
		taken[host.NameKey(s.name)] = true
	}
	return script.FreeName(host.PlainName(name), func(name string) bool { return taken[host.NameKey(name)] })
}

// Seats returns the group that tabs may join and the topics that they may read. The group is empty if seats are
// disabled.
func (r *Room) Seats() (group string, topics []string) {
	return r.config.Seats.Group, r.config.Seats.Topics
}

// answerSeat answers a tab's question about the seats' group: the number of members, or the members that block its
// rebalance. It uses the latest snapshot, so these questions add no load to the cluster. The caller holds mu.
func (r *Room) answerSeat(question string) string {
	name := r.config.Seats.Group
	var members []table.Member
	if g := r.picture.groups[name]; g != nil && g.Group.Group != nil {
		members = g.Members
	}
	switch {
	case strings.HasPrefix(question, "members "):
		return strconv.Itoa(len(members))
	// Give no answer, because it could name a member's partitions of a hidden topic.
	case slices.ContainsFunc(members, r.readsHiddenTopic):
		return ""
	}
	return r.picture.report.RebalanceWait(texts.Name(name))
}

// readsHiddenTopic reports whether a member's current or target assignment includes a topic that tabs are not
// allowed to read.
func (r *Room) readsHiddenTopic(m table.Member) bool {
	isHidden := func(at protocol.TopicPartition) bool { return !slices.Contains(r.config.Seats.Topics, at.Topic) }
	return slices.ContainsFunc(m.Now, isHidden) || slices.ContainsFunc(m.Next, isHidden)
}

// executeCommand passes a tab's command to the tab's consumer in a new goroutine, and sends the reply back to the
// tab. The caller holds mu.
func (r *Room) executeCommand(s *session, body []byte) error {
	switch {
	case s.seat == nil:
		return errors.New("only a seat can send commands")
	case len(body) < 10:
		return errors.New("the command packet is too short")
	case s.commands == maxInFlight || s.commandBytes+len(body) > maxBytesInFlight:
		return errors.New("the unanswered requests of this tab are too many or too large")
	}
	token := protocol.Token(binary.LittleEndian.Uint64(body))
	// body[8] is the broker that the tab chose. It is ignored: the server-side consumer chooses the broker.
	cmd, err := codec.DecodeCommand(body[9:])
	if err != nil {
		return err
	}
	size := len(body)
	s.commands, s.commandBytes = s.commands+1, s.commandBytes+size
	go func() {
		// After a panic, report a network error so that the tab retries.
		failure := &protocol.Reply{Code: protocol.NetworkException, Offset: -1, At: -1}
		reply := failure
		_ = r.guard(func() { reply = s.seat.Ask(s.ctx, cmd) })
		// Release the slot before sending the reply, because the next command can arrive right after it.
		r.mu.Lock()
		s.commands, s.commandBytes = s.commands-1, s.commandBytes-size
		r.mu.Unlock()
		send := func(reply *protocol.Reply) {
			reply.Token = token
			s.peer.Send(codec.AppendReply([]byte{room.FromReply}, reply))
		}
		if r.guard(func() { send(reply) }) != nil {
			send(failure)
		}
	}()
	return nil
}

// endSeat closes a tab's consumer. If polite is true, the consumer first leaves its group. Otherwise the
// coordinator removes the member when its session times out.
func (r *Room) endSeat(seat *client.Seat, polite bool) {
	defer seat.Close()
	if polite {
		ctx, cancel := context.WithTimeout(context.Background(), leaveTimeout)
		defer cancel()
		seat.Leave(ctx)
	}
}
