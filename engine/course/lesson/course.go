//go:build !nofiles

package lesson

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/script"
)

//go:embed course
var built embed.FS

// Built returns the folder with Partita's built-in lessons.
func Built() fs.FS {
	dir, err := fs.Sub(built, "course")
	if err != nil {
		panic(err) // cannot happen: the folder is embedded above
	}
	return dir
}

// orderFile is the file that defines the order of a folder's lessons, with one lesson name per line. A line "#
// Title" starts a part of the course. A following line "# ko: Title" gives the part's Korean title. Further
// names behind a lesson's name are its former names, which keep working. The parts below a line "---" are listed
// under "After the course".
const orderFile = "ORDER"

// Course holds the lessons of a folder in one language, in order.
type Course struct {
	Parts []Part
	Bad   []Bad // files that could not be parsed; they do not affect the other lessons
	// Moved lists the former names of lessons.
	Moved []Moved
}

// Moved is the former and the present name of a lesson.
type Moved struct{ From, To string }

// Resolve returns the present name of a lesson. It returns any name that is not a former name unchanged.
func (c *Course) Resolve(name string) string {
	if i := slices.IndexFunc(c.Moved, func(m Moved) bool { return m.From == name }); i >= 0 {
		return c.Moved[i].To
	}
	return name
}

// Bad is a file that cannot be read as a lesson.
type Bad struct {
	Name     string // the lesson's name
	Problems Problems
}

// Part is a titled section of a course, with lessons followed by nights (on-call exercises).
type Part struct {
	Title   string
	Extra   bool // the part comes after the course
	Lessons []*Lesson
	Nights  []*Night
}

// Lessons returns the lessons of all parts.
func (c *Course) Lessons() (all []*Lesson) {
	for _, p := range c.Parts {
		all = append(all, p.Lessons...)
	}
	return all
}

// Nights returns the nights (on-call exercises) of all parts.
func (c *Course) Nights() (all []*Night) {
	for _, p := range c.Parts {
		all = append(all, p.Nights...)
	}
	return all
}

// Load reads the course in a folder. language is a two-letter code, or empty for English. The lesson idle-consumer
// is in idle-consumer.md, and its Korean version in idle-consumer.ko.md. A lesson without a translation is loaded
// in English. Without an ORDER file, lessons are sorted by name.
//
// Load returns an error only if the folder itself is unusable. Invalid files are listed in Course.Bad.
func Load(dir fs.FS, language string) (*Course, error) {
	order, err := fs.ReadFile(dir, orderFile)
	if err != nil {
		if order, err = namesIn(dir); err != nil {
			return nil, err
		}
	}
	c, extra, listed := &Course{}, false, map[string]bool{}
	for i, line := range strings.Split(string(order), "\n") {
		line = strings.TrimSpace(line)
		switch title, isTitle := strings.CutPrefix(line, "# "); {
		case line == "":
		case line == "---":
			extra = true
		case isTitle && len(title) > 4 && title[2:4] == ": ":
			if title[:2] == language && c.Parts != nil {
				c.Parts[len(c.Parts)-1].Title = title[4:]
			}
		case isTitle:
			c.Parts = append(c.Parts, Part{Title: title, Extra: extra})
		default:
			names := strings.Fields(line)
			if line = names[0]; listed[line] { // A small ORDER file could load a large lesson a million times.
				continue
			}
			listed[line] = true
			for _, former := range names[1:] {
				if _, err := fs.Stat(dir, former+".md"); err != nil { // an author's lesson can have that name
					c.Moved = append(c.Moved, Moved{former, line})
				}
			}
			err := c.add(dir, line, language)
			if problems, ok := err.(Problems); ok {
				c.Bad = append(c.Bad, Bad{line, problems})
			} else if err != nil {
				c.Bad = append(c.Bad, Bad{line, Problems{{orderFile, i + 1, "the lesson " + line + ".md does not exist"}}})
			}
		}
	}
	c.Parts = lists.RemoveFunc(c.Parts, func(p Part) bool { return p.Lessons == nil && p.Nights == nil })
	if len(c.Parts) == 0 && c.Bad == nil {
		return nil, Problem{orderFile, 0, "this folder contains no lesson"}
	}
	return c, nil
}

