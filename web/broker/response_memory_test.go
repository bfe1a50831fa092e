package broker

import (
	"reflect"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// fillWithName sets every string field of a request to name and every int8 field to kind. It fills each top-level
// list with identical elements. The parameter again is their number.
func fillWithName(v reflect.Value, name string, kind int8, again int) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i).Name; field != "Version" && field != "UnknownTags" {
				fillWithName(v.Field(i), name, kind, again)
			}
		}
	case reflect.String:
		v.SetString(name)
	case reflect.Int8:
		v.SetInt(int64(kind))
	case reflect.Pointer:
		if v.Type().Elem().Kind() == reflect.String {
			v.Set(reflect.New(v.Type().Elem()))
			fillWithName(v.Elem(), name, kind, 0)
		}
	case reflect.Slice:
		if of := v.Type().Elem().Kind(); of == reflect.Uint8 || of == reflect.String && again == 0 {
			return // leave nested name lists empty: they would filter the response
		}
		v.Set(reflect.MakeSlice(v.Type(), max(again, 1), max(again, 1)))
		for i := range v.Len() {
			fillWithName(v.Index(i), name, kind, 0)
		}
	}
}

// TestDoublesCostNothing sends requests that name the same item 1,000 times. Each duplicate may add at most 100
// bytes to the response. The test covers all registered APIs, including new ones.
func TestDoublesCostNothing(t *testing.T) {
	const times, maxEach = 1000, 100
	told := map[int16]bool{}
	for _, api := range apis {
		// Skip JoinGroup, which waits for other members, and the SASL APIs, which close the connection.
		if api == nil || api.key == 11 || api.key == 36 || api.key == 17 {
			continue
		}
		s, rooms := pipes(t)
		h, err := rooms.Visit(host.MainCode)
		if err != nil {
			t.Fatal(err)
		}
		for _, version := range slices.Compact([]int16{api.min, api.max}) {
			for _, thing := range []struct {
				name string
				kind kmsg.ConfigResourceType
			}{{"wide", kmsg.ConfigResourceTypeTopic}, {"101", kmsg.ConfigResourceTypeBroker}, {"readers", kmsg.ConfigResourceTypeGroupConfig}, {"readers", 0}} {
				size := func(again int) int {
					h.Script("topic create wide partitions=100\nconsumer add c1 group=readers topics=wide")
					r, _ := pipe(t, s)
					defer r.Close()
					q := kmsg.RequestForKey(api.key)
					fillWithName(reflect.ValueOf(q).Elem(), thing.name, int8(thing.kind), again)
					q.SetVersion(version)
					// The extra ApiVersions request guarantees a response, because some requests have none.
					go r.Write(slices.Concat(bytesOf(q, 1), bytesOf(kmsg.NewPtrApiVersionsRequest(), 2)))
					n, _ := r.sizeOfNext()
					return n
				}
				once, often := size(1), size(times)
				if told[api.key] = told[api.key] || once > 500; often > 2*once+times*maxEach {
					t.Errorf("%s version %d for %v: the response has %d bytes for one item, but %d bytes for the same item %d times; remove duplicates with dedupe in the API's file", kmsg.NameForKey(api.key), version, thing, once, often, times)
				}
			}
		}
	}
	if !told[3] || !told[32] {
		t.Errorf("Metadata (3) and DescribeConfigs (32) returned no large response, so the test checked nothing; large responses by API key: %v", told)
	}
}

