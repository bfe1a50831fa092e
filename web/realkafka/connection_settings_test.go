package realkafka

import (
	"reflect"
	"strings"
	"testing"
)

func TestConfigure(t *testing.T) {
	t.Setenv(PasswordVariable, "from the variable")
	for _, test := range []struct {
		settings, ignored, err string
		want                   Connection
	}{
		{settings: `security.protocol=SASL_SSL|sasl.mechanism=SCRAM-SHA-512|ssl.truststore.type=PEM|ssl.truststore.location=ca.pem|` +
			`sasl.jaas.config=ScramLoginModule required username="ann" password="it's = hers";`,
			want: Connection{usesTLS: true, caFile: "ca.pem", usesSASL: true, mechanism: "SCRAM-SHA-512", user: "ann", password: "it's = hers"}},
		{settings: "security.protocol=sasl_plaintext|sasl.username=ann|client.dns.lookup=use_all_dns_ips|acks=all|ssl.endpoint.identification.algorithm=https",
			ignored: "acks client.dns.lookup", want: Connection{usesSASL: true, user: "ann", password: "from the variable"}},
		{settings: "security.protocol=TLS", err: "use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL"},
		{settings: "ssl.keystore.location=x", err: "ssl.keystore.location: Partita does not support"},
		{settings: "ssl.truststore.type=JKS", err: "PEM files only"},
		{settings: "security.protocol=SASL_SSL|sasl.jaas.config=Module required;", err: "SASL needs a user"},
		{settings: "sasl.username=ann", err: "no effect without SASL"},
		{settings: "ssl.ca.location=ca.pem", err: "no effect without TLS"},
	} {
		settings := map[string]string{}
		for setting := range strings.SplitSeq(test.settings, "|") {
			name, value, _ := strings.Cut(setting, "=")
			settings[name] = value
		}
		var got Connection
		ignored, err := got.Configure(settings)
		switch {
		case test.err != "" && (err == nil || !strings.Contains(err.Error(), test.err)):
			t.Errorf("%s: got the error %v, want: %s", test.settings, err, test.err)
		case test.err == "" && (err != nil || !reflect.DeepEqual(got, test.want) || strings.Join(ignored, " ") != test.ignored):
			t.Errorf("%s: got %+v, the ignored settings %v and the error %v", test.settings, got, ignored, err)
		}
	}
}
