package remote

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/twmb/franz-go/pkg/kgo"
)

// formatFunc appends a record to dst in the format that the user chose.
type formatFunc func(dst []byte, r *kgo.Record) []byte

// formatter returns the function that formats a record. format is a predefined name or a template as in kcat: %t
// topic, %p partition, %o offset, %k key, %s value, %h headers, %T timestamp in ms, \n and \t.
func formatter(format string) (formatFunc, error) {
	switch format {
	case "value":
		format = `%s\n`
	case "key":
		format = `%k\t%s\n`
	case "full":
		format = `%t-%p@%o\t%T\t%h\t%k\t%s\n`
	case "json":
		return appendJSON, nil
	}
	if !strings.Contains(format, "%") {
		return nil, fmt.Errorf(`--format %s: there are value, key, full, json, or a template such as '%%t-%%p@%%o %%k=%%s\n'`, format)
	}
	for i := 0; i < len(format); i++ {
		if format[i] != '%' {
			continue
		}
		if i++; i == len(format) || !strings.Contains("tpoTksh%", format[i:i+1]) {
			return nil, fmt.Errorf("--format %s: there are %%t topic, %%p partition, %%o offset, %%T timestamp, %%k key, %%s value, %%h headers and %%%%", format)
		}
	}
	return func(dst []byte, r *kgo.Record) []byte { return appendTemplate(dst, format, r) }, nil
}

func appendTemplate(dst []byte, format string, r *kgo.Record) []byte {
	for i := 0; i < len(format); i++ {
		at := format[i]
		if (at != '%' && at != '\\') || i+1 == len(format) {
			dst = append(dst, at)
			continue
		}
		i++
		switch string(format[i-1 : i+1]) {
		case "%t":
			dst = append(dst, r.Topic...)
		case "%p":
			dst = strconv.AppendInt(dst, int64(r.Partition), 10)
		case "%o":
			dst = strconv.AppendInt(dst, r.Offset, 10)
		case "%T":
			dst = strconv.AppendInt(dst, r.Timestamp.UnixMilli(), 10)
		case "%k":
			dst = appendNullable(dst, r.Key)
		case "%s":
			dst = appendNullable(dst, r.Value)
		case "%h":
			for n, h := range r.Headers {
				if n > 0 {
					dst = append(dst, ',')
				}
				dst = append(append(append(dst, h.Key...), '='), h.Value...)
			}
		case "%%":
			dst = append(dst, '%')
		case `\n`:
			dst = append(dst, '\n')
		case `\t`:
			dst = append(dst, '\t')
		default:
			dst = append(dst, format[i-1], format[i])
		}
	}
	return dst
}

func appendNullable(dst, b []byte) []byte {
	if b == nil {
		return append(dst, "null"...)
	}
	return append(dst, b...)
}

type jsonRecord struct {
	Topic     string         `json:"topic"`
	Partition int32          `json:"partition"`
	Offset    int64          `json:"offset"`
	Timestamp int64          `json:"timestamp"`
	Key       any            `json:"key"`
	Value     any            `json:"value"`
	Headers   map[string]any `json:"headers,omitempty"`
}

// appendJSON appends a record as one line of JSON. Bytes that are not valid UTF-8 are written as {"base64": "…"}.
func appendJSON(dst []byte, r *kgo.Record) []byte {
	row := jsonRecord{Topic: r.Topic, Partition: r.Partition, Offset: r.Offset, Timestamp: r.Timestamp.UnixMilli(), Key: textOf(r.Key), Value: textOf(r.Value)}
	for _, h := range r.Headers {
		if row.Headers == nil {
			row.Headers = map[string]any{}
		}
		row.Headers[h.Key] = textOf(h.Value)
	}
	text, err := json.Marshal(row)
	if err != nil { // a jsonRecord can always be marshalled
		panic(err)
	}
	return append(append(dst, text...), '\n')
}

func textOf(b []byte) any {
	switch {
	case b == nil:
		return nil
	case utf8.Valid(b):
		return string(b)
	}
	return map[string][]byte{"base64": b}
}
