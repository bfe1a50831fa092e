//go:build clients

package broker

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// clients maps the name of each non-Go client library to the program in testdata that uses it. Every program
// supports the commands "codecs" and "group".
var clients = map[string][]string{
	"librdkafka":   {"/usr/bin/python3", "testdata/confluent.py"},
	"librdkafka-2": {"/usr/bin/python3", "testdata/confluent.py"}, // a newer librdkafka than Debian's package
	"kafka-python": {"/usr/bin/python3", "testdata/kafkapython.py"},
	"kafkajs":      {"node", "testdata/kafkajs.mjs"},
}

// program returns the command line that runs a client program against the test server.
func (p *testServer) program(client, topic, verb string) []string {
	ui, err := filepath.Abs("../ui") // the folder that contains node_modules
	if err != nil {
		p.t.Fatal(err)
	}
	env := []string{"env", "PARTITA_UI=" + ui, "PARTITA_CLIENT=" + client}
	if client == newest {
		env = append(env, "PYTHONPATH="+newestDir(p.t))
	}
	return append(env, append(clients[client], p.Addr(), topic, verb)...)
}

// newest is the name of the librdkafka client that "make install-clients" installs from PyPI.
const newest = "librdkafka-2"

// newestDir returns the directory in which the newest librdkafka client is installed.
func newestDir(t testing.TB) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	found, _ := filepath.Glob(filepath.Join(cache, "partita", "confluent-kafka-2.*"))
	if len(found) == 0 {
		t.Fatal("the newest librdkafka is not installed; run make install-clients")
	}
	return found[len(found)-1]
}

// client runs a client program and checks that its output ends with "done".
func (p *testServer) client(client, topic, verb string) {
	p.t.Helper()
	args := p.program(client, topic, verb)
	if out := run(p.t, "", args[0], args[1:]...); !strings.HasSuffix(out, "done\n") {
		p.t.Errorf("%s printed %q, want the last line to be done", client, out)
	}
}

// TestCodecsOfOthers checks that each non-Go client reads back the records that it produced with every codec it
// supports.
func TestCodecsOfOthers(t *testing.T) {
	p := start(t)
	for name := range clients {
		t.Run(name, func(t *testing.T) {
			p := &testServer{t, p.rooms, p.Server, p.log}
			p.topic(name + " partitions=1")
			p.client(name, name, "codecs")
		})
	}
}

// TestLibrdkafkaTransactions checks that records from librdkafka's committed transactions are read, and records
// from aborted ones are not.
func TestLibrdkafkaTransactions(t *testing.T) {
	p := start(t)
	p.topic("txn partitions=1")
	p.client("librdkafka", "txn", "txn")
}

// TestLibrdkafkaAdmin checks that librdkafka's admin client can create, describe, alter and delete resources.
func TestLibrdkafkaAdmin(t *testing.T) {
	p := start(t)
	p.client(newest, "administered", "admin")
}

// TestLibrdkafkaFenced checks that a producer gets a fatal fencing error when another producer takes its
// transactional id, and that its transaction is aborted.
func TestLibrdkafkaFenced(t *testing.T) {
	p := start(t)
	for _, name := range []string{"librdkafka", newest} {
		p.topic(name + " partitions=1")
		p.client(name, name, "fenced")
	}
}
