package conformance

import (
	"fmt"
	"html"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"partita/engine/course/lesson"
)

// This file checks each lesson's statements about Kafka against a real Apache Kafka.

// defaults lists the default values that the lessons state, each with the Kafka class that defines the setting.
var defaults = []struct{ lesson, of, setting, value string }{
	{"without-a-key", producerConfig, "batch.size", "16384"},
	{"uneven-range", consumerConfig, "partition.assignment.strategy", "class org.apache.kafka.clients.consumer.RangeAssignor,class org.apache.kafka.clients.consumer.CooperativeStickyAssignor"},
	{"silent-crash", consumerConfig, "session.timeout.ms", "45000"},
	{"slow-work", consumerConfig, "max.poll.records", "500"},
	{"slow-work", consumerConfig, "max.poll.interval.ms", "300000"},
	{"new-group", consumerConfig, "auto.offset.reset", "latest"},
	{"offset-reset", brokerConfig, "offsets.retention.minutes", "10080"},
	{"retention", topicConfig, "retention.ms", "604800000"},
	{"compaction", topicConfig, "delete.retention.ms", "86400000"},
	{"open-transaction", producerConfig, "transaction.timeout.ms", "60000"},
	{"broker-dies", brokerConfig, "default.replication.factor", "1"},
	{"acks-one", producerConfig, "acks", "all"},
	{"min-insync", topicConfig, "min.insync.replicas", "1"},
	{"acks-one", brokerConfig, "replica.lag.time.max.ms", "30000"},
	{"wait-or-lose", topicConfig, "unclean.leader.election.enable", "false"},
	{"retry", producerConfig, "enable.idempotence", "true"},
	{"silent-crash", consumerConfig, "heartbeat.interval.ms", "3000"},
	{"read-again", topicConfig, "retention.ms", "604800000"},
	{"read-again", consumerConfig, "auto.offset.reset", "latest"},
	{"rolling-deploy", consumerConfig, "session.timeout.ms", "45000"},
	{"old-records", topicConfig, "segment.ms", "604800000"},
	{"old-records", topicConfig, "segment.bytes", "1073741824"},
	{"away-too-long", consumerConfig, "auto.offset.reset", "latest"},
	{"send-returned", producerConfig, "delivery.timeout.ms", "120000"},
	{"retry-order", producerConfig, "max.in.flight.requests.per.connection", "5"},
	{"access-rules", brokerConfig, "authorizer.class.name", `""`},
	{"slow-member", consumerConfig, "group.protocol", "classic"},
}

// The Kafka classes that define the settings. Running such a class prints its settings as HTML.
const (
	consumerConfig = "org.apache.kafka.clients.consumer.ConsumerConfig"
	producerConfig = "org.apache.kafka.clients.producer.ProducerConfig"
	topicConfig    = "org.apache.kafka.storage.internals.log.LogConfig"
	brokerConfig   = "kafka.server.KafkaConfig"
)

