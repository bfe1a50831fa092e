package script

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/sim"
)

// allVerbs returns the verbs of a server, which include the verbs for seats.
func allVerbs() []verb {
	verbsOnce.Do(loadVerbs)
	return append(slices.Clone(verbs), seatVerbs()...)
}

// TestEveryCommandHasAMeaning checks that the verbs and the table of meanings list the same commands.
func TestEveryCommandHasAMeaning(t *testing.T) {
	known := map[string]bool{"#": true, "# title:": true, "# view:": true, StartMark: true, "# caption:": true, "# button:": true, "class": true} // these have no verb
	for _, v := range allVerbs() {
		known[v.words] = true
		if firstRow(v.words) == nil {
			t.Errorf("the command %q has no meaning: add a row to reference_commands.go", v.words)
		}
	}
	for _, section := range commandMeanings {
		for _, row := range section.rows {
			if !known[row.command] {
				t.Errorf("no command is called %q: remove its row from reference_commands.go", row.command)
			}
		}
	}
}

// acceptedSettings returns the names of the settings that a verb accepts, as the code that reads them lists them.
func acceptedSettings(v *verb) (names []string) {
	if v.settings != "*" {
		return strings.Fields(v.settings)
	}
	add := func(name, _ string) { names = append(names, name) }
	c := Completion{World: sim.New(sim.Config{})}
	c.VisitKafkaSettings(v.noun(), add)
	return names
}

// TestEverySettingHasAMeaning checks that each setting of each command has a meaning, and that each Kafka setting
// of the table exists.
func TestEverySettingHasAMeaning(t *testing.T) {
	accepted := map[string]bool{"internal.segment.bytes": true} // as in Kafka, no list shows this setting
	for _, alias := range []string{"log.retention.hours", "log.retention.minutes", "log.roll.hours", "log.roll.jitter.hours"} {
		accepted[alias] = config.CheckDefaults([]config.Entry{{Name: alias, Value: "1"}}) == ""
	}
	for _, v := range allVerbs() {
		for _, name := range acceptedSettings(&v) {
			accepted[name] = true
			if meaning, _ := settingMeaning(v.words, name); meaning == "" {
				t.Errorf("the setting %s of %q has no meaning: add a row to reference_settings.go", name, v.words)
			}
		}
	}
	visitSettingRows("", func(s *settingSection, _ *settingRow, name string) {
		if s.kafka && !accepted[name] {
			t.Errorf("no command accepts the setting %s: remove it from reference_settings.go", name)
		}
	})
}

// TestExamplesFitTheirRows checks that each example is well formed, and that Explain gives it its own row's meaning.
func TestExamplesFitTheirRows(t *testing.T) {
	r := &Runner{Console: NewTestConsole(), World: sim.New(sim.Config{})}
	for _, section := range commandMeanings {
		for _, row := range section.rows {
			e, want := r.Explain(row.example()), texts.Plain(row.exampleMeaning())
			live := row.command == "class" || strings.HasPrefix(row.command, "seat ")
			if e.Problem != "" && !live {
				t.Errorf("the example %q is malformed: %s", row.example(), texts.Plain(e.Problem))
			}
			if got := texts.Plain(e.Text); !strings.HasPrefix(got, want) || strings.Contains(got, "…") {
				t.Errorf("the example %q is explained as %q, want %q: correct the values of its row", row.example(), got, want)
			}
		}
	}
}

