// Package client is the network client of the command line, for any cluster that speaks the Kafka protocol. It
// produces, consumes, inspects a cluster, and sends the requests of Kafka's tools (package tools). Its error
// messages include advice for the user.
package client

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// Options holds the address of a cluster and the client's connection settings.
type Options struct {
	Servers   []string // host:port, any brokers of the cluster
	Timeout   time.Duration
	ClientID  string
	User      string // SASL user; empty: no SASL
	Password  string
	Mechanism string // one of Mechanisms; empty means PLAIN
	TLS       bool
	CAFile    string // PEM file with CA certificates; empty means the system's CAs

	Later bool     // Dial succeeds even if the cluster is not up yet
	Only  Requests // allowed request types; nil allows all
	Shown Shown    // which parts of records are visible; applies only if the field Only is set

	unreadable chan error // buffers one error about an invalid response; shared with the tabs' consumers
}

// Mechanisms are the SASL mechanisms that Options.Mechanism may name.
var Mechanisms = []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}

// minTimeout is the smallest allowed Options.Timeout.
const minTimeout = 100 * time.Millisecond

// Opt is an extra client option that a command passes to Dial.
type Opt = kgo.Opt

// Cluster is a connection to a cluster.
type Cluster struct {
	client *kgo.Client
	opts   Options

	abortSoon func() // starts a timer that fails all requests after Timeout

	answers atomic.Uint32 // index of the broker that last answered a retry in askAnyBroker
}

// metadataEvery is the minimum interval between two metadata refreshes.
const metadataEvery = 250 * time.Millisecond

// laterAfter is how long Dial waits for the cluster if Options.Later is set.
const laterAfter = 3 * time.Second

// Dial connects to a cluster and checks that a broker responds.
func Dial(ctx context.Context, o Options, more ...Opt) (*Cluster, error) {
	o.unreadable = make(chan error, 1)
	opts, err := o.clientOptions()
	if err != nil {
		return nil, err
	}
	life, abort := context.WithCancel(context.Background())
	client, err := kgo.NewClient(append(append(opts, kgo.WithContext(life)), more...)...)
	if err != nil {
		abort()
		return nil, fmt.Errorf("these options do not go together: %w", err)
	}
	c := &Cluster{client: client, opts: o, abortSoon: func() { time.AfterFunc(o.Timeout, abort) }}
	patience := o.Timeout
	if o.Later {
		patience = min(patience, laterAfter)
	}
	ping, stop := context.WithTimeout(ctx, patience)
	defer stop()
	if err := c.ping(ping, patience); err != nil && !(o.Later && (isUnreachable(err) || errors.Is(err, ErrUnreadable))) {
		c.Close()
		return nil, c.Explain(err)
	}
	return c, nil
}

// ping connects to a bootstrap server. The client library tries the servers in order, and a frozen server would
// use up the whole timeout. So ping moves the server that responds first to the front.
func (c *Cluster) ping(ctx context.Context, patience time.Duration) error {
	if seeds := c.client.SeedBrokers(); len(seeds) > 1 {
		first, _, err := firstAnswer(ctx, patience, len(seeds), func(ctx context.Context, i int) (int, error) {
			_, err := metadata(ctx, seeds[i], []string{})
			return i, err
		})
		if servers := c.opts.Servers; err == nil && first > 0 {
			err = c.client.UpdateSeedBrokers(slices.Concat(servers[first:], servers[:first])...)
		}
		if err != nil {
			return err
		}
	}
	return c.client.Ping(ctx)
}

// isUnreachable reports whether err is a failed dial or a timeout, as opposed to an error from a broker.
func isUnreachable(err error) bool {
	var dial *net.OpError
	return errors.As(err, &dial) && dial.Op == "dial" || errors.Is(err, context.DeadlineExceeded)
}

// clientOptions validates o and converts it to franz-go options.
func (o Options) clientOptions() ([]kgo.Opt, error) {
	if o.Timeout < minTimeout {
		return nil, fmt.Errorf("--timeout %s is too short. Use at least %s", o.Timeout, minTimeout)
	}
	if o.User == "" && o.Password+o.Mechanism != "" {
		return nil, errors.New("a password or a SASL mechanism has no effect without a user. Add --user")
	}
	o.Password = cmp.Or(o.Password, os.Getenv(PasswordVariable))
	o.Mechanism = cmp.Or(o.Mechanism, Mechanisms[0])
	opts := []kgo.Opt{
		kgo.SeedBrokers(o.Servers...),
		kgo.ClientID(o.ClientID),
		kgo.RetryTimeout(o.Timeout),
		kgo.RequestTimeoutOverhead(o.Timeout),
		kgo.MetadataMinAge(metadataEvery),
		kgo.MaxDecompressBatchBytes(maxDecodedBytes),
	}
	dial := (&net.Dialer{Timeout: o.Timeout}).DialContext
	if o.TLS || o.CAFile != "" {
		config, err := tlsConfig(o.CAFile)
		if err != nil {
			return nil, err
		}
		dial = (&tls.Dialer{NetDialer: &net.Dialer{Timeout: o.Timeout}, Config: config}).DialContext
	}
	if o.Only != nil {
		opts = append(opts, kgo.MaxVersions(versions()))
	}
	opts = append(opts, kgo.Dialer(o.gatedDialer(dial)))
	if o.User != "" {
		mechanism, err := mechanism(o)
		if err != nil {
			return nil, err
		}
		opts = append(opts, kgo.SASL(mechanism))
	}
	return opts, nil
}

// Shown returns the rules for which parts of this cluster's records are visible.
func (c *Cluster) Shown() *Shown { return &c.opts.Shown }