// claims lists statements from the lessons. In each entry, the field "did" runs an experiment on one Apache Kafka
// broker, and the field "saw" is the expected result.
var claims = []struct {
	lesson, claim string
	did           func(c *claimant) string
	saw           string
}{
	{"read-again", "reading takes nothing away, and each group reads all", readTwice, "billing 0 1 2 3 4 5, audit 0 1 2 3 4 5, left 0 to 6"},
	{"which-partition", "Java's producer finds the partition by the hash of the key", func(c *claimant) string {
		return c.keysIn(3, "bob", "mia", "ann", "sam")
	}, "0: bob, 1: mia sam, 2: ann"},
	{"in-order", "each partition keeps the order in which records were sent", func(c *claimant) string {
		return c.keysIn(2, "ann", "dan", "bob", "kim", "mia", "dan", "stop", "ann")
	}, "0: ann bob mia ann, 1: dan kim dan stop"},
	{"without-a-key", "small records without a key stay in one partition, until there are many", keyless, "12 small ones: 1 partition, 160 kB more: several"},
	{"more-partitions", "a new partition moves a key, and old records stay", morePartitions, "1: oat, 3: oat"},
	{"more-partitions", "among six partitions the key has one, too", func(c *claimant) string { return c.keysIn(6, "oat") }, "1: oat"},
	{"hot-key", "all records of a key are in one partition", func(c *claimant) string {
		return c.keysIn(3, "pie", "pie", "pie")
	}, "0: pie pie pie"},
	{"how-many-partitions", "by chance a partition has most of the keys, and another has none", func(c *claimant) string {
		return c.keysIn(4, "item-1", "item-2", "item-3", "item-4", "item-5", "item-6")
	}, "0: item-3, 2: item-4 item-6, 3: item-1 item-2 item-5"},
	{"two-producers", "only by its transactional.id Kafka knows that a producer has taken another one's place", twoProducers,
		"with another id the old one writes, with the same it is shut out"},
	{"other-client", "librdkafka sends a key elsewhere than Java", otherClient, "2: ale"},
	{"key-bytes", "a key that is written in another way is another key", func(c *claimant) string {
		return c.keysIn(3, "nut", "2:nut")
	}, "0: nut, 1: 2:nut"},
	{"two-groups", "a group shares the partitions", func(c *claimant) string { return c.assignmentSizes("range", 2, 2) }, "1 1"},
	{"idle-consumer", "more members than partitions: one has none", func(c *claimant) string { return c.assignmentSizes("uniform", 4, 3) }, "0 1 1 1"},
	{"uneven-range", "range begins with the same member for each topic", func(c *claimant) string { return c.assignmentSizes("range", 2, 1, 1) }, "0 2"},
	{"next-offset", "the committed offset is the next one to be read", func(c *claimant) string {
		c.createFilledTopic(6)
		c.commitOffset("billing", 3)
		return c.readOffsets("billing", 3)
	}, "3 4 5"},
	{"offset-reset", "earliest counts only where nothing is committed", offsetReset, "with an offset 5, without 0 1 2 3 4 5"},
	{"new-group", "old options of the console tools are gone", func(c *claimant) string {
		p := tool(c.T, c.at, "", "kafka-console-producer", "--topic", c.topicName, "--broker-list", c.at.addr)
		return strings.SplitN(p.errs, "\n", 2)[0]
	}, "broker-list is not a recognized option"},
	{"at-least-once", "what was read and not committed is read again", func(c *claimant) string {
		c.createFilledTopic(6)
		return c.readOffsets("billing", 6) + ", " + c.readOffsets("billing", 6)
	}, "0 1 2 3 4 5, 0 1 2 3 4 5"},
	{"at-least-once", "what was committed and not processed is not read again", func(c *claimant) string {
		c.createFilledTopic(10)
		c.commitOffset("billing", 10) // the consumer then crashes before it processes the records
		c.sendValues("ride 11")
		return c.readOffsets("billing", 1)
	}, "10"},
	{"retention", "old records go, whoever has not read them, by the time that they carry", retention, "the log starts at 2"},
	{"compaction", "the oldest record stays while it is the newest of its key", compaction, "ham tea pie"},
	{"open-transaction", "an open transaction holds back what comes after it", openTransaction, "read to 1 of 3, then to 4 of 4"},
	{"broker-dies", "a topic has one replica unless one asks for more", func(c *claimant) string { return c.replicas() }, "1"},
	{"retry", "a batch that is sent again is written again, unless the producer is idempotent", retry, "plain 2, idempotent 1"},
	{"threads", "threads can change the order of one key's records, and a consumer refuses a second thread", threads,
		"billed [tea order 2, tea order 1], a second thread at the consumer: ConcurrentModificationException"},
	{"listeners", "who reaches a broker is told its advertised address, and reads nothing without a way there", listeners,
		"0 records, unable to dial: no way to " + farAway + "; then 1"},
	{"mail-once", "a transaction takes back what is in Kafka, and no mail", mailOnce, "mails 2, in Kafka 1"},
	// In the "cooperative" group, the second of the three members has the default assignors. It gives up all its
	// partitions when the third member joins.
	{"one-more-joins", "by default everything is given up, otherwise what has to move", joins, "default [4], cooperative [2] [0, 2], newer [2]"},
	{"share-group", "two members of a share group work on one partition, and not on the same record", inShareGroup, "s1 has [{0 1}], s2 has [{1 1}] and then [{0 2}]"},
}

