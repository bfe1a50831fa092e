package broker

import (
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DescribeUserScramCredentials is served in version 0 (KIP-554). An empty user list means all users.
func init() { on(50, 0, 0, describeUserSCRAM) }

func describeUserSCRAM(c *call, q *kmsg.DescribeUserSCRAMCredentialsRequest, a *kmsg.DescribeUserSCRAMCredentialsResponse) {
	if !c.mayDoOnCluster(describeOperation) {
		a.ErrorCode, a.ErrorMessage = int16(protocol.ClusterAuthorizationFailed), &forbidden
		return
	}
	u := c.server.accounts
	u.mu.Lock()
	defer u.mu.Unlock()
	names := slices.Sorted(maps.Keys(u.scram))
	times := map[string]int{}
	if len(q.Users) > 0 {
		names = []string{}
		for i := range q.Users {
			if times[q.Users[i].Name]++; times[q.Users[i].Name] == 1 {
				names = append(names, q.Users[i].Name)
			}
		}
	}
	for _, name := range names {
		if len(q.Users) == 0 && !c.isUserOfRoom(name) {
			continue
		}
		out := kmsg.DescribeUserSCRAMCredentialsResponseResult{User: name}
		if times[name] > 1 {
			why := "Cannot describe SCRAM credentials for the same user twice in a single request: " + name
			out.ErrorCode, out.ErrorMessage = codeDuplicateResource, &why
			a.Results = append(a.Results, out)
			continue
		}
		for _, m := range []scramMechanism{scram256, scram512} {
			if s := u.scram[name][m]; s != nil && c.isUserOfRoom(name) {
				out.CredentialInfos = append(out.CredentialInfos, kmsg.DescribeUserSCRAMCredentialsResponseResultCredentialInfo{Mechanism: int8(m), Iterations: int32(s.iterations)})
			}
		}
		if out.CredentialInfos == nil {
			why := "Attempt to describe a user credential that does not exist: " + name
			out.ErrorCode, out.ErrorMessage = codeResourceNotFound, &why
		}
		a.Results = append(a.Results, out)
	}
}
