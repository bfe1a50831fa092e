package twin

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/shell"
	"partita/engine/sim"
	"partita/engine/tools"
)

// action is a remedy as an operator applies it to the real cluster.
type action struct {
	labels   []string // phrases, one for each step
	commands []string // shell lines; a step that no tool of Kafka can do is a shell comment
	// once is a phrase such as "works once broker 3 is up". It replaces the time of a remedy that works, if the twin
	// cannot know that time.
	once      string
	needsCode bool   // the application must be changed, so other remedies come first
	warning   string // a phrase about a price that the counts of a trial do not show
}

// steps holds the script lines of a remedy, sorted by their meaning. Brokers and partitions have their real names.
type steps struct {
	started, killed, stopped []int32
	moves                    []move
	restarted, ended         []*reader
	added                    int
	settings                 []script.Setting // the changed settings of consumers, each name once
	speedup                  float64          // the factor by which the consumers get faster
	skipped                  []*part          // the partitions whose committed offset is reset to the end
	plain                    []script.Line    // lines that mean the same at the real cluster
}

// describe returns the action for the script lines of a remedy. It returns false if an operator cannot do what the
// lines do, or if the twin cannot tell their effect. For example, a script can simply end a fault whose reason is not
// known.
func (s *stage) describe(lines string) (a action, ok bool) {
	var all steps
	for line := range strings.Lines(lines) {
		if line = strings.TrimSpace(line); tools.IsLine(line) {
			name, flags, _ := strings.Cut(line, " ")
			id, aborts := strings.CutPrefix(flags, "forceTerminateTransaction --transactionalId ")
			if !aborts {
				return a, false
			}
			a.add(sim.Say("Abort the transaction"), name+s.serverFlag()+" forceTerminateTransaction --transactionalId "+id) // the id is quoted for a shell
			a.warning = sim.Say("discards the records of the transaction")
		} else if l, err := script.Parse(line); err != nil || len(l.Words) < 2 || !s.sortLine(&all, &l) {
			return a, false
		}
	}
	if n := len(all.started); n > 0 && n < len(s.Cause.Brokers) && s.Cause.Has(diagnosis.Leaderless) {
		// The result would depend on the order in which the twin has crashed the brokers.
		s.assume(sim.Say("which of the brokers was the last in sync, and so could lead alone"))
		return a, false
	}
	s.describeBrokers(&a, &all)
	s.describeMoves(&a, all.moves)
	for i := range all.plain {
		s.describePlain(&a, &all.plain[i])
	}
	s.describeConsumers(&a, &all)
	return a, len(a.labels) > 0
}

func (a *action) add(label string, commands ...string) {
	if !slices.Contains(a.labels, label) {
		a.labels = append(a.labels, label)
	}
	a.commands = append(a.commands, commands...)
}

// label returns the name of the whole action.
func (a *action) label() string {
	text := a.labels[0]
	for _, next := range a.labels[1:] {
		text = sim.Say("{0} + {1}", text, next)
	}
	return text
}

// sortLine adds a script line to the steps of its remedy. It reports whether an operator can do what the line does.
func (s *stage) sortLine(all *steps, l *script.Line) bool {
	verb, args := l.Words[0]+" "+l.Words[1], l.Words[2:]
	switch {
	case l.Words[0] == "advance", verb == "consumer leave": // a reset says itself that the consumers must stop
	case l.Words[0] == "reassign":
		p := s.findInTwin(parsePartition(l.Words[1]))
		all.moves = append(all.moves, move{p, s.realIDs(args[0])})
		return p != nil
	case verb == "broker start":
		all.started = append(all.started, s.realIDs(args[0])...)
	case verb == "broker crash":
		all.killed = append(all.killed, s.realIDs(args[0])...)
	case verb == "broker stop":
		all.stopped = append(all.stopped, s.realIDs(args[0])...)
	case verb == "consumer restart":
		all.restarted = append(all.restarted, s.consumers[args[0]])
	case verb == "consumer crash":
		all.ended = append(all.ended, s.consumers[args[0]])
	case verb == "consumer add":
		all.added++
	case verb == "consumer set":
		all.addSettings(s.consumers[args[0]], l.Settings)
	case verb == "group reset" && len(args) == 3 && args[2] == "latest":
		all.skipped = append(all.skipped, s.findInTwin(parsePartition(args[1])))
	case verb == "topic config", verb == "elect unclean" && len(args) == 0, verb == "topic partitions" && s.isWhole(args[0]):
		all.plain = append(all.plain, *l)
	default:
		return false
	}
	return true
}

