//go:build siege

package abuse

import (
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/explain/frame"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
)

// guest imitates a browser tab by writing raw WebSocket packets.
type guest struct {
	conn  *websocket.Conn
	name  string // the name that the room assigned
	token protocol.Token
}

// asPresenter is the header for a tab that must create groups or send its own assignments.
var asPresenter = []string{"Authorization", "Bearer " + key}

// takeSeat connects to a room as a seat (a browser tab that is a consumer) and waits for the welcome packet.
func (p *person) takeSeat(code, name string, header ...string) (*guest, error) {
	conn, err := p.seat(code, name, header...)
	if err != nil {
		return nil, err
	}
	g := &guest{conn: conn}
	packet, err := g.next(room.FromWelcome)
	if err != nil {
		conn.Close()
		return nil, err
	}
	g.name = string(packet[14:])
	return g, nil
}

// next reads packets until a packet of the given kind arrives, and returns it.
func (g *guest) next(kind uint8) ([]byte, error) {
	g.conn.SetReadDeadline(time.Now().Add(patience))
	for {
		_, packet, err := g.conn.ReadMessage()
		if err != nil || packet[0] == kind {
			return packet, err
		}
	}
}

// request sends a command and waits for its reply.
func (g *guest) request(cmd protocol.Command) (protocol.Reply, error) {
	g.token++
	packet := binary.LittleEndian.AppendUint64([]byte{room.ToCommand}, uint64(g.token))
	if err := g.conn.WriteMessage(websocket.BinaryMessage, codec.AppendCommand(append(packet, 0), cmd)); err != nil {
		return protocol.Reply{}, err
	}
	for {
		packet, err := g.next(room.FromReply)
		if err != nil {
			return protocol.Reply{}, err
		}
		if r, err := codec.DecodeReply(packet[1:]); err != nil || r.Token == g.token {
			return r, err
		}
	}
}

// createGroup creates an empty group as a presenter, because a participant's tab can join only existing groups.
func (p *person) createGroup(code, group string) error {
	_, err := p.script(p.t.Context(), code, "kafka-consumer-groups --reset-offsets --to-earliest --execute --topic orders --group "+group)
	return err
}

// join joins a group and returns the reply with the member id. It retries, because the group may be full or have
// no coordinator yet. The parameter `long` limits the time for retries.
func (g *guest) join(group string, long time.Duration) (*protocol.JoinGroupReply, error) {
	for late := time.Now().Add(long); ; {
		cmd := &protocol.JoinGroup{Group: group, ClientID: "Ms Kim (presenter)", ProtocolType: "consumer", SessionTimeoutMs: 600_000, RebalanceTimeoutMs: 600_000, Version: 5,
			Protocols: []protocol.JoinProtocol{{Name: "range"}}}
		r, err := g.request(cmd)
		if err == nil && r.Code == protocol.MemberIDRequired {
			cmd.Member = r.Body.(*protocol.JoinGroupReply).Member
			r, err = g.request(cmd)
		}
		if err != nil || r.Code == protocol.None {
			body, _ := r.Body.(*protocol.JoinGroupReply)
			return body, err
		}
		if time.Now().After(late) {
			return nil, fmt.Errorf("nobody joins %.20s: %v", group, r.Code)
		}
		if _, err := g.request(&protocol.FindCoordinator{Key: group}); err != nil { // the coordinator needs a moment to become available
			return nil, err
		}
	}
}

// maxGroups is the number of groups that longNames creates.
const maxGroups = 600

// longNames creates groups whose names have 30,000 characters and differ only at the end.
func longNames(e *enemy, n int) error {
	if n*20 >= maxGroups {
		return nil
	}
	if n == 0 {
		if err := e.open("long"); err != nil {
			return err
		}
	}
	g, err := e.takeSeat("long", strings.Repeat("l", 30_000), asPresenter...)
	if err != nil {
		return nil // the server may refuse connections under load
	}
	defer g.conn.Close()
	for i := range 20 {
		g.request(&protocol.JoinGroup{Group: fmt.Sprint(strings.Repeat("long ", 6000), n*20+i), ProtocolType: "consumer", SessionTimeoutMs: 60_000, RebalanceTimeoutMs: 60_000, Version: 3,
			Protocols: []protocol.JoinProtocol{{Name: strings.Repeat("p", 30_000)}}})
	}
	return nil
}

// checkSizes returns a check that a room's frame, page and JSON stay within their size limits.
func checkSizes(code string) func(*person) error {
	return func(p *person) error {
		conn, err := p.watch(code, "")
		if err != nil {
			return err
		}
		defer conn.Close()
		if err := conn.WriteMessage(websocket.BinaryMessage, []byte{room.ToPull, 200, 0}); err != nil {
			return err
		}
		packet, err := (&guest{conn: conn}).next(room.FromFrame)
		if err == nil && len(packet) > frame.MaxFrameBytes {
			err = fmt.Errorf("a frame of %d bytes", len(packet))
		}
		if err != nil {
			return err
		}
		defer p.web.CloseIdleConnections()
		for _, path := range []string{"/room/" + code, "/api/rooms/" + code} {
			if _, text, err := p.request(p.t.Context(), "GET", path, ""); err != nil || len(text) > 2<<20 {
				return fmt.Errorf("%s has %d bytes, %v", path, len(text), err)
			}
		}
		return nil
	}
}

