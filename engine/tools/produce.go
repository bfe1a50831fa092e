package tools

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"partita/engine/sim"
)

// Production describes how lines of input become records. kafka-console-producer, kcat -P and "partita produce"
// differ only in how they fill in this struct.
type Production struct {
	Topic        string   // the topic that receives the records
	Partition    int32    // -1 lets the partitioner choose
	KeySeparator string   // splits a line into key and value; if empty, records have no key
	NullMarker   *string  // a key or value with exactly this text becomes null; nil disables the marker
	Acks         string   // all, -1, 0 or 1
	Compression  string   // none, gzip, snappy, lz4 or zstd
	Lines        []string // the input; nil means the standard input of Clients
}

// Check returns an error if a field has an invalid value.
func (p *Production) Check() error {
	switch {
	case p.Partition < -1:
		return errors.New("--partition " + itoa(int64(p.Partition)) + ": partitions count from 0; -1 leaves the choice to the partitioner")
	case !slices.Contains([]string{"all", "-1", "0", "1"}, p.Acks):
		return errors.New("Invalid value " + clip(p.Acks) + " for configuration acks: String must be one of: all, -1, 0, 1")
	case !slices.Contains([]string{"none", "gzip", "snappy", "lz4", "zstd"}, p.Compression):
		return errors.New("Invalid value " + clip(p.Compression) + " for configuration compression.type: String must be one of: none, gzip, snappy, lz4, zstd")
	}
	return nil
}

// Split returns the key and value for a line of input; nil means null. The second argument is the line number,
// from 1. It appears in the error about a missing separator.
func (p *Production) Split(line string, number int) (key, value []byte, err error) {
	if p.KeySeparator == "" {
		return nil, p.bytesOrNull(line), nil
	}
	before, after, ok := strings.Cut(line, p.KeySeparator)
	if !ok {
		return nil, nil, errors.New("No key separator found on line number " + itoa(int64(number)) + ": '" + clip(line) + "'")
	}
	return p.bytesOrNull(before), p.bytesOrNull(after), nil
}

func (p *Production) bytesOrNull(text string) []byte {
	if p.NullMarker != nil && text == *p.NullMarker {
		return nil
	}
	return append([]byte{}, text...)
}

// toolProducer implements kafka-console-producer. Each line of input becomes a record.
func toolProducer(r *runner, o *options) {
	o.warnDeprecated(r, "Warning: --", "producer-property", "command-property", "producer.config", "command-config", "property", "reader-property")
	p := &Production{Topic: o.require(r, "topic"), Partition: -1, KeySeparator: "\t", Acks: "all", Compression: "none"}
	keys := false
	o.properties("reader-property", "property", func(name, value string) {
		switch name {
		case "parse.key":
			keys = value == "true"
		case "key.separator":
			p.KeySeparator = value
		case "null.marker":
			p.NullMarker = &value
		case "ignore.error":
			r.warnIgnored(name)
		default:
			r.fail(sim.Say("--property {0} is not supported here. Choose from: {1}", clip(name), "parse.key, key.separator, null.marker"))
		}
	})
	if !keys {
		p.KeySeparator = ""
	}
	o.properties("command-property", "producer-property", func(name, value string) {
		switch name {
		case "acks":
			p.Acks = value
		case "compression.type":
			p.Compression = value
		default:
			r.warnIgnored(name)
		}
	})
	if acks, ok := o.get("request-required-acks"); ok {
		p.Acks = acks
	}
	if codec, ok := o.get("compression-codec"); ok {
		p.Compression = cmp.Or(codec, "gzip")
	}
	r.produce(o, p)
}

// produce sends each line of the tool's input as a record.
func (r *runner) produce(o *options, p *Production) {
	p.Lines = o.input
	switch r.check(p.Check()); {
	case r.err != nil:
	case r.Clients != nil:
		r.changed, r.err = true, r.Clients.Produce(p)
	case r.Model == nil:
		r.failWithoutClients()
	case len(p.Lines) == 0:
		r.fail(sim.Say("This tool cannot read from the keyboard here. Give it lines with echo 'k:v' | {0} …, or with … <<< 'k:v'", o.tool.Name))
	default:
		for i := 0; i < len(p.Lines) && r.err == nil; i++ {
			key, value, err := p.Split(p.Lines[i], i+1)
			if r.check(err); r.err == nil {
				r.changed, r.err = true, r.Model.Send(p.Topic, p.Partition, key, value)
			}
		}
	}
}

// failWithoutClients fails the command because it needs a producer or a group member on a real cluster, and
// Console.Clients is nil.
func (r *runner) failWithoutClients() {
	r.fail(cmp.Or(r.ReadOnly, "This console cannot run producers or group members."))
}
