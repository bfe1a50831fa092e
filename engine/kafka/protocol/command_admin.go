package protocol

import (
	"strconv"
	"strings"
)

// Commands about ACLs, quotas, and deleting records and offsets.
type (
	// DeleteRecords advances the log start offset (protocol key 21). Reply.Offset is the new log start offset.
	// Error codes: OffsetOutOfRange, and PolicyViolation for a topic with only cleanup.policy=compact.
	//wire:21 runs
	DeleteRecords struct {
		Topic     TopicID
		Partition Partition
		Before    Offset // the new log start offset; -1 means the high watermark
	}

	// OffsetDelete removes committed offsets of a group (protocol key 47). Body:
	// *CodesReply. Codes: GroupIDNotFound, NonEmptyGroup, GroupSubscribedToTopic.
	//wire:47 runs
	OffsetDelete struct {
		Group      string
		Partitions []TopicPartition
	}

	// Authenticate sets a session's principal after SASL or TLS has verified it. A session without this command is
	// User:ANONYMOUS. It is not a Kafka request: brokers do this step internally.
	//wire:36 runs
	Authenticate struct {
		Principal string // for example User:alice
		Host      string
		ClientID  string
		Super     bool // allow everything, even if super.users does not list the principal
	}

	// CreateACLs adds access rules (protocol key 30). Body: *CodesReply.
	//wire:30 runs
	CreateACLs struct{ Rules []ACL }

	// DeleteACLs removes the rules that match any filter (protocol key 31). Body:
	// *DeleteACLsReply.
	//wire:31 runs
	DeleteACLs struct{ Filters []ACL }

	// DescribeACLs lists the rules that match (protocol key 29). Body: *DescribeACLsReply.
	DescribeACLs struct{ Filter ACL }

	// ACL is an access rule, or a filter for rules. In a filter, an empty field matches any value.
	ACL struct {
		Resource   string // Topic, Group, Cluster, TransactionalId, DelegationToken, User
		Name       string // resource name, or "*" for all resources
		Pattern    string // Literal, Prefixed; in a filter also Match or Any
		Principal  string // User:alice, User:*
		Host       string // client host, or "*" for all hosts
		Operation  string // All, Read, Write, Create, Delete, Alter, Describe, ClusterAction, DescribeConfigs, AlterConfigs, IdempotentWrite
		Permission string // Allow, Deny
	}

	// AlterQuotas sets quotas of clients (protocol key 49). Body: *CodesReply.
	//wire:49 runs
	AlterQuotas struct{ Entries []Quota }

	// DescribeQuotas lists all quotas (protocol key 48). Body: *DescribeQuotasReply.
	DescribeQuotas struct{}

	// Quota is one limit. Key is producer_byte_rate or consumer_byte_rate (bytes per second), or
	// request_percentage. In User and ClientID, "<default>" means the default for all users or clients, and ""
	// means that the quota does not depend on that field.
	Quota struct {
		User     string
		ClientID string
		Key      string
		Value    int64 // the whole part of the limit
		Remove   bool
		// Millionths is the fractional part of the limit, 0 to 999,999. Only request_percentage can have one.
		Millionths int32
	}
)

// QuotaText returns the limit of a quota as a decimal number, such as 1000 or 0.5.
func QuotaText(value int64, millionths int32) string {
	text := strconv.FormatInt(value, 10)
	if millionths > 0 {
		text += "." + strings.TrimRight(strconv.Itoa(1_000_000 + int(millionths))[1:], "0")
	}
	return text
}

type (
	// DeleteACLsReply lists the removed rules.
	DeleteACLsReply struct{ Removed []ACL }

	// DescribeACLsReply lists rules in a fixed order.
	DescribeACLsReply struct{ Rules []ACL }

	// DescribeQuotasReply lists quotas in a fixed order.
	DescribeQuotasReply struct{ Entries []Quota }
)
