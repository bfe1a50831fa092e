package editor

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// TestStills checks that first drafts draw what their authors expect. Each caption lists texts of its picture.
func TestStills(t *testing.T) {
	const replicated = "cluster brokers=3 controllers=3\ntopic create orders partitions=1 replication=3 min.insync.replicas=2\n"
	for _, draft := range []string{
		replicated + `producer add shop topic=orders rate=0 acks=1
			link cut 101
			producer send shop pie key=bob
			# caption: pie | 1 acknowledged | cut off
			broker crash 101
			settle owners
			# caption: pie | will delete offset 0 | lost: offset 0`,
		replicated + `send orders tea key=ann
			settle traffic
			broker crash 101
			settle owners
			# caption: tea | follower, down`,
		replicated + `producer add shop topic=orders rate=1/s acks=all
			broker stop 103
			broker stop 102
			advance 6s
			# caption: NOT_ENOUGH_REPLICAS | too few`,
		replicated + `broker stop 103
			broker stop 102
			settle owners
			send orders jam key=eve
			# caption: NOT_ENOUGH_REPLICAS`,
		`cluster log.cleaner.backoff.ms=1s
			topic create prices partitions=1 cleanup.policy=compact segment.ms=2s min.cleanable.dirty.ratio=0.01
			send prices 3 key=tea
			send prices 4 key=tea
			advance 4s
			send prices 1 key=jam
			# caption: jam | segment 0
			advance 3s
			# caption: removed by compaction`,
		`topic create accounts partitions=2
			send accounts open key=ann
			send accounts delivered key=ann
			# caption: open | delivered | hash(ann) % 2 = 0
			topic partitions accounts 3
			send accounts close key=ann
			# caption: close | hash(ann) % 3 = 2`,
	} {
		seen := 0
		err := eachStill(draft, func(_ int, f *frame.Frame) {
			if f.Story.Caption != "" {
				seen++
			}
			drawn := ""
			for _, s := range f.Stage.Shapes {
				drawn += texts.Plain(s.Text) + " " + s.Key + "\n"
			}
			for want := range strings.SplitSeq(texts.Plain(f.Story.Caption), " | ") {
				if !strings.Contains(drawn, want) {
					t.Errorf("the picture lacks %q. It has %q, in:\n%s", want, strings.Fields(drawn), draft)
				}
			}
		})
		if want := strings.Count(draft, "# caption:"); err != nil || seen != want {
			t.Errorf("got %d stills with a caption and the error %v, want %d, in:\n%s", seen, err, want, draft)
		}
	}
}

// TestCaptionsNameTheChange checks Partita's own captions for what the brokers do.
func TestCaptionsNameTheChange(t *testing.T) {
	checkCaptions(t, `cluster brokers=3 controllers=3 log.cleaner.backoff.ms=1s
		topic create orders partitions=1 replication=3 min.insync.replicas=2 cleanup.policy=compact segment.ms=1s min.cleanable.dirty.ratio=0.01
		# start
		send orders tea key=ann
		send orders pie key=ann
		# caption:
		advance 2s
		send orders egg key=bob
		advance 3s
		# caption:
		broker crash 103
		settle owners
		send orders bun key=mia
		# caption:
		broker stop 102
		settle owners
		send orders jam key=eve
		# caption:
		broker start 102
		settle owners
		advance 2s
		# caption:`, "sent 2 records", "Compaction has removed 1 record", "103", "refuses the record: NOT_ENOUGH_REPLICAS", "102 is in sync again")
}
