//go:build siege

package abuse

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// patience is the timeout for every wait in these tests. It is long because the machine may be busy. It is even
// longer in a soak test, where the machine is almost certainly busy at some point.
var patience = func() time.Duration {
	if os.Getenv("PARTITA_SOAK") != "" {
		return 5 * time.Minute
	}
	return 2 * time.Minute
}()

const (
	key      = "the key that presenters have" // the secret in the presenter's link
	password = "correct horse"                // the password of every Kafka user
)

// kafkaRooms lists the rooms that Kafka clients use. Each room has a Kafka user with the same name.
var kafkaRooms = []string{"main", "waits", "bombs", "many", "names", "full", "answers"}

// dataLimitKB is the hard memory limit of the server process (ulimit -d), in kB. The Go runtime aborts above it.
const dataLimitKB = "1000000"

// server is a "partita serve" child process.
type server struct {
	t           *testing.T
	process     *exec.Cmd
	addr, kafka string        // host:port
	ended       chan struct{} // closed when the process has exited
	how         error         // the process's exit error; nil for a clean exit
	stopping    atomic.Bool   // SIGTERM was sent, so the server may refuse requests
	quitting    atomic.Bool   // SIGQUIT was sent; keep all output, for the goroutine dump
	lines       atomic.Int64  // number of lines in the server's output so far

	mu  sync.Mutex
	log []string // the last lines of the server's output
}

// folder is the temporary directory for the partita binary, which is built on first use.
var folder string

var program = sync.OnceValues(func() (path string, err error) {
	if folder, err = os.MkdirTemp("", "siege"); err != nil {
		return "", err
	}
	path = filepath.Join(folder, "partita")
	if text, err := exec.Command("go", "build", "-o", path, "partita/cmd/partita").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, text)
	}
	return path, nil
})

func TestMain(m *testing.M) {
	code := m.Run()
	if folder != "" {
		os.RemoveAll(folder)
	}
	os.Exit(code)
}

var (
	pagesAt = regexp.MustCompile(`Partita is at http://(\S+)`)
	kafkaAt = regexp.MustCompile(`bootstrap.servers=(\S+)`)
)

