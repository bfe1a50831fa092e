package client

import (
	"errors"
	"slices"
	"strings"

	"partita/engine/kafka/config"
)

// Setting describes a client setting for the settings panel. Name is Kafka's name. A valid value is an entry of
// the field Words, or a number from Min to Max. If Min and Max are both 0, any text is valid.
type Setting struct {
	Name, Value, Default string
	Words                []string
	Min, Max             int64
}

// defaultGroupProtocol is the default of group.protocol. Change it to "consumer" for Kafka 5.0 (KIP-1274). Until then,
// "make test-next" shows what that change would break.
var defaultGroupProtocol = "classic"

// DefaultConsumerConfig returns the default consumer settings of Kafka 4.4.
func DefaultConsumerConfig() ConsumerConfig {
	return ConsumerConfig{
		Assignors:            Eager.Assignors(),
		AutoOffsetReset:      "latest",
		GroupProtocol:        defaultGroupProtocol,
		EnableAutoCommit:     true,
		AutoCommitIntervalMs: 5_000,
		MaxPollRecords:       500,
		MaxPollIntervalMs:    300_000,
		SessionTimeoutMs:     45_000,
		HeartbeatIntervalMs:  3_000,
		FetchMinBytes:        1,
		FetchMaxWaitMs:       500,
		FetchMaxBytes:        50 << 20,
		PartitionFetchBytes:  1 << 20,
		MetadataMaxAgeMs:     300_000,
		AllowAutoCreate:      true,
		RetryBackoffMs:       100,
		RequestTimeoutMs:     30_000,
		App:                  AppConfig{TransactionTimeoutMs: 10_000, Acknowledge: 1, Threads: 1, ErrorBackoffMs: 1_000, ErrorCopy: true},
	}
}

// DefaultProducerConfig returns the default producer settings of Kafka 4.4.
func DefaultProducerConfig() ProducerConfig {
	return ProducerConfig{
		Acks:              -1,
		LingerMs:          5,
		BatchSize:         16 << 10,
		MaxRequestSize:    1 << 20,
		BufferMemory:      32 << 20,
		MaxInFlight:       5,
		Retries:           maxInt32,
		RetryBackoffMs:    100,
		RequestTimeoutMs:  30_000,
		DeliveryTimeoutMs: 120_000,
		MetadataMaxAgeMs:  300_000,
		Partitioner:       "default",

		EnableIdempotence:    true,
		TransactionTimeoutMs: 60_000,
	}
}

const (
	maxInt32 = 1<<31 - 1
	maxInt64 = 1<<63 - 1
)

// Values of option.special, for settings that need their own code to parse and format them.
const (
	_ uint8 = iota
	isAssignors
	isIsolation
	isDuration
	isCommit
	isAcks
	isCompression
	isGuarantee
	isProtocol
	isAcknowledge
	isOrder
	isMark
	isShareMode
	isCrash
	isReset
	isRemedy
)

var (
	shareModes  = []string{"implicit", "explicit"}
	protocols   = []string{"classic", "consumer"}
	resets      = []string{"earliest", "latest", "none", "by_duration:PT1H"}
	assignors   = []string{"range", "roundrobin", "sticky", "cooperative-sticky"}
	isolations  = []string{"read_uncommitted", "read_committed"}
	policies    = []string{CommitAuto: "auto", CommitAfter: "after", CommitBefore: "before", CommitNone: "none"}
	acknowledge = []string{"0", "1", "all", "-1"}
	codecs      = []string{"none", "gzip", "snappy", "lz4", "zstd"}
)

