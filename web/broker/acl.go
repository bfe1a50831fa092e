package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// Kafka's AclOperation numbers for operations on the cluster. They authorize requests that the engine does not
// handle.
const (
	alterOperation    = 7
	describeOperation = 8
	configsOperation  = 10 // DescribeConfigs
)

var forbidden = "Cluster authorization failed."

// mayDoOnCluster reports whether the client is allowed to perform an ACL operation on the cluster resource.
func (c *call) mayDoOnCluster(operation int) (may bool) {
	c.withEngine(func(e *cluster.Engine) { may = e.Operations(c.session, "Cluster", "")&(1<<operation) != 0 })
	return may
}

// These tables map the protocol's ACL numbers to the engine's names. The engine writes "Any" as an empty string.
// An entry "" marks an invalid number.
var (
	aclResources   = []string{"", "Any", "Topic", "Group", "Cluster", "TransactionalId", "DelegationToken", "User"}
	aclPatterns    = []string{"", "Any", "Match", "Literal", "Prefixed"}
	aclPermissions = []string{"", "Any", "Deny", "Allow"}
	aclOperations  = []string{"", "Any", "All", "Read", "Write", "Create", "Delete", "Alter", "Describe", "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite"}
)

// aclWord returns the engine's name for the ACL number n, or false if n is invalid. "Any" is valid only in a
// filter.
func aclWord(words []string, n int8, filter bool) (string, bool) {
	if n < 1 || int(n) >= len(words) || n == 1 && !filter {
		return "", false
	}
	if n == 1 && &words[0] != &aclPatterns[0] {
		return "", true
	}
	return words[n], true
}

// aclNumber returns the protocol's number for an ACL name, or 0 if the name is unknown.
func aclNumber(words []string, word string) int8 {
	return int8(max(0, slices.Index(words, word)))
}

// aclNumbers holds the enum fields of an ACL as the protocol encodes them.
type aclNumbers struct {
	resource   kmsg.ACLResourceType
	pattern    kmsg.ACLResourcePatternType
	operation  kmsg.ACLOperation
	permission kmsg.ACLPermissionType
}

// toACL converts an ACL or an ACL filter from a request to the engine's type. It returns false if a number is
// invalid. In version 0 all patterns are literal.
func (c *call) toACL(n aclNumbers, name, principal, host string, filter bool) (protocol.ACL, bool) {
	if c.version < 1 {
		n.pattern = kmsg.ACLResourcePatternTypeLiteral
	}
	resource, ok1 := aclWord(aclResources, int8(n.resource), filter)
	pattern, ok2 := aclWord(aclPatterns, int8(n.pattern), filter)
	operation, ok3 := aclWord(aclOperations, int8(n.operation), filter)
	permission, ok4 := aclWord(aclPermissions, int8(n.permission), filter)
	return protocol.ACL{Resource: resource, Name: name, Pattern: pattern, Principal: principal, Host: host, Operation: operation, Permission: permission},
		ok1 && ok2 && ok3 && ok4
}

func numbersOf(a *protocol.ACL) aclNumbers {
	return aclNumbers{
		resource:   kmsg.ACLResourceType(aclNumber(aclResources, a.Resource)),
		pattern:    kmsg.ACLResourcePatternType(aclNumber(aclPatterns, a.Pattern)),
		operation:  kmsg.ACLOperation(aclNumber(aclOperations, a.Operation)),
		permission: kmsg.ACLPermissionType(aclNumber(aclPermissions, a.Permission)),
	}
}
