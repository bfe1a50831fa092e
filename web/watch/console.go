package watch

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"flag"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/remote"
)

// Bounds of what viewers ask.
const (
	linesMost  = 20 // of one script
	foundMost  = 30 // topics and groups that fit what somebody types
	linePeriod = 20 * time.Second
)

// flags are those of Kafka's own tools that mean something here.
type flags struct {
	describe, list, all, members, state, offsets, verbose bool
	topic, group                                          string
	report                                                remote.TopicReport
}

// takes binds the flags that a command line may have.
func (f *flags) takes(set *flag.FlagSet) {
	for name, to := range map[string]*bool{
		"describe": &f.describe, "list": &f.list, "all-groups": &f.all, "members": &f.members, "state": &f.state, "offsets": &f.offsets, "verbose": &f.verbose,
		"exclude-internal": &f.report.ExcludeInternal, "under-replicated-partitions": &f.report.UnderReplicated,
		"unavailable-partitions": &f.report.Unavailable, "under-min-isr-partitions": &f.report.UnderMinISR,
		"at-min-isr-partitions": &f.report.AtMinISR, "topics-with-overrides": &f.report.Overrides,
	} {
		set.BoolVar(to, name, false, "")
	}
	set.StringVar(&f.topic, "topic", "", "")
	set.StringVar(&f.group, "group", "", "")
	set.String("bootstrap-server", "", "")
}

var errLook = sim.Refusal(sim.Words + "this is a real cluster, and here one only looks: kafka-topics --describe, kafka-consumer-groups --describe --group …")

// tools are Kafka's own that only look, by name.
var tools = map[string]func(ctx context.Context, r *Room, out io.Writer, f *flags) error{
	"kafka-topics": func(ctx context.Context, r *Room, out io.Writer, f *flags) error {
		switch {
		case f.list:
			return r.cluster.ListTopics(ctx, out, !f.report.ExcludeInternal)
		case f.describe:
			if f.topic != "" {
				f.report.Names = []string{f.topic}
			}
			return r.cluster.DescribeTopics(ctx, out, f.report)
		}
		return errLook
	},
	"kafka-consumer-groups": func(ctx context.Context, r *Room, out io.Writer, f *flags) error {
		view := remote.GroupOffsets
		if f.members {
			view = remote.GroupMembers
		} else if f.state {
			view = remote.GroupState
		}
		switch {
		case f.list:
			return r.cluster.ListGroups(ctx, out, nil, f.state)
		case f.describe && f.group != "":
			return r.cluster.DescribeGroups(ctx, out, []string{f.group}, view, f.verbose)
		case f.describe && f.all:
			return r.cluster.DescribeGroups(ctx, out, nil, view, f.verbose)
		}
		return errLook
	},
	"kafka-transactions": func(ctx context.Context, r *Room, out io.Writer, f *flags) error {
		if f.list {
			return r.cluster.ListTransactions(ctx, out)
		}
		return errLook
	},
}

// offers are lines to begin with, for completion and help.
var offers = []struct{ line, hint string }{
	{"kafka-topics --list", "names of all topics"},
	{"kafka-topics --describe --topic ", "its partitions, their leaders and replicas"},
	{"kafka-topics --describe --under-replicated-partitions", "those that lack a replica in sync"},
	{"kafka-topics --describe --unavailable-partitions", "those that nobody leads"},
	{"kafka-consumer-groups --list", "names of all groups"},
	{"kafka-consumer-groups --describe --group ", "how far it has read; --members and --state show more"},
	{"kafka-transactions list", "transactional ids, and how their transactions stand"},
}

// changes tells whether a line would change a cluster: one of Kafka's tools, or a line of a script.
func changes(words []string) bool {
	return slices.ContainsFunc(words, func(w string) bool {
		return slices.Contains([]string{"--create", "--alter", "--delete", "--delete-offsets", "--reset-offsets", "--execute", "--add", "--remove"}, w)
	}) || len(words) > 1 && !strings.HasPrefix(words[0], "kafka-") && !strings.HasPrefix(words[1], "-")
}

