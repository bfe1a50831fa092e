package browser

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/protocol"
	"partita/web"
	"partita/web/broker"
	"partita/web/live/host"
	"partita/web/realkafka"
)

// server is a complete Partita server that a test runs on its own port.
type server struct {
	t    testing.TB
	url  string
	stop func()

	brokers  int                    // number of brokers in each room; 0 means 1
	settings []protocol.ConfigEntry // broker configuration
	reach    web.Reach              // how visitors reach the server: host names, public URL
	addr     string                 // listen address, used as the target of a reverse proxy
	link     string                 // presenter link, set if other machines can reach the server
	proxy    string                 // URL of an HTTP proxy that gets all requests of the browser
	kafka    string                 // bootstrap.servers, set if the server accepts Kafka clients
	cluster  *realkafka.Room        // the demo on a real cluster, or nil
	key      string                 // presenter key; if empty, the server generates a key
	scripts  map[string]string      // start scripts, by room code
}

// serve starts a server on which every visitor may do everything. It stops the server when the test ends.
func serve(t testing.TB) *server {
	t.Helper()
	return serveAs(&server{t: t})
}

// school is the reach of a server for a class. A visitor of such a server is a participant.
var school = web.Reach{Hosts: []string{"kafka.school.example"}}

// serveClass starts a server with participants and presenters.
func serveClass(t testing.TB) *server {
	t.Helper()
	return serveAs(&server{t: t, reach: school, key: "a key that somebody chose"})
}

// serveAs starts a server with the given configuration.
func serveAs(s *server) *server {
	s.t.Helper()
	s.start("127.0.0.1:0")
	s.t.Cleanup(func() { s.stop() })
	return s
}

// serveKafka starts a server that also accepts Kafka clients. Each room has the given number of brokers, and each
// broker has its own port.
func serveKafka(t testing.TB, brokers int) *server {
	t.Helper()
	s := &server{t: t, brokers: brokers, settings: []protocol.ConfigEntry{ // short timeouts keep the tests fast
		{Name: "group.initial.rebalance.delay.ms", Value: "300"},
		{Name: "group.min.session.timeout.ms", Value: "1000"},
		{Name: "broker.session.timeout.ms", Value: "2000"},
		{Name: "broker.heartbeat.interval.ms", Value: "500"},
	}}
	rooms := s.start("127.0.0.1:0")
	clients := broker.New(rooms, broker.Config{Addr: "127.0.0.1:0"})
	if err := clients.Listen(); err != nil {
		t.Fatal(err)
	}
	clients.Serve()
	c, err := kgo.NewClient(kgo.SeedBrokers(clients.Addr()))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	all, err := kadm.NewClient(c).ListBrokers(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range all {
		s.kafka += fmt.Sprintf(",%s:%d", b.Host, b.Port)
	}
	s.kafka = s.kafka[1:]
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		if err := clients.Close(ctx); err != nil {
			t.Error("closing the Kafka listener: ", err)
		}
		s.stop()
	})
	return s
}

func (s *server) start(addr string) *host.Rooms {
	s.t.Helper()
	made, err := web.New(web.Config{Addr: addr, Brokers: s.brokers, Settings: s.settings, Reach: s.reach, Cluster: s.cluster, PresenterKey: s.key, Scripts: s.scripts})
	if err != nil {
		s.t.Fatal(err)
	}
	if err := made.Listen(); err != nil {
		s.t.Fatal(err)
	}
	s.url, s.addr, s.link = made.URL(), made.Addr(), made.PresenterLink()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- made.Serve(ctx) }()
	s.stop = func() {
		cancel()
		if err := <-done; err != nil {
			s.t.Error("the server stopped with an error:", err)
		}
		s.stop = func() {}
	}
	return made.Rooms()
}

// restart starts a stopped server again on the same address.
func (s *server) restart() {
	s.t.Helper()
	s.start(strings.TrimPrefix(s.url, "http://"))
}

// roomView is the JSON that /api/rooms/CODE returns, without the fields that no test needs.
type roomView struct {
	Topics map[string]topicView `json:"topics"`
	Groups map[string]groupView `json:"groups"`
}

type topicView struct {
	Partitions []struct {
		Partition int   `json:"partition"`
		EndOffset int64 `json:"endOffset"`
	} `json:"partitions"`
}

type groupView struct {
	State      string `json:"state"`
	Generation int    `json:"generation"`
	Members    []struct {
		ID         string      `json:"id"`
		ClientID   string      `json:"clientId"`
		Assignment []partition `json:"assignment"`
	} `json:"members"`
	Partitions []struct {
		partition
		CommittedOffset *int64  `json:"committedOffset"`
		EndOffset       int64   `json:"endOffset"`
		Lag             int64   `json:"lag"`
		Owner           *string `json:"owner"`
	} `json:"partitions"`
}

type partition struct {
	Topic     string `json:"topic"`
	Partition int    `json:"partition"`
}

// room fetches the state of a room from the JSON API.
func (s *server) room(code string) (view roomView) {
	s.t.Helper()
	response, err := http.Get(s.url + "/api/rooms/" + code)
	if err != nil {
		s.t.Fatal(err)
	}
	s.read(response, &view)
	return view
}

func (s *server) read(response *http.Response, into any) {
	s.t.Helper()
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	if response.StatusCode != http.StatusOK {
		s.t.Fatalf("%s answered %s: %s", response.Request.URL, response.Status, body)
	}
	if err := json.Unmarshal(body, into); err != nil {
		s.t.Fatalf("decoding the response of %s: %v; body: %s", response.Request.URL, err, body)
	}
}

// script runs script lines in a room and fails the test if a line returns an error.
func (s *server) script(code string, lines ...string) {
	s.t.Helper()
	if problem := s.runLines(code, lines...); problem != "" {
		s.t.Fatal(problem)
	}
}

// runLines runs script lines in a room. It returns the first error, or "" if all lines succeeded.
func (s *server) runLines(code string, lines ...string) (problem string) {
	s.t.Helper()
	body, _ := json.Marshal(map[string]any{"lines": lines})
	request, err := http.NewRequest("POST", s.url+"/api/rooms/"+code+"/script", bytes.NewReader(body))
	if err != nil {
		s.t.Fatal(err)
	}
	request.Header.Set("Content-Type", "application/json")
	if s.key != "" {
		request.Header.Set("Authorization", "Bearer "+s.key)
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		s.t.Fatal(err)
	}
	var view struct {
		Results []struct{ Text, Error string }
	}
	s.read(response, &view)
	if len(view.Results) != len(lines) {
		s.t.Fatalf("sent %d lines and got %d results, want one result for each line", len(lines), len(view.Results))
	}
	for _, r := range view.Results {
		if r.Error != "" {
			return r.Text + ": " + r.Error
		}
	}
	return ""
}
