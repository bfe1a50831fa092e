package lint

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// The pauses of a reader that presses buttons, in virtual milliseconds.
const (
	pauseMs protocol.Time = 60_000     // after a press; longer than the default session timeout
	quickMs protocol.Time = 2000       // after each press that follows the first slowPresses
	planMs  protocol.Time = 6 * 60_000 // the minimum length of a plan; longer than metadata.max.age.ms
)

// The numbers of presses in a plan.
const (
	slowPresses       = 6
	manyPresses       = 40
	maxAddedConsumers = 12 // presses of "consumer add", because each consumer makes the simulation slower
)

// plansFor returns the sequences of button presses to try. Simple plans come first.
func plansFor(buttons []string) (plans [][]string) {
	for _, b := range buttons {
		plans = append(plans, []string{b})
	}
	for _, b := range buttons {
		times := manyPresses
		if isToggle(b) {
			times = slowPresses
		} else if b == "consumer add" {
			times = maxAddedConsumers
		}
		plans = append(plans, slices.Repeat([]string{b}, times))
	}
	for _, first := range buttons {
		for _, then := range buttons {
			if first != then {
				plans = append(plans, []string{first, then, then, then, first})
			}
		}
	}
	if len(buttons) > 2 {
		plans = append(plans, slices.Repeat(buttons, 2))
	}
	return plans
}

// pressButtons plays plans until all goals with the indexes in open are reached. It calls reached for each such
// goal, with the buttons that were pressed. It returns the goals that remain open. finished is false if the work
// was used up.
func (f Figure) pressButtons(plans [][]string, open []int, work *int64, reached func(i int, pressed string)) (left []int, finished bool) {
	for _, plan := range plans {
		if len(open) == 0 || *work <= 0 {
			break
		}
		r := f.Start()
		*work -= r.World.Worked()
		end := r.World.Now().Plus(planMs)
		var pressed []string
		done := func() bool {
			open = lists.RemoveFunc(open, func(i int) bool {
				goals := r.World.Goals.List
				if i >= len(goals) || isOpen(goals[i]) { // a button can remove goals with "clear"
					return false
				}
				reached(i, describePresses(pressed))
				return true
			})
			return len(open) == 0
		}
		for n := 0; n < len(plan) && *work > 0 && !done(); n++ {
			before := r.World.Worked()
			if r.Press(plan[n]) == nil { // a reader goes on after a button has failed
				pressed = append(pressed, plan[n])
			}
			*work -= max(0, r.World.Worked()-before)
			pause := pauseMs
			if n >= slowPresses && !isToggle(plan[n]) {
				pause = quickMs
			}
			advance(r.World, pause, work, done)
		}
		advance(r.World, max(pauseMs, end-r.World.Now()), work, done)
		done()
	}
	return open, *work > 0
}

// isToggle reports whether a button crashes and starts a process by turns. Such a button is never pressed quickly.
// Otherwise the members of a crashed consumer would pile up, and reach a goal that the author meant differently.
func isToggle(button string) bool {
	return lists.Has([]string{"consumer crash ", "consumer restart ", "broker crash ", "broker start "},
		func(command string) bool { return strings.HasPrefix(button, command) })
}

// describePresses lists pressed buttons by their labels or lines, as in "consumer add ×2, Rush hour".
func describePresses(pressed []string) string {
	var parts []string
	for i, n := 0, 1; i < len(pressed); i, n = i+1, n+1 {
		if i+1 < len(pressed) && pressed[i+1] == pressed[i] {
			continue
		}
		name, line := cutLabel(pressed[i])
		if name == "" {
			name = line
		}
		if n > 1 {
			name += " ×" + strconv.Itoa(n)
		}
		parts, n = append(parts, name), 0
	}
	return strings.Join(parts, ", ")
}

// cutLabel splits a button into its optional quoted label and its script line.
func cutLabel(button string) (label, line string) {
	if rest, quoted := strings.CutPrefix(button, `"`); quoted {
		if label, line, closed := strings.Cut(rest, `"`); closed {
			return label, strings.TrimSpace(line)
		}
	}
	return "", button
}

