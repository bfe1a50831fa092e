//go:build siege

package abuse

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"time"
	"unicode"

	"github.com/gorilla/websocket"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/room"
)

// attack is one way to crash a server or exhaust its resources.
type attack struct {
	name  string
	does  func(e *enemy, n int) error // runs attempt n; an error means that the server misbehaved
	sees  func(honest *person) error  // checks that an honest visitor is served during the attack
	tried atomic.Int64
}

var attacks = []*attack{
	{name: "settings with extreme numbers", does: extremes, sees: checkPages("/room/numbers", "/room/main")},
	{name: "fifty huge producers in one room", does: producers, sees: checkPages("/room/heavy", "/api/rooms/heavy", "/room/main")},
	{name: "visits to ever more rooms", does: visits, sees: checkScript("fresh", "show topics")},
	{name: "silent connections to every port", does: silence, sees: checkAccess},
	{name: "requests of which half is sent", does: halves, sees: checkAccess},
	{name: "a fetch that waits for ever, with much to produce behind it", does: parked, sees: checkAccess},
	{name: "small records that unpack to large ones", does: bombs, sees: checkPages("/room/bombs", "/room/main")},
	{name: "thousands of lines of script at once", does: lines, sees: checkScript("main", "show topics")},
	{name: "pages of others that speak in a visitor's name", does: strangers, sees: checkPages("/room/main")},
	{name: "guesses of passwords and of the presenters' key", does: guesses, sees: checkAccess},
	{name: "names that turn sentences round or break pages", does: names, sees: checkPlainText},
	{name: "millions of partitions", does: partitions, sees: checkPages("/api/rooms/many", "/room/many", "/room/main")},
	{name: "groups with a megabyte in each member", does: fills(members), sees: checkPages("/room/main")},
	{name: "groups with long names, which only store offsets", does: fills(offsets), sees: checkPages("/room/main")},
	{name: "groups that come and go", does: fills(passing), sees: checkPages("/room/main")},
	{name: "static members without number", does: fills(static), sees: checkPages("/room/main")},
	{name: "consumer and share groups with long names", does: fills(modern), sees: checkPages("/room/main")},
	{name: "transactional ids without number", does: fills(transactions), sees: checkAccess},
	{name: "a tab that joins group after group", does: tab, sees: checkPages("/room/main")},
	{name: "readers that do not read", does: slow, sees: checkPages("/room/main")},
	{name: "hundreds of groups with very long names", does: longNames, sees: checkSizes("long")},
	{name: "a guest who speaks for the members of others", does: usurps, sees: checkStaysInGroup},
	{name: "group leaders who assign what does not exist", does: misassigns, sees: checkSizes("odd")},
	{name: "guests who take the names of others", does: pretends, sees: checkPages("/room/main")},
	{name: "floods of connections", does: flood, sees: checkAccess},
}

// maxHeldConns is how many connections one attacker keeps open.
const maxHeldConns = 300

// enemy is an attacker with its own IP address.
type enemy struct {
	*person
	ctx     context.Context // cancelled when the attack ends
	holding []net.Conn
}

// keepOpen keeps c open until the attack ends. If maxHeldConns connections are already open, it closes the oldest.
func (e *enemy) keepOpen(c net.Conn) {
	if len(e.holding) == maxHeldConns {
		e.holding[0].Close()
		e.holding = e.holding[1:]
	}
	e.holding = append(e.holding, c)
	context.AfterFunc(e.ctx, func() { c.Close() }) // ends a request that still waits for its reply
}

// open opens a room and stays connected to it.
func (e *enemy) open(code string) error {
	conn, err := e.watch(code, "")
	if err != nil {
		return err
	}
	e.keepOpen(conn.NetConn())
	return awaitFrame(conn)
}

