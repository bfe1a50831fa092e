package main

import (
	"cmp"
	"context"
	"errors"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"partita/web/remote"
)

// serversVariable is the environment variable for --bootstrap-server. A server does not read it: it shows
// a cluster to others only when it is told to.
const serversVariable = "PARTITA_BOOTSTRAP_SERVER"

// remoteFlags adds the flags that every command has which talks to a cluster.
func remoteFlags(cmd *cobra.Command) *remote.Options {
	o := &remote.Options{}
	f := cmd.PersistentFlags()
	f.StringSliceVar(&o.Servers, "bootstrap-server", strings.Split(cmp.Or(os.Getenv(serversVariable), "127.0.0.1:9092"), ","), "brokers to ask first, host:port,…; the variable "+serversVariable+" names them for all commands")
	f.DurationVar(&o.Timeout, "timeout", 10*time.Second, "how long to wait for an answer")
	f.StringVar(&o.ClientID, "client-id", "partita", "client.id, as brokers and viewers see it")
	f.StringVar(&o.User, "user", "", "SASL user; empty: none")
	f.StringVar(&o.Password, "password", "", "its password. Others on this machine can read it there: better have it in the variable "+remote.PasswordVariable+", or in a file")
	f.Func("command-config", "`file` of settings, as Kafka's own tools take it: security.protocol, sasl.jaas.config and the like. Flags behind it come first", o.ReadFile)
	f.StringVar(&o.Mechanism, "sasl-mechanism", "", strings.Join(remote.Mechanisms, ", ")+"; empty: the first")
	f.BoolVar(&o.TLS, "tls", false, "talk TLS")
	f.StringVar(&o.CAFile, "tls-ca", "", "file of the certificates to trust, PEM; implies --tls")
	offers(cmd, "sasl-mechanism", remote.Mechanisms...)
	return o
}

// offers makes the shell offer the values of a flag.
func offers(cmd *cobra.Command, flag string, values ...string) {
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

// asJSON adds --format to a command that prints a table, or JSON for programs.
func asJSON(cmd *cobra.Command) *format {
	f := format("text")
	cmd.Flags().Var(&f, "format", "text, or json: an object a line")
	offers(cmd, "format", "text", "json")
	return &f
}

// format is text or json.
type format string

func (f *format) String() string { return string(*f) }
func (f *format) Type() string   { return "string" }
func (f *format) json() bool     { return *f == "json" }

func (f *format) Set(text string) error {
	if *f = format(text); text != "text" && text != "json" {
		return errors.New("there are text and json")
	}
	return nil
}

// withCluster runs one command against a cluster.
func withCluster(ctx context.Context, o *remote.Options, do func(c *remote.Cluster) error, more ...remote.Opt) error {
	c, err := remote.Dial(ctx, *o, more...)
	if err != nil {
		return err
	}
	defer c.Close()
	c.EndWith(ctx)
	return do(c)
}
