package tools

import (
	"cmp"
	"strings"

	"partita/engine/batch"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// toolProducer implements kafka-console-producer. Each line of input becomes a record.
func toolProducer(r *runner, o *options) {
	r.warnDeprecated(o, "Warning: --", [2]string{"producer-property", "command-property"}, [2]string{"producer.config", "command-config"}, [2]string{"property", "reader-property"})
	topic := o.require(r, "topic")
	p := inputFormat{separator: "\t"}
	for _, text := range append(o.all("property"), o.all("reader-property")...) {
		switch name, value, _ := strings.Cut(text, "="); name {
		case "parse.key":
			p.keys = value == "true"
		case "key.separator":
			p.separator = value
		case "null.marker":
			p.null, p.nulls = value, true
		case "ignore.error":
		default:
			r.fail(sim.Say("--property {0}: here there are {1}", clip(name), "parse.key, key.separator, null.marker"))
		}
	}
	acks := o.all("request-required-acks")
	for _, property := range append(o.all("producer-property"), o.all("command-property")...) {
		if value, ok := strings.CutPrefix(property, "acks="); ok {
			acks = append(acks, value)
		}
	}
	for _, value := range acks {
		if !strings.Contains(" all -1 0 1 ", " "+value+" ") {
			r.fail("Invalid value " + clip(value) + " for configuration acks: String must be one of: all, -1, 0, 1")
		}
	}
	r.sendLines(o, topic, -1, &p)
}

// warnDeprecated prints a warning for each given flag that Kafka 4.2 renamed (KIP-1147). A pair holds the old and
// the new name.
func (r *runner) warnDeprecated(o *options, before string, flags ...[2]string) {
	for _, f := range flags {
		if o.has(f[0]) {
			r.say(before + f[0] + " is deprecated and will be removed in a future version. Use --" + f[1] + " instead.")
		}
	}
}

// inputFormat describes how the console producer parses a line into a key and a value.
type inputFormat struct {
	keys      bool
	separator string
	nulls     bool
	null      string
}

func (r *runner) sendLines(o *options, topic string, partition int64, p *inputFormat) {
	if len(o.input) == 0 {
		r.fail(sim.Say("there is no keyboard behind this tool: give it lines as in: echo 'k:v' | {0} …, or … <<< 'k:v'", o.tool.Name))
	}
	for _, line := range o.input {
		key, value := (*string)(nil), line
		if p.keys {
			before, rest, ok := strings.Cut(line, p.separator)
			if !ok {
				r.fail("No key separator found on line " + clip(line))
			}
			key, value = p.nullable(before), rest
		}
		if r.err == nil {
			r.changed = true
			r.err = r.Model.Send(topic, partition, key, p.nullable(value))
		}
	}
}

// nullable returns nil if text equals null.marker, and a pointer to text otherwise.
func (p *inputFormat) nullable(text string) *string {
	if p.nulls && text == p.null {
		return nil
	}
	return &text
}

// recordsMost is the maximum number of records that one command prints.
const recordsMost = 500

// toolConsumer implements kafka-console-consumer. It prints the records that are available now and then exits. It
// cannot wait for more, because simulated time does not advance during a command.
func toolConsumer(r *runner, o *options) {
	r.warnDeprecated(o, "Option --", [2]string{"consumer-property", "command-property"}, [2]string{"consumer.config", "command-config"}, [2]string{"property", "formatter-property"})
	group, ok := o.get("group")
	if ok && !o.has("max-messages") && !o.has("timeout-ms") {
		r.fail(sim.Say("in a group it reads on until it is stopped: add --timeout-ms 5000, or let a member join that keeps running: {0}", "consumer add c9 group="+group+" topics="+cmp.Or(o.require(r, "topic"), "orders")))
	}
	s := r.parseOutputFormat(o)
	partition, offset := int64(-1), ""
	if text, ok := o.get("partition"); ok {
		partition = r.parseNumber("--partition", text, 0, protocol.MaxPartitions-1)
	}
	if text, ok := o.get("offset"); ok {
		if offset = text; partition < 0 {
			r.fail("The partition is required when offset is specified.")
		}
	} else if o.has("from-beginning") {
		offset = "earliest"
	}
	isolation, _ := o.get("isolation-level")
	if topic := o.require(r, "topic"); ok && partition < 0 {
		r.readInGroup(group, topic, offset, isolation == "read_committed", s)
	} else {
		r.printRecords(topic, partition, offset, isolation == "read_committed", s)
	}
	if r.err == nil {
		r.say("Processed a total of " + itoa(int64(s.count)) + " messages")
	}
}

// parseOutputFormat parses --max-messages and the print properties of Kafka's DefaultMessageFormatter.
func (r *runner) parseOutputFormat(o *options) *outputFormat {
	s := &outputFormat{most: recordsMost}
	for _, text := range append(o.all("property"), o.all("formatter-property")...) {
		name, value, _ := strings.Cut(text, "=")
		on := value == "true"
		switch name {
		case "print.key":
			s.key = on
		case "print.delivery":
			s.deliveries = on
		case "print.epoch":
			s.epoch = on
		case "print.headers":
			s.headers = on
		case "print.offset":
			s.offset = on
		case "print.partition":
			s.partition = on
		case "print.timestamp":
			s.time = on
		case "print.value":
			s.noValue = !on
		case "key.separator":
			s.separator = value
		default:
			r.fail(sim.Say("--property {0}: here there are {1}", clip(name), "print.key, print.offset, print.partition, print.timestamp, print.value, print.headers, print.delivery, print.epoch, key.separator"))
		}
	}
	s.separator = cmp.Or(s.separator, "\t")
	if most, ok := o.get("max-messages"); ok {
		s.most = int(r.parseNumber("--max-messages", most, 1, recordsMost))
	}
	return s
}

// outputFormat describes how records are printed, and counts them.
type outputFormat struct {
	key, offset, partition, time, noValue bool
	deliveries, epoch, headers            bool
	delivery                              int16 // the record's delivery count in a share group
	separator                             string
	format                                string // kcat's format string; overrides the fields above
	most, count                           int
}

// printRecords prints the records of the partition only, or of all partitions if only is -1. from is the start:
// earliest, latest, an offset, or -n for the last n records.
func (r *runner) printRecords(topic string, only int64, from string, committed bool, s *outputFormat) {
	c := r.admin()
	if r.err != nil {
		return
	}
	t := c.topic(topic)
	if t.Code != protocol.None {
		r.failNoTopic(topic)
		return
	}
	for p := range t.Partitions {
		at := protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)}
		if only >= 0 && int64(p) != only || t.Partitions[p].Leader < 0 {
			continue
		}
		offset := c.startOffset(at, from)
		if r.err != nil || offset < 0 || s.count >= s.most || r.cut {
			return
		}
		c.readPartition(at, offset, committed, func(o protocol.Offset, h *batch.Header, rec *batch.Record) bool {
			s.count++
			// Truncate the record, because it could exceed the limit for the whole output.
			if r.Most > 0 {
				rec.Key, rec.Value = rec.Key[:min(len(rec.Key), r.Most)], rec.Value[:min(len(rec.Value), r.Most)]
			}
			r.say(s.line(topic, at.Partition, o, h, rec))
			return s.count < s.most && !r.cut
		})
	}
}

