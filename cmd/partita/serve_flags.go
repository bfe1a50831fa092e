package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/web"
	"partita/web/live/host"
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
	flags.StringVar(&f.addr, "addr", web.DefaultAddr, "`host:port` of the pages and the HTTP API; port 0 takes any free port")
	flags.StringSliceVar(&f.hosts, "allowed-hosts", nil, "host `names` that the server accepts besides its addresses, such as kafka.school.example")
	flags.StringVar(&f.public, "public-url", "", "public `address` of the server behind a proxy, with its path, such as https://kafka.school.example/lab/")
	flags.StringSliceVar(&f.proxies, "trusted-proxies", nil, "`addresses` or ranges of the proxies whose X-Forwarded-For and Forwarded headers are trusted")
	flags.StringSliceVar(&f.embedders, "embed-from", nil, "`sites` that are allowed to show live rooms in frames, such as https://school.example; any site can show figures (/embed)")
	flags.StringVar(&f.lessons, "lessons", "", "`folder` with your own lessons, which come before Partita's; changes appear at the next visit (see partita lesson)")
	flags.StringVar(&f.cert, "tls-cert", "", "`file` of the TLS certificate for pages")
	flags.StringVar(&f.key, "tls-key", "", "`file` of the certificate's private key")
	flags.StringVar(&f.keyFile, "presenter-key-file", "", "`file` with the presenters' key; by default each start creates a new key. The variable "+keyVariable+" can hold the key instead")
	requireOneOf(flags, "tls-cert", "a certificate needs its key", "tls-key")
	requireOneOf(flags, "tls-key", "a key needs its certificate", "tls-cert")
}

func (f *pageFlags) config(limits sim.Limits) (c web.Config, err error) {
	c = web.Config{Addr: f.addr, Reach: web.Reach{Hosts: f.hosts}, PresenterKey: os.Getenv(keyVariable)}
	if f.public != "" {
		if c.Reach.Public, err = web.ParsePublic(f.public); err != nil {
			return c, fmt.Errorf("--public-url: %w", err)
		}
	}
	if c.Lessons, err = lessonFolder(f.lessons, limits); err != nil {
		return c, err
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

// check returns an error if a presenter key file is set for a server that only this machine can reach.
func (f *pageFlags) check(server *web.Server) error {
	if f.keyFile != "" && server.Alone() {
		return errors.New("--presenter-key-file has no effect: only this machine can reach the server, so every user is a presenter. To admit other machines, use --addr, --allowed-hosts or --public-url")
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
	flags.StringVar(&f.script, "room-script", "", "script `file` that every room runs when it opens or restarts")
	flags.StringArrayVar(&f.rooms, "room", nil, "`name=file` gives one room its own opening script, such as demo=demo.txt; can be repeated")
	flags.StringArrayVar(&f.config, "config", nil, "a broker `setting` such as num.partitions=3, or a file such as server.properties; can be repeated, and the last value wins")
}

// scripts reads the start scripts of rooms, for host.Config.Scripts. It also returns their file names. Both maps
// are keyed by room code, and the key "" is for all rooms.
func (f *roomFlags) scripts(limits sim.Limits) (scripts, files map[string]string, err error) {
	scripts, files = map[string]string{}, map[string]string{}
	read := func(flag, code, file string) error {
		text, err := readFile(file, nil, limits)
		if err != nil {
			return fmt.Errorf("%s: %w", flag, err)
		}
		scripts[code], files[code] = text, file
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
			return nil, nil, fmt.Errorf("--room %s is not name=file. Example: --room demo=demo.txt", text)
		case files[code] != "":
			return nil, nil, fmt.Errorf("--room %s: this room already has the script %s", text, files[code])
		}
		if err := read("--room "+name, code, file); err != nil {
			return nil, nil, err
		}
	}
	return scripts, files, nil
}

// settings returns the startup settings of the brokers. It also applies the listeners of --config to clients.
func (f *roomFlags) settings(clients *kafkaFlags, bare bool, log *slog.Logger) ([]protocol.ConfigEntry, error) {
	if f.brokers < 1 || f.brokers > cluster.MaxBrokers {
		return nil, fmt.Errorf("--brokers must be from 1 to %d, not %d", cluster.MaxBrokers, f.brokers)
	}
	properties, err := readServerProperties(f.config)
	if err != nil {
		return nil, err
	}
	properties.applyListeners(clients, log)
	if clients.open && !clients.named {
		return nil, errors.New("--kafka-open has no effect without --kafka, because other machines cannot reach the default address. Add --kafka 0.0.0.0:9092")
	}
	return properties.brokerSettings(clients.accessSettings(bare), bare, log)
}

// budgetFlags holds the resource limits that operators can set. web/live/host/limits.go and web/limit/guest_limits.go list all limits.
type budgetFlags struct {
	host.Limits
	roomMiB, serverMiB, requestMiB, answerMiB int64
	files                                     fileLimits // the limits of scripts and lessons
}

func (f *budgetFlags) register(flags *pflag.FlagSet) {
	f.Limits = host.Usual
	flags.IntVar(&f.Rooms, "max-rooms", f.Rooms, "open rooms")
	flags.IntVar(&f.AddressRooms, "max-address-rooms", f.AddressRooms, "open rooms for one address")
	flags.Int64Var(&f.roomMiB, "max-room-memory", f.RoomMemory>>20, "`MiB` of memory for one room")
	flags.Int64Var(&f.serverMiB, "max-memory", f.ServerMemory>>20, "`MiB` of memory for all rooms together")
	flags.IntVar(&f.Processors, "max-processors", f.Processors, "processors for the simulated clients of all rooms; 0 means half of the machine's processors")
	flags.IntVar(&f.Topics, "max-topics", f.Topics, "topics in one room")
	flags.IntVar(&f.Partitions, "max-partitions", f.Partitions, "partitions in one room")
	flags.IntVar(&f.Connections, "max-connections", f.Connections, "open WebSockets and Kafka connections")
	flags.IntVar(&f.AddressConnections, "max-address-connections", f.AddressConnections, "open WebSockets and Kafka connections of one address, which a whole school can share")
	flags.IntVar(&f.PageConnections, "max-page-connections", f.PageConnections, "open HTTP connections")
	flags.IntVar(&f.AddressPageConnections, "max-address-page-connections", f.AddressPageConnections, "open HTTP connections of one address; a browser opens up to six")
	flags.Int64Var(&f.requestMiB, "max-request-memory", f.RequestMemory>>20, "`MiB` of memory for all HTTP requests, packets of pages and Kafka requests together")
	flags.Int64Var(&f.answerMiB, "max-answer-memory", f.AnswerMemory>>20, "`MiB` of memory for all large answers that clients have not read yet")
	flags.IntVar(&f.Lines, "max-lines", f.Lines, "lines of script a second from one address")
	flags.IntVar(&f.RoomLines, "max-room-lines", f.RoomLines, "lines of script a second in one room")
	f.files.registerWork(flags)
}

// fileLimits returns the limits of the server's scripts and lessons.
func (f *budgetFlags) fileLimits() *fileLimits {
	f.files.memoryMiB = f.roomMiB
	return &f.files
}

func (f *budgetFlags) limits() *host.Limits {
	l := f.Limits
	l.RoomMemory, l.ServerMemory, l.RequestMemory, l.AnswerMemory = f.roomMiB<<20, f.serverMiB<<20, f.requestMiB<<20, f.answerMiB<<20
	l.ScriptWork = f.files.limits().Work
	return &l
}
