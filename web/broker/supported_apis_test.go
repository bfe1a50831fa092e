package broker

import (
	"slices"
	"testing"

	"partita/engine/console/tools"
)

// TestToolsKnowTheServedAPIs checks that kafka-broker-api-versions prints in a console what a Kafka client gets.
func TestToolsKnowTheServedAPIs(t *testing.T) {
	listed, served := tools.ServedAPIs(), supportedAPIs()
	for _, a := range served {
		if !slices.Contains(listed, tools.API{Key: a.ApiKey, Min: a.MinVersion, Max: a.MaxVersion}) {
			t.Errorf("API %d is served in versions %d to %d. End its word in engine/console/tools/apis.go with :%[2]d:%[3]d", a.ApiKey, a.MinVersion, a.MaxVersion)
		}
	}
	if len(listed) > len(served) {
		t.Error("engine/console/tools/apis.go has versions for an API that is not served. Remove these versions")
	}
}
