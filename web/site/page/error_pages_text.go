package page

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"partita/web/site/i18n"
)

// Code holds the page of one Kafka error: an error code, or a log line that has no code. The texts are Markdown.
type Code struct {
	Name  string   // the name in Kafka's protocol, such as NOT_ENOUGH_REPLICAS, or a slug such as poll-timeout
	Quote string   // the log line in the heading; empty for an error code
	Also  []string // other names of the error; the Java exception comes first
	Says  string   // the meaning of the error, in one or two sentences
	Why   string
	Do    string
	// Script is the script of an embedded simulation (a figure) that shows the error or its consequence. It is
	// empty if a simulated cluster can show neither.
	Script  string
	Buttons string // the figure's buttons, which cause or fix the error
	Caption string // how the figure differs from the real error

	Grade   Grade
	Sources []Source  // the places that the page follows
	Lines   []LogLine // the wordings that lead a pasted log to this page

	// shows and ends are the figure's claims, which TestCodes checks. Each is a line of script that begins with
	// "expect", or a part of a sentence that the figure shows.
	shows, ends string
}

// Grade says how bad an error is. A higher grade is worse.
type Grade int

// The grades. Grade.describe explains them to users.
const (
	Harmless Grade = iota
	Watch
	Fix
	Data
)

// gradeNames holds the name of each grade in the Markdown files and in the style sheet.
var gradeNames = []string{"harmless", "watch", "fix", "data"}

// Source is a place in the code or the documentation of Kafka, or of a project around it.
type Source struct {
	Project       string // one of the values of projects
	Class, Method string // a Java class without its package, and a method; empty if no class is named
	Document      string // a KIP, or a section of Kafka's documentation
}

// LogLine is a wording of an error in a log.
type LogLine struct {
	Source Source
	// Words holds the fixed words of the line. "…" stands for any text, and "#" for a number. Braces enclose words
	// that the line must have, but that the source inserts at run time.
	Words string
	Hint  bool // the words also occur with other errors, so any other wording in the same line counts first
}

// Projects that other code refers to.
const (
	Kafka      = "Apache Kafka 4.4"
	olderKafka = "Older Kafka"
	system     = "System"
)

// projects maps the prefix of a source in the Markdown files to the project's name. Kafka needs no prefix.
var projects = map[string]string{
	"Streams": "Kafka Streams", "Connect": "Kafka Connect", "Spring": "Spring Kafka", "Confluent": "Schema Registry",
	"librdkafka": "librdkafka", "kafka-python": "kafka-python", "KafkaJS": "KafkaJS", "Sarama": "Sarama",
	"Debezium": "Debezium", olderKafka: olderKafka, system: system,
}

// CodeGroup holds the errors of one area, such as sending. The most common errors come first.
type CodeGroup struct {
	Name  string // the name of the Markdown file, such as "sending"
	Title string
	Codes []Code
}

// codeGroups lists the Markdown files in text/errors, in the order in which the list of errors shows them.
var codeGroups = [...]string{
	"sending", "reading", "connections", "rebalances", "groups", "topics", "brokers", "replicas", "controllers",
	"transactions", "rights", "frameworks",
}

// codesIn returns the parsed error texts for each language. All languages have the errors in the same order.
var codesIn = sync.OnceValue(func() map[i18n.Lang][]CodeGroup {
	all := map[i18n.Lang][]CodeGroup{}
	for _, l := range i18n.All() {
		for g, name := range codeGroups {
			title, text := textOf(l, "errors/"+name)
			group := CodeGroup{Name: name, Title: title}
			for i, section := range strings.Split(text, "\n## ")[1:] {
				var c Code
				if l != i18n.English { // a translation uses the English names, figure and facts
					c = all[i18n.English][g].Codes[i]
				}
				if err := c.parse(strings.TrimSpace(section)); err != nil {
					panic(fmt.Sprintf("text/errors/%s, language %s: %v, in: %s", name, l, err, section))
				}
				group.Codes = append(group.Codes, c)
			}
			all[l] = append(all[l], group)
		}
	}
	return all
})

