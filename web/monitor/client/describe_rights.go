package client

import (
	"context"
	"math"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Filtered says which lists Kafka may shorten for this user. Kafka omits the topics and groups that a user is not
// allowed to describe, and reports no error.
type Filtered struct{ Topics, Groups bool }

// Filtered finds out whether the user is allowed to see all topics and all groups.
//
// ListGroups returns all groups to a user with Describe on the cluster (KIP-231). Topics have no such rule, so
// Filtered tests the broker's authorizer with a Metadata request. It asks for the name "*", which only a wildcard
// ACL covers. It also asks for one name per topic ACL, because any of these ACLs can exclude the user.
func (c *Cluster) Filtered(ctx context.Context) (Filtered, error) {
	lists, _, err := askAnyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (h Filtered, err error) {
		describesCluster, err := mayDescribeCluster(ctx, to)
		if err != nil {
			return h, err
		}
		names := []string{"*"}
		if h.Groups = !describesCluster; describesCluster { // DescribeAcls needs the same permission
			guarded, err := guardedTopics(ctx, to)
			if err != nil {
				return h, err
			}
			names = append(names, guarded...)
		}
		m, err := metadata(ctx, to, slices.Compact(slices.Sorted(slices.Values(names))))
		h.Topics = slices.ContainsFunc(m.Topics, func(t Topic) bool { return IsAuthorizationError(t.Err) })
		return h, err
	})
	return lists, err
}

// describe is the bit for Kafka's AclOperation.DESCRIBE in a bit set of authorized operations.
const describe = 1 << 8

// mayDescribeCluster reports whether the user's authorized operations on the cluster include Describe (KIP-430).
func mayDescribeCluster(ctx context.Context, to kmsg.Requestor) (bool, error) {
	q := kmsg.NewPtrDescribeClusterRequest()
	q.IncludeClusterAuthorizedOperations = true
	a, err := q.RequestWith(ctx, to)
	if err != nil {
		return false, err
	}
	operations := a.ClusterAuthorizedOperations
	return operations == math.MinInt32 || operations&describe != 0, kerr.ErrorForCode(a.ErrorCode)
}

// guardedTopics returns a topic name for each resource pattern that has a topic ACL. A cluster without an
// authorizer has no ACLs.
func guardedTopics(ctx context.Context, to kmsg.Requestor) (names []string, err error) {
	q := kmsg.NewPtrDescribeACLsRequest()
	q.ResourceType, q.ResourcePatternType = kmsg.ACLResourceTypeTopic, kmsg.ACLResourcePatternTypeAny
	q.Operation, q.PermissionType = kmsg.ACLOperationAny, kmsg.ACLPermissionTypeAny
	a, err := q.RequestWith(ctx, to)
	if err != nil || a.ErrorCode == kerr.SecurityDisabled.Code {
		return nil, err
	}
	for _, r := range a.Resources {
		name := r.ResourceName
		if r.ResourcePatternType == kmsg.ACLResourcePatternTypePrefixed {
			name += "*" // no topic has this name, so no literal ACL changes the result
		}
		names = append(names, name)
	}
	return names, kerr.ErrorForCode(a.ErrorCode)
}