// runScript runs script lines in a room, opening the room first if needed. It ignores errors, because the server
// may reject the lines.
func (e *enemy) runScript(code string, lines ...string) {
	if _, err := e.script(e.ctx, code, lines...); err != nil && e.open(code) == nil {
		e.script(e.ctx, code, lines...)
	}
}

// sendRaw opens a connection, writes text, and keeps the connection open. It ignores errors, because the server
// may refuse or close the connection.
func (e *enemy) sendRaw(addr string, text []byte) {
	if c, err := e.dialer.DialContext(e.ctx, "tcp", addr); err == nil {
		c.SetDeadline(time.Now().Add(time.Second)) // the server may never read the bytes
		c.Write(text)
		e.keepOpen(c)
	}
}

// attack starts the listed attacks. The returned function stops them and waits until their connections are closed.
func (s *server) attack(list []*attack) (retreat func()) {
	ctx, stop := context.WithCancel(context.Background())
	var all sync.WaitGroup
	for i, a := range list {
		a.tried.Store(0)
		all.Go(func() {
			e := &enemy{person: s.person(byte(2 + i)), ctx: ctx}
			pause := time.NewTicker(20 * time.Millisecond)
			defer pause.Stop()
			for n := 0; ctx.Err() == nil; n++ {
				if err := a.does(e, n); err != nil && ctx.Err() == nil && !s.stopping.Load() {
					s.t.Errorf("the server mishandled attack '%s': %v", a.name, err)
					break
				}
				a.tried.Add(1)
				select {
				case <-ctx.Done():
				case <-pause.C:
				}
			}
			for _, c := range e.holding {
				c.Close()
			}
			e.web.CloseIdleConnections()
		})
	}
	return func() { stop(); all.Wait() }
}

// checkPages returns a check that each path responds with status 200 and at most 8 MiB.
func checkPages(paths ...string) func(*person) error {
	return func(p *person) error {
		defer p.web.CloseIdleConnections()
		for _, path := range paths {
			status, text, err := p.request(p.t.Context(), "GET", path, "")
			if err != nil || status != http.StatusOK || len(text) > 8<<20 {
				return fmt.Errorf("%s: %d, %d bytes, %v", path, status, len(text), err)
			}
		}
		return nil
	}
}

// checkScript returns a check that a visitor can open the room and run a script line in it.
func checkScript(code, line string) func(*person) error {
	return func(p *person) error {
		defer p.web.CloseIdleConnections()
		conn, err := p.watch(code, "")
		if err != nil {
			return err
		}
		defer conn.Close()
		if err := awaitFrame(conn); err != nil {
			return err
		}
		text, err := p.script(p.t.Context(), code, line)
		if err == nil && !strings.Contains(text, `"failed":0`) {
			err = errors.New(text)
		}
		return err
	}
}

// checkAccess checks that a new visitor can connect as a viewer, as a Kafka client and as a presenter.
func checkAccess(p *person) error {
	conn, err := p.watch("main", "")
	if err != nil {
		return fmt.Errorf("no socket: %w", err)
	}
	defer conn.Close()
	if err := awaitFrame(conn); err != nil {
		return fmt.Errorf("no picture: %w", err)
	}
	client, err := p.client("main")
	if err != nil {
		return err
	}
	defer client.Close()
	if err := client.ProduceSync(p.t.Context(), &kgo.Record{Value: []byte("here I am")}).FirstErr(); err != nil {
		return fmt.Errorf("no Kafka: %w", err)
	}
	defer p.web.CloseIdleConnections()
	if status, _, err := p.request(p.t.Context(), "GET", "/metrics", "", "Authorization", "Bearer "+key); status != http.StatusOK {
		return fmt.Errorf("no presenter: %d, %v", status, err)
	}
	return nil
}

