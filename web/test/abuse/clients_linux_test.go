//go:build siege

package abuse

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"partita/engine/room"
)

// script runs lines in a room as a presenter, and returns the JSON response. The room must already be open, with a
// client connected.
func (p *person) script(ctx context.Context, code string, lines ...string) (string, error) {
	body := fmt.Sprintf(`{"script": %q}`, strings.Join(lines, "\n"))
	status, text, err := p.request(ctx, "POST", "/api/rooms/"+code+"/script", body, "Content-Type", "application/json", "Authorization", "Bearer "+key)
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%d: %s", status, text)
	}
	return text, err
}

// watch opens a room's WebSocket as a viewer.
func (p *person) watch(code, name string, header ...string) (*websocket.Conn, error) {
	return p.greet(code, room.Hello{Role: room.RoleViewer, Name: name}, header...)
}

// seat opens a room's WebSocket as a seat (a tab that is a consumer).
func (p *person) seat(code, name string, header ...string) (*websocket.Conn, error) {
	return p.greet(code, room.Hello{Role: room.RoleTab, Name: name}, header...)
}

// greet opens a room's WebSocket and sends the hello packet.
func (p *person) greet(code string, hello room.Hello, header ...string) (*websocket.Conn, error) {
	with := http.Header{}
	for i := 0; i+1 < len(header); i += 2 {
		with.Set(header[i], header[i+1])
	}
	dialer := websocket.Dialer{NetDialContext: p.dialer.DialContext, HandshakeTimeout: patience}
	conn, answer, err := dialer.Dial("ws://"+p.addr+"/room/"+code+"/socket", with)
	if err != nil {
		if answer != nil {
			err = fmt.Errorf("%d: %w", answer.StatusCode, err)
		}
		return nil, err
	}
	conn.SetReadDeadline(time.Now().Add(patience))
	return conn, conn.WriteMessage(websocket.BinaryMessage, room.AppendHello(nil, hello))
}

// awaitFrame requests a frame of the room and waits until it arrives.
func awaitFrame(conn *websocket.Conn) error {
	conn.SetReadDeadline(time.Now().Add(patience))
	if err := conn.WriteMessage(websocket.BinaryMessage, []byte{room.ToPull, 24, 0}); err != nil {
		return err
	}
	for {
		_, packet, err := conn.ReadMessage()
		if err != nil || packet[0] == room.FromFrame || packet[0] == room.FromPacked {
			return err
		}
	}
}

// client returns an ordinary Kafka client that logs in as user with the correct password.
func (p *person) client(user string, more ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append([]kgo.Opt{
		kgo.SeedBrokers(p.kafka), kgo.Dialer(p.dialer.DialContext), kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism()),
		kgo.DefaultProduceTopic("orders"), kgo.RecordDeliveryTimeout(patience),
		// Without this option, an in-flight record blocks the client when the server stops.
		kgo.AllowIdempotentProduceCancellation(),
	}, more...)...)
}

// wire is a raw connection to the Kafka port, without a client library.
type wire struct{ net.Conn }

// login connects to the Kafka port and authenticates with SASL/PLAIN. It returns errWrong if the server rejects
// the credentials.
func (p *person) login(ctx context.Context, user, password string) (*wire, error) {
	conn, err := p.dialer.DialContext(ctx, "tcp", p.kafka)
	if err != nil {
		return nil, err
	}
	w := &wire{conn}
	defer context.AfterFunc(ctx, func() { conn.Close() })() // the server delays its response to a wrong password
	conn.SetDeadline(time.Now().Add(patience))
	hello := &kmsg.SASLHandshakeRequest{Version: 1, Mechanism: "PLAIN"}
	who := &kmsg.SASLAuthenticateRequest{Version: 1, SASLAuthBytes: []byte("\x00" + user + "\x00" + password)}
	for _, q := range []kmsg.Request{hello, who} {
		if err == nil {
			err = w.send(q)
		}
		var answer []byte
		if err == nil {
			answer, err = w.answer()
		}
		if err == nil && (len(answer) < 2 || answer[0]|answer[1] != 0) {
			err = errWrong
		}
	}
	if err != nil {
		conn.Close()
	}
	return w, err
}

var errWrong = errors.New("the server does not believe who this is")

func (w *wire) send(q kmsg.Request) error {
	request := kmsg.NewRequestFormatter(kmsg.FormatterClientID("siege")).AppendRequest(nil, q, 1)
	if request == nil { // attacks ignore errors, so an error would hide that this attack sends nothing
		panic("kmsg cannot encode this " + kmsg.NameForKey(q.Key()) + ": a string is too long")
	}
	_, err := w.Write(request)
	return err
}

// answer reads one response and returns the bytes after the correlation id.
func (w *wire) answer() ([]byte, error) {
	var head [8]byte
	if _, err := io.ReadFull(w, head[:]); err != nil {
		return nil, err
	}
	body := make([]byte, max(4, binary.BigEndian.Uint32(head[:]))-4)
	_, err := io.ReadFull(w, body)
	return body, err
}
