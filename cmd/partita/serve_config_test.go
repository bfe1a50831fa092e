package main

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

const kafkaProperties = "testdata/server.properties"

// connect returns a client that knows the server only by an address, as behind the port mapping of a container.
func (s *servedForTest) connect(t *testing.T, addr string, options ...kgo.Opt) *kgo.Client {
	t.Helper()
	dial := func(ctx context.Context, network, to string) (net.Conn, error) {
		if to != addr {
			t.Errorf("the server has advertised %s, want %s", to, addr)
		}
		return new(net.Dialer).DialContext(ctx, network, s.brokers[0])
	}
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(addr), kgo.Dialer(dial), kgo.MetadataMinAge(10e6))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

// useCluster creates a topic and writes a record in a transaction, as the first user. The second user reads the
// record in a group, commits, and deletes the topic.
func (s *servedForTest) useCluster(t *testing.T, addr string, first, second []kgo.Opt) {
	t.Helper()
	must := func(what string, err error) {
		if t.Helper(); err != nil {
			t.Fatalf("%s: %v", what, err)
		}
	}
	writer := s.connect(t, addr, append(first, kgo.TransactionalID("shop"))...)
	_, err := kadm.NewClient(writer).CreateTopic(t.Context(), 1, 1, nil, "orders")
	must("create a topic", err)
	must("begin", writer.BeginTransaction())
	must("write", writer.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: []byte("pizza")}).FirstErr())
	must("commit the transaction", writer.EndTransaction(t.Context(), kgo.TryCommit))
	// A class would keep a consumer with this assignor out of the group billing.
	reader := s.connect(t, addr, append(second, kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.Balancers(kgo.RoundRobinBalancer()))...)
	topics, err := kadm.NewClient(reader).ListTopics(t.Context())
	if must("list topics", err); !topics.Has("orders") {
		t.Fatal("the second user does not see the topic of the first user")
	}
	fetches := reader.PollFetches(t.Context())
	must("read", fetches.Err())
	must("commit", reader.CommitRecords(t.Context(), fetches.Records()...))
	_, err = s.run("expect committed billing orders-0 1")
	must("see the commit over HTTP", err)
	_, err = kadm.NewClient(reader).DeleteTopic(t.Context(), "orders")
	must("delete the topic", err)
}

func TestOpenTestClusterAllowsEverything(t *testing.T) {
	s := serveForTest(t, "--kafka", "127.0.0.1:0", "--kafka-open", "--kafka-advertised", "kafka.test:9092")
	s.useCluster(t, "kafka.test:9092", nil, nil)
}

func TestUsersShareTheTestCluster(t *testing.T) {
	s := serveForTest(t, "--kafka-users", writeFile(t, "alice secret\nbob_2 other\n"), "--config", "advertised.listeners=SASL_PLAINTEXT://kafka.test:9092")
	alice, bob := plain.Auth{User: "alice", Pass: "secret"}.AsMechanism(), scram.Auth{User: "bob_2", Pass: "other"}.AsSha256Mechanism()
	s.useCluster(t, "kafka.test:9092", []kgo.Opt{kgo.SASL(alice)}, []kgo.Opt{kgo.SASL(bob)})
}

