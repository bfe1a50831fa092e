package pollertest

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

	"partita/web/limit/lengths"
)

// CorruptingProxy is a proxy in front of a local cluster. It falsifies the responses of all brokers.
type CorruptingProxy struct {
	Addr string // the bootstrap address for clients

	t           testing.TB
	mu          sync.Mutex
	ports       map[int32]int32 // the proxy's port for each broker's port
	random      *rand.Rand      // chooses the random corruptions; nil disables them
	edit        func(kmsg.Response)
	corruptions map[kmsg.Key]int
	record      func(Request)
}

// NewCorruptingProxy starts a proxy that forwards correct responses until Lie or Edit is called. The proxy stops when the
// test ends.
func NewCorruptingProxy(t testing.TB, server string) *CorruptingProxy {
	l := &CorruptingProxy{t: t, ports: map[int32]int32{}, corruptions: map[kmsg.Key]int{}}
	_, text, _ := net.SplitHostPort(server)
	port, _ := strconv.Atoi(text)
	l.Addr = loopback(l.proxyPort(int32(port)))
	return l
}

// Corrupt makes the proxy corrupt about one in three responses at random. The seed fixes the sequence of random
// choices, but the order of the responses decides which response gets which choice. Seed 0 stops the corruption.
func (l *CorruptingProxy) Corrupt(seed uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.random = nil; seed != 0 {
		l.random = rand.New(rand.NewPCG(seed, 0))
	}
}

// Edit sets a function that can modify every response. Passing nil removes the function.
func (l *CorruptingProxy) Edit(edit func(kmsg.Response)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.edit = edit
}

// Request is a request that has passed the proxy.
type Request struct {
	kmsg.Request
	ClientID string
	Bytes    []byte // the whole request, as it was sent
}

// Record sets a function that receives every request. The proxy makes one call at a time.
func (l *CorruptingProxy) Record(record func(Request)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.record = record
}

// recordRequest decodes a request and passes it to the function that Record has set.
func (l *CorruptingProxy) recordRequest(frame []byte) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.record == nil {
		return
	}
	// The client id follows the size, key, version, correlation id and the client id's length.
	const clientIDAt = 4 + 2 + 2 + 4 + 2
	q := kmsg.RequestForKey(int16(binary.BigEndian.Uint16(frame[4:])))
	q.SetVersion(int16(binary.BigEndian.Uint16(frame[6:])))
	end := clientIDAt + max(0, int(int16(binary.BigEndian.Uint16(frame[clientIDAt-2:]))))
	body := frame[end:]
	if q.IsFlexible() {
		body, _ = lengths.SkipTags(body)
	}
	if err := q.ReadFrom(body); err != nil {
		l.t.Errorf("a client sent a malformed %s request: %v", kmsg.NameForKey(q.Key()), err)
	}
	l.record(Request{q, string(frame[clientIDAt:end]), frame})
}

// CorruptionCounts returns the number of randomly corrupted responses for each API key.
func (l *CorruptingProxy) CorruptionCounts() map[kmsg.Key]int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return maps.Clone(l.corruptions)
}

func loopback(port int32) string { return "127.0.0.1:" + strconv.Itoa(int(port)) }

// proxyPort returns the proxy's port for a broker's port. The first call for a broker starts the listener.
func (l *CorruptingProxy) proxyPort(broker int32) int32 {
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

// serve forwards a client's requests to the broker one at a time, and sends the falsified responses back.
func (l *CorruptingProxy) serve(client net.Conn, port int32) {
	defer client.Close()
	broker, err := net.Dial("tcp", loopback(port))
	if err != nil {
		return
	}
	defer broker.Close()
	for request := readFrame(client); request != nil; request = readFrame(client) {
		l.recordRequest(request)
		broker.Write(request) // a write error makes the read below fail
		answer := readFrame(broker)
		if answer == nil {
			return
		}
		a := kmsg.ResponseForKey(int16(binary.BigEndian.Uint16(request[4:])))
		a.SetVersion(int16(binary.BigEndian.Uint16(request[6:])))
		client.Write(l.falsify(a, answer))
	}
}

// readFrame reads one Kafka message, including its size prefix. It returns nil if the connection has closed.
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

// falsify returns the bytes to send to the client instead of the broker's response. The parameter frame is that
// response. The parameter a is an empty response of the same type and version.
func (l *CorruptingProxy) falsify(a kmsg.Response, frame []byte) []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	key, head := kmsg.Key(a.Key()), 4+4
	if a.IsFlexible() && key != kmsg.ApiVersions {
		head++
	}
	if a.ReadFrom(frame[head:]) != nil {
		// Forward the response unchanged. Decoding fails when ApiVersions rejects a version, because that response
		// uses the format of version 0.
		return frame
	}
	setPorts(a, l.proxyPort)
	if l.edit != nil {
		l.edit(a)
	}
	odds := 3
	// Corrupt ApiVersions rarely: every connection starts with it, and the test must reach other requests too.
	if key == kmsg.ApiVersions {
		odds = 20
	}
	corruptions := l.random != nil && l.random.IntN(odds) == 0
	inBytes := corruptions && l.random.IntN(5) == 0
	if corruptions && !inBytes {
		corruptField(l.random, a)
	}
	body := a.AppendTo(nil)
	if inBytes {
		body = l.keepAddresses(a, garble(l.random, body))
	}
	frame = append(frame[:head], body...)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	if inBytes && l.random.IntN(5) == 0 { // also corrupt the size or the correlation id
		binary.BigEndian.PutUint32(frame[4*l.random.IntN(2):], pick(l.random, uint32(0), 3, 99<<20, 1<<31-1, 1<<32-1))
	}
	if corruptions {
		l.corruptions[key]++
	}
	return frame
}

// keepAddresses rewrites the broker addresses in a garbled response body, so that the client never connects to
// another host or to another program's port.
func (l *CorruptingProxy) keepAddresses(a kmsg.Response, body []byte) []byte {
	if _, _, ok := lengths.OfResponse(a.Key(), a.GetVersion()).Walk(body); !ok || a.ReadFrom(body) != nil {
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

// setPorts replaces every broker port in a response by calling the given function, and sets every host to
// 127.0.0.1.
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
