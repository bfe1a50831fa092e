// Package vectortest loads Kafka's test vectors. Only tests import it.
//
// The vectors are JSON files of inputs and expected outputs, described in
// engine/kafka/vectortest/testdata/vectors/README.md. The environment variable PARTITA_VECTORS
// (an absolute path) names another folder to read instead.
package vectortest

import (
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
)

// kinds maps each vector file to the kind that the file must declare. Load rejects files that are not listed here,
// because their layout is unknown.
var kinds = map[string]string{
	"api_versions":                "api-version",
	"assignor_cooperative_sticky": "assignor-cooperative-sticky",
	"assignor_range":              "assignor-range",
	"assignor_range_rack":         "assignor-range-rack-aware",
	"assignor_roundrobin":         "assignor-roundrobin",
	"assignor_server_range":       "assignor-server-range",
	"assignor_sticky":             "assignor-sticky",
	"assignor_uniform":            "assignor-uniform",
	"coordinator_partition":       "coordinator-partition",
	"dead_letters":                "dead-letter",
	"eligible_leaders":            "eligible-leaders",
	"error_codes":                 "error-code",
	"group_coordinator_rows":      "group-coordinator-row",
	"group_coordinator_scenarios": "group-coordinator-scenario",
	"leader_epoch_cache":          "leader-epoch-cache",
	"log_compaction":              "log-compaction",
	"log_segments":                "log-segment",
	"murmur2_partition":           "murmur2-partition",
	"producer_sequence":           "producer-sequence",
	"record_batches":              "record-batch",
	"replication_scenarios":       "replication-scenario",
	"transaction_coordinator":     "transaction-coordinator",
	"transaction_log":             "transaction-log",
}

// Load returns the test cases of a vector file. Pass the file name without ".json". Load skips the test if the
// file is missing. It fails the test if the file has the wrong format or kind, or has no cases.
func Load(t testing.TB, name string) []json.RawMessage {
	t.Helper()
	kind, known := kinds[name]
	if !known {
		t.Fatalf("unknown vector file %q; add it to kinds in engine/kafka/vectortest/vectortest.go", name)
	}
	path := filepath.Join(folder(t), name+".json")
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		t.Skipf("vectors: %s is absent, nothing was checked", path)
	}
	if err != nil {
		t.Fatalf("reading the vector file: %v", err)
	}
	var file struct {
		Format int
		Kind   string
		Cases  []json.RawMessage
	}
	if err := json.Unmarshal(data, &file); err != nil {
		t.Fatalf("parsing vector file %s: %v", path, err)
	}
	if file.Format != 1 || file.Kind != kind {
		t.Fatalf("vectors: %s: format %d of kind %q, want format 1 of kind %q", path, file.Format, file.Kind, kind)
	}
	if len(file.Cases) == 0 {
		t.Fatalf("vector file %s has no cases", path)
	}
	return file.Cases
}

// Each decodes every case of the named vector file into the type C. It calls check for each case, in a subtest
// named after the case's id. A case fails if it has a field that C does not declare, so that no expectation is
// overlooked. The fields "id", "note" and "source" are always allowed.
func Each[C any](t *testing.T, name string, check func(t *testing.T, c C)) {
	t.Helper()
	seen := map[string]bool{}
	for _, raw := range Load(t, name) {
		var about struct{ ID string }
		if err := json.Unmarshal(raw, &about); err != nil || about.ID == "" || seen[about.ID] {
			t.Fatalf("vector file %q: a case has a missing or duplicate id: %.80s (error: %v)", name, raw, err)
		}
		seen[about.ID] = true
		t.Run(about.ID, func(t *testing.T) {
			defer func() {
				// A panic fails only this case, so that the other cases still run.
				if r := recover(); r != nil {
					t.Fatalf("panic: %v\n%s", r, debug.Stack())
				}
			}()
			var c C
			Decode(t, raw, &c)
			check(t, c)
		})
	}
}

// Decode decodes one case into v. It fails the test if the case has a field that v does not declare. The fields
// "id", "note" and "source" are always allowed.
func Decode(t testing.TB, raw json.RawMessage, v any) {
	t.Helper()
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(raw, &fields); err != nil {
		t.Fatalf("parsing the case: %v", err)
	}
	for _, about := range []string{"id", "note", "source"} {
		delete(fields, about)
	}
	rest, err := json.Marshal(fields)
	if err != nil {
		t.Fatalf("re-encoding the case: %v", err)
	}
	d := json.NewDecoder(bytes.NewReader(rest))
	d.DisallowUnknownFields()
	if err := d.Decode(v); err != nil {
		t.Fatalf("decoding the case into the test's struct: %v", err)
	}
}

// folder returns the directory of the vector files: PARTITA_VECTORS if it is set, or else engine/kafka/vectortest/testdata/vectors.
func folder(t testing.TB) string {
	t.Helper()
	if dir := os.Getenv("PARTITA_VECTORS"); dir != "" {
		if !filepath.IsAbs(dir) {
			t.Fatalf("PARTITA_VECTORS must be an absolute path, not %q", dir)
		}
		if info, err := os.Stat(dir); err != nil || !info.IsDir() {
			t.Fatalf("PARTITA_VECTORS: %q is not a folder (%v)", dir, err)
		}
		return dir
	}
	own := filepath.Join("engine", "kafka", "vectortest", "testdata", "vectors")
	// Tests run in their package's directory, so search upwards for go.mod.
	dir, err := os.Getwd()
	if err != nil {
		t.Fatalf("getting the working directory: %v", err)
	}
	for {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return filepath.Join(dir, own)
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			t.Fatal("cannot find the vectors: no go.mod above the working directory; set PARTITA_VECTORS to their folder")
		}
		dir = parent
	}
}
