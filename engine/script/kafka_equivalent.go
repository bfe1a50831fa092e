package script

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// equivalent describes how to translate a script line into the equivalent Kafka tool command or Java call.
type equivalent struct {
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
// phrase (texts.Say).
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
	case v.equivalent.write != nil:
		return v.equivalent.write(&l)
	}
	return v.equivalent.expand(&l)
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
		return "admin.alterShareGroupOffsets(" + strconv.Quote(l.word(2)) + ", …)"
	}
	if l.word(1) == "forget" {
		text = text[:strings.LastIndexByte(text, ':')]
	}
	return strings.Replace(text, "consumer", "share", 1)
}

func (s *equivalent) expand(l *Line) string {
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
			out += texts.Quote(word)
		case '%':
			out += texts.Quote(topic + ":" + number)
		default:
			out += "new TopicPartition(" + "\"" + topic + "\"" + ", " + number + ")"
		}
		text = text[i+2:]
	}
	return out + s.options(l)
}

// kafkaSettings returns the settings of a line that Kafka knows, with the values that Kafka's Java clients need.
func kafkaSettings(l *Line) (list []Setting) {
	for _, set := range l.Settings {
		switch set.Value = kafkaValue(set); {
		case set.Name == "commit" && set.Value == "":
			set.Name = "enable.auto.commit"
		case set.Name == "commit":
			set = Setting{"enable.auto.commit", strconv.FormatBool(set.Value == "auto")}
		case set.Name == "partition.assignment.strategy":
			set.Value = client.AssignorClasses(set.Value)
		case set.Name == "partitioner.class" && set.Value == "roundrobin":
			set.Value = "org.apache.kafka.clients.producer.RoundRobinPartitioner"
		case set.Name == "partitioner.class" && set.Value != "": // Kafka 4 has no class for the other partitioners
			continue
		case isOwnSetting(l.word(0)+" "+l.word(1), set.Name) && strings.Contains(" consumer producer share ", " "+l.word(0)+" "):
			continue
		}
		list = append(list, set)
	}
	return list
}

// options returns the settings of a line as options of a tool.
func (s *equivalent) options(l *Line) (out string) {
	mapped := map[string]bool{}
	for _, set := range l.Settings {
		for _, word := range strings.Fields(s.flags) {
			name, option, _ := strings.Cut(word, "=")
			switch mapped[name] = true; {
			case name != set.Name || option == "":
			case strings.Contains(set.Value, ",") && option == "--topic":
				out += " --include " + texts.Quote(strings.ReplaceAll(set.Value, ",", "|"))
			default:
				out += " " + option + " " + texts.Quote(strings.TrimSuffix(kafkaValue(set), "/s"))
			}
		}
	}
	out += s.tail
	for _, set := range kafkaSettings(l) {
		if s.props != "" && !mapped[set.Name] {
			out += s.props + texts.Quote(set.Name+"="+set.Value)
		}
	}
	return out
}