// Press runs the line of a button and returns its error. As in a figure (web/ui/figure/buttons.ts), three kinds of
// buttons without a label depend on the world. "consumer add" adds a consumer like the first one. A button that
// crashes a consumer or a broker starts it again while it is down.
func (r *Run) Press(button string) error {
	label, line := cutLabel(button)
	words := append(strings.Fields(line), "", "", "")
	switch command := words[0] + " " + words[1]; {
	case label != "":
	case line == "consumer add":
		line = newConsumerLine(r.World)
	case command == "consumer crash" || command == "consumer restart":
		line = "consumer crash " + words[2]
		if c := r.World.Consumer(words[2]); c != nil && c.State() >= sim.Crashed {
			line = "consumer restart " + words[2]
		}
	case command == "broker crash" || command == "broker start":
		line = "broker crash " + words[2]
		for _, b := range r.World.Engine().Brokers(nil) {
			if strconv.Itoa(int(b.ID)) == words[2] && b.State == cluster.BrokerDown {
				line = "broker start " + words[2]
			}
		}
	}
	_, err := r.Run(line)
	return err
}

// defaultGroup is the group of an added consumer in a world without groups.
const defaultGroup = "billing"

// newConsumerLine returns the line that adds a consumer to the first group, with the settings of that group's
// first consumer.
func newConsumerLine(w *sim.World) string {
	name := "c1"
	for n := 2; w.Consumer(name) != nil; n++ {
		name = "c" + strconv.Itoa(n)
	}
	command, groupName, settings := "consumer add ", defaultGroup, " group.protocol=consumer process=200ms auto.offset.reset=earliest"
	w.Engine().Groups(func(g group.View) bool {
		if groupName = g.Name; g.Kind == protocol.GroupShare {
			command = "share add "
		}
		return false
	})
	if i := slices.IndexFunc(w.Consumers(), func(c *sim.Consumer) bool { return c.Group == groupName }); i >= 0 {
		settings = ""
		for _, s := range strings.Fields(w.Consumers()[i].Settings) {
			if key, _, _ := strings.Cut(s, "="); !strings.Contains(" group topics group.instance.id share ", " "+key+" ") {
				settings += " " + s
			}
		}
	}
	topic, _ := firstTopic(w)
	own := script.Line{Words: []string{name}, Settings: []script.Setting{{Name: "group", Value: groupName}, {Name: "topics", Value: topic}}}
	return command + own.String() + settings
}

// firstTopic returns the name and the partition count of the first topic that is not internal. The name is empty
// if the world has no such topic.
func firstTopic(w *sim.World) (name string, partitions int) {
	w.Engine().Topics(func(t cluster.TopicView) bool {
		if !t.Internal {
			name, partitions = t.Name, int(t.Partitions)
		}
		return t.Internal
	})
	return name, partitions
}

// Offer is a button that an author can add to a figure.
type Offer struct {
	Label string // a translatable phrase
	Line  string
	// Labelled is true if the label must be written before the line. A figure labels the other buttons itself.
	Labelled bool
}

var addConsumer = Offer{texts.Say("Add a consumer"), "consumer add", false}

// offersEach is the maximum number of consumers, producers or brokers that get offers.
const offersEach = 3

// Offers returns buttons that suit the world.
func Offers(w *sim.World) (offers []Offer) {
	if topic, partitions := firstTopic(w); topic != "" {
		offers = append(offers,
			addConsumer,
			Offer{texts.Say("Add a partition"), "topic partitions " + topic + " " + strconv.Itoa(partitions+1), true},
			Offer{texts.Say("Send a record"), "send " + topic + " cake key=ann", true})
	}
	for _, c := range w.Consumers()[:min(offersEach, len(w.Consumers()))] {
		offers = append(offers,
			Offer{texts.Say("Crash {0}", c.Name), "consumer crash " + c.Name, false},
			Offer{texts.Say("Let {0} leave", c.Name), "consumer leave " + c.Name, true})
	}
	for _, p := range w.Producers()[:min(offersEach, len(w.Producers()))] {
		offers = append(offers,
			Offer{texts.Say("Pause {0}", p.Name), "producer pause " + p.Name, true},
			Offer{texts.Say("Let {0} send 20 records/s", p.Name), "producer set " + p.Name + " rate=20/s", true})
	}
	if brokers := w.Engine().Brokers(nil); len(brokers) > 1 {
		for _, b := range brokers[:min(offersEach, len(brokers))] {
			id := strconv.Itoa(int(b.ID))
			offers = append(offers, Offer{texts.Say("Crash broker {0}", id), "broker crash " + id, false})
		}
	}
	return offers
}
