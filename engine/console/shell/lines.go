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
	command := withoutPrompt(text)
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

// withoutPrompt removes what manuals print before a command: the prompt "$ ", or the folder of a Windows script.
func withoutPrompt(line string) string {
	line = strings.TrimPrefix(strings.TrimLeft(line, " \t"), "$ ")
	if end := strings.IndexAny(line, " \n"); end > 0 && strings.HasSuffix(line[:end], ".bat") {
		return line[strings.LastIndexByte(line[:end], '\\')+1:]
	}
	return line
}

// IsLine reports whether a line begins with something that only a shell knows: an assignment, a variable, a loop,
// or the name of a Unix command.
func IsLine(line string) bool {
	line = withoutPrompt(line)
	first := line[:max(0, strings.IndexAny(line+" ", " \t\n|;<>"))]
	name, _, assigns := strings.Cut(first, "=")
	// Only a name in capitals marks an assignment. A line such as acks=all is a misplaced setting.
	return assigns && isName(name) && !strings.ContainsAny(name, "abcdefghijklmnopqrstuvwxyz") ||
		strings.HasPrefix(first, "$") || first == "for" || builtin(first) != nil || hasWord(unsupported, first)
}

// unsupported lists keywords and programs that users type on call, and that get the list of supported commands.
const unsupported = "alias bash case cd curl df docker du find free function if java journalctl jq kill kubectl logs man nc netstat " +
	"ping ps pwd set sh source ss ssh sudo systemctl time timeout top until vi vim while"

func hasWord(list, word string) bool {
	return word != "" && strings.Contains(" "+list+" ", " "+word+" ")
}