func (c *ConsumerConfig) options() []option {
	return []option{
		{name: "acknowledge", special: isAcknowledge},
		{name: "allow.auto.create.topics", flag: &c.AllowAutoCreate},
		{name: "auto.commit.interval.ms", num: &c.AutoCommitIntervalMs, max: maxInt32},
		{name: "auto.offset.reset", special: isReset},
		{name: "client.id", text: &c.ClientID},
		{name: "client.rack", text: &c.ClientRack},
		{name: "commit", special: isCommit},
		{name: "crash.at", special: isCrash},
		{name: "deploy.close", flag: &c.App.DeployCloses},
		{name: "deploy.every", special: isDuration, num: &c.App.DeployMs},
		{name: "enable.auto.commit", flag: &c.EnableAutoCommit},
		{name: "fail.every", num: &c.App.FailEvery, max: maxInt32},
		{name: "fail.key", text: &c.App.FailKey},
		{name: "fail.times", num: &c.App.FailTimes, max: maxInt32},
		{name: "fetch.max.bytes", num: &c.FetchMaxBytes, max: maxInt32},
		{name: "fetch.max.wait.ms", num: &c.FetchMaxWaitMs, max: maxInt32},
		{name: "fetch.min.bytes", num: &c.FetchMinBytes, max: maxInt32},
		{name: "group.id", text: &c.GroupID},
		{name: "group.instance.id", text: &c.GroupInstanceID},
		{name: "group.protocol", special: isProtocol},
		{name: "group.remote.assignor", text: &c.GroupRemoteAssignor},
		{name: "heartbeat.interval.ms", num: &c.HeartbeatIntervalMs, min: 1, max: maxInt32},
		{name: "isolation.level", special: isIsolation},
		{name: "max.partition.fetch.bytes", num: &c.PartitionFetchBytes, max: maxInt32},
		{name: "max.poll.interval.ms", num: &c.MaxPollIntervalMs, min: 1, max: maxInt32},
		{name: "max.poll.records", num: &c.MaxPollRecords, min: 1, max: maxInt32},
		{name: "metadata.max.age.ms", num: &c.MetadataMaxAgeMs, max: maxInt64},
		{name: "on.assigned", special: isDuration, num: &c.App.OnAssignedMs},
		{name: "on.error", special: isRemedy},
		{name: "on.error.backoff.ms", num: &c.App.ErrorBackoffMs, min: 1, max: maxInt32},
		{name: "on.error.copy", flag: &c.App.ErrorCopy},
		{name: "on.error.topic", text: &c.App.ErrorTopic},
		{name: "on.revoked", special: isDuration, num: &c.App.OnRevokedMs},
		{name: "output", text: &c.App.Output},
		{name: "partition.assignment.strategy", special: isAssignors},
		{name: "process", special: isDuration, num: &c.App.ProcessMs},
		{name: "process.spread", num: &c.App.SpreadMs, max: 86_400_000},
		{name: "processing.guarantee", special: isGuarantee},
		{name: "request.timeout.ms", num: &c.RequestTimeoutMs, max: maxInt32},
		{name: "retry.backoff.ms", num: &c.RetryBackoffMs, max: maxInt64},
		{name: "session.timeout.ms", num: &c.SessionTimeoutMs, min: 1, max: maxInt32},
		{name: "share", flag: &c.Share},
		{name: "share.acknowledgement.mode", special: isShareMode},
		{name: "threads", num: &c.App.Threads, min: 1, max: 100},
		{name: "threads.commit", special: isMark},
		{name: "threads.order", special: isOrder},
		{name: "transaction.timeout.ms", num: &c.App.TransactionTimeoutMs, max: maxInt32},
		{name: "transactional.id", text: &c.App.TransactionalID},
	}
}

func (c *ProducerConfig) options() []option {
	return []option{
		{name: "acks", special: isAcks},
		{name: "batch.size", num: &c.BatchSize, max: maxInt32},
		{name: "buffer.memory", num: &c.BufferMemory, max: maxInt64},
		{name: "client.id", text: &c.ClientID},
		{name: "compression.type", special: isCompression},
		{name: "delivery.timeout.ms", num: &c.DeliveryTimeoutMs, max: maxInt32},
		{name: "enable.idempotence", flag: &c.EnableIdempotence},
		{name: "linger.ms", num: &c.LingerMs, max: maxInt64},
		{name: "max.in.flight.requests.per.connection", num: &c.MaxInFlight, min: 1, max: maxInt32},
		{name: "max.request.size", num: &c.MaxRequestSize, max: maxInt32},
		{name: "metadata.max.age.ms", num: &c.MetadataMaxAgeMs, max: maxInt64},
		{name: "partitioner.class", text: &c.Partitioner, words: Partitioners},
		{name: "partitioner.ignore.keys", flag: &c.PartitionerIgnoreKeys},
		{name: "request.timeout.ms", num: &c.RequestTimeoutMs, max: maxInt32},
		{name: "retries", num: &c.Retries, max: maxInt32},
		{name: "retry.backoff.ms", num: &c.RetryBackoffMs, max: maxInt64},
		{name: "transaction.timeout.ms", num: &c.TransactionTimeoutMs, max: maxInt32},
		{name: "transactional.id", text: &c.TransactionalID},
	}
}