// TestLargeAnswers checks that an oversized response has an error for each item that does not fit, and that the
// connection stays open. A request with far too many items closes the connection.
func TestLargeAnswers(t *testing.T) {
	s, _ := pipes(t)
	r, _ := pipe(t, s)
	q := kmsg.NewPtrDescribeConfigsRequest()
	q.Version, q.IncludeSynonyms = 4, true
	for i := range 60_000 {
		q.Resources = append(q.Resources, kmsg.DescribeConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeGroupConfig, ResourceName: strconv.Itoa(i)})
	}
	a := roundTrip(r, q, kmsg.NewPtrDescribeConfigsResponse())
	last := len(a.Resources) - 1
	if a.Resources[0].ErrorCode != 0 || a.Resources[last].ErrorCode != int16(protocol.PolicyViolation) || len(a.Resources) != len(q.Resources) {
		t.Errorf("got %d resources, the first with code %d and the last with code %d; want 60000, with no error first and POLICY_VIOLATION last", len(a.Resources), a.Resources[0].ErrorCode, a.Resources[last].ErrorCode)
	}
	if held := s.rooms.Door().Answers; held.Full() {
		t.Error("the response memory is still full after the client has read the response")
	}
	meta := kmsg.NewPtrMetadataRequest()
	if a := roundTrip(r, meta, kmsg.NewPtrMetadataResponse()); len(a.Brokers) != 1 {
		t.Errorf("got the metadata %+v, want 1 broker", a)
	}
	for name, q := range map[string]kmsg.Request{
		"a Metadata": &kmsg.MetadataRequest{Topics: make([]kmsg.MetadataRequestTopic, 900_000)},
		"a Produce":  &kmsg.ProduceRequest{Version: 9, Topics: make([]kmsg.ProduceRequestTopic, 900_000)},
		"a Fetch":    &kmsg.FetchRequest{Version: 12, Topics: make([]kmsg.FetchRequestTopic, 500_000)},
	} {
		r, ended := pipe(t, s)
		var before, after runtime.MemStats
		b := bytesOf(q, 1)
		runtime.ReadMemStats(&before)
		go r.Write(b)
		waitForEnd(t, name+" about a million things", ended)
		runtime.ReadMemStats(&after)
		if took := after.TotalAlloc - before.TotalAlloc; took > 16<<20 {
			t.Errorf("%s request allocated %d bytes before it was rejected, want at most 16 MiB", name, took)
		}
	}
}

// TestAnswersCountTogether lets several clients request large responses and never read them. It checks that these
// clients share one memory budget, and that other clients still get their responses.
func TestAnswersCountTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := host.Usual
		limits.AnswerMemory = 1 << 20
		s, rooms := pipesWith(t, limits, Config{})
		h, err := rooms.Visit(host.MainCode)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := h.Script("topic create wide partitions=5000"); err != nil {
			t.Fatal(err)
		}
		all := kmsg.NewPtrMetadataRequest()
		all.Version = 9
		var ends []chan struct{}
		for range 20 {
			r, ended := pipe(t, s)
			go r.Write(bytesOf(all, 1))
			synctest.Wait() // the first connections must get the first responses
			ends = append(ends, ended)
		}
		if !rooms.Door().Answers.Full() {
			t.Fatal("unread responses did not fill the response memory budget")
		}
		good, _ := pipe(t, s)
		if a := roundTrip(good, all, kmsg.NewPtrMetadataResponse()); len(a.Topics) == 0 {
			t.Errorf("got the metadata %+v, want at least one topic", a)
		}
		waitForEnd(t, "one who does not read", firstOf(ends[:2]))
	})
}

// TestEvilPatterns checks that ListTransactions rejects transactional id patterns that are too expensive or
// unsupported, and accepts a normal pattern.
func TestEvilPatterns(t *testing.T) {
	s, _ := pipes(t)
	r, _ := pipe(t, s)
	q := kmsg.NewPtrListTransactionsRequest()
	q.Version = 2
	for pattern, code := range map[string]protocol.Code{
		strings.Repeat("x{1000}", 3000): protocol.InvalidRegularExpression,
		strings.Repeat("(", 30_000):     protocol.InvalidRegularExpression,
		"(?=x)":                         protocol.InvalidRegularExpression,
		"pay.*|[a-z]{3}":                protocol.None,
	} {
		q.TransactionalIDPattern = &pattern
		if a := roundTrip(r, q, kmsg.NewPtrListTransactionsResponse()); a.ErrorCode != int16(code) {
			t.Errorf("pattern %.20s: got the unexpected code %v", pattern, protocol.Code(a.ErrorCode))
		}
	}
}

// TestFetchSessionsEnd checks that a fetch session is closed when it grows beyond the partition limit for new
// sessions.
func TestFetchSessionsEnd(t *testing.T) {
	var all fetchSessions
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.SessionEpoch = 12, 0
	name := 0
	more := func(n int) {
		q.Topics = make([]kmsg.FetchRequestTopic, n)
		for i := range q.Topics {
			name++
			q.Topics[i] = kmsg.FetchRequestTopic{Topic: "t", Partitions: []kmsg.FetchRequestTopicPartition{{Partition: int32(name)}}}
		}
	}
	more(1)
	s, _, _ := all.begin(101, q)
	all.end(s)
	q.SessionID = s.id
	for range 100 {
		q.SessionEpoch++
		more(1000)
		if s, _, code := all.begin(101, q); s == nil {
			if code != codeFetchSessionIDNotFound || all.parts != 0 {
				t.Errorf("got code %d with %d partitions still cached, want FETCH_SESSION_ID_NOT_FOUND and 0", code, all.parts)
			}
			return
		}
		all.end(s)
	}
	t.Errorf("the fetch session grew to %d partitions and was never closed", all.parts)
}
