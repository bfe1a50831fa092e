//go:build clients

package kafka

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

// run runs a program to its end, with input, and gives what it printed.
func run(t testing.TB, input string, name string, args ...string) string {
	t.Helper()
	if _, err := exec.LookPath(name); err != nil {
		t.Fatalf("%s is missing: make install-clients installs it", name)
	}
	ctx, cancel := context.WithTimeout(t.Context(), testMost)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	var out, errs bytes.Buffer
	cmd.Stdin, cmd.Stdout, cmd.Stderr = strings.NewReader(input), &out, &errs
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s %s: %v\n%s%s", name, strings.Join(args, " "), err, out.String(), errs.String())
	}
	return out.String()
}

// kcat runs kcat against the place.
func (p *place) kcat(input string, args ...string) string {
	p.t.Helper()
	return run(p.t, input, "kcat", append([]string{"-q", "-b", p.Addr()}, args...)...)
}

// TestKcatCodecs: what kcat sends with every codec, kcat reads.
func TestKcatCodecs(t *testing.T) {
	p := start(t)
	p.topic("codecs partitions=1")
	var want []string
	for _, codec := range []string{"none", "gzip", "snappy", "lz4", "zstd"} {
		var lines strings.Builder
		for i := range 100 { // so much alike that compressing is worth it
			fmt.Fprintf(&lines, "k%d:%s-%s-%d\n", i, codec, strings.Repeat("x", 50), i)
			want = append(want, fmt.Sprintf("k%d %s-%s-%d", i, codec, strings.Repeat("x", 50), i))
		}
		p.kcat(lines.String(), "-P", "-t", "codecs", "-K:", "-z", codec)
	}
	got := strings.Split(strings.TrimSpace(p.kcat("", "-C", "-t", "codecs", "-o", "beginning", "-e", "-f", "%k %s\n")), "\n")
	if !slices.Equal(got, want) {
		t.Errorf("%d lines, want %d; first %q, last %q", len(got), len(want), got[0], got[len(got)-1])
	}
}

// TestKcatGroup: kcat consumes as a member of a group, commits, and goes on there.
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
		t.Errorf("the first consumer got %v", got)
	}
	p.kcat("g\n", "-P", "-t", "work")
	if got := consume("1"); !slices.Equal(got, []string{"g"}) {
		t.Errorf("the second consumer got %v, want only what is new", got)
	}
}

// TestKcatCreates: a topic that is written to and not there is made.
func TestKcatCreates(t *testing.T) {
	p := start(t)
	p.kcat("one\n", "-P", "-t", "fresh")
	if n := p.records("fresh"); n != 1 {
		t.Errorf("%d records", n)
	}
	if text := p.kcat("", "-L"); !strings.Contains(text, `topic "fresh" with 1 partitions`) || !strings.Contains(text, "broker 101 at "+p.Addr()) {
		t.Errorf("kcat -L says %s", text)
	}
}

// as are kcat's settings for a user that says its password over protocol.
func as(protocol, mechanism, user, password string) []string {
	return []string{"-X", "security.protocol=" + protocol, "-X", "sasl.mechanisms=" + mechanism, "-X", "sasl.username=" + user, "-X", "sasl.password=" + password}
}

// TestKcatSASL: kcat proves who it is, and comes to the room of its name.
func TestKcatSASL(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"class": "secret"}})
	user := as("SASL_PLAINTEXT", "SCRAM-SHA-256", "class", "secret")
	p.kcat("x\n", append(user, "-P", "-t", "of-class")...)
	if text := p.kcat("", append(user, "-L")...); !strings.Contains(text, "of-class") {
		t.Errorf("kcat -L says %s", text)
	}
	if _, ok := p.rooms.Find("class"); !ok || p.records("of-class") != 0 {
		t.Error("the record came to the main room")
	}
}

// TestKcatTLS: kcat believes the server's certificate, and reads what it wrote.
func TestKcatTLS(t *testing.T) {
	p, cert := encrypted(t)
	file := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert.Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	p.topic("private partitions=1")
	safe := append(as("SASL_SSL", "SCRAM-SHA-256", "main", "secret"), "-X", "ssl.ca.location="+file)
	p.kcat("hello\n", append(safe, "-P", "-t", "private")...)
	if text := p.kcat("", append(safe, "-C", "-t", "private", "-o", "beginning", "-e")...); text != "hello\n" {
		t.Errorf("kcat read %q", text)
	}
}

// TestKcatRefused: kcat understands that no rule allows what it does.
func TestKcatRefused(t *testing.T) {
	p := guarded(t)
	p.topic("ledger partitions=1")
	p.allow(kadm.NewACLs().Topics("ledger").Allow("User:main/ann").AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpWrite))
	args := append(as("SASL_PLAINTEXT", "PLAIN", "main/bob", "b"), "-b", p.Addr(), "-P", "-t", "ledger", "-X", "message.timeout.ms=5000")
	cmd := exec.CommandContext(within(t), "kcat", args...)
	cmd.Stdin = strings.NewReader("x\n")
	if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), "authorization failed") {
		t.Errorf("kcat without a rule: %v, %s", err, out)
	}
}
