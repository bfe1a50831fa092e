package protocol

// GroupState is the state of a group.
type GroupState uint8

// The group states, with Kafka's names. Only classic groups use the two Rebalance states. Consumer groups use
// Assigning and Reconciling.
const (
	GroupEmpty               GroupState = iota // no members; committed offsets may remain
	GroupPreparingRebalance                    // waiting for members to send JoinGroup
	GroupCompletingRebalance                   // waiting for the group leader's SyncGroup
	GroupStable                                // every member has its assignment
	GroupDead                                  // the group was deleted or does not exist
	GroupAssigning                             // the group epoch is ahead of the target assignment
	GroupReconciling                           // some member has not reached its target assignment
)

var groupStateNames = [...]string{"Empty", "PreparingRebalance", "CompletingRebalance", "Stable", "Dead", "Assigning", "Reconciling"}

// GroupKind is the protocol that a group follows.
type GroupKind uint8

// The kinds of groups.
const (
	GroupClassic  GroupKind = iota // classic protocol: the group leader assigns partitions
	GroupConsumer                  // KIP-848: the group coordinator assigns partitions
	GroupShare                     // KIP-932: members share partitions
)

var groupKindNames = [...]string{"Classic", "Consumer", "Share"}

// String returns Kafka's name for the group type, as used in ListGroups.
func (k GroupKind) String() string { return groupKindNames[k] }

// String returns Kafka's name for the state.
func (s GroupState) String() string { return groupStateNames[s] }
