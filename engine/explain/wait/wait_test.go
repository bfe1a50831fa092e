package wait_test

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/console"
)

// Parts of the scripts below. A semicolon separates lines.
const (
	one       = "topic create t partitions=1; "
	written   = one + "send t a key=k; send t b key=k; advance 1s; "
	c1        = "consumer add c1 group=g topics=t "
	early     = c1 + "auto.offset.reset=earliest "
	p1        = "producer add p1 topic=t rate=0 "
	inTxn     = one + p1 + "transactional.id=x; " + early + "isolation.level=read_committed; advance 4s; producer begin p1; producer send p1 a; advance 1s; "
	twoMember = early + "; consumer add c2 group=g topics=t auto.offset.reset=earliest; advance 10s; "
	compacted = "topic create t partitions=1 cleanup.policy=compact "
	twice     = "; send t a key=k; advance 1s; send t b key=k; advance 2s; "
	roll      = "send t c key=other; advance 1s"
	terminal  = "terminal 1 kafka-console-consumer --topic t "
)

// waits has a row for each reason. Each question's answer must contain the text and show the setting.
var waits = []struct{ name, script, questions, text, setting string }{
	{"linger", one + p1 + "linger.ms=9s; " + early + "; advance 4s; producer send p1 a; advance 1s",
		"why topic t; why partition t-0; why record t-0 0; why producer p1; why member c1", "p1 holds 1 record for t in its buffer", "linger.ms=9000"},
	{"no flush", one + p1 + "linger.ms=500; advance 1s; producer send p1 a; producer send p1 b; producer crash p1; advance 5s",
		"why topic t; why record t-0 0; why producer p1; show ledger; what helps", "p1 ended with 2 records for t still in its buffer", ""},
	{"metadata", one + p1 + "; producer send p1 a", "why producer p1", "until it gets the metadata of t", "delivery.timeout.ms"},
	{"acks", "cluster brokers=2; topic create t replicas=101:102; " + p1 + "; advance 2s; broker slow 102 2s; producer send p1 a; advance 500ms",
		"why producer p1; why topic t", "answers only when every replica in the ISR has the batch", "acks=all"},
	{"too large", "topic create t partitions=1 max.message.bytes=70; " + p1 + "; producer send p1 abcdefghijklmnopqrstuvwxyz; advance 2s",
		"why producer p1; why topic t", "MESSAGE_TOO_LARGE", "max.message.bytes=70"},

	{"no group", written, "why record t-0 0; why topic t; why partition t-0", "No group is known to read t", ""},
	{"initial delay", written + early + "; advance 1s", "why record t-0 0; why member c1; why group g; why topic t", "first waits for more members", "group.initial.rebalance.delay.ms=3000"},
	{"latest", written + c1 + "; advance 20s", "why record t-0 0; why member c1; why group g; why topic t", "started it after the older records, at offset 2", "auto.offset.reset=latest"},
	{"latest in a terminal", written + terminal + "; advance 8s", "show terminal 1; what helps; why record t-0 1", "started it after the older records", ""},
	{"interrupted", written + terminal + "; advance 8s; terminal 1 ^C", "show terminal 1", "0 messages\n(console-consumer-", ""},
	{"timed out", written + terminal + "--timeout-ms 6000; advance 20s", "show terminal 1", "started it after the older records", ""},
	{"earliest after latest", written + c1 + "; advance 20s; consumer set c1 auto.offset.reset=earliest; advance 20s",
		"why member c1; why record t-0 0", "A committed offset comes before auto.offset.reset", "auto.offset.reset=earliest"},
	{"from the beginning twice", written + terminal + "--group g --from-beginning; advance 8s; terminal 1 ^C; advance 2s; " + terminal + "--group g --from-beginning; advance 8s",
		"show terminal 1; why group g", "g has committed offset 2 of t-0", ""},
	{"group has left", written + early + "; advance 9s; consumer leave c1; advance 1s; send t c; advance 1s", "why record t-0 2; why topic t", "starts at the committed offset 2", ""},
	{"min bytes", one + early + "fetch.min.bytes=1000000 fetch.max.wait.ms=10s; advance 4s; send t a; advance 6s",
		"why record t-0 0; why member c1; why group g; why partition t-0", "until 1000000 bytes are ready", "fetch.max.wait.ms=10000"},
	{"one of many partitions", "topic create t partitions=200; " + early + "fetch.min.bytes=1000000 fetch.max.wait.ms=10s; advance 4s; send t a partition=199; advance 6s",
		"why member c1", "until 1000000 bytes are ready", "fetch.max.wait.ms=10000"},
	{"high watermark", "cluster brokers=2; topic create t replicas=101:102; " + early + "; advance 9s; broker slow 102 2s; send t a; advance 500ms",
		"why record t-0 0; why member c1", "is not below the high watermark. Consumers", "replica.lag.time.max.ms"},
	{"open transaction", inTxn, "why record t-0 0; why member c1; why topic t", "a transaction is open at offset 0", "transaction.timeout.ms=60000"},
	{"aborted", inTxn + "producer abort p1; advance 9s", "why record t-0 0; why member c1", "A transaction in t-0 was aborted", "isolation.level=read_committed"},
	{"too many members", one + twoMember, "why group g; what helps", "g has 2 members for 1 partition", ""},
	{"one key", "topic create t partitions=2; " + twoMember + "send t a key=k; send t b key=k; advance 1s", "why group g; why topic t", "Records with the same key go to the same partition", ""},
	{"sticky", "topic create t partitions=2; " + twoMember + "producer add p1 topic=t rate=2/s; advance 9s", "why topic t", "the sticky partitioner", "batch.size=16384"},
	{"other member", "topic create t partitions=2; " + twoMember + "send t a partition=0; advance 1s", "why group g", "In a group, only one member gets each record", ""},
	{"busy", written + early + "process=9s max.poll.records=1; advance 5s", "why record t-0 1; why member c1", "still processing the records of its last poll", "max.poll.records=1"},
	{"paused", one + early + "; advance 5s; consumer pause c1 t-0; send t a; advance 1s", "why record t-0 0; why member c1", "c1 has paused t-0", ""},
	{"no poll", one + early + "; advance 5s; consumer stop c1; advance 1s; send t a; advance 1s", "why record t-0 0; why member c1", "c1 does not call poll", "max.poll.interval.ms"},
	{"seek", written + early + "; advance 5s; consumer pause c1 t-0; send t c; advance 1s; consumer seek c1 t-0 3; advance 100ms", "why record t-0 2", "with seek()", ""},
	{"new partition", one + early + "; advance 5s; topic partitions t 2; send t a partition=1; advance 9s",
		"why record t-1 0; why member c1; why topic t", "No member owns t-1 yet", "metadata.max.age.ms=300000"},
	{"new topic of a pattern", one + "consumer add c1 group=g topics=t.*; advance 5s; topic create t2; send t2 a; advance 9s",
		"why record t2-0 0; why member c1", "No member owns t2-0 yet", "metadata.max.age.ms=300000"},
	{"assign", "topic create t partitions=2; consumer add c1 group=g assign=t-0; send t a partition=1; advance 2s", "why record t-1 0; why member c1; why group g", "t-1 is not among them", ""},
	{"empty topic", one + early + "; advance 5s", "why member c1", "No record has been written to t-0 yet", ""},
	{"other topic", one + "topic create payments; " + early + "; advance 5s; send payments a; advance 1s", "why member c1", "The newest record is in the topic payments", ""},
	{"caught up", written + early + "; advance 9s", "why member c1", "c1 is at the end of t-0", ""},
	{"next heartbeat", "topic create t partitions=2; " + early + "group.protocol=consumer; advance 6s; consumer add c2 group=g topics=t group.protocol=consumer; advance 500ms",
		"why member c2", "with the next heartbeats", "consumer.heartbeat.interval.ms"},
	{"share group at the end", written + "share add s1 group=g topics=t; advance 12s", "why member s1; why record t-0 0", "share.auto.offset.reset started it after", "share.auto.offset.reset=latest"},
	{"share group's lock", one + "share add s1 group=g topics=t process=20s; advance 12s; send t a; advance 1s", "why record t-0 0", "s1 has acquired the record", "share.record.lock.duration.ms"},

	{"commit interval", one + early + "auto.commit.interval.ms=60s; advance 5s; send t a; advance 30s",
		"why record t-0 0; why member c1; why group g", "c1 commits only every 60000 ms", "auto.commit.interval.ms=60000"},
	{"dash", one + early + "auto.commit.interval.ms=60s; advance 5s", "why group g", "shows a dash", ""},
	{"no auto commit", written + early + "enable.auto.commit=false; advance 9s", "why record t-0 0; why group g", "only when its application asks", "enable.auto.commit=false"},
	{"console without a group", written + terminal + "--from-beginning; advance 9s", "why record t-0 0; why member consumer-1", "never commits", "enable.auto.commit=false"},
	{"commit after", written + early + "commit=after process=2s; advance 6s", "why record t-0 0", "commits once for each poll", "commit=after"},

	{"read and kept", written + early + "; advance 9s", "why record t-0 0; why topic t; why partition t-0", "younger than retention.ms", "retention.ms=604800000"},
	{"forever", "topic create t retention.ms=-1; send t a; advance 1s", "why record t-0 0", "no record is deleted because of its age", "retention.ms=-1"},
	{"whole segments", "topic create t retention.ms=10s; send t a; advance 20s; send t b; advance 1s", "why record t-0 0; why topic t", "deletes only whole segments", "segment.ms"},
	{"check interval", "topic create t retention.ms=10s; send t a; advance 20s", "why record t-0 0", "The wait ends in 4 min 40 s", "log.retention.check.interval.ms=300000"},
	{"size", "topic create t retention.bytes=10; send t a; advance 10m", "why record t-0 0", "only if the later segments still hold retention.bytes", "segment.bytes"},
	{"newest of its key", compacted + twice, "why record t-0 1", "compaction keeps that record", "cleanup.policy=compact"},
	{"active segment", compacted + twice + "advance 10m", "why record t-0 0; why topic t", "is in the active segment", "segment.ms"},
	{"compaction lag", compacted + "segment.ms=2s min.compaction.lag.ms=1h" + twice + roll, "why record t-0 0", "younger than min.compaction.lag.ms", "min.compaction.lag.ms=3600000"},
	{"dirty ratio", compacted + "segment.ms=2s min.cleanable.dirty.ratio=1" + twice + roll, "why record t-0 0", "below min.cleanable.dirty.ratio", "min.cleanable.dirty.ratio=1"},
	{"cleaner's round", compacted + "segment.ms=2s" + twice + roll, "why record t-0 0", "in its next round", "log.cleaner.backoff.ms=15000"},
	{"tombstone", compacted + "; send t key=k value=null; advance 1s", "why record t-0 0; why topic t", "The record is a tombstone", "delete.retention.ms"},
}

func TestEachWaitIsExplained(t *testing.T) {
	for _, row := range waits {
		t.Run(row.name, func(t *testing.T) {
			r := console.NewRunner(1)
			run := func(line string) string {
				printed, err := r.Run(strings.TrimSpace(line))
				if err != nil {
					t.Fatalf("%s: %v", line, err)
				}
				return texts.Plain(printed)
			}
			for line := range strings.SplitSeq(row.script, ";") {
				run(line)
			}
			for question := range strings.SplitSeq(row.questions, ";") {
				if answer := run(question); !strings.Contains(answer, row.text) || row.setting != "" && !strings.Contains(answer, "setting "+row.setting) {
					t.Errorf("%s: want %q and the setting %q, got:\n%s", question, row.text, row.setting, answer)
				}
			}
		})
	}
}
