package tools

import (
	"cmp"
	"math"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/kafka/config"
	"partita/engine/kafka/reset"
	"partita/engine/script"
)

// load describes the records of kafka-producer-perf-test.
type load struct {
	production       // the topic and the producer's settings
	Records    int64 // at least 1
	Size       int64 // bytes of each value
	Rate       int64 // records per second; -1 means no limit
}

// measured is the result of a performance test.
type measured struct {
	Records, Bytes int64   // the records that were acknowledged or read, and the size of their keys and values
	Ms, JoinMs     int64   // the duration of the test, and the part of it before a consumer had partitions
	LatenciesMs    []int32 // for each acknowledged record, the time since the call of send
}

// mayMeasure reports whether a performance test can start. It fails the command of a participant.
func (r *runner) mayMeasure() bool {
	if r.script.Participant {
		r.fail(script.ForPresenters)
	}
	return r.err == nil
}

// maxLoadRecords limits the records of a producer's test, because the latency of each record is kept.
const maxLoadRecords = 50_000_000

// toolProducerPerformance implements kafka-producer-perf-test (Kafka's class ProducerPerformance). It prints only
// the summary.
func toolProducerPerformance(r *runner, o *options) {
	for _, name := range [...]string{"topic", "num-records", "throughput", "record-size"} {
		o.require(r, name)
	}
	rate, _ := o.get("throughput")
	if n, err := config.ParseDouble(rate, 3); err == nil && n%1000 == 0 { // Kafka's tool reads a double, such as 100.0
		rate = itoa(n / 1000)
	}
	l := &load{production: production{Topic: o.require(r, "topic"), Partition: -1}, Records: o.number(r, "num-records", 1, maxLoadRecords, 1),
		Size: o.number(r, "record-size", 1, 1<<24, 1), Rate: cmp.Or(r.parseNumber("--throughput", rate, -1, math.MaxInt32), -1)}
	if o.has("producer-props") {
		r.say("Option --producer-props has been deprecated and will be removed in a future version. Use --command-property instead.")
	}
	o.properties("command-property", "producer-props", func(name, value string) { l.set(r, name, value) })
	if !r.mayMeasure() {
		return
	}
	m, err := r.measureProducer(l)
	if r.check(err); len(m.LatenciesMs) == 0 {
		return
	}
	list, sum := m.LatenciesMs, int64(0)
	lists.SortBy(len(list), func(i, j int) bool { return list[i] < list[j] }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	for _, ms := range list {
		sum += int64(ms)
	}
	n := int64(len(list))
	at := func(thousandths int64) string { return itoa(int64(list[n*thousandths/1000])) }
	r.say(itoa(n) + " records sent, " + ratio(n*1000, m.Ms, 6) + " records/sec (" + ratio(n*l.Size*1000, m.Ms<<20, 2) + " MB/sec), " + ratio(sum, n, 2) + " ms avg latency, " +
		ratio(int64(list[n-1]), 1, 2) + " ms max latency, " + at(500) + " ms 50th, " + at(950) + " ms 95th, " + at(990) + " ms 99th, " + at(999) + " ms 99.9th.")
	r.noteSimulatedSpeed()
}

// toolConsumerPerformance implements kafka-consumer-perf-test (Kafka's class ConsumerPerformance). It prints times
// in UTC.
func toolConsumerPerformance(r *runner, o *options) {
	count := "num-records"
	if o.has("messages") {
		count = "messages"
		r.say("Warning: --messages is deprecated. Use --num-records instead.")
	}
	o.require(r, count)
	group, _ := o.get("group")
	start := r.world.Wall()
	s := &consumption{Topics: r.selectTopics(o), Partition: -1, Group: cmp.Or(group, "perf-consumer-"+itoa(start%100_000)), FromBeginning: !o.has("from-latest"),
		MaxOutput: int(o.number(r, count, 1, math.MaxInt32, 1)), IdleMs: o.number(r, "timeout", 1, 600_000, 10_000)}
	if o.checkExclusive(r, []string{"messages", "num-records"}) {
		r.admin().requirePartitions(s.Topics[0], -1)
	}
	if !r.mayMeasure() {
		return
	}
	m, err := r.measureConsumer(s)
	if r.check(err); r.err != nil {
		return
	}
	if !o.has("hide-header") {
		r.say("start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec")
	}
	if m.Records < int64(s.MaxOutput) {
		r.say("WARNING: Exiting before consuming the expected number of records: timeout (" + itoa(s.IdleMs) + " ms) exceeded. You can use the --timeout option to increase the timeout.")
	}
	moment := func(ms int64) string { return texts.Replace(reset.DatetimeText(ms), "T", " ", ".", ":") }
	fetchMs := m.Ms - m.JoinMs
	r.say(strings.Join([]string{moment(start), moment(start + m.Ms), ratio(m.Bytes, 1<<20, 4), ratio(m.Bytes*1000, m.Ms<<20, 4), itoa(m.Records), ratio(m.Records*1000, m.Ms, 4),
		itoa(m.JoinMs), itoa(fetchMs), ratio(m.Bytes*1000, fetchMs<<20, 4), ratio(m.Records*1000, fetchMs, 4)}, ", "))
	r.noteSimulatedSpeed()
}

func (r *runner) noteSimulatedSpeed() {
	r.warn(texts.Say("Note: the times are simulated. They follow from latencies, settings and quotas, because processors and disks cost nothing here."))
}

// ratio formats a / b with the given number of decimals, as Java's %f does.
func ratio(a, b int64, decimals int) string {
	if b == 0 && a == 0 {
		return "NaN"
	} else if b == 0 {
		return "Infinity"
	}
	return shell.FixedPoint(float64(a)/float64(b), decimals)
}
