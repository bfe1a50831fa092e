package realkafka

import (
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/script"
	"partita/web/live/host"
)

// Limits for tabs.
const (
	// maxSeats is the maximum number of open tabs, and maxTabs also counts the disconnected tabs.
	maxSeats = 200
	maxTabs  = 2 * maxSeats
	// maxInFlight is the maximum number of a tab's unanswered commands.
	maxInFlight = 64
	// maxBytesInFlight is the maximum size of a tab's unanswered commands. It is enough for 1,500 partitions.
	maxBytesInFlight = 128 << 10
	// leaveTimeout limits the request with which a closed tab leaves the group.
	leaveTimeout = 5 * time.Second
)

// tab is the state of a browser tab that outlives a session. A tab that reconnects to another server must join the
// group again.
type tab struct {
	key    string // identifies the tab after a reconnect; a tab with an empty key cannot resume
	member *member
}

// admitTab makes a session the session of a tab. The caller holds mu.
func (r *Room) admitTab(id room.Session, s *session, hello room.Hello) error {
	switch {
	case r.ctx.Err() != nil:
		return host.ErrStopping
	case s.tab != nil:
		return errors.New("the session has already sent its hello")
	case r.seatCount() >= maxSeats:
		return errors.New("every seat is taken")
	}
	s.name = r.freeName(hello.Name)
	s.tab = r.tabOf(hello.Key)
	r.running.Go(func() { r.serveTab(id, s) })
	return nil
}

// serveTab gives a tab its seat, and closes the seat when the session ends.
func (r *Room) serveTab(id room.Session, s *session) {
	defer r.recoverSession(s)
	seat, err := r.newSeat(s.ctx, s.name, s.tab.member)
	if err != nil {
		s.peer.End(err)
		return
	}
	defer seat.client.Close()
	r.mu.Lock()
	s.seat = seat
	r.mu.Unlock()
	s.welcome(id, s.name)
	<-s.ctx.Done()
	r.mu.Lock()
	leaves := s.polite && !r.isOpen(s.tab) // a tab's old session can end after its new session has begun
	r.mu.Unlock()
	if leaves {
		ctx, cancel := context.WithTimeout(r.ctx, leaveTimeout)
		defer cancel()
		seat.leaveUnlessStatic(ctx)
	}
}

// tabOf returns the tab with the given key, and creates it if necessary. If the room is full, the new tab replaces
// the oldest disconnected tab. When the new tab joins the group, it removes the old tab's member. So a guest that
// reconnects all the time cannot fill the group. The caller holds mu.
func (r *Room) tabOf(key string) *tab {
	if i := slices.IndexFunc(r.tabs, func(t *tab) bool { return key != "" && t.key == key }); i >= 0 {
		return r.tabs[i]
	}
	t := &tab{key: key, member: r.newMember()}
	if len(r.tabs) >= maxTabs {
		i := slices.IndexFunc(r.tabs, func(t *tab) bool { return !r.isOpen(t) }) // at most maxSeats tabs are open
		t.member = r.tabs[i].member
		r.tabs = slices.Delete(r.tabs, i, i+1)
	}
	r.tabs = append(r.tabs, t)
	return t
}

// isOpen reports whether a tab has a session. The caller holds mu.
func (r *Room) isOpen(t *tab) bool {
	for _, s := range r.sessions {
		if s.tab == t {
			return true
		}
	}
	return false
}

// seatCount returns the number of sessions that are tabs. The caller holds mu.
func (r *Room) seatCount() (n int) {
	for _, s := range r.sessions {
		if s.tab != nil {
			n++
		}
	}
	return n
}

// freeName returns a name for a tab that no open tab of this server has. A tab that asks for no name also avoids the
// names of the members, which can be tabs of other servers. The caller holds mu.
func (r *Room) freeName(name string) string {
	taken := map[string]bool{}
	for _, s := range r.sessions {
		taken[host.NameKey(s.name)] = true
	}
	if name == "" { // a tab with a name may be returning to its own member
		for _, member := range r.latest.Load().group.memberNames() {
			taken[host.NameKey(member)] = true
		}
	}
	return script.FreeName(host.PlainName(name), func(name string) bool { return taken[host.NameKey(name)] })
}

// handleCommand passes a tab's command to its seat in a new goroutine, which sends the reply. The caller holds mu.
func (r *Room) handleCommand(s *session, body []byte) error {
	size := len(body)
	switch {
	case s.seat == nil:
		return errors.New("only a seat can send commands")
	case size < 10:
		return errors.New("the command packet is too short")
	case s.commands == maxInFlight || s.commandBytes+size > maxBytesInFlight:
		return errors.New("the unanswered requests of this tab are too many or too large")
	}
	token := protocol.Token(binary.LittleEndian.Uint64(body))
	cmd, err := codec.DecodeCommand(body[9:]) // the seat chooses the broker, not body[8]
	if err != nil {
		return err
	}
	s.commands++
	s.commandBytes += size
	go func() {
		defer r.recoverSession(s)
		reply := s.seat.ask(s.ctx, cmd)
		reply.Token = token
		// Release the slot before sending the reply, because the next command can arrive right after it.
		r.mu.Lock()
		s.commands--
		s.commandBytes -= size
		r.mu.Unlock()
		s.peer.Send(codec.AppendReply([]byte{room.FromReply}, reply))
	}()
	return nil
}
