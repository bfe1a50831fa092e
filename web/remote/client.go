// Package remote is what the command line does with a cluster over the network: any that
// speaks Kafka's protocol. It produces, consumes, looks at a cluster, and carries the
// requests of Kafka's tools (package tools). Its errors say what to do.
package remote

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

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// Options say which cluster, and who asks.
type Options struct {
	Servers   []string // host:port, any brokers of the cluster
	Timeout   time.Duration
	ClientID  string
	User      string // SASL user; empty: no SASL
	Password  string
	Mechanism string // one of Mechanisms; empty: the first
	TLS       bool
	CAFile    string // PEM of who signed the brokers' certificates; empty: the system's

	Later bool     // it may be down now, and come later
	Only  Requests // that may be sent; nil: all
	Shown Shown    // what is seen of records where only some requests may be sent

	unreadable chan error // has the error for a false answer until it is taken; seats share it
}

// Mechanisms are the SASL mechanisms that Options.Mechanism may name.
var Mechanisms = []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}

// timeoutLeast is as soon as an answer can be given up.
const timeoutLeast = 100 * time.Millisecond

// Opt is an option of the client for one command.
type Opt = kgo.Opt

// Cluster is a connection to a cluster.
type Cluster struct {
	client *kgo.Client
	admin  *kadm.Client
	opts   Options

	abortSoon func() // fails all requests after Timeout

	answers atomic.Uint32 // index of a broker that did, when others did not
}

// metadataEvery is how soon one may ask again which topics there are, and who leads them.
const metadataEvery = 250 * time.Millisecond

// laterAfter is how long one waits for a cluster that may come later, at first.
const laterAfter = 3 * time.Second

// Dial connects.
func Dial(ctx context.Context, o Options, more ...Opt) (*Cluster, error) {
	o.unreadable = make(chan error, 1)
	opts, err := o.client()
	if err != nil {
		return nil, err
	}
	life, abort := context.WithCancel(context.Background())
	client, err := kgo.NewClient(append(append(opts, kgo.WithContext(life)), more...)...)
	if err != nil {
		abort()
		return nil, fmt.Errorf("these options do not go together: %w", err)
	}
	c := &Cluster{client: client, admin: kadm.NewClient(client), opts: o, abortSoon: func() { time.AfterFunc(o.Timeout, abort) }}
	c.admin.SetTimeoutMillis(int32(o.Timeout.Milliseconds()))
	patience := o.Timeout
	if o.Later {
		patience = min(patience, laterAfter)
	}
	ping, stop := context.WithTimeout(ctx, patience)
	defer stop()
	if err := c.ping(ping, patience); err != nil && !(o.Later && (down(err) || errors.Is(err, ErrUnreadable))) {
		c.Close()
		return nil, c.Explain(err)
	}
	return c, nil
}

// ping connects to a bootstrap server. The client library tries them one after the other, and a frozen one
// would take all the time. So the server that answers first is moved to the front.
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

// down tells whether nobody answers, and not somebody who refuses.
func down(err error) bool {
	var dial *net.OpError
	return errors.As(err, &dial) && dial.Op == "dial" || errors.Is(err, context.DeadlineExceeded)
}

// client gives the options of a client that reaches the cluster.
func (o Options) client() ([]kgo.Opt, error) {
	if o.Timeout < timeoutLeast {
		return nil, fmt.Errorf("--timeout %s: it is at least %s", o.Timeout, timeoutLeast)
	}
	if o.User == "" && o.Password+o.Mechanism != "" {
		return nil, errors.New("a password or a SASL mechanism has no effect without its user: name it with --user")
	}
	o.Password = cmp.Or(o.Password, os.Getenv(PasswordVariable))
	o.Mechanism = cmp.Or(o.Mechanism, Mechanisms[0])
	opts := []kgo.Opt{
		kgo.SeedBrokers(o.Servers...),
		kgo.ClientID(o.ClientID),
		kgo.RetryTimeout(o.Timeout),
		kgo.RequestTimeoutOverhead(o.Timeout),
		kgo.MetadataMinAge(metadataEvery),
		kgo.MaxDecompressBatchBytes(decodedMost),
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
	opts = append(opts, kgo.Dialer(o.gates(dial)))
	if o.User != "" {
		mechanism, err := mechanism(o)
		if err != nil {
			return nil, err
		}
		opts = append(opts, kgo.SASL(mechanism))
	}
	return opts, nil
}

// Shown says what is seen of this cluster's records.
func (c *Cluster) Shown() *Shown { return &c.opts.Shown }

// Unreadable returns a channel with the errors for false answers, which wrap ErrUnreadable. It holds one error,
// and drops others meanwhile. The client library retries many requests without a word, so only this channel
// knows of all.
func (c *Cluster) Unreadable() <-chan error { return c.opts.unreadable }

// EndWith ties the connection to a command. When ctx has ended, Timeout is left for last requests, such as a commit.
// Then all requests fail: the client library sends some that ignore their context, and a broker can delay those for long.
func (c *Cluster) EndWith(ctx context.Context) { context.AfterFunc(ctx, c.abortSoon) }

// Close ends the connection; records not yet sent are lost. A member of a group has Timeout to leave it.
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
	return nil, fmt.Errorf("no SASL mechanism called %q: there are %s", o.Mechanism, strings.Join(Mechanisms, ", "))
}

// Explain turns an error of the client's into one that says what to do.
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
		return fmt.Errorf("the broker does not know users, or not by %s: leave out --user, or choose another --sasl-mechanism (%w)", cmp.Or(c.opts.Mechanism, Mechanisms[0]), err)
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

// Refused tells whether somebody asked for what he may not see.
func Refused(err error) bool {
	return errors.Is(err, kerr.TopicAuthorizationFailed) || errors.Is(err, kerr.GroupAuthorizationFailed) ||
		errors.Is(err, kerr.ClusterAuthorizationFailed) || errors.Is(err, kerr.TransactionalIDAuthorizationFailed)
}

// Silent tells whether an error means that no answer came: a refusal is one, too.
func Silent(err error) bool {
	var code *kerr.Error
	return err != nil && !errors.As(err, &code)
}

// advice is what to do about Kafka's errors.
var advice = map[*kerr.Error]string{
	kerr.UnknownTopicOrPartition:    "there is no such topic: `partita topics list` shows which there are, and so does kafka-topics --list",
	kerr.TopicAlreadyExists:         "there is such a topic already: choose another name, or change it with `partita topics alter`",
	kerr.InvalidTopicException:      "that is no name for a topic: 1 to 249 of a-z, A-Z, 0-9, dot, underscore and hyphen",
	kerr.InvalidPartitions:          "that many partitions cannot be: at least 1, and never fewer than there are",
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

// withMessage is an error about one thing, with the broker's own words if it said any.
func withMessage(what string, err error, message string) error {
	err = explainCode(err)
	if message != "" && !strings.Contains(err.Error(), message) {
		return fmt.Errorf("%s: %w (%s)", what, err, message)
	}
	return fmt.Errorf("%s: %w", what, err)
}
