package reset

import (
	"strconv"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// threeLogs is a fake Cluster with one topic t of three partitions. Each log runs from offset 3 to 10, and offset
// n has the timestamp n seconds. Partition 2 has no leader.
type threeLogs struct{}

func (threeLogs) Leaders(topic string) ([]bool, error) {
	if topic != "t" {
		return nil, nil
	}
	return []bool{true, true, false}, nil
}

func (threeLogs) Offsets(parts []protocol.TopicPartition, timestamp int64) (list []protocol.Offset, err error) {
	offset := protocol.Offset(max(3, (timestamp+999)/1000))
	if timestamp == protocol.TimestampLatest {
		offset = 10
	} else if offset >= 10 {
		offset = -1
	}
	for range parts {
		list = append(list, offset)
	}
	return list, nil
}

// TestPlan checks reset plans at time 10 s for a group that has committed offset 50 in t-0. The referee tests,
// which compare Partita with real Kafka, cover many more cases.
func TestPlan(t *testing.T) {
	for line, want := range map[string]string{
		"topic=t:0,1 to-current":                              "50 10",
		"topic=t:0 shift-by=-44":                              "6",
		"topic=t:0 shift-by=-99":                              "3",
		"topic=t:1 all-topics to-offset=99":                   "10",
		"topic=t:0 by-duration=PT4S":                          "6",
		"topic=t:0 by-duration=4s":                            "6",
		"topic=t:0 by-duration=4000ms":                        "6",
		"topic=t:0 by-duration=7d":                            "3",
		"topic=t:0 by-duration=-PT1S":                         "10",
		"topic=t:0 to-datetime=1970-01-01T09:00:05.000+09:00": "5",
		"topic=t:0 to-datetime=1970-01-01T00:00:05":           "!which is UTC",
		"topic=t:0 to-datetime=1970-02-30T00:00:05.000":       "!which is UTC",
		"topic=t:0 to-datetime=1969-12-31T23:59:59.999":       "!before 1970",
		"topic=t:0,1 shift-by=-10":                            "!partition t-1 since there is no current committed offset",
		"topic=t to-latest":                                   `!"t-2" have no leader`,
		"topic=t:-1,3 to-latest":                              `!"t--1,t-3" do not exist`,
		"topic=t:0,0 to-latest":                               "!named twice",
		"topic=u:0 to-latest":                                 "!does not host",
	} {
		flags := map[string][]string{}
		for _, word := range strings.Fields(line) {
			name, value, _ := strings.Cut(word, "=")
			flags[name] = append(flags[name], value)
		}
		var plan Plan
		q, err := Parse(func(name string) []string { return flags[name] }, false, 10_000)
		if err == nil {
			plan, err = q.Plan(threeLogs{}, "g", []protocol.FetchedOffset{{Topic: "t", Offset: 50}})
		}
		var got []string
		for _, o := range plan.Offsets {
			got = append(got, strconv.Itoa(int(o.Offset)))
		}
		if why, refused := strings.CutPrefix(want, "!"); refused != (err != nil) || refused && !strings.Contains(err.Error(), why) || !refused && strings.Join(got, " ") != want {
			t.Errorf("%s: got %v, %v; want %s", line, got, err, want)
		}
	}
}