// usurps impersonates other members of a group. It tries to remove them, rejoin with their ids, and commit the
// group's offsets.
func usurps(e *enemy, n int) error {
	g, err := e.takeSeat("main", "eve")
	if err != nil {
		return nil
	}
	defer g.conn.Close()
	r, err := g.request(&protocol.DescribeGroups{Groups: []string{"pupils"}})
	body, ok := r.Body.(*protocol.DescribeGroupsReply)
	if err != nil || !ok {
		return nil
	}
	commands := []protocol.Command{&protocol.OffsetCommit{Group: "pupils", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1}}}}
	for _, m := range body.Groups[0].Members {
		commands = append(commands, &protocol.LeaveGroup{Group: "pupils", Members: []protocol.LeavingMember{{Member: m.Member}}},
			&protocol.JoinGroup{Group: "pupils", Member: m.Member, ProtocolType: "consumer", SessionTimeoutMs: 60_000, Protocols: []protocol.JoinProtocol{{Name: "range"}}},
			&protocol.ConsumerGroupHeartbeat{Group: "pupils", Member: m.Member, Epoch: -1, RebalanceTimeoutMs: -1})
	}
	for _, cmd := range commands {
		r, err := g.request(cmd)
		if err != nil {
			return nil
		}
		code := r.Code
		if left, ok := r.Body.(*protocol.LeaveGroupReply); ok && code == protocol.None && len(left.Members) == 1 {
			code = left.Members[0].Code // the member may have just left on its own
		}
		switch code {
		case protocol.UnknownMemberID, protocol.GroupAuthorizationFailed, protocol.GroupIDNotFound:
		default:
			return fmt.Errorf("%T for somebody else is answered with %v", cmd, code)
		}
	}
	return nil
}

// checkStaysInGroup joins a group as a tab's consumer, and checks that no attacker can remove that consumer from
// the group.
func checkStaysInGroup(p *person) error {
	g, err := p.takeSeat("main", "pupil", asPresenter...)
	if err != nil {
		return err
	}
	defer g.conn.Close()
	defer p.web.CloseIdleConnections()
	if err := p.createGroup("main", "pupils"); err != nil {
		return err
	}
	me, err := g.join("pupils", patience)
	if err != nil {
		return err
	}
	for range 20 {
		r, err := g.request(&protocol.Heartbeat{Group: "pupils", Member: me.Member, Generation: me.Generation})
		if err != nil {
			return err
		}
		if r.Code != protocol.None && r.Code != protocol.RebalanceInProgress {
			return fmt.Errorf("his heartbeat is answered with %v", r.Code)
		}
		if err := awaitFrame(g.conn); err != nil {
			return err
		}
	}
	_, err = g.request(&protocol.LeaveGroup{Group: "pupils", Members: []protocol.LeavingMember{{Member: me.Member}}})
	return err
}

// misassigns becomes a group's leader and assigns itself nonexistent and duplicate partitions.
func misassigns(e *enemy, n int) error {
	if n == 0 {
		if err := e.open("odd"); err != nil {
			return err
		}
	}
	g, err := e.takeSeat("odd", "leader", asPresenter...)
	if err != nil {
		return nil
	}
	e.keepOpen(g.conn.NetConn())
	group := fmt.Sprint("odd-", n%10)
	e.createGroup("odd", group)
	me, err := g.join(group, time.Second)
	if err != nil || me == nil {
		return nil
	}
	parts := []int32{-1, -1 << 31, 1<<31 - 1}
	for i := range int32(20_000) {
		parts = append(parts, i%3-1)
	}
	a := assignor.Assignment{Partitions: []assignor.TopicPartitions{{Topic: "orders", Partitions: parts}}}
	g.request(&protocol.SyncGroup{Group: group, Member: me.Member, Generation: me.Generation, Assignments: []protocol.MemberAssignment{{Member: me.Member, Bytes: a.Append(nil, 3)}}})
	return nil
}

// pretends requests seat names that imitate a presenter, contain invisible characters, or are too long. It checks
// that the room changes them.
func pretends(e *enemy, n int) error {
	for _, name := range []string{"Ms Kim (presenter)", "Ms Kim рresenter", "P.R.E.S.E.N.T.E.R", "a\u3164\u200b", strings.Repeat("W", 10_000)} {
		g, err := e.takeSeat("main", name)
		if err != nil {
			return nil
		}
		g.conn.Close()
		if text := strings.ToLower(g.name); strings.Contains(strings.ReplaceAll(text, "р", "p"), "presenter") || strings.ContainsAny(text, "()\u3164\u200b") || len(text) > 60 {
			return fmt.Errorf("somebody may be called %q", g.name)
		}
	}
	return nil
}