func (all *steps) addSettings(r *reader, settings []script.Setting) {
	for _, set := range settings {
		if set.Name == "process" {
			ms, _ := strconv.ParseFloat(strings.TrimSuffix(set.Value, "ms"), 64)
			all.speedup = max(all.speedup, float64(r.processMs)/max(1, ms))
		} else if !slices.Contains(all.settings, set) {
			all.settings = append(all.settings, set)
		}
	}
}

// parsePartition parses a name such as "orders-0".
func parsePartition(name string) protocol.TopicPartition {
	dash := strings.LastIndexByte(name, '-')
	n, _ := strconv.Atoi(name[dash+1:])
	return protocol.TopicPartition{Topic: name[:max(0, dash)], Partition: protocol.Partition(n)}
}

// realIDs returns the real ids for a list of the twin's broker ids, such as "101,102".
func (s *stage) realIDs(list string) (ids []int32) {
	for text := range strings.SplitSeq(list, ",") {
		if i := slices.IndexFunc(s.brokers, func(id int32) bool { return s.twinID(id) == text }); i >= 0 {
			ids = append(ids, s.brokers[i])
		}
	}
	return ids
}

func (s *stage) serverFlag() string { return " --bootstrap-server " + shellWord(s.server) }

// shellWord returns text as one argument of a shell command. Names come from the cluster, so they can be any text.
func shellWord(text string) string {
	if text != "" && !odd.MatchString(strings.NewReplacer(":", "", ",", "").Replace(text)) {
		return text
	}
	return shell.Quote(text)
}

func brokerPhrase(ids []int32) string {
	if len(ids) == 1 {
		return sim.Say("broker {0}", diagnosis.BrokerList(ids))
	}
	return sim.Say("brokers {0}", diagnosis.BrokerList(ids))
}

func (s *stage) describeBrokers(a *action, all *steps) {
	on := func(ids []int32) string { return "# on " + sim.Plain(brokerPhrase(ids)) }
	switch {
	case len(all.started) > 0:
		// A broker that the cluster has fenced can still be a frozen process, which holds its port and its logs.
		a.add(sim.Say("Restart {0}", brokerPhrase(all.started)), "kafka-server-start -daemon server.properties  "+on(all.started)+"; first kill -9 the old process if it exists")
		a.once = sim.Say("works once the start has finished")
		s.assume(sim.Say("how long a broker takes to start, and whether it can start"))
	case len(all.killed) > 0:
		a.add(sim.Say("Kill {0}", brokerPhrase(all.killed)), on(all.killed)+": kill -9 the process")
	}
	if len(all.stopped) > 0 {
		a.add(sim.Say("Stop {0}", brokerPhrase(all.stopped)), "kafka-server-stop  "+on(all.stopped))
	}
}

// describePlain adds a line that changes a topic or starts an election.
func (s *stage) describePlain(a *action, l *script.Line) {
	words := slices.Clone(l.Words)
	for _, set := range l.Settings {
		words = append(words, formatSetting(set.Name, set.Value))
	}
	command := strings.Replace(script.Equivalent(strings.Join(words, " ")), " --bootstrap-server localhost:9092", s.serverFlag(), 1)
	switch last := words[len(words)-1]; {
	case words[0] == "elect":
		a.add(sim.Say("Force an unclean election"), command)
		a.warning = sim.Say("can lose acknowledged records; the twin cannot know how many")
	case words[1] == "partitions":
		a.add(sim.Say("Raise {0} to {1} partitions", words[2], last), command)
		a.warning = sim.Say("keys move to other partitions, which can break their order")
	case last == "min.insync.replicas=1":
		a.add(sim.Say("Accept a single replica"), command)
	default:
		a.add(sim.Say("Set {0}", last), command)
	}
}
