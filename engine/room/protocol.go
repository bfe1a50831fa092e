// Package room is sessions around one world: script lines and client commands come
// in, frames, results and replies go out. It deals in bytes only, so every transport
// (a Worker, a SharedWorker, a WebSocket) is a few lines.
//
// # The session protocol
//
// Both ways a session carries packets: one byte that names the type, then fields.
// Integers are little-endian; text is UTF-8 to the end of the packet unless it says
// otherwise. A packet longer than MaxPacket is refused and ends the session.
//
// From the page or tab to the room:
//
//	ToHello    version uint8, role uint8 (RoleViewer, RoleTab), for RoleTab codec.TabVersion uint32,
//	           length uint8, key (so many bytes), name text. By its key a tab reaches the members that
//	           it joined before it lost its connection: KeyLeast to KeyMost random bytes, or none
//	ToScript   number uint32, script text (lines)
//	ToCommand  token uint64, broker uint8 (0: any), command (codec.AppendCommand): RoleTab only
//	ToPull     cells uint16 (how many fit on a log), topic text (empty: the room's choice)
//	ToBeside   nothing: a pull, with the viewport of the last one, for the run that stands
//	           beside the room's own; it is answered only while one does
//	ToBye      nothing: a polite end; a tab's members leave their groups
//	ToUnpack   nothing: frames may come as FromPacked from now on; each pull then says that the
//	           last frame has come. Live rooms only
//	ToAsk      number uint32, question text: see Room.Ask
//	ToClass    what a tab answers where its class is asked something, or what a presenter's page has kept
//	           of it, text: see web/host. Rooms of servers only
//	ToReport   which records the tab has processed, and which it still holds: see report.go. RoleTab only
//
// From the room:
//
//	FromWelcome  session uint32, time float64 (ms), standing uint8 (Standing), name text (as given, or made up)
//	FromResult   number uint32, then for each line: failed uint8, line uint32, length uint32, text
//	FromReply    reply (codec.AppendReply)
//	FromFrame    scene.AppendFrame
//	FromNotes    seq float64 of the last one, then text: a line a sentence, each after
//	             a digit, its tone (sim.TonePlain and so on); for tabs
//	FromBeside   scene.AppendFrame of the run that stands beside the room's own
//	FromPacked   parts uint8, then a whole FromFrame packet compressed by DEFLATE (RFC 1951). With
//	             parts it refers to the bytes of the last FromFrame packet that the session got:
//	             both are cut into so many, and for each come length uint32 and its bytes, which
//	             stand in the stream behind the same part of the last packet (see Part)
//	FromError    text: what was wrong and what to do; the session may go on
//	FromOrder    text: "out", "crash", "poll", "thaw", "name" and the new one, "protocol" and a
//	             group.protocol, "freeze" and for how many ms it is so already, or nothing; after the line's end
//	             a sentence that says who wants it, if anybody is to know, or with "freeze" only who: for tabs,
//	             from presenters
//	FromAnswer   number uint32, failed uint8, text
//	FromClass    what the class is asked, as JSON (web/class); nothing when that is over
//	FromKeep     what a presenter's page is to keep of that and to bring back, text; nothing when it is over
package room

import (
	"errors"

	"partita/engine/codec"
)

// Version of the session protocol; ToHello carries it. Raise it when a packet changes. Frames, commands
// and replies have versions of their own, which follow from their fields.
const Version uint8 = 5

// MaxPacket bounds a packet from a page or tab, in bytes: a 1 MiB record with room
// around it.
const MaxPacket = 1<<20 + 64<<10

// Packet types towards the room.
const (
	ToHello uint8 = iota + 1
	ToScript
	ToCommand
	ToPull
	ToBye
	ToBeside
	ToAsk
	ToUnpack
	ToClass
	ToReport
)

// Packet types from the room.
const (
	FromWelcome uint8 = iota + 65
	FromResult
	FromReply
	FromFrame
	FromNotes
	FromError
	FromBeside
	FromAnswer
	FromPacked
	FromOrder
	FromClass
	FromKeep
)

// Roles of a session.
const (
	RoleViewer uint8 = iota // draws the stage, sends script
	RoleTab                 // is a consumer: sends commands too
)

// Hello is the body of a ToHello packet.
type Hello struct {
	Role      uint8
	Key, Name string
}

// ErrOutdated ends the session of a page that was loaded from another version of the server. The page
// shows it behind its own advice to reload.
var ErrOutdated = errors.New("the server has been updated since you opened this page")

// ReadHello reads the body of a ToHello packet. The error says why the session must end.
func ReadHello(body []byte) (h Hello, err error) {
	if len(body) == 0 || body[0] != Version {
		return h, ErrOutdated
	}
	at := 2 // where the key's length stands
	if len(body) > 1 && body[1] == RoleTab {
		at += 4
	}
	switch {
	case len(body) <= at || len(body) <= at+int(body[at]):
		return h, errors.New("a hello that is too short")
	case body[1] > RoleTab:
		return h, errors.New("a hello with an unknown role")
	case body[1] == RoleTab && readUint32(body[2:]) != codec.TabVersion:
		return h, ErrOutdated
	case body[at] != 0 && (body[at] < KeyLeast || body[at] > KeyMost):
		return h, errors.New("a key of a tab has 16 to 64 bytes")
	}
	end := at + 1 + int(body[at])
	return Hello{Role: body[1], Key: string(body[at+1 : end]), Name: string(body[end:])}, nil
}

// AppendHello appends a ToHello packet.
func AppendHello(dst []byte, h Hello) []byte {
	dst = append(dst, ToHello, Version, h.Role)
	if h.Role == RoleTab {
		dst = appendUint32(dst, codec.TabVersion)
	}
	return append(append(append(dst, byte(len(h.Key))), h.Key...), h.Name...)
}

// Part is part i of a packet that FromPacked has cut, or that it refers to.
func Part(packet []byte, i, parts int) []byte {
	return packet[len(packet)*i/parts : len(packet)*(i+1)/parts]
}
