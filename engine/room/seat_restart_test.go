package room_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// restart replaces the room with a new live room of three brokers, as "class restart" or a new server does.
// Every seat loses its connection and opens another.
func (h *hall) restart() {
	h.t.Helper()
	config := room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: h.now, Broker: []protocol.ConfigEntry{
		{Name: "group.initial.rebalance.delay.ms", Value: "0"},
		{Name: "offsets.topic.num.partitions", Value: "1"}, {Name: "share.coordinator.state.topic.num.partitions", Value: "1"}}}
	config.Cluster.Brokers = 3
	var err error
	if h.r, err = room.NewLive(config); err != nil {
		h.t.Fatal(err)
	}
	for _, c := range h.seats {
		c.seat.Order(h.now, "offline")
		for c.seat.Output() != nil { // Discard the packets for the old room.
		}
		c.session = h.r.Open(room.Visitor{})
		c.seat.Order(h.now, "online")
	}
}

// must runs script lines as a presenter and stops the test if one fails.
func (h *hall) must(lines ...string) {
	h.t.Helper()
	for _, line := range lines {
		if wrong := h.runAs(teacher, line); wrong != "" {
			h.t.Fatalf("line %s failed: %s", line, wrong)
		}
	}
}

// fill sends count records with one key to each of the six partitions.
func (h *hall) fill(key string, count int) {
	h.t.Helper()
	for i := range 6 * count {
		h.must("send orders v key=" + key + " partition=" + strconv.Itoa(i%6))
	}
}

// wantRead waits until every seat is a member of the group, and the seats have processed count records with the
// given key from each partition. It stops the test after 15 s.
func (h *hall) wantRead(key string, count int) {
	h.t.Helper()
	read, members := map[string]bool{}, 0
	for range 60 {
		h.run(250)
		for _, c := range h.seats {
			for _, row := range strings.Split(string(c.seat.AppendHistory(nil)), "\n") {
				if cells := strings.Split(row, ","); cells[len(cells)-1] == key {
					read[cells[2]+"@"+cells[3]] = true
				}
			}
		}
		g, _ := h.r.World().Engine().Group(h.group())
		if members = g.MemberCount; len(read) == 6*count && members == len(h.seats) {
			break
		}
	}
	if len(read) != 6*count || members != len(h.seats) {
		h.t.Fatalf("key %s: got %d of %d records and %d members, want all records and one member per seat", key, len(read), 6*count, members)
	}
	for _, c := range h.seats {
		if c.showsPlainText("The consumer stopped") {
			h.t.Fatalf("key %s: a consumer stopped with a fatal error", key)
		}
	}
}

// group returns the name of the seats' group.
func (h *hall) group() string {
	if _, ok := h.r.World().Engine().Group("sharers"); ok {
		return "sharers"
	}
	return "billing"
}

// TestSeatsJoinAgain runs room restarts and protocol changes in every order, and checks that the tabs then read
// every record. The new cluster has more records and lower leader epochs than the old cluster, so a stale position
// would skip records.
func TestSeatsJoinAgain(t *testing.T) {
	steps := []string{"restart", "consumer", "classic"}
	for order := range 27 {
		plan := []string{steps[order/9], steps[order/3%3], steps[order%3], "restart"}
		t.Run(strings.Join(plan, ","), func(t *testing.T) { playRestarts(t, "", plan) })
	}
	for name, settings := range map[string]string{
		"static":      "group.instance.id=#",
		"cooperative": "partition.assignment.strategy=cooperative-sticky",
		"share":       "group.id=sharers\nshare=true",
	} {
		t.Run(name, func(t *testing.T) {
			playRestarts(t, settings, []string{"restart", "consumer", "restart", "classic", "consumer", "restart"})
		})
	}
}

func playRestarts(t *testing.T, settings string, plan []string) {
	h := &hall{t: t, now: 1_000_000}
	begin := func() {
		h.restart()
		h.must("kafka-configs --alter --entity-type groups --entity-name sharers --add-config share.auto.offset.reset=earliest")
	}
	begin()
	if !strings.Contains(settings, "share=true") { // a share consumer refuses this setting
		settings = "heartbeat.interval.ms=300\n" + settings
	}
	for _, name := range []string{"a", "b"} {
		h.takeSeat("name=" + name + "\n" + strings.ReplaceAll(settings, "#", name))
	}
	h.must("broker stop 102") // This increases the leader epochs.
	h.run(1000)
	h.fill("first", 1)
	h.wantRead("first", 1)
	for i, step := range plan {
		if step == "restart" {
			begin()
		} else {
			h.must("group protocol billing " + strings.Replace(step, "classic", "eager", 1))
		}
		key := step + strconv.Itoa(i)
		h.fill(key, 2+i)
		h.wantRead(key, 2+i)
	}
}

