package client

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
)

// TestProperties checks that ReadFile parses properties files the way Kafka's tools do.
func TestProperties(t *testing.T) {
	file := filepath.Join(t.TempDir(), "client.properties")
	for _, c := range []struct {
		text string
		want Options
		err  string
	}{
		{"# who\n\nsecurity.protocol=SASL_SSL\nsasl.mechanism = SCRAM-SHA-512\r\nsasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\\n    username=\"main/ann\" \\\n  password=\"it's = hers\";\nssl.truststore.type=PEM\nssl.truststore.location: /tmp/ca.pem\n",
			Options{User: "main/ann", Password: "it's = hers", Mechanism: "SCRAM-SHA-512", TLS: true, CAFile: "/tmp/ca.pem"}, ""},
		{"bootstrap.servers=a:1,b:2\nsasl.username=main\nsasl.password=a\\\\b", Options{Servers: []string{"a:1", "b:2"}, User: "main", Password: `a\b`}, ""},
		{"security.protocol=TLS", Options{}, "PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"},
		{"ssl.keystore.location=x", Options{}, "sets ssl.keystore.location, which Partita does not support"},
		{"sasl.jaas.config=com.example.Module required;", Options{}, "names no user"},
		{"ssl.truststore.type=JKS", Options{}, "PEM files only"},
	} {
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		var got Options
		err := got.ReadFile(file)
		switch {
		case c.err == "" && (err != nil || !reflect.DeepEqual(got, c.want)):
			t.Errorf("file:\n%s\ngot options %+v and error %v, want the options of the test case and no error", c.text, got, err)
		case c.err != "" && (err == nil || !strings.Contains(err.Error(), c.err)):
			t.Errorf("file:\n%s\ngot error %v, want an error that contains: %s", c.text, err, c.err)
		}
	}
}
