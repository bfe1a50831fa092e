package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"partita/engine"
	"partita/engine/protocol"
	"partita/engine/setting"
	"partita/web"
	"partita/web/host"
)

// keyVariable is the environment variable that holds the presenter key.
const keyVariable = "PARTITA_PRESENTER_KEY"

// pageFlags holds the flags of the HTTP server: addresses, proxies, TLS, the presenter key and lessons.
type pageFlags struct {
	addr, public       string
	hosts, proxies     []string
	embedders          []string
	cert, key, keyFile string
	lessons            string
}

func (f *pageFlags) register(flags *pflag.FlagSet) {
	flags.StringVar(&f.addr, "addr", web.DefaultAddr, "`host:port` to listen on; port 0 takes any free one")
	flags.StringSliceVar(&f.hosts, "allowed-hosts", nil, "`names` that others may call the server by, besides its addresses: kafka.school.example")
	flags.StringVar(&f.public, "public-url", "", "`address` at which others find the server behind a proxy, with its path: https://kafka.school.example/lab/")
	flags.StringSliceVar(&f.proxies, "trusted-proxies", nil, "`addresses` of proxies, or ranges of them, that are believed when they say where a request comes from (X-Forwarded-For, Forwarded)")
	flags.StringSliceVar(&f.embedders, "embed-from", nil, "`sites` that may show live rooms in frames: https://school.example; figures (/embed) need no leave")
	flags.StringVar(&f.lessons, "lessons", "", "`folder` with lessons of your own, in place of Partita's; what is saved there is seen at the next visit (partita lesson)")
	flags.StringVar(&f.cert, "tls-cert", "", "`file` of the certificate that pages are encrypted with")
	flags.StringVar(&f.key, "tls-key", "", "`file` of the key of that certificate")
	flags.StringVar(&f.keyFile, "presenter-key-file", "", "`file` with the presenters' key, which is a new one at each start otherwise; "+keyVariable+" in the environment does the same")
	requireOneOf(flags, "tls-cert", "a certificate is used with its key", "tls-key")
	requireOneOf(flags, "tls-key", "a key is used with its certificate", "tls-cert")
}

func (f *pageFlags) config() (c web.Config, err error) {
	c = web.Config{Addr: f.addr, Reach: web.Reach{Hosts: f.hosts}, PresenterKey: os.Getenv(keyVariable)}
	if f.public != "" {
		if c.Reach.Public, err = web.ParsePublic(f.public); err != nil {
			return c, fmt.Errorf("--public-url: %w", err)
		}
	}
	if f.lessons != "" {
		if _, err := os.ReadDir(f.lessons); err != nil {
			return c, fmt.Errorf("--lessons: %w", err)
		}
		c.Lessons = os.DirFS(f.lessons)
	}
	for _, text := range f.proxies {
		p, err := web.ParseProxy(text)
		if err != nil {
			return c, fmt.Errorf("--trusted-proxies: %w", err)
		}
		c.Reach.Proxies = append(c.Reach.Proxies, p)
	}
	for _, text := range f.embedders {
		site, err := web.ParseEmbedder(text)
		if err != nil {
			return c, fmt.Errorf("--embed-from: %w", err)
		}
		c.Reach.Embedders = append(c.Reach.Embedders, site)
	}
	if f.cert != "" {
		pair, err := tls.LoadX509KeyPair(f.cert, f.key)
		if err != nil {
			return c, fmt.Errorf("--tls-cert and --tls-key: %w", err)
		}
		c.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	}
	if f.keyFile != "" {
		text, err := os.ReadFile(f.keyFile)
		if err != nil {
			return c, fmt.Errorf("--presenter-key-file: %w", err)
		}
		if c.PresenterKey = strings.TrimSpace(string(text)); c.PresenterKey == "" {
			return c, errors.New("--presenter-key-file: the file is empty")
		}
	}
	return c, nil
}

// check returns an error if a presenter key file is set although only this machine can reach the server.
func (f *pageFlags) check(server *web.Server) error {
	if f.keyFile != "" && server.Alone() {
		return errors.New("--presenter-key-file has no effect: only this machine reaches the server, and whoever uses it may do everything. Others come in with --addr, --allowed-hosts or --public-url")
	}
	return nil
}

// roomFlags holds the flags for the initial state of rooms.
type roomFlags struct {
	brokers int
	config  []string
	script  string   // file with the start script for all rooms
	rooms   []string // start scripts of single rooms, each as code=file
}

func (f *roomFlags) register(flags *pflag.FlagSet) {
	flags.IntVar(&f.brokers, "brokers", 1, "how many brokers each room has, 1 to 9")
	flags.StringVar(&f.script, "room-script", "", "`file` with which every room begins, as lines of script; also a room that is made again after a restart")
	flags.StringArrayVar(&f.rooms, "room", nil, "`name=file` of a room that begins otherwise: demo=demo.txt; may be given again")
	flags.StringArrayVar(&f.config, "config", nil, "`name=value` of a broker's setting, as in server.properties: num.partitions=3; may be given again")
}

