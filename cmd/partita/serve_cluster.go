package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"partita/web/realkafka"
)

// connectionFlags holds the flags that say how to reach a real cluster.
type connectionFlags struct {
	servers []string
	file    string
}

func (f *connectionFlags) register(flags *pflag.FlagSet, defaultServers []string, usage string) {
	flags.StringSliceVar(&f.servers, "bootstrap-server", defaultServers, usage)
	flags.StringVar(&f.file, "command-config", "", "`file` of client settings for TLS and SASL, as for Kafka's tools. The variable "+realkafka.PasswordVariable+" can hold the password")
}

// connection reads the file of client settings. It logs one warning for the settings that have no effect.
func (f *connectionFlags) connection(log *slog.Logger) (realkafka.Connection, error) {
	c := realkafka.Connection{Servers: f.servers}
	if len(f.servers) == 0 {
		return c, errors.New("--bootstrap-server needs an address, such as 127.0.0.1:9092")
	}
	if f.file == "" {
		return c, nil
	}
	text, err := os.ReadFile(f.file)
	if err != nil {
		return c, fmt.Errorf("--command-config: %w", err)
	}
	ignored, err := c.Configure(parseProperties(string(text)))
	if err != nil {
		return c, fmt.Errorf("%s: %w", f.file, err)
	}
	if len(ignored) > 0 {
		log.Warn("Partita does not use these client settings", "file", f.file, "settings", strings.Join(ignored, ", "))
	}
	return c, nil
}

// clusterFlags holds the flags of the rebalance demo on a real cluster.
type clusterFlags struct {
	connectionFlags
	topic, group string
}

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	f.connectionFlags.register(flags, nil, "`brokers` of a real cluster, host:port,…; the live room then runs there, and Partita's own Kafka port opens only with --kafka")
	flags.StringVar(&f.topic, "topic", realkafka.DefaultName, "`name` of the topic that Partita creates and writes to")
	flags.StringVar(&f.group, "group", realkafka.DefaultName, "`name` of the group that tabs join")
	for _, name := range []string{"command-config", "topic", "group"} {
		requireOneOf(flags, name, "it is for a real cluster", "bootstrap-server")
	}
}

// isSet reports whether the flags name a real cluster.
func (f *clusterFlags) isSet() bool { return f.servers != nil }

// open starts the demo. It returns nil if the flags name no cluster.
func (f *clusterFlags) open(ctx context.Context, log *slog.Logger) (*realkafka.Room, error) {
	if !f.isSet() {
		return nil, nil
	}
	if f.topic == "" || f.group == "" {
		return nil, errors.New("--topic and --group need a name")
	}
	connection, err := f.connection(log)
	if err != nil {
		return nil, err
	}
	return realkafka.Open(ctx, realkafka.Config{Connection: connection, Topic: f.topic, Group: f.group, Log: log})
}
