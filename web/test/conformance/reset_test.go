package conformance

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
	"partita/web/test/testkit"
)

// The reset tests use two topics. In "log", partitions 0 and 1 have records at offsets 3 to 9, and partition 2 is
// empty. The record at offset n has the timestamp resetBase plus n hours. In "half", partition 1 loses its leader
// during the test.

// resetBase is the timestamp of offset 0. It is 9.5 hours ago, so that every --by-duration case is half an hour
// away from the nearest record.
var resetBase = time.Now().UTC().Add(-570 * time.Minute).Truncate(time.Second)

// resetCase holds the flags of one reset command, and the group's committed offsets for each partition of "log"
// before the command runs.
type resetCase struct {
	flags     string
	committed []int64
	active    bool // the group has a member
	share     bool
}

// resetCases returns the test cases. If leaderless is true, it returns the cases for the topic "half", which has a
// partition without a leader.
func resetCases(leaderless bool) (all []resetCase) {
	at := func(d time.Duration, layout string) string { return "--to-datetime " + resetBase.Add(d).Format(layout) }
	const full = "2006-01-02T15:04:05.000"
	scenarios := []string{"--to-earliest", "--to-latest", "--to-current", "--to-offset 5", "--to-offset 99", "--to-offset -1", at(5*time.Hour, full), at(50*time.Hour, full),
		"--shift-by 1", "--shift-by -10", "--shift-by 99", "--by-duration PT2H"}
	for i, scenario := range scenarios {
		// kafka-share-groups supports only the first eight scenarios.
		shares := i < 8
		if leaderless {
			all = append(all, resetCase{flags: "--execute --topic half " + scenario}, resetCase{flags: "--execute --topic half:0 " + scenario})
			continue
		}
		// The cases have committed offsets for no partition, for one partition, for all partitions, and outside
		// the log's range.
		for _, committed := range [][]int64{nil, {5}, {5, 6, 0}, {1, 50, 7}} {
			all = append(all, resetCase{flags: "--execute --topic log " + scenario, committed: committed}, resetCase{flags: "--execute --all-topics " + scenario, committed: committed})
		}
		all = append(all, resetCase{flags: "--dry-run --topic log:0 " + scenario, committed: []int64{5}})
		if shares {
			all = append(all, resetCase{flags: "--execute --topic log " + scenario, share: true}, resetCase{flags: "--dry-run --all-topics " + scenario, committed: []int64{1, 50}, share: true})
		}
	}
	if leaderless {
		return all
	}
	for _, scenario := range []string{
		"", "--to-earliest --to-latest", "--to-offset x", "--to-offset 9223372036854775807", "--shift-by 9223372036854775807", "--shift-by 0", "--dry-run --to-latest",
		at(5*time.Hour+time.Millisecond, full), at(5*time.Hour, full+"Z"), at(14*time.Hour, full) + "+09:00", at(14*time.Hour, full) + "+09", at(14*time.Hour, full) + "+0900",
		at(10*time.Hour+20*time.Minute, full) + "+05:30", at(10*time.Hour+20*time.Minute, full) + "+0530", at(0, full) + "-07:00", at(0, full) + "+9", at(0, full) + "+24:00",
		at(5*time.Hour, full) + "Zulu", at(5*time.Hour, full) + "UTC", at(5*time.Hour, "2006-1-2T15:4:5") + ".0", at(5*time.Hour-time.Second, "2006-01-02T15:04:05") + ".999",
		at(0, "2006-01-02T15:04:05"), at(0, "2006-01-02T15:04:05Z"), at(0, "2006-01-02"), at(0, "2006-01-02T15:04:05") + ".123456",
		"--to-datetime 2023-02-29T00:00:00.000", "--to-datetime 2024-02-29T00:00:00.000", "--to-datetime 2024-12-31T24:00:00.000", "--to-datetime 1970-01-01T00:00:00.000", "--to-datetime 1969-12-31T00:00:00.000",
		"--by-duration P1D", "--by-duration pt120m", "--by-duration PT1H3600.5S", "--by-duration PT0S", "--by-duration=-PT1H", "--by-duration PT3H-60M", "--by-duration P1M", "--by-duration P1W",
		"--by-duration PT", "--by-duration 60", "--by-duration P36500D",
	} {
		all = append(all, resetCase{flags: "--execute --topic log:0 " + scenario, committed: []int64{5}})
	}
	for _, scope := range []string{"", "--topic nothing", "--topic nothing:0", "--topic log --topic nothing", "--topic log:3", "--topic log:0,3", "--topic log:-1", "--topic log:x", "--topic log:",
		"--topic log:0,", "--topic log:,0", "--topic log:0:1", "--topic log:0,0", "--topic log --topic log:0", "--topic log --topic log", "--topic log:0 --topic log:2", "--topic log:1 --all-topics"} {
		all = append(all, resetCase{flags: "--execute --to-earliest " + scope, committed: []int64{5}}, resetCase{flags: "--execute --to-earliest " + scope, committed: []int64{5}, share: true})
	}
	return append(all, resetCase{flags: "--topic log --to-earliest", committed: []int64{5}}, resetCase{flags: "--topic log --to-earliest", share: true},
		resetCase{flags: "--execute --topic log --to-earliest", active: true}, resetCase{flags: "--dry-run --topic log --to-earliest", active: true})
}

