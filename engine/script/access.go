package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

func accessVerbs() []verb {
	return []verb{
		{words: "user", form: "ww", run: user, equivalent: equivalent{text: "sasl.jaas.config=… username=@2, of @1"}},
		aclVerb("allow", "Allow"),
		aclVerb("deny", "Deny"),
		{words: "acl remove", form: "|www", settings: "host", run: removeACLs,
			equivalent: equivalent{write: sameACLRemoval}},
		{words: "quota", form: "|w", settings: "user producer_byte_rate consumer_byte_rate request_percentage", run: quota, equivalent: equivalent{write: sameQuota}},
	}
}

// user sets the principal of a client, as if the client had authenticated with SASL or TLS.
func user(r *Runner, a *args) {
	if !r.World.SetUser(a.words[0], principal(a.words[1])) {
		r.Fail(r.noClient(a.words[0]))
	}
}

// principal adds the prefix "User:" to a name that lacks it.
func principal(name string) string {
	if strings.HasPrefix(name, "User:") {
		return name
	}
	return "User:" + name
}

var (
	resources = [...]string{"topic:Topic", "group:Group", "cluster:Cluster", "transactional-id:TransactionalId"}
)

// parseACL parses words such as "alice Read topic:orders". A resource name that ends with * is a prefix pattern.
func (r *Runner) parseACL(words []string, a *args) (parseACL protocol.ACL) {
	parseACL = protocol.ACL{Host: "*", Pattern: "Literal"}
	if host, ok := a.setting("host"); ok {
		parseACL.Host = host
	}
	for i, word := range words {
		switch i {
		case 0:
			parseACL.Principal = principal(word)
		case 1:
			for _, o := range protocol.Operations {
				if strings.ToLower(o) == strings.ToLower(word) {
					parseACL.Operation = o
				}
			}
			if parseACL.Operation == "" {
				r.Fail(texts.Say("{0} is not an operation. Choose from: {1}", texts.Excerpt(word), strings.Join(protocol.Operations[:], ", ")))
			}
		case 2:
			kind, name, _ := strings.Cut(word, ":")
			for _, k := range resources {
				if full, ok := strings.CutPrefix(k, kind+":"); ok {
					parseACL.Resource, parseACL.Name = full, name
				}
			}
			if stem, ok := strings.CutSuffix(name, "*"); ok && stem != "" {
				parseACL.Name, parseACL.Pattern = stem, "Prefixed"
			}
			if parseACL.Resource == "Cluster" {
				parseACL.Name = "kafka-cluster"
			}
			if parseACL.Resource == "" || parseACL.Name == "" {
				r.Fail(texts.Say("{0} is not a resource. Use topic:orders, topic:ord*, group:billing, transactional-id:t1 or cluster.", texts.Excerpt(word)))
			}
		}
	}
	return parseACL
}

// accessNow returns "allowed" or "denied" for words such as "alice Read topic:orders". The name of a simulated
// client stands for its user.
func accessNow(r *Runner, a *args) string {
	request := r.parseACL(a.words[:3], a)
	request.Principal, request.Host = or(r.World.User(a.words[0]), request.Principal), sim.ClientHost
	if r.World.Engine().Allows(&request) {
		return "allowed"
	}
	return "denied"
}

func aclVerb(second, permission string) verb {
	words := "acl " + second
	return verb{words: words, form: "www", settings: "host",
		equivalent: equivalent{write: func(l *Line) string { return aclText(l, "--add", second) }},
		run: func(r *Runner, a *args) {
			rule := r.parseACL(a.words, a)
			rule.Permission = permission
			if r.err == nil {
				r.callForCodes(&protocol.CreateACLs{Rules: []protocol.ACL{rule}})
			}
		}}
}

// callForCodes sends a command whose reply is a list of error codes. The line fails with the first error.
func (r *Runner) callForCodes(cmd protocol.Command) {
	r.failWithCode(r.World.Call(cmd, func(reply *protocol.Reply) {
		if body, ok := reply.Body.(*protocol.CodesReply); ok {
			for _, code := range body.Codes {
				r.failWithCode(code, refuses)
			}
		}
	}), refuses)
}

