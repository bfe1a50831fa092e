package conformance

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
	"partita/web/monitor/client"
	"partita/web/monitor/poller"
	"partita/web/monitor/poller/pollertest"
)

// TestLastHour checks that the watcher of a real Apache Kafka cluster records events while no page is open, and
// lists them in its history of the last hour.
func TestLastHour(t *testing.T) {
	t.Parallel()
	c := apacheTrio(t)
	ctx := timeoutContext(t)
	admin := kadm.NewClient(c.franz(t))
	pollertest.Until(t, "the cluster is there", func() bool {
		brokers, err := admin.ListBrokers(ctx)
		return err == nil && len(brokers) == 3
	})
	create := func(partitions int32, name string) {
		t.Helper()
		pollertest.Until(t, name+" is made", func() bool {
			_, err := admin.CreateTopic(ctx, partitions, 3, nil, name)
			return err == nil
		})
	}
	create(4, "places")
	create(1, "trips")
	member := func() *kgo.Client {
		client := c.franz(t, kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("places"))
		go func() {
			for ctx.Err() == nil && !client.PollFetches(ctx).IsClientClosed() {
			}
		}()
		return client
	}
	member()
	second := member()
	cluster, err := client.Dial(ctx, client.Options{Servers: []string{c.addr}, Timeout: 10 * time.Second, Only: client.Looking})
	if err != nil {
		t.Fatal(err)
	}
	r, err := poller.New(ctx, cluster, poller.Config{Log: slog.New(slog.DiscardHandler), Every: time.Second})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Stop)
	last := ""
	tells := func(want string, over bool) {
		t.Helper()
		pollertest.Until(t, want, func() (told bool) {
			all := ""
			for _, e := range r.Hour().Plain().Events {
				all += e.Text + " [" + e.About + "]\n"
				told = told || strings.Contains(e.Text, want) && (e.Over > 0) == over && e.After < e.At
			}
			if all != last {
				last = all
				t.Log(all)
			}
			return told
		})
	}
	pollertest.Until(t, "the room has seen both members at work", func() (seen bool) {
		r.Picture(8, func(f *frame.Frame) {
			seen = len(f.Groups) == 1 && f.Groups[0].State == "Stable" && len(f.Groups[0].Members) == 2
		})
		return seen
	})
	create(1, "marker")
	tells("New: topic marker.", false)
	second.Close()
	tells("is not in billing any more", false)
	if _, err := admin.DeleteTopic(ctx, "trips"); err != nil {
		t.Fatal(err)
	}
	tells("Deleted: topic trips.", false)
	if err := c.stop(103); err != nil {
		t.Fatal(err)
	}
	tells("Broker 103 is down.", false)
	if err := c.start(103); err != nil {
		t.Fatal(err)
	}
	tells("Broker 103 is down.", true)
}
