package tools

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// toolConfigs implements kafka-configs.
func toolConfigs(r *runner, o *options) {
	if o.count([]string{"describe", "alter"}) != 1 {
		r.fail("Command must include exactly one action: --describe, --alter")
		return
	}
	kind, name, named := o.entity(r)
	c := r.admin()
	switch {
	case r.err != nil:
	case o.has("alter") && !named:
		r.fail("An entity name must be specified with --alter of " + kind)
	case o.has("alter"):
		r.alterConfigs(c, o, kind, name)
	case named:
		if !o.has("all") && !slices.Contains(c.entities(kind), name) {
			r.say("The " + strings.TrimSuffix(kind, "s") + " '" + name + "' doesn't exist and doesn't have dynamic config.")
			return
		}
		r.describeConfigs(c, kind, name, o.has("all"))
	default:
		for _, name := range c.entities(kind) {
			r.runPart(func() { r.describeConfigs(c, kind, name, o.has("all")) })
		}
	}
}

// entity returns the type and name of the topic, broker or group that the options select. An empty name means the
// defaults for all brokers.
func (o *options) entity(r *runner) (kind, name string, named bool) {
	for _, short := range []string{"topic", "broker", "group"} {
		if name, ok := o.get(short); ok {
			return short + "s", name, true
		}
	}
	if o.has("broker-defaults") {
		return "brokers", "", true
	}
	kind, given := o.get("entity-type")
	switch kind {
	case "topics", "brokers", "groups":
	case "users", "clients":
		r.fail(texts.Say("--entity-type {0} is not supported here. To list or set quotas, use: {1}",
			kind, "show quotas, quota p1 producer_byte_rate=1000"))
	default:
		if !given {
			r.fail("At least one entity type must be specified")
		}
		r.fail(texts.Say("--entity-type {0} is not supported here. Choose from: {1}", texts.Excerpt(kind), "topics, brokers, groups"))
	}
	name, named = o.get("entity-name")
	return kind, name, named || o.has("entity-default")
}

// entities returns the names of all topics, groups or brokers. The broker list ends with "" for the cluster-wide
// defaults. The group list includes groups that have settings but do not exist yet.
func (c *admin) entities(kind string) (names []string) {
	switch kind {
	case "topics":
		for _, t := range c.topics() {
			names = append(names, t.Name)
		}
	case "groups":
		for _, g := range c.groups() {
			names = append(names, g.Group)
		}
		for _, name := range c.r.world.Engine().GroupsWithSettings() {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	default:
		for _, b := range c.brokers() {
			names = append(names, itoa(int64(b.ID)))
		}
		names = append(names, "")
	}
	return names
}

// configs returns all settings of a topic, group or broker, or fails the command. A broker's settings are read
// from that broker. The second result is the Source value that marks a setting as set directly on this topic, group
// or broker.
func (c *admin) configs(kind, name string) (entries []protocol.DescribedConfig, own config.Source) {
	broker, cmd, own := c.first, protocol.Command(&protocol.DescribeConfigs{Topic: name}), config.DynamicTopic
	switch {
	case kind == "groups":
		cmd, own = &protocol.DescribeGroupConfig{Group: name}, config.DynamicGroup
	case kind == "brokers" && name == "":
		cmd, own = &protocol.DescribeBrokerConfigs{}, config.DynamicDefaultBroker
	case kind == "brokers":
		broker, own = c.r.parseBroker(name), config.DynamicBroker
		cmd = &protocol.DescribeBrokerConfigs{Broker: broker}
	}
	if c.r.err != nil {
		return nil, own
	}
	reply := c.request(broker, cmd)
	if body, ok := reply.Body.(*protocol.DescribeConfigsReply); ok {
		return body.Entries, own
	}
	c.failOnCode("", reply.Code, reply.Reason)
	return nil, own
}

func (r *runner) describeConfigs(c *admin, kind, name string, all bool) {
	list, own := c.configs(kind, name)
	var brokers []protocol.DescribedConfig
	switch {
	case r.err != nil:
		return
	case kind == "topics" || kind == "groups":
		brokers, _ = c.configs("brokers", itoa(int64(c.first)))
	case kind == "brokers" && name != "":
		brokers = list
	}
	switch {
	case name == "":
		r.say("Default configs for " + kind + " in the cluster are:")
	case all:
		r.say("All configs for " + strings.TrimSuffix(kind, "s") + " " + name + " are:")
	default:
		r.say("Dynamic configs for " + strings.TrimSuffix(kind, "s") + " " + name + " are:")
	}
	for i := range list {
		s := &list[i]
		if !all && s.Source != own {
			continue
		}
		from := ""
		for _, one := range s.Synonyms(brokers) {
			from += ", " + one.Source.String() + ":" + one.Name + "=" + one.Value
		}
		r.say("  " + s.Name + "=" + s.Value + " sensitive=false synonyms={" + strings.TrimPrefix(from, ", ") + "}")
	}
}

func (r *runner) alterConfigs(c *admin, o *options, kind, name string) {
	var entries []protocol.ConfigEntry
	for add, _ := o.get("add-config"); add != ""; {
		var one string
		one, add = nextConfig(add)
		entry := r.configEntry("--add-config", one)
		if strings.HasPrefix(entry.Value, "[") && strings.HasSuffix(entry.Value, "]") {
			entry.Value = entry.Value[1 : len(entry.Value)-1]
		}
		entries = append(entries, entry)
	}
	for _, list := range o.all("delete-config") {
		for _, key := range strings.Split(list, ",") {
			// Deleting a setting that is not set is not an error.
			entries = append(entries, protocol.ConfigEntry{Name: strings.TrimSpace(key), Unset: true})
		}
	}
	if len(entries) == 0 {
		r.fail("At least one of --add-config, --add-config-file, or --delete-config must be specified with --alter")
	}
	cmd := protocol.Command(&protocol.AlterConfig{Topic: name, Entries: entries})
	switch {
	case kind == "groups":
		cmd = &protocol.AlterGroupConfig{Group: name, Entries: entries}
	case kind == "brokers" && name == "":
		cmd = &protocol.AlterBrokerConfig{Entries: entries}
	case kind == "brokers":
		cmd = &protocol.AlterBrokerConfig{Broker: r.parseBroker(name), Entries: entries}
	}
	switch {
	case !c.sendChange("", cmd):
	case name == "":
		r.say("Completed updating default config for " + kind + " in the cluster.")
	default:
		r.say("Completed updating config for " + strings.TrimSuffix(kind, "s") + " " + name + ".")
	}
}

// nextConfig splits the first name=value pair from a comma-separated list. Commas inside [brackets] are part of
// the value.
func nextConfig(list string) (one, rest string) {
	depth := 0
	for i := range len(list) {
		switch list[i] {
		case '[':
			depth++
		case ']':
			depth--
		case ',':
			if depth == 0 {
				return list[:i], list[i+1:]
			}
		}
	}
	return list, ""
}