// removeACLs deletes the ACLs that match the principal, operation and resource in the script line. An omitted
// argument matches everything.
func removeACLs(r *Runner, a *args) {
	filter := r.parseACL(a.words, a)
	if filter.Resource == "" {
		filter.Pattern = "Any"
	}
	if _, ok := a.setting("host"); !ok {
		filter.Host = ""
	}
	if r.err == nil {
		r.failWithCode(r.World.Call(&protocol.DeleteACLs{Filters: []protocol.ACL{filter}}, nil), refuses)
	}
}

// quota sets quotas for a client id, a user, or both. An empty value removes a quota.
func quota(r *Runner, a *args) {
	cmd := &protocol.AlterQuotas{}
	user, _ := a.setting("user")
	for _, s := range a.Settings {
		if s.Name == "user" {
			continue
		}
		q := protocol.Quota{User: user, ClientID: a.word(0), Key: s.Name, Remove: s.Value == ""}
		// Kafka's quotas are doubles. Only the percentage can have a fraction.
		if n, err := config.ParseDouble(s.Value, 6); err == nil && n > 0 && n <= 1_000_000<<40 && (n%1_000_000 == 0 || s.Name == "request_percentage") {
			q.Value, q.Millionths = n/1_000_000, int32(n%1_000_000)
		} else if !q.Remove && s.Name == "request_percentage" {
			r.Fail(texts.Say("{0} must be a number above 0, not {1}.", s.Name, texts.Excerpt(s.Value)))
		} else if !q.Remove {
			q.Value = r.Number(s.Name, s.Value, 1, 1<<40)
		}
		cmd.Entries = append(cmd.Entries, q)
	}
	if cmd.Entries == nil || user == "" && a.word(0) == "" {
		r.Fail(texts.Say("quota needs a client or a user, and a limit. Example: quota p1 producer_byte_rate=1000"))
	}
	if r.err == nil {
		r.callForCodes(cmd)
	}
}

// aclText returns the kafka-acls command for the rule of a line. Each permission is "allow" or "deny".
func aclText(l *Line, action string, permissions ...string) string {
	var r Runner
	a := args{Line: l, words: l.Words[2:]}
	rule, text := r.parseACL(a.words, &a), "kafka-acls"+server+" "+action
	for _, permission := range permissions {
		text += " --" + permission + "-principal " + texts.Quote(rule.Principal)
		if host, ok := l.setting("host"); ok {
			text += " --" + permission + "-host " + texts.Quote(host)
		}
	}
	switch text += " --operation " + texts.Quote(rule.Operation); {
	case rule.Resource == "Cluster":
		return text + " --cluster"
	case rule.Pattern == "Prefixed":
		text += " --resource-pattern-type prefixed"
	}
	kind, _, _ := strings.Cut(a.words[2], ":")
	return text + " --" + kind + " " + texts.Quote(rule.Name)
}

// sameACLRemoval returns the Kafka equivalent of "acl remove". Kafka's tool needs a resource.
func sameACLRemoval(l *Line) string {
	if len(l.Words) < 5 {
		return "admin.deleteAcls(filters)"
	}
	return aclText(l, "--remove", "allow", "deny")
}

// sameQuota returns the Kafka equivalent of "quota".
func sameQuota(l *Line) string {
	var entities []string
	limits := Line{}
	for _, s := range l.Settings {
		if s.Name == "user" {
			entities = append(entities, "users"+entityName(s.Value))
		} else {
			limits.Settings = append(limits.Settings, s)
		}
	}
	if len(l.Words) > 1 {
		entities = append(entities, "clients"+entityName(l.Words[1]))
	}
	return configText(&limits, strings.Join(entities, " --entity-type "))
}

func entityName(name string) string {
	if name == "<default>" {
		return " --entity-default"
	}
	return " --entity-name " + texts.Quote(name)
}
