package page

import (
	"embed"
	"regexp"
	"strings"

	"github.com/a-h/templ"
)

// exampleFiles holds the tests that the chapter on testing shows. TestExamples in web/test/conformance runs the same files.
//
//go:embed _examples
var exampleFiles embed.FS

// SampleTest is a complete test in one programming language.
type SampleTest struct {
	Language string
	Uses     string // the test framework and the Kafka client
	File     string
	Code     string
}

// SampleTests returns the examples in the page's order.
func SampleTests() []SampleTest {
	list := []SampleTest{
		{Language: "Java", Uses: "JUnit 5, kafka-clients", File: "OrdersTest.java"},
		{Language: "Go", Uses: "go test, franz-go", File: "orders_test.go"},
		{Language: "Python", Uses: "unittest, confluent-kafka", File: "test_orders.py"},
		{Language: "Node", Uses: "node:test, kafkajs", File: "orders.test.mjs"},
	}
	for i := range list {
		code, err := exampleFiles.ReadFile("_examples/" + list[i].File)
		if err != nil {
			panic(err) // a missing embedded file is a programming error
		}
		list[i].Code = string(code)
	}
	return list
}

// anchor returns the id of the example's section.
func (e SampleTest) anchor() string { return strings.ToLower(e.Language) }

// comment matches a comment in any of the examples' languages.
var comment = regexp.MustCompile(`(//|#) .*`)

// markedCode returns the example's code as HTML, with each comment in an <i> element.
func (e SampleTest) markedCode() string {
	return comment.ReplaceAllString(templ.EscapeString(e.Code), "<i>$0</i>")
}
