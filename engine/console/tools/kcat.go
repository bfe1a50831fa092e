package tools

import (
	"cmp"
	"math"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/console/shell"
	"partita/engine/kafka/protocol"
)

// parseKcat parses the positional arguments as kcat's flags, and stores them as options. The option names keep
// their dash, as in "-t".
func (o *options) parseKcat(r *runner) {
	for i := 0; i < len(o.verbs) && r.err == nil; i++ {
		w := o.verbs[i]
		if len(w) < 2 || w[0] != '-' {
			r.fail(texts.Say("kcat does not expect {0}.", texts.Excerpt(w)))
			return
		}
		name, value := w[:2], w[2:]
		switch {
		case strings.IndexByte("PCLequ", w[1]) >= 0 && value != "": // several switches in one word, as in -qe
			o.verbs[i], value, i = "-"+value, "", i-1
		case strings.IndexByte("PCLequ", w[1]) >= 0:
		case strings.IndexByte("tpocKfbX", w[1]) < 0:
			r.check(shell.NoOption("kcat", name, "-P, -C, -L, -t, -p, -o, -c, -e, -q, -K, -f, -X"))
		case value == "" && i+1 == len(o.verbs):
			r.fail(texts.Say("{0} needs a value.", "kcat "+w))
		case value == "":
			i++
			value = o.verbs[i]
		}
		o.names, o.value = append(o.names, name), append(o.value, value)
	}
}

// toolKcat implements kcat: -P produces, -C consumes, and -L lists metadata.
func toolKcat(r *runner, o *options) {
	o.parseKcat(r)
	topic, _ := o.get("-t")
	separator, _ := o.get("-K")
	partition, committed := int32(-1), true // librdkafka's default is read_committed
	if text, ok := o.get("-p"); ok {
		partition = int32(r.parseNumber("-p", text, 0, math.MaxInt32))
	}
	p, produces := &production{Topic: topic, Partition: partition, KeySeparator: separator}, o.has("-P") || !o.has("-C") && o.input != nil
	o.properties("-X", "", func(name, value string) {
		switch {
		case produces:
			p.set(r, name, value)
		case name == "isolation.level":
			committed = r.parseIsolation(value)
		default:
			r.check(shell.NoOption("kcat -X", name, "isolation.level"))
		}
	})
	switch {
	case r.err != nil:
	case o.has("-L"):
		r.kcatList(topic)
	case topic == "":
		r.fail(texts.Say("kcat needs a topic. Example: -t orders"))
	case produces && o.count([]string{"-o", "-c", "-f"}) > 0:
		r.check(shell.NoOption("kcat -P", "-o/-c/-f", "-t, -p, -K, -X"))
	case produces:
		r.produce(o, p)
	default:
		r.kcatConsume(o, &consumption{Topics: []string{topic}, Partition: partition, Committed: committed}, separator)
	}
}

// kcatConsume completes s with the options of kcat -C, and prints the records.
func (r *runner) kcatConsume(o *options, s *consumption, separator string) {
	template, ok := o.get("-f")
	if !ok {
		if template = `%s\n`; separator != "" {
			template = "%k" + strings.ReplaceAll(separator, "%", "%%") + template
		}
	}
	format, err := parseTemplate(template)
	s.Format = format
	r.check(err)
	if text, ok := o.get("-c"); ok {
		s.MaxOutput = int(r.parseNumber("-c", text, 1, r.maxMessageCount()))
	}
	switch from, _ := o.get("-o"); from {
	case "", "beginning":
		s.FromBeginning = true
	case "end":
	default:
		if s.Last = max(0, -r.parseNumber("an offset", from, -1<<53, 1<<53)); s.Last == 0 {
			s.Offset = from
		}
	}
	r.consume(s)
}

// kcatList prints the brokers and one topic, or all topics if name is empty.
func (r *runner) kcatList(name string) {
	c := r.admin()
	if r.err != nil {
		return
	}
	reply := c.request(c.first, &protocol.DescribeCluster{})
	cluster, ok := reply.Body.(*protocol.DescribeClusterReply)
	if !ok {
		c.failOnError("", missingBodyError(reply.Code, reply.Reason))
		return
	}
	var topics []protocol.TopicMetadata
	if name == "" {
		topics = c.topics()
	} else if c.requirePartitions(name, -1); r.err == nil {
		topics = append(topics, *c.topic(name))
	}
	if r.err != nil {
		return
	}
	first := itoa(int64(c.first))
	r.say("Metadata for " + cmp.Or(name, "all topics") + " (from broker " + first + ": " + address(c.first) + "/" + first + "):")
	r.say(" " + itoa(int64(len(cluster.Brokers))) + " brokers:")
	for _, b := range cluster.Brokers {
		line := "  broker " + itoa(int64(b.ID)) + " at " + address(b.ID)
		if b.ID == cluster.Controller {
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
