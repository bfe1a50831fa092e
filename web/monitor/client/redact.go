package client

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kerr"

	"partita/engine/kafka/batch"
)

// Shown defines which parts of a cluster's records the server's visitors can see. The zero value hides everything.
// If Options.Only is set, the connection itself applies these rules to every arriving record (response_reader.go). So
// no caller can bypass them.
type Shown struct {
	Keys   bool
	Values bool // show values and headers
	Masks  []Mask
	// Open decompresses a record batch, or returns it unchanged. If Open is nil, consumers get
	// UNSUPPORTED_COMPRESSION_TYPE for compressed batches.
	Open func(batch []byte) []byte
}

// Hidden replaces a hidden key, value or field. It is the same for all data, including null, so that neither its
// length nor its hash reveals anything.
const Hidden = "\u2022\u2022\u2022"

// maxShownBytes limits the bytes of decompressed records in one response. The last batch may exceed the limit. The
// client fetches the remaining batches again.
const maxShownBytes = 1 << 20

// Mask hides a JSON field, or the whole value, in the records of matching topics.
type Mask struct {
	topic string // a topic name, or a pattern such as orders*
	field []string
}

// ParseMask parses TOPIC:$.FIELD.FIELD, or TOPIC:$ to hide whole values.
func ParseMask(text string) (m Mask, err error) {
	topic, field, ok := strings.Cut(text, ":$")
	if _, err = path.Match(topic, ""); !ok || topic == "" || err != nil || field != "" && field[0] != '.' || slices.Contains(strings.Split(field, ".")[1:], "") {
		return m, errors.New("a mask must be TOPIC:$.FIELD, such as orders:$.card or 'orders*:$.customer.email'; TOPIC:$ hides whole values")
	}
	return Mask{topic, splitPath(arrayIndex.ReplaceAllString(field, ""))}, nil
}

// arrayIndex matches [0], [*] and []. A mask ignores them, because it applies to every element of an array.
var arrayIndex = regexp.MustCompile(`\[(\d*|\*)\]`)

// splitPath splits a path into names. Programs that flatten JSON write customer.email, customer[email],
// $['customer']['email'] or /customer/email.
func splitPath(text string) []string {
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(`.[]/$'"`, c) })
}

// maskedFields returns the paths of the fields to hide in a topic's values. An empty path means the whole value.
func (s *Shown) maskedFields(topic string) (list [][]string) {
	for _, m := range s.Masks {
		if ok, _ := path.Match(m.topic, topic); ok {
			list = append(list, m.field)
		}
	}
	return list
}

// ShowsAll reports whether a topic's records are shown with nothing hidden.
func (s *Shown) ShowsAll(topic string) bool {
	return s.Keys && s.Values && s.maskedFields(topic) == nil
}

// filterBatches returns a partition's record batches, decompressed and with the hidden parts removed. Offsets,
// timestamps and transactions are preserved. It stops when the byte budget *left is used up. It also stops at an
// unreadable batch, because that batch could contain hidden data. It returns an error only if the first batch is
// unreadable.
func (s *Shown) filterBatches(topic string, batches []byte, left *int) (shown []byte, err error) {
	whole, fields := s.ShowsAll(topic), s.maskedFields(topic)
	for len(batches) > 0 && *left > 0 {
		h, err := batch.Parse(batches)
		if err == batch.ErrShort {
			break // brokers truncate the last batch
		}
		before := len(shown)
		if err == nil {
			shown, err = s.appendBatch(shown, batches[:h.Size()], whole, fields)
		}
		switch {
		case err != nil && before == 0:
			return nil, err
		case err != nil:
			return shown, nil // the next fetch starts at this batch and gets the error
		}
		batches, *left = batches[h.Size():], *left-(len(shown)-before)
	}
	return shown, nil
}

// appendBatch appends a copy of a batch to dst, with its hidden parts removed. The parameter "from" is the
// original batch.
func (s *Shown) appendBatch(dst, from []byte, whole bool, fields [][]string) ([]byte, error) {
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
	case whole || h.IsControl(): // a control batch holds only a transaction marker
		return append(dst, from[:h.Size()]...), nil
	}
	start := len(dst)
	dst = h.Append(dst)
	it := batch.Records(from)
	for r := (batch.Record{}); it.Next(&r); {
		dst = s.appendRecord(dst, &r, fields)
	}
	batch.Seal(dst[start:]) // recompute the checksum: the old CRC is a hash of hidden data
	return dst, nil
}

// appendRecord appends r to dst, with its hidden parts removed.
func (s *Shown) appendRecord(dst []byte, r *batch.Record, fields [][]string) []byte {
	key, value := []byte(Hidden), []byte(Hidden)
	if s.Keys {
		key = r.Key
	}
	if s.Values {
		value = mask(r.Value, fields)
	}
	var headers []batch.RecordHeader
	if s.Values && fields == nil { // drop headers if a mask applies: they may repeat the hidden data
		for of, one := r.Headers(), (batch.RecordHeader{}); of.Next(&one); {
			headers = append(headers, one)
		}
	}
	return batch.AppendRecord(dst, r.OffsetDelta, r.TimestampDelta, key, value, headers)
}

// mask hides the given fields in a JSON value. A value that is not JSON is hidden completely, because the fields
// cannot be located in it.
func mask(value []byte, fields [][]string) []byte {
	if fields == nil {
		return value
	}
	if value == nil && !slices.ContainsFunc(fields, func(f []string) bool { return len(f) == 0 }) {
		return nil // a null value has no fields to hide
	}
	var doc any
	from := json.NewDecoder(bytes.NewReader(value))
	from.UseNumber() // preserve large integers exactly
	if from.Decode(&doc) != nil {
		return []byte(Hidden)
	}
	if _, err := from.Token(); err != io.EOF {
		return []byte(Hidden) // more than one JSON document
	}
	for _, field := range fields {
		doc = hide(doc, field)
	}
	if doc == Hidden {
		return []byte(Hidden)
	}
	// Encode the parsed document, not the original bytes. This drops the earlier copy of a duplicate field.
	var out bytes.Buffer
	to := json.NewEncoder(&out)
	to.SetEscapeHTML(false)
	if to.Encode(doc) != nil {
		return []byte(Hidden)
	}
	return bytes.TrimSpace(out.Bytes())
}

// hide replaces the JSON field at a path with the placeholder Hidden. If the path passes through an array, it does
// so in every element. A JSON key can itself be a path, such as "customer.email" (see followName). A scalar in
// place of an expected object is hidden too, because it may contain the field, for example as JSON in a string.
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
		for name, value := range in {
			_, isObject := value.(map[string]any)
			// Also descend into an object under a numeric key such as "0". Some programs write arrays in this
			// form.
			if rest, ok := followName(name, field); ok && (len(rest) < len(field) || isObject) {
				in[name] = hide(value, rest)
			}
		}
		return in
	}
	return Hidden
}

// followName matches a JSON key against the path of a masked field, and returns the rest of the path. For the path
// customer.email, the key "customer" leaves email. The rest is empty if the key begins with the whole path. ok is
// false if the key leads to another field. The comparison ignores case and array indexes.
func followName(name string, field []string) (rest []string, ok bool) {
	for _, step := range splitPath(name) {
		switch {
		case len(field) == 0:
			return nil, true
		case strings.EqualFold(step, field[0]):
			field = field[1:]
		case strings.Trim(step, "0123456789") != "":
			return nil, false
		}
	}
	return field, true
}
