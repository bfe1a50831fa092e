package editor

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/course/lesson"
)

// plain returns a review with one row per line, "|" between fields, and phrases in English.
func plain(review string) (text string) {
	for _, row := range strings.Split(review, "\x1e") {
		fields := strings.Split(row, "\x1f")
		for i := range fields {
			fields[i] = texts.Plain(fields[i])
		}
		text += strings.Join(fields, "|") + "\n"
	}
	return text
}

// TestReview checks rows that a review must have, and rows that it must not have.
func TestReview(t *testing.T) {
	const one = "topic create orders\nconsumer add c1 group=billing topics=orders\n"
	first := string(lesson.First)
	waiting := strings.Replace(first, "\nsettle\n", "\nsettle\nproducer add shop topic=orders rate=1/s keys=tea\n", 1)
	waiting = strings.Replace(waiting, "orders-2 end>=1", "orders-2 end>=200", 1)
	for name, c := range map[string]struct{ review, has, lacks string }{
		"a line that fails":             {Read(one + "advance soon"), "error|3|soon is not a duration", "offer"},
		"a button that fails":           {Read(one + "# button: consumer crash c9"), "error|3|No consumer is called c9", ""},
		"a button that comes next":      {Read(one + "# button: consumer leave c2\n# button: consumer add"), "offer|Crash c1|consumer crash c1|\n", "error"},
		"a goal with a repair":          {Try(one + `goal "g" group billing members=1` + "\n# button: consumer add"), "repair|3|Ask for members=2|goal \"g\" group billing members=2|||\n", ""},
		"a good goal":                   {Try(one + `goal "g" group billing members=2` + "\n# button: consumer add"), "goal|3||The reader can reach this goal.", "repair"},
		"a typo in a goal":              {Read(one + `goal "g" group biling members=2`), "error|3|No group is called biling. Did you mean billing?", ""},
		"a typo in a promise":           {Read(one + `promise "p" leader ordrs-0 101`), "error|3|No topic is called ordrs. Did you mean orders?", ""},
		"a name only in comments":       {Read(one + "# title: audit\n" + `goal "audit" lag audit 0`), "error|4|No group is called audit. The only one is billing.", ""},
		"no verdict after a typo":       {Try(one + `goal "g" group biling members=2`), "", "goal"},
		"a group from a button":         {Read(one + "# button: \"A\" consumer add a group=audit topics=orders\n" + `goal "g" lag audit 0`), "offer", "error"},
		"a consumer from a button":      {Read(one + "# button: consumer add\n" + `goal "g" idle c3`), "offer", "error"},
		"a consumer from no button":     {Read(one + "# button: none\n" + `goal "g" idle c3`), "error|4|No consumer is called c3.", ""},
		"a typo in a subscription":      {Read(one + "consumer add c2 group=g topics=orders,ordrs\nadvance 9s"), "warning|3|No topic is called ordrs. Did you mean orders?", "warning|2"},
		"a typo in a button's topic":    {Read(one + "# button: consumer add c2 group=g topics=ordrs"), "warning|3|No topic is called ordrs.", ""},
		"a pattern, a later topic":      {Read("consumer add a group=g topics=r.*\nconsumer add b group=g topics=late\ntopic create late"), "offer", "warning"},
		"a misspelt button":             {Read(one + "# buton: consumer add\n# note: a comment"), "error|3|# buton: is only a comment. Did you mean # button:?", "error|4"},
		"no verdict without the button": {Try(one + "# buton: topic partitions orders 2\n" + `goal "g" topic orders partitions=2`), "", "goal"},
		"a consumer with a rate":        {Read(one + "consumer add c2 group=g topics=orders rate=3/s"), "process=200ms", "offer"},
		"a line in plain words":         {Read(one + "send orders tea key=ann partition=0"), "|Send tea with the key ann|partition=0\n", "error"},
		"a consumer that comes later":   {Try(one + "# caption: c2 joins.\nconsumer add c2 group=billing topics=orders\n# caption: c2 has come."), `warning|3|The caption names "c2"`, "warning|5"},
		"a key that is not drawn":       {Try(one + "# caption: Ann's tea.\nsend orders tea key=ann\n# caption: Ann's tea is at offset 0."), `warning|3|The caption names "ann"`, "warning|5"},
		"a partition that is not there": {Try(one + "# caption: See partition 0.\n# caption: See partition 1."), `warning|4|The caption names "partition 1"`, "warning|3"},
		"a broker in the Topic view":    {Try(one + "# caption: Broker 101 leads."), `warning|3|The caption names "broker 101"`, ""},
		"a broker in its view":          {Try("# view: brokers\n" + one + "# caption: Broker 101 leads."), "", "warning"},
		"a hidden part":                 {Try(one + "# caption: The lag is 0."), "repair|3|Show it|picture show=lag\n# caption: The lag is 0.|", ""},
		"a part that is shown":          {Try(one + "picture show=lag\n# caption: The lag is 0."), "", "warning"},
		"the right answer":              {Read(first), "answer|In the next partition.|\nanswer|In the same one as before.|1\n", "error"},
		"a lesson without a part":       {Read(strings.Replace(first, "partita solution", "partita answer", 1)), "error|", "scene"},
		"a good lesson":                 {Try(first), "", "error"},
		"a lesson won by waiting":       {Try(waiting), "error|53|This goal is reached by waiting", ""},
		"an on-call exercise":           {Read(string(lesson.FirstNight)), "scene|1|Receipts come late", "error"},
	} {
		if got := plain(c.review); !strings.Contains(got, c.has) || c.lacks != "" && strings.Contains(got, c.lacks) {
			t.Errorf("%s: want a review with %q and without %q, got:\n%s", name, c.has, c.lacks, got)
		}
	}
}