// codeText matches the Markdown section of one error: its heading, meaning, cause and remedies, and optionally a
// figure, a caption and facts. \x60 is a backtick.
//
// The facts name a grade (harmless, watch, fix or data) and the sources. The figure must make the fact "shows" true,
// and its buttons the fact "ends". Each other fact is a wording of a log, after the class or project that writes it.
// There "…" stands for any text and "#" for a number. A "?" marks a wording that only wraps another error, or that
// other software writes too.
var codeText = regexp.MustCompile(`(?s)^(?P<name>\S+)(?: “(?P<quote>[^”]+)”)?(?P<also>[^\n]*)

(?P<says>.+?)

(?P<why>.+?)

(?P<do>- .+?)(?:

\x60{3}partita buttons="(?P<buttons>[^"]*)"\n(?P<script>.+?)\n\x60{3})?(?:

> (?P<caption>[^\n]+))?(?:

\x60{3}facts\n(?P<facts>.+?)\n\x60{3})?$`)

// parse fills c from a Markdown section. The names and the figure stay unchanged if the section has none.
func (c *Code) parse(section string) error {
	m := codeText.FindStringSubmatch(section)
	if m == nil {
		return errors.New("the section needs a heading, two paragraphs and a list")
	}
	part := func(name string) string { return m[codeText.SubexpIndex(name)] }
	if c.Name == "" {
		c.Quote, c.Also = part("quote"), strings.Fields(part("also"))
		c.Buttons, c.Script, c.Grade = part("buttons"), part("script"), -1
	}
	c.Name, c.Says, c.Why, c.Do, c.Caption = part("name"), part("says"), part("why"), part("do"), part("caption")
	for line := range strings.Lines(part("facts")) {
		key, value, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if err := c.addFact(key, value); err != nil {
			return err
		}
	}
	if c.Grade < 0 {
		return fmt.Errorf("the facts need one of the grades %v", gradeNames)
	}
	return nil
}

// addFact stores one line of the block "facts". A key without a meaning of its own is the source of a log line.
func (c *Code) addFact(key, value string) error {
	switch key {
	case "grade":
		c.Grade = Grade(slices.Index(gradeNames, value))
	case "shows":
		c.shows = value
	case "ends":
		c.ends = value
	case "source":
		for text := range strings.SplitSeq(value, ", ") {
			source, err := parseSource(text)
			if err != nil {
				return err
			}
			c.Sources = append(c.Sources, source)
		}
	default:
		text, hint := strings.CutPrefix(key, "?")
		source, err := parseSource(text)
		c.Lines = append(c.Lines, LogLine{source, value, hint})
		return err
	}
	return nil
}

var (
	documentSource = regexp.MustCompile(`^(KIP-\d+|Documentation > .+)$`)
	classSource    = regexp.MustCompile(`^(?:(Streams|Connect|Spring) )?([A-Z][\w$]+)(?:\.(\w+))?$`)
)

// parseSource reads a source such as "Partition.maybeShrinkIsr", "Spring DefaultErrorHandler", "KIP-62",
// "Documentation > Operations" or "librdkafka".
func parseSource(text string) (Source, error) {
	if project, ok := projects[text]; ok {
		return Source{Project: project}, nil
	}
	if documentSource.MatchString(text) {
		return Source{Project: "Apache Kafka", Document: text}, nil
	}
	m := classSource.FindStringSubmatch(text)
	if m == nil {
		return Source{}, fmt.Errorf("%q is no class, KIP, section of the documentation or known project", text)
	}
	if m[1] == "" {
		return Source{Project: Kafka, Class: m[2], Method: m[3]}, nil
	}
	return Source{Project: projects[m[1]], Class: m[2], Method: m[3]}, nil
}

// member returns the class and the method as Java source code names them.
func (s Source) member() string {
	return strings.TrimSuffix(strings.ReplaceAll(s.Class, "$", ".")+"."+s.Method, ".")
}
