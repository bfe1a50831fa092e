package watchtest

import (
	"encoding/binary"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"reflect"
	"strconv"
	"sync"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/web/shape"
)

// Liar is a proxy in front of a cluster on this machine. It falsifies the answers of all brokers.
type Liar struct {
	Addr string // the bootstrap server

	t      testing.TB
	mu     sync.Mutex
	ports  map[int32]int32 // the proxy's port for each broker's port
	random *rand.Rand      // chooses random lies; nil: none are told
	edit   func(kmsg.Response)
	lies   map[kmsg.Key]int
}

// NewLiar starts a proxy that tells the truth until Lie or Edit is called. It ends with the test.
func NewLiar(t testing.TB, server string) *Liar {
	l := &Liar{t: t, ports: map[int32]int32{}, lies: map[kmsg.Key]int{}}
	_, text, _ := net.SplitHostPort(server)
	port, _ := strconv.Atoi(text)
	l.Addr = loopback(l.proxyPort(int32(port)))
	return l
}

// Lie puts one random lie into about every third answer. The seed fixes the sequence of choices; which answer
// gets which choice depends on the order in which the answers come. Seed 0 ends the lies.
func (l *Liar) Lie(seed uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.random = nil; seed != 0 {
		l.random = rand.New(rand.NewPCG(seed, 0))
	}
}

// Edit lets a function change every answer; nil ends that.
func (l *Liar) Edit(edit func(kmsg.Response)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.edit = edit
}

// Lies returns how many random lies were told, by the kind of request.
func (l *Liar) Lies() map[kmsg.Key]int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.lies)
}

func loopback(port int32) string { return "127.0.0.1:" + strconv.Itoa(int(port)) }

// proxyPort returns the port that stands for a broker's port, and listens there.
func (l *Liar) proxyPort(broker int32) int32 {
	if l.ports[broker] != 0 {
		return l.ports[broker]
	}
	listener, err := net.Listen("tcp", loopback(0))
	if err != nil {
		panic(err)
	}
	go func() { <-l.t.Context().Done(); listener.Close() }()
	go func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go l.serve(client, broker)
		}
	}()
	l.ports[broker] = int32(listener.Addr().(*net.TCPAddr).Port)
	return l.ports[broker]
}

// serve passes requests on one by one, and their answers back.
func (l *Liar) serve(client net.Conn, port int32) {
	defer client.Close()
	broker, err := net.Dial("tcp", loopback(port))
	if err != nil {
		return
	}
	defer broker.Close()
	for request := readFrame(client); request != nil; request = readFrame(client) {
		broker.Write(request) // an error shows when the answer is read
		answer := readFrame(broker)
		if answer == nil {
			return
		}
		a := kmsg.ResponseForKey(int16(binary.BigEndian.Uint16(request[4:])))
		a.SetVersion(int16(binary.BigEndian.Uint16(request[6:])))
		client.Write(l.falsify(a, answer))
	}
}

// readFrame returns a message with its size, or nil when the connection has ended.
func readFrame(from io.Reader) []byte {
	frame := make([]byte, 4)
	if _, err := io.ReadFull(from, frame); err != nil {
		return nil
	}
	frame = append(frame, make([]byte, binary.BigEndian.Uint32(frame))...)
	if _, err := io.ReadFull(from, frame[4:]); err != nil {
		return nil
	}
	return frame
}

// falsify returns the frame that the client gets for a broker's frame. a is an empty answer of its kind.
func (l *Liar) falsify(a kmsg.Response, frame []byte) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	key, head := kmsg.Key(a.Key()), 4+4
	if a.IsFlexible() && key != kmsg.ApiVersions {
		head++
	}
	if a.ReadFrom(frame[head:]) != nil {
		return frame // ApiVersions refuses a version in the form of version 0
	}
	setPorts(a, l.proxyPort)
	if l.edit != nil {
		l.edit(a)
	}
	odds := 3
	if key == kmsg.ApiVersions { // every connection begins with it, and other answers need their turn
		odds = 20
	}
	lies := l.random != nil && l.random.IntN(odds) == 0
	inBytes := lies && l.random.IntN(5) == 0
	if lies && !inBytes {
		lieInField(l.random, a)
	}
	body := a.AppendTo(nil)
	if inBytes {
		body = l.keepAddresses(a, garble(l.random, body))
	}
	frame = append(frame[:head], body...)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	if inBytes && l.random.IntN(5) == 0 { // the size or the correlation id
		binary.BigEndian.PutUint32(frame[4*l.random.IntN(2):], pick(l.random, uint32(0), 3, 99<<20, 1<<31-1, 1<<32-1))
	}
	if lies {
		l.lies[key]++
	}
	return frame
}

// keepAddresses returns a garbled body that leads no client to another host or to another program's port.
func (l *Liar) keepAddresses(a kmsg.Response, body []byte) []byte {
	if _, _, ok := shape.OfResponse(a.Key(), a.GetVersion()).Walk(body); !ok || a.ReadFrom(body) != nil {
		return body
	}
	setPorts(a, func(port int32) int32 {
		for _, own := range l.ports {
			if own == port {
				return port
			}
		}
		return 1
	})
	return a.AppendTo(nil)
}

// setPorts replaces the ports of all brokers in an answer, and their hosts with this machine.
func setPorts(a kmsg.Response, replace func(port int32) int32) {
	eachField(reflect.ValueOf(a), "", func(name string, v reflect.Value) {
		switch {
		case name == "Host" && v.Kind() == reflect.String && v.Len() > 0:
			v.SetString("127.0.0.1")
		case name == "Port" && v.Kind() == reflect.Int32 && v.Int() > 0:
			v.SetInt(int64(replace(int32(v.Int()))))
		}
	})
}