// Set changes a setting by its Kafka name. An invalid value returns Kafka's error text and changes nothing. Check
// validates combinations. Settings for sockets, classes and metrics accept one value. These additional settings
// describe the simulated application:
//   - process: the time per record (200ms, 2s, 1m, or a number of ms)
//   - on.assigned, on.revoked: the time that a ConsumerRebalanceListener takes for each partition
//   - commit: auto, after, before or none; it also sets enable.auto.commit
//   - output, processing.guarantee: the topic for results; at_least_once or exactly_once
//   - crash.at: the CrashPoint at which the process ends
//   - share: the consumer is a member of a share group
//   - acknowledge: accept, release, reject or lose each record, in explicit mode
//   - threads, threads.order, threads.commit, process.spread: parallel processing
//   - fail.key, fail.every, fail.times: which records fail
//   - on.error (retry, skip, crash), on.error.backoff.ms, on.error.topic, on.error.copy: error handling
//   - deploy.every, deploy.close: how often the process is replaced; whether it leaves the group first
func (c *ConsumerConfig) Set(name, value string) (err error) {
	if done, err := checkUnmodelledSetting(name, value); done {
		return err
	}
	options := c.options()
	o, err := find(options, name, "consumer")
	if err != nil {
		return err
	}
	i := -1
	defer func() {
		if at := slices.Index(protocolOnly, name); at >= 0 && err == nil {
			c.given |= 1 << at
		}
		if err == nil && CheckShareSetting(name) != nil {
			c.notForShare = name
		}
	}()
	switch o.special {
	case isAssignors:
		return c.setAssignors(value)
	case isProtocol:
		if i = slices.Index(protocols, strings.ToLower(value)); i < 0 {
			return o.invalidValueError(value, "String must be one of (case insensitive): CLASSIC, CONSUMER")
		}
		c.GroupProtocol = protocols[i]
	case isReset:
		if _, ok := config.ByDuration(value); !ok && !slices.Contains(resets[:3], value) {
			return o.invalidValueError(value, "The value must be either 'earliest', 'latest', 'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'.")
		}
		c.AutoOffsetReset = value
	case isDuration:
		var ms int64
		if ms, err = Duration(value); err == nil {
			*o.num = ms
		}
	case isIsolation:
		if i, err = o.wordIndex(isolations, value); err == nil {
			c.ReadCommitted = i == 1
		}
	case isAcknowledge:
		if i, err = o.wordIndex(acknowledgements, value); err == nil {
			c.App.Acknowledge = uint8(i)
		}
	case isShareMode:
		if i, err = o.wordIndex(shareModes, value); err == nil {
			c.ShareExplicit = i == 1
		}
	case isOrder:
		if i, err = o.wordIndex(orders, value); err == nil {
			c.App.ByRecord = i == 1
		}
	case isMark:
		if i, err = o.wordIndex(commits, value); err == nil {
			c.App.CommitHighest = i == 1
		}
	case isGuarantee:
		if i, err = o.wordIndex(guarantees, value); err == nil {
			c.App.ExactlyOnce = i == 1
		}
	case isCrash:
		if i, err = o.wordIndex(crashPoints, value); err == nil {
			c.App.CrashAt = CrashPoint(i)
		}
	case isRemedy:
		if i, err = o.wordIndex(remedies, value); err == nil {
			c.App.OnError = Remedy(i)
		}
	case isCommit:
		if i, err = o.wordIndex(policies, value); err == nil {
			c.App.Commit = CommitPolicy(i)
			c.EnableAutoCommit = c.App.Commit == CommitAuto
		}
	default:
		if err = o.set(value); err == nil && name == "enable.auto.commit" {
			if c.EnableAutoCommit {
				c.App.Commit = CommitAuto
			} else if c.App.Commit == CommitAuto {
				c.App.Commit = CommitNone
			}
		}
	}
	return err
}

