package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// TestHealth checks the output and the exit code of "partita health" for each verdict.
func TestHealth(t *testing.T) {
	t.Parallel()
	begin := func(script string) string {
		file := filepath.Join(t.TempDir(), "room.txt")
		if err := os.WriteFile(file, []byte(script), 0o600); err != nil {
			t.Fatal(err)
		}
		return startKafkaServer(t, "--brokers", "3", "--room-script", file)
	}
	ahead := begin("topic create trips\n")
	commitBeyondTheEnd(t, ahead, "old", "trips")
	down := begin("topic create trips replicas=103\nbroker stop 103\n")
	for _, one := range []struct {
		name, server, flags string
		code                int
		says                string
	}{
		{"a broker is down", down, "", 1, "Broker 103 is down. Nobody can write to or read trips-0: "},
		{"a commit is beyond the end", ahead, "", 1, "old has committed offset 50 of trips-0"},
		{"that group is left out", ahead, "--ignore-group o*", 0, "Nothing is wrong.\n"},
		{"no broker answers", "127.0.0.1:1", "--timeout 1s", 2, "cannot tell: no broker answers"},
		{"a flag is unknown", ahead, "--ignore", 2, "cannot tell: "},
	} {
		out, err := command(t, one.server, "", append([]string{"health"}, strings.Fields(one.flags)...)...)
		if _, printed := errors.AsType[logged](err); err != nil && !printed {
			out += err.Error()
		}
		if exitCode(err) != one.code || !strings.Contains(out, one.says) {
			t.Errorf("%s: got exit code %d and %q, want %d and %q", one.name, exitCode(err), out, one.code, one.says)
		}
	}
}

// commitBeyondTheEnd commits offset 50 in partition 0 of an empty topic.
func commitBeyondTheEnd(t *testing.T, server, group, topic string) {
	client, err := kgo.NewClient(kgo.SeedBrokers(server))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	var offsets kadm.Offsets
	offsets.AddOffset(topic, 0, 50, -1)
	if err := kadm.NewClient(client).CommitAllOffsets(t.Context(), group, offsets); err != nil {
		t.Fatal(err)
	}
}

func TestJSON(t *testing.T) { forEachTarget(t, testJSON) }

func testJSON(t *testing.T, c target) {
	s := c.server
	mustRun(t, s, "a\nb\nc\n", "produce", "orders", "--partition", "1")
	mustRun(t, s, "", "consume", "orders", "--group", "g", "--from-beginning", "--max-messages", "2")
	mustRun(t, s, "", "topics", "alter", "orders", "--config", "retention.ms=60000")
	for line, want := range map[string]string{
		"topics list":     `{"name":"orders","internal":false,"partitionCount":3,"replicationFactor":1}`,
		"topics describe": `{"name":"orders","configs":{"retention.ms":"60000"},"partitions":[{"partition":0,"leader":BROKER,"replicas":[BROKER],"isr":[BROKER]}]}`,
		"groups list":     `{"name":"g","state":"Empty"}`,
		"groups describe": `{"name":"g","state":"Empty","coordinator":BROKER,"lag":1,"members":[],"partitions":[{"topic":"orders","partition":1,"committedOffset":2,"endOffset":3,"lag":1,"owner":null}]}`,
	} {
		out := mustRun(t, s, "", append(strings.Fields(line), "--format", "json")...)
		var got []any
		for text := range strings.Lines(out) {
			var one any
			if err := json.Unmarshal([]byte(text), &one); err != nil {
				t.Errorf("%s printed invalid JSON: %v: %s", line, err, text)
			}
			got = append(got, one)
		}
		var wanted any
		if err := json.Unmarshal([]byte("["+strings.ReplaceAll(want, "BROKER", c.broker)+"]"), &wanted); err != nil {
			t.Fatal(err)
		}
		if !containsJSON(got, wanted) {
			t.Errorf("%s printed\n%s\nwant it to contain\n%s", line, out, want)
		}
	}
	if out := mustRun(t, s, "", "topics", "describe"); !strings.HasPrefix(out, "Topic: orders\t") {
		t.Errorf("topics describe without a name: got %q, want all topics", out)
	}
	for _, line := range []string{"topics list --format yaml", "groups describe g --members --format json"} {
		if out, err := command(t, s, "", strings.Fields(line)...); err == nil {
			t.Errorf("%s succeeded and printed %s, want an error", line, out)
		}
	}
}

// containsJSON reports whether the first decoded JSON value contains the second. Objects may have extra fields,
// and lists may have extra entries. An empty list matches only an empty list.
func containsJSON(got, want any) bool {
	switch want := want.(type) {
	case map[string]any:
		object, ok := got.(map[string]any)
		for name := range want {
			value, there := object[name]
			ok = ok && there && containsJSON(value, want[name])
		}
		return ok
	case []any:
		list, ok := got.([]any)
		for _, one := range want {
			found := false
			for i := range list {
				found = found || containsJSON(list[i], one)
			}
			ok = ok && found
		}
		return ok && (len(want) > 0 || len(list) == 0)
	}
	return got == want
}

func TestSince(t *testing.T) { forEachTarget(t, testSince) }

func testSince(t *testing.T, c target) {
	s := c.server
	mustRun(t, s, "old\n", "produce", "orders", "--partition", "1")
	at := strings.TrimSpace(mustRun(t, s, "", "consume", "orders", "--last", "1", "--format", `%T\n`))
	var ms int64
	if err := json.Unmarshal([]byte(at), &ms); err != nil {
		t.Fatal(err)
	}
	after := time.UnixMilli(ms + 1)
	for now := range time.Tick(time.Millisecond) { // wait, so that the next record has a later timestamp
		if now.After(after) {
			break
		}
	}
	mustRun(t, s, "new\n", "produce", "orders", "--partition", "1")
	if out := mustRun(t, s, "", "consume", "orders", "--since", after.Format(time.RFC3339Nano), "--max-messages", "1"); out != "new\n" {
		t.Errorf("consume --since %s: got %q, want only the new record", after, out)
	}
	if out := mustRun(t, s, "", "consume", "orders", "--partition", "1", "--since", "1h", "--max-messages", "2"); out != "old\nnew\n" {
		t.Errorf("consume --since 1h: got %q, want both records", out)
	}
	for _, line := range []string{"consume orders --since yesterday", "consume orders --since -5m", "consume orders --since 5m --last 3", "consume orders --since 5m --group g"} {
		if out, err := command(t, s, "", strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), "--since") {
			t.Errorf("%s: got error %v and output %q, want an error about --since", line, err, out)
		}
	}
}
