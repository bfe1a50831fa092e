package script

import (
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

func consumerVerbs() []verb {
	return []verb{
		{words: "consumer add", form: "w", settings: "*", run: addConsumer,
			equivalent: equivalent{write: equivalentConsumerAdd, flags: consoleConsumer.flags}},
		{words: "share add", form: "w", settings: "*", run: addShare,
			equivalent: shareConsumer},
		{words: "consumer set", form: "c", settings: "*", run: setConsumer, equivalent: equivalent{write: sameConsumer}},
		processVerb("leave", "consumer.close()", (*sim.Consumer).Close, sim.Running),
		processVerb("crash", texts.Say("{0}, of the process of {1}", "kill -9", "@2"), (*sim.Consumer).Crash, sim.Running, sim.Frozen),
		{words: "consumer restart", form: "c|w", run: restartConsumer, equivalent: equivalent{text: texts.Say("a new process of {0}", "@2")}},
		{words: "consumer freeze", form: "c|w", run: freezeConsumer, equivalent: equivalent{text: texts.Say("{0}, of the process of {1}", "kill -STOP", "@2")}},
		processVerb("thaw", texts.Say("{0}, of the process of {1}", "kill -CONT", "@2"), (*sim.Consumer).Thaw, sim.Frozen),
		processVerb("remove", "consumer.close()", (*sim.Consumer).Remove, sim.Running, sim.Frozen, sim.Crashed, sim.Left),
		applicationVerb("stop", "no consumer.poll() for a while", "c", func(m *client.Consumer, _ *call) error {
			m.StopPolling(true)
			return nil
		}),
		applicationVerb("poll", "consumer.poll(Duration.ofMillis(500))", "c", func(m *client.Consumer, _ *call) error {
			m.StopPolling(false)
			return nil
		}),
		commitVerb(),
		applicationVerb("seek", "consumer.seek($3, @4)", "cpo", func(m *client.Consumer, a *call) error {
			return m.Seek(a.now, a.Topic, a.Partition, a.offset)
		}),
		applicationVerb("pause", "consumer.pause(List.of($3))", "cp", func(m *client.Consumer, a *call) error {
			return m.Pause(a.now, a.Topic, a.Partition)
		}),
		applicationVerb("resume", "consumer.resume(List.of($3))", "cp", func(m *client.Consumer, a *call) error {
			return m.Resume(a.now, a.Topic, a.Partition)
		}),
	}
}

var consoleConsumer = equivalent{text: "kafka-console-consumer" + server, props: " --consumer-property ",
	flags: "topics=--topic pattern=--include group=--group"}

var shareConsumer = equivalent{text: "kafka-console-share-consumer" + server, props: " --consumer-property ", flags: "topics=--topic group=--group"}

// equivalentConsumerAdd returns the Kafka equivalent of "consumer add". With assign= it returns a Java call, because
// kafka-console-consumer cannot combine manually assigned partitions with a group.
func equivalentConsumerAdd(l *Line) string {
	text, ok := l.setting("assign")
	if share, _ := l.setting("share"); share == "true" {
		return shareConsumer.expand(l)
	} else if !ok {
		return consoleConsumer.expand(l)
	}
	list := ""
	for _, p := range strings.Split(text, ",") {
		one := equivalent{text: ", $0"}
		list += one.expand(&Line{Words: []string{p}})
	}
	return "consumer.assign(List.of(" + list[2:] + "))"
}

// stateNames holds the name that scripts use for each state of a process.
var stateNames = [...]string{sim.Running: "running", sim.Frozen: "frozen", sim.Crashed: "crashed", sim.Left: "left"}

// processVerb returns a script command that acts on a consumer's process, such as "consumer crash". The parameter
// from lists the process states in which the command is allowed.
func processVerb(second, text string, do func(*sim.Consumer), from ...sim.State) verb {
	words := "consumer " + second
	return verb{words: words, form: "c", equivalent: equivalent{text: text}, run: func(r *Runner, a *args) {
		if r.checkState(a.consumer, second, from) {
			do(a.consumer)
		}
	}}
}

// restartConsumer runs "consumer restart". It kills the old process, unless the word "clean" lets it close first.
func restartConsumer(r *Runner, a *args) {
	switch c := a.consumer; {
	case a.word(1) != "" && a.word(1) != "clean":
		r.Fail(texts.Say("{0} does not expect the word {1}. Example: {2}", "consumer restart", texts.Excerpt(a.word(1)), "consumer restart c1 clean"))
	case a.word(1) != "" && c.State() == sim.Running:
		c.Reconfigure(c.Config(), c.Settings)
	default:
		c.Restart()
	}
}

// freezeConsumer runs "consumer freeze". With the word "working", the consumer freezes when a poll has returned records.
func freezeConsumer(r *Runner, a *args) {
	switch {
	case a.word(1) != "" && a.word(1) != "working":
		r.Fail(texts.Say("{0} does not expect the word {1}. Example: {2}", "consumer freeze", texts.Excerpt(a.word(1)), "consumer freeze c1 working"))
	case !r.checkState(a.consumer, "freeze", []sim.State{sim.Running}):
	case a.word(1) == "":
		a.consumer.Freeze()
	default:
		a.consumer.FreezeAtNextRecords()
	}
}

// checkState reports whether a consumer is in one of the allowed states (the parameter from). If not, it fails the
// script line.
func (r *Runner) checkState(c *sim.Consumer, second string, from []sim.State) bool {
	for _, s := range from {
		if c.State() == s {
			return true
		}
	}
	text := texts.Say("First use: consumer restart {0}", c.Name)
	switch c.State() {
	case sim.Running:
		text = texts.Say("It is already running.")
	case sim.Frozen:
		text = texts.Say("First use: consumer thaw {0}", c.Name)
	}
	r.Fail(texts.Say("{0} is {1}, so it cannot {2}. {3}", c.Name, texts.Say(stateNames[c.State()]), second, text))
	return false
}

// call holds the arguments that an application passes to a method of its consumer.
type call struct {
	now protocol.Time
	protocol.TopicPartition
	offset protocol.Offset
}

// applicationVerb returns a script command that calls a method of a running consumer, as its application would.
func applicationVerb(second, text, form string, do func(m *client.Consumer, a *call) error) verb {
	return verb{words: "consumer " + second, form: form, equivalent: equivalent{text: text},
		run: func(r *Runner, a *args) {
			if !r.checkState(a.consumer, second, []sim.State{sim.Running}) {
				return
			}
			a.consumer.Do(func(m *client.Consumer, now protocol.Time) {
				c := call{now: now, offset: a.offset}
				if a.at != nil {
					c.TopicPartition = a.at.TopicPartition
				}
				if err := do(m, &c); err != nil {
					r.Fail(texts.Say("{0}: {1}", a.consumer.Name, err.Error()))
				}
			})
		}}
}

// commitVerb returns "consumer commit", which commits the processed offsets, or one chosen offset.
func commitVerb() verb {
	v := applicationVerb("commit", "", "c|po", func(m *client.Consumer, a *call) error {
		if a.Topic == "" {
			return m.Commit(a.now)
		}
		return m.CommitOffset(a.now, a.Topic, a.Partition, a.offset)
	})
	commit := v.run
	v.run = func(r *Runner, a *args) {
		if len(a.words) == 2 {
			r.Fail(texts.Say("{0} needs more words. Example: {1}", v.words, "consumer commit c1 orders-0 5"))
			return
		}
		commit(r, a)
	}
	v.equivalent.write = func(l *Line) string {
		if len(l.Words) < 5 {
			return "consumer.commitSync()"
		}
		chosen := equivalent{text: "consumer.commitSync(Map.of($3, new OffsetAndMetadata(@4)))"}
		return chosen.expand(l)
	}
	return v
}

const maxGroup = 255 // maximum length of a group name, in bytes

// addConsumer runs "consumer add". Settings such as process= and commit= configure the application around the
// consumer, and host= appears in group descriptions. The other settings go to the Kafka consumer.
func addConsumer(r *Runner, a *args) {
	cfg, sink := r.consumerConfig(a.words[0], a.Settings)
	if r.checkFailures(&cfg, nil); r.Check(cfg.Check()) {
		c, err := r.World.AddConsumer(cfg, settingsText(a.Settings))
		if r.Check(err) {
			c.SetSink(sink)
		}
	}
}

// consumerConfig builds the configuration of a consumer from the settings of a line.
func (r *Runner) consumerConfig(name string, settings []Setting) (client.ConsumerConfig, ledger.Sink) {
	cfg := client.DefaultConsumerConfig()
	sink := ledger.NoSink
	cfg.ClientID, cfg.Host = r.checkName(name), "/127.0.0.1"
	subscribes := false
	for _, s := range settings {
		r.checkLength(s)
		switch s.Name {
		case "group":
			cfg.GroupID = s.Value
		case "host":
			cfg.Host = s.Value
		case "sink":
			switch s.Value {
			case "plain", "": // resetting the setting writes an empty value
				sink = ledger.PlainSink
			case "idempotent":
				sink = ledger.IdempotentSink
			default:
				r.Fail(texts.Say("sink must be plain or idempotent. It sets what the application does outside the cluster."))
			}
		case "client.id", "group.id":
			r.Fail(texts.Say("client.id and group.id cannot be set here. Use the consumer's name and group= instead."))
		case "topics":
			subscribes = true
			r.subscribe(&cfg, s.Value)
		case "assign":
			r.assign(&cfg, s)
		default:
			r.Check(applyConsumerSetting(&cfg, s))
		}
	}
	switch {
	case cfg.Assigned != nil && (cfg.Share || subscribes):
		r.Fail(texts.Say("topics= and assign= cannot be combined. Use topics= to get partitions from the group, or assign= to pick them without the group."))
	case cfg.GroupID == "" || cfg.Topics == nil && cfg.Pattern == "":
		r.Fail(texts.Say("consumer add needs a group and topics. Example: consumer add c1 group=billing topics=orders"))
	case len(cfg.GroupID) > maxGroup:
		r.Fail(texts.Say("A group's name can have at most 255 bytes here."))
	}
	return cfg, sink
}

// applyConsumerSetting applies a setting of the Kafka consumer or of its application.
func applyConsumerSetting(cfg *client.ConsumerConfig, s Setting) error {
	if s.Name == "rate" {
		return refusal(texts.Say("A consumer has no rate. Use process= for the time that each record takes: process=200ms allows five records a second."))
	}
	return cfg.Set(s.Name, kafkaValue(s))
}

// assign parses the assign= setting: the partitions that a consumer reads without joining its group.
func (r *Runner) assign(cfg *client.ConsumerConfig, s Setting) {
	for _, text := range strings.Split(s.Value, ",") {
		topic, p := r.splitPartition(text)
		if at := (protocol.TopicPartition{Topic: topic, Partition: p}); !slices.Contains(cfg.Assigned, at) {
			cfg.Assigned, cfg.Topics = append(cfg.Assigned, at), append(cfg.Topics, topic)
		}
	}
}

// subscribe parses the topics= setting, which is a list of topic names or a pattern. The text is a pattern if it
// has characters that are not allowed in a topic name.
func (r *Runner) subscribe(cfg *client.ConsumerConfig, text string) {
	cfg.Topics, cfg.Pattern, cfg.Matches = strings.Split(text, ","), "", nil
	wrong, right := "", 0
	for _, t := range cfg.Topics {
		if protocol.ValidTopicName(t) {
			right++
		} else {
			wrong = t
		}
	}
	var matches func(topic string) bool
	if wrong != "" && r.hasConsole() {
		matches = r.Console.Regex(text)
	}
	understood := matches != nil
	switch {
	case wrong == "" && right > 0:
	case understood && right == 0 && text != "":
		cfg.Topics, cfg.Pattern, cfg.Matches = nil, text, matches
	case understood && text != "":
		r.Fail(texts.Say("{0} is a pattern, so it cannot be part of a list. Write one pattern for all topics: topics=orders|rides.*", texts.Excerpt(wrong)))
	default:
		r.failWithCode(protocol.InvalidTopic, texts.Say("{0} is not a valid topic name. Use up to 249 letters, digits, dots, _ and -.", texts.Excerpt(wrong)))
	}
}

// addShare runs "share add", which is "consumer add" for a member of a share group. The settings acknowledge=,
// fail.key= and fail.every= switch the consumer to explicit acknowledgement.
func addShare(r *Runner, a *args) {
	line := *a.Line
	line.Settings = append(line.Settings[:len(line.Settings):len(line.Settings)], Setting{Name: "share", Value: "true"})
	explicit := false
	for _, name := range [...]string{"acknowledge", "fail.key", "fail.every"} {
		_, ok := a.setting(name)
		explicit = explicit || ok
	}
	if explicit {
		line.Settings = append(line.Settings, Setting{Name: "share.acknowledgement.mode", Value: "explicit"})
	}
	b := *a
	b.Line = &line
	addConsumer(r, &b)
}

// setConsumer runs "consumer set". A change of only the processing time takes effect at once. Any other change
// restarts the consumer, as in Kafka: the old process leaves and a new process starts. An empty value restores the
// default.
func setConsumer(r *Runner, a *args) {
	c := a.consumer
	if len(a.Settings) == 0 {
		r.Fail(texts.Say("consumer set needs a setting. Example: consumer set c1 process=2s"))
		return
	}
	all := mergeSettings(c.Settings, a.Settings)
	if onlyProcess(a.Line) && a.Settings[0].Value != "" {
		ms, err := client.Duration(a.Settings[0].Value)
		if r.Check(err) {
			c.SetProcess(ms, all)
		}
		return
	}
	for _, s := range a.Settings {
		if s.Name == "group" || s.Name == "topics" || s.Name == "assign" {
			r.Fail(texts.Say("{0} cannot be changed. Add another consumer instead.", s.Name))
		}
	}
	l, _ := Parse(all)
	cfg, sink := r.consumerConfig(c.Name, l.Settings)
	if r.checkFailures(&cfg, c); r.Check(cfg.Check()) {
		c.Reconfigure(cfg, all)
		c.SetSink(sink)
	}
}

func onlyProcess(l *Line) bool { return len(l.Settings) == 1 && l.Settings[0].Name == "process" }

func sameConsumer(l *Line) string {
	if kafkaSettings(l) == nil {
		return texts.Say("no Kafka setting: what your own program does")
	}
	return texts.Say("consumer.properties: {0}, and a new process", whole(configsText(l)))
}

// configsText formats the settings of a line as Kafka properties, separated by commas.
func configsText(l *Line) string {
	list := ""
	for _, s := range kafkaSettings(l) {
		if s.Value != "" {
			list += ", " + s.Name + "=" + s.Value
		} else {
			list += ", no " + s.Name
		}
	}
	return strings.TrimPrefix(list, ", ")
}