// start starts a server that is configured for public access. Tests pass small budgets in flags, so that attacks
// reach the limits quickly.
func start(t *testing.T, flags ...string) *server {
	t.Helper()
	path, err := program()
	if err != nil {
		t.Fatal(err)
	}
	users := filepath.Join(t.TempDir(), "users")
	text := ""
	for _, room := range kafkaRooms {
		text += room + " " + password + "\n"
	}
	if err := os.WriteFile(users, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, ended: make(chan struct{})}
	s.process = exec.Command("sh", append([]string{"-c", "ulimit -d " + dataLimitKB + ` && exec "$0" "$@"`, path, "serve", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0", "--kafka-users", users, "--allowed-hosts", "siege.example"}, flags...)...)
	s.process.Env = append(os.Environ(), "PARTITA_PRESENTER_KEY="+key)
	out, in := io.Pipe()
	s.process.Stdout, s.process.Stderr = in, in
	if err := s.process.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		s.how = s.process.Wait()
		in.Close()
		close(s.ended)
	}()
	ready := make(chan struct{})
	go s.readOutput(out, ready)
	t.Cleanup(func() {
		if t.Failed() { // make the server dump its goroutines
			s.quitting.Store(true)
			s.process.Process.Signal(syscall.SIGQUIT)
			select {
			case <-s.ended:
			case <-time.After(time.Minute):
			}
		}
		s.process.Process.Kill()
		<-s.ended
		if t.Failed() {
			t.Logf("the server's last words:\n%s", s.recentOutput())
		}
	})
	select {
	case <-ready:
	case <-s.ended:
		t.Fatalf("the server exited during startup: %v\n%s", s.how, s.recentOutput())
	}
	return s
}

// readOutput keeps the last lines of the server's output. It closes the channel `ready` once the server has
// printed both listen addresses.
func (s *server) readOutput(out io.Reader, ready chan struct{}) {
	for lines := bufio.NewScanner(out); lines.Scan(); {
		s.lines.Add(1)
		s.mu.Lock()
		if len(s.log) >= 40 && !s.quitting.Load() {
			s.log = s.log[1:]
		}
		s.log = append(s.log, lines.Text())
		s.mu.Unlock()
		for at, found := range map[*string]*regexp.Regexp{&s.addr: pagesAt, &s.kafka: kafkaAt} {
			if m := found.FindStringSubmatch(lines.Text()); m != nil && *at == "" {
				if *at = m[1]; s.addr != "" && s.kafka != "" {
					close(ready)
				}
			}
		}
	}
	io.Copy(io.Discard, out) // keep draining if the scanner stopped at an overlong line
}

func (s *server) recentOutput() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Join(s.log, "\n")
}

// stop sends SIGTERM and checks that the server exits cleanly.
func (s *server) stop() {
	s.t.Helper()
	s.stopping.Store(true)
	s.process.Process.Signal(syscall.SIGTERM)
	select {
	case <-s.ended:
		if s.how != nil {
			s.t.Errorf("after SIGTERM the server exited with %v, want a clean exit", s.how)
		}
	case <-time.After(patience):
		s.t.Error("the server did not exit after SIGTERM")
	}
}

// metrics returns the values from /metrics, keyed by name and labels.
func (s *server) metrics() map[string]float64 {
	s.t.Helper()
	p := s.person(1)
	defer p.web.CloseIdleConnections()
	status, text, err := p.request(context.Background(), "GET", "/metrics", "", "Authorization", "Bearer "+key)
	if err != nil || status != http.StatusOK {
		s.t.Fatalf("GET /metrics: got status %d and error %v, want 200", status, err)
	}
	all := map[string]float64{}
	for line := range strings.Lines(text) {
		if at := strings.LastIndexByte(line, ' '); at > 0 && line[0] != '#' {
			all[line[:at]], _ = strconv.ParseFloat(strings.TrimSpace(line[at:]), 64)
		}
	}
	return all
}

// waitUntil polls until happened returns true. It fails the test on a timeout or if the server exits.
func (s *server) waitUntil(what string, happened func() bool) {
	s.t.Helper()
	again := time.NewTicker(100 * time.Millisecond)
	defer again.Stop()
	for limit := time.After(patience); !happened(); {
		select {
		case <-again.C:
		case <-s.ended:
			s.t.Fatalf("the server exited (%v) while the test waited until %s", s.how, what)
		case <-limit:
			s.t.Fatalf("timed out waiting until %s", what)
		}
	}
}

// person is a client of the server with its own IP address.
type person struct {
	*server
	dialer net.Dialer
	web    *http.Client
}

func (s *server) person(number byte) *person {
	p := &person{server: s, dialer: net.Dialer{LocalAddr: &net.TCPAddr{IP: net.IPv4(127, 0, 0, number)}}}
	p.web = &http.Client{
		Timeout:       patience,
		Transport:     &http.Transport{DialContext: p.dialer.DialContext},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	return p
}

// request sends an HTTP request and returns the status and body. header holds names and values, alternating. A
// "Host" entry overrides the request's host.
func (p *person) request(ctx context.Context, method, path, body string, header ...string) (status int, text string, err error) {
	q, err := http.NewRequestWithContext(ctx, method, "http://"+p.addr+path, strings.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	for i := 0; i+1 < len(header); i += 2 {
		if q.Header.Set(header[i], header[i+1]); header[i] == "Host" {
			q.Host = header[i+1]
		}
	}
	// The server may close an idle connection just as a request is sent on it. Browsers then retry on a new
	// connection. This header makes Go's client do the same for a POST. With a nil value, the header is not sent.
	q.Header["X-Idempotency-Key"] = nil
	r, err := p.web.Do(q)
	if err != nil {
		return 0, "", err
	}
	defer r.Body.Close()
	all, err := io.ReadAll(r.Body)
	return r.StatusCode, string(all), err
}
