package client

import (
	"bytes"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
)

func masks(t testing.TB, texts ...string) (list []Mask) {
	t.Helper()
	for _, text := range texts {
		m, err := ParseMask(text)
		if err != nil {
			t.Fatal(err)
		}
		list = append(list, m)
	}
	return list
}

// TestMasks checks that mask hides everything that some program could parse as the masked field.
func TestMasks(t *testing.T) {
	t.Parallel()
	s := Shown{Keys: true, Values: true, Masks: masks(t, "orders:$.card", "orders*:$.customer.email", "secret:$", "people:$.customer", "carts:$.items[*].card")}
	wide := "\xff\xfe"
	for _, u := range utf16.Encode([]rune(`{"card":"4111"}`)) {
		wide += string([]byte{byte(u), byte(u >> 8)})
	}
	for _, c := range []struct{ topic, value, want string }{
		{"orders", `{"card":"4111","n":1}`, `{"card":"•••","n":1}`},
		{"orders-eu", `{"card":"4111","customer":[{"email":"a@b"},{"email":"c@d"}]}`, `{"card":"4111","customer":[{"email":"•••"},{"email":"•••"}]}`},
		{"orders", "card=4111", Hidden}, // not JSON, so the field cannot be located
		{"orders", `{"id":9007199254740993,"note":"a<b"}`, `{"id":9007199254740993,"note":"a<b"}`},
		{"orders", `{"n":1} {"card":"4111"}`, Hidden},
		{"orders", `{"n":1}]{"card":"4111"}`, Hidden},
		{"orders", `{"card":"4111","card":"4112"}`, `{"card":"•••"}`},
		{"orders", `{"customer":{"email":"a@b"},"customer":{}}`, `{"customer":{}}`},
		{"orders", `{"Card":4111,"CARD":"4111"}`, `{"CARD":"•••","Card":"•••"}`},
		{"orders", `{"c\u0061rd":"4111"}`, `{"card":"•••"}`},
		{"orders", `[[{"card":{"number":4111}}],{"card":["4111"]}]`, `[[{"card":"•••"}],{"card":"•••"}]`},
		{"orders", `{"card":null}`, `{"card":"•••"}`}, // even a null field is private
		{"orders", `{"customer.email":"a@b"}`, `{"customer.email":"•••"}`},
		{"orders", `{"customer":"{\"email\":\"a@b\"}"}`, `{"customer":"•••"}`},
		{"orders", `"{\"card\":4111}"`, Hidden},
		{"orders", `4111`, Hidden},
		{"orders", "\ufeff" + `{"card":"4111"}`, Hidden},
		{"orders", wide, Hidden},
		{"orders", "", Hidden},
		{"people", `{"customer.email":"a@b","Customer.address.city":"Ulm"}`, `{"Customer.address.city":"•••","customer.email":"•••"}`},
		{"people", `{"$['customer'].name":"Ann","/customer/email":"a@b","customer[0]":"Ann"}`, `{"$['customer'].name":"•••","/customer/email":"•••","customer[0]":"•••"}`},
		{"people", `{"2024":5,"customers":3,"last.customer":1}`, `{"2024":5,"customers":3,"last.customer":1}`},
		{"orders", `{"customer":{"email.domain":"b","name":"Ann"}}`, `{"customer":{"email.domain":"•••","name":"Ann"}}`},
		{"orders", `{"customer.0.email":"a@b","customer[1]":{"email":"c@d"}}`, `{"customer.0.email":"•••","customer[1]":{"email":"•••"}}`},
		{"orders", `{"customer":{"0":{"email":"a@b"}}}`, `{"customer":{"0":{"email":"•••"}}}`},
		{"carts", `{"items":[{"card":"4111","n":1}]}`, `{"items":[{"card":"•••","n":1}]}`},
		{"places", `{"card":"4111"}`, `{"card":"4111"}`},
		{"secret", `{"n":1}`, Hidden},
	} {
		if got := string(mask([]byte(c.value), s.maskedFields(c.topic))); got != c.want {
			t.Errorf("%s: %s is shown as %s, want %s", c.topic, c.value, got, c.want)
		}
	}
	if mask(nil, s.maskedFields("orders")) != nil || string(mask(nil, s.maskedFields("secret"))) != Hidden {
		t.Error("want a null value to stay null under a field mask, and to become Hidden under a whole-value mask")
	}
	for _, wrong := range []string{"", "orders", "orders.card", ":$.card", "orders:$card", "[:$.card", "orders:$.", "orders:$.a..b"} {
		if _, err := ParseMask(wrong); err == nil {
			t.Errorf("ParseMask(%q) succeeded, want an error", wrong)
		}
	}
}

// records returns a transactional batch with gaps between its offsets, as after compaction.
func records(values ...[]byte) []byte {
	h := batch.Header{BaseOffset: 40, LeaderEpoch: 3, Attributes: batch.Transactional, LastOffsetDelta: int32(3 * len(values)), BaseTimestamp: 1000, MaxTimestamp: 2000,
		ProducerID: 7, ProducerEpoch: 1, BaseSequence: 5, Count: int32(len(values))}
	b := h.Append(nil)
	for i, v := range values {
		b = batch.AppendRecord(b, int32(2*i), int64(i), []byte("key"), v, []batch.RecordHeader{{Key: []byte("trace"), Value: v}})
	}
	batch.Seal(b)
	return b
}

