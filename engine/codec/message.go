package codec

import (
	"errors"

	"partita/engine/protocol"
)

// ErrCodec: the bytes are no command or no reply.
var ErrCodec = errors.New("malformed command or reply")

// noBody is the key of a reply without a body.
const noBody = 0

// AppendCommand appends a command of a tab. It panics for a command that tabs do not send.
func AppendCommand(dst []byte, c protocol.Command) []byte {
	w := wire{b: append(dst, 0)}
	key, known := w.tabCommand(c)
	if !known {
		panic("codec: tabs do not send this command. Give its struct a line //wire:KEY tabs")
	}
	w.b[len(dst)] = key
	return w.b
}

// DecodeCommand reads what AppendCommand wrote. Fields of bytes alias b. It trusts
// nothing: whatever b claims, no more is allocated than a small multiple of its
// length. The error is ErrCodec.
func DecodeCommand(b []byte) (protocol.Command, error) {
	key, w := reader(b)
	c := newTabCommand(key)
	if _, known := w.tabCommand(c); !known || !w.done() {
		return nil, ErrCodec
	}
	return c, nil
}

// AppendRecorded appends a command of a saved run: any command with a //wire: line. For other commands
// it returns dst and false.
func AppendRecorded(dst []byte, c protocol.Command) ([]byte, bool) {
	w := wire{b: append(dst, 0)}
	key, known := w.tabCommand(c)
	if !known {
		if key, known = w.runCommand(c); !known {
			return dst, false
		}
	}
	w.b[len(dst)] = key
	return w.b, true
}

// DecodeRecorded reads what AppendRecorded wrote, as DecodeCommand does.
func DecodeRecorded(b []byte) (protocol.Command, error) {
	key, w := reader(b)
	c := newRunCommand(key)
	if c == nil {
		return DecodeCommand(b)
	}
	if w.runCommand(c); !w.done() {
		return nil, ErrCodec
	}
	return c, nil
}

// AppendReply appends a reply to a tab. It panics for a body that tabs do not get.
func AppendReply(dst []byte, r *protocol.Reply) []byte {
	dst, _ = AppendReplyWithin(dst, r, 0)
	return dst
}

// AppendReplyWithin is AppendReply for a reply of at most most bytes; 0 is no limit. For a longer
// reply it returns dst and false.
func AppendReplyWithin(dst []byte, r *protocol.Reply, most int) ([]byte, bool) {
	w := wire{b: append(dst, noBody)}
	if most > 0 {
		w.most = len(dst) + most
	}
	w.reply(r)
	if r.Body != nil {
		key, known := w.body(r.Body)
		if !known {
			panic("codec: tabs do not get this reply. Give its struct a line //wire:KEY tabs")
		}
		w.b[len(dst)] = key
	}
	if w.bad {
		return dst, false
	}
	return w.b, true
}

// DecodeReply reads what AppendReply wrote, as DecodeCommand does.
func DecodeReply(b []byte) (protocol.Reply, error) {
	var r protocol.Reply
	key, w := reader(b)
	w.reply(&r)
	if key != noBody {
		r.Body = newBody(key)
		if _, known := w.body(r.Body); !known {
			w.fail()
		}
	}
	if !w.done() {
		return protocol.Reply{}, ErrCodec
	}
	return r, nil
}
