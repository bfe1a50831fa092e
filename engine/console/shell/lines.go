package shell

import (
	"strings"

	"partita/engine/script/cmdline"
)

// CutLine returns the first line of a text with its continuations, and the index of the line break that ends it.
// A line continues after a backslash, an open quote or a pipe, and to the end of a loop or a here-document. isShell
// reports whether a line has the syntax of this package. Other lines continue as cmdline.Cut describes.
func CutLine(text string, isShell func(line string) bool) (line string, end int) {
	if line, end = cmdline.Cut(text); cmdline.IsComment(line) || !isShell(line) {
		return line, end
	}
	command := WithoutPrompt(text)
	p := parser{text: command}
	if p.line(); p.unfinished {
		return text, len(text)
	}
	// After a syntax error, the parser stands in the middle of a line.
	stop := len(text) - len(command) + p.at + len(p.restOfLine())
	if p.err == nil || stop > end {
		end = stop
	}
	return text[:end], end
}

// cutPrompt removes a prompt that manuals print before a command: "$ ", "% ", "> ", "user@host:~$ " or "[root@host dir]# ".
func cutPrompt(line string) (command, prompt string) {
	line = strings.TrimLeft(line, " \t")
	end := strings.IndexAny(line, " \n")
	if close := strings.Index(line[:min(len(line), 80)], "]"); strings.HasPrefix(line, "[") && close > 0 {
		end = min(close+2, len(line)-1)
	}
	if end < 1 || line[end] != ' ' || strings.IndexByte("$%>#", line[end-1]) < 0 || end == 1 && line[0] == '#' || end > 1 && !strings.Contains(line[:end], "@") {
		return line, ""
	}
	return strings.TrimLeft(line[end:], " "), line[:end]
}

// HasPrompt reports whether a line begins with the prompt of a shell. A line with ">" can also be a producer's input.
func HasPrompt(line string) bool {
	_, prompt := cutPrompt(line)
	return prompt != "" && prompt != ">"
}

// WithoutPrompt removes what manuals print before a command: a prompt, or the folder of a Windows script.
func WithoutPrompt(line string) string {
	line, _ = cutPrompt(line)
	if end := strings.IndexAny(line, " \n"); end > 0 && strings.HasSuffix(line[:end], ".bat") {
		return line[strings.LastIndexByte(line[:end], '\\')+1:]
	}
	return line
}

// IsLine reports whether a line begins with something that only a shell knows: an assignment, a variable, a loop,
// or the name of a Unix command.
func IsLine(line string) bool {
	line = WithoutPrompt(line)
	first := line[:max(0, strings.IndexAny(line+" ", " \t\n|;<>"))]
	name, _, assigns := strings.Cut(first, "=")
	// Only a name in capitals marks an assignment. A line such as acks=all is a misplaced setting.
	return assigns && isName(name) && !strings.ContainsAny(name, "abcdefghijklmnopqrstuvwxyz") ||
		strings.HasPrefix(first, "$") || first == "for" || builtin(first) != nil || hasWord(unsupported, first)
}

// unsupported lists keywords and programs that users type on call, and that get the list of supported commands.
const unsupported = "alias awk bash case column curl cut df docker du find free function if java journalctl jq kill kubectl logs man " +
	"nc netstat ping printf ps pwd sed set sh source ss ssh sudo systemctl tee time timeout top tr until vi vim while xargs"

func hasWord(list, word string) bool {
	return word != "" && strings.Contains(" "+list+" ", " "+word+" ")
}