// TestResetOffsets runs each offset reset with Kafka's tool and in Partita's console. Both must print the same offsets
// or reject the command, and must leave the same committed offsets.
func TestResetOffsets(t *testing.T) {
	t.Parallel()
	a, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	// Replicate the offsets topic, so that every group still has a coordinator after broker 102 stops.
	p, err := startPartitaOf(3, protocol.ConfigEntry{Name: "offsets.topic.replication.factor", Value: "3"})
	if err != nil {
		t.Fatal(err)
	}
	h, err := p.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	console := roomTools(t, p)
	apache := &target{name: nameApache, addr: a.addr}
	fillResetTopic(t, apache)
	fillResetTopic(t, p)
	cases := resetCases(false)
	want := resetAll(t, apache, "kafka", cases, kafkasTools(t, apache))
	compareResets(t, cases, want, resetAll(t, p, "console", cases, console))

	// The Apache Kafka cluster has only one broker and cannot lose a leader. So for the leaderless cases, Kafka's
	// tool runs against Partita's brokers.
	console("topic create half partitions=2 replicas=101,102")
	console("broker stop 102")
	waitForExpectation(t, h, "expect broker 102 state=down fenced=true")
	cases = resetCases(true)
	want = resetAll(t, p, "kafka", cases, kafkasTools(t, p))
	if want[0] != "shows [], leaves []" || want[1] == want[0] {
		t.Fatalf("want a reset to fail for all of half and to succeed for half-0, because only half-1 has no leader; got %q", want[:2])
	}
	compareResets(t, cases, want, resetAll(t, p, "console-later", cases, console))
}

func compareResets(t *testing.T, cases []resetCase, want, got []string) {
	refused := 0
	for i, c := range cases {
		if strings.HasPrefix(want[i], "shows []") {
			refused++
		}
		if got[i] != want[i] {
			t.Errorf("case %+v: the results differ\n  Kafka's tool %s\n  the console %s", c, want[i], got[i])
		}
	}
	if t.Logf("%d cases, of which %d show no offsets", len(cases), refused); refused == 0 || refused > len(cases)*2/3 {
		t.Error("want at least one case, and at most two thirds of the cases, to be rejected: adjust resetCases")
	}
}

