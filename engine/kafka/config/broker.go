package config

import "math"

// maxPartitions is the maximum number of partitions in a topic. It equals protocol.MaxPartitions.
const maxPartitions = 10_000

// OfBroker identifies a broker setting that the engine implements. The settings in brokerRules come first. The
// broker-level defaults of topic settings follow, in the order of topicRules.
type OfBroker uint8

// These are the broker settings. brokerRules has their Kafka names.
const (
	LogRetentionCheckMs OfBroker = iota
	LogCleanerBackoffMs
	NumPartitions
	AutoCreate

	Authorizer
	SuperUsers
	AllowIfNoACL
	QuotaWindows
	QuotaWindowSeconds

	GroupInitialDelayMs
	GroupMaxSession
	GroupMinSession
	GroupMaxSize
	OffsetMetadataMaxBytes
	OffsetsCheckMs
	OffsetsRetentionMinutes
	OffsetsPartitions
	OffsetsReplication
	OffsetsSegmentBytes

	ConsumerAssignMs
	ConsumerHeartbeat
	ConsumerMaxSize
	ConsumerSession
	ShareAssignMs
	ShareHeartbeat
	ShareMaxSize
	ShareSession
	Migration
	ShareLocks
	ShareDeliveries
	ShareLockMs
	DLQAutoCreate
	DLQTopicPrefix
	SharePartitions
	ShareReplication
	ShareMinISR
	ShareSegmentBytes

	DefaultReplication
	ReplicaLagMaxMs
	ReplicaFetchWaitMs
	ReplicaFetchBackoffMs
	ReplicaFetchMaxBytes
	ReplicaSelector
	BrokerHeartbeatMs
	BrokerSessionMs
	QuorumFetchMs
	LeaderBalance
	LeaderBalanceSeconds

	ProducerCheckMs
	ProducerExpirationMs
	TxnCheckMs
	TxnExpirationMs
	TxnMaxTimeoutMs
	TxnPartitions
	TxnReplication
	TxnMinISR
	TxnSegmentBytes
	TxnVerification

	firstBound // the minimum and the maximum of each setting in bounds follow

	ofBrokers    = firstBound + 2*OfBroker(len(bounds))
	AllOfBrokers = ofBrokers + OfBroker(ofTopics)

	BrokerMinISR = ofBrokers + OfBroker(MinISR) // the broker-level min.insync.replicas
)

