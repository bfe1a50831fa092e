package twin

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/trial"
	"partita/web/door"
	"partita/web/remote"
)

// Twin is a simulation that has the same trouble as a real cluster, together with the trials of its remedies. It
// has no connection to the cluster. It is not safe for concurrent use.
type Twin struct {
	*stage
	trials  *trial.Set
	actions map[string]action // by the script lines of the remedy
	own     int               // the number of accepted calls of Add
}

// Plan holds everything that a twin needs from a real cluster.
type Plan struct {
	cut     *cut
	details details
}

// Read selects the part of a cluster that the cause needs, and reads its settings and rates. It sends fewer than 30
// read-only requests to each of at most 9 brokers. The requests wait for limit, which can be nil.
//
// An error of type sim.Refusal says why this trouble cannot be copied.
func Read(ctx context.Context, cluster *remote.Cluster, limit *door.Limiter, s *Source) (*Plan, error) {
	if err := checkKind(s); err != nil {
		return nil, err
	}
	c := newCut(s)
	if len(c.parts) == 0 || !s.isAboutBrokers() && len(c.groups) == 0 {
		return nil, sim.Refusal(sim.Say("No remedy was tried: the trouble affects no partition that a twin can have."))
	}
	d, err := meter{c, cluster, limit}.measure(ctx)
	return &Plan{c, d}, err
}

// Build causes the trouble in a simulation and prepares the trials. It returns a sim.Refusal if the simulation does
// not get the same diagnosis as the real cluster. Build can be called only once for a plan.
func (p *Plan) Build() (*Twin, error) {
	s, err := newStage(p.cut, p.details)
	if err != nil {
		return nil, err
	}
	if difference := s.compare(); difference != "" {
		return nil, sim.Refusal(sim.Say("No remedy was tried, because the twin differs from your cluster. {0}", difference))
	}
	t := &Twin{stage: s, actions: map[string]action{}}
	if s.Cause.Kind == diagnosis.Waiting { // "Do nothing" has no lines
		t.actions[""] = action{once: sim.Say("works once max.poll.interval.ms has passed")}
	}
	facts, index := s.observe(), s.findCause()
	remedies := []diagnosis.Remedy{} // nil would select all candidates
	for _, r := range diagnosis.Candidates(facts, diagnosis.Diagnose(facts).Causes, index) {
		r.Lines = s.withoutNeedlessMoves(r.Lines)
		if a, ok := s.describe(r.Lines); ok && !slices.ContainsFunc(remedies, func(o diagnosis.Remedy) bool { return o.Label == a.label() }) {
			r.Label, t.actions[r.Lines] = a.label(), a
			remedies = append(remedies, r)
		}
	}
	t.trials = s.w.run.Trials(trial.Options{Cause: index, Remedies: remedies, Scale: s.scale})
	return t, nil
}

// observe returns the facts about the twin, with the measured rates. The diagnosis would estimate the rates from
// the newest records, which the twin has written in one burst.
func (s *stage) observe() *diagnosis.Cluster {
	facts := new(diagnosis.Observer).Observe(s.w.run.World)
	for _, g := range facts.Groups {
		for i := range g.Progress {
			if p := s.findInTwin(g.Progress[i].TopicPartition); p != nil && p.rate >= 0 {
				g.Progress[i].Rate = int64(1000 * p.rate / float64(s.scale))
			}
		}
	}
	return facts
}

// Step plays the trials, as trial.Set.Step does.
func (t *Twin) Step(work int) (done bool) { return t.trials.Step(work) }

// Script returns the script that builds the twin. Its brokers are numbered from 101.
func (t *Twin) Script() string { return t.w.text.String() }

// ownMost is the maximum number of lines that Add accepts for one twin.
const ownMost = 5

// ownTools lists the tools that Add accepts. They cannot create topics, clients or records, so a line cannot make a
// trial much larger.
var ownTools = []string{"kafka-configs", "kafka-leader-election", "kafka-consumer-groups", "kafka-transactions"}

