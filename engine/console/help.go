package console

import (
	"cmp"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/script"
)

// Help implements script.Console.
func (*Console) Help(r *script.Runner, words []string) (answered bool) {
	var lines []string
	switch asked := strings.Join(words, " "); {
	case asked == "":
		lines = tools.Overview()
	case tools.Find(words[0]) != nil:
		lines, answered = tools.Find(words[0]).Usage(), true
	case asked == "shell" || shell.IsLine(asked):
		lines, answered = tools.ShellHelp(), true
	}
	for _, line := range lines {
		r.Print(line)
	}
	return answered
}

// Reference returns the meaning of every command, of Kafka's tools and of every setting.
func Reference() []script.Section {
	section := script.Section{Title: texts.Say("Kafka's tools, with their real flags")}
	for _, t := range tools.All() {
		section.Meanings = append(section.Meanings, script.Meaning{Name: t.Name, Example: t.Name + " --help", Text: tools.Help(t.Name)})
	}
	return script.Reference(section)
}

// ExplainShellLine implements script.Console.
func (*Console) ExplainShellLine(line string) (e script.Explanation) {
	plain, _ := maskQuoted(line, true)
	if words, prefix := cutContainer(strings.Fields(shell.WithoutPrompt(plain))); prefix != "" {
		plain = strings.Join(words, " ")
	} else if isSetup(line) {
		return script.Explanation{Text: setupAnswer(words)}
	}
	for _, word := range strings.Fields(texts.Replace(plain, "(", " ", ")", " ", ";", " ", "|", " ")) {
		name, _ := tools.CutName(word)
		option, isOption := strings.CutPrefix(word, "--")
		option, _, _ = strings.Cut(option, "=")
		if e.Text == "" && tools.Find(name) != nil {
			e.Text = texts.Say("{0}: {1}", name, tools.Help(name))
		} else if isOption && len(e.Settings) < script.MaxSettings {
			e.Settings = append(e.Settings, script.Setting{Name: "--" + option, Value: tools.Help(option)})
		}
	}
	e.Text = cmp.Or(e.Text, texts.Say("This line runs as it would in bash. Use: {0}", "help shell"))
	return e
}
