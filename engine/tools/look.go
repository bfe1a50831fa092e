package tools

import (
	"math"
	"strings"

	"partita/engine/ascii"
	"partita/engine/pattern"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// toolGetOffsets implements kafka-get-offsets.
func toolGetOffsets(r *runner, o *options) {
	at := int64(protocol.TimestampLatest)
	if text, ok := o.get("time"); ok {
		at = r.offsetTime(text)
	}
	c := r.admin()
	list := o.selectedPartitions(r, c)
	if r.err == nil && len(list) == 0 {
		r.fail("Error occurred: Could not match any topic-partitions with the specified filters")
	}
	if r.err != nil {
		return
	}
	for i, found := range c.Offsets(list, at) {
		if name := list[i].Topic + ":" + itoa(int64(list[i].Partition)); found.Err != nil {
			r.warn("Skip getting offsets for topic-partition " + list[i].String() + " due to error: " + found.Err.Error())
		} else if found.Offset >= 0 {
			r.say(name + ":" + itoa(int64(found.Offset)))
		}
	}
}

// offsetTime parses the value of --time: a keyword such as "latest", its numeric form such as -1, or a timestamp
// in ms.
func (r *runner) offsetTime(text string) int64 {
	switch text {
	case "latest", "-1":
		return protocol.TimestampLatest
	case "earliest", "-2":
		return protocol.TimestampEarliest
	case "max-timestamp", "-3":
		return protocol.TimestampMax
	}
	at, err := ascii.ParseInt(text, 64)
	if err != nil || at < 0 {
		r.fail(sim.Say("--time {0}: there are {1}", clip(text), "latest, earliest, max-timestamp"))
	}
	return at
}

// selectedPartitions returns the partitions selected by --topic and --partitions, or by --topic-partitions.
// Without these options, it returns all partitions.
func (o *options) selectedPartitions(r *runner, c *admin) (list []protocol.TopicPartition) {
	rules, _ := o.get("topic-partitions")
	if topic, ok := o.get("topic"); ok {
		parts, _ := o.get("partitions")
		rules = topic + ":" + strings.ReplaceAll(parts, ",", ","+topic+":")
	}
	for _, t := range c.topics() {
		for p := range t.Partitions {
			if !(t.Internal && o.has("exclude-internal-topics")) && r.matches(rules, t.Name, int64(p)) {
				list = append(list, protocol.TopicPartition{Topic: t.Name, Partition: protocol.Partition(p)})
			}
		}
	}
	table.Sort(list)
	return list
}

// matches reports whether any of the comma-separated rules selects a partition. Example rules are "orders",
// "orders:1", "orders:0-2" (2 is excluded), "orders:1-" and ":0". The topic part is a regular expression.
func (r *runner) matches(rules, topic string, partition int64) bool {
	for _, rule := range strings.Split(rules, ",") {
		name, parts, _ := strings.Cut(rule, ":")
		first, last, isRange := strings.Cut(parts, "-")
		from, to := int64(0), int64(math.MaxInt32)
		if first != "" {
			from = r.parseNumber("a partition", first, 0, math.MaxInt32)
		}
		if last != "" {
			to = r.parseNumber("a partition", last, 0, math.MaxInt32)
		} else if first != "" && !isRange {
			to = from + 1
		}
		fits, ok := pattern.Match(name, topic)
		if !ok {
			r.fail(sim.Say("{0} is not a regular expression that is understood here", clip(name)))
		}
		if (name == "" || fits) && from <= partition && partition < to {
			return true
		}
	}
	return false
}

// toolLogDirs implements kafka-log-dirs.
func toolLogDirs(r *runner, o *options) {
	topics, some := o.get("topic-list")
	wanted, few := o.get("broker-list")
	c := r.admin()
	if !o.has("describe") {
		r.fail("Missing required argument \"[describe]\"")
	}
	if r.err != nil {
		return
	}
	ids, text := "", ""
	for _, b := range c.brokers() {
		id := itoa(int64(b.ID))
		if few && !listContains(wanted, id) {
			continue
		}
		body, ok := c.request(b.ID, &protocol.DescribeLogDirs{}).Body.(*protocol.DescribeLogDirsReply)
		if !ok {
			continue
		}
		parts := ""
		for i := range body.Replicas {
			h := &body.Replicas[i]
			name := r.Cluster.TopicName(h.Topic)
			if !some || listContains(topics, name) {
				parts += `,{"partition":"` + protocol.TopicPartition{Topic: name, Partition: h.Partition}.String() + `","size":` + itoa(h.Bytes) +
					`,"offsetLag":` + itoa(h.Lag) + `,"isFuture":false}`
			}
		}
		ids += "," + id
		text += `,{"broker":` + id + `,"logDirs":[{"partitions":[` + strings.TrimPrefix(parts, ",") + `],"error":null,"logDir":"/tmp/kraft-combined-logs"}]}`
	}
	r.say("Querying brokers for log directories information")
	r.say("Received log directory information from brokers " + strings.TrimPrefix(ids, ","))
	r.say(`{"brokers":[` + strings.TrimPrefix(text, ",") + `],"version":1}`)
}

// toolFeatures implements kafka-features.
func toolFeatures(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" {
		r.fail(sim.Say("this cluster is as a new one of Kafka 4.4, and stays so: there is {0}", "kafka-features describe"))
		return
	}
	for _, f := range protocol.Features {
		level := func(n int16) string {
			switch {
			case f.Name != "metadata.version":
				return itoa(int64(n))
			case n == f.Min:
				return "3.3-IV3"
			}
			return "4.4-IV2"
		}
		r.say("Feature: " + padRight(f.Name, 42) + "SupportedMinVersion: " + padRight(level(f.Min), 17) + "SupportedMaxVersion: " + padRight(level(f.Max), 17) +
			"FinalizedVersionLevel: " + padRight(level(f.Level), 17) + "Epoch: 0")
	}
}