// Unreadable returns a channel of errors about invalid responses. The errors wrap ErrUnreadable. The channel
// buffers one error and drops more while it is full. The client library retries many requests silently, so some of
// these errors appear only here.
func (c *Cluster) Unreadable() <-chan error { return c.opts.unreadable }

// EndWith limits how long requests can run after ctx ends: when Options.Timeout has passed, all requests fail. The
// delay leaves time for final requests, such as a commit. The limit is needed because the client library sends
// some requests that ignore their context, and a broker can delay them for a long time.
func (c *Cluster) EndWith(ctx context.Context) { context.AfterFunc(ctx, c.abortSoon) }

// Close closes the connection. Unsent records are lost. A group member gets at most Options.Timeout to leave its
// group.
func (c *Cluster) Close() {
	c.abortSoon()
	c.client.Close()
}

func tlsConfig(file string) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if file == "" {
		return config, nil
	}
	pem, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("--tls-ca: %w", err)
	}
	config.RootCAs = x509.NewCertPool()
	if !config.RootCAs.AppendCertsFromPEM(pem) {
		return nil, fmt.Errorf("--tls-ca: %s holds no certificate in PEM form", file)
	}
	return config, nil
}

func mechanism(o Options) (sasl.Mechanism, error) {
	switch o.Mechanism {
	case "PLAIN":
		return plain.Auth{User: o.User, Pass: o.Password}.AsMechanism(), nil
	case "SCRAM-SHA-256":
		return scram.Auth{User: o.User, Pass: o.Password}.AsSha256Mechanism(), nil
	case "SCRAM-SHA-512":
		return scram.Auth{User: o.User, Pass: o.Password}.AsSha512Mechanism(), nil
	}
	return nil, fmt.Errorf("no SASL mechanism is called %q. Choose from: %s", o.Mechanism, strings.Join(Mechanisms, ", "))
}

// Explain converts an error of the client library to an error with advice for the user.
func (c *Cluster) Explain(err error) error {
	var dial *net.OpError
	servers := strings.Join(c.opts.Servers, ", ")
	switch {
	case err == nil:
		return nil
	case errors.Is(err, context.Canceled), errors.Is(err, ErrUnreadable):
		return err
	case errors.As(err, &dial) && dial.Op == "dial":
		return fmt.Errorf("no broker answers at %s (%w). Start one with `partita serve`, or name another with --bootstrap-server", servers, dial.Err)
	case errors.Is(err, kerr.SaslAuthenticationFailed):
		return fmt.Errorf("the broker refuses user %q: check --user and its password (%w)", c.opts.User, err)
	case errors.Is(err, kerr.IllegalSaslState) || errors.Is(err, kerr.UnsupportedSaslMechanism):
		return fmt.Errorf("the broker does not accept authentication by %s. Omit --user, or choose another --sasl-mechanism (%w)", cmp.Or(c.opts.Mechanism, Mechanisms[0]), err)
	case strings.Contains(err.Error(), "closed the connection immediately"):
		hint := "does it want TLS (--tls) or a user (--user and --password)?"
		if c.opts.TLS || c.opts.CAFile != "" {
			hint = "it may not speak TLS: leave out --tls"
		}
		return fmt.Errorf("%s closed the connection at once: %s", servers, hint)
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%s did not answer within %s. Is it a Kafka port, and does it want TLS or a SASL user? --timeout waits longer", servers, c.opts.Timeout)
	}
	return explainCode(err)
}

// IsAuthorizationError reports whether err says that the user lacks permission.
func IsAuthorizationError(err error) bool {
	return errors.Is(err, kerr.TopicAuthorizationFailed) || errors.Is(err, kerr.GroupAuthorizationFailed) ||
		errors.Is(err, kerr.ClusterAuthorizationFailed) || errors.Is(err, kerr.TransactionalIDAuthorizationFailed)
}

// IsNoResponse reports whether err means that no response arrived. A Kafka error code counts as a response.
func IsNoResponse(err error) bool {
	var code *kerr.Error
	return err != nil && !errors.As(err, &code)
}

// advice maps Kafka error codes to advice for the user.
var advice = map[*kerr.Error]string{
	kerr.UnknownTopicOrPartition:    "the topic does not exist: list the topics with `partita topics list` or kafka-topics --list",
	kerr.TopicAlreadyExists:         "the topic already exists: choose another name, or change it with `partita topics alter`",
	kerr.InvalidTopicException:      "that is no name for a topic: 1 to 249 of a-z, A-Z, 0-9, dot, underscore and hyphen",
	kerr.InvalidPartitions:          "the number of partitions must be at least 1, and cannot decrease",
	kerr.InvalidReplicationFactor:   "the cluster has fewer brokers than that",
	kerr.UnknownMemberID:            "the group has members: stop its consumers first",
	kerr.TopicAuthorizationFailed:   "you may not do that with this topic: an ACL is missing, or you are not who you think (--user)",
	kerr.GroupAuthorizationFailed:   "you may not do that with this group: an ACL is missing, or you are not who you think (--user)",
	kerr.MessageTooLarge:            "the record is larger than the topic's max.message.bytes",
	kerr.NotEnoughReplicas:          "fewer replicas are in sync than min.insync.replicas asks for",
	kerr.ClusterAuthorizationFailed: "you may not do that with this cluster: an ACL is missing, or you are not who you think (--user)",
}

func explainCode(err error) error {
	var code *kerr.Error
	if errors.As(err, &code) {
		if what := advice[code]; what != "" {
			return fmt.Errorf("%s: %s", code.Message, what)
		}
		return fmt.Errorf("%s: %s", code.Message, strings.TrimSuffix(strings.ToLower(code.Description[:1])+code.Description[1:], "."))
	}
	return err
}

// Server returns the address of the first bootstrap server.
func (c *Cluster) Server() string { return c.opts.Servers[0] }
