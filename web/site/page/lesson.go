package page

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/course/grader"
	"partita/engine/course/lesson"
	"partita/engine/room"
	"partita/engine/room/capture"
	"partita/engine/sim"
	"partita/web/site/i18n"
	"partita/web/site/markdown"
)

// LearnPath is the URL path of the list of lessons. The page of each lesson is at LearnPath/NAME.
const LearnPath = "/learn"

// FirstLessonPath is the URL path of the first lesson of the course.
const FirstLessonPath = LearnPath + "/read-again"

// LearnView is the view model of the list of lessons at LearnPath.
type LearnView struct {
	Chrome
	Parts []LearnPart
	Bad   []LearnEntry // lesson files with errors; their pages show the errors
	// The IDs of the first section after the course, and of the first section with on-call exercises. Each can be empty.
	More, Nights string
}

// LearnPart is a titled section of the list of lessons.
type LearnPart struct {
	Title   string
	Lessons []LearnEntry
	ID      string // the URL fragment of the section
	Extra   bool   // the part comes after the course
	Minutes int    // the duration of all its lessons
}

// LearnEntry describes one lesson in lists and links.
type LearnEntry struct {
	Number   int // the lesson's number in its part, from 1
	Name     string
	Question string
	Learned  string // the lesson's conclusion, shown after the user has answered
	Minutes  int
	Words    string // additional search keywords
}

// URL returns the path of the lesson's page.
func (e *LearnEntry) URL() string { return LearnPath + "/" + e.Name }

// Learn returns the view model of the list of lessons.
func Learn(l i18n.Lang, course *lesson.Course) LearnView {
	v := LearnView{Chrome: chrome(l, "learn", plainEntry, l.Text("Learn Kafka · Partita"),
		l.Text("Short lessons to try out: guess, see what happens, and put it right in a small cluster of your own."))}
	for _, part := range course.Parts {
		p := LearnPart{Title: part.Title, ID: "part-" + strconv.Itoa(len(v.Parts)+1), Extra: part.Extra}
		if part.Nights != nil {
			v.Nights = cmp.Or(v.Nights, p.ID)
		} else if part.Extra {
			v.More = cmp.Or(v.More, p.ID)
		}
		for i, one := range part.Lessons {
			p.Lessons = append(p.Lessons, LearnEntry{i + 1, one.Name, one.Question, one.Learned, one.Minutes, wordsOf(one)})
			p.Minutes += one.Minutes
		}
		for i, one := range part.Nights {
			p.Lessons = append(p.Lessons, LearnEntry{i + 1, one.Name, one.Complaint, one.Cause, one.Minutes, "on call"})
			p.Minutes += one.Minutes
		}
		v.Parts = append(v.Parts, p)
	}
	for _, bad := range course.Bad {
		v.Bad = append(v.Bad, LearnEntry{Name: bad.Name, Question: bad.Problems[0].File})
	}
	return v
}

// LessonView is the view model of the page of one lesson.
type LessonView struct {
	Chrome
	LearnEntry
	Next   *LearnEntry // the next lesson; nil at the end of the course, and for the last lesson
	Lesson *lesson.Lesson
	First  First
	Frame  string // the initial state as a base64-encoded frame
	// IsHomework is true for an author's own lesson, and for a lesson as one file. See web/ui/learn/homework.ts.
	IsHomework bool
}

// keywordPattern matches the search keywords in a lesson: emphasized terms such as *dead letter topic*, and the
// names of settings in assignments such as retention.ms=1000.
var keywordPattern = regexp.MustCompile(`\*([^*\n]+)\*|([a-z]+(?:\.[a-z]+)+)=`)

