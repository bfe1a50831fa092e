package main

import (
	"crypto/x509"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
)

// TestServeOnARealCluster checks that one flag is enough for the demo: "Live room" leads to a room that names the
// cluster. The server opens no Kafka port of its own.
func TestServeOnARealCluster(t *testing.T) {
	t.Parallel()
	cluster := startKafkaServer(t, "--test")
	ready := startServer(t, "--bootstrap-server", cluster)
	url, ok := strings.CutPrefix(ready, "bootstrap.servers= url=")
	if !ok {
		t.Fatalf("got the ready line %q, want no Kafka port", ready)
	}
	get := func(path string) string {
		response, err := http.Get(url + path)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		page, _ := io.ReadAll(response.Body)
		return string(page)
	}
	link := regexp.MustCompile(`href="([^"#]*)[^>]*>Live room<`).FindStringSubmatch(get("/"))
	if link == nil {
		t.Fatal("the start page has no link to the live room")
	}
	if page := get(link[1]); !strings.Contains(page, `cluster="`+cluster) || !strings.Contains(page, "partita-demo") {
		t.Errorf("%s does not name the cluster %s and the topic", link[1], cluster)
	}
}

// TestClusterWithTLSAndSASL checks each way to log in, and that each mistake gets advice.
func TestClusterWithTLSAndSASL(t *testing.T) {
	t.Parallel()
	cert, key := writeCertificate(t)
	users := writeFile(t, "ann secret\n")
	secure := startKafkaServer(t, "--test", "--kafka-users", users, "--kafka-tls-cert", cert, "--kafka-tls-key", key)
	open := startKafkaServer(t, "--test")
	tls := "ssl.truststore.location=" + cert + "\nsecurity.protocol=SSL\n"
	login := tls + "security.protocol=SASL_SSL\nsasl.username=ann\nsasl.password=secret\nclient.dns.lookup=use_all_dns_ips\n"
	for _, test := range []struct{ server, settings, want string }{
		{secure, login, ""},
		{secure, login + "sasl.mechanism=SCRAM-SHA-256", ""},
		{secure, login + "sasl.mechanism=SCRAM-SHA-512", ""},
		{secure, login + "sasl.mechanism=GSSAPI", "Use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512"},
		{secure, login + "sasl.password=wrong", `the broker refuses the user "ann"`},
		{secure, login + "ssl.truststore.location=", "Set ssl.truststore.location"},
		{secure, tls, "Check security.protocol"},
		{secure, "", "Check security.protocol"},
		{open, tls, "Check security.protocol"},
		{open, "security.protocol=SASL_PLAINTEXT\nsasl.username=ann\nsasl.password=secret", "the broker does not accept sasl.mechanism=PLAIN"},
	} {
		_, err := output(t, "import", "--watch", "0", "--bootstrap-server", test.server, "--command-config", writeFile(t, test.settings))
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("with the settings\n%s\ngot the error %v, want %q", test.settings, err, test.want)
		}
	}
	startServer(t, "--bootstrap-server", secure, "--command-config", writeFile(t, login))
}

// writeCertificate returns the PEM files of a certificate for 127.0.0.1 and of its key.
func writeCertificate(t *testing.T) (cert, key string) {
	server := httptest.NewTLSServer(nil)
	server.Close()
	pair := server.TLS.Certificates[0]
	der, err := x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	return writeFile(t, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: pair.Certificate[0]}))),
		writeFile(t, string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der})))
}
