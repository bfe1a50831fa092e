package broker

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"math/big"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// TestSASL checks, for each SASL mechanism, that an authenticated user reaches the room named after the user. A
// client with a wrong password or no password is rejected.
func TestSASL(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"class": "secret", "class/ann": "her, own=secret"}})
	good := map[string]sasl.Mechanism{
		"plain":    plain.Auth{User: "class", Pass: "secret"}.AsMechanism(),
		"member":   plain.Auth{User: "class/ann", Pass: "her, own=secret"}.AsMechanism(),
		"scram256": scram.Auth{User: "class", Pass: "secret"}.AsSha256Mechanism(),
		"scram512": scram.Auth{User: "class/ann", Pass: "her, own=secret"}.AsSha512Mechanism(),
	}
	for name, m := range good {
		if err := p.franz(kgo.SASL(m), kgo.DefaultProduceTopic("of-"+name), kgo.AllowAutoTopicCreation()).ProduceSync(within(t), kgo.StringRecord("x")).FirstErr(); err != nil {
			t.Errorf("producing with the login %s failed: %v", name, err)
		}
	}
	h, ok := p.rooms.Find("class")
	if !ok {
		t.Fatal("the login did not create the room class")
	}
	h.Look(func(w *sim.World) {
		for name := range good {
			if _, ok := w.Engine().Topic("of-" + name); !ok {
				t.Errorf("the topic of the login %s is missing in the room class", name)
			}
		}
	})
	p.main().Look(func(w *sim.World) {
		if _, ok := w.Engine().Topic("of-plain"); ok {
			t.Error("the record went to the main room, want the room class")
		}
	})
	for name, m := range map[string]sasl.Mechanism{
		"plain": plain.Auth{User: "class", Pass: "Secret"}.AsMechanism(), "unknown": plain.Auth{User: "other", Pass: "secret"}.AsMechanism(),
		"scram": scram.Auth{User: "class", Pass: "Secret"}.AsSha256Mechanism(), "scram unknown": scram.Auth{User: "other", Pass: "secret"}.AsSha512Mechanism(),
	} {
		if err := p.franz(kgo.SASL(m)).Ping(within(t)); !errors.Is(err, kerr.SaslAuthenticationFailed) {
			t.Errorf("login %s with wrong credentials: got %v, want SASL_AUTHENTICATION_FAILED", name, err)
		}
	}
	r := p.dial()
	r.send(kmsg.NewPtrMetadataRequest())
	if err := r.readResponse(1, kmsg.NewPtrMetadataResponse()); err == nil {
		t.Error("a client without a password was answered")
	}
}

// TestScramCredentials checks that a user created with AlterUserScramCredentials can log in until the user is
// deleted.
func TestScramCredentials(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main": "secret"}})
	admin := kadm.NewClient(p.franz(kgo.SASL(plain.Auth{User: "main", Pass: "secret"}.AsMechanism())))
	made, err := admin.AlterUserSCRAMs(within(t), nil, []kadm.UpsertSCRAM{{User: "main/bob", Mechanism: kadm.ScramSha512, Iterations: 4096, Password: "bob's"}})
	if err != nil || made.Error() != nil {
		t.Fatal(err, made.Error())
	}
	bob := func() error {
		return p.franz(kgo.SASL(scram.Auth{User: "main/bob", Pass: "bob's"}.AsSha512Mechanism())).Ping(within(t))
	}
	if err := bob(); err != nil {
		t.Error(err)
	}
	if all, err := admin.DescribeUserSCRAMs(within(t), "main/bob", "nobody"); err != nil || len(all["main/bob"].CredInfos) != 1 || !errors.Is(all["nobody"].Err, kerr.ResourceNotFound) {
		t.Errorf("describing SCRAM users: got %v, %+v, want one credential for main/bob and RESOURCE_NOT_FOUND for nobody", err, all)
	}
	if gone, err := admin.AlterUserSCRAMs(within(t), []kadm.DeleteSCRAM{{User: "main/bob", Mechanism: kadm.ScramSha512}}, nil); err != nil || gone.Error() != nil {
		t.Error(err, gone)
	}
	if err := bob(); !errors.Is(err, kerr.SaslAuthenticationFailed) {
		t.Errorf("login of a deleted user: got %v, want SASL_AUTHENTICATION_FAILED", err)
	}
}

