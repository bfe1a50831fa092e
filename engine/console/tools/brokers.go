package tools

import (
	"strings"

	"partita/engine/cluster"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// toolLogDirs implements kafka-log-dirs.
func toolLogDirs(r *runner, o *options) {
	o.require(r, "describe")
	c := r.admin()
	if r.err != nil {
		return
	}
	topics, _ := o.get("topic-list")
	selected := c.selectedBrokers(o)
	if r.err != nil {
		return
	}
	r.say("Querying brokers for log directories information")
	var answered []int32
	var brokers []string
	for _, broker := range selected {
		id, reply := itoa(int64(broker)), c.request(broker, &protocol.DescribeLogDirs{})
		body, ok := reply.Body.(*protocol.DescribeLogDirsReply)
		if !ok {
			c.deferFailures("The log directories of broker "+id+" are missing: ", missingBodyError(reply.Code, reply.Reason))
			continue
		}
		var dirs []string
		for j := range body.Dirs {
			dirs = append(dirs, r.logDirJSON(&body.Dirs[j], topics))
		}
		answered, brokers = append(answered, broker), append(brokers, `{"broker":`+id+`,"logDirs":[`+strings.Join(dirs, ",")+`]}`)
	}
	r.say("Received log directory information from brokers " + ids(answered))
	r.say(`{"brokers":[` + strings.Join(brokers, ",") + `],"version":1}`)
}

// selectedBrokers returns the brokers of --broker-list, or all live brokers. It fails the command if a listed
// broker is not live.
func (c *admin) selectedBrokers(o *options) (selected []int32) {
	wanted, _ := o.get("broker-list")
	var live []int32
	for _, b := range c.brokers() {
		if live = append(live, b.ID); listContains(wanted, itoa(int64(b.ID))) {
			selected = append(selected, b.ID)
		}
	}
	missing := ""
	for _, id := range strings.Split(wanted, ",") {
		if id != "" && !listContains(ids(live), strings.TrimSpace(id)) {
			missing += "," + id
		}
	}
	if missing != "" {
		c.r.fail("ERROR: The given brokers do not exist from --broker-list: " + texts.Excerpt(missing[1:]) + ". Current existent brokers: " + ids(live))
	}
	return selected
}

// logDirJSON formats a log directory and its replicas as JSON. The parameter topics is a comma-separated filter
// for the replicas. An empty filter selects all topics.
func (r *runner) logDirJSON(dir *protocol.LogDir, topics string) string {
	var replicas []string
	for _, h := range dir.Replicas {
		at := protocol.TopicPartition{Topic: r.world.Engine().TopicName(h.Topic), Partition: h.Partition}
		if topics == "" || strings.Contains(","+topics+",", ","+at.Topic+",") {
			replicas = append(replicas, `{"partition":"`+at.String()+`","size":`+itoa(h.Bytes)+`,"offsetLag":`+itoa(h.Lag)+`,"isFuture":false}`)
		}
	}
	return `{"partitions":[` + strings.Join(replicas, ",") + `],"error":null,"logDir":` + texts.DoubleQuote(dir.Path) + `}`
}

// toolFeatures implements kafka-features.
func toolFeatures(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" {
		r.fail(texts.Say("Feature levels cannot be changed here. Use: {0}", "kafka-features describe"))
	}
	if r.admin(); r.err != nil {
		return
	}
	for _, f := range protocol.Features {
		r.say("Feature: " + padRight(f.Name, 40) + "  SupportedMinVersion: " + levelText(f.Name, f.Min) + "  SupportedMaxVersion: " + levelText(f.Name, f.Max) +
			"  FinalizedVersionLevel: " + levelText(f.Name, f.Level) + "  Epoch: 0")
	}
}

// metadataVersions names the levels of metadata.version that protocol.Features has (Kafka's class MetadataVersion).
var metadataVersions = [...]string{7: "3.3-IV3", 33: "4.4-IV2"}

// levelText formats a feature's level as a column of kafka-features.
func levelText(feature string, level int16) string {
	text := itoa(int64(level))
	if feature == "metadata.version" {
		text = metadataVersions[level]
	}
	return padRight(text, 15)
}

// padRight pads text with spaces to a length of at least n.
func padRight(text string, n int) string { return text + strings.Repeat(" ", max(0, n-len(text))) }

// toolQuorum implements kafka-metadata-quorum.
func toolQuorum(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" {
		r.fail(texts.Say("Controllers cannot be added or removed here. Use: {0}", "kafka-metadata-quorum describe --status, --replication"))
	}
	o.requireOne(r, "status", "replication")
	if r.admin(); r.err != nil {
		return
	}
	q := r.world.Engine().Quorum()
	for i := range q.Voters {
		q.Voters[i].End = max(0, q.Voters[i].End)
	}
	switch {
	case len(q.Voters) == 0 || q.Voters[0].ID != q.Leader:
		r.fail("The cluster has no controller now: no partition leader can be elected.")
	case o.has("status"):
		r.printQuorumStatus(&q)
	default:
		r.printQuorumReplication(&q)
	}
}

// printQuorumReplication prints Kafka's values for an unknown directory and unknown times, which the engine lacks.
func (r *runner) printQuorumReplication(q *cluster.Quorum) {
	add := func(status string, list []cluster.Voter) {
		for _, b := range list {
			r.row(itoa(int64(b.ID)), uuidText([16]byte{}), itoa(b.End), itoa(q.Voters[0].End-b.End), "-1", "-1", status)
		}
	}
	r.row("NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status")
	add("Leader", q.Voters[:1])
	add("Follower", q.Voters[1:])
	add("Observer", q.Observers)
	r.printTable(7)
}

func (r *runner) printQuorumStatus(q *cluster.Quorum) {
	lag, lagMs := int64(0), "0"
	for _, b := range q.Voters {
		lag = max(lag, q.Voters[0].End-b.End)
	}
	if lag > 0 {
		lagMs = "-1" // unknown
	}
	r.say("LeaderId:               " + itoa(int64(q.Leader)))
	r.say("LeaderEpoch:            " + itoa(int64(q.Epoch)))
	r.say("HighWatermark:          " + itoa(q.Voters[0].End))
	r.say("MaxFollowerLag:         " + itoa(lag))
	r.say("MaxFollowerLagTimeMs:   " + lagMs)
	r.say("CurrentVoters:          " + votersJSON(q.Voters))
	r.say("CurrentObservers:       " + votersJSON(q.Observers))
}

func votersJSON(list []cluster.Voter) string {
	var objects []string
	for _, b := range list {
		objects = append(objects, `{"id": `+itoa(int64(b.ID))+"}")
	}
	return "[" + strings.Join(objects, ", ") + "]"
}