// Add adds a trial of the user's own line, and returns the id of its result. The line is a command of one of
// ownTools, or "broker start", "broker stop" or "broker crash" with a real broker id.
func (t *Twin) Add(line string) (id int, err error) {
	line = strings.TrimSpace(line)
	words, typed := strings.Fields(line), action{labels: []string{sim.Say("Your line")}, commands: []string{line}}
	switch {
	case t.own == ownMost:
		return 0, sim.Refusal(sim.Say("At most {0} lines of your own can be tried on a twin.", strconv.Itoa(ownMost)))
	case len(words) == 3 && words[0] == "broker" && slices.Contains([]string{"start", "stop", "crash"}, words[1]):
		i := slices.IndexFunc(t.brokers, func(id int32) bool { return strconv.Itoa(int(id)) == words[2] })
		if i < 0 {
			return 0, sim.Refusal(sim.Say("The twin has only {0}.", brokerPhrase(t.brokers)))
		}
		line = "broker " + words[1] + " " + t.twinID(t.brokers[i])
		typed, _ = t.describe(line)
	case len(words) == 0 || strings.Contains(line, "\n") || !slices.Contains(ownTools, strings.TrimSuffix(words[0], ".sh")):
		return 0, sim.Refusal(sim.Say("Type one command of {0}, or a line such as: {1}", strings.Join(ownTools, ", "), "broker stop "+strconv.Itoa(int(t.brokers[0]))))
	}
	if err := t.trials.Add(line); err != nil {
		return 0, sim.Refusal(script.ErrorPhrase(err))
	}
	t.own, t.actions[line] = t.own+1, typed
	for _, r := range t.trials.Report().Results {
		id = max(id, r.ID)
	}
	return id, nil
}

// Report returns the results so far, in the terms of the real cluster.
func (t *Twin) Report() (*trial.Report, *room.Twin) {
	r := t.trials.Report()
	r.At, r.Cause = t.Facts.Now, *t.Cause
	r.Notes = slices.Concat(t.describeLeftOut(), t.shortened, r.Notes)
	if t.scale > 1 {
		r.Notes = append(r.Notes, sim.Say("One record of the twin stands for {0} real records. The counts are multiplied accordingly.", strconv.FormatInt(t.scale, 10)))
	}
	about := &room.Twin{Has: t.describeContents(), Unknown: t.unknown, Remedies: map[int]room.RealRemedy{}, Uncounted: t.guessed || t.partial}
	if r.Done {
		t.postponeCodeChanges(r.Results)
	}
	for i := range r.Results {
		result := &r.Results[i]
		a := t.actions[result.Lines]
		if result.Lines = ""; result.Outcome == trial.Works && a.once != "" {
			result.Text = a.once
		}
		about.Remedies[result.ID] = room.RealRemedy{Command: strings.Join(a.commands, "\n"), Warning: a.warning}
	}
	return &r, about
}

// postponeCodeChanges moves the remedies that need new code behind the other remedies that work without a loss. A
// trial changes the code of its consumers in no time.
func (t *Twin) postponeCodeChanges(results []trial.Result) {
	n := 0
	for n < len(results) && results[n].ID != 0 && results[n].Outcome == trial.Works && results[n].Lost == 0 {
		n++
	}
	rank := map[bool]int{true: 1}
	slices.SortStableFunc(results[:n], func(a, b trial.Result) int {
		return rank[t.actions[a.Lines].needsCode] - rank[t.actions[b.Lines].needsCode]
	})
}

// formatRate returns a rate as a whole number, or with one significant digit if it is below 1.
func formatRate(perSecond float64) string {
	if perSecond < 1 {
		return strconv.FormatFloat(perSecond, 'g', 1, 64)
	}
	return strconv.FormatFloat(perSecond, 'f', 0, 64)
}

// describeContents returns a phrase that lists what the twin has from the real cluster.
func (s *stage) describeContents() string {
	list := []string{sim.Count(int64(len(s.brokers)), "{0} broker", "{0} brokers"),
		sim.Say("{0} of {1} with replicas and settings", sim.Count(int64(len(s.parts)), "{0} partition", "{0} partitions"), strings.Join(s.topics, ", "))}
	for _, g := range s.groups {
		list = append(list, sim.Say("group {0} with {1}", g.Name, sim.Count(int64(len(s.membersOf(g))), "{0} member", "{0} members")))
	}
	if !s.isAboutBrokers() {
		list = append(list, sim.Say("a lag of {0}", strconv.FormatInt(s.backlog(), 10)))
	}
	if !s.guessed {
		list = append(list, sim.Say("{0} records a second", formatRate(sumRates(s.parts))))
	}
	return sim.Say("{0}, and the same diagnosis.", joinPhrases(list))
}
