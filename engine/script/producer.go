package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

func producerVerbs() []verb {
	return []verb{
		{words: "producer add", form: "w", settings: "*", run: addProducer,
			equivalent: equivalent{write: sameProducerAdd, flags: performanceTest.flags}},
		{words: "producer set", form: "d", settings: "*", run: setProducer, equivalent: equivalent{write: sameProducer}},
		onProducer("pause", texts.Say("no Kafka setting: your code does not call send() for a while"), func(p *sim.Producer) { p.SetPaused(true) }),
		onProducer("resume", texts.Say("no Kafka setting: your code calls send() again"), func(p *sim.Producer) { p.SetPaused(false) }),
		onProducer("remove", "producer.close()", (*sim.Producer).Remove),
		onProducer("crash", texts.Say("{0}, of the process of {1}", "kill -9", "@2"), (*sim.Producer).Crash),
		freezeVerb("freeze", texts.Say("{0}, of the process of {1}", "kill -STOP", "@2"), (*sim.Producer).Freeze),
		freezeVerb("thaw", texts.Say("{0}, of the process of {1}", "kill -CONT", "@2"), (*sim.Producer).Thaw),
		{words: "producer send", form: "d|w", settings: "key partition value timestamp", run: sendBy, equivalent: equivalent{text: "producer.send(new ProducerRecord(topic, key, value))"}},
		transactionVerb("begin", "beginTransaction", (*client.Producer).Begin),
		transactionVerb("commit", "commitTransaction", (*client.Producer).Commit),
		transactionVerb("abort", "abortTransaction", (*client.Producer).Abort),
	}
}

func onProducer(second, text string, do func(*sim.Producer)) verb {
	words := "producer " + second
	return verb{words: words, form: "d", equivalent: equivalent{text: text}, run: func(r *Runner, a *args) { do(a.producer) }}
}

// freezeVerb returns the verb "producer freeze" or "producer thaw". Unlike other producer verbs, these also accept
// the client id of a real Kafka client.
func freezeVerb(second, text string, do func(*sim.Producer)) verb {
	v := onProducer(second, text, do)
	v.form, v.run = "w", func(r *Runner, a *args) {
		name := a.words[0]
		if !r.World.IsOutsideClient(name) {
			if p := r.producer(name); p != nil {
				do(p)
			}
		} else if !r.World.FreezeOutside(name, second == "freeze") {
			r.Fail(texts.Say("{0} is already in that state.", texts.Excerpt(name)))
		}
	}
	return v
}

// transactionVerb returns a verb that calls a transaction method of a producer, as its application would.
func transactionVerb(second, method string, do func(*client.Producer, protocol.Time) error) verb {
	words := "producer " + second
	return verb{words: words, form: "d", equivalent: equivalent{text: "producer." + method + "()"}, run: func(r *Runner, a *args) {
		if err := a.producer.Do(do); err != nil {
			r.Fail(texts.Say("{0}: {1}", a.producer.Name, err.Error()))
		}
	}}
}

// sendBy runs "producer send", which writes one record through the named simulated producer.
func sendBy(r *Runner, a *args) {
	topic := a.producer.Generator().Topic
	if t := r.WritableTopic(topic); t != nil {
		if p, key, value, at := r.record(a, t); r.err == nil {
			r.Check(a.producer.Send(topic, p, key, value, at))
		}
	}
}

// MaxValue is the maximum length in bytes of a setting's value, including a producer's value pattern.
const MaxValue = 1024

// applyGeneratorSetting applies a setting that controls which records a producer generates, such as rate or keys.
// It returns false for any other setting.
func (r *Runner) applyGeneratorSetting(gen *sim.Generator, s Setting) bool {
	switch s.Name {
	case "topic":
		r.WritableTopic(s.Value)
		gen.Topic = s.Value
	case "rate":
		var ok bool
		if gen.Rate, ok = thousandths(strings.TrimSuffix(s.Value, "/s")); !ok {
			r.Fail(texts.Say("{0} is not a rate. Use 5/s for five records a second.", texts.Excerpt(s.Value)))
		} else if gen.Rate > sim.MaxRate {
			r.Fail(texts.Say("The rate must be at most 100000/s."))
		}
	case "keys":
		stem, every := strings.CutSuffix(s.Value, "*")
		if gen.Keys, gen.Stem = nil, ""; every && stem != "" {
			r.checkKeyPrefix(stem)
			gen.Stem = stem
		} else {
			gen.Keys = r.keys(s.Value)
		}
	case "transaction":
		gen.PerTxn = r.Number("transaction, in records,", s.Value, 0, 1<<31)
	case "value":
		r.checkLength(s)
		gen.Value, gen.Values = s.Value, nil
	case "values":
		r.checkLength(s)
		gen.Values = strings.Split(s.Value, ",")
	default:
		return false
	}
	return true
}

