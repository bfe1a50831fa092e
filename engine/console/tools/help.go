package tools

import (
	"partita/engine/base/texts"
	"partita/engine/console/table"
)

// helps holds a one-line help text for each tool and each flag. The texts are translated like those of texts.Say.
var helps = [...][2]string{
	{"kafka-topics", "creates, changes, describes and deletes topics"},
	{"kafka-configs", "describes and changes settings of topics and brokers"},
	{"kafka-consumer-groups", "lists and describes groups, and resets their offsets"},
	{"kafka-share-groups", "lists and describes share groups, and resets their offsets"},
	{"kafka-groups", "lists groups of all types"},
	{"kafka-console-producer", "writes each line of its input as a record"},
	{"kafka-console-consumer", "prints the records of a topic"},
	{"kafka-console-share-consumer", "prints records as a member of a share group"},
	{"kafka-leader-election", "elects partition leaders"},
	{"kafka-transactions", "lists and describes transactions, finds those that hang, and ends one"},
	{"kafka-get-offsets", "prints the first or last offsets of partitions"},
	{"kafka-log-dirs", "prints the size of each partition on each broker"},
	{"kafka-features", "describe prints the feature levels of the cluster"},
	{"kafka-metadata-quorum", "describe prints the active controller (--status) or its followers (--replication)"},
	{"kafka-acls", "adds, removes and lists access rules"},
	{"kafka-delete-records", "deletes records up to an offset"},
	{"kafka-reassign-partitions", "moves partitions to other brokers"},
	{"kafka-cluster", "describes the cluster with cluster-id, list-endpoints or api-versions"},
	{"kafka-broker-api-versions", "prints the APIs and versions of each broker"},
	{"kafka-dump-log", "prints the record batches in a log segment"},
	{"kafka-producer-perf-test", "sends many records, and measures throughput and latency"},
	{"kafka-consumer-perf-test", "reads many records, and measures throughput"},
	{"kcat", "-P writes records, -C prints them, -L lists topics"},

	{"topic", "a topic's name"}, {"group", "a group's name"}, {"partition", "a partition's number"}, {"partitions", "how many partitions"},
	{"replication-factor", "replicas of each partition"}, {"replica-assignment", "101:102,102:103: brokers of each partition, the preferred leader first"},
	{"config", "a setting of the new topic, as name=value"}, {"create", "creates a topic"}, {"delete", "deletes the named topic or group"}, {"alter", "changes partitions or settings"}, {"describe", "prints details"}, {"list", "prints all names"},
	{"if-exists", "reports no error if the topic does not exist"}, {"if-not-exists", "reports no error if the topic already exists"}, {"exclude-internal", "without internal topics"},
	{"under-replicated-partitions", "shows only partitions with replicas out of sync"}, {"all", "also shows default values"}, {"entity-type", "topics or brokers"}, {"entity-name", "the topic's name or the broker's id"},
	{"entity-default", "selects the defaults of all brokers"}, {"add-config", "the settings to change, as name=value,…"}, {"delete-config", "the settings to reset to their defaults"},
	{"delete-offsets", "forgets committed offsets of a topic"}, {"reset-offsets", "moves committed offsets of a group without members"}, {"all-groups", "every group"}, {"all-topics", "every topic of the group"},
	{"members", "shows the members of the group"}, {"offsets", "shows committed offsets and lag (the default)"}, {"state", "shows the state of each group; a list can be limited to states, as in Stable,Empty"}, {"verbose", "shows more columns, such as the partitions of each member"},
	{"export", "prints the new offsets as CSV, for --from-file"}, {"from-file", "resets to the offsets in a CSV file with lines of topic,partition,offset"},
	{"execute", "applies the change"}, {"dry-run", "shows the change without applying it (the default)"}, {"to-earliest", "resets to the log start offset"}, {"to-latest", "resets to the high watermark"}, {"to-current", "keeps the committed offsets, for example to export them"},
	{"to-offset", "resets to this offset"}, {"shift-by", "moves each offset by this number; a negative number moves it back"}, {"to-datetime", "resets to a time, in UTC unless a zone follows: 2026-12-18T09:30:00.000"}, {"by-duration", "resets to the time this long ago, such as PT1H30M"},
	{"property", "name=value: parse.key, key.separator, print.key …"}, {"reader-property", "as --property"}, {"formatter-property", "as --property"},
	{"request-required-acks", "the setting acks"}, {"sync", "one batch at a time"}, {"producer-property", "name=value"}, {"consumer-property", "name=value"},
	{"offset", "earliest, latest or a number"}, {"from-beginning", "from the log start"}, {"max-messages", "stops after this number of records"}, {"formatter", "Kafka's DefaultMessageFormatter, by its class name"},
	{"key-deserializer", "a class of Kafka for strings or whole numbers"}, {"value-deserializer", "a class of Kafka for strings or whole numbers"}, {"isolation-level", "read_uncommitted or read_committed"},
	{"release", "releases each record, so that it is delivered again"}, {"reject-message-on-error", "rejects a record that cannot be printed, which never happens here"}, {"reject", "rejects each record"},
	{"timeout-ms", "stops when no record arrives for this many milliseconds"}, {"election-type", "preferred or unclean"}, {"all-topic-partitions", "every partition"}, {"transactional-id", "a transactional id"},
	{"unavailable-partitions", "shows only partitions without a leader"}, {"under-min-isr-partitions", "shows only partitions that acks=all cannot write to"}, {"at-min-isr-partitions", "shows only partitions whose ISR has exactly min.insync.replicas replicas"},
	{"topics-with-overrides", "only topics with settings of their own"}, {"topic-id", "a topic by its id"}, {"skip-message-on-error", "goes on if a record cannot be printed, which never happens here"},
	{"broker-defaults", "settings of all brokers"}, {"type", "shows the type of each group, or lists only the given types: classic,consumer"}, {"group-type", "classic, consumer or share"}, {"protocol", "the members' protocol: consumer …"},
	{"consumer", "consumer groups, or what a consumer needs"}, {"share", "share groups"},
	{"command-property", "name=value of the client"}, {"compression-codec", "only none, because simulated producers do not compress"}, {"broker-id", "a replica's own broker"}, {"start-offset", "where the transaction begins"},
	{"max-transaction-timeout", "finds only transactions older than this many minutes (default 15)"}, {"duration-filter", "lists only transactions older than this many milliseconds"}, {"transactional-id-pattern", "a regular expression"}, {"transactionalId", "the transactional id of the transaction"},
	{"topic-partitions", "topics and partitions: orders:0-2,clicks:1"}, {"time", "latest, earliest, max-timestamp, or a time in ms"}, {"exclude-internal-topics", "without internal topics"},
	{"topic-list", "names of topics"}, {"broker-list", "ids of brokers"}, {"status", "controller and voters"}, {"replication", "shows the offset and the lag of each voter"}, {"human-readable", "times as text"},
	{"add", "adds rules"}, {"remove", "removes rules"}, {"force", "without asking"}, {"allow-principal", "the user to allow, such as User:ann"}, {"deny-principal", "the user to deny, such as User:ann"}, {"allow-host", "the client address to allow"},
	{"deny-host", "the client address to deny"}, {"principal", "lists only the rules of this user"}, {"operation", "an operation: Read, Write, Describe …"}, {"cluster", "the cluster itself"}, {"resource-pattern-type", "literal or prefixed"},
	{"producer", "what a producer needs"}, {"idempotent", "what an idempotent producer needed before 2.8"}, {"offset-json-file", "a JSON file, or the JSON itself in quotes"}, {"reassignment-json-file", "a JSON file, or the JSON itself in quotes"},
	{"verify", "shows the progress of the reassignment"}, {"cancel", "cancels the reassignment"}, {"generate", "proposes replicas on the brokers of --broker-list"}, {"topics-to-move-json-file", "a JSON file, or the JSON itself in quotes"}, {"additional", "starts although other reassignments are running"},
	{"preserve-throttles", "keeps replication throttles, as Partita always does"}, {"disable-rack-aware", "proposes replicas without regard to racks"},
	{"include", "a regular expression for the names of topics"}, {"batch-size", "the setting batch.size"}, {"max-partition-memory-bytes", "the setting batch.size"},
	{"timeout", "in ms: the producer's linger.ms, or how long a consumer waits for a record"}, {"message-send-max-retries", "the setting retries"},
	{"retry-backoff-ms", "the setting retry.backoff.ms"}, {"request-timeout-ms", "the setting request.timeout.ms"},
	{"metadata-expiry-ms", "the setting metadata.max.age.ms"}, {"max-memory-bytes", "the setting buffer.memory"},
	{"include-fenced-brokers", "also lists brokers that the controller considers dead"}, {"files", "a segment, such as orders-0/00000000000000000000.log"},
	{"print-data-log", "prints keys and values"}, {"deep-iteration", "prints a line for each record"},
	{"skip-record-metadata", "leaves out the offsets and sizes of records"}, {"max-bytes", "reads at most this many bytes of each file"},
	{"num-records", "the number of records"}, {"messages", "the number of records"},
	{"record-size", "the size of each value, in bytes"}, {"throughput", "records per second, or -1 for no limit"},
	{"producer-props", "name=value of the client"}, {"from-latest", "reads only new records"},
	{"hide-header", "leaves out the column names"},
	{"bootstrap-server", "the only cluster here is localhost:9092"}, {"broker", "a broker's id"}, {"help", "prints this"},

	{"-P", "writes records"}, {"-C", "prints records"}, {"-L", "lists topics"}, {"-t", "a topic"}, {"-p", "a partition"}, {"-o", "beginning, end, an offset, or the last -N"},
	{"-c", "how many"}, {"-K", "separator of keys"}, {"-f", "format: %t %p %o %k %s %T"}, {"-b", "brokers"},
	{"kcat --help", "-t TOPIC  -p PARTITION  -o beginning|end|OFFSET|-N  -c COUNT  -e (stop at the end)  -K SEPARATOR (keys)  -f FORMAT (%t %p %o %k %s %h %T)  -b BROKERS"},
}

// Help returns the short help text of a tool or an option, as a phrase. Pass a long option's name without dashes.
func Help(name string) string {
	for i := range helps {
		if helps[i][0] == name {
			return texts.Fill(helps[i][1])
		}
	}
	return ""
}

// Usage returns the lines that --help prints: the tool's description and its options.
func (t *Tool) Usage() []string {
	title := t.Name + ": " + texts.Plain(Help(t.Name))
	if t.flags == "" {
		return []string{title, texts.Plain(Help("kcat --help"))}
	}
	cells := []string{"Option", "Description"}
	for _, o := range t.Options() {
		option := "--" + o.Name
		switch o.Kind {
		case Value:
			option += " <value>"
		case Values, Words:
			option += " <value>, again"
		case OptionalValue:
			option += " [value]"
		}
		cells = append(cells, option, texts.Plain(Help(o.Name)))
	}
	return append([]string{title}, table.Columns(cells, 2)...)
}
