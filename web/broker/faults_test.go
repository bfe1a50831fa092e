package broker

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
)

// TestFaultsReachProducers checks that a frozen or disconnected producer gets no acknowledgement, even over a new
// connection, while other producers continue. After the fault ends, its record is in the log exactly once.
func TestFaultsReachProducers(t *testing.T) {
	p := start(t)
	p.topic("t partitions=1")
	shop := p.franz(kgo.ClientID("shop"), kgo.DefaultProduceTopic("t"))
	other := p.franz(kgo.ClientID("other"), kgo.DefaultProduceTopic("t"))
	if err := shop.ProduceSync(within(t), kgo.StringRecord("first")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	want := 1
	for _, fault := range [][2]string{
		{"producer freeze shop", "producer thaw shop"},
		{"link cut shop", "link heal shop"},
		{"link cut shop direction=in", "link heal"},
		{"link delay shop 100% by=1m", "link delay shop 0%"},
	} {
		p.script(fault[0])
		sent := make(chan error, 1)
		go func() { sent <- shop.ProduceSync(within(t), kgo.StringRecord("late")).FirstErr() }()
		if err := other.ProduceSync(within(t), kgo.StringRecord("meanwhile")).FirstErr(); err != nil {
			t.Fatal(err)
		}
		select {
		case err := <-sent:
			t.Errorf("after %s, the produce call returned (error: %v); want it to block", fault[0], err)
		default:
		}
		if strings.HasPrefix(fault[0], "link delay") {
			break // ending the delay does not speed up a request that is already delayed
		}
		p.script(fault[1])
		if err := <-sent; err != nil {
			t.Errorf("after %s, the produce call failed: %v", fault[1], err)
		}
		if want += 2; p.records("t") != want {
			t.Errorf("%s, then %s: %d records, want %d", fault[0], fault[1], p.records("t"), want)
		}
	}
}

// TestFaultsOfStrangers checks that fault commands that cannot apply to a real client fail with a helpful message.
// Examples are an unknown client name and duplicated packets, which TCP prevents.
func TestFaultsOfStrangers(t *testing.T) {
	p := start(t)
	p.topic("t partitions=1")
	shop := p.franz(kgo.ClientID("shop"), kgo.DefaultProduceTopic("t"))
	if err := shop.ProduceSync(within(t), kgo.StringRecord("first")).FirstErr(); err != nil {
		t.Fatal(err)
	}
	for line, says := range map[string]string{
		"link drop shpo 10%":      "The only one is shop",
		"link duplicate shop 10%": "once and in order",
		"skew shop 5s":            "No consumer or producer is called shop",
		"producer thaw shop":      "already in that state",
		"producer pause shop":     "No producer is called shop",
	} {
		if got := p.refusal(line); !strings.Contains(got, says) {
			t.Errorf("%s: got the error %q, want it to contain %q", line, got, says)
		}
	}
	p.script("link drop shop 100%")
	sent := make(chan error, 1)
	go func() { sent <- shop.ProduceSync(within(t), kgo.StringRecord("second")).FirstErr() }()
	p.script("link heal")
	if err := <-sent; err != nil || p.records("t") != 2 {
		t.Errorf("after the link healed: got error %v and %d records, want no error and 2 records", err, p.records("t"))
	}
}