// line runs one line of the console.
func (r *Room) line(ctx context.Context, text string) (string, error) {
	words := strings.Fields(text)
	if words[0] == "help" {
		var help []string
		for _, t := range offers {
			help = append(help, t.line+"    "+t.hint)
		}
		return strings.Join(help, "\n"), nil
	}
	run := tools[strings.TrimSuffix(words[0], ".sh")]
	if run == nil && !changes(words) {
		return "", sim.Refusal(sim.Phrase("there is no ", sim.Quote(words[0]), " here: there are kafka-topics and kafka-consumer-groups, with --list and --describe, and kafka-transactions list"))
	} else if run == nil {
		return "", errLook
	}
	var f flags
	set := flag.NewFlagSet(words[0], flag.ContinueOnError)
	set.SetOutput(io.Discard)
	f.takes(set)
	if len(words) > 1 && words[1] == "list" { // kafka-transactions has verbs
		words[1] = "--list"
	}
	if err := set.Parse(words[1:]); (err != nil || set.NArg() > 0) && !changes(words) {
		return "", sim.Refusal(sim.Phrase("", words[0], " shows --list and --describe here, with --topic or --group and what these take in Kafka's own tool"))
	} else if err != nil {
		return "", errLook
	}
	var out bytes.Buffer
	err := run(ctx, r, &out, &f)
	return strings.TrimRight(out.String(), "\n"), err
}

// ask answers a script or a question of a session, one at a time, without keeping others waiting.
// The caller holds mu.
func (r *Room) explain(s *session, packet []byte) {
	number := slices.Clone(packet[1:5])
	text := string(packet[5:])
	if packet[0] == room.ToAsk {
		if at, offset, ok := aboutRecord(text); ok {
			go r.answerSlowly(s, number, func(ctx context.Context) (string, error) { return r.record(ctx, at, offset) })
		} else if text == "lags" {
			go r.answerSlowly(s, number, r.lags)
		} else {
			answer(s, number)(r.guardText(func() (string, error) { return r.answer(text) }))
		}
		return
	}
	select {
	case s.lines <- struct{}{}:
	default:
		s.peer.Send(result(number, []string{""}, []error{sim.Refusal(sim.Words + "wait for the answer to the line before")}))
		return
	}
	go func() {
		ctx, cancel := context.WithTimeout(r.ctx, linePeriod)
		defer cancel()
		var outputs []string
		var errs []error
		for line := range strings.Lines(text) {
			if line = strings.TrimSpace(line); line == "" || line[0] == '#' || len(outputs) == linesMost {
				continue
			}
			output, err := r.guardText(func() (string, error) { return r.line(ctx, line) })
			outputs, errs = append(outputs, output), append(errs, err)
		}
		<-s.lines // before the answer, after which the next line may come at once
		s.peer.Send(result(number, outputs, errs))
	}()
}

// answerSlowly answers a question for which brokers are asked.
func (r *Room) answerSlowly(s *session, number []byte, ask func(ctx context.Context) (string, error)) {
	ctx, cancel := context.WithTimeout(r.ctx, linePeriod)
	defer cancel()
	answer(s, number)(r.guardText(func() (string, error) { return ask(ctx) }))
}

// answer gives what sends an answer to a question of that number.
func answer(s *session, number []byte) func(text string, err error) {
	return func(text string, err error) {
		failed := byte(0)
		if err != nil {
			failed, text = 1, told(err)
		}
		s.peer.Send(append(append(append([]byte{room.FromAnswer}, number...), failed), text...))
	}
}

