package main

import (
	"errors"
	"io"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"testing"

	"partita/web/limit"
)

// run sends a bare script to the main room. The error has the text of a response that is not 200.
func (s *servedForTest) run(script string) (string, error) {
	response, err := http.Post(s.url+"/api/rooms/main/script", "text/x-partita", strings.NewReader(script))
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = errors.New(string(text))
	}
	return string(text), err
}

// TestExpectWaits checks that waiting requests do not keep out the request that fulfils their condition, also if
// they are more than a room serves at once. The line before the expect must run only once.
func TestExpectWaits(t *testing.T) {
	const waiters = 2 * limit.RoomHandlers
	s := serveForTest(t)
	if _, err := s.run("topic create waiting partitions=1\nexpect leader waiting-0 101 within=1m"); err != nil {
		t.Fatal(err)
	}
	var all sync.WaitGroup
	for range waiters {
		all.Go(func() {
			if _, err := s.run("send waiting here\nexpect topic orders partitions=3 within=1m"); err != nil {
				t.Error(err)
			}
		})
	}
	if _, err := s.run("expect topic waiting records=8 within=1m\ntopic create orders partitions=3"); err != nil {
		t.Error(err)
	}
	all.Wait()
	if _, err := s.run("expect topic waiting records=8"); err != nil {
		t.Error(err)
	}
}

// TestExpectStopsWaiting checks the errors of a waiting expect. The lines with 10m must fail at once.
func TestExpectStopsWaiting(t *testing.T) {
	s := serveForTest(t, "--room-script", writeFile(t, "topic create orders partitions=1"))
	for line, want := range map[string]string{
		"expect topic orders records=1 within=50ms":               "records of orders: 0, expected 1",
		"expect topic orders rekords=1 within=10m":                "no setting rekords",
		"expect topic orders records=1 within=11m":                "at most 10m",
		"expect topic orders records=1 within=soon":               "soon",
		"send orders a; expect topic orders records=9 within=10m": "cannot wait here",
	} {
		if _, err := s.run(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", line, err, want)
		}
		s.run("topic delete orders\ntopic create orders partitions=1")
	}
}

// TestFaultsWaitForConditions checks that a file of faults can wait, and that the server can stop meanwhile.
func TestFaultsWaitForConditions(t *testing.T) {
	file := writeFile(t, "expect topic orders partitions=1 within=10m\ntopic create seen partitions=1\nexpect topic never partitions=1 within=10m\n")
	s := serveForTest(t, "--faults", file)
	createTopic(t, s.brokers[0], "orders", -1)
	if _, err := s.run("expect topic seen partitions=1 within=1m"); err != nil {
		t.Error(err)
	}
	if err := s.stop(); err == nil || !strings.HasPrefix(err.Error(), file+":3: ") {
		t.Errorf("got %v, want an error for the line that still waited", err)
	}
}

// TestTimesAreReadable checks that the answers of a live room show times of day, and no Unix milliseconds.
func TestTimesAreReadable(t *testing.T) {
	s := serveForTest(t)
	text, err := s.run(`topic create orders partitions=1
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
producer add p1 topic=orders rate=10/s
expect position c1 orders-0 >=1 within=1m
why member billing c1
why group billing
why partition orders-0
why broker 101`)
	if unix := regexp.MustCompile(`.{0,40}\d{10}`).FindString(text); err != nil || unix != "" {
		t.Errorf("got the error %v and the time %q", err, unix)
	}
	for _, want := range []string{`at \d\d:\d\d:\d\d\.\d{3} UTC`, `last heartbeat \d\d:\d\d:\d\d\.\d{3} UTC`} {
		if !regexp.MustCompile(want).MatchString(text) {
			t.Errorf("the answers lack %s:\n%s", want, text)
		}
	}
}
