package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// Verdict is the overall answer about a cluster.
type Verdict uint8

// The verdicts.
const (
	Well  Verdict = iota // no cause does harm
	Wrong                // at least one cause does harm
)

// String returns "well" or "wrong".
func (v Verdict) String() string { return [...]string{"well", "wrong"}[v] }

// Report is the result of Diagnose.
type Report struct {
	Verdict Verdict
	Causes  []Cause // most severe first
}

// Kind is the type of a cause or of an effect.
type Kind uint8

// The values of Kind. Causes of equal severity (Tone) are reported in this order. A kind marked "effect" is
// normally reported as a consequence of another cause. It becomes a separate cause only if no other cause explains
// it.
const (
	Down          Kind = iota // a broker is down
	Silent                    // a broker is frozen
	Cut                       // some brokers cannot reach each other
	Slow                      // a broker responds slowly
	Leaderless                // effect: a partition has no working leader
	Refused                   // effect: acks=all is rejected, because the ISR is below min.insync.replicas
	Uncoordinated             // effect: a group cannot commit or rebalance
	Delayed                   // effect: acks=all waits for a replica in the ISR
	Late                      // effect: a replica is out of the ISR
	Disconnected              // a client's network is cut or unreliable
	BadRecord                 // a consumer keeps failing on one record
	LongBatch                 // a consumer's batch takes longer than max.poll.interval.ms
	Stopped                   // a consumer has crashed, is frozen, hangs or has failed
	Waiting                   // effect: a rebalance waits for a member
	Unread                    // effect: no member reads some of a group's partitions
	Rejected                  // a producer is fenced, or the brokers reject all its records
	OpenTxn                   // an open transaction holds back read_committed consumers
	Throttled                 // a client is over its quota
	Ahead                     // a committed offset is beyond the end of the log
	Deleted                   // records are deleted before a running group reads them
	Recreated                 // the cluster has created a deleted topic again by itself
	HotKey                    // one key has more records than one consumer can process
	Behind                    // effect: a group's lag grows, or records wait long for a commit
	Busy                      // a consumer has been processing one batch for a long time
	NoTopic                   // a subscribed topic does not exist or seems mistyped
	Missed                    // a group has recently skipped records that are still in the log
	Namesake                  // two groups with almost the same name read the same topic
	Idle                      // a member has no partition
	Moving                    // a reassignment is taking a long time
)

var kindNames = [...]string{"down", "silent", "cut", "slow", "leaderless", "refused",
	"uncoordinated", "delayed", "late", "disconnected", "bad_record", "long_batch", "stopped", "waiting", "unread", "rejected",
	"open_transaction", "throttled", "ahead", "deleted", "recreated", "hot_key", "behind", "busy", "no_topic", "missed",
	"namesake", "idle", "moving"}

// KindNames returns the names of all kinds, indexed by Kind. The caller must not modify the slice.
func KindNames() []string { return kindNames[:] }

// String returns the machine-readable name of the kind, such as "leaderless".
func (k Kind) String() string { return kindNames[k] }

// Harms reports whether a cause of this kind makes the cluster unhealthy, so that the verdict is Wrong.
func (k Kind) Harms() bool { return k < Namesake }

// Cause is one thing that is wrong, together with its consequences. All its texts are translatable templates,
// built with texts.Say.
type Cause struct {
	Kind    Kind
	Tone    history.Tone // the severity; ToneBad if records cannot be written or read
	Text    string       // the headline, which names the problem
	Follows string       // the most severe consequences; may be empty
	Outlook string       // what happens without intervention, or why the cause lasts; never a proposal; may be empty
	// A short status to show beside the faulty Members and Producers, such as "over its quota". It may be empty.
	Label string
	Why   string // the argument for the "why" command, such as "broker 102"
	Since protocol.Time

	// The following fields say where the cause is.
	Brokers    []int32
	Topic      string // the topic that was created again, or that a group should read; else empty
	Partitions []protocol.TopicPartition
	Members    []MemberRef

	// The following fields say which clients are affected, and how.
	Groups    []string
	Producers []string
	Effects   []Effect // most severe first

	// Remedies are untried candidates, the most promising first. Show a remedy only with the result of its trial.
	Remedies []Remedy
}

// MemberRef identifies a member that is at fault.
type MemberRef struct {
	Group, Name string
	ID          string // empty if the consumer is not a member now
	// The period during which the group waits for the member. Until is 0 if the group does not wait.
	From, Until protocol.Time
}

// Effect is one consequence of a cause.
type Effect struct {
	Kind       Kind
	Text       string // a complete sentence that needs no context
	Label      string // a short status for each affected partition, such as "no leader"; may be empty
	Partitions []protocol.TopicPartition
	Group      string // the affected group; empty if the effect is on the partitions themselves
}

// Remedy is a way to end a cause.
type Remedy struct {
	Label string // a short imperative, such as "Start broker 103"
	Lines string // the script commands that apply the remedy, separated by newlines
}

// IsWish reports whether script lines only declare that a consumer or a broker needs less time for the same work. No
// setting does that in a real cluster.
func IsWish(lines string) bool {
	return lists.Has(strings.Split(lines, "\n"), func(line string) bool {
		return strings.HasPrefix(line, "broker slow ") || strings.HasPrefix(line, "consumer set ") && strings.Contains(line, " process=")
	})
}

// Has reports whether a cause is of the given kind, or has an effect of that kind.
func (c *Cause) Has(kind Kind) bool {
	return c.Kind == kind || lists.Has(c.Effects, func(e Effect) bool { return e.Kind == kind })
}

// Count returns the number of causes that have each kind (see Cause.Has), indexed by Kind.
func (r *Report) Count() []int {
	counts := make([]int, len(kindNames))
	for i := range r.Causes {
		for kind := range counts {
			if r.Causes[i].Has(Kind(kind)) {
				counts[kind]++
			}
		}
	}
	return counts
}

// IsAbout reports whether the most severe cause does harm and lies in the given group. The stage then always
// shows that group.
func (r *Report) IsAbout(group string) bool {
	return len(r.Causes) > 0 && r.Causes[0].Kind >= Disconnected && r.Causes[0].Kind.Harms() && slices.Contains(r.Causes[0].Groups, group)
}

// RebalanceWait returns a translatable text that names the members that delay a group's rebalance, and the longest
// possible delay. It returns "" if the group is not waiting.
func (r *Report) RebalanceWait(group string) string {
	for i := range r.Causes {
		c := &r.Causes[i]
		if c.Kind == Waiting && slices.Contains(c.Groups, group) {
			return texts.Say("{0} {1}", c.Text, c.Outlook)
		}
		for _, e := range c.Effects {
			if e.Kind == Waiting && e.Group == group {
				return texts.Say("{0} {1}", e.Text, c.Outlook)
			}
		}
	}
	return ""
}

// Hindrance returns a phrase about the most severe problem that hinders a member from outside its application.
// That is a broker fault that stops the group, or the member's quota or network. It returns "" if no such problem
// exists.
func (r *Report) Hindrance(group, member string) string {
	for i := range r.Causes {
		c := &r.Causes[i]
		own := lists.Has(c.Members, func(m MemberRef) bool { return m.Group == group && m.Name == member })
		if own && (c.Kind == Throttled || c.Kind == Disconnected) || c.Kind < Disconnected && c.Tone == history.ToneBad && slices.Contains(c.Groups, group) {
			if c.Follows == "" {
				return c.Text
			}
			return texts.Say("{0} {1}", c.Text, c.Follows)
		}
	}
	return ""
}
