package script

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// Candidate is one possible completion of the last word of a line.
type Candidate struct {
	Text string // the whole completed word; the name of a setting ends in "="
	// Hint says what the command, option or setting does. It is plain text or a translatable phrase.
	Hint string
}

// maxCandidates is the maximum number of candidates that Complete returns. All first words of lines must fit.
const maxCandidates = 80

// Complete returns the last word of a line as typed so far, and the possible completions of that word. It
// completes verbs, Kafka's tools, the names of things in the world (topics, groups, clients, brokers), and the
// names and values of settings.
func (r *Runner) Complete(line string) (word string, list []Candidate) {
	verbsOnce.Do(loadVerbs)
	c := completion{r: r, e: r.World.Engine()}
	line = strings.TrimPrefix(strings.TrimLeft(line, " \t$"), "fails ")
	tool := isShellLine(line, nil)
	plain, open := maskQuoted(line, tool)
	if open {
		return "", nil // the line ends inside quotes: nothing to complete
	}
	words := strings.FieldsFunc(plain, func(c rune) bool { return c < 0x80 && blank(byte(c)) })
	if line != "" && !blank(plain[len(plain)-1]) {
		c.word = line[len(line)-len(words[len(words)-1]):]
		words = words[:len(words)-1]
	}
	before := []string(nil) // the words before the last command of the line
	for i := len(words) - 1; i >= 0 && before == nil; i-- {
		if isOperator(words[i]) && words[i] != "2>&1" || words[i] == "do" && words[0] == "for" || i == 0 && words[0] == "watch" {
			before, words = words[:i+1], words[i+1:]
		}
	}
	switch piped := before != nil && before[len(before)-1] == "|"; {
	case len(words) == 0 && piped && (before[0] == "echo" || before[0] == "seq"):
		c.addAll("", []string{"kafka-console-producer", "kcat"})
	case len(words) == 0 && piped:
		c.addAll("", append(strings.Split(shell.Builtins, ", "), "kafka-console-producer"))
	case len(words) == 0:
		c.addNouns()
	case words[0] == "echo" && len(words) > 1:
		c.add("|", "")
	case isShellLine(words[0], nil):
		c.completeTool(words)
	default:
		c.completeVerb(words)
	}
	return c.word, c.list
}

// LooksLikeCommand reports whether text begins like a script line: a known command or one of Kafka's tools,
// followed by more text.
func LooksLikeCommand(text string) bool {
	verbsOnce.Do(loadVerbs)
	first, rest, _ := strings.Cut(text, " ")
	return rest != "" && (tools.IsLine(text) || first == "echo" || lists.Any(len(verbs), func(i int) bool { return verbs[i].noun() == first }))
}

// maskQuoted replaces each byte of quoted text in a line, including the quotes, with "_". Blanks and punctuation
// inside quotes then have no special meaning. The result open reports whether the line ends inside quotes. The
// line of a Kafka tool follows shell rules, so single quotes count there too.
func maskQuoted(line string, tool bool) (plain string, open bool) {
	bytes, quote := []byte(line), byte(0)
	for i := 0; i < len(bytes); i++ {
		c := bytes[i]
		switch {
		case quote == 0 && (c == '"' || tool && c == '\''):
			quote = c
		case quote == 0:
			continue
		case c == quote:
			quote = 0
		case c == '\\' && quote == '"' && i+1 < len(bytes):
			bytes[i] = '_'
			i++
		}
		bytes[i] = '_'
	}
	return string(bytes), quote != 0
}

// tableValue returns the value for word in a table of key-value pairs, or "" if the key is missing. The tables are
// not maps because a map would have to be built at startup.
func tableValue(table [][2]string, word string) string {
	for i := range table {
		if table[i][0] == word {
			return table[i][1]
		}
	}
	return ""
}

// completion holds the state of one call to Complete.
type completion struct {
	r    *Runner
	e    *cluster.Engine
	word string // the last word of the line, as typed so far
	list []Candidate
}

// add adds text as a candidate if it extends the typed word and is not in the list yet.
func (c *completion) add(text, hint string) {
	if text = texts.Name(text); !strings.HasPrefix(text, c.word) || text == c.word || len(c.list) == maxCandidates {
		return
	}
	for i := range c.list {
		if c.list[i].Text == text {
			return
		}
	}
	c.list = append(c.list, Candidate{text, hint})
}

func (c *completion) addAll(before string, words []string) {
	for _, w := range words {
		c.add(before+w, "")
	}
}

func (c *completion) addNouns() {
	for i := range verbs {
		if noun := verbs[i].noun(); strings.HasPrefix(noun, c.word) && (i == 0 || noun != verbs[i-1].noun()) {
			c.add(noun, nounHint(noun))
		}
	}
	for _, t := range tools.All() {
		c.add(t.Name, tools.Help(t.Name))
	}
}

