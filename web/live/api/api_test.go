package api

import (
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"partita/engine/room"
	"partita/web/live/host"
)

// serve starts rooms for one test and returns their API handler.
func serve(t *testing.T) http.Handler {
	t.Helper()
	rooms, err := host.NewRooms(slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := rooms.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	owner := func(*http.Request) room.Visitor { return room.Visitor{} }
	return rooms.Door().Handler(Handler(rooms, owner), owner, nil)
}

// request sends one request, checks the status and decodes the JSON response into the last argument.
func request(t *testing.T, h http.Handler, method, path, body string, status int, into any) {
	t.Helper()
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	if body != "" {
		r.Header.Set("Content-Type", "application/json; charset=utf-8")
	}
	check(t, h, r, status, into)
}

func check(t *testing.T, h http.Handler, r *http.Request, status int, into any) *http.Response {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	text := w.Body.String()
	if w.Code != status {
		t.Fatalf("%s %s: status %d %s, want %d", r.Method, r.URL, w.Code, text, status)
	}
	if kind := w.Header().Get("Content-Type"); kind != "application/json" {
		t.Errorf("%s %s: got Content-Type %q, want application/json", r.Method, r.URL, kind)
	}
	if into != nil {
		d := json.NewDecoder(strings.NewReader(text))
		d.DisallowUnknownFields()
		if err := d.Decode(into); err != nil {
			t.Fatalf("%s %s: cannot decode the response: %v\n%s", r.Method, r.URL, err, text)
		}
	}
	return w.Result()
}

// requestError sends a request that must fail with the given status, and returns the error text.
func requestError(t *testing.T, h http.Handler, method, path, body string, status int) string {
	t.Helper()
	var answer struct {
		Error string `json:"error"`
	}
	request(t, h, method, path, body, status, &answer)
	if answer.Error == "" {
		t.Errorf("%s %s: the error text is empty", method, path)
	}
	return answer.Error
}

func run(t *testing.T, h http.Handler, lines ...string) Script {
	t.Helper()
	body, err := json.Marshal(map[string]any{"lines": lines})
	if err != nil {
		t.Fatal(err)
	}
	var answer Script
	request(t, h, "POST", "/api/rooms/main/script", string(body), 200, &answer)
	return answer
}

// TestShapes checks that the JSON responses have the field names that the manual documents.
func TestShapes(t *testing.T) {
	h := serve(t)
	for path, want := range map[string]string{
		"/api/rooms/main": `causes,code,groups,groups.billing,groups.billing.generation,groups.billing.leader,groups.billing.members,groups.billing.name,` +
			`groups.billing.partitions,groups.billing.protocol,groups.billing.protocolType,groups.billing.state,time,topics,` +
			`topics.__consumer_offsets,topics.orders,verdict`,
		"/api/rooms/main/topics":         `topics,topics.__consumer_offsets,topics.orders`,
		"/api/rooms/main/groups/billing": `generation,leader,members,name,partitions,protocol,protocolType,state`,
	} {
		var answer map[string]any
		request(t, h, "GET", path, "", 200, &answer)
		var names []string
		for name, value := range answer {
			names = append(names, name)
			inner, _ := value.(map[string]any)
			for under, value := range inner {
				names = append(names, name+"."+under)
				if group, _ := value.(map[string]any); name == "groups" {
					for field := range group {
						names = append(names, name+"."+under+"."+field)
					}
				}
			}
		}
		if got := sorted(names); got != want {
			t.Errorf("%s has the fields %s\nwant %s\nif the change is intended, update web/site/docs/api.md and this test", path, got, want)
		}
	}
	var answer map[string]map[string]map[string]any
	request(t, h, "GET", "/api/rooms/main/topics", "", 200, &answer)
	partition := answer["topics"]["orders"]["partitions"].([]any)[0].(map[string]any)
	if got, want := sorted(keys(partition)),
		"bytes,endOffset,highWatermark,lastStableOffset,leader,leaderEpoch,logStartOffset,partition"; got != want {
		t.Errorf("a partition has the fields %s, want %s; if the change is intended, update web/site/docs/api.md and this test", got, want)
	}
}

func TestMainRoomAtTheStart(t *testing.T) {
	h := serve(t)
	var room Room
	request(t, h, "GET", "/api/rooms/MAIN", "", 200, &room)
	if room.Code != "main" || len(room.Topics["orders"].Partitions) != 6 {
		t.Errorf("room %s with %d partitions of orders, want main with 6", room.Code, len(room.Topics["orders"].Partitions))
	}
	tabs := room.Groups["billing"]
	if tabs.State != "Empty" || len(tabs.Members) != 0 || tabs.Leader != nil || len(tabs.Partitions) != 6 {
		t.Errorf("group billing is %+v, want it Empty", tabs)
	}
	for i, p := range tabs.Partitions {
		if p.Topic != "orders" || int(p.Partition) != i || p.Owner != nil || p.Lag != 0 || p.CommittedOffset == nil || *p.CommittedOffset != 0 {
			t.Errorf("partition %d of group billing is %+v, want no owner, no lag and committed offset 0", i, p)
		}
	}
}

func TestScript(t *testing.T) {
	h := serve(t)
	answer := run(t, h, "topic create t partitions=2", "", "# a comment", "send t hello key=k partition=1", "no such verb", "show topics")
	if len(answer.Results) != 4 || answer.Failed != 1 {
		t.Fatalf("got the answer %+v, want 4 results with 1 failure", answer)
	}
	for i, want := range []struct {
		line   int
		failed bool
	}{{1, false}, {4, false}, {5, true}, {6, false}} {
		if r := answer.Results[i]; r.Line != want.line || (r.Error != "") != want.failed {
			t.Errorf("result %d is %+v: wrong line number or wrong error state", i, r)
		}
	}
	if !strings.Contains(answer.Results[3].Output, "t") {
		t.Errorf("show topics printed %q, want topic t in it", answer.Results[3].Output)
	}
	request(t, h, "POST", "/api/rooms/main/script", `{"script":"topic create u partitions=1\nshow topics"}`, 200, &answer)
	if len(answer.Results) != 2 || answer.Failed != 0 {
		t.Errorf("script sent as one string: got %+v, want 2 results and no failure", answer)
	}
	var topics Topics
	request(t, h, "GET", "/api/rooms/main/topics", "", 200, &topics)
	if len(topics.Topics["t"].Partitions) != 2 || len(topics.Topics["u"].Partitions) != 1 {
		t.Errorf("got topics %+v, want t with 2 partitions and u with 1", topics)
	}
}

func TestAddressesThatAreNone(t *testing.T) {
	h := serve(t)
	for _, c := range []struct {
		path   string
		status int
		says   string
	}{
		{"/api/rooms/other", 404, "/room/other"},
		{"/api/rooms/other/topics", 404, "other"},
		{"/api/rooms/other/groups/billing", 404, "other"},
		{"/api/rooms/main/groups/nobody", 404, "no group is called nobody"},
		{"/api/rooms/main/groups/%3Cscript%3E", 404, "<script>"},
		{"/api/rooms/a%2Fb", 400, "code"},
		{"/api/rooms/" + strings.Repeat("x", 33), 400, "code"},
		{"/api/rooms/a_b/topics", 400, "code"},
		{"/api/rooms/main/nothing", 404, "/docs/api"},
		{"/api/nothing", 404, "/docs/api"},
		{"/api/", 404, "/docs/api"},
	} {
		if text := requestError(t, h, "GET", c.path, "", c.status); !strings.Contains(text, c.says) {
			t.Errorf("%s: got error %q, want it to contain %q", c.path, text, c.says)
		}
	}
	requestError(t, h, "GET", "/api/rooms/other", "", 404) // the requests above did not create the room
	requestError(t, h, "POST", "/api/rooms/other/script", `{"lines":[]}`, 404)
}

func TestMethods(t *testing.T) {
	h := serve(t)
	for path, allow := range map[string]string{
		"/api/rooms/main": "GET", "/api/rooms/main/topics": "GET", "/api/rooms/main/groups/billing": "GET", "/api/rooms/main/script": "POST",
	} {
		r := check(t, h, httptest.NewRequest("DELETE", path, nil), 405, nil)
		if got := r.Header.Get("Allow"); got != allow {
			t.Errorf("%s: Allow %q, want %q", path, got, allow)
		}
	}
	requestError(t, h, "GET", "/api/rooms/main/script", "", 405)
	check(t, h, httptest.NewRequest("HEAD", "/api/rooms/main", nil), 200, nil)
}

func TestBodies(t *testing.T) {
	h := serve(t)
	for name, c := range map[string]struct {
		body   string
		status int
		says   string
	}{
		"empty object":     {`{}`, 400, "lines"},
		"unknown field":    {`{"lines":[],"room":"x"}`, 400, `unknown field "room"`},
		"wrong type":       {`{"lines":"topic create t"}`, 400, "lines must not hold a string"},
		"number as line":   {`{"lines":["digest", 5]}`, 400, "list of strings"},
		"script as list":   {`{"script":["digest"]}`, 400, "script must not hold an array"},
		"both":             {`{"lines":["digest"],"script":"digest"}`, 400, "not both"},
		"a list":           {`["digest"]`, 400, "must be an object"},
		"null":             {`null`, 400, "lines"},
		"trailing garbage": {`{"lines":["digest"]} x`, 400, "extra data"},
		"two values":       {`{"lines":["digest"]}{}`, 400, "extra data"},
		"cut off":          {`{"lines":["digest"`, 400, "cut off"},
		"no JSON":          {`topic create t`, 400, "invalid"},
		"blank":            {` `, 400, "empty"},
		"line break":       {`{"lines":["digest","a\nb"]}`, 400, "lines[1]"},
		"too large":        {`{"script":"` + strings.Repeat("x", 1<<20) + `"}`, 413, "1 MiB"},
	} {
		if text := requestError(t, h, "POST", "/api/rooms/main/script", c.body, c.status); !strings.Contains(text, c.says) {
			t.Errorf("%s: got error %q, want it to contain %q", name, text, c.says)
		}
	}
	for _, kind := range []string{"", "text/plain", "application/x-www-form-urlencoded", ";"} {
		r := httptest.NewRequest("POST", "/api/rooms/main/script", strings.NewReader(`{"lines":["digest"]}`))
		r.Header.Set("Content-Type", kind)
		check(t, h, r, 415, nil)
	}
}

// TestMuchAndHostile checks that oversized and malicious scripts get a response, and that the room still works
// afterwards.
func TestMuchAndHostile(t *testing.T) {
	h := serve(t)
	many := make([]string, 10_000)
	for i := range many {
		many[i] = "nonsense"
	}
	if answer := run(t, h, many...); answer.Failed != len(many) {
		t.Errorf("%d of %d invalid lines failed, want all", answer.Failed, len(many))
	}
	answer := run(t, h,
		`topic create "<script>alert(1)</script>" partitions=1`,
		`topic create t partitions=1 max.message.bytes=2000000`,
		`topic create t2 partitions=99999999999`,
		`consumer add "<b>" group="<i>" topics=t`,
		`advance 1h`, `settle`, `pause`,
		"send t \"\x00\u202e\"",
	)
	for _, i := range []int{0, 2, 4, 5, 6} {
		if answer.Results[i].Error == "" {
			t.Errorf("%s succeeded, want an error", answer.Results[i].Text)
		}
	}
	if answer := run(t, h, "send t "+strings.Repeat("v", 1<<20-100)); !strings.Contains(answer.Results[0].Error, "65536 bytes") {
		t.Errorf("value of about 1 MiB: got error %.200s, want the limit of 65536 bytes in it", answer.Results[0].Error)
	}
	if answer := run(t, h, "show topics"); answer.Failed != 0 {
		t.Errorf("show topics after the malicious scripts: got %+v, want no failure", answer)
	}
}

func sorted(names []string) string {
	slices.Sort(names)
	return strings.Join(names, ",")
}

func keys[V any](m map[string]V) []string { return slices.Collect(maps.Keys(m)) }

// TestBareScript checks that a script without JSON runs, and that a failed line fails the request.
func TestBareScript(t *testing.T) {
	h := serve(t)
	post := func(script string, status int, into any) {
		r := httptest.NewRequest("POST", "/api/rooms/main/script", strings.NewReader(script))
		r.Header.Set("Content-Type", "text/x-partita; charset=utf-8")
		check(t, h, r, status, into)
	}
	post("topic create rides partitions=2\nexpect topic rides partitions=2\n", 200, nil)
	var failure struct{ Error string }
	post("show topics\nexpect topic rides partitions=3", 422, &failure)
	if want := "line 2: expect topic rides partitions=3: "; !strings.HasPrefix(failure.Error, want) {
		t.Errorf("got the error %q, want it to begin with %q", failure.Error, want)
	}
}