// brokerRules defines the broker settings that are not defaults for topics. A setting without ruleDynamic is
// read-only in Kafka: it must be set before the broker starts.
var brokerRules = [ofBrokers]rule{
	LogRetentionCheckMs: {name: "log.retention.check.interval.ms", value: 300_000, min: 1, max: math.MaxInt64},
	LogCleanerBackoffMs: {name: "log.cleaner.backoff.ms", value: 15_000, max: math.MaxInt64, flags: ruleDynamic},
	NumPartitions:       {name: "num.partitions", value: 1, min: 1, max: math.MaxInt32},
	AutoCreate:          {name: "auto.create.topics.enable", value: 1, words: boolWords},

	// Authorization and quotas. Every accepted authorizer class behaves like the StandardAuthorizer.
	Authorizer:         {name: "authorizer.class.name", words: []string{"", "StandardAuthorizer", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"}},
	SuperUsers:         {name: "super.users", flags: ruleText},
	AllowIfNoACL:       {name: "allow.everyone.if.no.acl.found", words: boolWords},
	QuotaWindows:       {name: "quota.window.num", value: 11, min: 1, max: math.MaxInt32},
	QuotaWindowSeconds: {name: "quota.window.size.seconds", value: 1, min: 1, max: math.MaxInt32},

	// Groups and their offsets.
	GroupInitialDelayMs:     {name: "group.initial.rebalance.delay.ms", value: 3_000, max: math.MaxInt32},
	GroupMaxSession:         {name: "group.max.session.timeout.ms", value: 1_800_000, max: math.MaxInt32},
	GroupMinSession:         {name: "group.min.session.timeout.ms", value: 6_000, max: math.MaxInt32},
	GroupMaxSize:            {name: "group.max.size", value: math.MaxInt32, min: 1, max: math.MaxInt32},
	OffsetMetadataMaxBytes:  {name: "offset.metadata.max.bytes", value: 4096, max: math.MaxInt32},
	OffsetsPartitions:       {name: "offsets.topic.num.partitions", value: 50, min: 1, max: maxPartitions},
	OffsetsReplication:      {name: "offsets.topic.replication.factor", value: 3, min: 1, max: 1<<15 - 1},
	OffsetsSegmentBytes:     {name: "offsets.topic.segment.bytes", value: 100 << 20, min: 1, max: math.MaxInt32},
	OffsetsCheckMs:          {name: "offsets.retention.check.interval.ms", value: 600_000, min: 1, max: math.MaxInt64},
	OffsetsRetentionMinutes: {name: "offsets.retention.minutes", value: 10_080, min: 1, max: math.MaxInt32},

	// Consumer and share groups.
	ConsumerAssignMs:  {name: "group.consumer.assignment.interval.ms", value: 1_000, max: math.MaxInt32}, // since Kafka 4.3
	ConsumerHeartbeat: {name: "group.consumer.heartbeat.interval.ms", value: 5_000, min: 1, max: math.MaxInt32},
	ConsumerMaxSize:   {name: "group.consumer.max.size", value: math.MaxInt32, min: 1, max: math.MaxInt32},
	ConsumerSession:   {name: "group.consumer.session.timeout.ms", value: 45_000, min: 1, max: math.MaxInt32},
	ShareAssignMs:     {name: "group.share.assignment.interval.ms", value: 1_000, max: math.MaxInt32},
	ShareHeartbeat:    {name: "group.share.heartbeat.interval.ms", value: 5_000, min: 1, max: math.MaxInt32},
	ShareMaxSize:      {name: "group.share.max.size", value: 200, min: 1, max: 1000},
	ShareSession:      {name: "group.share.session.timeout.ms", value: 45_000, min: 1, max: math.MaxInt32},
	Migration:         {name: "group.consumer.migration.policy", value: Upgrade | Downgrade, words: migrationPolicies, flags: ruleAnyCase},
	ShareLocks:        {name: "group.share.partition.max.record.locks", value: 2000, min: 100, max: 10_000},
	ShareDeliveries:   {name: "group.share.delivery.count.limit", value: 5, min: 2, max: 10},
	ShareLockMs:       {name: "group.share.record.lock.duration.ms", value: 30_000, min: 1_000, max: 3_600_000},
	DLQAutoCreate:     {name: "errors.deadletterqueue.auto.create.topics.enable", words: boolWords, flags: ruleDynamic}, // KIP-1191
	DLQTopicPrefix:    {name: "errors.deadletterqueue.topic.name.prefix", value: 1, flags: ruleText | ruleDynamic},
	SharePartitions:   {name: "share.coordinator.state.topic.num.partitions", value: 50, min: 1, max: maxPartitions},
	ShareReplication:  {name: "share.coordinator.state.topic.replication.factor", value: 3, min: 1, max: 1<<15 - 1},
	ShareMinISR:       {name: "share.coordinator.state.topic.min.isr", value: 2, min: 1, max: 1<<15 - 1},
	ShareSegmentBytes: {name: "share.coordinator.state.topic.segment.bytes", value: 100 << 20, min: 1, max: math.MaxInt32},

	// Replication.
	DefaultReplication: {name: "default.replication.factor", value: 1, min: 1, max: math.MaxInt32},
	ReplicaLagMaxMs:    {name: "replica.lag.time.max.ms", value: 30_000, max: math.MaxInt64},

	ReplicaFetchWaitMs:    {name: "replica.fetch.wait.max.ms", value: 500, min: 1, max: math.MaxInt32},
	ReplicaFetchBackoffMs: {name: "replica.fetch.backoff.ms", value: 1000, max: math.MaxInt32},
	ReplicaFetchMaxBytes:  {name: "replica.fetch.max.bytes", value: 1 << 20, max: math.MaxInt32},
	ReplicaSelector:       {name: "replica.selector.class", words: selectorWords},
	BrokerHeartbeatMs:     {name: "broker.heartbeat.interval.ms", value: 2_000, min: 1, max: math.MaxInt32},
	BrokerSessionMs:       {name: "broker.session.timeout.ms", value: 9_000, min: 1, max: math.MaxInt32},
	QuorumFetchMs:         {name: "controller.quorum.fetch.timeout.ms", value: 2_000, min: 1, max: math.MaxInt32},
	LeaderBalance:         {name: "auto.leader.rebalance.enable", value: 1, words: boolWords},
	LeaderBalanceSeconds:  {name: "leader.imbalance.check.interval.seconds", value: 300, min: 1, max: math.MaxInt64},

	// Producers and transactions.
	ProducerCheckMs:      {name: "producer.id.expiration.check.interval.ms", value: 600_000, min: 1, max: math.MaxInt32},
	ProducerExpirationMs: {name: "producer.id.expiration.ms", value: 86_400_000, min: 1, max: math.MaxInt32, flags: ruleDynamic},
	TxnCheckMs:           {name: "transaction.remove.expired.transaction.cleanup.interval.ms", value: 3_600_000, min: 1, max: math.MaxInt32},
	TxnExpirationMs:      {name: "transactional.id.expiration.ms", value: 604_800_000, min: 1, max: math.MaxInt32},
	TxnMaxTimeoutMs:      {name: "transaction.max.timeout.ms", value: 900_000, min: 1, max: math.MaxInt32},
	TxnPartitions:        {name: "transaction.state.log.num.partitions", value: 50, min: 1, max: maxPartitions},
	TxnMinISR:            {name: "transaction.state.log.min.isr", value: 2, min: 1, max: math.MaxInt32},
	TxnReplication:       {name: "transaction.state.log.replication.factor", value: 3, min: 1, max: 1<<15 - 1},
	TxnSegmentBytes:      {name: "transaction.state.log.segment.bytes", value: 100 << 20, min: 1, max: math.MaxInt32},
	TxnVerification:      {name: "transaction.partition.verification.enable", value: 1, words: boolWords, flags: ruleDynamic},
}

// defaultTexts holds the default values of free-text settings. The value field of such a rule is an index into texts.
var defaultTexts = []string{"", "dlq."}

// migrationPolicies lists the values of group.consumer.migration.policy. The index of a value is its combination
// of the bits Upgrade and Downgrade.
var migrationPolicies = []string{"disabled", "upgrade", "downgrade", "bidirectional"}

// Upgrade and Downgrade are the bits of group.consumer.migration.policy.
const (
	Upgrade = 1 << iota
	Downgrade
)

// selectorWords lists the values of replica.selector.class. With the empty value, consumers always fetch from the
// leader. The other value is the rack-aware selector of KIP-392.
var selectorWords = []string{"", "org.apache.kafka.common.replica.RackAwareReplicaSelector"}

// rule returns the rule of a setting and the setting's name at the broker level.
func (s OfBroker) rule() (*rule, string) {
	if s < ofBrokers {
		r := &brokerRules[s]
		return r, r.name
	}
	r := &topicRules[s-ofBrokers]
	return r, r.broker
}

// String returns Kafka's name for the setting.
func (s OfBroker) String() string {
	_, name := s.rule()
	return name
}

// IsDynamic reports whether the setting can change while the brokers run. All defaults of topic settings can.
func (s OfBroker) IsDynamic() bool {
	return s >= ofBrokers || brokerRules[s].flags&ruleDynamic != 0
}

// IsClusterWide reports whether the engine reads a dynamic setting only for the whole cluster, and not for each broker.
func (s OfBroker) IsClusterWide() bool {
	return s == DLQAutoCreate || s == DLQTopicPrefix || s == ofBrokers+OfBroker(UncleanElection)
}

// BrokerNamed returns the broker setting with the given Kafka name, and whether that setting exists.
func BrokerNamed(name string) (OfBroker, bool) {
	for s := range AllOfBrokers {
		if _, is := s.rule(); is == name && name != "" {
			return s, true
		}
	}
	return 0, false
}
