package protocol

// Feature is a versioned, cluster-wide feature flag (KIP-584).
type Feature struct {
	Name     string
	Min, Max int16 // the range of levels that the brokers support
	Level    int16 // the cluster's finalized level
}

// Features lists the features of Kafka 4.4, at the levels of a new cluster except for streams.version. The levels
// cannot be changed, because Partita implements only one level of each feature.
var Features = [...]Feature{
	{"eligible.leader.replicas.version", 0, 1, 1}, // KIP-966
	{"group.version", 0, 1, 1},                    // KIP-848
	{"kraft.version", 0, 1, 1},                    // KIP-853
	{"metadata.version", 7, 33, 33},               // 3.3-IV3 to 4.4-IV2
	{"share.version", 0, 2, 2},                    // KIP-932; level 2 adds dead letters (KIP-1191)
	{"streams.version", 0, 1, 0},                  // KIP-1071; level 0 turns streams groups off
	{"transaction.version", 0, 2, 2},              // KIP-890; at level 2 producers skip AddPartitionsToTxn
}
