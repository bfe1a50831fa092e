package page

import "partita/web/site/i18n"

// differences lists the known differences from Apache Kafka, grouped by reason. i18n.English.Text returns its
// argument unchanged; the call marks the text as needing a translation.
var differences = []Reason{
	{i18n.English.Text("Partita has no tiered storage. Its settings are not listed, and are accepted only if they turn it off."), []Difference{
		{"settings: all Resources[settings.a].Configs[local.retention.*]", "*", Absent},
		{"settings: all Resources[settings.a].Configs[remote.*]", "*", Absent},
	}},
	{i18n.English.Text("Partita has no streams groups (KIP-1071), and none of their settings. It refuses their requests with UNSUPPORTED_VERSION, like Apache Kafka with streams.version=0. Kafka Streams works with group.protocol=classic, its default."), []Difference{
		{"streams: a setting Resources[streams.app].ErrorCode", "NONE", "INVALID_CONFIG"},
		{"streams: a setting Resources[streams.app].ErrorMessage", "null", "*Unknown group config name*"},
		{"settings2: group #2 Resources[settings2.g].Configs[streams.*]", "*", Absent},
	}},
	{i18n.English.Text("Copying between brokers is not throttled, so the settings for it are refused."), []Difference{
		{"create: config leader.replication.throttled.replicas=* create.config", "NONE partitions=1 replicas=1", "INVALID_CONFIG partitions=-1 replicas=-1"},
		{"settings: all Resources[settings.a].Configs[*.replication.throttled.replicas]", "*", Absent},
	}},
	{i18n.English.Text("Partita shows how long records are kept in milliseconds. Apache Kafka shows nothing there when the setting in hours decides."), []Difference{
		{"settings2: broker log.retention.ms", `null *`, `"604800000" *`},
	}},
	{i18n.English.Text("Apache Kafka stumbles over requests that no client sends and answers with an unknown server error. Partita answers what is the case."), []Difference{
		{"fetch: *at most -1 Topics[fetch.a].Partitions[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "NONE"},
		{"fetch: *at most -1 Topics[fetch.a].Partitions[0].*", "*", "*"},
		{"metadata: describe #3 Topics[].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_TOPIC_EXCEPTION"},
		{"metadata: describe #3 Topics[].AuthorizedOperations", "*", "3576"},
		{"settings: no operation Resources[settings.a].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: any operation Results[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: any pattern Results[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: any permission Results[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: any type Results[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: matching pattern Results[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_REQUEST"},
		{"acls: of no kind of permission", "the connection is closed", "NONE "},
		{"scram: no password", "scram.bad UNKNOWN_SERVER_ERROR", "scram.bad UNACCEPTABLE_CREDENTIAL"},
		{"send: codec 6 Topics[send.odd].Partitions[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "INVALID_RECORD"},
	}},
	{i18n.English.Text("The epoch of the last record that was fetched is for followers, which are inside the engine. Consumers do not send it."), []Difference{
		{"fetch: last epoch *9 Topics[fetch.a].Partitions[0].*", "*", "*"},
		{"fetch: last epoch 1 Topics[fetch.a].Partitions[0].*", "*", "*"},
	}},
	{i18n.English.Text("For a duplicate batch, Apache Kafka returns the producer's timestamp as the append time. Partita returns no append time."), []Difference{
		{"ids: *again Topics[ids.a].Partitions[0].LogAppendTime", "a time", "none"},
		{"ids: two batches of a producer Topics[ids.a].Partitions[0].LogAppendTime", "a time", "none"},
	}},
	{i18n.English.Text("A batch is kept as the producer sent it. Partita does not open compressed batches to see whether they are right, and does not clear a mark that a producer should not have set."), []Difference{
		{"create: config max.decompressed.message.bytes=1000 create.config", "NONE partitions=1 replicas=1", "INVALID_CONFIG partitions=-1 replicas=-1"},
		{"send: says gzip Topics[send.odd].Partitions[0].ErrorCode", "UNKNOWN_SERVER_ERROR", "NONE"},
		{"send: says gzip Topics[send.odd].Partitions[0].BaseOffset", "-1", "1"},
		{"send: in the end #5 Topics[send.odd].Partitions[0].*", "*", "*"},
		{"send: end of send.odd Topics[send.odd].Partitions[0].Offset", "1", "2"},
	}},
	{i18n.English.Text("Why a batch is refused that no client would send stands in Apache Kafka's log only. Partita tells the client."), []Difference{
		{"send: * Topics[send.*].Partitions[0].ErrorMessage", "null", `"record batch: *"`},
		{"formats: * Topics[formats.a].Partitions[0].ErrorMessage", "null", `"record batch: *"`},
		{"send: garbage Topics[send.a].Partitions[0].ErrorMessage", `"Invalid magic found in record: 99"`, `"record batch: magic is not 2"`},
		{"formats: zeros in Produce 12 Topics[formats.a].Partitions[0].ErrorMessage", `"Record size 0 is less than the minimum record overhead (14)"`, `"record batch: magic is not 2"`},
		{"send: first offset 9 Topics[send.a].Partitions[0].ErrorMessage", "null", `"The base offset of a batch that a client sends must be 0."`},
		{"send: transactional without an id Topics[send.a].Partitions[0].ErrorMessage", "null", `"transactional records without a transactional id"`},
	}},
	{i18n.English.Text("Partita also answers old versions of some requests that Kafka 4 has removed (KIP-896). Produce and Fetch begin with the same versions as in Kafka."), []Difference{
		{"formats: oldest version of ListOffsets", "1", "0"},
		{"formats: oldest version of OffsetCommit", "2", "0"},
		{"formats: oldest version of OffsetFetch", "1", "0"},
	}},
	{i18n.English.Text("A fetch of Apache Kafka ends where a segment ends. Partita reads on."), []Difference{
		{"fetch: from three segments Topics[fetch.segments].Partitions[0].RecordBatches", "[0..0 0:=\"0\"]", "[0..0 0:=\"0\"] [1..1 1:=\"1\"] [2..2 2:=\"2\"]"},
	}},
	{i18n.English.Text("A live room can begin again while its clients run. So a member whose group does not exist is told to join again. Apache Kafka answers GROUP_ID_NOT_FOUND, which stops the consumer."), []Difference{
		{"consumer: unknown member*", "*", "*"},
		{"badshare: unknown member*", "*", "*"},
	}},
	{i18n.English.Text("A share group's records go to its members only. Apache Kafka's brokers ask nobody who is a member."), []Difference{
		{"badshare: session of no member", "NONE", "GROUP_ID_NOT_FOUND"},
	}},
	{i18n.English.Text("When a share group's request fails for another reason than a wrong leader, the answer names no leader (-1). Apache Kafka names broker 0, which franz-go takes for the new leader."), []Difference{
		{"sharerefusals: *, leader", "0", "-1"},
	}},
	{i18n.English.Text("Access rules are for users, each at an address or at all of them. Others can match nobody here and are refused."), []Difference{
		{"acls: type of principal Results[0].ErrorCode", "NONE", "INVALID_REQUEST"},
		{"acls: type of principal Results[0].ErrorMessage", `""`, "null"},
		{"acls: delete the robot's", "NONE NONE 2 acls.robot 3 Robot:acls-r2 * 3 3", "NONE "},
	}},
	{i18n.English.Text("A fetch quota never stops a consumer for good. Apache Kafka never sends a batch that is larger than the quota's window. Partita sends it and throttles the next fetch."), []Difference{
		{"throttle: a batch larger than the window", "no records, throttled", "offsets 0 to 0"},
	}},
	{i18n.English.Text("Quotas are for the bytes and the request time of users and client ids. Quotas for addresses and for changes to topics are refused, not ignored."), []Difference{
		{"quotas: address", "NONE ip \"10.9.9.9\": connection_creation_rate 7", "NONE "},
		{"quotas: ip", "NONE", "INVALID_REQUEST"},
		{"quotas: mutations", "NONE", "INVALID_REQUEST"},
		{"quotas: remove the address's", "NONE", "INVALID_REQUEST"},
		{"quotas: remove the mutations", "NONE", "INVALID_REQUEST"},
		{"quotas: strictly the user", "NONE user \"quotas.u\": controller_mutation_rate 2.5, producer_byte_rate 1e+06, request_percentage 12.5", "NONE user \"quotas.u\": producer_byte_rate 1e+06, request_percentage 12.5"},
		{"quotas: the user", "NONE client-id \"quotas.c\" user \"quotas.u\": producer_byte_rate 1e+06, request_percentage 50; user \"quotas.u\": controller_mutation_rate 2.5, producer_byte_rate 1e+06, request_percentage 12.5", "NONE client-id \"quotas.c\" user \"quotas.u\": producer_byte_rate 1e+06, request_percentage 50; user \"quotas.u\": producer_byte_rate 1e+06, request_percentage 12.5"},
	}},
}
