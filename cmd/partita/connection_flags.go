package main

import (
	"cmp"
	"context"
	"errors"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"partita/web/monitor/client"
)

// serversVariable is the environment variable that sets the default of --bootstrap-server. "partita serve" ignores
// it, so that a server never exposes a real cluster without an explicit flag.
const serversVariable = "PARTITA_BOOTSTRAP_SERVER"

// remoteFlags adds the connection flags to a command that connects to a cluster.
func remoteFlags(cmd *cobra.Command) *client.Options {
	o := &client.Options{}
	f := cmd.PersistentFlags()
	f.StringSliceVar(&o.Servers, "bootstrap-server", strings.Split(cmp.Or(os.Getenv(serversVariable), "127.0.0.1:9092"), ","), "brokers to ask first, host:port,…; the variable "+serversVariable+" sets the brokers for all commands")
	f.DurationVar(&o.Timeout, "timeout", 10*time.Second, "how long to wait for an answer")
	f.StringVar(&o.ClientID, "client-id", "partita", "client.id, as brokers and viewers see it")
	f.StringVar(&o.User, "user", "", "SASL user name; empty for no authentication")
	f.StringVar(&o.Password, "password", "", "SASL password. Other users of this machine can read the command line, so prefer the variable "+client.PasswordVariable+" or a file")
	f.Func("command-config", "`file` of client settings in the format of Kafka's tools, such as security.protocol and sasl.jaas.config. Later flags override it", o.ReadFile)
	f.StringVar(&o.Mechanism, "sasl-mechanism", "", strings.Join(client.Mechanisms, ", ")+"; the default is the first")
	f.BoolVar(&o.TLS, "tls", false, "connect with TLS")
	f.StringVar(&o.CAFile, "tls-ca", "", "PEM file of the certificates to trust; implies --tls")
	completeFlag(cmd, "sasl-mechanism", client.Mechanisms...)
	return o
}

// completeFlag registers the values that shell completion offers for a flag.
func completeFlag(cmd *cobra.Command, flag string, values ...string) {
	_ = cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

// addFormatFlag adds the flag --format, which selects text or JSON output.
func addFormatFlag(cmd *cobra.Command) *format {
	f := format("text")
	cmd.Flags().Var(&f, "format", "text, or json with one object on each line")
	completeFlag(cmd, "format", "text", "json")
	return &f
}

// format is the value of --format: "text" or "json".
type format string

func (f *format) String() string { return string(*f) }
func (f *format) Type() string   { return "string" }
func (f *format) json() bool     { return *f == "json" }

func (f *format) Set(text string) error {
	if *f = format(text); text != "text" && text != "json" {
		return errors.New("use text or json")
	}
	return nil
}

// withCluster connects to a cluster, calls do, and closes the connection.
func withCluster(ctx context.Context, o *client.Options, do func(c *client.Cluster) error, more ...client.Opt) error {
	c, err := client.Dial(ctx, *o, more...)
	if err != nil {
		return err
	}
	defer c.Close()
	c.EndWith(ctx)
	return do(c)
}
