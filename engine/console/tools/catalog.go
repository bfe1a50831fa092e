package tools

import (
	"strings"
	"sync"

	"partita/engine/base/texts"
)

// Tool is one of Kafka's command line tools, such as kafka-topics.
type Tool struct {
	Name string // the command name without ".sh"
	// The tool's option names, separated by spaces. A suffix character gives each option's syntax (see Kind). If
	// the string is empty, the tool parses its own arguments.
	flags string
	verbs bool // the tool takes a word that is not an option, such as "describe"
	run   func(r *runner, o *options)
}

var (
	catalog     []Tool
	catalogOnce sync.Once // several rooms can call All concurrently
)

// All returns all tools. The list must not be changed.
func All() []Tool {
	// The catalog is filled lazily. An init function would link all tools into programs that use none.
	catalogOnce.Do(fillCatalog)
	return catalog
}

// Find returns the tool with the given name, or nil.
func Find(name string) *Tool {
	for i := range All() {
		if catalog[i].Name == name {
			return &catalog[i]
		}
	}
	return nil
}

func fillCatalog() {
	catalog = []Tool{
		{Name: "kafka-topics", run: toolTopics,
			flags: "create! delete! alter! describe! list! topic partitions replication-factor replica-assignment config* if-exists! if-not-exists! exclude-internal! under-replicated-partitions! unavailable-partitions! under-min-isr-partitions! at-min-isr-partitions! topics-with-overrides! topic-id partition-size-limit-per-response~ delete-config~"},
		{Name: "kafka-configs", run: toolConfigs,
			flags: "describe! alter! all! entity-type entity-name entity-default! topic broker group broker-defaults! add-config delete-config* add-config-file~ bootstrap-controller~ client~ client-defaults~ user~ user-defaults~ ip~ ip-defaults~ broker-logger~ client-metrics~"},
		{Name: "kafka-consumer-groups", run: toolGroups,
			flags: "list! describe! delete! delete-offsets! reset-offsets! group* all-groups! topic* all-topics! members! offsets! state? type? verbose! execute! dry-run! to-earliest! to-latest! to-current! to-offset shift-by to-datetime by-duration timeout~ export! from-file validate-regex~"},
		{Name: "kafka-share-groups", run: toolShareGroups,
			flags: "list! describe! delete! delete-offsets! reset-offsets! group* all-groups! topic* all-topics! members! offsets! state? verbose! execute! dry-run! to-earliest! to-latest! to-current! to-offset to-datetime timeout~ export! from-file"},
		{Name: "kafka-groups", run: toolAllGroups,
			flags: "list! group-type protocol consumer! share! streams~"},
		{Name: "kafka-console-producer", run: toolProducer,
			flags: "topic property* reader-property* request-required-acks sync! producer-property* command-property* compression-codec? batch-size timeout message-send-max-retries retry-backoff-ms request-timeout-ms metadata-expiry-ms max-block-ms~ max-memory-bytes max-partition-memory-bytes socket-buffer-size~ producer.config~ line-reader~ reader-config~"},
		{Name: "kafka-console-consumer", run: toolConsumer,
			flags: "topic partition offset from-beginning! max-messages property* formatter-property* isolation-level group timeout-ms consumer-property* command-property* skip-message-on-error! enable-systest-events~ consumer.config~ include formatter formatter-config~ key-deserializer value-deserializer"},
		{Name: "kafka-console-share-consumer", run: toolShareConsumer,
			flags: "topic group max-messages timeout-ms reject! release! reject-message-on-error! property* formatter-property* consumer-property* command-property* enable-systest-events~ consumer-config~ formatter formatter-config~ key-deserializer value-deserializer"},
		{Name: "kafka-leader-election", run: toolElection,
			flags: "election-type topic partition all-topic-partitions! admin.config~ path-to-json-file~"},
		{Name: "kafka-transactions", run: toolTransactions, verbs: true,
			flags: "transactional-id topic partition broker-id start-offset max-transaction-timeout duration-filter transactional-id-pattern transactionalId producer-id~ producer-epoch~ coordinator-epoch~"},
		{Name: "kafka-get-offsets", run: toolGetOffsets,
			flags: "topic partitions topic-partitions time exclude-internal-topics! broker-list~"},
		{Name: "kafka-log-dirs", run: toolLogDirs,
			flags: "describe! topic-list broker-list"},
		{Name: "kafka-features", run: toolFeatures, verbs: true,
			flags: "feature~ release-version~ metadata~ dry-run~ unsafe~"},
		{Name: "kafka-metadata-quorum", run: toolQuorum, verbs: true,
			flags: "status! replication! human-readable! bootstrap-controller~"},
		{Name: "kafka-acls", run: toolACLs,
			flags: "add! remove! list! force! allow-principal* deny-principal* allow-host* deny-host* principal* operation* topic* group* cluster! transactional-id* resource-pattern-type producer! consumer! idempotent! delegation-token~ user-principal~"},
		{Name: "kafka-delete-records", run: toolDeleteRecords,
			flags: "offset-json-file"},
		{Name: "kafka-reassign-partitions", run: toolReassign,
			flags: "execute! verify! list! cancel! generate! reassignment-json-file topics-to-move-json-file broker-list throttle~ replica-alter-log-dirs-throttle~ additional! preserve-throttles! disable-rack-aware! timeout~"},
		{Name: "kafka-cluster", run: toolCluster, verbs: true,
			flags: "include-fenced-brokers! id~ config~ bootstrap-controller~"},
		{Name: "kafka-broker-api-versions", run: toolAPIVersions,
			flags: "bootstrap-controller~"},
		{Name: "kafka-dump-log", run: toolDumpLog,
			flags: "files print-data-log! deep-iteration! skip-record-metadata! max-bytes max-message-size~ verify-index-only~ index-sanity-check~ key-decoder-class~ value-decoder-class~ offsets-decoder~ transaction-log-decoder~ cluster-metadata-decoder~ remote-log-metadata-decoder~ share-group-state-decoder~"},
		{Name: "kafka-producer-perf-test", run: toolProducerPerformance,
			flags: "topic num-records record-size throughput command-property+ producer-props+ producer.config~ payload-file~ payload-delimiter~ payload-monotonic~ print-metrics~ transactional-id~ transaction-duration-ms~ warmup-records~ reporting-interval~ record-key-range~ key-distribution~ random-seed~"},
		{Name: "kafka-consumer-perf-test", run: toolConsumerPerformance,
			flags: "topic include num-records messages group from-latest! timeout hide-header! fetch-size~ command-property~ socket-buffer-size~ consumer.config~ print-metrics~ show-detailed-stats~ reporting-interval~ date-format~"},
		{Name: "kcat", run: toolKcat},
	}
}

