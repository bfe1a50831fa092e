package console

import (
	"strings"

	"partita/engine/cluster"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/script"
	"partita/engine/sim"
)

type completion struct{ script.Completion }

const blanks = " \t\r"

// Complete returns the last word of a line as typed so far, and the possible completions of that word. It
// completes verbs, Kafka's tools, the names of things in the world (topics, groups, clients, brokers), and the
// names and values of settings.
func Complete(w *sim.World, line string) (word string, list []script.Candidate) {
	c := completion{script.Completion{World: w}}
	line = strings.TrimPrefix(strings.TrimLeft(line, " \t$"), "fails ")
	tool := isShellLine(line, nil)
	plain, open := maskQuoted(line, tool)
	if open {
		return "", nil // the line ends inside quotes: nothing to complete
	}
	words := strings.FieldsFunc(plain, func(c rune) bool { return strings.ContainsRune(blanks, c) })
	if line != "" && strings.TrimRight(plain, blanks) == plain {
		c.Word = line[len(line)-len(words[len(words)-1]):]
		words = words[:len(words)-1]
	}
	before := []string(nil) // the words before the last command of the line
	for i := len(words) - 1; i >= 0 && before == nil; i-- {
		if script.IsOperator(words[i]) && words[i] != "2>&1" || words[i] == "do" && words[0] == "for" || i == 0 && words[0] == "watch" {
			before, words = words[:i+1], words[i+1:]
		}
	}
	switch piped := before != nil && before[len(before)-1] == "|"; {
	case len(words) == 0 && piped && (before[0] == "echo" || before[0] == "seq"):
		c.AddAll("", []string{"kafka-console-producer", "kcat"})
	case len(words) == 0 && piped:
		c.AddAll("", append(strings.Split(shell.Builtins, ", "), "kafka-console-producer"))
	case len(words) == 0:
		c.AddNouns()
		for _, t := range tools.All() {
			c.Add(t.Name, tools.Help(t.Name))
		}
	case words[0] == "echo" && len(words) > 1:
		c.Add("|", "")
	case isShellLine(words[0], nil):
		c.completeTool(words)
	default:
		c.CompleteVerb(words)
		for _, t := range tools.All() {
			if len(words) == 1 && words[0] == "help" {
				c.Add(t.Name, "")
			}
		}
	}
	return c.Word, c.List
}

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
	if name, _, is := strings.Cut(c.Word, "="); is && strings.HasPrefix(name, "--") {
		word := c.Word
		c.Word = word[len(name)+1:]
		from := len(c.List)
		c.completeFlagValue(name[2:], given)
		for i := from; i < len(c.List); i++ {
			c.List[i].Text = name + "=" + c.List[i].Text
		}
		c.Word = word
		return
	}
	if t.Name == "kafka-transactions" && len(given) == 0 {
		c.AddAll("", tools.TransactionVerbs)
	}
	if t.Name == "kafka-cluster" && len(given) == 0 {
		c.AddAll("", strings.Split(tools.ClusterVerbs, ", "))
	}
	used := " " + strings.Join(given, " ") + " "
	for _, o := range t.Options() {
		if o.Kind == tools.Values || !strings.Contains(used, " --"+o.Name+" ") {
			c.Add("--"+o.Name, tools.Help(o.Name))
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
		c.AddTopics()
	case "group":
		c.AddGroups()
	case "broker":
		c.AddBrokers()
	case "entity-type":
		c.AddAll("", []string{"topics", "brokers"})
	case "entity-name":
		if after("entity-type") == "brokers" {
			c.AddBrokers()
		} else {
			c.AddTopics()
		}
	case "election-type":
		c.AddAll("", []string{"preferred", "unclean"})
	case "isolation-level":
		c.AddAll("", []string{"read_uncommitted", "read_committed"})
	case "offset":
		c.AddAll("", []string{"earliest", "latest"})
	case "bootstrap-server":
		c.Add("localhost:9092", "")
	case "group-type":
		c.AddAll("", []string{"classic", "consumer", "share"})
	case "broker-id":
		c.AddBrokers()
	case "property", "reader-property", "formatter-property":
		c.AddAll("", strings.Fields("parse.key=true key.separator=: null.marker= print.key=true print.offset=true print.partition=true print.timestamp=true print.value="))
	case "partition":
		if t, ok := c.World.Engine().Topic(after("topic")); ok {
			for p := range t.Partitions {
				c.Add(itoa(int64(p)), "")
			}
		}
	case "transactional-id", "transactionalId":
		c.World.Engine().Transactions(func(t cluster.TransactionView) bool {
			c.Add(t.TransactionalID, t.State.String())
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
	before := c.Word[:strings.LastIndexByte(c.Word, ',')+1]
	name, _, is := strings.Cut(c.Word[len(before):], "=")
	if is {
		c.AddValues(noun, name, before+name+"=")
		return
	}
	equals := "="
	if flag == "delete-config" {
		equals = ""
	}
	c.VisitKafkaSettings(noun, func(name, hint string) { c.Add(before+name+equals, hint) })
}

func (c *completion) completeKcat(given []string) {
	if n := len(given); n > 0 && given[n-1] == "-t" {
		c.AddTopics()
		return
	}
	for _, flag := range strings.Fields("-P -C -L -t -p -o -c -K -f -b") {
		c.Add(flag, tools.Help(flag))
	}
}
