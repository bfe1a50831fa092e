package client

import (
	"errors"
	"strings"
)

// fixedSettings lists settings that a simulated client cannot vary, because it has no sockets or metrics. They
// accept only Kafka's default value. This lets users paste a properties file that states the default.
var fixedSettings = [...][2]string{{"auto.include.jmx.reporter", "true"}, {"check.crcs", "true"}, {"client.dns.lookup", "use_all_dns_ips"},
	{"connections.max.idle.ms", "540000"}, {"default.api.timeout.ms", "60000"}, {"enable.metrics.push", "true"}, {"exclude.internal.topics", "true"},
	{"metric.reporters", "org.apache.kafka.common.metrics.JmxReporter"}, {"metrics.num.samples", "2"}, {"metrics.recording.level", "INFO"},
	{"metrics.sample.window.ms", "30000"}, {"reconnect.backoff.max.ms", "1000"}, {"reconnect.backoff.ms", "50"}, {"retry.backoff.max.ms", "1000"},
	{"security.protocol", "PLAINTEXT"}, {"send.buffer.bytes", "131072"}}

// checkUnmodelledSetting validates a setting that changes nothing in a simulated client. It accepts only values that
// describe what the client does anyway. For any other setting, the result done is false.
func checkUnmodelledSetting(name, value string) (done bool, err error) {
	switch name {
	case "bootstrap.servers": // a world has only one cluster
		return true, nil
	case "key.serializer", "value.serializer":
		return true, checkSerializer(name, value, "Serializer")
	case "key.deserializer", "value.deserializer":
		return true, checkSerializer(name, value, "Deserializer")
	}
	for _, a := range fixedSettings {
		if a[0] == name && a[1] != value {
			return true, errors.New(name + " is always " + a[1] + " here. No other value is modelled.")
		} else if a[0] == name {
			return true, nil
		}
	}
	return false, nil
}

// checkSerializer accepts the classes that leave the bytes of a text unchanged. Any other class would change the
// bytes of keys, and so their partitions, or would fail.
func checkSerializer(name, class, kind string) error {
	const from = "org.apache.kafka.common.serialization."
	if short := strings.TrimPrefix(class, from); short == "String"+kind || short == "ByteArray"+kind {
		return nil
	}
	return errors.New(name + " is always " + from + "String" + kind + " here. No other value is modelled.")
}