// Set changes a setting by its Kafka name. For an invalid value it returns Kafka's error text and changes nothing.
// Use the method Check to validate combinations of settings.
func (c *ProducerConfig) Set(name, value string) error {
	if done, err := checkUnmodelledSetting(name, value); done {
		return err
	}
	if name == "partitioner.class" && value == roundRobinClass {
		value = "roundrobin"
	}
	o, err := find(c.options(), name, "producer")
	if err != nil || o.special == 0 {
		if err == nil {
			err = o.set(value)
			c.IdempotenceSet = c.IdempotenceSet || err == nil && name == "enable.idempotence"
		}
		return err
	}
	if o.special == isCompression {
		if _, err = o.wordIndex(codecs, value); err == nil && value != "none" {
			err = errors.New("compression.type " + value + " is not modelled, because simulated producers do not compress. Use: compression.type=none")
		}
		return err
	}
	i, err := o.wordIndex(acknowledge, value)
	switch {
	case err != nil:
	case i < 2:
		c.Acks = int16(i)
	default:
		c.Acks = -1
	}
	return err
}

// protocolOnly lists the settings that only one group protocol supports. The first three are for the classic
// protocol, and the last is for the consumer protocol.
var protocolOnly = []string{"partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms", "group.remote.assignor"}

// Has reports whether a setting applies to the consumer's group protocol.
func (c *ConsumerConfig) Has(name string) bool {
	i := slices.Index(protocolOnly, name)
	return i < 0 || (i < 3) != (c.GroupProtocol == "consumer" || c.Share)
}

// Check returns an error if the settings contradict each other. Call it after the last Set.
func (c *ConsumerConfig) Check() error {
	if c.Share && c.notForShare != "" {
		return CheckShareSetting(c.notForShare)
	}
	modern := c.GroupProtocol == "consumer"
	var wrong []string
	for i, name := range protocolOnly {
		if c.given>>i&1 != 0 && (i < 3) == modern {
			wrong = append(wrong, name)
		}
	}
	if len(wrong) > 0 {
		name := "CLASSIC"
		if modern {
			name = "CONSUMER"
		}
		return errors.New(strings.Join(wrong, ", ") + " cannot be set when group.protocol=" + name)
	}
	if c.HeartbeatIntervalMs >= c.SessionTimeoutMs {
		return errors.New("heartbeat.interval.ms (" + itoa(c.HeartbeatIntervalMs) +
			") must be less than session.timeout.ms (" + itoa(c.SessionTimeoutMs) + "): the heartbeat must be set lower than the session timeout")
	}
	if c.App.Acknowledge != 1 && !(c.Share && c.ShareExplicit) {
		return errors.New("acknowledge needs share=true and share.acknowledgement.mode=explicit. In implicit mode the next poll accepts every record.")
	}
	if (c.Share || c.Assigned != nil) && c.App.OnAssignedMs+c.App.OnRevokedMs > 0 {
		return errors.New("on.assigned and on.revoked need a consumer that subscribes in a consumer group. With share or assign, Kafka calls no rebalance listener.")
	}
	if c.Share && c.Pattern != "" {
		return errors.New("A share consumer cannot subscribe to a pattern. Use the names of the topics.")
	}
	if c.Share && c.App.Output != "" {
		return errors.New("A share consumer cannot have output=, because its acknowledgements cannot be part of a transaction.")
	}
	if c.App.Threads > 1 && (c.Share || c.App.Output != "" || c.App.Commit == CommitBefore) {
		return errors.New("threads cannot be combined with share, output or commit=before.")
	}
	if c.App.canFail() && c.App.Threads > 1 {
		return errors.New("fail.key and fail.every cannot be combined with threads.")
	}
	if c.App.canFail() && c.Share && !c.ShareExplicit {
		return errors.New("With fail.key or fail.every, a share consumer must release or reject records. Add: share.acknowledgement.mode=explicit")
	}
	if c.App.ErrorTopic != "" && c.Share {
		return errors.New("The brokers write the dead letters of a share group, not its consumers. Example: group config crew errors.deadletterqueue.topic.name=dlq.jobs")
	}
	if c.App.ErrorTopic != "" && c.App.Threads > 1 {
		return errors.New("on.error.topic cannot be combined with threads.")
	}
	if c.App.ExactlyOnce && c.App.Output == "" {
		return errors.New("processing.guarantee=exactly_once covers only records that are written to a topic. Add: output=TOPIC")
	}
	return nil
}