func TestExplain(t *testing.T) {
	r := &Runner{Console: NewTestConsole(), World: sim.New(sim.Config{})}
	for _, line := range []string{"topic create rides", "consumer add old group=g topics=rides"} {
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	digest := r.World.Engine().Digest()
	for _, c := range []struct{ line, text, kafka, problem, missing string }{
		{line: "consumer add a topics=rides group=fees fail.key=7 partition.assignment.strategy=cooperative-sticky",
			text:  "a starts, and reads rides as a member of the group fees.",
			kafka: "--group fees --consumer-property partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor"},
		{line: "consumer stop old", text: "old stops polling, but keeps its partitions", kafka: "poll()"},
		{line: "consumer crash", text: "The process of … dies", problem: "needs more words"},
		{line: "consumer crash c9", text: "The process of c9 dies", kafka: "kill -9", missing: "No consumer is called c9"},
		{line: "consumer crsh old", problem: "Did you mean consumer crash?"},
		{line: "producer add p topic=rides rat=2/s", text: "p starts", problem: "rat"},
		{line: "topic create a num.partitions=2", text: "The topic a is created.", kafka: "--partitions 2"},
		{line: "link drop old 102 5%", text: "loses 5% of the packets of old", kafka: "netem"},
		{line: `goal "All read" lag g <=5`, text: "from false to true. Checks that the total lag of g is <=5.", missing: "No group"},
		{line: `goal "All read" lga g 0`, text: "The reader gets the goal", problem: "Did you mean expect lag?"},
		{line: "fails TOPIC_ALREADY_EXISTS topic create rides", text: "The topic rides is created."},
		{line: `# button: "Stop it" consumer leave old`, text: "old is shut down cleanly.", kafka: "close()"},
		{line: "#button: consumer add", text: "gets a button"},
		{line: `# button: "Stop it"`, text: "gets a button", problem: "needs a line"},
		{line: "# titel: Lag", text: "A comment does nothing.", problem: "Did you mean # title:?"},
		{line: "consumer add a group=g topics=rides rate=3/s", text: "a starts", problem: "Use process="},
		{line: "# note: anything", text: "A comment does nothing."},
		{line: "echo 'kcat' | kafka-console-producer --topic rides", text: "kafka-console-producer: "},
		{line: `send rides "open`, problem: "never closed"},
		{line: ""},
	} {
		e := r.Explain(c.line)
		for _, pair := range [][2]string{{e.Text, c.text}, {e.Kafka, c.kafka}, {e.Problem, c.problem}, {e.Missing, c.missing}} {
			if got, want := texts.Plain(pair[0]), pair[1]; !strings.Contains(got, want) || want == "" && got != "" {
				t.Errorf("Explain(%q) has %q, want %q", c.line, got, want)
			}
		}
	}
	var meanings []string
	for _, s := range r.Explain("producer add p topic=rides value=x linger.ms=1 bootstrap.servers=a").Settings {
		meanings = append(meanings, texts.Plain(s.Value))
	}
	for i, want := range []string{"The topic that", "running number", "waits for more records", "no effect"} {
		if !strings.Contains(meanings[i], want) {
			t.Errorf("setting %d means %q, want %q", i, meanings[i], want)
		}
	}
	if r.World.Engine().Digest() != digest {
		t.Error("Explain changed the world")
	}
}

// TestExplainAddsHints checks the hints about settings that a line does not have.
func TestExplainAddsHints(t *testing.T) {
	r := &Runner{Console: NewTestConsole(), World: sim.New(sim.Config{})}
	for settings, want := range map[string]bool{"": true, "keys=null": true, "keys=a,b": false, "partitioner.class=round-robin": false} {
		text := texts.Plain(r.Explain("producer add p topic=rides " + settings).Text)
		if strings.Contains(text, "one partition") != want {
			t.Errorf("a producer with %q is explained as %q, want a hint about one partition: %t", settings, text, want)
		}
	}
	if got := r.Explain(`goal "All read" group g lag=0`).Settings; len(got) != 2 || !strings.Contains(texts.Plain(got[0].Value), "lag<=5") {
		t.Errorf("a goal has the settings %q, want a hint about bounds and the meaning of lag", got)
	}
}

func TestHelp(t *testing.T) {
	r := &Runner{Console: NewTestConsole(), World: sim.New(sim.Config{})}
	for line, want := range map[string]string{
		"help":                  "Consumers: consumer, share\n",
		"help consumer":         "consumer leave c1\n  c1 is shut down cleanly.",
		"help consumer stop":    "use consumer leave.\n  In Kafka: no consumer.poll()",
		"help link delay":       "\nby= The length of the delay.",
		"help log.retention.ms": "log.retention.ms= A segment is deleted",
	} {
		if got, err := r.Run(line); err != nil || !strings.Contains(got, want) {
			t.Errorf("%s printed %q with the error %v, want %q", line, got, err, want)
		}
	}
	if _, err := r.Run("help nothing"); err == nil {
		t.Error("help nothing succeeded, want an error")
	}
}

func TestHeaderOf(t *testing.T) {
	h := HeaderOf("# title: Lag: a distance\r\n  #button: consumer add\nsend a b # title: no\n# button: \"A; b\" send a b")
	if h.Title != "Lag: a distance" || !slices.Equal(h.Buttons, []string{"consumer add", `"A; b" send a b`}) {
		t.Errorf("got the header %q", h)
	}
	if none, usual := HeaderOf("# button: none").Buttons, HeaderOf("# a note").Buttons; none == nil || len(none) > 0 || usual != nil {
		t.Errorf("got the buttons %#v and %#v, want an empty list and nil", none, usual)
	}
}
