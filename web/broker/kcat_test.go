//go:build clients

package broker

import (
	"bytes"
	"context"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
)

// run runs a program with the given standard input, waits for it, and returns its standard output.
func run(t testing.TB, input string, name string, args ...string) string {
	t.Helper()
	if _, err := exec.LookPath(name); err != nil {
		t.Fatalf("%s is not installed; run make install-clients", name)
	}
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	var out, errs bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &out, &errs
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s %s: %v\n%s%s", name, strings.Join(args, " "), err, out.String(), errs.String())
	}
	return out.String()
}

// kcat runs kcat against the test server and returns its output.
func (p *testServer) kcat(input string, args ...string) string {
	p.t.Helper()
	return run(p.t, input, "kcat", append([]string{"-q", "-b", p.Addr()}, args...)...)
}

// TestKcatCodecs checks that kcat reads back the records that it produced with every codec.
func TestKcatCodecs(t *testing.T) {
	p := start(t)
	p.topic("codecs partitions=1")
	var want []string
	for _, codec := range []string{"none", "gzip", "snappy", "lz4", "zstd"} {
		var lines strings.Builder
		for i := range 100 { // repetitive values, so that kcat really compresses the batch
			fmt.Fprintf(&lines, "k%d:%s-%s-%d\n", i, codec, strings.Repeat("x", 50), i)
			want = append(want, fmt.Sprintf("k%d %s-%s-%d", i, codec, strings.Repeat("x", 50), i))
		}
		p.kcat(lines.String(), "-P", "-t", "codecs", "-K:", "-z", codec)
	}
	got := strings.Split(strings.TrimSpace(p.kcat("", "-C", "-t", "codecs", "-o", "beginning", "-e", "-f", "%k %s\n")), "\n")
	if !slices.Equal(got, want) {
		t.Errorf("kcat read other records than it wrote: got %d lines, want %d; first %q, last %q", len(got), len(want), got[0], got[len(got)-1])
	}
}

// TestKcatGroup checks that kcat consumes in a group and commits, and that the next member resumes at the
// committed offsets.
func TestKcatGroup(t *testing.T) {
	p := start(t)
	p.topic("work partitions=3")
	p.kcat("a\nb\nc\nd\ne\nf\n", "-P", "-t", "work")
	consume := func(count string) []string {
		lines := strings.Fields(p.kcat("", "-G", "workers", "-X", "auto.offset.reset=earliest", "-c", count, "-f", "%s\n", "work"))
		slices.Sort(lines)
		return lines
	}
	if got := consume("6"); !slices.Equal(got, []string{"a", "b", "c", "d", "e", "f"}) {
		t.Errorf("the first consumer got %v, want a to f", got)
	}
	p.kcat("g\n", "-P", "-t", "work")
	if got := consume("1"); !slices.Equal(got, []string{"g"}) {
		t.Errorf("the second consumer got %v, want only the new record g", got)
	}
}

// TestKcatCreates checks that producing to a missing topic creates the topic.
func TestKcatCreates(t *testing.T) {
	p := start(t)
	p.kcat("one\n", "-P", "-t", "fresh")
	if n := p.records("fresh"); n != 1 {
		t.Errorf("the new topic has %d records, want 1", n)
	}
	if text := p.kcat("", "-L"); !strings.Contains(text, `topic "fresh" with 1 partitions`) || !strings.Contains(text, "broker 101 at "+p.Addr()) {
		t.Errorf("kcat -L does not list the new topic and broker 101: %s", text)
	}
}

// kcatLogin returns the kcat arguments for a SASL login with the given security protocol and mechanism.
func kcatLogin(protocol, mechanism, user, password string) []string {
	return []string{"-X", "security.protocol=" + protocol, "-X", "sasl.mechanisms=" + mechanism, "-X", "sasl.username=" + user, "-X", "sasl.password=" + password}
}

// TestKcatSASL checks that kcat can authenticate, and that it reaches the room named after its user.
func TestKcatSASL(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"class": "secret"}})
	user := kcatLogin("SASL_PLAINTEXT", "SCRAM-SHA-256", "class", "secret")
	p.kcat("x\n", append(user, "-P", "-t", "of-class")...)
	if text := p.kcat("", append(user, "-L")...); !strings.Contains(text, "of-class") {
		t.Errorf("kcat -L does not list the topic of-class: %s", text)
	}
	if _, ok := p.rooms.Find("class"); !ok || p.records("of-class") != 0 {
		t.Error("the record went to the main room, want the room class")
	}
}

// TestKcatTLS checks that kcat accepts the server's certificate, and can produce and consume over TLS.
func TestKcatTLS(t *testing.T) {
	p, cert := startWithTLS(t)
	file := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	p.topic("private partitions=1")
	safe := append(kcatLogin("SASL_SSL", "SCRAM-SHA-256", "main", "secret"), "-X", "ssl.ca.location="+file)
	p.kcat("hello\n", append(safe, "-P", "-t", "private")...)
	if text := p.kcat("", append(safe, "-C", "-t", "private", "-o", "beginning", "-e")...); text != "hello\n" {
		t.Errorf("kcat read %q, want hello", text)
	}
}

// TestKcatRefused checks that kcat reports an authorization failure when no ACL allows it to produce.
func TestKcatRefused(t *testing.T) {
	p := startWithACLs(t)
	p.topic("ledger partitions=1")
	p.createACL(kadm.NewACLs().Topics("ledger").Allow("User:main/ann").AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpWrite))
	args := append(kcatLogin("SASL_PLAINTEXT", "PLAIN", "main/bob", "b"), "-b", p.Addr(), "-P", "-t", "ledger", "-X", "message.timeout.ms=30000")
	cmd := exec.CommandContext(within(t), "kcat", args...)
	cmd.Stdin = strings.NewReader("x\n")
	if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "authorization failed") {
		t.Errorf("producing without an ACL: got %v and the output %s, want an authorization failure", err, out)
	}
}
