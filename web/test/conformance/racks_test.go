package conformance

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"partita/engine/kafka/assignor"
)

// rackCase describes a new group that subscribes to one topic. In the fields members and partitions, each letter
// is the name of a rack.
type rackCase struct {
	assignor   assignor.Assignor
	members    string
	partitions []string
}

// owners runs Partita's assignor. It returns one digit per partition: the index of the member that owns the
// partition.
func (c rackCase) owners() string {
	topic := assignor.Topic{Name: "t", Partitions: int32(len(c.partitions))}
	for _, racks := range c.partitions {
		topic.Racks = append(topic.Racks, strings.Split(racks, ""))
	}
	var members []assignor.Member
	for i, rack := range c.members {
		members = append(members, assignor.Member{ID: fmt.Sprint(i), Subscription: assignor.Subscription{Topics: []string{"t"}, Rack: string(rack), Generation: -1}})
	}
	owners := make([]byte, len(c.partitions))
	for _, given := range c.assignor.Assign(members, []assignor.Topic{topic}) {
		for _, t := range given.Partitions {
			for _, p := range t.Partitions {
				owners[p] = given.Member[0]
			}
		}
	}
	return string(owners)
}

// nearby counts the partitions that have a replica in the rack of their owner.
func (c rackCase) nearby(owners string) (n int) {
	for p, racks := range c.partitions {
		n += strings.Count(racks, string(c.members[owners[p]-'0']))
	}
	return n
}

// TestRackAwareAssignors compares Kafka's assignors with Partita's on random groups with racks. The range
// assignors must return the same assignment. The sticky assignors break ties differently, so only rack locality is
// compared. With one replica per partition, Partita must give at least as many partitions to a member in the same
// rack as Kafka does.
func TestRackAwareAssignors(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(seed, 881))
	cases, input := make([]rackCase, 400), ""
	for i := range cases {
		c := &cases[i]
		c.assignor = []assignor.Assignor{assignor.Range, assignor.Sticky}[i%2]
		for range 1 + r.IntN(6) {
			c.members += string("abcd"[r.IntN(4)])
		}
		for range 1 + r.IntN(12) {
			first := r.IntN(3)
			c.partitions = append(c.partitions, "abca"[first:first+1+i/2%2])
		}
		input += fmt.Sprintln(c.assignor.Name(), c.members, strings.Join(c.partitions, ","))
	}
	cmd, err := java(timeoutContext(t), "Racks")
	if err != nil {
		t.Fatal(err)
	}
	cmd.Args[slices.Index(cmd.Args, "-cp")+1] += string(filepath.ListSeparator) + compileJava(t, filepath.Join("testdata", "racks"))
	cmd.Stdin = strings.NewReader(input)
	out, err := cmd.Output()
	kafkas := strings.Fields(string(out))
	if err != nil || len(kafkas) != len(cases) {
		t.Fatalf("Kafka's assignors answered %d of %d cases: %v", len(kafkas), len(cases), err)
	}
	ours, theirs := 0, 0
	for i, c := range cases {
		owners := c.owners()
		ours, theirs = ours+c.nearby(owners), theirs+c.nearby(kafkas[i])
		if c.assignor == assignor.Range && owners != kafkas[i] || len(c.partitions[0]) == 1 && c.nearby(owners) < c.nearby(kafkas[i]) {
			t.Errorf("%s assignor, members in racks %s, partitions in racks %v: Kafka's owners are %s, Partita's are %s", c.assignor.Name(), c.members, c.partitions, kafkas[i], owners)
		}
	}
	if ours < theirs*99/100 {
		t.Errorf("Partita assigns %d partitions within their rack, want at least 99 percent of Kafka's %d", ours, theirs)
	}
	t.Logf("%d partitions are in the rack of their owner, with Kafka's assignors %d", ours, theirs)
}
