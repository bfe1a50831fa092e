package realkafka

import (
	"context"
	"encoding/binary"
	"errors"
	"math"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room"
	"partita/engine/script/cmdline"
	"partita/web/live/host"
)

// maxCachedFrames limits the frames of different sizes that the room keeps of one snapshot.
const maxCachedFrames = 64

// session is the connection of a viewer or of a tab. The room's mutex guards its fields.
type session struct {
	peer     host.Peer
	standing room.Standing
	ctx      context.Context // ends with the session, and cancels the requests that still wait
	cancel   context.CancelFunc
	polite   bool // the page has closed the session in order

	view  stage.View
	waits bool      // the viewer has asked for a frame
	seen  *snapshot // the snapshot of the last frame

	name         string // the tab's name; empty for a viewer
	tab          *tab   // nil for a viewer
	seat         *seat  // nil until the tab has been welcomed
	commands     int    // the number of unanswered commands
	commandBytes int    // the size of the unanswered commands
}

// Open starts a session. Every visitor can look and take a seat, and nobody can do more.
func (r *Room) Open(peer host.Peer, who room.Visitor) (room.Session, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return 0, host.ErrStopping
	}
	if len(r.sessions) == 0 {
		select {
		case r.firstSession <- struct{}{}:
		default:
		}
	}
	s := &session{peer: peer, standing: who.Standing}
	s.ctx, s.cancel = context.WithCancel(r.ctx)
	r.lastSession++
	r.sessions[r.lastSession] = s
	return r.lastSession, nil
}

// Close ends a session. If polite is true, a tab's member leaves the group. Otherwise the coordinator removes the
// member after its session timeout.
func (r *Room) Close(id room.Session, polite bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s := r.sessions[id]; s != nil {
		delete(r.sessions, id)
		s.polite = polite
		s.cancel()
	}
}

// Receive handles one packet of a session. If it returns an error, the caller must end the session.
func (r *Room) Receive(id room.Session, packet []byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.sessions[id]
	switch {
	case s == nil:
		return errors.New("this session has ended")
	case len(packet) == 0:
		return errors.New("the packet is empty")
	}
	defer r.recoverSession(s)
	body := packet[1:]
	switch packet[0] {
	case room.ToHello:
		return r.handleHello(id, s, body)
	case room.ToCommand:
		return r.handleCommand(s, body)
	case room.ToPull:
		return r.handlePull(s, body)
	case room.ToScript, room.ToAsk:
		return r.handleQuestion(s, packet[0], body)
	case room.ToUnpack, room.ToBeside, room.ToBye, room.ToReport, room.ToClass:
		return nil
	}
	return errors.New("the packet has an unknown type; the page may be out of date, so reload it")
}

// recoverSession ends a session after a panic, so that a bug does not end the server. Call it with defer.
func (r *Room) recoverSession(s *session) {
	if cause := recover(); cause != nil {
		r.log.Error("a session broke down", "cause", cause, "stack", string(debug.Stack()))
		s.peer.End(host.ErrBroken)
	}
}

func (r *Room) handleHello(id room.Session, s *session, body []byte) error {
	hello, err := room.ReadHello(body)
	switch {
	case err != nil:
		return err
	case hello.Role == room.RoleTab:
		return r.admitTab(id, s, hello)
	}
	s.welcome(id, hello.Name)
	return nil
}

func (s *session) welcome(id room.Session, name string) {
	packet := binary.LittleEndian.AppendUint32([]byte{room.FromWelcome}, uint32(id))
	packet = binary.LittleEndian.AppendUint64(packet, math.Float64bits(float64(time.Now().UnixMilli())))
	s.peer.Send(append(append(packet, byte(s.standing)), name...))
}

// handlePull handles a request for a frame. The room has only the present of the Topic view.
func (r *Room) handlePull(s *session, body []byte) error {
	if len(body) < 2 {
		return errors.New("the pull packet is too short")
	}
	view := stage.View{}
	if _, asked, ok := stage.ParseSubject(string(body[2:])); ok {
		view = stage.View{Width: asked.Width, Height: asked.Height, Scene: stage.SceneTopic}
		if kind, partition, _ := asked.Parts(); kind == stage.SceneTopic && partition > 0 {
			view.Scene += ":" + strconv.Itoa(int(min(partition, maxDrawnPartitions)))
		}
	}
	if view != s.view {
		s.view, s.seen = view, nil
	}
	s.waits = true
	r.sendFrameIfNew(s)
	return nil
}

// sendFrameIfNew sends a frame to a viewer that waits for one and has not seen the latest snapshot. The caller holds mu.
func (r *Room) sendFrameIfNew(s *session) {
	defer r.recoverSession(s)
	latest := r.latest.Load()
	if !s.waits || s.seen == latest {
		return
	}
	packet := r.frames[s.view]
	if packet == nil {
		packet = frame.AppendFrame([]byte{room.FromFrame}, r.draw(s.view))
	}
	if len(r.frames) < maxCachedFrames {
		r.frames[s.view] = packet
	}
	s.waits, s.seen = false, latest
	s.peer.Show(packet)
}

// handleQuestion handles a question (ToAsk) or a script (ToScript). It answers a tab's question about its group, and
// refuses everything else.
func (r *Room) handleQuestion(s *session, kind uint8, body []byte) error {
	if len(body) < 4 {
		return errors.New("the question packet is too short")
	}
	number, question := body[:4], string(body[4:])
	refusal := texts.Say("This room is in a real cluster, which runs no script lines.")
	switch {
	case kind == room.ToScript:
		s.peer.Send(room.AppendResult(slices.Concat([]byte{room.FromResult}, number), 1, refusal, true, cmdline.Sequel{}))
	case strings.HasPrefix(question, "members "):
		s.peer.Send(slices.Concat([]byte{room.FromAnswer}, number, []byte{0}, []byte(r.membersAnswer(s.name))))
	default:
		s.peer.Send(slices.Concat([]byte{room.FromAnswer}, number, []byte{1}, []byte(refusal))) // 1 means failed
	}
	return nil
}

// membersAnswer returns the lines that room.Seat reads: the number of members, no cause of a rebalance, and the tab's
// colour in the picture. The caller holds mu.
func (r *Room) membersAnswer(name string) string {
	answer := strconv.Itoa(len(r.latest.Load().group.members))
	if who := r.history.Consumer(name); who != nil {
		answer += "\n\n" + strconv.Itoa(int(who.Color))
	}
	return answer
}