// TestAccessSettingsHaveEffect checks that --config overrides the access settings that follow from the flags, and
// that a test cluster then has no hidden ACLs.
func TestAccessSettingsHaveEffect(t *testing.T) {
	s := serveForTest(t, "--kafka-users", writeFile(t, "admin secret\nbob secret\n"),
		"--config", "super.users=User:admin", "--config", "allow.everyone.if.no.acl.found=false")
	as := func(user string) *kgo.Client {
		return s.connect(t, s.brokers[0], kgo.SASL(plain.Auth{User: user, Pass: "secret"}.AsMechanism()), kgo.DisableIdempotentWrite())
	}
	if _, err := kadm.NewClient(as("admin")).CreateTopic(t.Context(), 1, 1, nil, "orders"); err != nil {
		t.Fatalf("the super user cannot create a topic: %v", err)
	}
	if err := as("bob").ProduceSync(t.Context(), &kgo.Record{Topic: "orders"}).FirstErr(); !errors.Is(err, kerr.TopicAuthorizationFailed) {
		t.Errorf("a user without ACLs writes: got %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}
}

// TestKafkasPropertiesStartAServer checks that clients can use a server with Kafka's own file, and that one warning
// names the unused settings. The test moves the port, because another program can have port 9092.
func TestKafkasPropertiesStartAServer(t *testing.T) {
	s := serveForTest(t, "--config", kafkaProperties, "--config", "listeners=PLAINTEXT://:0,CONTROLLER://:9093")
	s.useCluster(t, "localhost:9092", nil, nil)
	s.stop()
	const want = "controller.listener.names, controller.quorum.bootstrap.servers, inter.broker.listener.name, log.dirs, node.id, num.io.threads, " +
		"num.network.threads, num.recovery.threads.per.data.dir, process.roles, socket.receive.buffer.bytes, socket.request.max.bytes, socket.send.buffer.bytes\""
	if log := s.log.String(); strings.Count(log, "WARN") != 1 || !strings.Contains(log, want) {
		t.Errorf("got the log\n%s\nwant one warning with %s", log, want)
	}
}

// TestListeners checks which addresses follow from Kafka's file and the flags, and which settings the warning names.
func TestListeners(t *testing.T) {
	for _, c := range []struct{ flags, addr, advertised, warned string }{
		{"", "127.0.0.1:9092", "localhost:9092", "only this machine can connect"},
		{"--kafka-open", ":9092", "localhost:9092", ""},
		{"--kafka 0.0.0.0:9092 --kafka-open", "0.0.0.0:9092", "localhost:9092", " listeners,"},
		{"--kafka 127.0.0.1:0", "127.0.0.1:0", "", "advertised.listeners,"},
		{"--kafka-advertised kafka:1", "127.0.0.1:9092", "kafka:1", "advertised.listeners,"},
		{"--kafka=", "", "", "listener.security.protocol.map, listeners,"},
		{"--config compression.type=lz4", "127.0.0.1:9092", "localhost:9092", "compression.type"},
		{"--config super.users=User:admin", "127.0.0.1:9092", "localhost:9092", "super.users"},
	} {
		var clients kafkaFlags
		var log strings.Builder
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		rooms := roomFlags{}
		clients.register(flags)
		rooms.register(flags)
		err := errors.Join(flags.Parse(strings.Fields("--config "+kafkaProperties+" "+c.flags)), clients.check(flags))
		_, wrong := rooms.settings(&clients, false, slog.New(slog.NewTextHandler(&log, nil)))
		if err = errors.Join(err, wrong); err != nil || clients.addr != c.addr || !slices.Equal(clients.advertised, strings.Fields(c.advertised)) || !strings.Contains(log.String(), c.warned) {
			t.Errorf("%+v: got the address %q, the advertised address %q, the error %v and the log\n%s", c, clients.addr, clients.advertised, err, &log)
		}
	}
}

func TestSettingsAreRefusedTogether(t *testing.T) {
	file := writeFile(t, `remote.log.storage.system.enable=true
num.partitions=-3
delete.topic.enable=false
num.io.threads=8
listeners=INSIDE://:29092,PLAINTEXT://:9092
listener.security.protocol.map=INSIDE:PLAINTEXT
advertised.listeners=SSL://kafka:9092,kafka
`)
	_, err := output(t, "serve", "--test", "--config", file)
	for _, want := range []string{"remote.log.storage.system.enable", "num.partitions", "delete.topic.enable", "second listener", "--kafka-tls-cert", "kafka is not NAME://"} {
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "num.io.threads") {
			t.Errorf("got the error %v, want %q in it, and no thread count", err, want)
		}
	}
}

// TestSettingsOverrideEachOther checks that a later value wins, and that milliseconds win over hours in any order.
func TestSettingsOverrideEachOther(t *testing.T) {
	s := serveForTest(t, "--config", "log.retention.ms=5000", "--config", kafkaProperties, "--config", "num.partitions=4", "--kafka", "127.0.0.1:0")
	createTopic(t, s.brokers[0], "orders", -1)
	if got, err := s.run("expect topic orders partitions=4\nkafka-configs --describe --all --topic orders"); err != nil || !strings.Contains(got, " retention.ms=5000 ") {
		t.Errorf("got the error %v and the settings %s, want 4 partitions and retention.ms=5000", err, got)
	}
}

// TestRoomOpensWithoutGroups checks that a server starts although no group can, and that it names the setting.
func TestRoomOpensWithoutGroups(t *testing.T) {
	s := serveForTest(t, "--test=false", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0", "--config", "offsets.topic.replication.factor=3")
	if got, err := s.run("why broker 101"); err != nil || !strings.Contains(got, "offsets.topic.replication.factor is 3") {
		t.Errorf("got %q and the error %v, want an answer that names the setting", got, err)
	}
}

// TestBannerHasNoKey checks what a server for a network prints for people.
func TestBannerHasNoKey(t *testing.T) {
	s := serveForTest(t, "--test=false", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0", "--allowed-hosts", "class.example")
	if secrets := regexp.MustCompile(`[A-Z2-7]{26}`).FindAllString(s.banner, -1); len(secrets) != 1 || !strings.Contains(s.banner, "#"+secrets[0]) || !strings.Contains(s.banner, "plain HTTP") {
		t.Errorf("want the link as the only secret, and a warning about plain HTTP:\n%s", s.banner)
	}
}
