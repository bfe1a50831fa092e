package grader

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// This file lists what each user is allowed to do. Each right is a weakness, so a player can grant only the rights
// that the task's start or the author's way has. The brokers' authorizer answers, so the form of the ACLs does not
// matter. A client that borrows another service's login needs new rights for that login, which shows here too.

// probedOperations leaves out Describe and DescribeConfigs, which neither read records nor change anything.
var probedOperations = [...]string{
	protocol.OpRead, protocol.OpWrite, protocol.OpCreate, protocol.OpDelete, protocol.OpAlter, protocol.OpAlterConfigs,
	protocol.OpClusterAction,
}

// appendRights appends the rights of each principal that an ACL names. p is the world's profile so far.
func appendRights(list []string, w *sim.World, p, start *profile) []string {
	for _, acl := range w.Engine().ACLs() {
		if !slices.Contains(p.principals, acl.Principal) && !isSuperUser(w, acl.Principal) {
			p.principals = append(p.principals, acl.Principal)
		}
	}
	for _, principal := range p.principals {
		user := p.formerPrincipal(principal, start)
		probe := func(resource, name string, operations []string) {
			for _, op := range operations {
				if acl := (protocol.ACL{Resource: resource, Name: name, Principal: principal, Operation: op}); w.Engine().Allows(&acl) {
					list = append(list, texts.Say("The ACLs allow {0} the operation {1} on {2}, which this task does not need.", user, op, resourceOf(&acl)))
				}
			}
		}
		all := probedOperations[:]
		probe(protocol.OnCluster, protocol.ClusterName, all)
		probe(protocol.OnTopic, protocol.Wildcard, all)
		probe(protocol.OnGroup, protocol.Wildcard, all)
		probe(protocol.OnTransactionalID, protocol.Wildcard, all)
		for i := range start.topics {
			probe(protocol.OnTopic, start.topics[i].Name, all)
			probe(protocol.OnTopic, shortPrefix(start.topics[i].Name), all)
		}
		for _, group := range start.groups() {
			probe(protocol.OnGroup, group, all[:1]) // a reader of a group can already move the group's offsets
			probe(protocol.OnGroup, shortPrefix(group), all)
		}
	}
	return list
}

// shortPrefix returns the first half of a name and a star. A prefixed ACL that covers it is nearly a wildcard.
func shortPrefix(name string) string { return name[:len(name)/2] + "*" }

// formerPrincipal returns the principal that a new principal replaces in a group. It returns any other principal
// unchanged. So a service can get a new login with the rights of its old login.
func (p *profile) formerPrincipal(principal string, start *profile) string {
	if principal == sim.Anonymous || slices.Contains(start.principals, principal) {
		return principal
	}
	for i := range p.consumers {
		for k := range start.consumers {
			if is, was := &p.consumers[i], &start.consumers[k]; is.principal == principal && is.group == was.group {
				return was.principal
			}
		}
	}
	return principal
}

func isSuperUser(w *sim.World, principal string) bool {
	for _, c := range w.Engine().BrokerConfigs(0) {
		if c.Name == "super.users" {
			return slices.Contains(strings.Split(c.Value, ";"), principal)
		}
	}
	return false
}

func resourceOf(acl *protocol.ACL) string { return acl.Resource + ":" + acl.Name }
