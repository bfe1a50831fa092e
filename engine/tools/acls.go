package tools

import (
	"strings"

	"partita/engine/ascii"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// Operations lists the operations that an ACL can allow or deny.
var Operations = [...]string{"All", "Read", "Write", "Create", "Delete", "Alter", "Describe", "ClusterAction", "DescribeConfigs", "AlterConfigs", "IdempotentWrite"}

// toolACLs implements kafka-acls.
func toolACLs(r *runner, o *options) {
	if !o.requireOne(r, "add", "remove", "list") {
		return
	}
	c := r.admin()
	patterns := r.aclPatterns(o)
	if r.err != nil {
		return
	}
	if o.has("list") {
		r.listACLs(c, o, patterns)
		return
	}
	if len(patterns) == 0 {
		r.fail("You must specify at least one resource: --topic <topic> or --cluster or --group <group>")
		return
	}
	rules := r.aclRules(o, patterns)
	switch {
	case r.err != nil:
	case len(rules) == 0:
		r.fail("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.")
	case o.has("add"):
		r.changed = true
		reply := c.request(c.first, &protocol.CreateACLs{Rules: rules})
		if body, ok := reply.Body.(*protocol.CodesReply); !ok {
			c.failOnCode("", reply.Code, reply.Reason)
		} else if i := lists.Index(len(body.Codes), func(i int) bool { return body.Codes[i] != protocol.None }); i >= 0 {
			c.failOnCode("", body.Codes[i], "")
		} else {
			r.printACLs("Adding ACLs for resource `", "`: ", " ", rules)
		}
	default:
		r.changed = true
		reply := c.request(c.first, &protocol.DeleteACLs{Filters: rules})
		c.failOnCode("", reply.Code, reply.Reason)
	}
}

// aclPatterns returns an ACL for each resource on the command line. Only the resource fields of these ACLs are
// set.
func (r *runner) aclPatterns(o *options) (list []protocol.ACL) {
	kind := "Literal"
	if text, ok := o.get("resource-pattern-type"); ok {
		switch kind = ascii.Lower(text); kind {
		case "literal", "prefixed", "any", "match":
			kind = strings.ToUpper(kind[:1]) + kind[1:]
		default:
			r.fail(sim.Say("--resource-pattern-type {0}: there are {1}", clip(text), "literal, prefixed, match, any"))
		}
	}
	for _, one := range [...][2]string{{"topic", "Topic"}, {"group", "Group"}, {"transactional-id", "TransactionalId"}} {
		for _, name := range o.all(one[0]) {
			list = append(list, protocol.ACL{Resource: one[1], Name: name, Pattern: kind})
		}
	}
	if o.has("cluster") || o.has("idempotent") {
		list = append(list, protocol.ACL{Resource: "Cluster", Name: "kafka-cluster", Pattern: "Literal"})
	}
	return list
}

// aclRules returns an ACL for each combination of resource, operation, principal and host on the command line.
func (r *runner) aclRules(o *options, patterns []protocol.ACL) (rules []protocol.ACL) {
	for i := range patterns {
		for _, operation := range r.aclOperations(o, patterns[i].Resource) {
			for _, permission := range [...]string{"Allow", "Deny"} {
				word := ascii.Lower(permission)
				hosts := o.all(word + "-host")
				if len(hosts) == 0 {
					hosts = []string{"*"}
				}
				for _, who := range o.all(word + "-principal") {
					for _, host := range hosts {
						rule := patterns[i]
						rule.Principal, rule.Host, rule.Operation, rule.Permission = who, host, operation, permission
						rules = append(rules, rule)
					}
				}
			}
		}
	}
	return rules
}

// aclOperations returns the operations named by --operation, plus the operations that --consumer, --producer and
// --idempotent imply for a resource type. The default is All.
func (r *runner) aclOperations(o *options, resource string) (list []string) {
	add := func(names ...string) {
		for _, name := range names {
			if !lists.Any(len(list), func(i int) bool { return list[i] == name }) {
				list = append(list, name)
			}
		}
	}
	switch {
	case o.has("consumer") && resource == "Topic":
		add("Read", "Describe")
	case o.has("consumer") && resource == "Group":
		add("Read")
	}
	switch {
	case o.has("producer") && resource == "Topic":
		add("Write", "Describe", "Create")
	case o.has("producer") && resource == "TransactionalId":
		add("Write", "Describe")
	case o.has("idempotent") && resource == "Cluster":
		add("IdempotentWrite")
	}
	for _, text := range o.all("operation") {
		i := lists.Index(len(Operations), func(i int) bool { return ascii.Lower(Operations[i]) == ascii.Lower(text) })
		if i < 0 {
			r.fail(sim.Say("{0} is not an operation: there are {1}", clip(text), strings.Join(Operations[:], ", ")))
			return nil
		}
		add(Operations[i])
	}
	if len(list) == 0 {
		return []string{"All"}
	}
	return list
}

// listACLs prints the ACLs that match the resource patterns. Without patterns, it prints all ACLs.
func (r *runner) listACLs(c *admin, o *options, patterns []protocol.ACL) {
	if len(patterns) == 0 {
		patterns = []protocol.ACL{{Pattern: "Any"}}
	}
	for _, filter := range patterns {
		reply := c.request(c.first, &protocol.DescribeACLs{Filter: filter})
		body, ok := reply.Body.(*protocol.DescribeACLsReply)
		if !ok {
			c.failOnCode("", reply.Code, reply.Reason)
			return
		}
		var rules []protocol.ACL
		for _, rule := range body.Rules {
			if who := o.all("principal"); len(who) == 0 || lists.Any(len(who), func(i int) bool { return who[i] == rule.Principal }) {
				rules = append(rules, rule)
			}
		}
		r.printACLs("Current ACLs for resource `", "`:", "", rules)
	}
}

// printACLs prints ACLs, with a heading for each resource.
func (r *runner) printACLs(before, after, indent string, rules []protocol.ACL) {
	said := ""
	for i := range rules {
		a := &rules[i]
		resource := "ResourcePattern(resourceType=" + upperSnakeCase(a.Resource) + ", name=" + a.Name + ", patternType=" + upperSnakeCase(a.Pattern) + ")"
		if resource != said {
			if said != "" {
				r.say("")
			}
			r.say(before + resource + after)
			said = resource
		}
		r.say(indent + "\t(principal=" + a.Principal + ", host=" + a.Host + ", operation=" + upperSnakeCase(a.Operation) + ", permissionType=" + upperSnakeCase(a.Permission) + ")")
	}
	if said != "" {
		r.say("")
	}
}

// upperSnakeCase converts a name to the style of Java constants: TransactionalId becomes TRANSACTIONAL_ID.
func upperSnakeCase(word string) string {
	text := ""
	for i, c := range word {
		if i > 0 && 'A' <= c && c <= 'Z' {
			text += "_"
		}
		text += string(c)
	}
	return strings.ToUpper(text)
}
