package codec

import (
	"errors"

	"partita/engine/kafka/protocol"
)

// ErrCodec is returned for bytes that are not a valid command or reply.
var ErrCodec = errors.New("malformed command or reply")

// noBody is the key of a reply without a body.
const noBody = 0

// AppendCommand encodes a command and appends it to dst. It supports only the commands that a browser tab can send to
// the server, and panics for any other command.
func AppendCommand(dst []byte, c protocol.Command) []byte {
	w := wire{b: append(dst, 0)}
	key, known := w.tabCommand(c)
	if !known {
		panic("codec: tabs do not send this command. Give its struct a line //wire:KEY tabs")
	}
	w.b[len(dst)] = key
	return w.b
}

// DecodeCommand decodes the output of AppendCommand, or returns ErrCodec. Byte slices in the result alias b. It is
// safe for untrusted input: it allocates at most a small multiple of len(b).
func DecodeCommand(b []byte) (protocol.Command, error) {
	key, w := reader(b)
	c := newTabCommand(key)
	if _, known := w.tabCommand(c); !known || !w.done() {
		return nil, ErrCodec
	}
	return c, nil
}

// AppendRecorded encodes a command for a saved run (a recorded simulation) and appends it to dst. It supports
// every command type that has a //wire: line. For other commands it returns dst and false.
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

// DecodeRecorded decodes the output of AppendRecorded, with the same guarantees as DecodeCommand.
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

// AppendReply appends the encoding of a reply for a tab. It panics if the body is of a type that tabs never
// receive.
func AppendReply(dst []byte, r *protocol.Reply) []byte {
	dst, _ = AppendReplyWithin(dst, r, 0)
	return dst
}

// AppendReplyWithin is like AppendReply, but the parameter most limits the encoded size in bytes; 0 means no
// limit. If the reply is too long, it returns dst and false.
func AppendReplyWithin(dst []byte, r *protocol.Reply, limit int) ([]byte, bool) {
	w := wire{b: append(dst, noBody)}
	if limit > 0 {
		w.limit = len(dst) + limit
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

// DecodeReply decodes the output of AppendReply, with the same guarantees as DecodeCommand.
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
