package script

import (
	"strconv"
	"strings"

	"partita/engine/client"
	"partita/engine/protocol"
)

// same describes how to translate a script line into the equivalent Kafka tool command or Java call.
type same struct {
	// text is the template of the translation. @N inserts word N of the line, counted from 0. %N inserts that word
	// as topic:partition, and $N inserts it as a Java TopicPartition.
	text  string
	flags string // maps settings to tool options, as in topics=--topic; an empty option omits the setting
	props string // the tool option that passes any other name=value setting
	tail  string // text inserted once, before the settings that the option in props passes
	write func(l *Line) string
}

const server = " --bootstrap-server localhost:9092"

// Equivalent returns the Kafka tool command or Java call that has the same effect as a script line. It returns ""
// if Kafka has no equivalent or the line is invalid. If the result contains English words, it is a translatable
// phrase (sim.Say).
func Equivalent(line string) string {
	verbsOnce.Do(loadVerbs)
	var r Runner
	l, err := Parse(line)
	if err != nil || len(l.Words) == 0 {
		return ""
	}
	v := r.find(&l)
	switch {
	case r.err != nil:
		return ""
	case v.same.write != nil:
		return v.same.write(&l)
	}
	return v.same.expand(&l)
}

// Equivalent returns the Kafka tool command or Java call that has the same effect as a script line. Unlike the
// package-level function, it uses kafka-share-groups if the line names an existing share group. That tool cannot
// shift offsets, and deletes offsets only for whole topics.
func (r *Runner) Equivalent(line string) string {
	text := Equivalent(line)
	if !strings.HasPrefix(text, "kafka-consumer-groups ") {
		return text
	}
	l, _ := Parse(line)
	if g, there := r.World.Engine().Group(l.word(2)); !there || g.Kind != protocol.GroupShare {
		return text
	}
	if _, by := l.setting("shift"); by {
		return "admin.alterShareGroupOffsets(\"" + l.word(2) + "\", …)"
	}
	if l.word(1) == "forget" {
		text = text[:strings.LastIndexByte(text, ':')]
	}
	return strings.Replace(text, "consumer", "share", 1)
}

func (s *same) expand(l *Line) string {
	out := ""
	for text := s.text; text != ""; {
		i := strings.IndexAny(text, "@%$")
		if i < 0 || i+1 == len(text) || text[i+1] < '0' || text[i+1] > '9' {
			out += text
			break
		}
		out += text[:i]
		word := l.word(int(text[i+1] - '0'))
		var r Runner
		topic, p := r.splitPartition(word)
		number := itoa(int64(p))
		switch text[i] {
		case '@':
			out += arg(word)
		case '%':
			out += arg(topic + ":" + number)
		default:
			out += "new TopicPartition(" + "\"" + topic + "\"" + ", " + number + ")"
		}
		text = text[i+2:]
	}
	return out + s.options(l)
}

func (s *same) options(l *Line) (out string) {
	rest := ""
	for _, set := range l.Settings {
		value, option := kafkaValue(set), s.props
		name := set.Name
		if name == "commit" {
			name, value = "enable.auto.commit", strconv.FormatBool(value == "auto")
		}
		if name == "partition.assignment.strategy" {
			value = client.AssignorClasses(value)
		}
		if isOwnSetting(l.word(0)+" "+l.word(1), name) && l.word(1) == "add" {
			option = "" // Kafka's clients lack this setting, unless flags maps it to an option
		}
		for _, word := range strings.Fields(s.flags) {
			if setting, flag, _ := strings.Cut(word, "="); setting == name {
				name, option = "", flag
			}
		}
		switch {
		case option == "":
		case name != "":
			rest += option + arg(name+"="+value)
		case strings.Contains(value, ",") && option == "--topic":
			out += " --include " + arg(strings.ReplaceAll(value, ",", "|"))
		default:
			out += " " + option + " " + arg(strings.TrimSuffix(value, "/s"))
		}
	}
	return out + s.tail + rest
}

// arg returns s as one shell argument, in quotes if necessary.
func arg(s string) string {
	for i := range len(s) {
		c := s[i] | 0x20 // converts an ASCII letter to lower case
		if !(c >= 'a' && c <= 'z' || s[i] >= '0' && s[i] <= '9' || strings.IndexByte("._-,=:/", s[i]) >= 0) {
			return shellQuoted(s)
		}
	}
	return s
}

func shellQuoted(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
