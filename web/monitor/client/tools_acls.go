package client

import (
	"cmp"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// This file sends the requests of the kafka-acls tool.

// aclFilter converts an ACL or a filter to Kafka's form. An empty field matches any value.
func aclFilter(a *protocol.ACL) kmsg.DeleteACLsRequestFilter {
	// An unknown name becomes the value UNKNOWN, which brokers reject.
	resource, _ := kmsg.ParseACLResourceType(cmp.Or(a.Resource, "Any"))
	pattern, _ := kmsg.ParseACLResourcePatternType(cmp.Or(a.Pattern, "Any"))
	operation, _ := kmsg.ParseACLOperation(cmp.Or(a.Operation, "Any"))
	permission, _ := kmsg.ParseACLPermissionType(cmp.Or(a.Permission, "Any"))
	return kmsg.DeleteACLsRequestFilter{ResourceType: resource, ResourceName: nilIfEmpty(a.Name), ResourcePatternType: pattern,
		Principal: nilIfEmpty(a.Principal), Host: nilIfEmpty(a.Host), Operation: operation, PermissionType: permission}
}

// camelCase converts the name of a Java constant to the engine's style: TRANSACTIONAL_ID becomes TransactionalId.
func camelCase(constant string) (name string) {
	for word := range strings.FieldsFuncSeq(constant, func(c rune) bool { return c == '_' }) {
		name += word[:1] + strings.ToLower(word[1:])
	}
	return name
}

func (t *ToolCluster) describeACLs(to brokerOf, cmd *protocol.DescribeACLs) (protocol.Body, error) {
	f := aclFilter(&cmd.Filter)
	q := &kmsg.DescribeACLsRequest{ResourceType: f.ResourceType, ResourceName: f.ResourceName, ResourcePatternType: f.ResourcePatternType,
		Principal: f.Principal, Host: f.Host, Operation: f.Operation, PermissionType: f.PermissionType}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil {
		return nil, err
	}
	body := &protocol.DescribeACLsReply{}
	for _, r := range a.Resources {
		for _, acl := range r.ACLs {
			body.Rules = append(body.Rules, protocol.ACL{Resource: camelCase(r.ResourceType.String()), Name: r.ResourceName, Pattern: camelCase(r.ResourcePatternType.String()),
				Principal: acl.Principal, Host: acl.Host, Operation: camelCase(acl.Operation.String()), Permission: camelCase(acl.PermissionType.String())})
		}
	}
	slices.SortFunc(body.Rules, func(a, b protocol.ACL) int { return strings.Compare(a.Key(), b.Key()) })
	return body, codeError(a.ErrorCode, a.ErrorMessage)
}

// createACLs creates rules, and returns the first error of any rule.
func (t *ToolCluster) createACLs(to brokerOf, cmd *protocol.CreateACLs) error {
	q := kmsg.NewPtrCreateACLsRequest()
	for _, rule := range cmd.Rules {
		f := aclFilter(&rule)
		q.Creations = append(q.Creations, kmsg.CreateACLsRequestCreation{ResourceType: f.ResourceType, ResourceName: rule.Name, ResourcePatternType: f.ResourcePatternType,
			Principal: rule.Principal, Host: rule.Host, Operation: f.Operation, PermissionType: f.PermissionType})
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil || len(a.Results) != len(q.Creations) {
		return cmp.Or(err, errIncomplete)
	}
	for _, result := range a.Results {
		err = cmp.Or(err, codeError(result.ErrorCode, result.ErrorMessage))
	}
	return err
}

// deleteACLs deletes the matching rules, and returns the first error of any filter or rule.
func (t *ToolCluster) deleteACLs(to brokerOf, cmd *protocol.DeleteACLs) error {
	q := kmsg.NewPtrDeleteACLsRequest()
	for i := range cmd.Filters {
		q.Filters = append(q.Filters, aclFilter(&cmd.Filters[i]))
	}
	a, err := q.RequestWith(t.ctx, to)
	if err != nil || len(a.Results) != len(q.Filters) {
		return cmp.Or(err, errIncomplete)
	}
	for _, result := range a.Results {
		err = cmp.Or(err, codeError(result.ErrorCode, result.ErrorMessage))
		for _, rule := range result.MatchingACLs {
			err = cmp.Or(err, codeError(rule.ErrorCode, rule.ErrorMessage))
		}
	}
	return err
}
