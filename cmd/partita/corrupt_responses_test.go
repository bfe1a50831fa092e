package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

var corruptionSeeds = flag.Uint64("liar-seeds", 6, "how often TestCommandsSurviveLies runs each command")

// TestCommandsSurviveLies runs each command against a cluster that corrupts its responses. A command may fail, but
// it must not panic or allocate huge amounts of memory, and it must stop when it is interrupted.
func TestCommandsSurviveLies(t *testing.T) {
	server := startKafkaServer(t, "--config", "group.initial.rebalance.delay.ms=0")
	mustRun(t, server, strings.Repeat("record\n", 20), "produce", "orders", "--partition", "0")
	mustRun(t, server, "", "consume", "orders", "--group", "g", "--from-beginning", "--max-messages", "5")
	pollertest.LimitMemory(t)
	var all sync.WaitGroup
	for i, line := range []string{
		"topics list", "topics describe", "topics describe --format json", "topics create more", "topics alter more --partitions 2 --config retention.ms=60000", "topics delete more",
		"groups list --state", "groups describe", "groups describe --members --verbose", "groups describe --format json", "groups delete nobody", "groups delete-offsets h --topic orders",
		"groups reset-offsets g --all-topics --shift-by -1", "groups reset-offsets h --topic orders --by-duration PT1H --execute",
		"consume orders --from-beginning --max-messages 20 --format json", "consume orders --last 2", "consume orders --partition 0 --offset 1 --max-messages 2 --read-committed",
		"consume orders --group reader-# --from-beginning --max-messages 5", "produce orders", "produce orders --partition 1", "health", "import --watch 0",
	} {
		all.Go(func() {
			for n := range *corruptionSeeds {
				seed := n*100 + uint64(i) + 1
				t.Run(fmt.Sprint(line, " seed ", seed), func(t *testing.T) {
					runWithCorruption(t, server, seed, strings.ReplaceAll(line, "#", fmt.Sprint(seed)))
				})
			}
		})
	}
	all.Wait()
}

func runWithCorruption(t *testing.T, server string, seed uint64, line string) {
	corrupter := pollertest.NewCorruptingProxy(t, server)
	corrupter.Corrupt(seed)
	// Interrupt the command soon, because the client retries for a long time after some corrupt responses.
	ctx, interrupt := context.WithTimeout(t.Context(), 500*time.Millisecond)
	defer interrupt()
	ended := make(chan error, 1)
	go func() {
		p := program{in: strings.NewReader("one\ntwo\n"), out: io.Discard, errors: io.Discard}
		ended <- p.run(ctx, append(strings.Fields(line), "--bootstrap-server", corrupter.Addr, "--timeout", "300ms")...)
	}()
	pollertest.Until(t, "the command ends", func() bool { return len(ended) > 0 })
	err := <-ended
	if _, panicked := errors.AsType[*client.Panic](err); panicked || strings.Contains(fmt.Sprint(err), "unknown flag") {
		t.Error(err)
	}
}
