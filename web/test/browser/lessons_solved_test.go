package browser

import (
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// step is one action of a learner.
type step func(l person)

// clicks returns a step that activates the element with the given selector and name.
func clicks(selector, name string) step {
	return func(l person) { l.t.Helper(); l.press(selector, name) }
}

// opens is a test step. If the lesson offers a side panel, the step opens it.
func opens(l person) {
	l.t.Helper()
	if l.is(`document.querySelector("partita-lesson [data-do=open]")`) {
		l.until("no drawer is open", `!document.querySelector(".drawer")`)
		l.press("partita-lesson [data-do=open]", "")
		l.check("it is open", `document.querySelector(".drawer")`)
	}
}

// sends returns a step that sends a record with the given key, using the form below the stage.
func sends(key string) step {
	return func(l person) {
		l.t.Helper()
		l.put(".actions input[name=key]", "Key", key)
		l.press(".actions button", "Send a record")
	}
}

// fills returns a step that sets a field of the form in the open side panel.
func fills(name, value string) step {
	return func(l person) {
		l.t.Helper()
		l.put(fmt.Sprintf(".drawer .form [name=%s]", name), "", value)
	}
}

// sets returns a step that searches for a setting in the open settings panel and changes its value.
func sets(name, value string) step {
	return func(l person) {
		l.t.Helper()
		l.put("partita-settings input[type=search]", "Search", name)
		if !l.put(`.setting-rows [name="`+name+`"]`, "", value) {
			l.typeKeys(kb.Enter) // a text field needs Enter; a <select> applies at once
		}
	}
}

// resets returns a step that resets a setting to its default.
func resets(name string) step {
	return func(l person) {
		l.t.Helper()
		l.put("partita-settings input[type=search]", "Search", name)
		l.press("partita-settings button", "Reset "+name+" to its default")
	}
}

// moves returns a step that drags a group's committed offset to offset.
func moves(group string, offset int64) step {
	return func(l person) { l.t.Helper(); l.drag(group, "committed", offset, "--reset-offsets") }
}

// hinted returns a test step that reveals two hints, and then activates the given script line in the hints.
func hinted(line string) step {
	return func(l person) {
		l.t.Helper()
		l.press("partita-lesson [data-do=hint]", "")
		l.press("partita-lesson [data-do=hint]", "")
		// Use the keyboard, because a long line wraps and a click at the center of its box can miss the text.
		l.byKeys = true
		l.press("partita-lesson .hint [role=button]", line)
	}
}

// audits is a step that checks the accessibility of the page with axe-core.
func audits(l person) { l.t.Helper(); l.audit("a task") }

// tries is a test step that presses "Try it". The button runs the lesson's script that tests the learner's fix.
func tries(l person) { l.t.Helper(); l.press("partita-lesson .row button", "Try it") }

// solved lists the steps that solve each lesson. If the field keys is true, the lesson is also solved with the
// keyboard only.
var solved = []struct {
	lesson string
	keys   bool
	steps  []step
}{
	{"other-client", false, []step{sets("partitioner.class", "default")}},
	{"key-bytes", true, []step{sends("nut"), sends("nut")}},
	{"uneven-range", false, []step{sets("partition.assignment.strategy", "cooperative-sticky")}},
	{"slow-work", false, []step{sets("max.poll.interval.ms", "20000"), clicks("partita-lesson .row button", "Skip ahead")}},
	{"one-more-joins", false, []step{sets("partition.assignment.strategy", "cooperative-sticky"), clicks("partita-lesson .row button", "Try it")}},
	{"new-group", true, []step{fills("group", "audit"), clicks(".form .send", "Add the consumer")}},
	{"offset-reset", false, []step{moves("billing", 0), clicks(".actions button", "Start Heron again")}},
	{"mail-once", false, []step{sets("sink", "idempotent"), tries}},
	{"retention", false, []step{sets("retention.ms", "3600000"), tries}},
	{"compaction", false, []step{fills("key", "ham"), clicks(".form [name=tombstone]", ""), clicks(".form .send", "Send the record")}},
	{"open-transaction", false, []step{
		clicks("button.topic", "orders"), clicks(".drawer .related button", "office"), clicks(".drawer button", "Commit the transaction"),
	}},
	{"min-insync", false, []step{sets("min.insync.replicas", "2"), tries}},
	{"wait-or-lose", true, []step{
		// A third replica does not help, because it has no leader to copy from.
		clicks("button", "Topic"), clicks("button.topic", "orders"), clicks(".drawer button", "Add a replica"),
		clicks(".drawer button", "Close"), clicks(".actions button", "Start broker 102"),
	}},
	{"retry", false, []step{sets("enable.idempotence", "true"), tries}},
	{"listeners", true, []step{clicks(".actions button", "Repair the network")}},
	{"access-rules", true, []step{audits, clicks("partita-lesson .told [role=button]", "acl allow office Read group:billing"), clicks(".actions button", "Start Heron again")}},
	{"slow-member", false, []step{sets("group.protocol", "consumer")}},
	{"share-group", true, []step{clicks(".actions button", "Add a consumer")}},
	{"given-up", true, []step{hinted("group config crew errors.deadletterqueue.topic.name=dlq.orders"), tries}},
	{"threads", false, []step{sets("threads.order", "partition"), tries}},
	{"poison-pill", true, []step{sets("on.error.topic", "orders-dead"), tries}},
	{"hot-key", true, []step{hinted("producer set app keys=pie-1..pie-99"), tries}},
	{"rolling-deploy", false, []step{sets("group.instance.id", "Lynx"), tries}},
	{"old-records", false, []step{sets("segment.ms", "10000"), tries}},
	{"away-too-long", false, []step{sets("auto.offset.reset", "earliest"), tries}},
	{"send-returned", true, []step{sets("delivery.timeout.ms", "60000"), tries}},
	{"retry-order", false, []step{sets("enable.idempotence", "true"), tries}},
	{"two-producers", false, []step{sets("transactional.id", "bills-1")}},
	{"retry-topic", true, []step{resets("on.error.topic"), tries}},
	{"how-many-partitions", false, []step{
		clicks("button.topic", "orders"),
		clicks(".drawer button", "Add a partition"),
		clicks(".drawer button", "Add a partition"),
		clicks(".drawer button", "Close"), clicks(".actions button", "Add a consumer"), clicks(".actions button", "Add a consumer"),
	}},
	{"last-leader", false, []step{sets("min.insync.replicas", "2"), tries}},
	{"dead-letter", false, []step{sets("on.error.copy", "true"), tries}},
	{"more-partitions", false, []step{
		fills("name", "new-orders"), fills("partitions", "6"), clicks(".form .send", "Add the topic"),
		opens, clicks(".drawer [role=tab]", "Producer"), fills("topic", "new-orders"), fills("keys", "oat"), clicks(".form .send", "Add the producer"),
	}},
}

// way is the screen size and the input method with which a lesson is solved.
type way struct {
	size screen
	keys bool
}

// TestExtraLessonsSolved checks that lessons can be solved with the mouse and the keyboard, on a laptop and a phone,
// and are then stored as answered. By default it covers each combination with a few lessons. PARTITA_LESSONS=all
// solves all lessons, which takes minutes.
func TestExtraLessonsSolved(t *testing.T) {
	t.Parallel()
	s, all := serve(t), os.Getenv("PARTITA_LESSONS") == "all"
	shown := map[string]way{
		"offset-reset": {size: laptop}, "more-partitions": {size: phone},
		"poison-pill": {size: laptop}, "send-returned": {size: laptop, keys: true},
	}
	for i, c := range solved {
		ways := []way{{size: laptop}, {size: phone}}
		if c.keys {
			ways = append(ways, way{[]screen{laptop, phone}[i%2], true})
		}
		if !all {
			one, ok := shown[c.lesson]
			if !ok {
				continue
			}
			ways = []way{one}
		}
		for _, w := range ways {
			name := fmt.Sprintf("%s-%d", c.lesson, w.size.width)
			if w.keys {
				name += "-keys"
			}
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				l := person{visit(t, s).on(w.size).open("/learn/" + c.lesson), w.keys}
				l.untilLessonPart("the question")
				l.press("partita-lesson .bets button", "")
				l.untilLessonPart("the task")
				l.check("no remedy is offered before the task is solved", `!document.querySelector(".headline .help")`)
				for _, does := range append([]step{opens}, c.steps...) {
					does(l)
				}
				l.untilLessonPart("the end")
				if c.lesson == "poison-pill" {
					l.press("partita-lesson button", "What else would have helped?")
					l.until("the trials begin at the trouble that is now over", triedAll+` && document.querySelector(".helps .works") && !document.querySelector(".helps td button")`)
				}
				l.checkAnswered(c.lesson)
			})
		}
	}
}