// TestCredentialsOfOthers checks that a super user cannot see or change credentials in another room. A user
// without Alter permission on the cluster cannot change any credentials.
func TestCredentialsOfOthers(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main": "secret", "main/ann": "hers", "other/bob": "his"}},
		protocol.ConfigEntry{Name: "authorizer.class.name", Value: "StandardAuthorizer"}, protocol.ConfigEntry{Name: "super.users", Value: "User:main"})
	as := func(user, password string) *kadm.Client {
		return kadm.NewClient(p.franz(kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism())))
	}
	for who, admin := range map[string]*kadm.Client{"main": as("main", "secret"), "main/ann": as("main/ann", "hers")} {
		target := map[string]string{"main": "other/bob", "main/ann": "main"}[who]
		made, err := admin.AlterUserSCRAMs(within(t), nil, []kadm.UpsertSCRAM{{User: target, Mechanism: kadm.ScramSha512, Iterations: 4096, Password: "mine"}})
		if !errors.Is(err, kerr.ClusterAuthorizationFailed) {
			t.Errorf("%s changes the password of %s: got %v, %+v, want CLUSTER_AUTHORIZATION_FAILED", who, target, err, made)
		}
		if err := p.franz(kgo.SASL(scram.Auth{User: target, Pass: "mine"}.AsSha512Mechanism())).Ping(within(t)); !errors.Is(err, kerr.SaslAuthenticationFailed) {
			t.Errorf("%s logs in as %s with the rejected password: got %v, want SASL_AUTHENTICATION_FAILED", who, target, err)
		}
	}
	if all, err := as("main", "secret").DescribeUserSCRAMs(within(t)); err != nil || len(all) != 2 {
		t.Errorf("describing SCRAM users as main: got %v, %+v, want only the 2 users of its room", err, all)
	}
}

// startWithTLS starts a TLS server with the user "main", and returns the server and its certificate.
func startWithTLS(t *testing.T) (*testServer, *x509.Certificate) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}}
	raw, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(raw)
	if err != nil {
		t.Fatal(err)
	}
	return startWith(t, 1, Config{TLS: &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{raw}, PrivateKey: key}}},
		Users: map[string]string{"main": "secret"}}), cert
}

// TestTLS checks that a client can produce and consume over TLS, and that a plaintext connection gets no response.
func TestTLS(t *testing.T) {
	p, cert := startWithTLS(t)
	roots := x509.NewCertPool()
	roots.AddCert(cert)
	p.topic("private partitions=1")
	c := p.franz(kgo.DialTLSConfig(&tls.Config{RootCAs: roots}), kgo.SASL(scram.Auth{User: "main", Pass: "secret"}.AsSha512Mechanism()), kgo.DefaultProduceTopic("private"), kgo.ConsumeTopics("private"))
	if err := c.ProduceSync(within(t), kgo.StringRecord(strings.Repeat("x", 10_000))).FirstErr(); err != nil {
		t.Fatal(err)
	}
	if got := pollRecords(t, c, 1); len(got[0].Value) != 10_000 {
		t.Errorf("the consumed record has %d bytes, want 10000", len(got[0].Value))
	}
	r := p.dial() // a plaintext connection
	r.send(kmsg.NewPtrApiVersionsRequest())
	if err := r.readResponse(1, kmsg.NewPtrApiVersionsResponse()); err == nil {
		t.Error("a connection without TLS was answered")
	}
}

// TestOnlyThisMachine checks that a server without passwords refuses to listen on a public address unless
// Config.Open is set.
func TestOnlyThisMachine(t *testing.T) {
	_, rooms := pipes(t)
	for addr, config := range map[string]Config{"0.0.0.0:0": {}, ":0": {}, "[::]:0": {}} {
		config.Addr = addr
		if err := New(rooms, config).Listen(); err == nil || !strings.Contains(err.Error(), "--kafka-users") {
			t.Errorf("listening on %s without passwords: got %v, want an error that mentions --kafka-users", addr, err)
		}
	}
	s := New(rooms, Config{Addr: "0.0.0.0:0", Open: true})
	if err := s.Listen(); err != nil {
		t.Fatal(err)
	}
	s.Close(t.Context())
}

// TestNamesOfUsers checks that ReadUsers rejects names that have a special meaning in ACLs or in super.users.
func TestNamesOfUsers(t *testing.T) {
	for name, want := range map[string]string{"main/ann": "", "admin": "", "ANONYMOUS": "ANONYMOUS", "*": "every user", "main/a;User:main": "semicolon"} {
		_, err := ReadUsers(strings.NewReader("# users\n" + name + " secret\n"))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("ReadUsers with the name %s: got the unexpected result %v", name, err)
		}
	}
}
