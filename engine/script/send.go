package script

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/reset"
)

// sendVerbs holds the verb "send", which writes one record through the console's producer. The key is null if it
// is omitted or written as key=null. value=null in place of a value writes a tombstone.
var sendVerbs = []verb{
	{words: "send", form: "t|w", settings: "key partition value timestamp", run: send, equivalent: equivalent{write: equivalentSend}},
}

func send(r *Runner, a *args) {
	t := a.topic
	r.WritableTopic(t.Name)
	if p, key, value, at := r.record(a, t); r.MayWrite() && r.Check(r.World.Send(t.Name, p, key, value, at)) && r.Sent != nil {
		r.Sent(key, value)
	}
}

// record parses the record that a script line describes: the value (the second argument, or value=null) and the
// settings key=, partition= and timestamp=. The partition and the timestamp are -1 if not set. The producer then
// chooses the partition and uses its own clock.
func (r *Runner) record(a *args, t *cluster.TopicView) (p protocol.Partition, key, value []byte, at int64) {
	p, at = -1, -1
	if text, ok := a.setting("timestamp"); ok {
		at = r.timestamp(text)
	}
	if text, ok := a.setting("partition"); ok {
		p = protocol.Partition(r.Number("partition", text, 0, int64(t.Partitions)-1))
	}
	value = []byte(a.word(1))
	if text, ok := a.setting("value"); ok == (len(a.words) == 2) || ok && text != "null" {
		r.Fail(texts.Say("send needs one value. Use a word, \"some words\", or value=null for a tombstone."))
	} else if ok {
		value = nil
	}
	if text, ok := a.setting("key"); ok && text != "null" {
		key = append([]byte{}, text...)
	}
	return p, key, value, at
}

// timestamp parses a date (2026-12-18T09:30), a time before now (-8d) or a number, and returns Unix milliseconds.
func (r *Runner) timestamp(text string) int64 {
	at, err := strconv.ParseInt(text, 10, 64)
	switch ago, before := strings.CutPrefix(text, "-"); {
	case before:
		at = r.World.Wall() - r.duration(ago)
	case err != nil:
		at = r.date(text)
	}
	if at < 0 {
		r.Fail(texts.Say("timestamp={0} is before 1970, which Kafka refuses.", texts.Excerpt(text)))
	}
	return at
}

// date parses a UTC date with an optional time of day, and returns Unix milliseconds. Missing parts of the time
// are 0.
func (r *Runner) date(text string) int64 {
	const rest = "2026-12-18T00:00:00.000"
	whole := strings.TrimSuffix(text, "Z")
	if n := len(whole); n == len("2026-12-18") || n == len("2026-12-18T09:30") || n == len("2026-12-18T09:30:00") {
		whole += rest[n:]
	}
	ms, ok := reset.Datetime(whole)
	if !ok {
		r.Fail(texts.Say("{0} is not a time. Use a UTC time such as 2026-12-18T09:30:00.000.", texts.Excerpt(text)))
	}
	return ms
}

// equivalentSend returns a line of kafka-console-producer, or a Java call if that tool cannot write the record.
func equivalentSend(l *Line) string {
	key, keyed := l.setting("key")
	if _, ok := l.setting("timestamp"); ok {
		return "producer.send(new ProducerRecord(topic, partition, timestamp, key, value))"
	} else if _, ok := l.setting("partition"); ok || strings.Contains(key, ":") {
		return "producer.send(new ProducerRecord(topic, partition, key, value))"
	}
	text, options := l.word(2), ""
	if keyed = keyed && key != "null"; keyed {
		options = " --property parse.key=true --property key.separator=:"
	}
	if len(l.Words) < 3 {
		text = "null"
		options += " --property null.marker=null"
	}
	if keyed {
		text = key + ":" + text
	}
	return "echo '" + strings.ReplaceAll(text, "'", `'\''`) + "' | kafka-console-producer" + server + " --topic " + texts.Quote(l.Words[1]) + options
}
