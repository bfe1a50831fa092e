package tools

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/table"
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
	var calls []Call
	for _, id := range c.selectedBrokers(o) {
		calls = append(calls, Call{Broker: id, Command: &protocol.DescribeLogDirs{}})
	}
	if r.err != nil {
		return
	}
	r.say("Querying brokers for log directories information")
	r.Cluster.Ask(calls)
	var answered []int32
	var brokers []string
	for i := range calls {
		id, reply := itoa(int64(calls[i].Broker)), &calls[i].Reply
		body, ok := reply.Body.(*protocol.DescribeLogDirsReply)
		if !ok {
			c.deferFailures("The log directories of broker "+id+" are missing: ", []error{missingBodyError(reply.Code, reply.Reason)})
			continue
		}
		var dirs []string
		for j := range body.Dirs {
			dirs = append(dirs, r.logDirJSON(&body.Dirs[j], topics))
		}
		answered, brokers = append(answered, calls[i].Broker), append(brokers, `{"broker":`+id+`,"logDirs":[`+strings.Join(dirs, ",")+`]}`)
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
		at, future := protocol.TopicPartition{Topic: r.Cluster.TopicName(h.Topic), Partition: h.Partition}, "false"
		if h.Future {
			future = "true"
		}
		if topics == "" || strings.Contains(","+topics+",", ","+at.Topic+",") {
			replicas = append(replicas, `{"partition":"`+at.String()+`","size":`+itoa(h.Bytes)+`,"offsetLag":`+itoa(h.Lag)+`,"isFuture":`+future+`}`)
		}
	}
	failed := "null"
	if dir.Code != protocol.None {
		failed = texts.DoubleQuote(dir.Code.String())
	}
	return `{"partitions":[` + strings.Join(replicas, ",") + `],"error":` + failed + `,"logDir":` + texts.DoubleQuote(dir.Path) + `}`
}

// toolFeatures implements kafka-features.
func toolFeatures(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" {
		r.failUnsupported(texts.Excerpt("kafka-features "+strings.Join(o.verbs, " ")), texts.Say("Feature levels cannot be changed here. Use: {0}", "kafka-features describe"))
	}
	c := r.admin()
	if r.err != nil {
		return
	}
	list, epoch, err := r.Cluster.Features()
	c.failOnError("", err)
	for _, f := range list {
		r.say("Feature: " + padRight(f.Name, 40) + "  SupportedMinVersion: " + levelText(f.Name, f.Min) + "  SupportedMaxVersion: " + levelText(f.Name, f.Max) +
			"  FinalizedVersionLevel: " + levelText(f.Name, f.Level) + "  Epoch: " + table.OrNone(epoch))
	}
}

// metadataVersions names the levels of metadata.version, starting with level 7 (Kafka's class MetadataVersion).
const metadataVersions = `3.3-IV3 3.4-IV0 3.5-IV0 3.5-IV1 3.5-IV2 3.6-IV0 3.6-IV1 3.6-IV2 3.7-IV0 3.7-IV1 3.7-IV2 3.7-IV3 3.7-IV4
	3.8-IV0 3.9-IV0 4.0-IV0 4.0-IV1 4.0-IV2 4.0-IV3 4.1-IV0 4.1-IV1 4.2-IV0 4.2-IV1 4.3-IV0 4.4-IV0 4.4-IV1 4.4-IV2 4.5-IV0`

// levelText formats a feature's level as a column of kafka-features.
func levelText(feature string, level int16) string {
	text := itoa(int64(level))
	switch names, i := strings.Fields(metadataVersions), int(level)-7; {
	case feature != "metadata.version":
	case i >= 0 && i < len(names):
		text = names[i]
	default:
		text = "UNKNOWN " + text
	}
	return padRight(text, 15)
}

// padRight pads text with spaces to a length of at least n.
func padRight(text string, n int) string { return text + strings.Repeat(" ", max(0, n-len(text))) }

// Quorum is the state of a cluster's controller quorum (KIP-595).
type Quorum struct {
	ClusterID     string          // empty if unknown
	Leader        int32           // the active controller, or -1
	Epoch         int32           // the active controller's epoch
	HighWatermark int64           // the high watermark of the metadata log
	Voters        []QuorumReplica // the controllers, including the leader
	Observers     []QuorumReplica // the brokers that only read the metadata log
}

