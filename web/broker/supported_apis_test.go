package broker

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/console/tools"
)

// TestToolsKnowTheServedAPIs checks that kafka-broker-api-versions prints in a console what a Kafka client gets.
func TestToolsKnowTheServedAPIs(t *testing.T) {
	listed := slices.DeleteFunc(tools.APILines(), func(line string) bool { return strings.HasSuffix(line, "UNSUPPORTED") })
	served := supportedAPIs()
	for _, a := range served {
		want := fmt.Sprintf("(%d): %d to %d [", a.ApiKey, a.MinVersion, a.MaxVersion)
		if a.MinVersion == a.MaxVersion {
			want = fmt.Sprintf("(%d): %d [", a.ApiKey, a.MaxVersion)
		}
		if !slices.ContainsFunc(listed, func(line string) bool { return strings.Contains(line, want) }) {
			t.Errorf("API %d is served in versions %d to %d. End its word in engine/console/tools/apis.go with :%[2]d:%[3]d", a.ApiKey, a.MinVersion, a.MaxVersion)
		}
	}
	if len(listed) > len(served) {
		t.Error("engine/console/tools/apis.go has versions for an API that is not served. Remove these versions")
	}
}
