package main

import (
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"partita/web"
	"partita/web/live/host"
	"partita/web/realkafka"
)

func (p *program) serve() *cobra.Command {
	var pages pageFlags
	var clients kafkaFlags
	var rooms roomFlags
	var budgets budgetFlags
	var cluster clusterFlags
	var test testFlags
	var format string
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the playground, live rooms, and a cluster for Kafka clients",
		Long: "Serve the playground and the course to browsers. The server also has live rooms. Each room is a simulated cluster\n" +
			"that browser tabs and real Kafka clients can use. All data is in memory, and is lost when the server stops.",
		Example: `  partita serve
  partita serve --test --faults faults.txt                for the tests of an application
  partita serve --test --config server.properties         for tests with the settings of a Kafka broker
  partita serve --addr 0.0.0.0:8080                       for a class in the same network
  partita serve --bootstrap-server broker:9092            for the rebalance demo on Apache Kafka
  partita serve --public-url https://kafka.school.example/lab/ --trusted-proxies 127.0.0.1`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			log, err := newLogger(format, p.errors)
			if err != nil {
				return err
			}
			defer func() {
				if err != nil && format == "json" {
					log.Error(err.Error())
					err = logged{err}
				}
			}()
			limits := budgets.fileLimits().limits()
			if err := errors.Join(test.prepare(cmd.Flags(), limits), clients.check(cmd.Flags())); err != nil {
				return err
			}
			config, err := pages.config(limits)
			if err != nil {
				return err
			}
			config.Log, config.Limits, config.Brokers, config.Bare = log, budgets.limits(), rooms.brokers, test.on
			if os.Getenv("GOMEMLIMIT") == "" { // a limit set by the operator takes precedence
				debug.SetMemoryLimit(config.Limits.Memory())
			}
			if config.Settings, err = rooms.settings(&clients, test.on, log); err != nil {
				return err
			}
			var files map[string]string
			if config.Scripts, files, err = rooms.scripts(limits); err != nil {
				return err
			}
			if cluster.isSet() && !clients.named {
				clients.addr = "" // the real cluster may need the default port, and clients must not confuse the two
			}
			config.Cluster, err = cluster.open(cmd.Context(), log)
			if err != nil {
				return err
			}
			server, err := p.newServer(config, budgets.fileLimits(), files)
			var wrong *host.WrongScript
			if errors.As(err, &wrong) {
				return fmt.Errorf("%s:%d: %s", files[wrong.Room], wrong.Line, wrong.Why)
			} else if err != nil {
				return err
			}
			if err = pages.check(server); err == nil {
				err = server.Listen()
			}
			if err != nil {
				return errors.Join(err, server.Close())
			}
			end, err := clients.serve(server.Rooms(), log)
			if err != nil {
				return errors.Join(err, server.Close())
			}
			defer end()
			if !test.on {
				p.announce(server, config.Cluster, log, format)
			} else if !server.Alone() { // Scripts need the presenters' key, and the output has only the ready line.
				p.announce(server, config.Cluster, log, "json")
			}
			p.announceReady(server.URL(), clients.listening, log, format)
			return test.serve(cmd.Context(), server, log)
		},
	}
	var g flagGroups
	pages.register(g.add("Pages"))
	rooms.register(g.add("Rooms"))
	clients.register(g.add("Kafka clients"))
	test.register(g.add("Tests of your application"))
	cluster.register(g.add("The live room on a real cluster"))
	budgets.register(g.add("Limits (each flag sets a maximum)"))
	g.add("Log").StringVar(&format, "log-format", "text", "format of all server output: `text` for people, or json with one object on each line")
	g.attach(cmd, "addr", "kafka", "brokers", "config", "test")
	return cmd
}

// newServer is web.New, which runs the opening scripts of rooms. files has their names.
func (p *program) newServer(config web.Config, limits *fileLimits, files map[string]string) (*web.Server, error) {
	if len(files) == 0 {
		return web.New(config)
	}
	made := make(chan *web.Server, 1)
	err := p.guard(limits, strings.Join(slices.Sorted(maps.Values(files)), ", "), func(*job) error {
		server, err := web.New(config)
		made <- server
		return err
	})
	if err != nil {
		return nil, err
	}
	return <-made, nil
}

// announce prints the server's URLs and, if other users can reach the server, how to become a presenter. The
// parameter demo is nil without a real cluster.
func (p *program) announce(server *web.Server, demo *realkafka.Room, log *slog.Logger, format string) {
	say := func(sentence string, about ...any) { // about holds key-value pairs, as in slog
		if format == "json" {
			log.Info(sentence, about...)
			return
		}
		fmt.Fprintln(p.out, sentence)
		for i := 1; i < len(about); i += 2 {
			fmt.Fprintf(p.out, "  %s\n", about[i])
		}
	}
	say(fmt.Sprintf("Partita is at %s (stop it with Ctrl-C)", server.URL()))
	if other := server.OthersURL(); other != "" {
		say("Others in this network find it at " + other)
	}
	if demo != nil {
		say(fmt.Sprintf("The live room at %s/room/%s runs on your cluster, with the topic %s and the group %s", server.URL(), realkafka.Code, demo.Topic(), demo.Group()))
	}
	if link := server.PresenterLink(); link != "" {
		say("Others may look, take a seat and send records. Presenters may do everything; this link makes you one, and works once:", "link", link)
		// People read the text format, and their terminal may be on a projector. A link is worthless once it is used.
		if key := server.PresenterKey(); key != "" && format == "json" {
			say(fmt.Sprintf("So does this key, as often as you like, for programs and at %s/present. Both are secret:", server.URL()), "key", key)
		} else if key != "" {
			say("For a key that works many times, set " + keyVariable + " or --presenter-key-file.")
		}
		if strings.HasPrefix(server.URL(), "http:") {
			say("This server uses plain HTTP, so others in the network can read its traffic and become presenters. To prevent that, use --tls-cert and --tls-key.")
		}
	}
}

// announceReady prints the line that programs wait for. The line has the addresses of all brokers and the server's
// URL. Every port accepts connections by then.
func (p *program) announceReady(url string, brokers []string, log *slog.Logger, format string) {
	if format == "json" {
		log.Info("ready", "bootstrap.servers", strings.Join(brokers, ","), "url", url)
	} else {
		fmt.Fprintf(p.out, "ready bootstrap.servers=%s url=%s\n", strings.Join(brokers, ","), url)
	}
	if p.ready != nil {
		p.ready(url)
	}
}

// logged wraps an error that was already reported, so that main does not print it again.
type logged struct{ error }

// newLogger returns a logger for the format "text" or "json".
func newLogger(format string, to io.Writer) (*slog.Logger, error) {
	switch format {
	case "text":
		return slog.New(slog.NewTextHandler(to, nil)), nil
	case "json":
		return slog.New(slog.NewJSONHandler(to, nil)), nil
	}
	return nil, fmt.Errorf("--log-format must be text or json, not %q", format)
}
