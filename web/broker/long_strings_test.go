package broker

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// longestString has the most bytes that a string of Kafka's protocol can have.
var longestString = strings.Repeat("(", math.MaxInt16)

// withLongerString encodes a request that contains longestString, and adds one byte to that string. kmsg refuses to
// encode such a request.
func withLongerString(q kmsg.Request) []byte {
	compact := func(s string) []byte { return append(binary.AppendUvarint(nil, uint64(len(s)+1)), s...) }
	b := bytes.Replace(bytesOf(q, 1), compact(longestString), compact(longestString+"("), 1)
	binary.BigEndian.PutUint32(b, uint32(len(b)-4))
	return b
}

// TestStringTooLongInARequest checks that the broker answers a request with the longest string, and closes the
// connection if the string has one byte more. Produce and Fetch have their own decoders.
func TestStringTooLongInARequest(t *testing.T) {
	p := start(t)
	fetch := kmsg.NewPtrFetchRequest()
	fetch.Version, fetch.Rack = 12, longestString
	for _, q := range []kmsg.Request{
		&kmsg.ListTransactionsRequest{Version: 2, TransactionalIDPattern: &longestString},
		&kmsg.ProduceRequest{Version: 9, Acks: 1, TransactionID: &longestString},
		fetch,
	} {
		r := p.dial()
		roundTrip(r, q, q.ResponseKind())
		if _, err := r.Write(withLongerString(q)); err != nil {
			t.Fatal(err)
		}
		if size, err := r.sizeOfNext(); !errors.Is(err, io.EOF) {
			t.Errorf("%s: got %d bytes and the error %v, want a closed connection", kmsg.NameForKey(q.Key()), size, err)
		}
	}
}

// TestStringTooLongInAResponse buffers two responses. The second has an error message that quotes the longest string,
// so it cannot be encoded. The first response must stay as it was.
func TestStringTooLongInAResponse(t *testing.T) {
	var got, want output
	first := &kmsg.MetadataResponse{Version: 7}
	if err := errors.Join(got.respond(1, first, nil), want.respond(1, first, nil)); err != nil {
		t.Fatal(err)
	}
	second := &kmsg.ConsumerGroupHeartbeatResponse{Version: 1, ErrorMessage: orNull("`" + longestString + "`")}
	if err := got.respond(2, second, nil); !errors.Is(err, errLongString) {
		t.Errorf("got the error %v, want %v", err, errLongString)
	}
	if !bytes.Equal(written(t, &got), written(t, &want)) {
		t.Error("the connection gets more or less than the first response")
	}
}