// elsewhere lists the lessons that this file cannot check, because they need crashes, network cuts or application
// logic. Each entry gives the reason or the test that covers the lesson. A "vector" is data recorded from Apache
// Kafka, in engine/kafka/vectortest/testdata/vectors.
var elsewhere = map[string]string{
	"silent-crash": "45 seconds of silence: vector group_coordinator_scenarios",
	"slow-work":    "five minutes without a poll, by a client's own clock",
	"acks-one":     "a network that is cut, and a leader that dies after it acknowledged: vector replication_scenarios",
	"min-insync":   "fewer brokers than the topic wants refuse a record: TestSameCluster, one is missing",
	"terminals":    "the same tools at Apache Kafka: TestTerminals",
	"broker-dies":  "a broker that stops and leads again: TestSameCluster",
	"wait-or-lose": "two brokers that die one after the other: vector replication_scenarios, and TestSameCluster for unclean elections",
	"access-rules": "this broker lets everybody in; its answers about rules are compared in TestSameWork, act acls",
	"poison-pill":  "a program's own doing; what it does not commit is read again: at-least-once",
	"retry-topic":  "a program's own doing; each partition keeps its own order: in-order",
	"last-leader":  "brokers that stop one after the other: vectors of eligible leader replicas, and TestSameCluster",
	"dead-letter":  "a program's own doing; Kafka's own letters come with 4.4, and this is an older one",
	"given-up":     "letters that Apache Kafka 4.4 wrote: vector dead_letters",
	"slow-member":  "a member that is busy for 20 seconds: vector group_coordinator_scenarios",
}

// TestLessons checks the lessons' claims against Apache Kafka. Every lesson of the course must appear in one of
// three tables: "defaults", "claims" or "elsewhere".
func TestLessons(t *testing.T) {
	t.Parallel()
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	asked := map[string]bool{}
	for name := range elsewhere {
		asked[name] = true
	}
	for _, d := range defaults {
		asked[d.lesson] = true
	}
	for _, c := range claims {
		asked[c.lesson] = true
	}
	for _, l := range course.Lessons() {
		if !asked[l.Name] {
			t.Errorf("lesson %s is not checked against Apache Kafka; add it to defaults, claims or elsewhere in web/test/conformance/lessons_test.go", l.Name)
		}
		delete(asked, l.Name)
	}
	for name := range asked {
		t.Errorf("the course has no lesson %s; rename or remove its entry in web/test/conformance/lessons_test.go", name)
	}
	t.Run("defaults", checkDefaults)
	a, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	at := &target{name: nameApache, addr: a.addr}
	waitForCoordinators(t, at)
	for i, c := range claims {
		t.Run(c.lesson, func(t *testing.T) {
			t.Parallel()
			k := newClaimant(t, at, fmt.Sprint("lesson-", i))
			if saw := c.did(k); saw != c.saw {
				t.Errorf("claim: %s\nwant %q\nbut Apache Kafka gave %q\ncorrect the lesson and its entry in claims", c.claim, c.saw, saw)
			}
		})
	}
}

var (
	settingAt = regexp.MustCompile(`(?s)<a id="([^"]+)"></a>.*?<th>Default:</th><td>(.*?)</td>`)
	inWords   = regexp.MustCompile(` \([^)]*\)$`) // matches the suffix in "45000 (45 seconds)"
)

// checkDefaults checks that the default values in the lessons match the documentation that Kafka's config classes
// print.
func checkDefaults(t *testing.T) {
	t.Parallel()
	said := map[string]map[string]string{}
	var mu sync.Mutex
	var wait sync.WaitGroup
	for _, class := range []string{consumerConfig, producerConfig, topicConfig, brokerConfig} {
		wait.Go(func() {
			cmd, err := java(timeoutContext(t), class)
			if err != nil {
				t.Error(err)
				return
			}
			text, err := cmd.Output()
			if _, exited := err.(*exec.ExitError); err != nil && !exited {
				t.Error(err)
			}
			values := map[string]string{}
			for _, found := range settingAt.FindAllStringSubmatch(string(text), -1) {
				values[found[1]] = inWords.ReplaceAllString(html.UnescapeString(found[2]), "")
			}
			mu.Lock()
			defer mu.Unlock()
			said[class] = values
		})
	}
	wait.Wait()
	for _, d := range defaults {
		if value, ok := said[d.of][d.setting]; !ok || value != d.value {
			t.Errorf("lesson %s states that %s is %q by default, but %s has %q; correct the lesson and its entry in defaults", d.lesson, d.setting, d.value, d.of, value)
		}
	}
}

// sortedWords sorts list and joins it with spaces.
func sortedWords(list []string) string {
	slices.Sort(list)
	return strings.Join(list, " ")
}
