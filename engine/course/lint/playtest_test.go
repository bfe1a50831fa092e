package lint

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
)

// two is a script in which two consumers read a topic with three partitions.
const two = `topic create orders partitions=3
producer add p1 topic=orders rate=2/s keys=truck-*
consumer add c1 group=billing topics=orders
consumer add c2 group=billing topics=orders
`

// TestTry checks the verdict and the evidence for the last goal of a script.
func TestTry(t *testing.T) {
	for name, c := range map[string]struct {
		script   string
		verdict  Verdict
		evidence string
	}{
		"members that join by themselves": {`goal "g" group billing members=2`, ByWaiting, "although the reader does nothing"},
		"the next automatic commit":       {"advance 12s\n" + `goal "g" group billing lag<=2`, ByWaiting, "after"},
		"reached within the script":       {`goal "g" group billing members=2` + "\nadvance 9s", ByWaiting, "already reached"},
		"after many minutes":              {`goal "g" topic orders records>=2000`, ByWaiting, "after 16 min"},
		"in a paused figure":              {"pause\n" + `goal "g" topic orders records>=5`, ByWaiting, "after"},
		"only promises":                   {`promise "g" ledger lost=0`, ByWaiting, "already reached"},
		"no default buttons":              {"advance 9s\n" + `goal "g" group billing members=3`, ByNoButton, "no buttons"},
		"one press":                       {"# button: consumer add\nadvance 9s\n" + `goal "g" group billing members=3`, ByButton, "20 min does not reach the goal. These buttons reach it: consumer add"},
		"several presses":                 {"# button: consumer add\n" + `goal "g" group billing members=6 state=Stable`, ByButton, "consumer add ×4"},
		"a second press restarts":         {"# button: consumer crash c1\nadvance 9s\n" + `goal "g" group billing members=2`, ByUndoing, "consumer crash c1 ×2"},
		"two buttons together": {"# button: \"More\" topic partitions orders 4\n# button: consumer add\nadvance 9s\n" +
			`goal "g" group billing members=4 idle=0 state=Stable`, ByButton, "More, consumer add"},
		"the wrong button":     {"# button: consumer crash c1\n" + `goal "g" group billing members=3`, ByNoButton, "each button"},
		"an unknown name":      {`goal "g" group biling members=3`, ByNoButton, "Did you mean billing?"},
		"no buttons":           {"# button: none\n" + `goal "g" group billing members=3`, ByNoButton, "no buttons"},
		"true from the start":  {"# button: consumer crash c1\n" + `goal "g" topic orders partitions=3`, ByNoButton, "true from the start"},
		"a button that clears": {"# button: clear\n" + `goal "g" group billing members=3`, ByNoButton, "each button"},
	} {
		f := ParseFigure(two + c.script)
		goals := f.Try()
		if len(goals) != 1 {
			t.Errorf("%s: got %d results and the error %v, want 1 result", name, len(goals), f.Start().Err)
			continue
		}
		g := goals[0]
		if got := texts.Plain(g.Evidence); g.Verdict != c.verdict || !strings.Contains(got, c.evidence) || !strings.Contains(f.Lines[g.Line-1], `"g"`) {
			t.Errorf("%s: got verdict %d in line %d with %q, want verdict %d in the goal's line with %q", name, g.Verdict, g.Line, got, c.verdict, c.evidence)
		}
	}
}

// TestPromiseBesideGoal checks that a promise may hold without the reader if the script also has a goal.
func TestPromiseBesideGoal(t *testing.T) {
	goals := ParseFigure(two + `promise "p" ledger lost=0` + "\n" + `goal "g" group billing members=3` + "\n# button: consumer add").Try()
	if len(goals) != 1 || goals[0].Line != 6 || goals[0].Verdict != ByButton {
		t.Errorf("got %+v, want only the goal in line 6, reached by a button", goals)
	}
}

// TestWorkLimit checks that a search which runs out of work does not blame the goal.
func TestWorkLimit(t *testing.T) {
	work := int64(100)
	goals := ParseFigure(two + `goal "g" group billing members=9` + "\n# button: consumer add").try(&work)
	if len(goals) != 1 || goals[0].Verdict != Undecided || goals[0].IsFaulty() {
		t.Errorf("got %+v, want one undecided goal", goals)
	}
}

// TestRepair checks the repair of a faulty goal in the last line of a script.
func TestRepair(t *testing.T) {
	for _, c := range []struct{ script, label, lines, button string }{
		{`goal "Two share the work" group billing members=2`, "Ask for members=3", `goal "Three share the work" group billing members=3`, "consumer add"},
		{"advance 9s\n# button: consumer add\n" + `goal "g" group billing members=2`, "Ask for members=3", `goal "g" group billing members=3`, ""},
		{`goal "2 or more" group billing members>=2 state=Stable`, "Ask for members>=3", `goal "3 or more" group billing members>=3 state=Stable`, "consumer add"},
		{"# button: none\n" + `goal "g" group billing members=3`, "Add the button “Add a consumer”", `goal "g" group billing members=3`, "consumer add"},
		{"# button: none\n" + `goal "g" topic orders partitions=4`, "Add the button “Add a partition”", `goal "g" topic orders partitions=4`, "topic partitions orders 4"},
		{"advance 12s\n" + `goal "g" group billing lag<=2`, "Begin without consumers", "consumer leave c1\nconsumer leave c2\nadvance 20s\n" + `goal "g" group billing lag<=2`, "consumer add"},
		{`goal "g" topic orders records>=5`, "", "", ""},
	} {
		f := ParseFigure(two + c.script)
		r, ok := f.Repair(f.Try()[0])
		got, want := []string{texts.Plain(r.Label), strings.Join(r.Lines, "\n"), r.Button.Line}, []string{c.label, c.lines, c.button}
		if ok != (c.label != "") || !slices.Equal(got, want) {
			t.Errorf("%s\n got %q\nwant %q", c.script, got, want)
		}
	}
}

// TestOffersWork checks that the line of each offered button runs.
func TestOffersWork(t *testing.T) {
	f := ParseFigure("cluster brokers=3\n" + two + "advance 9s")
	for _, o := range Offers(f.Start().World) {
		if r := f.Start(); r.Press(o.Line) != nil {
			t.Errorf("the offered button %q fails. Update Offers to the script language", o.Line)
		}
	}
}
