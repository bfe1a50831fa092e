package tools

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/script"
)

// production describes how lines of input become records. kafka-console-producer and kcat -P
// differ only in how they fill in this struct.
type production struct {
	Topic        string  // the topic that receives the records
	Partition    int32   // -1 lets the partitioner choose
	KeySeparator string  // splits a line into key and value; if empty, records have no key
	NullMarker   *string // a key or value with exactly this text becomes null; nil disables the marker
	IgnoreError  bool    // a line without the separator becomes a record without a key

	Settings []script.Setting // all settings that the user has given
}

// set adds a setting of the producer. An invalid acks or compression.type fails the command with Kafka's message.
func (p *production) set(r *runner, name, value string) {
	choices := ""
	switch name {
	case "acks":
		choices = "all, -1, 0, 1"
	case "compression.type":
		choices = "none, gzip, snappy, lz4, zstd"
	}
	if choices != "" && !slices.Contains(strings.Split(choices, ", "), value) {
		r.fail("Invalid value " + texts.Excerpt(value) + " for configuration " + name + ": String must be one of: " + choices)
	}
	p.Settings = append(p.Settings, script.Setting{Name: name, Value: value})
}

// producerOptions maps options of kafka-console-producer to the settings that they stand for (Kafka's class
// ConsoleProducer).
const producerOptions = `request-required-acks=acks batch-size=batch.size max-partition-memory-bytes=batch.size timeout=linger.ms
	message-send-max-retries=retries retry-backoff-ms=retry.backoff.ms request-timeout-ms=request.timeout.ms
	metadata-expiry-ms=metadata.max.age.ms max-memory-bytes=buffer.memory`

// Split returns the key and value for a line of input; nil means null. The second argument is the line number,
// from 1. It appears in the error about a missing separator.
func (p *production) Split(line string, number int) (key, value []byte, err error) {
	if p.KeySeparator == "" {
		return nil, p.bytesOrNull(line), nil
	}
	before, after, ok := strings.Cut(line, p.KeySeparator)
	if !ok && p.IgnoreError {
		return nil, p.bytesOrNull(line), nil
	} else if !ok {
		return nil, nil, errors.New("No key separator found on line number " + itoa(int64(number)) + ": '" + texts.Excerpt(line) + "'")
	}
	return p.bytesOrNull(before), p.bytesOrNull(after), nil
}

func (p *production) bytesOrNull(text string) []byte {
	if p.NullMarker != nil && text == *p.NullMarker {
		return nil
	}
	return append([]byte{}, text...)
}

// toolProducer implements kafka-console-producer. Each line of input becomes a record.
func toolProducer(r *runner, o *options) {
	o.warnDeprecated(r, "Warning: --", "producer-property", "command-property", "property", "reader-property")
	p := &production{Topic: o.require(r, "topic"), Partition: -1, KeySeparator: "\t"}
	keys := false
	o.properties("reader-property", "property", func(name, value string) {
		switch name {
		case "parse.key":
			keys = r.parseSwitch(name, value)
		case "key.separator":
			p.KeySeparator = value
		case "null.marker":
			p.NullMarker = &value
		case "ignore.error":
			p.IgnoreError = r.parseSwitch(name, value)
		default:
			r.check(shell.NoOption("--property", name, "parse.key, key.separator, null.marker, ignore.error"))
		}
	})
	if !keys {
		p.KeySeparator = ""
	}
	o.properties("command-property", "producer-property", func(name, value string) { p.set(r, name, value) })
	for pair := range strings.FieldsSeq(producerOptions) {
		option, name, _ := strings.Cut(pair, "=")
		if value, ok := o.get(option); ok {
			p.set(r, name, value)
		}
	}
	if codec, ok := o.get("compression-codec"); ok {
		p.set(r, "compression.type", cmp.Or(codec, "gzip"))
	}
	if o.has("sync") {
		p.set(r, "max.in.flight.requests.per.connection", "1")
	}
	r.produce(o, p)
}

// produce sends each line of the tool's input as a record.
func (r *runner) produce(o *options, p *production) {
	switch {
	case r.err != nil:
	case o.input == nil:
		if r.check(r.readKeyboard(p)); !r.did.Started {
			r.fail(texts.Say("This tool reads the keyboard only at the end of a line in a terminal. Give it lines with echo 'k:v' | {0} …, or with … <<< 'k:v'", o.tool.Name))
		}
	default:
		r.produceLines(p, o.input)
	}
}

// produceLines sends the lines up to the first invalid one, as Kafka's tool does.
func (r *runner) produceLines(p *production, lines []string) {
	var records []record
	var invalid error
	for i := 0; i < len(lines) && invalid == nil; i++ {
		var rec record
		if rec.Key, rec.Value, invalid = p.Split(lines[i], i+1); invalid == nil {
			records = append(records, rec)
		}
	}
	r.did.Sent = records != nil
	r.check(r.sendRecords(p, records))
	r.check(invalid)
}