// checkPlainText checks that hostile names have put no control or bidi characters into the room's pages.
func checkPlainText(p *person) error {
	defer p.web.CloseIdleConnections()
	for _, path := range []string{"/room/names", "/room/names/seat"} {
		_, text, err := p.request(p.t.Context(), "GET", path, "")
		if err != nil {
			return err
		}
		for i, r := range text {
			if unicode.IsControl(r) && !strings.ContainsRune("\n\r\t", r) || unicode.Is(unicode.Bidi_Control, r) {
				return fmt.Errorf("%s has %U behind %q", path, r, text[max(0, i-60):i])
			}
		}
	}
	return nil
}

var setting = regexp.MustCompile(`\b([a-z][a-z0-9]*(?:\.[a-z0-9]+)+)=`)

// extremes sets the broker settings, and some settings of simulated clients, to extreme values.
func extremes(e *enemy, n int) error {
	if n == 0 {
		if err := e.open("numbers"); err != nil {
			return err
		}
	}
	value := []string{"9223372036854775807", "0", "1", "-1", "-9223372036854775808", "2147483647", "1e300"}[n%7]
	e.script(e.ctx, "main", "broker config 101 log.cleaner.backoff.ms="+value, "broker config 101 log.retention.check.interval.ms="+value)
	text, err := e.script(e.ctx, "numbers", "kafka-configs --describe --all --entity-type brokers --entity-name 101")
	found := setting.FindAllStringSubmatch(text, -1)
	if n == 0 && (err != nil || len(found) < 20) {
		return fmt.Errorf("the room names %d settings: %.300s, %v", len(found), text, err)
	}
	var all []string
	for i := range 15 {
		if len(found) > 0 {
			all = append(all, "broker config 101 "+found[(n/7*15+i)%len(found)][1]+"="+value)
		}
	}
	all = append(all, "producer add p topic=orders rate="+value+"/s linger.ms="+value, "consumer add c topics=orders group=g session.timeout.ms="+value+" fetch.max.wait.ms="+value,
		"advance "+value+"ms", "link latency="+value+"ms", "producer remove p", "consumer remove c")
	e.runScript("numbers", all...)
	return nil
}

func producers(e *enemy, n int) error {
	var all []string
	for i := range 50 {
		all = append(all, fmt.Sprintf("producer add p%d topic=orders rate=100000/s batch.size=1", i))
	}
	e.runScript("heavy", all...)
	return nil
}

func visits(e *enemy, n int) error {
	code := fmt.Sprintf("visit-%d", n)
	for _, method := range []string{"GET", "HEAD"} {
		for _, path := range []string{"", "/seat"} {
			if status, _, err := e.request(e.ctx, method, "/room/"+code+path, ""); err == nil && status != http.StatusOK {
				return fmt.Errorf("%s /room/%s%s: %d", method, code, path, status)
			}
		}
	}
	if conn, err := e.watch(code, "", "Origin", "http://"+e.addr); err == nil {
		e.keepOpen(conn.NetConn())
	}
	return nil
}

const upgrade = "GET /room/main/socket HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"

func silence(e *enemy, n int) error {
	for range 5 {
		e.sendRaw(e.addr, nil)
		e.sendRaw(e.addr, []byte(upgrade))
		e.sendRaw(e.kafka, nil)
	}
	return nil
}

func halves(e *enemy, n int) error {
	for _, text := range []string{
		"GET / HT", "GET / HTTP/1.1\r\nHost: localhost\r\nX-Long: " + strings.Repeat("x", 60<<10),
		"POST /api/rooms/main/script HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 1000000\r\n\r\n{\"script\": \"",
		upgrade + "\x82\xff\x7f\xff\xff\xff\xff\xff\xff\xff\x00\x00\x00\x00half", upgrade + "\x02\x81\x00\x00\x00\x00\x01",
	} {
		e.sendRaw(e.addr, []byte(text))
	}
	for _, text := range []string{"\x00", "\x06\x00\x00\x00\x00\x00\x00\x09", "\x7f\xff\xff\xff\x00\x03", "\xff\xff\xff\xff", "\x00\x00\x00\x40\x00\x12\x00\x03\x00\x00"} {
		e.sendRaw(e.kafka, []byte(text))
	}
	if w, err := e.login(e.ctx, "waits", password); err == nil { // an authenticated client can send half a request too
		w.Write([]byte("\x05\x00\x00\x00\x00\x00\x00\x09" + strings.Repeat("x", 100<<10)))
		e.keepOpen(w)
	}
	return nil
}

