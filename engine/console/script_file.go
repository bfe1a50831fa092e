package console

import "strings"

// Entry is one line of a script file together with its recorded output. In the file, the output follows the line
// and is indented by four spaces.
type Entry struct {
	Number  int // line number in the file, starting at 1
	Line    string
	Printed string // the recorded output without its indentation; may be empty
}

const indent = "    "

// Entries parses a script file. Indented text at the top of the file becomes the output of an empty entry with the
// number 0. The continuation of a line belongs to that line, even if it is indented.
func Entries(text string) (list []Entry) {
	if text == "" {
		return nil
	}
	var output []string // the recorded output of the last entry so far
	text = strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\r\n", "\n")
	for n, at, end := 1, 0, 0; at <= len(text); n, at = n+strings.Count(text[at:at+end], "\n")+1, at+end+1 {
		line, _, _ := strings.Cut(text[at:], "\n")
		end = len(line)
		printed, below := strings.CutPrefix(line, indent)
		if !below {
			line, end = cutLine(text[at:])
			list, output = append(list, Entry{Number: n, Line: line}), output[:0]
			continue
		}
		if list == nil {
			list = append(list, Entry{})
		}
		output = append(output, printed)
		if !strings.HasPrefix(text[at+end:], "\n"+indent) { // Joining at each line would take quadratic time.
			list[len(list)-1].Printed = strings.Join(output, "\n")
		}
	}
	return list
}

// String returns the entry in the format of a script file.
func (e *Entry) String() string {
	text := e.Line + "\n"
	if e.Printed != "" {
		text += indent + strings.ReplaceAll(e.Printed, "\n", "\n"+indent) + "\n"
	}
	return text
}

// Differs compares new output with the recorded output. It finds the first line at which they differ, and returns
// that line of each output. If one output has no such line, "(nothing)" is returned in its place.
func (e *Entry) Differs(printed string) (now, had string, differs bool) {
	if printed == e.Printed {
		return "", "", false
	}
	a, b := strings.Split(printed, "\n"), strings.Split(e.Printed, "\n")
	i := 0
	for i < len(a) && i < len(b) && a[i] == b[i] {
		i++
	}
	at := func(lines []string) string {
		if i >= len(lines) || len(lines) == 1 && lines[0] == "" {
			return "(nothing)"
		}
		return lines[i]
	}
	return at(a), at(b), true
}
