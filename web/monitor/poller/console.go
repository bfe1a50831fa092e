package poller

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/console/tools"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script/cmdline"
	"partita/web/apps"
	"partita/web/limit"
)

// Limits for the requests of viewers.
const (
	maxLines         = 20 // the maximum number of lines in one script
	maxSearchResults = 30 // the maximum number of topics and groups in a search result
	linePeriod       = 20 * time.Second
	// maxLineBytes limits the size of a console line, because the names in the line become part of requests.
	maxLineBytes = 1000
	// maxQuestions is how many questions of one session may wait for brokers.
	maxQuestions = 4
)

// Rates of the requests that consoles send to the cluster, per second.
const (
	consoleRate     = 100 // one session
	allConsolesRate = 200
	consoleBurst    = 5 // seconds of the rate that can be used at once
)

// console limits the work that one session can cause in the cluster.
type console struct {
	scripts   chan struct{} // semaphore: one script at a time
	questions chan struct{} // semaphore: the questions that wait for brokers
	limit     *limit.Limiter
	shell     shell.Shell // only the running script uses it
}

func (r *Room) newConsole() *console {
	return &console{scripts: make(chan struct{}, 1), questions: make(chan struct{}, maxQuestions), limit: limit.NewLimiter(consoleRate, consoleBurst*consoleRate, r.consoleLimit)}
}

var errBusy = texts.Refusal(texts.Say("The previous line is still running. Wait for its answer."))

var errLook = texts.Refusal(texts.Say("This is a real cluster, so the console only reads. Examples: kafka-topics --describe, kafka-consumer-groups --describe --group …"))

func errLongLine(line string) error {
	return texts.Refusal(texts.Say("A line can have at most {0} bytes. This line has {1}.", strconv.Itoa(maxLineBytes), strconv.Itoa(len(line))))
}

// offers lists the example commands for completion and help.
var offers = []struct{ line, hint string }{
	{"kafka-topics --list", "names of all topics"},
	{"kafka-topics --describe --topic ", "its partitions, their leaders and replicas"},
	{"kafka-topics --describe --under-replicated-partitions", "those that lack a replica in sync"},
	{"kafka-topics --describe --unavailable-partitions", "those that nobody leads"},
	{"kafka-consumer-groups --list", "names of all groups"},
	{"kafka-consumer-groups --describe --group ", "how far it has read; --members and --state show more"},
	{"kafka-share-groups --describe --group ", "how far a share group has read"},
	{"kafka-configs --describe --all --topic ", "all settings of a topic"},
	{"kafka-get-offsets --topic ", "where its partitions end"},
	{"kafka-transactions list", "transactional ids, and how their transactions stand"},
}

// runLine runs one console line. It can return both output and an error.
func (r *Room) runLine(ctx context.Context, user *console, text string, sequel *cmdline.Sequel) (string, error) {
	if len(text) > maxLineBytes {
		return "", errLongLine(text)
	}
	switch words := strings.Fields(text); {
	case words[0] == "help" && len(words) > 1 && tools.Find(words[1]) != nil:
		text = words[1] + " --help"
	case words[0] == "help":
		return help(len(words) > 1), nil
	case !hasShellSyntax(text):
		return "", errLook
	}
	var out []string
	cluster := r.cluster.ForTools(ctx)
	cluster.Limit = user.limit
	console := tools.Console{Cluster: cluster, ReadOnly: string(errLook), Limits: shellLimits, Print: func(line string) bool {
		out = append(out, line)
		return true
	}}
	var err error
	*sequel, err = console.Run(&user.shell, text)
	return joinPhrases(out), err
}

// shellLimits bounds a console line. The console's limiter bounds the requests of its commands.
var shellLimits = shell.Limits{Kept: 64 << 10, Pipe: 8 << 20, Work: 100_000_000, Commands: 100}

func hasShellSyntax(line string) bool { return tools.IsLine(line) || shell.IsLine(line) }

// help returns the console's help, or that of its shell.
func help(ofShell bool) string {
	if ofShell {
		return joinPhrases(tools.ShellHelp())
	}
	lines := tools.Overview()
	for _, t := range offers {
		lines = append(lines, t.line+"    "+t.hint)
	}
	return joinPhrases(lines)
}

// joinPhrases joins lines of output. The result is a translatable phrase if one of the lines is.
func joinPhrases(lines []string) string {
	mark := ""
	for i, line := range lines {
		if lines[i] = texts.Plain(line); strings.HasPrefix(line, texts.Words) {
			lines[i], mark = texts.Enclose(line), texts.Words
		}
	}
	return mark + strings.Join(lines, "\n")
}