// namesIn returns the default content of the ORDER file: all lesson names, sorted.
func namesIn(dir fs.FS) (order []byte, err error) {
	files, err := fs.Glob(dir, "*.md")
	for _, file := range files {
		if strings.Count(file, ".") == 1 && file != "README.md" {
			order = append(order, nameOf(file)+"\n"...)
		}
	}
	return order, err
}

// add parses a lesson or an on-call exercise from the folder, and appends it to the last part of the course.
func (c *Course) add(dir fs.FS, name, language string) error {
	f, err := read(dir, name, language)
	if err != nil {
		return err
	}
	var l *Lesson
	var n *Night
	if IsNightFile(f.text) {
		n, err = ParseNight(f.name, f.text)
	} else {
		l, err = Parse(f.name, f.text)
	}
	if err = f.mergeProblems(err); err != nil {
		return err
	}
	if c.Parts == nil {
		c.Parts = []Part{{}}
	}
	if last := &c.Parts[len(c.Parts)-1]; n != nil {
		n.Limits = limitsOf(dir)
		last.Nights = append(last.Nights, n)
	} else {
		l.Limits = limitsOf(dir)
		last.Lessons = append(last.Lessons, l)
	}
	return nil
}

// Read reads one lesson from a folder and embeds its pictures, as Load does. If the file is invalid, the error is
// of type Problems.
func Read(dir fs.FS, name, language string) (*Lesson, error) {
	f, err := read(dir, name, language)
	if err != nil {
		if c, _ := Load(dir, language); c != nil && c.Resolve(name) != name {
			return Read(dir, c.Resolve(name), language)
		}
		return nil, err
	}
	l, err := Parse(f.name, f.text)
	if err = f.mergeProblems(err); err != nil {
		return nil, err
	}
	l.Limits = limitsOf(dir)
	return l, nil
}

// ReadNight reads one night (on-call exercise) from a folder, as Load does. It returns nil if the file is a
// lesson.
func ReadNight(dir fs.FS, name, language string) (*Night, error) {
	f, err := read(dir, name, language)
	if err != nil || !IsNightFile(f.text) {
		return nil, err
	}
	n, err := ParseNight(f.name, f.text)
	if err = f.mergeProblems(err); err != nil {
		return nil, err
	}
	n.Limits = limitsOf(dir)
	return n, nil
}

// file is a lesson file whose pictures are already embedded in its text.
type file struct {
	name, text string
	problems   Problems // problems found while embedding the pictures
}

// read reads a lesson's file in the given language, or in English if no translation exists.
func read(dir fs.FS, name, language string) (f file, err error) {
	f.name = name + "." + language + ".md"
	text, err := fs.ReadFile(dir, f.name)
	if _, isRefused := err.(Problems); err != nil && !isRefused {
		f.name = name + ".md"
		text, err = fs.ReadFile(dir, f.name)
	}
	if err != nil {
		return f, err
	}
	if line, why := script.CheckFile(string(text), limitsOf(dir)); why != "" {
		return f, Problems{{f.name, line, texts.Plain(why)}}
	}
	f.text, f.problems = embedPictures(dir, f.name, string(text))
	return f, nil
}

// mergeProblems combines the parser's error with the problems of the file's pictures, sorted by line.
func (f *file) mergeProblems(err error) error {
	bad, ok := err.(Problems)
	if f.problems == nil || err != nil && !ok {
		return err
	}
	all := append(f.problems[:len(f.problems):len(f.problems)], bad...)
	slices.SortStableFunc(all, func(a, b Problem) int { return a.Line - b.Line })
	return all
}
