package client

import (
	"errors"
	"slices"
)

// ignoredSettings lists settings that are accepted and have no effect. Nearly every properties file contains some
// of them, but a simulated client has no sockets, classes or metrics.
var ignoredSettings = []string{"auto.include.jmx.reporter", "bootstrap.servers", "check.crcs", "client.dns.lookup", "connections.max.idle.ms", "enable.metrics.push",
	"key.deserializer", "key.serializer", "metric.reporters", "metrics.num.samples", "metrics.recording.level", "metrics.sample.window.ms",
	"receive.buffer.bytes", "send.buffer.bytes", "value.deserializer", "value.serializer"}

// fixedSettings lists settings that accept only Kafka's default value. This lets users paste a properties file
// that states the default.
var fixedSettings = [...][2]string{{"default.api.timeout.ms", "60000"}, {"exclude.internal.topics", "true"}, {"reconnect.backoff.max.ms", "1000"},
	{"reconnect.backoff.ms", "50"}, {"retry.backoff.max.ms", "1000"}, {"security.protocol", "PLAINTEXT"}}

// checkUnmodelledSetting validates a setting from fixedSettings or ignoredSettings. For any other setting, the
// result done is false.
func checkUnmodelledSetting(name, value string) (done bool, err error) {
	for _, a := range fixedSettings {
		if a[0] == name && a[1] != value {
			return true, errors.New(name + " is always " + a[1] + " here. No other value is modelled.")
		} else if a[0] == name {
			return true, nil
		}
	}
	return slices.Contains(ignoredSettings, name), nil
}
