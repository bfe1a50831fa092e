package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// Explanation says what one line does. Its texts are phrases or plain text, and are empty if they do not apply.
type Explanation struct {
	Text     string    // the meaning, with the line's own names
	Kafka    string    // the equivalent in Kafka's tools or Java client
	Settings []Setting // the line's settings, each with its meaning as the value
	Problem  string    // the reason why the line is malformed
	Missing  string    // a topic, group or client that the line needs and the world lacks now
}

// Explain explains a line without running it. The line can be unfinished.
func (r *Runner) Explain(line string) Explanation {
	verbsOnce.Do(loadVerbs)
	line = strings.TrimSpace(line)
	switch name, value := headerField(line); {
	case name == "button" && value == noButtons:
		return Explanation{Text: commandMeaning("# button:", &Line{Words: []string{value}})}
	case name == "button":
		return r.explainButton(value)
	case name == "title" || name == "caption" || name == "view":
		return Explanation{Text: commandMeaning("# "+name+":", &Line{}), Problem: HeaderTypo(line)}
	case IsStart(line):
		return Explanation{Text: commandMeaning(StartMark, &Line{})}
	case strings.HasPrefix(line, "#"):
		return Explanation{Text: commandMeaning("#", &Line{}), Problem: HeaderTypo(line)}
	}
	tool := strings.TrimPrefix(line, "fails ")
	if _, text, isTyped := CutTerminal(tool); isTyped && (text[0] == '>' || !r.isShellLine(text)) {
		return Explanation{Text: commandMeaning("terminal", &Line{})}
	} else if isTyped {
		tool = text
	}
	if r.isShellLine(tool) {
		return r.Console.ExplainShellLine(tool)
	}
	l, err := Parse(line)
	if err != nil {
		return Explanation{Problem: texts.ErrorPhrase(err)}
	}
	e := r.explainLine(&l)
	if e.Problem == "" && e.Kafka == "" {
		e.Kafka = r.Equivalent(line)
	}
	return e
}

// explainButton explains the value of a "# button:" line, which is an optional label and a line.
func (r *Runner) explainButton(value string) Explanation {
	if label, ok := strings.CutPrefix(value, `"`); ok {
		_, value, _ = strings.Cut(label, `"`)
	}
	text := commandMeaning("# button:", &Line{})
	switch value = strings.TrimSpace(value); {
	case value == "" || value[0] == '#':
		return Explanation{Text: text, Problem: texts.Say("A button needs a line. Example: # button: consumer crash c1")}
	case value == "consumer add": // the figure chooses the name, the group and the topic
		return Explanation{Text: text}
	}
	e := r.Explain(value)
	e.Text = texts.Say("{0} {1}", text, e.Text)
	return e
}

func (r *Runner) explainLine(l *Line) (e Explanation) {
	if len(l.Words) == 0 {
		return e
	}
	probe := Runner{World: r.World, Console: r.Console}
	v := probe.find(l)
	if probe.err != nil {
		e.Problem = texts.ErrorPhrase(probe.err)
	} else if probe.resolveArgs(v, l); probe.unmet {
		e.Missing = texts.ErrorPhrase(probe.err)
	} else if probe.err != nil {
		e.Problem = texts.ErrorPhrase(probe.err)
	}
	command, rest := l.Words[0]+" "+l.word(1), &Line{Words: l.Words[min(2, len(l.Words)):], Settings: l.Settings}
	if firstRow(command) == nil {
		command, rest.Words = l.Words[0], l.Words[1:]
	}
	e.Text = commandMeaning(command, rest)
	if inner := innerLine(command, rest); inner != nil {
		text := e.Text
		if e = r.explainLine(inner); e.Text != "" {
			text = texts.Say("{0} {1}", text, e.Text)
		}
		e.Text = text
		if command == "goal" || command == "promise" {
			bounds := Setting{"<= >=", texts.Say("A number can be a bound, as in lag<=5 or members>=3.")}
			e.Settings = append([]Setting{bounds}, e.Settings...)
		}
		return e
	}
	if command == "producer add" && sticksToPartition(l) {
		e.Text = texts.Say("{0} {1}", e.Text, texts.Say("Without keys=, all records go to one partition until they fill batch.size."))
	}
	for _, s := range l.Settings {
		meaning, _ := settingMeaning(command, s.Name)
		if meaning == "" {
			var wrong string
			meaning, wrong = explainUnmodelled(l.Words[0], s)
			e.Problem = or(e.Problem, wrong)
		}
		e.Settings = append(e.Settings, Setting{s.Name, meaning})
	}
	return e
}

// sticksToPartition reports whether the producer of a line sends records without keys through Kafka's default
// partitioner, which changes the partition only after batch.size bytes (KIP-794).
func sticksToPartition(l *Line) bool {
	keys, _ := l.setting("keys")
	partitioner, _ := l.setting("partitioner.class")
	return (keys == "" || keys == "null") && partitioner == ""
}

// innerLine returns the line that a command such as "goal" or "fails" contains. It returns nil for other commands.
func innerLine(command string, rest *Line) *Line {
	words := rest.Words
	switch {
	case len(words) == 0:
		return nil
	case command == "goal" || command == "promise":
		if words = words[1:]; rest.word(1) != "expect" {
			words = append([]string{"expect"}, words...)
		}
	case command == "fails" && len(words) > 1 && isErrorName(words[0]):
		words = words[1:]
	case command != "fails" && command != "other":
		return nil
	}
	return &Line{Words: words, Settings: rest.Settings}
}

// explainUnmodelled explains a setting that the table of meanings lacks. Clients and topics accept some of Kafka's
// settings without modelling them, and refuse all others with the text in wrong.
func explainUnmodelled(noun string, s Setting) (meaning, wrong string) {
	var err error
	switch noun {
	case "consumer", "share":
		err = applyConsumerSetting(new(client.ConsumerConfig), s)
	case "producer":
		err = new(client.ProducerConfig).Set(s.Name, kafkaValue(s))
	case "topic":
		_, wrong = config.Topic{}.With([]protocol.ConfigEntry{entry(s)}, new(config.Topic))
	default:
		return "", ""
	}
	if err != nil {
		wrong = texts.ErrorPhrase(err)
	}
	if wrong != "" {
		return "", wrong
	}
	return texts.Say("This setting is accepted, and has no effect here."), ""
}