// wordsOf returns the search keywords of a lesson. The search uses them in addition to the lesson's question and
// conclusion.
func wordsOf(l *lesson.Lesson) string {
	text := joined(slices.Concat(l.Start, l.Ask.Lines, l.Solution))
	for _, t := range l.Texts() {
		text += "\n" + t.Markdown
	}
	for _, w := range l.Ways {
		text += "\n" + joined(w.Lines)
	}
	words := []string{l.Claim}
	for _, m := range keywordPattern.FindAllStringSubmatch(text, -1) {
		if word := m[1] + m[2]; !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// Lesson returns the view model of a lesson's page, or nil if the course has no lesson with that name. The
// parameter "play" must run a script in a new room.
func Lesson(l i18n.Lang, course *lesson.Course, name string, play func(script string, limits sim.Limits) (*room.Room, error)) (*LessonView, error) {
	all := Learn(l, course)
	for p, part := range course.Parts {
		for i, one := range part.Lessons {
			if one.Name != name {
				continue
			}
			v := &LessonView{LearnEntry: all.Parts[p].Lessons[i], Lesson: one,
				Chrome: chrome(l, "lesson", "lesson.js", one.Question+" · Partita", one.Question)}
			v.Steps, v.Step = all.Parts[p].Lessons[:len(part.Lessons)], v.Number
			number, of := strconv.Itoa(v.Number), strconv.Itoa(len(v.Steps))
			v.Place = l.Text("Lesson {0} of {1}", number, of)
			if part.Extra {
				v.Place = l.Text("Extra {0} of {1}", number, of)
			}
			v.IsHomework = !lesson.IsBuilt(name)
			switch {
			case i+1 < len(part.Lessons):
				v.Next = &all.Parts[p].Lessons[i+1]
			case p+1 == len(course.Parts) || len(course.Parts[p+1].Lessons) == 0 || course.Parts[p+1].Extra != part.Extra:
			case v.IsHomework && lesson.IsBuilt(course.Parts[p+1].Lessons[0].Name): // the author's course ends here
			default:
				v.Next = &all.Parts[p+1].Lessons[0]
			}
			r, err := play(v.Start(), one.Limits)
			if err == nil {
				err = v.draw(r)
			}
			return v, err
		}
	}
	return nil, nil
}

// draw sets the page's first picture. The room has run the script Start.
func (v *LessonView) draw(r *room.Room) (err error) {
	f, sizes := r.Picture(MaxCells, ""), usualSizes
	if v.First, v.Frame = NewFirst(v.Lang, f), encodeInitialFrame(f); v.Lesson.IsChoice() {
		v.First.Sentence, v.First.About, sizes = lastCaption(v.Lesson.Start), "", choiceSizes
	}
	v.First.Pictures, err = firstPictures(v.Lang, joined(v.Lesson.Start), capture.Options{Scene: v.Lesson.View, LastMs: introMs, Limits: v.Lesson.Limits}, sizes)
	return err
}

// Start returns the script that sets up the lesson's cluster. The script ends by pausing the clock and clearing
// the history, so that the user cannot rewind into the setup.
func (v *LessonView) Start() string { return joined(v.Lesson.Start) + "\npause\nfork forget" }

// joined joins script lines into one text, separated by newlines.
func joined(lines []lesson.Line) string { return strings.Join(lesson.Texts(lines), "\n") }

// says returns the quoted description in a goal line.
func says(goal lesson.Line) string {
	_, rest, _ := strings.Cut(goal.Text, `"`)
	sentence, _, _ := strings.Cut(rest, `"`)
	return sentence
}

// above returns a text without its last paragraph, as HTML. To get that paragraph, call last().
func above(t lesson.Text) string {
	before, _ := markdown.CutLastParagraph(t.Markdown)
	return markdown.HTML(before)
}

func last(t lesson.Text) string {
	_, paragraph := markdown.CutLastParagraph(t.Markdown)
	return markdown.Inline(paragraph)
}

func minutes(l i18n.Lang, n int) string { return l.Text("{0} min", strconv.Itoa(n)) }

// taskText encodes a task for the page's engine, which judges the player (see room.askJudge).
func taskText(t grader.Task) string { return t.String() }