// checkLength fails the line if the value of a setting is longer than MaxValue.
func (r *Runner) checkLength(s Setting) {
	if len(s.Value) > MaxValue {
		r.Fail(texts.Say("{0} can have at most 1024 bytes.", s.Name))
	}
}

// addProducer runs "producer add". The settings topic=, rate=, keys=, value=, values= and transaction= control the
// generated records. The other settings go to the Kafka producer.
func addProducer(r *Runner, a *args) {
	cfg, gen := r.producerConfig(a.words[0], a.Settings)
	if r.Check(cfg.Check()) {
		_, err := r.World.AddProducer(cfg, gen, settingsText(a.Settings))
		r.Check(err)
	}
}

// producerConfig builds the configuration of a producer and its record generator from the settings of a line.
func (r *Runner) producerConfig(name string, settings []Setting) (client.ProducerConfig, sim.Generator) {
	gen := sim.Generator{Rate: 1000, Value: "{n}"}
	cfg := client.DefaultProducerConfig()
	cfg.ClientID = r.checkName(name)
	for _, s := range settings {
		switch {
		case r.applyGeneratorSetting(&gen, s):
		case s.Name == "client.id":
			r.Fail(texts.Say("client.id cannot be set here. It is always the producer's name."))
		default:
			r.checkLength(s)
			r.Check(cfg.Set(s.Name, kafkaValue(s)))
		}
	}
	if gen.Topic == "" {
		r.Fail(texts.Say("producer add needs a topic. Example: producer add p1 topic=orders"))
	}
	return cfg, gen
}

// setProducer runs "producer set". A change to the generated records takes effect at once. A change to a Kafka
// setting restarts the producer, as in Kafka. An empty value restores the default.
func setProducer(r *Runner, a *args) {
	p := a.producer
	all := mergeSettings(p.Settings, a.Settings)
	if changesOnlyGenerator(a.Line) {
		gen := p.Generator()
		for _, s := range a.Settings {
			r.applyGeneratorSetting(&gen, s)
		}
		if r.err == nil {
			p.SetGenerator(gen, all)
		}
		return
	}
	l, _ := Parse(all)
	cfg, gen := r.producerConfig(p.Name, l.Settings)
	if r.Check(cfg.Check()) {
		r.Check(p.Reconfigure(cfg, gen, all))
	}
}

// changesOnlyGenerator reports whether a line only sets values of the record generator, such as rate or keys.
func changesOnlyGenerator(l *Line) bool {
	for _, s := range l.Settings {
		if !isOwnSetting("producer set", s.Name) || s.Value == "" {
			return false
		}
	}
	return true
}

var performanceTest = equivalent{text: "kafka-producer-perf-test --num-records 1000000 --record-size 100",
	tail: " --producer-props bootstrap.servers=localhost:9092", props: " ", flags: "topic=--topic rate=--throughput"}

// sameProducerAdd returns the Kafka equivalent of "producer add". Kafka's tool needs a throughput, and takes 0 for
// no limit.
func sameProducerAdd(l *Line) string {
	switch rate, ok := l.setting("rate"); {
	case !ok:
		l.Settings = append(l.Settings, Setting{"rate", "1"})
	case strings.TrimSuffix(rate, "/s") == "0":
		return "new KafkaProducer<>(properties)"
	}
	return performanceTest.expand(l)
}

func sameProducer(l *Line) string {
	if kafkaSettings(l) == nil {
		return texts.Say("no Kafka setting: what your own code gives to send(), and how often")
	}
	return "producer.properties: " + configsText(l) + ", and a new process"
}

// mergeSettings applies the changed settings to a text of name=value pairs and returns the new text. A change with
// an empty value removes the setting.
func mergeSettings(text string, changed []Setting) string {
	old, _ := Parse(text)
	for _, s := range changed {
		i := 0
		for i < len(old.Settings) && !isSameSetting(old.Settings[i].Name, s.Name) {
			i++
		}
		rest := old.Settings[min(i+1, len(old.Settings)):]
		if s.Value != "" {
			rest = append([]Setting{s}, rest...)
		}
		old.Settings = append(old.Settings[:i], rest...)
	}
	return settingsText(old.Settings)
}

// isSameSetting reports whether one setting replaces another. A producer has either value= or values=.
func isSameSetting(a, b string) bool {
	return a == b || a == "value" && b == "values" || a == "values" && b == "value"
}
