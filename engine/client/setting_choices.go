package client

import (
	"errors"
	"slices"
	"strings"

	"partita/engine/kafka/assignor"
)

// Choices returns the allowed values of a consumer setting, or nil if it takes a number or free text.
func (c *ConsumerConfig) Choices(name string) []string { return choicesOf(c.options(), name) }

// Choices returns the allowed values of a producer setting, or nil if it takes a number or free text.
func (c *ProducerConfig) Choices(name string) []string { return choicesOf(c.options(), name) }

func choicesOf(options []option, name string) []string {
	if o, _ := find(options, name, ""); o != nil {
		return o.choices()
	}
	return nil
}

func (o *option) choices() []string {
	switch {
	case o.special != 0:
		return choices(o.special)
	case o.flag != nil:
		return truths
	}
	return o.words
}

var truths = []string{"true", "false"}

// choices returns the allowed values of a setting that has its own parsing code. The parameter special identifies
// the setting.
func choices(special uint8) []string {
	switch special {
	case isAssignors:
		return assignors
	case isReset:
		return resets
	case isIsolation:
		return isolations
	case isCommit:
		return policies
	case isAcks:
		return acknowledge[:3]
	case isCompression:
		return codecs[:1]
	case isGuarantee:
		return guarantees
	case isProtocol:
		return protocols
	case isAcknowledge:
		return acknowledgements
	case isOrder:
		return orders
	case isMark:
		return commits
	case isShareMode:
		return shareModes
	case isRemedy:
		return remedies
	case isCrash:
		return crashPoints
	}
	return nil
}

// AssignorClasses replaces the short names in a comma-separated list of assignors with Java's class names.
func AssignorClasses(list string) string {
	names := strings.Split(list, ",")
	for i, name := range names {
		if at := slices.Index(assignors, name); at >= 0 {
			names[i] = "org.apache.kafka.clients.consumer." + [...]string{"Range", "RoundRobin", "Sticky", "CooperativeSticky"}[at] + "Assignor"
		}
	}
	return strings.Join(names, ",")
}

// setAssignors parses a comma-separated list of assignor names or Java class names.
func (c *ConsumerConfig) setAssignors(value string) error {
	var list []string
	for _, name := range strings.Split(value, ",") {
		name = strings.TrimSpace(name)
		if class, ok := strings.CutSuffix(strings.TrimPrefix(name, "org.apache.kafka.clients.consumer."), "Assignor"); ok {
			name = strings.ToLower(strings.Replace(class, "eS", "e-S", 1)) // CooperativeSticky becomes cooperative-sticky
		}
		if _, ok := assignor.Named(name); !ok {
			return (&option{name: "partition.assignment.strategy"}).invalidValueError(value, "String must be one of: "+strings.Join(assignors, ", "))
		}
		list = append(list, name)
	}
	c.Assignors = list
	return nil
}

// fixedSettings lists settings that a simulated client cannot vary, because it has no sockets or metrics. They
// accept only Kafka's default value. This lets users paste a properties file that states the default.
var fixedSettings = [...][2]string{{"auto.include.jmx.reporter", "true"}, {"check.crcs", "true"}, {"client.dns.lookup", "use_all_dns_ips"},
	{"connections.max.idle.ms", "540000"}, {"default.api.timeout.ms", "60000"}, {"enable.metrics.push", "true"}, {"exclude.internal.topics", "true"},
	{"metadata.max.idle.ms", "300000"}, {"metric.reporters", "org.apache.kafka.common.metrics.JmxReporter"}, {"metrics.num.samples", "2"}, {"metrics.recording.level", "INFO"},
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

// CheckShareSetting returns an error if Kafka refuses a setting for a share consumer (ShareConsumerConfig).
func CheckShareSetting(name string) error {
	const refusal = " cannot be set when using a share group."
	switch name {
	case "auto.offset.reset", "isolation.level", "session.timeout.ms", "heartbeat.interval.ms":
		return errors.New(name + refusal + " Set it for the group: group config GROUP share." + name + "=VALUE")
	case "enable.auto.commit", "group.instance.id", "partition.assignment.strategy", "group.protocol", "group.remote.assignor":
		return errors.New(name + refusal)
	}
	return nil
}
