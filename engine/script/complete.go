package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/picture"
)

// Candidate is one possible completion of the last word of a line.
type Candidate struct {
	Text string // the whole completed word; the name of a setting ends in "="
	// Hint says what the command, option or setting does. It is plain text or a translatable phrase.
	Hint string
}

// maxCandidates is the maximum number of candidates in a Completion. All first words of lines must fit.
const maxCandidates = 80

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

// Completion collects the completions of the last word of a line. See console.Complete.
type Completion struct {
	World *sim.World
	Word  string // the last word of the line, as typed so far
	List  []Candidate
}

// AddTopics adds the names of all topics that are not internal.
func (c *Completion) AddTopics() { c.addNames(isTopic, "") }

// AddGroups adds the names of all groups.
func (c *Completion) AddGroups() { c.addNames(isGroup, "") }

// AddBrokers adds the ids of all brokers.
func (c *Completion) AddBrokers() { c.addNames(isBroker, "") }

// Add adds text as a candidate if it extends the typed word and is not in the list yet.
func (c *Completion) Add(text, hint string) {
	if text = texts.Name(text); !strings.HasPrefix(text, c.Word) || text == c.Word || len(c.List) == maxCandidates {
		return
	}
	for i := range c.List {
		if c.List[i].Text == text {
			return
		}
	}
	c.List = append(c.List, Candidate{text, hint})
}

// AddAll adds each of the words, after the text before.
func (c *Completion) AddAll(before string, words []string) {
	for _, w := range words {
		c.Add(before+w, "")
	}
}