// Check returns an error if the settings contradict each other. Call it after the last Set.
func (c *ProducerConfig) Check() error {
	if c.DeliveryTimeoutMs < c.LingerMs+c.RequestTimeoutMs {
		return errors.New("delivery.timeout.ms (" + itoa(c.DeliveryTimeoutMs) +
			") should be equal to or larger than linger.ms + request.timeout.ms (" + itoa(c.LingerMs+c.RequestTimeoutMs) + ")")
	}
	why := ""
	switch asked := c.EnableIdempotence && c.IdempotenceSet; {
	case asked && c.Retries == 0:
		why = "Must set retries to non-zero when using the idempotent producer."
	case asked && c.Acks != -1:
		why = "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence."
	case c.EnableIdempotence && c.MaxInFlight > 5:
		why = "Must set max.in.flight.requests.per.connection to at most 5 to use the idempotent producer."
	case c.TransactionalID != "" && !c.Idempotent():
		why = "Cannot set a transactional.id without also enabling idempotence."
	default:
		return nil
	}
	return errors.New(why)
}

// Idempotent reports whether the producer is idempotent. As in Kafka, conflicting acks or retries turn idempotence
// off. If enable.idempotence was set explicitly, Check rejects the conflict.
func (c *ProducerConfig) Idempotent() bool {
	return c.EnableIdempotence && c.Acks == -1 && c.Retries > 0
}

// Settings returns all consumer settings, sorted by name.
func (c *ConsumerConfig) Settings() []Setting {
	defaults := DefaultConsumerConfig()
	now, before := c.options(), defaults.options()
	list := make([]Setting, len(now))
	for i := range now {
		o := &now[i]
		list[i] = Setting{o.name, c.value(o), defaults.value(&before[i]), o.choices(), o.min, o.max}
	}
	return list
}

// Settings returns all producer settings, sorted by name.
func (c *ProducerConfig) Settings() []Setting {
	defaults := DefaultProducerConfig()
	now, before := c.options(), defaults.options()
	list := make([]Setting, len(now))
	for i := range now {
		o := &now[i]
		list[i] = Setting{o.name, c.value(o), defaults.value(&before[i]), o.choices(), o.min, o.max}
		if o.name == "enable.idempotence" && !c.Idempotent() { // as Kafka's producer logs it
			list[i].Value = "false"
		}
	}
	return list
}

func (c *ConsumerConfig) value(o *option) string {
	switch o.special {
	case isProtocol:
		return c.GroupProtocol
	case isAssignors:
		return strings.Join(c.Assignors, ",")
	case isReset:
		return c.AutoOffsetReset
	case isDuration:
		return itoa(*o.num) + "ms"
	case isCommit:
		return policies[c.App.Commit]
	case isAcknowledge:
		return acknowledgements[c.App.Acknowledge]
	case isShareMode:
		return choice(shareModes, c.ShareExplicit)
	case isOrder:
		return choice(orders, c.App.ByRecord)
	case isMark:
		return choice(commits, c.App.CommitHighest)
	case isCrash:
		return crashPoints[c.App.CrashAt]
	case isRemedy:
		return remedies[c.App.OnError]
	case isGuarantee:
		return choice(guarantees, c.App.ExactlyOnce)
	case isIsolation:
		return choice(isolations, c.ReadCommitted)
	}
	return o.value()
}

// choice returns words[1] if the parameter second is true, and words[0] otherwise.
func choice(words []string, second bool) string {
	if second {
		return words[1]
	}
	return words[0]
}

func (c *ProducerConfig) value(o *option) string {
	switch {
	case o.special == 0:
		return o.value()
	case o.special == isCompression:
		return codecs[0]
	case c.Acks < 0:
		return "all"
	}
	return itoa(int64(c.Acks))
}
