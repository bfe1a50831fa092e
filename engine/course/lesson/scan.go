package lesson

import (
	"strconv"
	"strings"
)

// scanner reads the file of a lesson or an on-call exercise line by line: front matter, text, hints and script
// blocks.
type scanner struct {
	file  string
	lines []string
	at    int // index of the current line

	problems Problems
	lost     bool // a block was invalid, so errors that may result from it are not reported
}

func scan(file, text string) scanner {
	return scanner{file: file, lines: strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n")}
}

func (s *scanner) addProblem(line int, what string) {
	s.problems = append(s.problems, Problem{s.file, line, what})
}

// front parses the front matter, and reports whether parsing can continue. It calls the function set for each name
// and value. That function returns false for an unknown name.
func (s *scanner) front(names string, set func(name, value string) bool) bool {
	if s.lines[0] != "---" {
		s.addProblem(1, "a lesson must begin with a line ---, then question: and learned:, then --- again")
		return false
	}
	for s.at = 1; s.at < len(s.lines) && s.lines[s.at] != "---"; s.at++ {
		name, value, _ := strings.Cut(s.lines[s.at], ":")
		if name == "" || name[0] == '#' { // a comment line
			continue
		}
		if !set(name, strings.TrimSpace(value)) {
			s.addProblem(s.at+1, "this part has "+names+", and no "+strconv.Quote(name))
		}
	}
	if s.at++; s.at > len(s.lines) {
		s.problems = nil // these problems came from parsing the body as front matter
		s.addProblem(1, "the --- that ends this part is missing")
		return false
	}
	return s.at < len(s.lines)
}

// requireKeys adds a problem for each required name that is missing from the front matter.
func (s *scanner) requireKeys(names []string, there []bool) {
	for i, name := range names {
		if !there[i] {
			s.addProblem(1, "this part needs "+name+":")
		}
	}
}

// minutes parses the value of "minutes:" and checks its range.
func (s *scanner) minutes(value string) int {
	n, err := strconv.Atoi(value)
	if err != nil || n < 1 || n > maxMinutes {
		s.addProblem(s.at+1, "minutes must be a number from 1 to "+strconv.Itoa(maxMinutes))
		return 1
	}
	return n
}

// text reads the Markdown up to the next script block or hint.
func (s *scanner) text() Text {
	t := Text{Number: s.at + 1}
	from := s.at
	for s.at < len(s.lines) && !s.atBlock() && !s.atHint() {
		s.at++
	}
	t.Markdown = strings.TrimSpace(strings.Join(s.lines[from:s.at], "\n"))
	for from < s.at && strings.TrimSpace(s.lines[from]) == "" {
		from++
		t.Number++
	}
	return t
}

func (s *scanner) atBlock() bool { return strings.HasPrefix(s.lines[s.at], "```partita") }
func (s *scanner) atHint() bool  { return strings.HasPrefix(s.lines[s.at], "> [!TIP]") }

// hint reads the hint that begins at the current line.
func (s *scanner) hint() Text {
	hint := Text{Number: s.at + 2}
	var lines []string
	for s.at++; s.at < len(s.lines) && strings.HasPrefix(s.lines[s.at], ">"); s.at++ {
		lines = append(lines, strings.TrimPrefix(s.lines[s.at][1:], " "))
	}
	hint.Markdown = strings.TrimSpace(strings.Join(lines, "\n"))
	if hint.Markdown == "" {
		s.addProblem(hint.Number-1, "this hint is empty: begin its text on the next line, after > ")
	}
	return hint
}

// fence reads the script block that begins at the current line. It returns the word after ```partita and the block's
// lines. The third result is false if the closing ``` is missing.
func (s *scanner) fence() (word string, lines []Line, ends bool) {
	from := s.at + 1
	word = strings.TrimSpace(strings.TrimPrefix(s.lines[s.at], "```partita"))
	for s.at++; s.at < len(s.lines) && s.lines[s.at] != "```"; s.at++ {
		if text := strings.TrimSpace(s.lines[s.at]); text != "" {
			lines = append(lines, Line{s.at + 1, text})
		}
	}
	if s.at++; s.at > len(s.lines) {
		s.addProblem(from, "the ``` that ends this block is missing")
		s.lost = true
		return word, nil, false
	}
	return word, lines, true
}
