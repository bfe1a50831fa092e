package page

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"partita/engine/protocol"
	"partita/web/lang"
	"partita/web/markdown"
)

// ErrorsPath is the URL path of the list of Kafka errors. The page of each error is at ErrorsPath/NAME.
const ErrorsPath = "/errors"

// Code holds the documentation of one Kafka error code. The texts are Markdown.
type Code struct {
	Name string   // the name in Kafka's protocol, such as NOT_ENOUGH_REPLICAS
	Also []string // other names of the error; the Java exception comes first
	Says string   // the meaning of the error, in one or two sentences
	Why  string
	Do   string
	// Script is the script of an embedded simulation (a figure) that shows the error. It is empty if no script can
	// cause the error.
	Script  string
	Buttons string // the figure's buttons, which cause or fix the error
}

// codeText matches the Markdown section of one error: its names, meaning, cause and remedy. The English section
// can also have a figure.
var codeText = regexp.MustCompile("(?s)^(.+?)\n\n(.+?)\n\n(.+?)\n\n(- .+?)(?:\n\n```partita buttons=\"([^\"]*)\"\n(.+?)\n```)?$")

// CodeGroup holds the errors of one area, such as sending. The most common errors come first.
type CodeGroup struct {
	Name  string // the name of the Markdown file, such as "sending"
	Title string
	Codes []Code
}

// codeGroups lists the Markdown files in text/errors, in the order in which the list of errors shows them.
var codeGroups = [...]string{"sending", "reading", "groups", "topics", "brokers", "transactions", "rights"}

// codesIn returns the parsed error texts for each language. All languages have the errors in the same order.
var codesIn = sync.OnceValue(func() map[lang.Lang][]CodeGroup {
	all := map[lang.Lang][]CodeGroup{}
	for _, l := range lang.All() {
		for g, name := range codeGroups {
			title, text := textOf(l, "errors/"+name)
			group := CodeGroup{Name: name, Title: title}
			for i, part := range strings.Split(text, "\n## ")[1:] {
				m := codeText.FindStringSubmatch(strings.TrimSpace(part))
				if m == nil {
					panic("text/errors/" + name + ", " + string(l) + ": not as the others: " + part)
				}
				names := strings.Fields(m[1])
				c := Code{Name: names[0], Also: names[1:], Says: m[2], Why: m[3], Do: m[4], Buttons: m[5], Script: m[6]}
				if l != lang.English { // a translation uses the English figure and alternative names
					english := &all[lang.English][g].Codes[i]
					c.Also, c.Buttons, c.Script = english.Also, english.Buttons, english.Script
				}
				group.Codes = append(group.Codes, c)
			}
			all[l] = append(all[l], group)
		}
	}
	return all
})

// Codes returns all errors that have a page, with their texts in the language l.
func Codes(l lang.Lang) (all []Code) {
	for _, group := range codesIn()[l] {
		all = append(all, group.Codes...)
	}
	return all
}

// codeNames returns the names of all errors that have a page, separated by spaces. The page's scripts use the list
// to create links.
func codeNames() string {
	var names []string
	for _, c := range Codes(lang.English) {
		names = append(names, c.Name)
	}
	return strings.Join(names, " ")
}

// URL returns the path of the error's page.
func (c *Code) URL() string { return ErrorsPath + "/" + c.Name }

// breakable returns an error name as HTML that allows a line break after each underscore, so that the name fits on
// a phone.
func breakable(name string) string { return strings.ReplaceAll(name, "_", "_<wbr>") }

var quoted = regexp.MustCompile("“([^”]+)”")

// inLogs returns a comma-separated list of the texts that can identify the error in a log line: its names, and the
// messages that its page quotes.
func (c *Code) inLogs() string {
	names := append([]string{c.Name}, c.Also...)
	for _, m := range quoted.FindAllStringSubmatch(c.Why, -1) {
		names = append(names, m[1])
	}
	return strings.Join(names, ",")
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
func (c *Code) facts(l lang.Lang) string {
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

// CodesView is the view model of the list of errors at ErrorsPath.
type CodesView struct {
	Chrome
	Groups []CodeGroup
}

// CodesOf returns the view model of the list of errors at ErrorsPath.
func CodesOf(l lang.Lang) CodesView {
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
func codeNamed(l lang.Lang, name string) *Code {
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
func CodeOf(l lang.Lang, name string) *CodeView {
	c := codeNamed(l, name)
	if c == nil {
		return nil
	}
	title := c.Name
	if len(c.Also) > 0 {
		title += " (" + c.Also[0] + ")"
	}
	return &CodeView{chrome(l, "errors", plainEntry, l.Text("{0} in Kafka: why, and what to do", title), strings.ReplaceAll(c.Says, "`", "")), *c}
}
