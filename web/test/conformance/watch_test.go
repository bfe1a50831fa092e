package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller"
	"partita/web/monitor/poller/pollertest"
)

// TestWatch watches an Apache Kafka cluster of three brokers while clients use it and a browser tab joins a group.
// It checks that the stage shows each change, and logs how long each change took to appear.
func TestWatch(t *testing.T) {
	t.Parallel()
	c := apacheTrio(t)
	ctx := timeoutContext(t)
	worker := c.franz(t, kgo.DefaultProduceTopic("places"), kgo.RecordPartitioner(kgo.RoundRobinPartitioner()))
	admin := kadm.NewClient(worker)
	pollertest.Until(t, "the cluster is there", func() bool {
		brokers, err := admin.ListBrokers(ctx)
		return err == nil && len(brokers) == 3
	})
	if _, err := admin.CreateTopic(ctx, 3, 3, nil, "places"); err != nil {
		t.Fatal(err)
	}
	cluster, err := client.Dial(ctx, client.Options{Servers: []string{c.addr}, Timeout: 10 * time.Second, ClientID: "watch", Only: client.Looking})
	if err != nil {
		t.Fatal(err)
	}
	var r *poller.Room
	pollertest.Until(t, "each broker has heard of the topic", func() bool {
		r, err = poller.New(ctx, cluster, poller.Config{Log: slog.New(slog.DiscardHandler), Seats: poller.Seats{Group: "billing", Topics: []string{"places"}}})
		return err == nil
	})
	t.Cleanup(r.Stop)
	v := pollertest.Enter(t, r, room.RoleViewer, room.Owner, "")
	sees := func(what, want string) {
		t.Helper()
		began, is := time.Now(), ""
		for late := began.Add(pollertest.WaitTimeout); !strings.Contains(is, want); {
			if time.Now().After(late) {
				t.Fatalf("%s: timed out waiting for %q in the frame, which shows:\n%s", what, want, is)
			}
			v.Pull("places")
			r.Picture(24, func(f *frame.Frame) { is = frameText(f) })
		}
		t.Logf("%s: seen after %v", what, time.Since(began).Round(10*time.Millisecond))
	}
	sees("the topic", "places-2 leo=0 hw=0")
	for i := range 9 {
		if err := worker.ProduceSync(ctx, kgo.StringRecord(fmt.Sprint("record ", i))).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	sees("nine records", "9 records")
	sees("all replicas have them", "9 in sync, 27 in all replicas")

	ann := pollertest.Sit(t, r, "ann", "billing", "places", "session.timeout.ms=6000\nheartbeat.interval.ms=500\nauto.commit.interval.ms=200\nprocess=1ms", nil)
	sees("a tab in a group", "billing Stable ann=3")
	pollertest.Until(t, "it reads them", func() bool { return len(ann.Records()) == 9 })
	other := c.franz(t, kgo.ConsumerGroup("app"), kgo.ConsumeTopics("places"), kgo.ClientID("app-1"))
	polling, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		for polling.Err() == nil {
			other.PollFetches(polling)
		}
	}()
	sees("an application in a group of its own", "app Stable app-1=3")
	ann.Freeze(true)
	sees("the coordinator gives up a frozen tab", "billing Empty")

	if err := c.stop(103); err != nil {
		t.Fatal(err)
	}
	sees("a broker has stopped", "103 down")
	sees("nobody is led by it", "led by 101 102")
	if err := c.start(103); err != nil {
		t.Fatal(err)
	}
	sees("it is back", "103 up")
	sees("its replicas have caught up", "9 in sync, 27 in all replicas")
	moves := kadm.AlterPartitionAssignmentsReq{}
	moves.Assign("places", 0, []int32{101, 102})
	_, err = admin.AlterPartitionAssignments(ctx, moves)
	// Retry, because a broker that has just restarted can refuse connections.
	for err != nil && ctx.Err() == nil {
		_, err = admin.AlterPartitionAssignments(ctx, moves)
	}
	if err != nil {
		t.Fatal(err)
	}
	sees("a partition has moved", "places-0 on [101 102]")
}

// frameText describes the partitions, brokers and groups of a frame as text, which TestWatch searches for expected
// strings.
func frameText(f *frame.Frame) string {
	var b strings.Builder
	var records, insync, copies int64
	leaders := map[int32]bool{}
	for _, s := range f.Logs {
		var on []int32
		fmt.Fprintf(&b, "places-%d leo=%d hw=%d\n", s.Partition, s.LEO, s.HW)
		records += s.HW
		leaders[s.Leader] = true
		all := true
		for _, r := range s.Replicas {
			on = append(on, r.Broker)
			copies += max(0, r.LEO)
			all = all && r.InSync
		}
		if all {
			insync += s.HW
		}
		slices.Sort(on)
		fmt.Fprintf(&b, "places-%d on %v\n", s.Partition, on)
	}
	fmt.Fprintf(&b, "%d records, %d in sync, %d in all replicas\nled by", records, insync, copies)
	for _, id := range []int32{101, 102, 103} {
		if leaders[id] {
			fmt.Fprint(&b, " ", id)
		}
	}
	for _, broker := range f.Brokers {
		state := "down"
		if broker.Up {
			state = "up"
		}
		fmt.Fprintf(&b, "\n%d %s", broker.ID, state)
	}
	for i := range f.Groups {
		fmt.Fprintf(&b, "\n%s %s", f.Groups[i].Name, f.Groups[i].State)
		for _, m := range f.Groups[i].Members {
			fmt.Fprintf(&b, " %s=%d", m.Name, len(m.Chips))
		}
	}
	return b.String() + "\n"
}