// Kind describes the syntax of an option. Its value is the character that follows the option's name in the
// catalog.
type Kind byte

// The kinds of option.
const (
	Unknown       Kind = 0   // the tool has no such option
	Value         Kind = '=' // takes a value; has no suffix in the catalog
	Switch        Kind = '!' // takes no value
	OptionalValue Kind = '?' // takes an optional value
	Values        Kind = '*' // takes a value and can be repeated
	Words         Kind = '+' // takes one or more values
	Refused       Kind = '~' // not supported; refuseOption says why
)

// Option is an option of a tool.
type Option struct {
	Name string // the name without the leading dashes
	Kind Kind   // the option's syntax; never Unknown
}

func parseOption(word string) Option {
	name := strings.TrimRight(word, "!?*+~")
	if name == word {
		return Option{name, Value}
	}
	return Option{name, Kind(word[len(name)])}
}

// Kind returns the kind of an option.
func (t *Tool) Kind(name string) Kind {
	for _, word := range strings.Fields(t.flags + commonFlags) {
		if o := parseOption(word); o.Name == name {
			return o.Kind
		}
	}
	return Unknown
}

// Options returns the options that are shown in help and in completion. The list is empty for kcat.
func (t *Tool) Options() (list []Option) {
	for _, word := range strings.Fields(t.flags + " bootstrap-server help!") {
		if o := parseOption(word); t.flags != "" && o.Kind != Refused {
			list = append(list, o)
		}
	}
	return list
}

// commonFlags lists the flags that every tool recognizes. The suffix "~" marks a flag that is refused.
const commonFlags = " bootstrap-server command-config~ broker-list~ zookeeper~"

// refuseOption fails the command because of an option of Kafka's tools that Partita does not support.
func (r *runner) refuseOption(name string) {
	advice := texts.Say("--{0} is not supported here. Leave it out.", name)
	switch name {
	case "broker-list":
		advice = texts.Say("--broker-list was removed in Kafka 4.0. Use: --bootstrap-server localhost:9092")
	case "zookeeper":
		advice = texts.Say("--zookeeper was removed in Kafka 3.0, and ZooKeeper in 4.0. Use: --bootstrap-server localhost:9092")
	case "delete-config":
		advice = texts.Say("kafka-topics --alter no longer changes settings. Use: {0}", "kafka-configs --alter --entity-type topics --entity-name orders --delete-config …")
	case "bootstrap-controller":
		advice = texts.Say("Controllers have no port of their own here. Use: --bootstrap-server localhost:9092")
	case "client", "client-defaults", "user", "user-defaults":
		advice = texts.Say("--{0} is not supported here. To set a quota, use: {1}", name, "quota p1 producer_byte_rate=1000")
	case "ip", "ip-defaults", "broker-logger", "client-metrics":
		advice = texts.Say("--{0} is not supported here. This cluster has only: {1}", name, "topics, brokers, groups")
	case "command-config", "producer.config", "consumer.config", "consumer-config", "admin.config", "reader-config", "formatter-config", "add-config-file":
		advice = texts.Say("--{0} is not read here. This console needs no login, and takes settings only as options.", name)
	case "id":
		advice = texts.Say("--{0} is not supported here. Use: {1}", name, "kafka-cluster list-endpoints --include-fenced-brokers, broker stop 102")
	case "path-to-json-file":
		advice = texts.Say("--{0} is not supported here. Use: {1}", name, "--topic orders --partition 0")
	case "feature", "release-version", "metadata", "dry-run", "unsafe":
		advice = texts.Say("Feature levels cannot be changed here. Use: {0}", "kafka-features describe")
	case "throttle", "replica-alter-log-dirs-throttle":
		advice = texts.Say("Replication throttles are not modelled. Leave out --{0}.", name)
	case "producer-id", "producer-epoch", "coordinator-epoch":
		advice = texts.Say("--{0} is for brokers before 3.0. Use: --start-offset", name)
	case "validate-regex", "line-reader":
		advice = texts.Say("--{0} needs Java, which does not run here.", name)
	}
	r.fail(advice)
}
