package page

import (
	"fmt"
	"regexp"
	"strings"

	"partita/engine/course/lesson"
	"partita/static"
	"partita/web/site/i18n"
)

// EditorPath is the URL path of the editor, on which authors write figures and lessons.
const EditorPath = "/embed"

// EditorView is the view model of the page at EditorPath.
type EditorView struct {
	Chrome
	Recipes
	Examples []Example // the first figure and the first lesson are the drafts of a new author
}

// Example is a draft that an author can begin with.
type Example struct{ Name, About, Text string }

// Editor returns the view model of the page at EditorPath.
func Editor(l i18n.Lang) EditorView {
	v := EditorView{Recipes: RecipesIn(l), Examples: examplesIn(l), Chrome: chrome(l, "desk", "editor.js",
		l.Text("Figures in your own text · Partita"), l.Text("Put a small live Kafka between two paragraphs, as you would put a picture there."))}
	v.Wear = static.URL("editor.css")
	v.Addresses = append(v.Addresses, publishingAddresses(l)...)
	return v
}

// examplesIn returns the editor's examples. TestExamples checks that the reader can reach their goals.
func examplesIn(l i18n.Lang) []Example {
	figure := func(title, script, goal string) string {
		return "# title: " + title + "\n" + strings.Replace(script, "GOAL", `"`+goal+`"`, 1)
	}
	return []Example{
		{l.Text("Adding a partition breaks the order"), l.Text("Four steps with captions, for a README, slides or paper."),
			"# title: " + l.Text("Adding a partition breaks the order") + "\n" + fmt.Sprintf(stepsFigure,
				l.Text("hash(ann) % 2 is 0: all her records go to partition 0."), l.Text("We add a third partition. Old records stay where they are."),
				l.Text("Now hash(ann) % 3 is 2: her next record goes there."), l.Text("Lynx closes the account before Heron has booked the money."))},
		{l.Text("Consumers share partitions"), l.Text("The reader adds a consumer, and the group rebalances."),
			figure(l.Text("Consumers share partitions"), sharingFigure, l.Text("Three share the work"))},
		{l.Text("A slow consumer falls behind"), l.Text("The lag grows until the reader adds consumers."),
			figure(l.Text("A slow consumer falls behind"), laggingFigure, l.Text("The group has caught up"))},
		{l.Text("A broker dies"), l.Text("The reader crashes a broker, and another replica becomes the partition leader."),
			figure(l.Text("A broker dies"), brokerFigure, l.Text("Broker 102 leads the partition"))},
		{l.Text("A lesson"), l.Text("A question, a guess and a task. The engine grades the learner."), frontComment.ReplaceAllString(string(lesson.First), "")},
		{l.Text("A night on call"), l.Text("A complaint, metrics and a console. The learner finds the cause."), string(lesson.FirstNight)},
	}
}

// frontComment matches the comments of the starter lesson. The editor explains each part itself.
var frontComment = regexp.MustCompile(`(?m)^#.*\n`)

// The scripts of the examples. GOAL stands for the translated sentence of the goal, and %s for a caption.
const (
	stepsFigure = `topic create accounts partitions=2
# start
send accounts open key=ann
send accounts +50 key=ann
# caption: %s
topic partitions accounts 3
# caption: %s
send accounts close key=ann
# caption: %s
consumer add Heron group=bank topics=accounts auto.offset.reset=earliest process=2s
consumer add Lynx group=bank topics=accounts auto.offset.reset=earliest process=2s
settle owners
advance 3s
# caption: %s
`
	sharingFigure = `topic create orders partitions=3
producer add shop topic=orders rate=2/s ` + customersAndGoods + `
consumer add Heron group=billing topics=orders
consumer add Lynx group=billing topics=orders
advance 12s
goal GOAL group billing members=3
# button: consumer add
# button: consumer crash Heron
`
	laggingFigure = `topic create orders partitions=3
producer add shop topic=orders rate=3/s ` + customersAndGoods + `
consumer add Heron group=billing topics=orders process=500ms max.poll.records=1 commit=after
advance 20s
goal GOAL group billing lag<=3
# button: consumer add
`
	brokerFigure = `cluster brokers=3
topic create orders replicas=101:102:103
producer add shop topic=orders rate=1/s ` + customersAndGoods + `
consumer add Heron group=billing topics=orders
advance 8s
goal GOAL leader orders-0 102
# button: broker crash 101
`
)