// explain responds to a session's script or question. Requests that need brokers run in a goroutine, so they do
// not block other sessions. A session can run only one script at a time. The caller holds mu.
func (r *Room) explain(s *session, packet []byte) {
	number := slices.Clone(packet[1:5])
	text := string(packet[5:])
	if packet[0] == room.ToAsk {
		if at, offset, ok := parseRecordQuestion(text); ok {
			r.answerSlowly(s, number, func(ctx context.Context) (string, error) { return r.record(ctx, at, offset) })
		} else {
			answerSender(s, number)(r.guardText(func() (string, error) { return r.answer(text) }))
		}
		return
	}
	select {
	case s.console.scripts <- struct{}{}:
	default:
		s.peer.Send(room.AppendResult(append([]byte{room.FromResult}, number...), 1, string(errBusy), true, cmdline.Sequel{}))
		return
	}
	go func() {
		ctx, cancel := context.WithTimeout(s.ctx, linePeriod)
		defer cancel()
		results, count := append([]byte{room.FromResult}, number...), 0
		for i, line := range cmdline.Split(text, len(text)+1, cutLine) {
			if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
				continue
			} else if count++; count > maxLines {
				told := texts.Say("Too many lines came at once, so nothing from line {0} on was run. Wait a minute, then send fewer lines.", strconv.Itoa(i+1))
				results = room.AppendResult(results, i+1, told, true, cmdline.Sequel{})
				break
			}
			var sequel cmdline.Sequel
			output, err := r.guardText(func() (string, error) { return r.runLine(ctx, s.console, line, &sequel) })
			if err != nil {
				output = texts.FailurePhrase(output, err)
			}
			results = room.AppendResult(results, i+1, output, err != nil, sequel)
		}
		// Release the slot before sending the result, because the next script can arrive right after it.
		<-s.console.scripts
		s.peer.Send(results)
	}()
}

// answerSlowly starts a goroutine that answers a question by sending requests to the brokers. The goroutine gives
// up after linePeriod. It continues if the session ends, because all viewers share the answer to the question
// "lags".
func (r *Room) answerSlowly(s *session, number []byte, ask func(ctx context.Context) (string, error)) {
	send := answerSender(s, number)
	select {
	case s.console.questions <- struct{}{}:
	default:
		send("", errBusy)
		return
	}
	go func() {
		ctx, cancel := context.WithTimeout(r.ctx, linePeriod)
		defer cancel()
		text, err := "", s.console.limit.Wait(s.ctx)
		if err == nil {
			text, err = r.guardText(func() (string, error) { return ask(ctx) })
		}
		<-s.console.questions
		send(text, err)
	}()
}

// answerSender returns a function that sends the answer to the session's question with the given number.
func answerSender(s *session, number []byte) func(text string, err error) {
	return func(text string, err error) {
		failed := byte(0)
		if err != nil {
			failed, text = 1, texts.FailurePhrase("", err)
		}
		s.peer.Send(append(append(append([]byte{room.FromAnswer}, number...), failed), text...))
	}
}

// parseRecordQuestion parses a question such as "why record orders-0 12".
func parseRecordQuestion(question string) (at protocol.TopicPartition, offset int64, ok bool) {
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

// answer answers a read-only question that needs no request to a broker:
//
//	find TEXT       matching topics and groups, one per line: kind, name and size, separated by tabs
//	complete LINE   completions of the line's last word, as in room.Ask
//	same LINE       an empty answer, because the line is already a Kafka command
//	overview        the brokers and partitions that an on-call engineer needs (overview.go)
//	lags            all groups by lag, the largest first (overview.go)
//	hour            the events of the last hour (recent_events.go)
//	apps ID         the picture of an application (apps.go)
func (r *Room) answer(question string) (string, error) {
	verb, rest, _ := strings.Cut(question, " ")
	switch verb {
	case "find":
		return r.picture.find(rest), nil
	case "complete":
		return r.picture.complete(rest), nil
	case "overview":
		return r.picture.overview()
	case "lags":
		return r.picture.lagList()
	case "hour":
		text, err := json.Marshal(r.hourLocked())
		return string(text), err
	case apps.Question:
		return r.picture.apps.Answer(question), nil
	case "same":
		return "", nil
	}
	return "", texts.Refusal(texts.Say("A real cluster does not report its reasons, and its settings cannot be changed here."))
}

// find lists the topics and groups whose names contain text. Names that start with text come first.
func (p *snapshot) find(text string) string {
	type hit struct{ name, line string }
	var hits []hit
	fits := func(name string) bool { return strings.Contains(strings.ToLower(name), strings.ToLower(text)) }
	for _, name := range p.known {
		if fits(name) {
			hits = append(hits, hit{name, "group\t" + texts.Name(name) + "\t" + strings.Join(p.reads[name], ", ")})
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
	for _, h := range hits[:min(len(hits), maxSearchResults)] {
		lines = append(lines, h.line)
	}
	return strings.Join(lines, "\n")
}

// complete returns the last word of a console line, followed by its completions, one per line.
func (p *snapshot) complete(line string) string {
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
				answer += "\n" + texts.Name(name) + "\t"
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

func cutLine(text string) (line string, end int) { return shell.CutLine(text, hasShellSyntax) }