// nounHint returns the meaning of a command of one word. For any other first word, it returns the second words.
func nounHint(noun string) string {
	if row := firstRow(noun); row != nil && len(commandRows(noun)) < 3 {
		return row.exampleMeaning()
	}
	list := ""
	for i := range verbs {
		if second, ok := strings.CutPrefix(verbs[i].words, noun+" "); ok {
			list += ", " + second
		}
	}
	return strings.TrimPrefix(list, ", ")
}

// completeVerb completes a script line that is not a call of a Kafka tool.
func (c *completion) completeVerb(words []string) {
	if words[0] == "goal" && len(words) > 1 { // after its description, "goal" has the same syntax as "expect"
		words = words[1:]
		words[0] = "expect"
	}
	var v *verb
	for i := range verbs {
		first, second, _ := strings.Cut(verbs[i].words, " ")
		switch {
		case first != words[0]:
		case len(words) == 1 && second != "":
			c.add(second, firstRow(verbs[i].words).exampleMeaning())
		case second == "" && (v == nil || v.words == first) || len(words) > 1 && second == words[1]:
			if v == nil || second != "" {
				v = &verbs[i]
			}
		}
	}
	if v == nil {
		return
	}
	given := words[v.count():]
	n := 0
	for n < len(given) && !strings.Contains(given[n], "=") {
		n++
	}
	minimum, more, _ := strings.Cut(v.form, "|")
	if n < len(minimum)+len(more) && n == len(given) && !strings.Contains(c.word, "=") {
		kind := (minimum + more)[n]
		kinds := tableValue(wordKinds[:], v.words)
		if v.words == "why" && n > 0 {
			kinds = "?" + tableValue(whyKinds[:], given[0])
		}
		if n < len(kinds) {
			kind = kinds[n]
		}
		c.addNames(kind, v.noun())
	}
	if n >= len(minimum) {
		c.completeSettings(v, given)
	}
}

// These letters stand for argument types that only completion uses. They extend the letters of verb.form (see
// args.go).
const (
	isClient    = 'x' // a consumer or a producer
	isPlace     = 'y' // a client or a broker
	isChosen    = 'q' // a broker or a request
	isNew       = 'n' // a name that is not in use yet
	isSwitch    = '!'
	isNoun      = 'h'
	isWhy       = '?'
	isOperation = '@'
	isResource  = ':'
)

// wordKinds holds the argument types of some script commands, one letter per argument. It lists the commands whose
// field form is not precise enough for completion.
var wordKinds = [...][2]string{
	{"topic delete", "t"}, {"topic partitions", "t"}, {"topic config", "t"}, {"group delete", "g"}, {"group reset", "gp"}, {"broker config", "b"},
	{"consumer add", "n"}, {"producer add", "n"}, {"producer freeze", "d"}, {"producer thaw", "d"}, {"share add", "n"}, {"link cut", "yy"}, {"link heal", "yy"}, {"link drop", "xqq"}, {"link duplicate", "xb"}, {"link reorder", "xb"},
	{"link delay", "xqq"}, {"link jitter", "xb"}, {"skew", "x"}, {"user", "x"}, {"quota", "x"}, {"trace", "!"}, {"help", "h"}, {"why", "?"}, {"acl allow", "w@:"}, {"acl deny", "w@:"}, {"acl remove", "w@:"},
}

// whyKinds holds the argument types for each question of the "why" command, one letter per argument.
var whyKinds = [...][2]string{{"record", "p"}, {"partition", "p"}, {"hw", "p"}, {"leo", "p"}, {"lso", "p"}, {"start", "p"}, {"place", "gp"}, {"group", "g"}, {"member", "gc"}, {"owned", "gp"},
	{"topic", "t"}, {"producer", "d"}, {"broker", "b"}}

// addNames adds as candidates all names of the given kind, such as all topics or all brokers.
func (c *completion) addNames(kind byte, noun string) {
	w := c.r.World
	switch kind {
	case isTopic, isPartition:
		c.e.Topics(func(t cluster.TopicView) bool {
			for p := range min(t.Partitions, maxCandidates) {
				if t.Internal && c.word == "" || kind == isTopic {
					break
				}
				c.add(protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)}.String(), "")
			}
			if kind == isTopic && !t.Internal {
				c.add(t.Name, texts.Count(int64(t.Partitions), "{0} partition", "{0} partitions"))
			}
			return true
		})
	case isGroup:
		c.e.Groups(func(g cluster.GroupView) bool {
			c.add(g.Name, g.State.String())
			return true
		})
	case isConsumer, isProducer, isClient, isPlace:
		for _, o := range w.Consumers() {
			if kind != isProducer && (noun == "consumer" || !w.Hidden(o)) {
				c.add(o.Name, o.Group+", "+state(o))
			}
		}
		for _, p := range w.Producers() {
			if kind != isConsumer {
				c.add(p.Name, p.Generator().Topic)
			}
		}
		for _, name := range c.e.ClientIDsFrom(sim.WireBase) {
			if kind == isClient {
				c.add(name, texts.Say("a Kafka client"))
			}
		}
		if kind == isPlace {
			c.addNames(isBroker, noun)
		}
	case isBroker:
		for _, b := range c.e.Brokers(nil) {
			c.add(brokerText(b.ID), brokerStates[b.State])
		}
	case isChosen:
		c.addNames(isBroker, noun)
		c.addAll("", strings.Fields(sim.Requests))
	case isNew:
		c.add(c.nextFreeName(noun), "")
	case isSwitch:
		c.addAll("", []string{"on", "off"})
	case isNoun:
		for i := range verbs {
			c.add(verbs[i].noun(), "")
		}
		for _, t := range tools.All() {
			c.add(t.Name, "")
		}
	case isWhy:
		c.addAll("", strings.Fields("record partition hw leo lso start place topic group member producer broker note verdict"))
	case isOperation:
		c.addAll("", strings.Fields("All Read Write Create Delete Alter Describe ClusterAction DescribeConfigs AlterConfigs IdempotentWrite"))
	case isResource:
		c.e.Topics(func(t cluster.TopicView) bool {
			c.add("topic:"+t.Name, "")
			return true
		})
		c.addAll("", []string{"topic:", "group:", "transactional-id:", "cluster"})
	}
}

