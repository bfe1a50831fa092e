package broker

import (
	"fmt"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/engine/kafka/vectortest"
)

// TestVectorsAPIVersions checks that each Kafka API is either supported in the versions of Kafka 3.9 and later, or
// listed in unsupported_apis.go.
func TestVectorsAPIVersions(t *testing.T) {
	type versions struct {
		Min, Max int16
		Served   *struct{ Min, Max int16 }
	}
	type row struct {
		Key                  int16
		Name                 string
		FirstFlexibleVersion *int16
		V3_9                 versions `json:"v3_9"`
		V4_0                 versions `json:"v4_0"`
	}
	vectortest.Each(t, "api_versions", func(t *testing.T, r row) {
		api := apis[r.Key]
		if api == nil {
			if absent[r.Key] == "" {
				t.Errorf("%s is neither supported nor listed as absent; add a handler, or a line in web/broker/unsupported_apis.go", r.Name)
			}
			return
		}
		want := [2]int16{max(r.V3_9.Min, withBatches[r.Key]), max(r.V3_9.Max, r.V4_0.Max, newer[r.Key])}
		if got := [2]int16{api.min, api.max}; got != want && !smaller[r.Key] {
			t.Errorf("%s supports versions %v, want %v; change its registration, or the tables smaller or newer in this file", r.Name, got, want)
		}
		q := kmsg.RequestForKey(r.Key)
		for v := api.min; v <= api.max; v++ {
			q.SetVersion(v)
			if flexible := r.FirstFlexibleVersion != nil && v >= *r.FirstFlexibleVersion; q.IsFlexible() != flexible {
				t.Errorf("%s version %d: kmsg says flexible=%v, but Kafka says the opposite", r.Name, v, q.IsFlexible())
			}
		}
	})
}

// smaller lists the APIs whose version range is allowed to differ from Kafka's. The comment at the top of each
// API's file describes its versions.
var smaller = map[int16]bool{66: true}

// withBatches maps the keys of Produce and Fetch to their first version that uses record batches.
var withBatches = map[int16]int16{0: 3, 1: 4}

// newer maps API keys to their highest version, for versions that Kafka added after 4.0.
var newer = map[int16]int16{45: 1, 0: 13, 1: 18, 2: 11, 8: 10, 9: 10, 18: 5, 28: 6, 35: 5, 42: 3, 78: 2, 79: 2}

// TestEveryAPIHasAPlace checks that each API in kmsg is either supported or listed in unsupported_apis.go, but not both.
func TestEveryAPIHasAPlace(t *testing.T) {
	for key := int16(0); key < apiKeyLimit; key++ {
		if kmsg.RequestForKey(key) == nil {
			continue
		}
		if (apis[key] != nil) == (absent[key] != "") {
			t.Errorf("%s (%d): supported is %v and the entry in absent is %q, want exactly one of them; register a handler with on(), or edit web/broker/unsupported_apis.go", kmsg.NameForKey(key), key, apis[key] != nil, absent[key])
		}
	}
}

// TestEveryVersion checks that every version of every API answers an empty request with a well-formed response,
// and keeps the connection open.
func TestEveryVersion(t *testing.T) {
	p := start(t)
	r := p.dial()
	for _, api := range apis {
		if api == nil {
			continue
		}
		for v := api.min; v <= api.max; v++ {
			q := kmsg.RequestForKey(api.key)
			q.SetVersion(v)
			if produce, ok := q.(*kmsg.ProduceRequest); ok {
				produce.Acks = 1
			}
			roundTrip(r, q, q.ResponseKind())
			if api.key == 36 { // SaslAuthenticate without a handshake closes the connection
				r = p.dial()
			}
		}
	}
}

// TestAbsent checks that ApiVersions does not list the APIs in unsupported_apis.go. A request for such an API closes only
// the sender's connection.
func TestAbsent(t *testing.T) {
	p := start(t)
	good := p.dial()
	versions := kmsg.NewPtrApiVersionsRequest()
	versions.Version, versions.ClientSoftwareName, versions.ClientSoftwareVersion = 4, "test", "1"
	listed := map[int16][2]int16{}
	for _, k := range roundTrip(good, versions, kmsg.NewPtrApiVersionsResponse()).ApiKeys {
		listed[k.ApiKey] = [2]int16{k.MinVersion, k.MaxVersion}
	}
	for key := int16(0); key < apiKeyLimit; key++ {
		at, ok := listed[key]
		switch {
		case apis[key] == nil && ok:
			t.Errorf("%s is not supported, but ApiVersions lists it", kmsg.NameForKey(key))
		case apis[key] != nil && at != [2]int16{apis[key].advertisedMin(), apis[key].max}:
			t.Errorf("%s supports versions %d to %d, but ApiVersions lists %v", kmsg.NameForKey(key), apis[key].min, apis[key].max, at)
		}
		if absent[key] == "" {
			continue
		}
		r, q := p.dial(), kmsg.RequestForKey(key)
		r.send(q)
		if err := r.readResponse(1, q.ResponseKind()); err == nil {
			t.Errorf("%s is listed in unsupported_apis.go but was answered", kmsg.NameForKey(key))
		}
	}
	roundTrip(good, versions, kmsg.NewPtrApiVersionsResponse())
}

// TestVersionsBeforeRecordBatches checks that Produce versions 0 to 2 and Fetch versions 0 to 3 close the
// connection.
func TestVersionsBeforeRecordBatches(t *testing.T) {
	p := start(t)
	for key, first := range withBatches {
		for v := range first {
			r, q := p.dial(), kmsg.RequestForKey(key)
			if produce, ok := q.(*kmsg.ProduceRequest); ok {
				produce.Acks = 1
			}
			q.SetVersion(v)
			r.send(q)
			if a := q.ResponseKind(); r.readResponse(1, a) == nil {
				t.Errorf("%s version %d was answered with %+v, want the connection to be closed", kmsg.NameForKey(key), v, a)
			}
		}
	}
}

// TestAPIVersionsOfTheFuture checks that an ApiVersions request of an unknown version gets a version 0 response
// that lists the supported versions (KIP-511). The connection stays open.
func TestAPIVersionsOfTheFuture(t *testing.T) {
	p := start(t)
	r := p.dial()
	q := kmsg.NewPtrApiVersionsRequest()
	q.Version = 4
	b := bytesOf(q, 7)
	b[7] = 99 // byte 7 is the low byte of the API version
	r.Write(b)
	a := kmsg.NewPtrApiVersionsResponse()
	if err := r.readResponse(7, a); err != nil {
		t.Fatal(err)
	}
	if a.ErrorCode != int16(protocol.UnsupportedVersion) || len(a.ApiKeys) < 20 {
		t.Errorf("got code %d and %d APIs, want UNSUPPORTED_VERSION and at least 20 APIs", a.ErrorCode, len(a.ApiKeys))
	}
	q.Version, q.ClientSoftwareName, q.ClientSoftwareVersion = 3, "test", "1"
	again := roundTrip(r, q, kmsg.NewPtrApiVersionsResponse())
	if again.ErrorCode != 0 || fmt.Sprint(again.ApiKeys) != fmt.Sprint(a.ApiKeys) {
		t.Errorf("retry with version 3: got code %d and %v, want no error and the same APIs as before", again.ErrorCode, again.ApiKeys)
	}
}
