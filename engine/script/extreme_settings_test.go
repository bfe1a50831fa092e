package script_test

import (
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/console"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestNoClientSettingHoldsTimeStill sets each client setting to extreme values. It checks that simulated time
// still advances within a limited amount of work.
func TestNoClientSettingHoldsTimeStill(t *testing.T) {
	consumer, producer := client.DefaultConsumerConfig(), client.DefaultProducerConfig()
	for _, kind := range []struct {
		line     string
		settings []client.Setting
	}{
		{"consumer add c9 group=billing topics=orders ", consumer.Settings()},
		{"consumer add c9 group=modern group.protocol=consumer topics=orders ", consumer.Settings()},
		{"producer add p9 topic=orders rate=10/s ", producer.Settings()},
		{"producer add p9 topic=orders rate=10/s transactional.id=t ", producer.Settings()},
	} {
		for _, s := range kind.settings {
			for _, value := range []string{"-1", "0", "1", "2147483647", "9223372036854775807"} {
				r := &script.Runner{Console: console.New(), World: sim.New(sim.Config{Seed: 1}), MaxWork: 200_000}
				run := func(line string) error {
					_, err := r.Run(line)
					return err
				}
				for line := range strings.Lines("topic create orders partitions=2\nproducer add p1 topic=orders rate=10/s\nconsumer add c1 group=billing topics=orders") {
					if err := run(strings.TrimSpace(line)); err != nil {
						t.Fatal(err)
					}
				}
				if run(kind.line+s.Name+"="+value) != nil {
					continue // the setting does not accept this value
				}
				if err := run("advance 10s"); err != nil {
					t.Errorf("after %s%s=%s, time does not advance by 10 s: %v", kind.line, s.Name, value, err)
				}
			}
		}
	}
}

// TestNoLoopHoldsTimeStill checks that simulated time advances during a long rebalance with zero latency. An
// application that re-reads records after a failed commit must not loop within one instant.
func TestNoLoopHoldsTimeStill(t *testing.T) {
	for _, app := range []string{"commit=before", "commit=after", "commit=auto", "commit=after fail.every=3 on.error=retry",
		"output=copies processing.guarantee=exactly_once", "output=copies commit=after", "commit=after threads=2"} {
		t.Run(app, func(t *testing.T) {
			const member = " group=billing topics=orders partition.assignment.strategy=cooperative-sticky process=1ms max.poll.records=2 max.partition.fetch.bytes=1 "
			run(t, &script.Runner{Console: console.New(), World: sim.New(sim.Config{Seed: 1}), MaxWork: 200_000}, `link latency=0
topic create orders partitions=4
topic create copies
producer add p1 topic=orders rate=10/s keys=truck-*
consumer add c1`+member+app+`
consumer add c2`+member+`
advance 10s
consumer stop c2
consumer add c3`+member+`
advance 20s`)
		})
	}
}