// TestFrozenSeatFollowsTheProtocol changes the group protocol while a tab is frozen. When the tab resumes, it must
// use the new protocol, even if its member has timed out.
func TestFrozenSeatFollowsTheProtocol(t *testing.T) {
	h := &hall{t: t, now: 1_000_000}
	h.restart()
	h.seatVisitor(teacher, "a", "Ann")
	h.seatVisitor(teacher, "b", "Tom")
	h.must("group protocol billing consumer")
	h.run(3000)
	h.must("member freeze billing Tom", "group protocol billing eager")
	h.run(15_000)
	h.must("member thaw billing Tom")
	h.fill("thawed", 1)
	h.wantRead("thawed", 1)
	if g, _ := h.r.World().Engine().Group("billing"); g.Kind != protocol.GroupClassic {
		t.Error("the group is not classic after the thaw, want the seat to join with the classic protocol")
	}
}

// TestSeatOutlivesItsGroup freezes a tab until its member is removed and its group is deleted. The tab must read
// records again afterwards.
func TestSeatOutlivesItsGroup(t *testing.T) {
	h := &hall{t: t, now: 1_000_000}
	h.restart()
	c := h.takeSeat("group.protocol=consumer")
	h.run(3000)
	c.frozen = true
	h.run(12_000)
	h.must("kafka-consumer-groups --delete --group billing")
	c.frozen = false
	h.fill("awake", 1)
	h.wantRead("awake", 1)
}

// TestNewConsumerGetsNoOldReplies checks that a restarted consumer uses new request tokens. This is needed because
// the room can still answer a fetch or a join of the crashed consumer.
func TestNewConsumerGetsNoOldReplies(t *testing.T) {
	h := newHall(t)
	c := h.takeSeat("")
	var tokens []string
	for range 2 {
		h.run(100)
		c.seat.Order(h.now, "crash")
		c.seat.Order(h.now, "restart")
		for packet := c.seat.Output(); packet != nil; packet = c.seat.Output() {
			if packet[0] != room.ToCommand {
				continue
			}
			if token := string(packet[1:9]); slices.Contains(tokens, token) {
				t.Fatalf("two consumers use the token %q", token)
			} else {
				tokens = append(tokens, token)
			}
		}
	}
}

// TestStoppedSeatSaysSoAndStartsAgain checks that the page shows a consumer's fatal error, and that the seat can
// start a new consumer.
func TestStoppedSeatSaysSoAndStartsAgain(t *testing.T) {
	h := newHall(t)
	h.must("kafka-consumer-groups --reset-offsets --group billing --topic orders --to-earliest --execute", "kafka-consumer-groups --delete --group billing")
	c := h.takeSeat("auto.offset.reset=none")
	h.run(2000)
	if !c.showsPlainText("An error stopped your consumer: OFFSET_OUT_OF_RANGE.") || c.showsPlainText("Joining the group") {
		t.Errorf("the page does not say that the consumer has stopped: %q", c.page)
	}
	h.must("kafka-consumer-groups --reset-offsets --group billing --topic orders --to-earliest --execute")
	c.seat.Order(h.now, "restart")
	h.run(2000)
	h.wantOwned(6)
}

// TestEachLiveRoomIsANewCluster checks that live rooms with different start times share no topic id, member id or
// producer id. A client could otherwise use a stale id in the new room.
func TestEachLiveRoomIsANewCluster(t *testing.T) {
	ids := func(start protocol.Time) (all []string) {
		h := &hall{t: t, now: start}
		h.restart()
		h.takeSeat("name=a")
		h.must("producer add p1 topic=orders rate=1/s")
		h.run(3000)
		topicID := func() string {
			_, id, _ := strings.Cut(h.r.Script(h.now, "kafka-topics --describe --topic orders")[0].Output, "TopicId: ")
			return id[:22]
		}
		g, _ := h.r.World().Engine().Group("billing")
		all = append(all, topicID(), h.r.World().Engine().Members(g.ID, nil)[0].Name)
		h.r.OnWire = func(r *protocol.Reply) {
			all = append(all, strconv.FormatInt(r.Body.(*protocol.InitProducerIDReply).ProducerID, 10))
		}
		h.r.Submit(h.now, 0, h.r.OpenWire(), 1, &protocol.InitProducerID{ProducerID: -1, Epoch: -1})
		h.must("topic delete orders", "topic create orders partitions=6")
		h.run(1000)
		return append(all, topicID())
	}
	first, same, next := ids(1_000_000), ids(1_000_000), ids(1_000_001)
	if !slices.Equal(first, same) {
		t.Errorf("two rooms with the same seed and start time have ids %v and %v, want equal ids", first, same)
	}
	if all := slices.Sorted(slices.Values(slices.Concat(first, next))); len(slices.Compact(all)) != 8 {
		t.Errorf("two rooms with different start times have ids %v and %v, want 8 distinct ids", first, next)
	}
}
