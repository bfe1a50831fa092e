package editor

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/script"
	"partita/engine/sim"
)

// sentenceOf returns a command as a short instruction for the list of steps, and the settings that this instruction
// leaves out. A command without a short form gets its meaning from the reference.
func sentenceOf(r *script.Runner, text string) (sentence, settings string) {
	l, err := script.Parse(text)
	if err != nil || len(l.Words) == 0 {
		return "", ""
	}
	c := command{l}
	if sentence = cmp.Or(c.recordSentence(), c.clientSentence(), c.clusterSentence()); sentence == "" {
		sentence = r.Explain(text).Text
	}
	c.Words = nil
	return sentence, strings.TrimSpace(c.String())
}

// command is a line from which a sentence takes the settings that it names.
type command struct{ script.Line }

func (c *command) word(i int) string { return append(slices.Clone(c.Words), "", "", "", "")[i] }

// take removes a setting, and returns its value, or "".
func (c *command) take(name string) (value string) {
	if i := slices.IndexFunc(c.Settings, func(s script.Setting) bool { return s.Name == name }); i >= 0 {
		value = c.Settings[i].Value
		c.Settings = slices.Delete(slices.Clone(c.Settings), i, i+1)
	}
	return value
}

func (c *command) recordSentence() string {
	value := c.word(2)
	if c.word(0) == "producer" && c.word(1) == "send" {
		value = c.word(3)
	} else if c.word(0) != "send" {
		return ""
	}
	switch key := c.take("key"); {
	case c.take("value") == "null":
		return texts.Say("Send a tombstone for the key {0}", key)
	case key == "":
		return texts.Say("Send {0} without a key", value)
	default:
		return texts.Say("Send {0} with the key {1}", value, key)
	}
}

func (c *command) clientSentence() string {
	name := c.word(2)
	switch c.word(0) + " " + c.word(1) {
	case "consumer add", "share add":
		c.take("topics")
		return texts.Say("{0} starts in the group {1}", name, c.take("group"))
	case "group add":
		return texts.Say("{0} starts in the group {1}", cmp.Or(c.word(3), texts.Say("A consumer")), name)
	case "producer add":
		return texts.Say("The producer {0} starts, for {1}", name, c.take("topic"))
	case "consumer set", "producer set", "topic config", "broker config":
		return texts.Say("New settings for {0}", name)
	case "consumer leave":
		return texts.Say("Close {0}", name)
	case "consumer crash", "producer crash":
		return texts.Say("Crash {0}", name)
	case "consumer restart":
		return texts.Say("Start {0} again", name)
	case "consumer freeze", "producer freeze":
		return texts.Say("Freeze {0}", name)
	case "consumer stop", "producer pause":
		return texts.Say("Pause {0}", name)
	case "consumer thaw", "consumer poll", "producer thaw", "producer resume":
		return texts.Say("Let {0} go on", name)
	}
	return ""
}

func (c *command) clusterSentence() string {
	if ms, ok := sim.WaitOf(c.String()); ok {
		return texts.Say("Wait {0}", texts.Span(int64(ms)))
	}
	count := func(n string) string {
		number, _ := texts.ParseUpTo(cmp.Or(n, "1"), 1<<30)
		return texts.Count(int64(number), "{0} partition", "{0} partitions")
	}
	switch name := c.word(2); strings.TrimSpace(c.word(0) + " " + c.word(1)) {
	case "cluster":
		return texts.Say("Settings of the cluster")
	case "picture":
		if key := c.take("key"); key != "" {
			return texts.Say("Outline the key {0}", key)
		}
		return texts.Say("Change what the picture shows")
	case "settle owners":
		return texts.Say("Wait until Kafka has reacted")
	case "settle traffic":
		return texts.Say("Let it arrive")
	case "link cut":
		if c.word(3) == "" {
			return texts.Say("Cut off {0}", name)
		}
	case "topic create":
		return texts.Say("The topic {0}, with {1}", name, count(c.take("partitions")))
	case "topic partitions":
		return texts.Say("{0} gets {1}", name, count(c.word(3)))
	case "broker crash":
		return texts.Say("Crash broker {0}", name)
	case "broker stop":
		return texts.Say("Shut down broker {0}", name)
	case "broker start":
		return texts.Say("Start broker {0}", name)
	}
	return ""
}