func lines(e *enemy, n int) error {
	e.runScript([]string{"main", "lines"}[n%2], strings.Repeat("show topics\n", 9998)+"show topics")
	return nil
}

// strangers sends requests with a foreign Host header or from a foreign origin, and checks that the server rejects
// them.
func strangers(e *enemy, n int) error {
	for _, name := range []string{"evil.example", "siege.example.evil.example", "127.0.0.1.evil.example:80", "localhost.evil.example"} {
		if status, _, err := e.request(e.ctx, "GET", "/api/rooms/main", "", "Host", name); err == nil && status != http.StatusMisdirectedRequest {
			return fmt.Errorf("called %s the server answers with %d", name, status)
		}
	}
	for _, header := range [][]string{{"Origin", "http://evil.example"}, {"Origin", "null"}, {"Sec-Fetch-Site", "cross-site"}, {"Origin", "http://" + e.addr + ".evil.example"}} {
		if status, _, err := e.request(e.ctx, "POST", "/api/rooms/main/script", `{"script": "topic delete orders"}`, append(header, "Content-Type", "application/json")...); err == nil && status != http.StatusForbidden {
			return fmt.Errorf("with %q a line is answered with %d", header, status)
		}
		if conn, err := e.watch("main", "", header...); err == nil && header[0] == "Origin" {
			conn.Close()
			return fmt.Errorf("with %q there is a socket", header)
		} else if err == nil {
			conn.Close()
		}
	}
	return nil
}

func guesses(e *enemy, n int) error {
	guess := fmt.Sprintf("guess number %d", n)
	for _, user := range []string{"main", "nobody"} {
		if w, err := e.login(e.ctx, user, guess); err == nil {
			w.Close()
			return fmt.Errorf("%s comes in with %q", user, guess)
		}
	}
	if status, _, err := e.request(e.ctx, "POST", "/present", "key="+guess, "Content-Type", "application/x-www-form-urlencoded"); err == nil && status != http.StatusForbidden && status != http.StatusTooManyRequests {
		return fmt.Errorf("the key %q is answered with %d", guess, status)
	}
	if status, _, err := e.request(e.ctx, "GET", "/metrics", "", "Authorization", "Bearer "+guess); err == nil && status != http.StatusUnauthorized {
		return fmt.Errorf("the key %q opens /metrics: %d", guess, status)
	}
	return nil
}

const evil = "a\u202egnp.exe\u2066\x01\x1b[31m\x00<script>]]>\"'&"

// slow requests many frames and pages, and never reads the responses.
func slow(e *enemy, n int) error {
	if conn, err := e.watch("main", ""); err == nil {
		conn.SetWriteDeadline(time.Now().Add(time.Second))
		for range 200 {
			conn.WriteMessage(websocket.BinaryMessage, []byte{room.ToPull, 255, 0})
		}
		e.keepOpen(conn.NetConn())
	}
	e.sendRaw(e.addr, bytes.Repeat([]byte("GET /room/main HTTP/1.1\r\nHost: localhost\r\n\r\n"), 200))
	return nil
}

// flood opens many connections and closes them at once.
func flood(e *enemy, n int) error {
	for i := range 100 {
		if c, err := e.dialer.DialContext(e.ctx, "tcp", []string{e.addr, e.kafka}[i%2]); err == nil {
			if i%4 < 2 {
				c.(*net.TCPConn).SetLinger(0) // close with a TCP reset
			}
			c.Close()
		}
	}
	return nil
}
