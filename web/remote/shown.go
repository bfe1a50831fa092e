package remote

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"partita/engine/batch"
)

// Shown says what of a cluster's records is seen by others than who runs the server. The zero Shown
// hides all of them. It holds for each connection that lets only some requests through, and there
// for every record, whoever asked for it (gate_answer.go).
type Shown struct {
	Keys   bool
	Values bool // and headers
	Masks  []Mask
	// Open gives one compressed record batch without its codec, or as it is. Nil: none is opened, and
	// consumers are told UNSUPPORTED_COMPRESSION_TYPE.
	Open func(batch []byte) []byte
}

// Hidden stands in the place of a key, a value or a field of one that is hidden. It is the same for
// all, also for null, so that neither a length nor a hash of it tells anything.
const Hidden = "\u2022\u2022\u2022"

// shownMost is how many bytes of records one answer has at most when they are opened, but for a batch
// that is larger. The others are asked for again.
const shownMost = 1 << 20

// Mask hides a part of values.
type Mask struct {
	topic string // a name, or a pattern such as orders*
	field []string
}

// ParseMask reads TOPIC:$.FIELD.FIELD, or TOPIC:$ for whole values.
func ParseMask(text string) (m Mask, err error) {
	topic, field, ok := strings.Cut(text, ":$")
	if _, err = path.Match(topic, ""); !ok || topic == "" || err != nil || field != "" && field[0] != '.' || slices.Contains(strings.Split(field, ".")[1:], "") {
		return m, errors.New("a mask is TOPIC:$.FIELD, as in orders:$.card or 'orders*:$.customer.email'; TOPIC:$ hides whole values")
	}
	if m.topic = topic; field != "" {
		m.field = strings.Split(field[1:], ".")
	}
	return m, nil
}

// fields are those that masks hide in a topic's values. An empty one stands for the whole value.
func (s *Shown) fields(topic string) (list [][]string) {
	for _, m := range s.Masks {
		if ok, _ := path.Match(m.topic, topic); ok {
			list = append(list, m.field)
		}
	}
	return list
}

// Whole tells whether all is shown of a topic's records.
func (s *Shown) Whole(topic string) bool { return s.Keys && s.Values && s.fields(topic) == nil }

// records gives those record batches of a partition that can be shown, without codecs, and nothing in
// them that is hidden. Offsets, timestamps and transactions stay as they are. It ends when no bytes are
// left. The error is that of the first batch, if it cannot be read: nobody knows what it would show.
func (s *Shown) records(topic string, batches []byte, left *int) (shown []byte, err error) {
	whole, fields := s.Whole(topic), s.fields(topic)
	for len(batches) > 0 && *left > 0 {
		h, err := batch.Parse(batches)
		if err == batch.ErrShort {
			break // brokers cut the last one off
		}
		before := len(shown)
		if err == nil {
			shown, err = s.one(shown, batches[:h.Size()], whole, fields)
		}
		switch {
		case err != nil && before == 0:
			return nil, err
		case err != nil:
			return shown, nil // the next request begins with it
		}
		batches, *left = batches[h.Size():], *left-(len(shown)-before)
	}
	return shown, nil
}

// one appends what is shown of a batch.
func (s *Shown) one(dst, from []byte, whole bool, fields [][]string) ([]byte, error) {
	if s.Open != nil {
		from = s.Open(from)
	}
	h, err := batch.Parse(from)
	switch {
	case err != nil:
		return dst, err
	case h.Codec() != batch.None:
		return dst, kerr.UnsupportedCompressionType
	case checkRecords(from[:h.Size()], &h) != nil:
		return dst, kerr.CorruptMessage
	case whole || h.IsControl(): // which is the coordinator's word on a transaction
		return append(dst, from[:h.Size()]...), nil
	}
	start := len(dst)
	dst = h.Append(dst)
	it := batch.Records(from)
	for r := (batch.Record{}); it.Next(&r); {
		dst = s.record(dst, &r, fields)
	}
	batch.Seal(dst[start:]) // the old checksum is a hash of what nobody sees
	return dst, nil
}

// record appends what is shown of a record.
func (s *Shown) record(dst []byte, r *batch.Record, fields [][]string) []byte {
	key, value := []byte(Hidden), []byte(Hidden)
	if s.Keys {
		key = r.Key
	}
	if s.Values {
		value = mask(r.Value, fields)
	}
	var headers []batch.RecordHeader
	if s.Values && fields == nil { // else they may repeat what is hidden
		for of, one := r.Headers(), (batch.RecordHeader{}); of.Next(&one); {
			headers = append(headers, one)
		}
	}
	return batch.AppendRecord(dst, r.OffsetDelta, r.TimestampDelta, key, value, headers)
}

// mask hides fields of a JSON value. One that is no JSON is hidden as a whole: nobody knows where
// they would be.
func mask(value []byte, fields [][]string) []byte {
	if fields == nil {
		return value
	}
	if value == nil && !slices.ContainsFunc(fields, func(f []string) bool { return len(f) == 0 }) {
		return nil // it has no fields
	}
	var doc any
	from := json.NewDecoder(bytes.NewReader(value))
	from.UseNumber() // a long id stays as it is
	if from.Decode(&doc) != nil {
		return []byte(Hidden)
	}
	if _, err := from.Token(); err != io.EOF {
		return []byte(Hidden) // more than one document
	}
	for _, field := range fields {
		doc = hide(doc, field)
	}
	if doc == Hidden {
		return []byte(Hidden)
	}
	var out bytes.Buffer // only what was understood is written: of a field that is there twice, one
	to := json.NewEncoder(&out)
	to.SetEscapeHTML(false)
	if to.Encode(doc) != nil {
		return []byte(Hidden)
	}
	return bytes.TrimSpace(out.Bytes())
}

// hide takes a field out of a document, and out of each element of a list on the way. Programs differ
// in whether case matters, and some write customer.email as one name: all of these are hidden. What
// stands where an object should be, such as JSON in a string, may hold the field and is hidden too.
func hide(doc any, field []string) any {
	if len(field) == 0 {
		return Hidden
	}
	switch in := doc.(type) {
	case nil:
		return nil
	case []any:
		for i := range in {
			in[i] = hide(in[i], field)
		}
		return in
	case map[string]any:
		for name := range in {
			for n := 1; n <= len(field); n++ {
				if strings.EqualFold(name, strings.Join(field[:n], ".")) {
					in[name] = hide(in[name], field[n:])
				}
			}
		}
		return in
	}
	return Hidden
}