// nextFreeName returns the first unused client name for a noun, such as c3 for "consumer" or p2 for "producer".
func (c *completion) nextFreeName(noun string) string {
	for n := int64(1); ; n++ {
		name := noun[:1] + itoa(n)
		if c.r.World.Consumer(name) == nil && c.r.World.Producer(name) == nil {
			return name
		}
	}
}

// completeSettings completes the name or the value of a name=value setting.
func (c *completion) completeSettings(v *verb, given []string) {
	name, value, is := strings.Cut(c.word, "=")
	if is {
		prefix, last := "", strings.LastIndexByte(value, ',')
		if last >= 0 {
			prefix = value[:last+1]
		}
		c.addValues(v.noun(), name, name+"="+prefix)
		return
	}
	used := " " + strings.Join(given, " ")
	c.visitSettings(v, func(name, hint string) {
		if !strings.Contains(used, " "+name+"=") {
			c.add(name+"=", hint)
		}
	})
}

// visitSettings calls visit with the name and meaning of each setting of a verb: first the script's own settings,
// then Kafka's.
func (c *completion) visitSettings(v *verb, visit func(name, hint string)) {
	v.visitOwnSettings(visit)
	if v.settings == "*" {
		c.visitKafkaSettings(v.noun(), visit)
	}
}

// visitKafkaSettings calls visit with the name of each Kafka setting of a consumer, producer, topic, group or
// broker, as selected by noun. The hint is the setting's meaning and its default.
func (c *completion) visitKafkaSettings(noun string, visit func(name, hint string)) {
	command := noun + " config"
	add := func(name, standard string) {
		hint, _ := settingMeaning(command, name)
		if standard != "" {
			hint = texts.Say("{0} Default: {1}", hint, standard)
		}
		visit(name, hint)
	}
	var ofClient []client.Setting
	var ofCluster []protocol.DescribedConfig
	switch noun {
	case "consumer", "share":
		cfg := client.DefaultConsumerConfig()
		ofClient = cfg.Settings()
	case "producer":
		cfg := client.DefaultProducerConfig()
		ofClient = cfg.Settings()
	case "topic":
		ofCluster = config.TopicRules()
	case "group":
		ofCluster = new(config.Group).Describe(new(config.Brokers))
	case "broker", "cluster", "compare":
		ofCluster = c.e.BrokerConfigs(0)
	}
	for i := range ofClient {
		add(ofClient[i].Name, ofClient[i].Default)
	}
	for i := range ofCluster {
		add(ofCluster[i].Name, ofCluster[i].Kafka)
	}
}

// addValues adds the possible values of a setting as candidates. Each candidate begins with the text in the
// parameter before.
func (c *completion) addValues(noun, name, before string) {
	was := c.word
	rest := strings.TrimPrefix(c.word, before)
	c.word = rest
	from := len(c.list)
	switch name {
	case "topics", "topic", "output":
		c.addNames(isTopic, noun)
	case "assign":
		c.addNames(isPartition, noun)
	case "group":
		c.addNames(isGroup, noun)
	case "sink":
		c.addAll("", []string{"plain", "idempotent"})
	case "direction":
		c.addAll("", []string{"out", "in"})
	case "keys", "value":
		c.add("null", "")
	}
	switch noun {
	case "consumer", "share":
		cfg := client.DefaultConsumerConfig()
		c.addAll("", cfg.Choices(name))
	case "producer":
		cfg := client.DefaultProducerConfig()
		c.addAll("", cfg.Choices(name))
	case "topic":
		c.addChoices(config.TopicRules(), name)
	default:
		c.addChoices(c.e.BrokerConfigs(0), name)
	}
	for i := from; i < len(c.list); i++ {
		c.list[i].Text = before + c.list[i].Text
	}
	c.word = was
}

func (c *completion) addChoices(list []protocol.DescribedConfig, name string) {
	for i := range list {
		if list[i].Name == name {
			c.addAll("", list[i].Words)
		}
	}
}