// aboutRecord reads the question "why record orders-0 12".
func aboutRecord(question string) (at protocol.TopicPartition, offset int64, ok bool) {
	rest, ok := strings.CutPrefix(question, "why record ")
	where, number, _ := strings.Cut(rest, " ")
	dash := strings.LastIndexByte(where, '-')
	p, err := strconv.ParseInt(where[dash+1:], 10, 32)
	offset, failed := strconv.ParseInt(number, 10, 64)
	if !ok || dash < 0 || err != nil || failed != nil || p < 0 {
		return at, 0, false
	}
	return protocol.TopicPartition{Topic: where[:dash], Partition: protocol.Partition(p)}, offset, true
}

// result is the packet with what lines gave.
func result(number []byte, outputs []string, errs []error) []byte {
	packet := append([]byte{room.FromResult}, number...)
	for i, text := range outputs {
		failed := byte(0)
		if errs[i] != nil {
			failed, text = 1, told(errs[i])
		}
		packet = binary.LittleEndian.AppendUint32(append(packet, failed), uint32(i+1))
		packet = append(binary.LittleEndian.AppendUint32(packet, uint32(len(text))), text...)
	}
	return packet
}

// told is an error as a page takes it.
func told(err error) string {
	var refusal sim.Refusal
	if errors.As(err, &refusal) {
		return string(refusal)
	}
	return err.Error()
}

// answer answers a question, which changes nothing and needs no broker.
//
//	find TEXT      topics and groups that fit: a line for each, its kind, name and size between tabs
//	complete LINE  how its last word may go on, as in room.Ask
//	same LINE      nothing: the line is Kafka's own
//	overview       brokers and partitions that whoever is on call asks for (overview.go)
//	hour           what happened lately (hour.go)
//
// The question "lags" needs brokers.
func (r *Room) answer(question string) (string, error) {
	verb, rest, _ := strings.Cut(question, " ")
	switch verb {
	case "find":
		return r.picture.find(rest), nil
	case "complete":
		return r.picture.complete(rest), nil
	case "overview":
		return r.picture.overview()
	case "hour":
		text, err := json.Marshal(r.lately())
		return string(text), err
	case "same":
		return "", nil
	}
	return "", sim.Refusal(sim.Words + "from outside a cluster does not tell why, and its settings are not changed here")
}

// find lists the topics and groups whose names have a text in them, those first that begin with it.
func (p *picture) find(text string) string {
	type hit struct{ name, line string }
	var hits []hit
	fits := func(name string) bool { return strings.Contains(strings.ToLower(name), strings.ToLower(text)) }
	for _, name := range p.known {
		if fits(name) {
			hits = append(hits, hit{name, "group\t" + sim.Name(name) + "\t" + strings.Join(p.reads[name], ", ")})
		}
	}
	for i := range p.topics {
		if t := &p.topics[i]; fits(t.Name) && t.Err == nil && (!t.Internal || text != "") {
			hits = append(hits, hit{t.Name, "topic\t" + t.Name + "\t" + number(int32(len(t.Partitions)))})
		}
	}
	begins := func(h hit) int {
		if strings.HasPrefix(strings.ToLower(h.name), strings.ToLower(text)) {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(begins(a), begins(b)) })
	var lines []string
	for _, h := range hits[:min(len(hits), foundMost)] {
		lines = append(lines, h.line)
	}
	return strings.Join(lines, "\n")
}

// complete goes on with a line of the console.
func (p *picture) complete(line string) string {
	at := strings.LastIndexByte(line, ' ') + 1
	word, before := line[at:], strings.TrimSpace(line[:at])
	answer := word
	switch {
	case strings.HasSuffix(before, "--topic"):
		for i := range p.topics {
			if name := p.topics[i].Name; strings.HasPrefix(name, word) {
				answer += "\n" + name + "\t"
			}
		}
	case strings.HasSuffix(before, "--group"):
		for _, name := range p.known {
			if strings.HasPrefix(name, word) {
				answer += "\n" + sim.Name(name) + "\t"
			}
		}
	default:
		for _, t := range offers {
			if strings.HasPrefix(t.line, line) {
				answer += "\n" + t.line[at:] + "\t" + t.hint
			}
		}
	}
	return answer
}
