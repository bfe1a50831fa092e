package script

import (
	"strings"
	"testing"
)

// TestEquivalentWorksInKafka checks lines whose equivalent must differ from their own settings, because Kafka would
// refuse or ignore these settings.
func TestEquivalentWorksInKafka(t *testing.T) {
	for _, c := range []struct{ line, has, lacks string }{
		{"consumer set c1 partition.assignment.strategy=cooperative-sticky process=1s", "consumer.CooperativeStickyAssignor", "process="},
		{"consumer set c1 commit=after", "enable.auto.commit=false", "commit=after"},
		{"consumer set c1 fail.key=k on.error=skip", "no Kafka setting", "fail.key"},
		{"consumer add c1 group=g topics=t fail.key=k threads=2", "--group g", "="},
		{"consumer add c1 group=g pattern=t.*", "--include 't.*'", "pattern"},
		{"share add s1 group=g topics=t fail.every=2", "kafka-console-share-consumer", "="},
		{"producer add p1 topic=t partitioner.class=roundrobin", "--throughput 1 ", "=roundrobin"},
		{"producer set p1 acks=1 rate=5/s", "acks=1", "rate"},
		{"topic config t cleanup.policy=compact,delete", "=[compact,delete]", "=compact"},
		{"quota p1 user=ann producer_byte_rate=1 consumer_byte_rate=2", "users --entity-name ann --entity-type clients --entity-name p1 --add-config producer_byte_rate=1,", "user="},
		{"acl remove ann Read topic:t", "--operation Read --topic t", "#"},
		{"send t v partition=1", "partition", "kafka-console-producer"},
		{"send t value=null", "null.marker=null", "parse.key"},
	} {
		if got := Equivalent(c.line); !strings.Contains(got, c.has) || strings.Contains(got, c.lacks) {
			t.Errorf("the equivalent of %s is %q, want one with %q and without %q", c.line, got, c.has, c.lacks)
		}
	}
}
