package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestServeOthers starts a server that other machines can reach. It checks that the given presenter key works,
// that the JSON log has the presenter link but not the key, and that --config reaches the brokers.
func TestServeOthers(t *testing.T) {
	const key = "a key that is long enough"
	file := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(file, []byte(key+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	var out, log bytes.Buffer
	url, ended := make(chan string, 1), make(chan error, 1)
	p := program{out: &out, errors: &log, ready: func(u string) { url <- u }}
	go func() {
		ended <- p.run(ctx, "serve", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0", "--allowed-hosts", "kafka.school.example,other.example", "--presenter-key-file", file,
			"--log-format", "json", "--config", "num.partitions=4", "--config", "message.max.bytes=2000")
	}()
	var at string
	select {
	case err := <-ended:
		t.Fatal(err)
	case at = <-url:
	}
	q, err := http.NewRequest("POST", at+"/api/rooms/main/script", strings.NewReader(`{"lines": ["kafka-topics --create --topic more", "expect topic more partitions=4"]}`))
	if err != nil {
		t.Fatal(err)
	}
	q.Host = "other.example"
	q.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + key}}
	r, err := http.DefaultClient.Do(q)
	if err != nil {
		t.Fatal(err)
	}
	text, _ := io.ReadAll(r.Body)
	r.Body.Close()
	if r.StatusCode != 200 || !strings.Contains(string(text), `"failed":0`) {
		t.Errorf("script request with the presenter key: got status %d and %s, want 200 and no failed line", r.StatusCode, text)
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	if want := `"link":"` + at + "/present#"; !strings.Contains(log.String(), want) || out.Len() > 0 {
		t.Errorf("got stdout %q, want empty stdout and %q in the log", out.String(), want)
	}
	lines := strings.Split(strings.TrimSpace(log.String()), "\n")
	for _, line := range lines {
		if !json.Valid([]byte(line)) || strings.Contains(line, "long") {
			t.Errorf("this log line is not JSON or contains the presenter key: %s", line)
		}
	}
}

// TestServeFailsInJSON checks that with --log-format json a startup error is written to the log as JSON.
func TestServeFailsInJSON(t *testing.T) {
	var out, log bytes.Buffer
	p := program{out: &out, errors: &log}
	err := p.run(t.Context(), "serve", "--addr", "nowhere", "--kafka=", "--log-format", "json")
	if _, told := errors.AsType[logged](err); !told || !json.Valid(log.Bytes()) || !strings.Contains(log.String(), `"level":"ERROR"`) || out.Len() > 0 {
		t.Errorf("got error %v, stdout %q and log %q, want only a JSON error in the log", err, out.String(), log.String())
	}
}

func TestServeWrong(t *testing.T) {
	wrong := filepath.Join(t.TempDir(), "wrong.txt")
	if err := os.WriteFile(wrong, []byte("# a class\n\ntopic create orders partitions=12\ntopic crate more\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]string{
		"--room-script " + wrong:                                  wrong + ":4: topic crate is not a command",
		"--room demo=" + wrong:                                    wrong + ":4: topic crate is not a command",
		"--room demo":                                             "demo=demo.txt",
		"--room a/b=" + wrong:                                     "a room's code has",
		"--room demo=/nothing.txt":                                "/nothing.txt",
		"--log-format xml":                                        "text or json",
		"--config num.partitions":                                 "name=value",
		"--config num.partition=3":                                "num.partition",
		"--config num.partitions=-3":                              "num.partitions",
		"--public-url kafka.example":                              "https://kafka.school.example/lab/",
		"--trusted-proxies proxy.example":                         "10.0.0.7",
		"--embed-from school.example":                             "https://school.example",
		"--allowed-hosts a.example --presenter-key-file /nothing": "--presenter-key-file",
	} {
		if _, err := output(t, append([]string{"serve", "--addr", "127.0.0.1:0", "--kafka="}, strings.Fields(line)...)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("serve %s: got the error %v, want %s", line, err, want)
		}
	}
	help, err := output(t, "serve", "--help")
	if err != nil || strings.Index(help, "\nPages:\n") < strings.Index(help, "Usage:") || strings.Index(help, "\nLimits ") < strings.Index(help, "\nKafka clients:\n") || !strings.Contains(help, "--max-rooms") {
		t.Errorf("serve --help failed (%v), or lists its sections in the wrong order:\n%s", err, help)
	}
	if text, err := output(t, "--version"); err != nil || text != versionLine() {
		t.Errorf("--version: got %q and error %v, want the version line", text, err)
	}
	t.Setenv(keyVariable, "short")
	if _, err := output(t, "serve", "--addr", "127.0.0.1:0", "--kafka=", "--allowed-hosts", "a.example"); err == nil || !strings.Contains(err.Error(), "16 characters") {
		t.Errorf("short presenter key: got the error %v, want a demand for 16 characters", err)
	}
}

// TestKafkaRoles checks how the ACL default depends on the configured users and on whether other machines can
// connect.
func TestKafkaRoles(t *testing.T) {
	for _, c := range []struct {
		name  string
		flags kafkaFlags
		rules string // expected allow.everyone.if.no.acl.found; empty if ACLs are off
	}{
		{"only this machine", kafkaFlags{addr: "127.0.0.1:9092"}, ""},
		{"only this machine, through a forwarder of its own", kafkaFlags{addr: "127.0.0.1:9092", advertised: []string{"localhost:19092"}}, ""},
		{"others, through a forwarder", kafkaFlags{addr: "127.0.0.1:9092", advertised: []string{"kafka.school.example:9092"}}, "false"},
		{"everybody", kafkaFlags{addr: "0.0.0.0:9092", open: true}, "false"},
		{"users of this machine", kafkaFlags{addr: "localhost:9092", users: "users"}, "true"},
		{"users of this machine, some of them super", kafkaFlags{addr: "localhost:9092", users: "users", super: []string{"main"}}, "false"},
		{"users from elsewhere", kafkaFlags{addr: "0.0.0.0:9092", users: "users"}, "false"},
	} {
		if got := c.flags.accessSettings(false)["allow.everyone.if.no.acl.found"]; got != c.rules {
			t.Errorf("%s: allow.everyone.if.no.acl.found is %q, want %q", c.name, got, c.rules)
		}
	}
}
