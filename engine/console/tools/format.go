package tools

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"partita/engine/console/shell"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Record is a record that a consumer has received.
type Record struct {
	protocol.TopicPartition                      // the partition that holds the record
	Offset                  int64                // the record's offset
	Timestamp               int64                // Unix milliseconds, or -1
	LogAppendTime           bool                 // the broker has set the timestamp
	Key, Value              []byte               // nil means null
	Headers                 []batch.RecordHeader // in the producer's order
	Deliveries              int32                // the delivery count in a share group; 0 otherwise
}

// A Format appends the text of a record to dst, including the line break.
type Format func(dst []byte, r *Record) []byte

// maxPlaceholders limits the placeholders of a template, because each one can copy a whole value.
const maxPlaceholders = 32

// Template returns the Format for a template of kcat: %t topic, %p partition, %o offset, %T timestamp, %k key, %s
// value, %h headers, %%, \n and \t. The second argument is the text to print for a null key or value. Other
// placeholders are an error.
func Template(template, null string) (Format, error) {
	template = strings.NewReplacer(`\n`, "\n", `\t`, "\t", `\\`, `\`).Replace(template)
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
	return func(dst []byte, r *Record) []byte {
		for i := 0; i < len(template); i++ {
			if template[i] == '%' {
				i++
				dst = appendPlaceholder(dst, template[i], r, null)
			} else {
				dst = append(dst, template[i])
			}
		}
		return dst
	}, nil
}

func appendPlaceholder(dst []byte, letter byte, r *Record, null string) []byte {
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
		return appendNullable(dst, r.Key, null)
	case 's':
		return appendNullable(dst, r.Value, null)
	case 'h':
		return appendHeaders(dst, r, '=', null)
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
func appendHeaders(dst []byte, r *Record, sign byte, null string) []byte {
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

// parseFormat returns the Format that --formatter-property describes.
func (r *runner) parseFormat(o *options) Format {
	on, separator := map[string]bool{"print.value": true}, "\t"
	o.properties("formatter-property", "property", func(name, value string) {
		switch {
		case name == "key.separator":
			separator = cmp.Or(value, "\t")
		case slices.Contains(printProperties[:], name):
			on[name] = r.parseSwitch(name, value)
		default:
			r.check(shell.NoOption("--property", name, strings.Join(printProperties[:], ", ")+", key.separator"))
		}
	})
	return func(dst []byte, rec *Record) []byte {
		before := ""
		for _, name := range printProperties {
			if on[name] {
				dst, before = appendProperty(append(dst, before...), name, rec), separator
			}
		}
		return append(dst, '\n')
	}
}

// appendProperty appends the part of a record that one of printProperties selects.
func appendProperty(dst []byte, name string, r *Record) []byte {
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
