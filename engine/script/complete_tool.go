package script

import (
	"strings"

	"partita/engine/cluster"
	"partita/engine/console/tools"
)

// completeTool completes the command line of a Kafka tool.
func (c *completion) completeTool(words []string) {
	for i, w := range words {
		if w == "<<<" { // skip the here-string, which is not a flag; more flags may follow it
			if i+1 == len(words) {
				return
			}
			words = append(words[:i:i], words[i+2:]...)
			break
		}
	}
	name, _ := tools.CutName(words[0])
	if t := tools.Find(name); t != nil {
		c.completeFlags(t, words[1:])
	}
}

func (c *completion) completeFlags(t *tools.Tool, given []string) {
	if t.Name == "kcat" {
		c.completeKcat(given)
		return
	}
	if n := len(given); n > 0 && strings.HasPrefix(given[n-1], "--") {
		if kind := t.Kind(given[n-1][2:]); kind == tools.Value || kind == tools.Values {
			c.completeFlagValue(given[n-1][2:], given)
			return
		}
	}
	if name, _, is := strings.Cut(c.word, "="); is && strings.HasPrefix(name, "--") {
		word := c.word
		c.word = word[len(name)+1:]
		from := len(c.list)
		c.completeFlagValue(name[2:], given)
		for i := from; i < len(c.list); i++ {
			c.list[i].Text = name + "=" + c.list[i].Text
		}
		c.word = word
		return
	}
	if t.Name == "kafka-transactions" && len(given) == 0 {
		c.addAll("", tools.TransactionVerbs)
	}
	if t.Name == "kafka-cluster" && len(given) == 0 {
		c.addAll("", strings.Split(tools.ClusterVerbs, ", "))
	}
	used := " " + strings.Join(given, " ") + " "
	for _, o := range t.Options() {
		if o.Kind == tools.Values || !strings.Contains(used, " --"+o.Name+" ") {
			c.add("--"+o.Name, tools.Help(o.Name))
		}
	}
}

// completeFlagValue completes the value of a command-line flag.
func (c *completion) completeFlagValue(flag string, given []string) {
	after := func(name string) string {
		for i, w := range given {
			if w == "--"+name && i+1 < len(given) {
				return given[i+1]
			}
		}
		return ""
	}
	switch flag {
	case "topic":
		c.addNames(isTopic, "")
	case "group":
		c.addNames(isGroup, "")
	case "broker":
		c.addNames(isBroker, "")
	case "entity-type":
		c.addAll("", []string{"topics", "brokers"})
	case "entity-name":
		if after("entity-type") == "brokers" {
			c.addNames(isBroker, "")
		} else {
			c.addNames(isTopic, "")
		}
	case "election-type":
		c.addAll("", []string{"preferred", "unclean"})
	case "isolation-level":
		c.addAll("", []string{"read_uncommitted", "read_committed"})
	case "offset":
		c.addAll("", []string{"earliest", "latest"})
	case "bootstrap-server":
		c.add("localhost:9092", "")
	case "group-type":
		c.addAll("", []string{"classic", "consumer", "share"})
	case "broker-id":
		c.addNames(isBroker, "")
	case "property", "reader-property", "formatter-property":
		c.addAll("", strings.Fields("parse.key=true key.separator=: null.marker= print.key=true print.offset=true print.partition=true print.timestamp=true print.value="))
	case "partition":
		if t, ok := c.e.Topic(after("topic")); ok {
			for p := range t.Partitions {
				c.add(itoa(int64(p)), "")
			}
		}
	case "transactional-id", "transactionalId":
		c.e.Transactions(func(t cluster.TransactionView) bool {
			c.add(t.TransactionalID, t.State.String())
			return true
		})
	case "add-config", "delete-config", "config", "producer-property", "consumer-property":
		noun := "topic"
		if after("entity-type") == "brokers" || after("broker") != "" {
			noun = "broker"
		}
		c.completeConfigs(flag, noun)
	}
}

// completeConfigs completes a flag value that is a comma-separated list of name=value settings.
func (c *completion) completeConfigs(flag, noun string) {
	if flag == "producer-property" || flag == "consumer-property" {
		noun = strings.TrimSuffix(flag, "-property")
	}
	before := c.word[:strings.LastIndexByte(c.word, ',')+1]
	name, _, is := strings.Cut(c.word[len(before):], "=")
	if is {
		c.addValues(noun, name, before+name+"=")
		return
	}
	equals := "="
	if flag == "delete-config" {
		equals = ""
	}
	c.visitKafkaSettings(noun, func(name, hint string) { c.add(before+name+equals, hint) })
}

func (c *completion) completeKcat(given []string) {
	if n := len(given); n > 0 && given[n-1] == "-t" {
		c.addNames(isTopic, "")
		return
	}
	for _, flag := range strings.Fields("-P -C -L -t -p -o -c -K -f -b") {
		c.add(flag, tools.Help(flag))
	}
}