func fillResetTopic(t *testing.T, at *target) {
	client := at.franz(t, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	admin := kadm.NewClient(client)
	if _, err := admin.CreateTopic(timeoutContext(t), 3, 1, nil, "log"); err != nil {
		t.Fatal(err)
	}
	starts := kadm.Offsets{}
	for p := range int32(2) {
		for n := range 10 {
			r := &kgo.Record{Topic: "log", Partition: p, Timestamp: resetBase.Add(time.Duration(n) * time.Hour)}
			if err := client.ProduceSync(timeoutContext(t), r).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		starts.AddOffset("log", p, 3, -1)
	}
	if deleted, err := admin.DeleteRecords(timeoutContext(t), starts); err != nil || deleted.Error() != nil {
		t.Fatal(err, deleted.Error())
	}
}

var resetRow = regexp.MustCompile(`(?m)^reset-\S+ +(\S+) +(\d+) +(-?\d+)`)

// resetAll runs each case with a separate group. For each case it returns the offsets that the command printed and
// the offsets that the group has afterwards.
func resetAll(t *testing.T, at *target, prefix string, cases []resetCase, run func(line string) string) (outcomes []string) {
	client := at.franz(t)
	var groups, lines []string
	for i, c := range cases {
		groups = append(groups, fmt.Sprint("reset-", prefix, "-", i))
		prepareGroup(t, at, client, groups[i], c)
		name := "kafka-consumer-groups"
		if c.share {
			name = "kafka-share-groups"
		}
		lines = append(lines, name+" --reset-offsets --group "+groups[i]+" "+c.flags)
	}
	var outputs []string
	for _, line := range lines {
		outputs = append(outputs, run(line))
	}
	for i, printed := range outputs {
		var shown []string
		for _, row := range resetRow.FindAllStringSubmatch(printed, -1) {
			shown = append(shown, row[1]+"-"+row[2]+"@"+row[3])
		}
		slices.Sort(shown)
		var left []string
		// Retry, because the console returns before the commit is replicated.
		testkit.Until(t, lines[i]+" commits what it shows", func() bool {
			left = groupOffsets(t, kadm.NewClient(client), groups[i], cases[i].share)
			return !strings.HasPrefix(prefix, "console") || !strings.Contains(lines[i], "--execute") || !slices.ContainsFunc(shown, func(o string) bool { return !slices.Contains(left, o) })
		})
		outcomes = append(outcomes, fmt.Sprintf("shows %v, leaves %v", shown, left))
	}
	return outcomes
}

func prepareGroup(t *testing.T, at *target, client *kgo.Client, group string, c resetCase) {
	offsets, shares := kadm.Offsets{}, kmsg.AlterShareGroupOffsetsRequestTopic{Topic: "log"}
	for p, offset := range c.committed {
		offsets.AddOffset("log", int32(p), offset, -1)
		shares.Partitions = append(shares.Partitions, kmsg.AlterShareGroupOffsetsRequestTopicPartition{Partition: int32(p), StartOffset: offset})
	}
	var err error
	switch {
	case c.active:
		err = at.franz(t, kgo.ConsumerGroup(group), kgo.ConsumeTopics("log"), kgo.DisableAutoCommit()).PollFetches(timeoutContext(t)).Err()
	case c.committed == nil:
	case c.share:
		_, err = client.Request(timeoutContext(t), &kmsg.AlterShareGroupOffsetsRequest{GroupID: group, Topics: []kmsg.AlterShareGroupOffsetsRequestTopic{shares}})
	default:
		err = kadm.NewClient(client).CommitAllOffsets(timeoutContext(t), group, offsets)
	}
	if err != nil {
		t.Fatalf("preparing the group for case %+v: %v", c, err)
	}
}

func groupOffsets(t *testing.T, admin *kadm.Client, group string, share bool) (list []string) {
	var err error
	if share {
		var described kadm.DescribedShareGroupsOffsets
		described, err = admin.DescribeShareGroupOffsets(timeoutContext(t), group)
		for topic, parts := range described[group].Offsets {
			for p, o := range parts {
				list = append(list, fmt.Sprint(topic, "-", p, "@", o.StartOffset))
			}
		}
	} else {
		var found kadm.OffsetResponses
		found, err = admin.FetchOffsets(timeoutContext(t), group)
		found.Each(func(o kadm.OffsetResponse) { list = append(list, fmt.Sprint(o.Topic, "-", o.Partition, "@", o.At)) })
	}
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(list)
	return list
}