// QuorumReplica is one replica of the metadata log.
type QuorumReplica struct {
	ID                      int32    // the id of the controller or broker
	Directory               [16]byte // the id of the replica's log directory; zero if unknown
	End                     int64    // the log end offset
	LastFetch, LastCaughtUp int64    // Unix milliseconds, or -1 if unknown
	Endpoints               []string // the listeners, such as CONTROLLER://host:9093
}

// toolQuorum implements kafka-metadata-quorum.
func toolQuorum(r *runner, o *options) {
	if len(o.verbs) != 1 || o.verbs[0] != "describe" {
		r.failUnsupported(texts.Excerpt("kafka-metadata-quorum "+strings.Join(o.verbs, " ")),
			texts.Say("Controllers cannot be added or removed here. Use: {0}", "kafka-metadata-quorum describe --status, --replication"))
	}
	o.requireOne(r, "status", "replication")
	c := r.admin()
	if r.err != nil {
		return
	}
	q, err := r.Cluster.Quorum()
	switch leader := lists.Index(len(q.Voters), func(i int) bool { return q.Voters[i].ID == q.Leader }); {
	case c.failOnError("", err):
	case leader < 0:
		r.fail("The cluster has no controller now: no partition leader can be elected.")
	case o.has("status"):
		r.printQuorumStatus(&q, &q.Voters[leader])
	default:
		r.printQuorumReplication(&q, &q.Voters[leader], o.has("human-readable"))
	}
}

func (r *runner) printQuorumReplication(q *Quorum, leader *QuorumReplica, relative bool) {
	moment := func(at int64) string {
		if relative && at >= 0 {
			return itoa(r.Cluster.Now()-at) + " ms ago"
		}
		return itoa(at)
	}
	add := func(b *QuorumReplica, status string) {
		r.row(itoa(int64(b.ID)), uuidText(b.Directory), itoa(b.End), itoa(leader.End-b.End), moment(b.LastFetch), moment(b.LastCaughtUp), status)
	}
	r.row("NodeId", "DirectoryId", "LogEndOffset", "Lag", "LastFetchTimestamp", "LastCaughtUpTimestamp", "Status")
	add(leader, "Leader")
	for i := range q.Voters {
		if b := &q.Voters[i]; b != leader {
			add(b, "Follower")
		}
	}
	for i := range q.Observers {
		add(&q.Observers[i], "Observer")
	}
	r.printTable(7)
}

func (r *runner) printQuorumStatus(q *Quorum, leader *QuorumReplica) {
	last, lagMs := leader, int64(0)
	for i := range q.Voters {
		if b := &q.Voters[i]; b.End < last.End {
			last = b
		}
	}
	if last != leader {
		if lagMs = leader.LastCaughtUp - last.LastCaughtUp; min(leader.LastCaughtUp, last.LastCaughtUp) < 0 {
			lagMs = -1
		}
	}
	if q.ClusterID != "" {
		r.say("ClusterId:              " + q.ClusterID)
	}
	r.say("LeaderId:               " + itoa(int64(q.Leader)))
	r.say("LeaderEpoch:            " + itoa(int64(q.Epoch)))
	r.say("HighWatermark:          " + itoa(q.HighWatermark))
	r.say("MaxFollowerLag:         " + itoa(leader.End-last.End))
	r.say("MaxFollowerLagTimeMs:   " + itoa(lagMs))
	r.say("CurrentVoters:          " + quorumReplicasJSON(q.Voters))
	r.say("CurrentObservers:       " + quorumReplicasJSON(q.Observers))
}

func quorumReplicasJSON(list []QuorumReplica) string {
	var objects []string
	for i := range list {
		b := &list[i]
		text := `{"id": ` + itoa(int64(b.ID))
		if b.Directory != [16]byte{} {
			text += `, "directoryId": "` + uuidText(b.Directory) + `"`
		}
		if len(b.Endpoints) > 0 {
			text += `, "endpoints": ["` + strings.Join(b.Endpoints, `", "`) + `"]`
		}
		objects = append(objects, text+"}")
	}
	return "[" + strings.Join(objects, ", ") + "]"
}
