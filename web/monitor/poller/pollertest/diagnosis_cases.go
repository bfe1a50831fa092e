package pollertest

import (
	"slices"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
)

// Verdict is a state of a real cluster, together with the diagnosis that a watching user must get. The same cases
// run against Partita's Kafka port and against Apache Kafka.
type Verdict struct {
	Name string
	// Cause brings a healthy cluster into the state. The end of the test undoes it, unless Final is set.
	Cause  func(c *Cluster)
	Ignore []string // patterns of the groups to leave out
	Final  bool     // the cluster does not recover

	Want diagnosis.Verdict
	Kind diagnosis.Kind // the kind of the first cause; ignored if Want is Well
	Says []string       // parts of the causes' sentences
	Lag  int64          // the lag of the group billing; -1: the lag must not be reported
}

// longAgo is the age of records that have waited too long for any group.
const longAgo = diagnosis.StalledMs*time.Millisecond + time.Minute

// Verdicts holds the cases. In each case the group billing reads the topic orders; see Cluster.
var Verdicts = []Verdict{
	{Name: "a group lags by new records only", Want: diagnosis.Well, Lag: 3, Cause: func(c *Cluster) {
		c.Produce(5, longAgo)
		c.Commit(5)
		c.Join()
		c.Produce(3, -30*time.Minute) // records from the future stay new, however long the test takes
	}},
	{Name: "the topic was created again", Want: diagnosis.Wrong, Kind: diagnosis.Ahead, Lag: -1,
		Says: []string{"billing has committed offset 50 of orders-0, but the log ends at 2."}, Cause: func(c *Cluster) {
			c.Produce(50, 0)
			c.RecreateTopic()
			c.Produce(2, 0)
			c.Commit(50) // a consumer that outlives the topic commits its old position
		}},
	{Name: "a consumer is stuck before its first commit", Want: diagnosis.CannotTell, Kind: diagnosis.Unknown, Lag: 5,
		Says: []string{"Cannot tell: group billing has no commit for the records in orders-0."}, Cause: func(c *Cluster) {
			c.Produce(5, longAgo)
			c.Join()
		}},
	{Name: "a consumer is stuck after a commit", Want: diagnosis.Wrong, Kind: diagnosis.Behind, Lag: 4,
		Says: []string{"billing is behind"}, Cause: func(c *Cluster) {
			c.Produce(5, longAgo)
			c.Commit(1)
			c.Join()
		}},
	{Name: "a group has no members", Want: diagnosis.Wrong, Kind: diagnosis.Unread, Lag: 4,
		Says: []string{"billing has no members.", "its lag is 4"}, Cause: abandon},
	{Name: "a group without members is left out", Ignore: []string{"bill*"}, Want: diagnosis.Well, Lag: -1, Cause: abandon},
	{Name: "a consumer subscribes to a missing topic", Want: diagnosis.Wrong, Kind: diagnosis.NoTopic,
		Says: []string{"worker has nothing to read"}, Cause: func(c *Cluster) { c.JoinMissingTopic() }},
	{Name: "a transaction stays open", Want: diagnosis.Wrong, Kind: diagnosis.OpenTxn, Lag: 4,
		Says: []string{"A transaction is still open."}, Cause: func(c *Cluster) {
			c.Produce(2, longAgo)
			c.Commit(2)
			c.Grant(literal().TransactionalIDs("sink").Allow(c.Watcher).AllowHosts("*"))
			c.Grant(literal().Topics("orders").Allow(c.Watcher).AllowHosts("*"), kadm.OpRead) // DescribeProducers needs Read
			c.OpenTransaction(4, longAgo)
			c.Join()
		}},
	{Name: "the user may see only one topic", Want: diagnosis.CannotTell, Kind: diagnosis.Unknown, Lag: -1,
		Says: []string{"Cannot tell: Kafka may be hiding topics from this user."}, Cause: func(c *Cluster) {
			abandon(c)
			c.Grant(literal().Topics("other").Allow(c.Watcher).AllowHosts("*"))
			c.Revoke(literal().Topics("*").Allow(c.Watcher).AllowHosts("*"))
		}},
	{Name: "an ACL denies the user a prefix of topics", Want: diagnosis.CannotTell, Kind: diagnosis.Unknown, Lag: -1,
		Says: []string{"Cannot tell: Kafka may be hiding topics from this user."}, Cause: func(c *Cluster) {
			abandon(c)
			c.Grant(kadm.NewACLs().Topics("ord").ResourcePatternType(kadm.ACLPatternPrefixed).Deny(c.Watcher).DenyHosts("*"))
		}},
	{Name: "an ACL denies another user a topic", Want: diagnosis.Well, Cause: func(c *Cluster) {
		c.Commit(0)
		c.Grant(literal().Topics("orders").Deny("User:bob").DenyHosts("*"))
	}},
	{Name: "an ACL denies the user a group", Want: diagnosis.CannotTell, Kind: diagnosis.Unknown, Lag: -1,
		Says: []string{"Cannot tell: this user is not allowed to see group billing."}, Cause: func(c *Cluster) {
			abandon(c)
			c.Grant(literal().Groups("billing").Deny(c.Watcher).DenyHosts("*"))
		}},
	{Name: "the user may see no group", Want: diagnosis.CannotTell, Kind: diagnosis.Unknown, Lag: -1,
		Says: []string{"Cannot tell: Kafka may be hiding groups from this user."}, Cause: func(c *Cluster) {
			abandon(c)
			c.Revoke(literal().Groups("*").Allow(c.Watcher).AllowHosts("*"))
			c.Revoke(literal().Clusters().Allow(c.Watcher).AllowHosts("*"))
		}},
	{Name: "two brokers are killed", Final: true, Want: diagnosis.Wrong, Kind: diagnosis.Silent, Lag: -1,
		Says: []string{"Brokers 102, 103 do not answer.", "the partition leader does not answer", "Writes with acks=all wait in"}, Cause: func(c *Cluster) { c.Kill(102, 103) }},
}

// literal returns a builder for ACLs on exact resource names.
func literal() *kadm.ACLBuilder { return kadm.NewACLs().ResourcePatternType(kadm.ACLPatternLiteral) }

// abandon creates a group that has no members and a lag of four old records.
func abandon(c *Cluster) {
	c.Produce(5, longAgo)
	c.Commit(1)
}

// Matches reports whether a diagnosis and the lags of the groups are the expected ones.
func (v *Verdict) Matches(r *diagnosis.Report, lags map[string]int64) bool {
	lag, reported := lags["billing"]
	if !reported {
		lag = -1
	}
	text := Sentences(r)
	return r.Verdict == v.Want && lag == v.Lag && (v.Want == diagnosis.Well || r.Causes[0].Kind == v.Kind) &&
		!slices.ContainsFunc(v.Says, func(part string) bool { return !strings.Contains(text, part) })
}

// Sentences returns one line for each cause of a report: the cause, all its effects, and the outlook.
func Sentences(r *diagnosis.Report) string {
	var text strings.Builder
	for i := range r.Causes {
		c := &r.Causes[i]
		text.WriteString(texts.Plain(c.Text) + " ")
		for _, e := range c.Effects {
			text.WriteString(texts.Plain(e.Text) + " ")
		}
		text.WriteString(texts.Plain(c.Outlook) + "\n")
	}
	return text.String()
}
