package protocol

import (
	"strings"
)

// Kafka's names for the resource types, operations, pattern types and permissions of ACLs.
const (
	OnTopic           = "Topic"
	OnGroup           = "Group"
	OnCluster         = "Cluster"
	OnTransactionalID = "TransactionalId"

	OpAll             = "All"
	OpRead            = "Read"
	OpWrite           = "Write"
	OpCreate          = "Create"
	OpDelete          = "Delete"
	OpAlter           = "Alter"
	OpDescribe        = "Describe"
	OpDescribeConfigs = "DescribeConfigs"
	OpAlterConfigs    = "AlterConfigs"
	OpIdempotentWrite = "IdempotentWrite"
	OpClusterAction   = "ClusterAction"

	Literal  = "Literal"
	Prefixed = "Prefixed"
	Allow    = "Allow"
	Deny     = "Deny"
	Wildcard = "*"

	ClusterName = "kafka-cluster"
)

// Covers reports whether the rule applies to the resource with the given name.
func (a *ACL) Covers(name string) bool {
	if a.Pattern == Prefixed {
		return strings.HasPrefix(name, a.Name)
	}
	return a.Name == name || a.Name == Wildcard
}

// CoversOperation reports whether the rule applies to an operation. Allowing Read, Write, Delete or Alter also
// allows Describe, and allowing AlterConfigs also allows DescribeConfigs. A Deny rule has no such implications.
func (a *ACL) CoversOperation(op string) bool {
	switch {
	case a.Operation == op || a.Operation == OpAll:
		return true
	case a.Permission == Deny:
		return false
	case op == OpDescribe:
		return a.Operation == OpRead || a.Operation == OpWrite || a.Operation == OpDelete || a.Operation == OpAlter
	}
	return op == OpDescribeConfigs && a.Operation == OpAlterConfigs
}

// Key returns a string by which rules can be sorted.
func (a *ACL) Key() string {
	return a.Resource + "\x00" + a.Name + "\x00" + a.Pattern + "\x00" + a.Principal + "\x00" + a.Host + "\x00" + a.Operation + "\x00" + a.Permission
}

// Words returns the rule as readable text, such as "Allow User:alice Read Topic orders".
func (a *ACL) Words() []byte {
	s := a.Permission + " " + a.Principal + " " + a.Operation + " " + a.Resource + " " + a.Name
	if a.Pattern == Prefixed {
		s += Wildcard
	}
	if a.Host != Wildcard {
		s += " from " + a.Host
	}
	return []byte(s)
}

// Matches reports whether rule a matches the filter f. An empty field in the filter matches any value.
func (f *ACL) Matches(a *ACL) bool {
	is := func(filter, word string) bool { return filter == "" || filter == "Any" || filter == word }
	if !is(f.Resource, a.Resource) || !is(f.Principal, a.Principal) || !is(f.Host, a.Host) || !is(f.Operation, a.Operation) || !is(f.Permission, a.Permission) {
		return false
	}
	switch {
	case f.Pattern == "Match" && f.Name != "":
		return a.Covers(f.Name)
	case f.Pattern != "Match" && !is(f.Pattern, a.Pattern):
		return false
	}
	return f.Name == "" || f.Name == a.Name
}

// Operations lists the operations that an ACL can allow or deny.
var Operations = [...]string{"All", "Read", "Write", "Create", "Delete", "Alter", "Describe", "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite"}