// scripts reads the start scripts of rooms, for host.Config.Scripts. It also returns their file names. Both maps
// are keyed by room code, and the key "" is for all rooms.
func (f *roomFlags) scripts() (scripts, files map[string]string, err error) {
	scripts, files = map[string]string{}, map[string]string{}
	read := func(flag, code, file string) error {
		text, err := os.ReadFile(file)
		if err != nil {
			return fmt.Errorf("%s: %w", flag, err)
		}
		scripts[code], files[code] = string(text), file
		return nil
	}
	if f.script != "" {
		if err := read("--room-script", "", f.script); err != nil {
			return nil, nil, err
		}
	}
	for _, text := range f.rooms {
		name, file, _ := strings.Cut(text, "=")
		code, err := host.ParseCode(name)
		switch {
		case err != nil:
			return nil, nil, fmt.Errorf("--room %s: %w", text, err)
		case file == "":
			return nil, nil, fmt.Errorf("--room %s: write name=file, as in demo=demo.txt", text)
		case files[code] != "":
			return nil, nil, fmt.Errorf("--room %s: this room begins with %s already", text, files[code])
		}
		if err := read("--room "+name, code, file); err != nil {
			return nil, nil, err
		}
	}
	return scripts, files, nil
}

func (f *roomFlags) settings() (list []protocol.ConfigEntry, err error) {
	if f.brokers < 1 || f.brokers > engine.MaxBrokers {
		return nil, fmt.Errorf("--brokers is 1 to %d, not %d", engine.MaxBrokers, f.brokers)
	}
	for _, text := range f.config {
		name, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, fmt.Errorf("--config %s: write name=value, as in num.partitions=3", text)
		}
		list = append(list, protocol.ConfigEntry{Name: strings.TrimSpace(name), Value: strings.TrimSpace(value)})
	}
	if wrong := setting.CheckDefaults(list); wrong != "" {
		return nil, fmt.Errorf("--config: %s", wrong)
	}
	return list, nil
}

// budgetFlags holds the resource limits that operators can set. web/host/limits.go and web/door/door.go list all limits.
type budgetFlags struct {
	host.Limits
	roomMiB, serverMiB, requestMiB, answerMiB int64
}

func (f *budgetFlags) register(flags *pflag.FlagSet) {
	f.Limits = host.Usual
	flags.IntVar(&f.Rooms, "max-rooms", f.Rooms, "rooms that may be open at one time")
	flags.IntVar(&f.AddressRooms, "max-address-rooms", f.AddressRooms, "those that pages from one address may open")
	flags.Int64Var(&f.roomMiB, "max-room-memory", f.RoomMemory>>20, "`MiB` that one room may hold")
	flags.Int64Var(&f.serverMiB, "max-memory", f.ServerMemory>>20, "`MiB` that all rooms may hold together")
	flags.IntVar(&f.Processors, "max-processors", f.Processors, "processors that simulated clients of all rooms may keep busy; 0 is half of them")
	flags.IntVar(&f.Topics, "max-topics", f.Topics, "topics that a room may have")
	flags.IntVar(&f.Partitions, "max-partitions", f.Partitions, "partitions that they may have together")
	flags.IntVar(&f.Connections, "max-connections", f.Connections, "pages' sockets and Kafka clients' connections that may be open")
	flags.IntVar(&f.AddressConnections, "max-address-connections", f.AddressConnections, "those of one address, which may be a whole school's")
	flags.IntVar(&f.PageConnections, "max-page-connections", f.PageConnections, "connections for pages and JSON that may be open")
	flags.IntVar(&f.AddressPageConnections, "max-address-page-connections", f.AddressPageConnections, "those of one address; a browser has up to six for a while")
	flags.Int64Var(&f.requestMiB, "max-request-memory", f.RequestMemory>>20, "`MiB` that all HTTP requests, packets of pages and Kafka requests may hold together")
	flags.Int64Var(&f.answerMiB, "max-answer-memory", f.AnswerMemory>>20, "`MiB` that large answers may take together until they are read")
	flags.IntVar(&f.Lines, "max-lines", f.Lines, "lines of script a second from one address")
	flags.IntVar(&f.RoomLines, "max-room-lines", f.RoomLines, "lines of script a second in one room")
}

func (f *budgetFlags) limits() *host.Limits {
	l := f.Limits
	l.RoomMemory, l.ServerMemory, l.RequestMemory, l.AnswerMemory = f.roomMiB<<20, f.serverMiB<<20, f.requestMiB<<20, f.answerMiB<<20
	return &l
}
