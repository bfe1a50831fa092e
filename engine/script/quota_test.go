package script_test

import (
	"fmt"
	"strings"
	"testing"
)

// TestOverQuotaGetsEveryRecord checks that each kind of consumer can read a backlog under a fetch quota. The
// consumer must be throttled, and must process each record once and in order.
func TestOverQuotaGetsEveryRecord(t *testing.T) {
	readers := map[string]string{
		"classic":  "consumer add c1 group=g topics=orders auto.offset.reset=earliest group.protocol=classic",
		"consumer": "consumer add c1 group=g topics=orders auto.offset.reset=earliest group.protocol=consumer",
		"waiting":  "consumer add c1 group=g topics=orders auto.offset.reset=earliest fetch.min.bytes=100000 isolation.level=read_committed",
		"share":    "group config g share.auto.offset.reset=earliest\nshare add c1 group=g topics=orders",
	}
	for name, reader := range readers {
		// The last setting makes batches that are larger than the quota allows in one window.
		for _, batches := range []string{"linger.ms=0", "linger.ms=2s", "linger.ms=20s batch.size=60000"} {
			for _, quota := range []string{"consumer_byte_rate=1000", "consumer_byte_rate=1000 request_percentage=1"} {
				t.Run(name+" "+batches+" "+quota, func(t *testing.T) {
					r := newRunner()
					run(t, r, `topic create orders partitions=1
producer add p1 topic=orders rate=20/s value="`+strings.Repeat("x", 150)+` {n}" `+batches+`
advance 40s
producer pause p1
advance 21s
expect topic orders records=800
quota c1 `+quota+"\n"+reader+` process=0
advance 30s
expect processed g orders-0 0 times=1
expect processed g orders-0 799 times=0
advance 10m`)
					for offset := range 800 {
						run(t, r, fmt.Sprint("expect processed g orders-0 ", offset, " times=1"))
					}
					run(t, r, "expect ledger lost=0 duplicated=0 disordered=0")
				})
			}
		}
	}
}

// TestQuotaStarvesNoPartition checks that a throttled consumer reads from every partition, even if records arrive
// faster than its quota allows.
func TestQuotaStarvesNoPartition(t *testing.T) {
	for partitions := 2; partitions <= 6; partitions++ {
		for _, reader := range []string{"consumer add c1 auto.offset.reset=earliest", "share add c1"} {
			t.Log(reader, ", partitions: ", partitions)
			r := newRunner()
			run(t, r, fmt.Sprint("topic create orders partitions=", partitions, `
group config g share.auto.offset.reset=earliest
producer add p1 topic=orders rate=40/s keys=truck-* value="`, strings.Repeat("x", 400), `"
advance 30s
quota c1 consumer_byte_rate=1000
`, reader, ` group=g topics=orders process=0
advance 150s`))
			for p := range partitions {
				run(t, r, fmt.Sprint("expect processed g orders-", p, " 0 times=1"))
			}
		}
	}
}