// startOffset converts from to an offset. from is earliest, latest, an offset, or -n for the last n records.
func (c *admin) startOffset(at protocol.TopicPartition, from string) protocol.Offset {
	switch from {
	case "earliest", "beginning":
		return c.offset(at, protocol.TimestampEarliest)
	case "", "latest", "end":
		return c.offset(at, protocol.TimestampLatest)
	}
	offset := protocol.Offset(c.r.parseNumber("an offset", from, -1<<53, 1<<53))
	if offset < 0 {
		offset = max(c.offset(at, protocol.TimestampEarliest), c.offset(at, protocol.TimestampLatest)+offset)
	}
	return offset
}

func (s *outputFormat) line(topic string, p protocol.Partition, o protocol.Offset, h *batch.Header, rec *batch.Record) string {
	if s.format != "" {
		return s.expandFormat(topic, p, o, h, rec)
	}
	line := ""
	add := func(on bool, text string) {
		if on {
			line += s.separator + text
		}
	}
	add(s.time, h.TimestampType()+":"+itoa(h.Timestamp(rec)))
	add(s.partition, "Partition:"+itoa(int64(p)))
	add(s.offset, "Offset:"+itoa(int64(o)))
	if s.deliveries && s.delivery > 0 {
		add(true, "Delivery:"+itoa(int64(s.delivery)))
	} else {
		add(s.deliveries, "Delivery:NOT_PRESENT")
	}
	add(s.epoch, "Epoch:NOT_PRESENT") // a deserializer does not use the leader epoch
	add(s.headers, headersText(rec))
	add(s.key, nullable(rec.Key))
	add(!s.noValue, nullable(rec.Value))
	return strings.TrimPrefix(line, s.separator)
}