// TestHiddenBatches checks that a batch with hidden values is still valid and keeps its offsets and transaction.
// It also checks that the result does not depend on the hidden data.
func TestHiddenBatches(t *testing.T) {
	t.Parallel()
	marker := batch.AppendEndTxn(nil, 7, 1, 3000, batch.EndTxn{Commit: false})
	left := maxShownBytes
	s := Shown{Keys: true}
	got, err := s.filterBatches("t", append(append(records([]byte("4111"), nil, []byte{}), marker...), records([]byte("cut off"))[:70]...), &left)
	if err != nil || !bytes.HasSuffix(got, marker) {
		t.Fatalf("got error %v and %d bytes, want no error and output that ends with the transaction marker", err, len(got))
	}
	one := got[:len(got)-len(marker)]
	h, err := batch.Parse(one)
	want, _ := batch.Parse(records(nil, nil, nil))
	want.CRC, want.Length = h.CRC, h.Length
	if err != nil || h != want || batch.CheckCRC(one) != nil {
		t.Errorf("parse error %v, header %+v; want header %+v and a valid CRC", err, h, want)
	}
	var r batch.Record
	it := batch.Records(one)
	for i := int32(0); it.Next(&r); i++ {
		if r.OffsetDelta != 2*i || r.TimestampDelta != int64(i) || string(r.Key) != "key" || string(r.Value) != Hidden || r.HeaderCount != 0 {
			t.Errorf("record %d is %+v, want the original deltas and key, a hidden value and no headers", i, r)
		}
	}
	if it.Err() != nil {
		t.Error(it.Err())
	}
	other, err := s.filterBatches("t", records([]byte("a much longer secret"), []byte("another"), nil), &left)
	if err != nil || !bytes.Equal(other, one) {
		t.Error("batches that differ only in hidden data give different output, or an error: hidden data may leak")
	}
}

// TestUnreadableRecords checks that an unreadable batch is never passed through, and that the batches before it
// are still returned.
func TestUnreadableRecords(t *testing.T) {
	t.Parallel()
	damaged := func(at int, b byte) []byte {
		one := records([]byte("4111"))
		one[at] = b
		return one
	}
	for name, c := range map[string]struct {
		batches []byte
		want    int16
	}{
		"compressed":           {damaged(22, 1), kerr.UnsupportedCompressionType.Code},
		"of before Kafka 0.11": {damaged(16, 1), kerr.UnsupportedForMessageFormat.Code},
		"broken":               {damaged(batch.HeaderSize, 0x7f), kerr.CorruptMessage.Code},
		"of another length":    {damaged(11, 1), kerr.CorruptMessage.Code},
	} {
		for _, before := range [][]byte{nil, records([]byte("4111"))} {
			left := maxShownBytes
			got, err := (&Shown{}).filterBatches("t", append(before, c.batches...), &left)
			switch {
			case bytes.Contains(got, []byte("4111")):
				t.Errorf("batch %s: the output contains the hidden value", name)
			case before == nil && (err == nil || recordsErrorCode(err) != c.want):
				t.Errorf("batch %s: got error %v, want the error code of the test case", name, err)
			case before != nil && (err != nil || len(got) == 0):
				t.Errorf("batch %s: the valid batch before it was not returned (error: %v)", name, err)
			}
		}
	}
}

// TestFetchThatNamesNoTopic checks that the gate rejects Fetch versions that use topic ids, because masks need
// topic names.
func TestFetchThatNamesNoTopic(t *testing.T) {
	t.Parallel()
	q := kmsg.NewPtrFetchRequest()
	q.Version = fetchVersion + 1
	_, err := (&gate{Conn: discardConn{}, may: Reading}).Write(kmsg.NewRequestFormatter().AppendRequest(nil, q, 1))
	if err == nil || !strings.Contains(err.Error(), "masked") {
		t.Errorf("Fetch above fetchVersion: got error %v, want the gate to reject it", err)
	}
}

// BenchmarkShown measures the cost of hiding the values in a batch of 100 records of 1 kB.
func BenchmarkShown(b *testing.B) {
	value := []byte(`{"card":"4111","note":"` + strings.Repeat("x", 1000) + `"}`)
	var values [][]byte
	for range 100 {
		values = append(values, value)
	}
	from := records(values...)
	for name, s := range map[string]*Shown{"all": {Keys: true, Values: true}, "keys": {Keys: true}, "masked": {Keys: true, Values: true, Masks: masks(b, "t:$.card")}} {
		b.Run(name, func(b *testing.B) {
			b.SetBytes(int64(len(from)))
			for b.Loop() {
				left := maxShownBytes
				if _, err := s.filterBatches("t", from, &left); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
