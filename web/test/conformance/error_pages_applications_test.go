//go:build applications

package conformance

import (
	"path/filepath"
	"testing"
)

// TestErrorPagesFollowApplications looks up the sources and log lines of the error pages in the jars of Kafka
// Streams, Kafka Connect and Spring Kafka.
func TestErrorPagesFollowApplications(t *testing.T) {
	for folder, project := range map[string]string{"streams": "Kafka Streams", "connect": "Kafka Connect", "spring": "Spring Kafka"} {
		jars, err := installedJars(folder, filepath.Join("testdata", "applications", folder, "jars.sha256"), `"make install-applications" installs it`)
		must(t, err)
		checkErrorPages(t, jars, project)
	}
}
