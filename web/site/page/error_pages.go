package page

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"partita/engine/kafka/protocol"
	"partita/web/site/i18n"
	"partita/web/site/markdown"
)

// ErrorsPath is the URL path of the list of Kafka errors. The page of each error is at ErrorsPath/NAME.
const ErrorsPath = "/errors"

// Codes returns all errors that have a page, with their texts in the language l.
func Codes(l i18n.Lang) (all []Code) {
	for _, group := range codesIn()[l] {
		all = append(all, group.Codes...)
	}
	return all
}

// codeNames returns the names of all error codes that have a page, separated by spaces. The page's scripts use the
// list to create links.
func codeNames() string {
	var names []string
	for _, c := range Codes(i18n.English) {
		if c.Quote == "" {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, " ")
}

// URL returns the path of the error's page.
func (c *Code) URL() string { return ErrorsPath + "/" + c.Name }

// Title returns the heading of the error's page: the quoted log line, or else the name of the error code.
func (c *Code) Title() string { return cmp.Or(c.Quote, c.Name) }

// breakable returns a title as HTML that allows a line break after each underscore, so that an error's name fits
// on a phone.
func breakable(title string) string {
	return strings.ReplaceAll(templ.EscapeString(title), "_", "_<wbr>")
}

// names returns the comma-separated names that identify the error in a log. For each error code it adds the class
// of kafka-python, such as NotEnoughReplicasError.
func (c *Code) names() string {
	names := slices.Clone(c.Also)
	if c.Quote == "" {
		names = slices.Insert(names, 0, c.Name)
	}
	for _, name := range names {
		if name == strings.ToUpper(name) {
			class := ""
			for word := range strings.SplitSeq(name, "_") {
				class += word[:1] + strings.ToLower(word[1:])
			}
			names = append(names, class+"Error")
		}
	}
	return strings.Join(names, ",")
}

var noBraces = strings.NewReplacer("{", "", "}", "")

// text returns the log line as the error's page shows it.
func (line LogLine) text() string {
	return strings.ReplaceAll(noBraces.Replace(line.Words), "#", "…")
}

// patterns returns the error's log lines as web/ui/learn/log-matching.ts reads them: one a line, with "?" before a hint.
// For an error code it adds the wording of kafka-go, such as "[5] Leader Not Available".
func (c *Code) patterns() string {
	var lines []string
	if c.Quote == "" {
		lines = append(lines, "[#] "+strings.ReplaceAll(c.Name, "_", " "))
	}
	for _, line := range c.Lines {
		words := noBraces.Replace(line.Words)
		if line.Hint {
			words = "?" + words
		}
		lines = append(lines, words)
	}
	return strings.Join(lines, "\n")
}

var inCode = regexp.MustCompile("`([^`]+)`")

// anyServer is the --bootstrap-server flag that every example command has, because Kafka's tools fail in a shell
// without it. The playground uses the same address.
const anyServer = " --bootstrap-server localhost:9092"

// words returns additional search keywords for the error: the settings and commands that its page mentions. It
// removes the --bootstrap-server flag, because a search for that flag would match every command.
func (c *Code) words() string {
	var words []string
	for _, m := range inCode.FindAllStringSubmatch(c.Why+c.Do, -1) {
		if word := strings.Replace(m[1], anyServer, "", 1); !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// facts returns a text that gives the error's number in the protocol and says whether clients retry automatically.
// The text is empty if the page is not about an error code.
func (c *Code) facts(l i18n.Lang) string {
	for code := protocol.Code(-1); code < 200; code++ {
		if code.String() != c.Name {
			continue
		}
		number := strconv.Itoa(int(code))
		if code.Retriable() {
			return l.Text("Error code {0}. Clients try again on their own.", number)
		}
		return l.Text("Error code {0}. Trying the same again does not help.", number)
	}
	return ""
}

// describe returns the label of a grade and one sentence that explains it.
func (g Grade) describe(l i18n.Lang) (label, meaning string) {
	switch g {
	case Harmless:
		return l.Text("Harmless"), l.Text("This is a part of normal operation.")
	case Watch:
		return l.Text("Harmless if rare"), l.Text("Kafka recovers by itself. Act if the error repeats or lasts.")
	case Fix:
		return l.Text("Needs a fix"), l.Text("Something does not work until the cause is removed.")
	}
	return l.Text("Data at risk"), l.Text("Records may be lost, skipped or processed twice.")
}

// CodesView is the view model of the list of errors at ErrorsPath.
type CodesView struct {
	Chrome
	Groups []CodeGroup
}

// CodesOf returns the view model of the list of errors at ErrorsPath.
func CodesOf(l i18n.Lang) CodesView {
	return CodesView{chrome(l, "errors", plainEntry, l.Text("Kafka's errors, and what to do · Partita"),
		l.Text("What Kafka's error messages mean, why they come, what to do, and small clusters in which they happen.")), codesIn()[l]}
}

// CodeView is the view model of the page of one error.
type CodeView struct {
	Chrome
	Code Code
}

// linked converts Markdown to HTML, and links the names of other errors to their pages.
func (v *CodeView) linked(ctx context.Context, text string) string {
	return explained(ctx, markdown.HTML(text), v.Code.Name, "")
}

// codeNamed returns the error that has the given name or alternative name, ignoring case. It returns nil if no
// error matches.
func codeNamed(l i18n.Lang, name string) *Code {
	for _, group := range codesIn()[l] {
		for i := range group.Codes {
			c := &group.Codes[i]
			if strings.EqualFold(c.Name, name) || slices.ContainsFunc(c.Also, func(also string) bool { return strings.EqualFold(also, name) }) {
				return c
			}
		}
	}
	return nil
}

// CodeOf returns the view model of the page of the error with the given name or alternative name. It returns nil
// if no error matches.
func CodeOf(l i18n.Lang, name string) *CodeView {
	c := codeNamed(l, name)
	if c == nil {
		return nil
	}
	title := c.Title()
	if c.Quote == "" && len(c.Also) > 0 {
		title += " (" + c.Also[0] + ")"
	}
	return &CodeView{chrome(l, "errors", plainEntry, l.Text("{0} in Kafka: why, and what to do", title), strings.ReplaceAll(c.Says, "`", "")), *c}
}

// writers returns the projects that write the error's log lines, each once.
func (c *Code) writers() (projects []string) {
	for _, line := range c.Lines {
		if !slices.Contains(projects, line.Source.Project) {
			projects = append(projects, line.Source.Project)
		}
	}
	return projects
}

// writerLabel returns the name of a project in the language l.
func writerLabel(project string, l i18n.Lang) string {
	switch project {
	case olderKafka:
		return l.Text("Older versions")
	case system:
		return l.Text("Runtime or system")
	}
	return project
}