// AddNouns adds the first words of all script commands.
func (c *Completion) AddNouns() {
	verbsOnce.Do(loadVerbs)
	for i := range verbs {
		if noun := verbs[i].noun(); strings.HasPrefix(noun, c.Word) && (i == 0 || noun != verbs[i-1].noun()) {
			c.Add(noun, nounHint(noun))
		}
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

// CompleteVerb completes a script line that is not a call of a Kafka tool.
func (c *Completion) CompleteVerb(words []string) {
	verbsOnce.Do(loadVerbs)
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
			c.Add(second, firstRow(verbs[i].words).exampleMeaning())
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
	if n < len(minimum)+len(more) && n == len(given) && !strings.Contains(c.Word, "=") {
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
var whyKinds = [...][2]string{{"record", "p"}, {"partition", "p"}, {"hw", "p"}, {"leo", "p"}, {"lso", "p"}, {"start", "p"}, {"place", "gp"}, {"group", "g"}, {"member", "gc"}, {"rebalance", "g"},
	{"topic", "t"}, {"producer", "d"}, {"broker", "b"}}

// addNames adds as candidates all names of the given kind, such as all topics or all brokers.
func (c *Completion) addNames(kind byte, noun string) {
	w := c.World
	switch kind {
	case isTopic, isPartition:
		c.World.Engine().Topics(func(t cluster.TopicView) bool {
			for p := range min(t.Partitions, maxCandidates) {
				if t.Internal && c.Word == "" || kind == isTopic {
					break
				}
				c.Add(protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)}.String(), "")
			}
			if kind == isTopic && !t.Internal {
				c.Add(t.Name, texts.Count(int64(t.Partitions), "{0} partition", "{0} partitions"))
			}
			return true
		})
	case isGroup:
		c.World.Engine().Groups(func(g group.View) bool {
			c.Add(g.Name, g.State.String())
			return true
		})
	case isConsumer, isProducer, isClient, isPlace:
		for _, o := range w.Consumers() {
			if kind != isProducer && (noun == "consumer" || !o.Hidden()) {
				c.Add(o.Name, o.Group+", "+state(o))
			}
		}
		for _, p := range w.Producers() {
			if kind != isConsumer {
				c.Add(p.Name, p.Generator().Topic)
			}
		}
		for _, name := range c.World.Engine().ClientIDsFrom(protocol.WireSessions) {
			if kind == isClient {
				c.Add(name, texts.Say("a Kafka client"))
			}
		}
		if kind == isPlace {
			c.addNames(isBroker, noun)
		}
	case isBroker:
		for _, b := range c.World.Engine().Brokers(nil) {
			c.Add(brokerText(b.ID), brokerStates[b.State])
		}
	case isChosen:
		c.addNames(isBroker, noun)
		c.AddAll("", strings.Fields(sim.Requests))
	case isNew:
		c.Add(c.nextFreeName(noun), "")
	case isSwitch:
		c.AddAll("", []string{"on", "off"})
	case isNoun:
		for i := range verbs {
			c.Add(verbs[i].noun(), "")
		}
	case isWhy:
		c.AddAll("", strings.Fields("record partition hw leo lso start place topic group member producer broker note verdict"))
	case isOperation:
		c.AddAll("", protocol.Operations[:])
	case isResource:
		c.World.Engine().Topics(func(t cluster.TopicView) bool {
			c.Add("topic:"+t.Name, "")
			return true
		})
		c.AddAll("", []string{"topic:", "group:", "transactional-id:", "cluster"})
	}
}

// nextFreeName returns the first unused client name for a noun, such as c3 for "consumer" or p2 for "producer".
func (c *Completion) nextFreeName(noun string) string {
	for n := int64(1); ; n++ {
		name := noun[:1] + itoa(n)
		if c.World.Consumer(name) == nil && c.World.Producer(name) == nil {
			return name
		}
	}
}

// completeSettings completes the name or the value of a name=value setting.
func (c *Completion) completeSettings(v *verb, given []string) {
	name, value, is := strings.Cut(c.Word, "=")
	if is {
		prefix, last := "", strings.LastIndexByte(value, ',')
		if last >= 0 {
			prefix = value[:last+1]
		}
		c.AddValues(v.noun(), name, name+"="+prefix)
		return
	}
	used := " " + strings.Join(given, " ")
	c.visitSettings(v, func(name, hint string) {
		if !strings.Contains(used, " "+name+"=") {
			c.Add(name+"=", hint)
		}
	})
}

// visitSettings calls visit with the name and meaning of each setting of a verb: first the script's own settings,
// then Kafka's.
func (c *Completion) visitSettings(v *verb, visit func(name, hint string)) {
	v.visitOwnSettings(visit)
	if v.settings == "*" {
		c.VisitKafkaSettings(v.noun(), visit)
	}
}

// VisitKafkaSettings calls visit with the name of each Kafka setting of a consumer, producer, topic, group or
// broker, as selected by noun. The hint is the setting's meaning and its default.
func (c *Completion) VisitKafkaSettings(noun string, visit func(name, hint string)) {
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
		ofCluster = c.World.Engine().BrokerConfigs(0)
	}
	for i := range ofClient {
		add(ofClient[i].Name, ofClient[i].Default)
	}
	for i := range ofCluster {
		add(ofCluster[i].Name, ofCluster[i].Kafka)
	}
}

// AddValues adds the possible values of a setting as candidates. Each candidate begins with the text in the
// parameter before.
func (c *Completion) AddValues(noun, name, before string) {
	was := c.Word
	rest := strings.TrimPrefix(c.Word, before)
	c.Word = rest
	from := len(c.List)
	switch name {
	case "topics", "topic", "output":
		c.addNames(isTopic, noun)
	case "assign":
		c.addNames(isPartition, noun)
	case "group":
		c.addNames(isGroup, noun)
	case "sink":
		c.AddAll("", []string{"plain", "idempotent"})
	case "direction":
		c.AddAll("", []string{"out", "in"})
	case "show", "hide":
		c.AddAll("", picture.Names[:])
	case "boxes":
		c.AddAll("", []string{"large", "auto"})
	case "keys", "value":
		c.Add("null", "")
	}
	switch noun {
	case "consumer", "share":
		cfg := client.DefaultConsumerConfig()
		c.AddAll("", cfg.Choices(name))
	case "producer":
		cfg := client.DefaultProducerConfig()
		c.AddAll("", cfg.Choices(name))
	case "topic":
		c.addChoices(config.TopicRules(), name)
	default:
		c.addChoices(c.World.Engine().BrokerConfigs(0), name)
	}
	for i := from; i < len(c.List); i++ {
		c.List[i].Text = before + c.List[i].Text
	}
	c.Word = was
}

func (c *Completion) addChoices(list []protocol.DescribedConfig, name string) {
	for i := range list {
		if list[i].Name == name {
			c.AddAll("", list[i].Words)
		}
	}
}