// padRight pads text with spaces to a length of n.
func padRight(text string, n int) string { return text + strings.Repeat(" ", n-len(text)) }

// toolQuorum implements kafka-metadata-quorum.
func toolQuorum(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" || o.has("status") == o.has("replication") {
		r.fail(sim.Say("the brokers are the controllers here, and none comes or goes alone: there is {0}", "kafka-metadata-quorum describe --status, --replication"))
		return
	}
	c := r.admin()
	if r.err != nil {
		return
	}
	c.request(c.first, &protocol.DescribeCluster{})
	q := r.Model.Quorum()
	if r.err != nil || q.Leader < 0 {
		r.fail("There is no controller now: no partition leader can be elected.")
		return
	}
	end := q.Voters[0].End
	least, voters := end, ""
	r.row("NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status")
	for i := range q.Voters {
		b, status := &q.Voters[i], "Follower"
		if b.ID == q.Leader {
			status = "Leader"
		}
		least = min(least, b.End)
		voters += `, {"id": ` + itoa(int64(b.ID)) + `}`
		r.row(itoa(int64(b.ID)), "AAAAAAAAAAAAAAAAAAAAAA", itoa(b.End), itoa(end-b.End), "-1", "-1", status)
	}
	if o.has("replication") {
		r.printTable(7)
		return
	}
	r.cells = r.cells[:0]
	since := "0"
	if least < end {
		since = "-1"
	}
	r.say("LeaderId:               " + itoa(int64(q.Leader)))
	r.say("LeaderEpoch:            " + itoa(int64(q.Epoch)))
	r.say("HighWatermark:          " + itoa(end))
	r.say("MaxFollowerLag:         " + itoa(end-least))
	r.say("MaxFollowerLagTimeMs:   " + since)
	r.say("CurrentVoters:          [" + strings.TrimPrefix(voters, ", ") + "]")
	r.say("CurrentObservers:       []")
}
