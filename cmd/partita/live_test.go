package main

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/web/monitor/client"
)

// waitForOutput repeats a command until its output contains text, for at most 30 seconds.
func waitForOutput(t *testing.T, server, text string, args ...string) string {
	t.Helper()
	for limit := time.After(30 * time.Second); ; {
		out, err := command(t, server, "", args...)
		if err == nil && strings.Contains(out, text) {
			return out
		}
		select {
		case <-time.After(50 * time.Millisecond):
		case <-limit:
			t.Fatalf("partita %s never printed %q; last error: %v\n%s", strings.Join(args, " "), text, err, out)
		}
	}
}

// TestLiveGroups checks groups with active members, for the classic protocol and for KIP-848. Their descriptions
// must have Kafka's columns, and reset-offsets and delete must fail.
func TestLiveGroups(t *testing.T) {
	t.Parallel()
	s := partitaTarget(t).server
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() {
		p := program{in: strings.NewReader(""), out: &bytes.Buffer{}, errors: &bytes.Buffer{}}
		ended <- p.run(ctx, "consume", "orders", "--group", "classic", "--client-id", "reader", "--bootstrap-server", s)
	}()
	next, err := kgo.NewClient(kgo.SeedBrokers(s), kgo.ConsumerGroup("next"), kgo.ConsumeTopics("orders"), kgo.ServerSideBalancer(), kgo.ClientID("modern"))
	if err != nil {
		t.Fatal(err)
	}
	defer next.CloseAllowingRebalance()
	go next.PollFetches(ctx)

	for group, want := range map[string][2]string{"classic": {"reader", "cooperative-sticky"}, "next": {"modern", "uniform"}} {
		waitForOutput(t, s, "orders:0,1,2", "groups", "describe", group, "--members", "--verbose")
		waitForOutput(t, s, "Stable", "groups", "describe", group, "--state")
		out := mustRun(t, s, "", "groups", "describe", group)
		fields := strings.Fields(row(out, "orders          2"))
		if len(fields) != 9 || fields[0] != group || fields[2] != "2" || fields[4] != "0" || fields[7] != "/127.0.0.1" || fields[8] != want[0] {
			t.Errorf("groups describe %s: unexpected row %q for partition 2 in\n%s", group, fields, out)
		}
		members := mustRun(t, s, "", "groups", "describe", group, "--members", "--verbose")
		if fields := strings.Fields(row(members, want[0])); len(fields) != 9 || fields[4] != "3" || fields[6] != "orders:0,1,2" {
			t.Errorf("groups describe %s --members: want one member with orders:0,1,2, got:\n%s", group, members)
		}
		state := strings.Fields(row(mustRun(t, s, "", "groups", "describe", group, "--state"), s))
		if len(state) != 6 || state[1] != s || state[2] != "(101)" || state[3] != want[1] || state[4] != "Stable" || state[5] != "1" {
			t.Errorf("groups describe %s --state: got %q, want Stable with one member", group, state)
		}
		if _, err := command(t, s, "", "groups", "reset-offsets", group, "--topic", "orders", "--to-latest", "--execute"); err == nil || !strings.Contains(err.Error(), "is inactive, but the current state is Stable") {
			t.Errorf("resetting the offsets of the active group %s: got the error %v, want a refusal", group, err)
		}
		if _, err := command(t, s, "", "groups", "delete", group); err == nil || !strings.Contains(err.Error(), "The group is not empty.") {
			t.Errorf("deleting the active group %s: got the error %v, want \"The group is not empty.\"", group, err)
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("consume: %v", err)
	}
	if out := mustRun(t, s, "", "groups", "list", "--state", "empty,stable"); row(out, "classic") == "" || row(out, "next") == "" {
		t.Errorf("groups list omits the group classic or next:\n%s", out)
	}
}

// TestIdle checks that the --idle timeout of a group member starts only after the member has its partitions.
func TestIdle(t *testing.T) {
	t.Parallel()
	s := partitaTarget(t).server
	mustRun(t, s, "one\ntwo\n", "produce", "orders", "--partition", "0", "--file", "-")
	if out := mustRun(t, s, "", "consume", "orders", "--group", "g", "--from-beginning", "--idle", "2s"); out != "one\ntwo\n" {
		t.Errorf("the first consume read %q, want one and two", out)
	}
	file := filepath.Join(t.TempDir(), "lines")
	if err := os.WriteFile(file, []byte("three\nfour\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	mustRun(t, s, "", "produce", "orders", "--partition", "0", "--file", file)
	if out := mustRun(t, s, "", "consume", "orders", "--group", "g", "--from-beginning", "--idle", "2s"); out != "three\nfour\n" {
		t.Errorf("the second consume read %q, want three and four", out)
	}
}

// TestPasswordVariable checks that the password can come from the environment, where other users cannot see it.
func TestPasswordVariable(t *testing.T) {
	file := filepath.Join(t.TempDir(), "users")
	if err := os.WriteFile(file, []byte("main secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv(client.PasswordVariable, "secret")
	if out := mustRun(t, startKafkaServer(t, "--kafka-users", file), "", "topics", "list", "--user", "main"); out != "orders\n" {
		t.Errorf("topics list as the user main: got %q, want only orders", out)
	}
}

// TestUsers checks that the commands authenticate with SASL, and that each authentication error suggests a fix.
func TestUsers(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "users")
	if err := os.WriteFile(file, []byte("# a room\nmain secret\nmain/ann hers\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := startKafkaServer(t, "--kafka-users", file, "--kafka-super-users", "main")
	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"} {
		if out := mustRun(t, s, "", "topics", "list", "--user", "main", "--password", "secret", "--sasl-mechanism", mechanism); out != "orders\n" {
			t.Errorf("topics list with %s: got %q, want orders", mechanism, out)
		}
	}
	config := filepath.Join(t.TempDir(), "client.properties")
	if err := os.WriteFile(config, []byte("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"main\" password=\"secret\";\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if out := mustRun(t, s, "", "topics", "list", "--command-config", config); out != "orders\n" {
		t.Errorf("topics list with --command-config: got %q, want orders", out)
	}
	open := partitaTarget(t).server
	for _, c := range []struct{ server, line, want string }{
		{s, "topics list", "does it want TLS (--tls) or a user (--user and --password)?"},
		{s, "topics list --user main --password wrong", `the broker refuses user "main": check --user and its password`},
		{s, "topics create mine --user main/ann --password hers", "Topic authorization failed."},
		{s, "topics list --user main --password secret --tls", "it may not speak TLS: leave out --tls"},
		{open, "topics list --user main --password secret", "the broker does not accept authentication by PLAIN. Omit --user"},
	} {
		if _, err := command(t, c.server, "line\n", append(strings.Fields(c.line), "--timeout", "5s")...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("partita %s: got the error %v, want %q", c.line, err, c.want)
		}
	}
}
