package tools

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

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
	if o.has("consumer") && !(o.has("topic") && o.has("group")) {
		r.fail("With --consumer you must specify a --topic and a --group")
		return
	}
	rules := r.aclRules(o, patterns)
	switch {
	case r.err != nil:
	case lists.Any(len(rules), func(i int) bool { return rules[i].Name == "" || rules[i].Principal == "" || rules[i].Host == "" }):
		r.fail("The resource name, principal and host of an ACL cannot be empty.") // an empty field would match all ACLs
	case len(rules) == 0:
		r.fail("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.")
	case o.has("add"):
		r.addACLs(c, patterns, rules)
	default:
		r.did.Sent = true
		reply := c.request(c.first, &protocol.DeleteACLs{Filters: rules})
		c.failOnCode("", reply.Code, reply.Reason)
	}
}

// aclPatterns returns an ACL for each resource on the command line. Only the resource fields of these ACLs are
// set.
func (r *runner) aclPatterns(o *options) (list []protocol.ACL) {
	kind := "Literal"
	if text, ok := o.get("resource-pattern-type"); ok {
		switch kind = strings.ToLower(text); kind {
		case "literal", "prefixed", "any", "match":
			kind = strings.ToUpper(kind[:1]) + kind[1:]
		default:
			r.fail(texts.Say("--resource-pattern-type {0} is unknown. Choose from: {1}", texts.Excerpt(text), "literal, prefixed, match, any"))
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
				word := strings.ToLower(permission)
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

// aclOperations returns the ACL operations for a resource type. These are the values of --operation, plus the
// operations implied by --consumer, --producer and --idempotent. The default is the operation All.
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
		i := lists.Index(len(protocol.Operations), func(i int) bool { return strings.ToLower(protocol.Operations[i]) == strings.ToLower(text) })
		if i < 0 {
			r.fail(texts.Say("{0} is not an operation. Choose from: {1}", texts.Excerpt(text), strings.Join(protocol.Operations[:], ", ")))
			return nil
		}
		add(protocol.Operations[i])
	}
	if len(list) == 0 {
		return []string{"All"}
	}
	return list
}

// findACLs returns the ACLs that match any of the filters, or fails the command.
func (c *admin) findACLs(filters []protocol.ACL) (rules []protocol.ACL) {
	for _, filter := range filters {
		reply := c.request(c.first, &protocol.DescribeACLs{Filter: filter})
		if body, ok := reply.Body.(*protocol.DescribeACLsReply); ok {
			rules = append(rules, body.Rules...)
		}
		c.failOnCode("", reply.Code, reply.Reason)
	}
	return rules
}

// addACLs creates the ACL rules that do not exist yet. The parameter patterns lists the resources that the rules
// apply to.
func (r *runner) addACLs(c *admin, patterns, rules []protocol.ACL) {
	existing, cmd := c.findACLs(patterns), &protocol.CreateACLs{}
	for i := range rules {
		if a := &rules[i]; lists.Any(len(existing), func(j int) bool { return existing[j] == *a }) {
			r.say("Acl (pattern=" + aclResourceText(a) + ", entry=" + aclEntryText(a) + ") already exists.")
		} else {
			cmd.Rules = append(cmd.Rules, *a)
		}
	}
	if r.err != nil || cmd.Rules == nil {
		return
	}
	r.did.Sent = true
	if reply := c.request(c.first, cmd); !c.failOnReply("", &reply) {
		r.printACLs("Adding ACLs for resource `", "`: ", " ", cmd.Rules)
	}
}

// listACLs prints the ACLs that match the resource patterns. Without patterns, it prints all ACLs.
func (r *runner) listACLs(c *admin, o *options, patterns []protocol.ACL) {
	if len(patterns) == 0 {
		patterns = []protocol.ACL{{Pattern: "Any"}}
	}
	rules := c.findACLs(patterns)
	if !o.has("principal") {
		r.printACLs("Current ACLs for resource `", "`:", "", rules)
	}
	for _, principal := range o.all("principal") {
		var own []protocol.ACL
		for i := range rules {
			if rules[i].Principal == principal {
				own = append(own, rules[i])
			}
		}
		r.say("ACLs for principal `" + principal + "`")
		r.printACLs("Current ACLs for resource `", "`:", "", own)
	}
}

func aclResourceText(a *protocol.ACL) string {
	return "ResourcePattern(resourceType=" + upperSnakeCase(a.Resource) + ", name=" + a.Name + ", patternType=" + upperSnakeCase(a.Pattern) + ")"
}

func aclEntryText(a *protocol.ACL) string {
	return "(principal=" + a.Principal + ", host=" + a.Host + ", operation=" + upperSnakeCase(a.Operation) + ", permissionType=" + upperSnakeCase(a.Permission) + ")"
}

// printACLs prints ACLs, with a heading for each resource.
func (r *runner) printACLs(before, after, indent string, rules []protocol.ACL) {
	said := ""
	for i := range rules {
		a := &rules[i]
		resource := aclResourceText(a)
		if resource != said {
			if said != "" {
				r.say("")
			}
			r.say(before + resource + after)
			said = resource
		}
		r.say(indent + "\t" + aclEntryText(a))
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