func headersText(rec *batch.Record) (text string) {
	var h batch.RecordHeader
	for it := rec.Headers(); it.Next(&h); {
		text += "," + string([]rune(string(h.Key))) + ":" + nullable(h.Value)
	}
	return cmp.Or(strings.TrimPrefix(text, ","), "NO_HEADERS")
}

// expandFormat formats a record with kcat's format string, which supports %t %p %o %k %s %T, \n and \t. A null key
// or value is printed as "".
func (s *outputFormat) expandFormat(topic string, p protocol.Partition, o protocol.Offset, h *batch.Header, rec *batch.Record) string {
	return sim.Swap(s.format, "%t", topic, "%p", itoa(int64(p)), "%o", itoa(int64(o)), "%k", string([]rune(string(rec.Key))),
		"%s", string([]rune(string(rec.Value))), "%T", itoa(h.Timestamp(rec)), "%%", "%", `\n`, "", `\t`, "\t")
}

func nullable(b []byte) string {
	if b == nil {
		return "null"
	}
	return string([]rune(string(b)))
}

// toolKcat implements kcat: -P produces, -C consumes, and -L lists metadata.
func toolKcat(r *runner, o *options) {
	mode, topic, from, count, key := byte(0), "", "end", "", ""
	partition := int64(-1)
	s := &outputFormat{most: recordsMost, format: "%s"}
	for i := 0; i < len(o.verbs); i++ {
		w := o.verbs[i]
		if len(w) < 2 || w[0] != '-' {
			r.fail(sim.Say("kcat does not know what to do with {0}", clip(w)))
			return
		}
		value := w[2:]
		if strings.IndexByte("PCLeqDuJ", w[1]) < 0 && value == "" {
			if i++; i == len(o.verbs) {
				r.fail(sim.Say("kcat: {0} needs a value", w))
				return
			}
			value = o.verbs[i]
		}
		switch w[1] {
		case 'P', 'C', 'L':
			mode = w[1]
		case 't':
			topic = value
		case 'p':
			partition = r.parseNumber("-p", value, 0, protocol.MaxPartitions-1)
		case 'o':
			from = value
		case 'c':
			count = value
		case 'K':
			key = value
		case 'f':
			s.format = value
		case 'b', 'X', 'e', 'q', 'u':
		default:
			r.fail(sim.Say("kcat {0} is not known here: there are {1}", w[:2], "-P, -C, -L, -t, -p, -o, -c, -K, -f"))
			return
		}
	}
	if count != "" {
		s.most = int(r.parseNumber("-c", count, 1, recordsMost))
	}
	switch {
	case mode == 'L':
		r.kcatList()
	case topic == "":
		r.fail(sim.Say("kcat needs a topic: -t orders"))
	case mode == 'P' || mode == 0 && len(o.input) > 0:
		r.sendLines(o, topic, partition, &inputFormat{keys: key != "", separator: key})
	default:
		if key != "" && s.format == "%s" {
			s.format = "%k" + key + "%s"
		}
		r.printRecords(topic, partition, from, false, s)
	}
}

func (r *runner) kcatList() {
	c := r.admin()
	if r.err != nil {
		return
	}
	brokers, topics := c.brokers(), c.topics()
	controller := c.request(c.first, &protocol.DescribeCluster{}).Body.(*protocol.DescribeClusterReply).Controller
	r.say("Metadata for all topics (from broker " + itoa(int64(c.first)) + ": " + r.Cluster.Address(c.first) + "/" + itoa(int64(c.first)) + "):")
	r.say(" " + itoa(int64(len(brokers))) + " brokers:")
	for _, b := range brokers {
		line := "  broker " + itoa(int64(b.ID)) + " at " + r.Cluster.Address(b.ID)
		if b.ID == controller {
			line += " (controller)"
		}
		r.say(line)
	}
	r.say(" " + itoa(int64(len(topics))) + " topics:")
	for i := range topics {
		t := &topics[i]
		r.say("  topic \"" + t.Name + "\" with " + itoa(int64(len(t.Partitions))) + " partitions:")
		for p := range t.Partitions {
			m := &t.Partitions[p]
			line := "    partition " + itoa(int64(p)) + ", leader " + itoa(int64(m.Leader)) + ", replicas: " + ids(m.Replicas) + ", isrs: " + ids(m.ISR)
			if m.Code != protocol.None {
				line += ", Broker: Leader not available"
			}
			r.say(line)
		}
	}
}
