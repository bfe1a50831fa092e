package tools

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// record is a record that a consumer has received.
type record struct {
	protocol.TopicPartition                      // the partition that holds the record
	Offset                  int64                // the record's offset
	Timestamp               int64                // Unix milliseconds, or -1
	LogAppendTime           bool                 // the broker has set the timestamp
	Key, Value              []byte               // nil means null
	Headers                 []batch.RecordHeader // in the producer's order
	Deliveries              int32                // the delivery count in a share group; 0 otherwise
}

// A formatter appends the text of a record to dst, including the line break.
type formatter func(dst []byte, r *record) []byte

// maxPlaceholders limits the placeholders of a template, because each one can copy a whole value.
const maxPlaceholders = 32

// parseTemplate returns the formatter for a template of kcat: %t topic, %p partition, %o offset, %T timestamp, %k key, %s
// value, %h headers, %%, \n and \t. Other placeholders are an error.
func parseTemplate(template string) (formatter, error) {
	template = texts.Replace(template, `\n`, "\n", `\t`, "\t", `\\`, `\`)
	for i, n := 0, 0; i < len(template); i++ {
		if template[i] != '%' {
			continue
		}
		if i++; i == len(template) || strings.IndexByte("tpoTksh%", template[i]) < 0 {
			return nil, errors.New("A format can contain %t topic, %p partition, %o offset, %T timestamp, %k key, %s value, %h headers and %%.")
		} else if n++; n > maxPlaceholders {
			return nil, errors.New("A format can contain at most " + itoa(maxPlaceholders) + " placeholders.")
		}
	}
	return func(dst []byte, r *record) []byte {
		for i := 0; i < len(template); i++ {
			if template[i] == '%' {
				i++
				dst = appendPlaceholder(dst, template[i], r)
			} else {
				dst = append(dst, template[i])
			}
		}
		return dst
	}, nil
}

func appendPlaceholder(dst []byte, letter byte, r *record) []byte {
	switch letter {
	case 't':
		return append(dst, r.Topic...)
	case 'p':
		return strconv.AppendInt(dst, int64(r.Partition), 10)
	case 'o':
		return strconv.AppendInt(dst, r.Offset, 10)
	case 'T':
		return strconv.AppendInt(dst, r.Timestamp, 10)
	case 'k':
		return append(dst, r.Key...)
	case 's':
		return append(dst, r.Value...)
	case 'h':
		return appendHeaders(dst, r, '=', "")
	}
	return append(dst, letter)
}

func appendNullable(dst, b []byte, null string) []byte {
	if b == nil {
		return append(dst, null...)
	}
	return append(dst, b...)
}

// appendHeaders appends a record's headers, separated by commas. The parameter sign is the character between a
// header's key and its value.
func appendHeaders(dst []byte, r *record, sign byte, null string) []byte {
	for i, h := range r.Headers {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = appendNullable(append(append(dst, h.Key...), sign), h.Value, null)
	}
	return dst
}

// printProperties lists the switches of Kafka's DefaultMessageFormatter, in the order of their output.
var printProperties = [...]string{"print.timestamp", "print.partition", "print.offset", "print.delivery", "print.epoch", "print.headers", "print.key", "print.value"}

// The packages of Kafka's formatters and deserializers.
const (
	formatters    = "org.apache.kafka.tools.consumer."
	deserializers = "org.apache.kafka.common.serialization."
)

// parseDeserializer returns the size of the numbers that a deserializer reads, in bytes, or 0 for text.
func (r *runner) parseDeserializer(class string) int {
	i := slices.Index([]string{"String", "", "Short", "", "Integer", "", "", "", "Long"}, strings.TrimSuffix(strings.TrimPrefix(class, deserializers), "Deserializer"))
	if i < 0 || i%2 == 1 || !strings.HasPrefix(class, deserializers) {
		r.fail(texts.Say("The class {0} needs Java, which does not run here. Use: {1}", texts.Excerpt(class), deserializers+"StringDeserializer, ShortDeserializer, IntegerDeserializer, LongDeserializer"))
	}
	return i
}

// deserialize returns the text of a big-endian number with a size in bytes. With the size 0 it returns its argument.
// Kafka's consumer would end at a wrong size; this one prints the message in place of the number.
func deserialize(data []byte, size int) []byte {
	if size <= 0 || data == nil {
		return data
	} else if len(data) != size {
		return []byte("SerializationException: Size of data received is not " + itoa(int64(size)))
	}
	n := int64(int8(data[0]))
	for _, b := range data[1:] {
		n = n<<8 | int64(b)
	}
	return strconv.AppendInt(nil, n, 10)
}

// parseFormat returns the formatter that --formatter and --formatter-property describe.
func (r *runner) parseFormat(o *options) formatter {
	on, separator, sizes := map[string]bool{"print.value": true}, "\t", [2]int{}
	for i, name := range [...]string{"key-deserializer", "value-deserializer"} {
		if class, ok := o.get(name); ok {
			sizes[i] = r.parseDeserializer(class)
		}
	}
	o.properties("formatter-property", "property", func(name, value string) {
		switch {
		case name == "key.separator":
			separator = cmp.Or(value, "\t")
		case name == "key.deserializer":
			sizes[0] = r.parseDeserializer(value)
		case name == "value.deserializer":
			sizes[1] = r.parseDeserializer(value)
		case slices.Contains(printProperties[:], name):
			on[name] = r.parseSwitch(name, value)
		default:
			r.check(shell.NoOption("--property", name, strings.Join(printProperties[:], ", ")+", key.separator, key.deserializer, value.deserializer"))
		}
	})
	switch class, ok := o.get("formatter"); {
	case !ok, class == formatters+"DefaultMessageFormatter":
	case class == formatters+"NoOpMessageFormatter":
		return func(dst []byte, _ *record) []byte { return dst }
	case class == "kafka.tools.DefaultMessageFormatter":
		r.warn(texts.Say("Note: this old name works here, but Kafka 4 needs {0}.", formatters+"DefaultMessageFormatter"))
	default:
		r.fail(texts.Say("The class {0} needs Java, which does not run here. Use: {1}", texts.Excerpt(class), formatters+"DefaultMessageFormatter"))
	}
	return func(dst []byte, rec *record) []byte {
		before, shown := "", *rec
		shown.Key, shown.Value = deserialize(rec.Key, sizes[0]), deserialize(rec.Value, sizes[1])
		for _, name := range printProperties {
			if on[name] {
				dst, before = appendProperty(append(dst, before...), name, &shown), separator
			}
		}
		return append(dst, '\n')
	}
}

// appendProperty appends the part of a record that one of printProperties selects.
func appendProperty(dst []byte, name string, r *record) []byte {
	text := ""
	switch name {
	case "print.timestamp":
		if text = "CreateTime:" + itoa(r.Timestamp); r.LogAppendTime {
			text = "LogAppendTime:" + itoa(r.Timestamp)
		}
	case "print.partition":
		text = "Partition:" + itoa(int64(r.Partition))
	case "print.offset":
		text = "Offset:" + itoa(r.Offset)
	case "print.delivery":
		if text = "Delivery:NOT_PRESENT"; r.Deliveries > 0 {
			text = "Delivery:" + itoa(int64(r.Deliveries))
		}
	case "print.epoch":
		// The leader epoch is never printed here, because a deserializer does not use it.
		text = "Epoch:NOT_PRESENT"
	case "print.headers":
		if dst = appendHeaders(dst, r, ':', "null"); len(r.Headers) == 0 {
			text = "NO_HEADERS"
		}
	case "print.key":
		return appendNullable(dst, r.Key, "null")
	default:
		return appendNullable(dst, r.Value, "null")
	}
	return append(dst, text...)
}
