package realkafka

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// requestTimeout limits a dial, and the retries of one request.
const requestTimeout = 10 * time.Second

// Connection says how to reach a cluster. Servers alone is enough for a cluster without TLS and SASL.
type Connection struct {
	Servers []string // host:port of any brokers of the cluster

	clientID       string // empty means "partita"
	usesTLS        bool
	caFile         string // PEM file with the certificates to trust; empty means those of the system
	usesSASL       bool
	mechanism      string // empty means PLAIN
	user, password string
}

// address returns the bootstrap servers as one text.
func (c *Connection) address() string { return strings.Join(c.Servers, ",") }

// newClient returns a client that can send only the allowed requests. It does not connect yet.
func (c *Connection) newClient(allowed allowlist, more ...kgo.Opt) (*kgo.Client, error) {
	dial, err := c.dialer()
	if err != nil {
		return nil, err
	}
	options := []kgo.Opt{
		kgo.SeedBrokers(c.Servers...),
		kgo.ClientID(cmp.Or(c.clientID, "partita")),
		kgo.Dialer(allowed.wrap(dial)),
		kgo.RetryTimeout(requestTimeout),
		kgo.RequestTimeoutOverhead(requestTimeout),
		kgo.MetadataMinAge(pollInterval / 2), // kadm caches metadata for this time
		kgo.DisableClientMetrics(),
	}
	if c.usesSASL {
		mechanism, err := c.saslMechanism()
		if err != nil {
			return nil, err
		}
		options = append(options, kgo.SASL(mechanism))
	}
	return kgo.NewClient(append(options, more...)...)
}

type dialer = func(ctx context.Context, network, address string) (net.Conn, error)

func (c *Connection) dialer() (dialer, error) {
	tcp := &net.Dialer{Timeout: requestTimeout}
	if !c.usesTLS {
		return tcp.DialContext, nil
	}
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if c.caFile != "" {
		pem, err := os.ReadFile(c.caFile)
		if err != nil {
			return nil, fmt.Errorf("reading the certificates to trust: %w", err)
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("%s holds no certificate in PEM form", c.caFile)
		}
	}
	return (&tls.Dialer{NetDialer: tcp, Config: config}).DialContext, nil
}

func (c *Connection) saslMechanism() (sasl.Mechanism, error) {
	switch c.mechanism {
	case "", "PLAIN":
		return plain.Auth{User: c.user, Pass: c.password}.AsMechanism(), nil
	case "SCRAM-SHA-256":
		return scram.Auth{User: c.user, Pass: c.password}.AsSha256Mechanism(), nil
	case "SCRAM-SHA-512":
		return scram.Auth{User: c.user, Pass: c.password}.AsSha512Mechanism(), nil
	}
	return nil, fmt.Errorf("sasl.mechanism=%s is not supported. Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512", c.mechanism)
}

// isDialError reports whether no connection to a broker could be opened.
func isDialError(err error) bool {
	failed, ok := errors.AsType[*net.OpError](err)
	return ok && failed.Op == "dial"
}

// explain adds advice for the operator to an error of the client library.
func (c *Connection) explain(err error) error {
	const checkProtocol = "Check security.protocol in the file of --command-config"
	_, closedAtOnce := errors.AsType[*kgo.ErrFirstReadEOF](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case isDialError(err):
		return fmt.Errorf("no broker answers (%w). Start Kafka, or check --bootstrap-server and the brokers' advertised.listeners", err)
	case untrusted:
		return fmt.Errorf("%w. Set ssl.truststore.location to the PEM file of its authority, in the file of --command-config", err)
	case errors.Is(err, kerr.SaslAuthenticationFailed):
		return fmt.Errorf("the broker refuses the user %q. Check the name and the password in the file of --command-config", c.user)
	case errors.Is(err, kerr.IllegalSaslState), errors.Is(err, kerr.UnsupportedSaslMechanism):
		return fmt.Errorf("the broker does not accept sasl.mechanism=%s. %s", cmp.Or(c.mechanism, "PLAIN"), checkProtocol)
	case errors.Is(err, kerr.TopicAuthorizationFailed), errors.Is(err, kerr.GroupAuthorizationFailed):
		return fmt.Errorf("%w Add an ACL for this user", err)
	case closedAtOnce:
		return fmt.Errorf("%s closed the connection at once. It may want TLS or SASL. %s", c.address(), checkProtocol)
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("%s did not answer in time. Is it a Kafka port? %s", c.address(), checkProtocol)
	case c.usesTLS && !isKafkaError(err):
		return fmt.Errorf("%w. The broker may not use TLS. %s", err, checkProtocol)
	}
	return err
}

// isKafkaError reports whether err is an error code in a broker's response.
func isKafkaError(err error) bool {
	_, ok := errors.AsType[*kerr.Error](err)
	return ok
}
