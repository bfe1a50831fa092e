// Package room connects sessions to one world. It receives script lines and client commands, and sends frames,
// results and replies. Its input and output are plain bytes, so a transport (Worker, SharedWorker, WebSocket)
// needs only a few lines of code.
//
// # The session protocol
//
// A session carries packets in both directions. A packet is one type byte followed by fields. Integers are
// little-endian. Text is UTF-8 and extends to the end of the packet, unless stated otherwise. A packet longer than
// MaxPacket is refused and ends the session.
//
// From the page or tab to the room:
//
//	ToHello    version uint8, role uint8 (RoleViewer, RoleTab), for RoleTab codec.TabVersion uint32,
//	           length uint8, key (length bytes), name text. The key is empty or has MinKeyLength to MaxKeyLength
//	           random bytes. With the same key, a tab keeps its group members after a reconnect
//	ToScript   number uint32, script text (lines). If the first line is script.StartMark, the lines play as a story
//	ToCommand  token uint64, broker uint8 (0: any), command (codec.AppendCommand). RoleTab only
//	ToPull     cells uint16 (how many fit on a log), subject text: a topic (empty: the room chooses), and
//	           for a picture a newline and a stage.View. Requests one frame
//	ToBeside   no fields. Requests one frame of the comparison run, with the viewport of the
//	           last ToPull. It is answered only while a comparison run exists
//	ToBye      no fields. The tab's members leave their groups
//	ToUnpack   no fields. Allows the room to send frames as FromPacked. From then on, each
//	           ToPull also acknowledges the previous frame. Live rooms only
//	ToAsk      number uint32, question text. See Room.Ask and remedy_trials.go
//	ToClass    text: a tab's answer to a class question, or the lesson state that a presenter's
//	           page has stored. See web/live/host. Rooms on a server only
//	ToReport   the records that the tab has processed or still holds. See tab_report.go. RoleTab only
//
// From the room:
//
//	FromWelcome  session uint32, time float64 (ms), standing uint8 (Standing), name text (as given, or generated)
//	FromResult   number uint32, then for each line: failed uint8, line uint32, length uint32, text.
//	             An entry that begins with 2 or more is the sequel of the line before it (cmdline.SequelKind)
//	FromReply    reply (codec.AppendReply)
//	FromFrame    frame.AppendFrame
//	FromBeside   frame.AppendFrame of the comparison run
//	FromPacked   parts uint8, then a whole FromFrame packet compressed with DEFLATE (RFC 1951). If
//	             parts is not 0, the data refers to the session's previous FromFrame packet. Both
//	             packets are split into that many parts (see Part). Each part is sent as length
//	             uint32 and bytes. In the DEFLATE stream it follows the same part of the previous packet
//	FromError    text: what was wrong and what to do. The session can continue
//	FromOrder    text: a presenter's order to a tab. The first line is empty or one of "out", "crash", "close",
//	             "restart", "poll", "thaw", "wait", "announce", "name NAME", "set NAME=VALUE",
//	             "protocols LIST", "topics NAMES",
//	             "cluster NAME" and "freeze MS" (the time already frozen). The second line
//	             is an optional message for the user; for "freeze" it is the presenter's name
//	FromAnswer   number uint32, failed uint8, text
//	FromClass    the current question for the class, as JSON (web/live/class); empty when it has ended
//	FromKeep     text: lesson state that a presenter's page stores and later sends back; empty
//	             when the lesson has ended
package room

import (
	"errors"

	"partita/engine/room/codec"
)

// Version is the version of the session protocol, sent in ToHello. Increase it when a packet changes. Frames,
// commands and replies have their own versions, which are derived from their fields.
const Version uint8 = 5

// MaxPacket is the maximum size of a packet from a page or tab, in bytes. It is enough for a 1 MiB record and its
// headers.
const MaxPacket = 1<<20 + 64<<10

// Types of packets that are sent to the room.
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

// Types of packets that the room sends.
const (
	FromWelcome uint8 = iota + 65
	FromResult
	FromReply
	FromFrame
	_ // no longer used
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
	RoleViewer uint8 = iota // a page that draws the stage and sends script lines
	RoleTab                 // a tab that is a consumer and also sends commands
)

// Hello is the body of a ToHello packet.
type Hello struct {
	Role      uint8
	Key, Name string
}

// ErrOutdated ends the session of a page that was loaded from another version of the server. The page first
// advises the user to reload, and then shows this error's text.
var ErrOutdated = errors.New("the server has been updated since you opened this page")

// ReadHello reads the body of a ToHello packet. The error says why the session must end.
func ReadHello(body []byte) (h Hello, err error) {
	if len(body) == 0 || body[0] != Version {
		return h, ErrOutdated
	}
	at := 2 // index of the key's length byte
	if len(body) > 1 && body[1] == RoleTab {
		at += 4
	}
	switch {
	case len(body) <= at || len(body) <= at+int(body[at]):
		return h, errors.New("the hello packet is too short")
	case body[1] > RoleTab:
		return h, errors.New("the hello packet has an unknown role")
	case body[1] == RoleTab && readUint32(body[2:]) != codec.TabVersion:
		return h, ErrOutdated
	case body[at] != 0 && (body[at] < MinKeyLength || body[at] > MaxKeyLength):
		return h, errors.New("a tab's key must have 16 to 64 bytes")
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

// Part splits a packet into parts of equal size and returns part i. The compressed packet type FromPacked uses
// this split.
func Part(packet []byte, i, parts int) []byte {
	return packet[len(packet)*i/parts : len(packet)*(i+1)/parts]
}
