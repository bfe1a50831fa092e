package class

import (
	"errors"
	"html"
	"io/fs"
	"slices"
	"strings"

	"partita/engine/lesson"
	"partita/engine/sim"
	"partita/web/lang"
	"partita/web/markdown"
)

// Question is one lesson, as a class is asked it.
type Question struct {
	name       string
	lesson     *lesson.Lesson
	night      *lesson.Night // instead of a lesson
	start      []string      // lines of script, up to where it is asked
	happens    []string      // that run when everybody has voted
	conditions [][]string
	texts      map[lang.Lang]*Text // before it has happened
	seen       map[lang.Lang]*Text // and after
	titles     map[lang.Lang]string
}

// Text is what is read of a question, in one language: HTML, without an answer key.
type Text struct {
	Title   string   `json:"title"` // by which it is listed
	Told    string   `json:"told"`  // the situation
	Asked   string   `json:"asked"` // the question itself
	Answers []string `json:"answers"`
	Learned string   `json:"learned,omitempty"` // these three when it has happened
	Seen    string   `json:"seen,omitempty"`
	Task    string   `json:"task,omitempty"`  // what there is to put right
	Hints   []string `json:"hints,omitempty"` // of a night on call: those that are open
}

// Questions reads lessons of a folder by what a presenter asks for: all, the title of a part, or names.
func Questions(folder fs.FS, wanted string) ([]*Question, error) {
	names, err := chosen(folder, wanted)
	if err != nil {
		return nil, err
	}
	var all []*Question
	for _, name := range names {
		q, err := readNight(folder, name)
		if q == nil && err == nil || errors.Is(err, fs.ErrNotExist) {
			q, err = read(folder, name)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, q)
	}
	return all, nil
}

// chosen gives the names of lessons.
func chosen(folder fs.FS, wanted string) (names []string, err error) {
	for _, l := range lang.All() {
		course, err := lesson.Load(folder, string(l))
		if err != nil {
			return nil, err
		}
		for _, part := range course.Parts {
			for _, one := range part.Lessons {
				if wanted == "all" || part.Title != "" && strings.EqualFold(wanted, part.Title) {
					names = append(names, one.Name)
				}
			}
			for _, one := range part.Nights {
				if part.Title != "" && strings.EqualFold(wanted, part.Title) {
					names = append(names, one.Name)
				}
			}
		}
		if names != nil {
			return names, nil
		}
	}
	for _, name := range strings.Fields(wanted) {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if names == nil {
		return nil, sim.Refusal(sim.Say("say which questions, as in: class open at-least-once next-offset; or class open all"))
	}
	return names, nil
}

// read gives one lesson in all languages.
func read(folder fs.FS, name string) (*Question, error) {
	q := &Question{name: name, texts: map[lang.Lang]*Text{}, seen: map[lang.Lang]*Text{}, titles: map[lang.Lang]string{}}
	for _, l := range lang.All() {
		one, err := lesson.Read(folder, name, string(l))
		if _, wrong := err.(lesson.Problems); wrong {
			return nil, err
		}
		if err != nil {
			return nil, sim.Refusal(sim.Say("there is no lesson called {0}: class list says which there are", sim.Quote(name)))
		}
		if q.start == nil {
			q.lesson = one
			q.start, q.happens = texts(one.Start), texts(one.Ask.Lines)
			for _, o := range one.Ask.Options {
				q.conditions = append(q.conditions, texts(o.Conditions))
			}
		}
		before, asked := markdown.Last(one.Before.Markdown)
		seen, task := markdown.Last(one.Seen.Markdown)
		text := Text{Title: html.EscapeString(one.Question), Told: markdown.HTML(one.Intro.Markdown + "\n\n" + before), Asked: markdown.Inline(asked)}
		for _, o := range one.Ask.Options {
			text.Answers = append(text.Answers, markdown.Inline(o.Says))
		}
		after := text
		seen, _, _ = strings.Cut(seen, "\n\n") // what follows is for who sits before the cluster alone
		after.Learned, after.Seen = markdown.Inline(one.Learned), markdown.HTML(seen)
		after.Task = markdown.Inline(task)
		q.texts[l], q.seen[l], q.titles[l] = &text, &after, one.Question
	}
	return q, nil
}

func texts(lines []lesson.Line) []string {
	all := make([]string, len(lines))
	for i := range lines {
		all[i] = lines[i].Text
	}
	return all
}

// List has all lessons and nights of a folder in a language: a line for each part, after a #, and one for each lesson,
// with its name, its minutes and its question, separated by tabs.
func List(folder fs.FS, language string) (string, error) {
	course, err := lesson.Load(folder, language)
	if err != nil {
		return "", err
	}
	var all strings.Builder
	for _, part := range course.Parts {
		all.WriteString("# " + part.Title + "\n")
		for _, one := range part.Lessons {
			all.WriteString(one.Name + "\t" + itoa(one.Minutes) + "\t" + one.Question + "\n")
		}
		for _, one := range part.Nights {
			all.WriteString(one.Name + "\t" + itoa(one.Minutes) + "\t" + one.Complaint + "\n")
		}
	}
	return strings.TrimSuffix(all.String(), "\n"), nil
}
