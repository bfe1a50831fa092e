package cluster

import (
	"encoding/json"
	"testing"

	"partita/engine/kafka/vectortest"
)

// vectorFields holds small test vectors for fields that the vector format allows but the files in testdata do not
// use. The expected results follow Kafka's rules.
var vectorFields = []struct {
	name  string
	check func(t *testing.T, raw json.RawMessage)
	text  string
}{
	{"group: a transactional commit of a stranger", decodeAndCheck(checkGroupRow), `{"given":{"state":"Stable"},"request":{"op":"txnCommit","member":"m","generation":1},
		"expect":{"error":"UNKNOWN_MEMBER_ID","code":25}}`},
	// Kafka rejects a member without a protocol type (ClassicGroup.supportsProtocols and request validation).
	{"group: an empty protocol type", decodeAndCheck(checkGroupRow), `{"given":{"state":"Empty"},"request":{"op":"join","protocolType":""},
		"expect":{"error":"INCONSISTENT_GROUP_PROTOCOL","code":23}}`},
	{"group: a partition's own code", decodeAndCheck(checkGroupRow), `{"given":{"state":"Empty"},"request":{"op":"commit","generation":-1,"metadataBytes":4097},
		"expect":{"error":"OFFSET_METADATA_TOO_LARGE","code":12}}`},
	{"group: a transactional commit's own code", decodeAndCheck(checkGroupRow), `{"given":{"state":"Empty"},"request":{"op":"txnCommit","generation":-1,"metadataBytes":4097},
		"expect":{"error":"OFFSET_METADATA_TOO_LARGE","code":12}}`},
	// Kafka maps failed writes to these error codes in CoordinatorOperationExceptionHelper and
	// appendGroupMetadataErrorToResponseError.
	{"group: a commit that cannot be written", decodeAndCheck(checkGroupRow), `{"given":{"state":"Empty"},"request":{"op":"commit","generation":-1,"appendError":"NOT_ENOUGH_REPLICAS"},
		"expect":{"error":"COORDINATOR_NOT_AVAILABLE","code":15}}`},
	{"group: a disk that fails", decodeAndCheck(checkGroupRow), `{"given":{"state":"Empty"},"request":{"op":"commit","generation":-1,"appendError":"KAFKA_STORAGE_ERROR"},
		"expect":{"error":"NOT_COORDINATOR","code":16}}`},
	{"group: a group that cannot be made", decodeAndCheck(checkGroupRow), `{"given":{"state":"NonExistent"},"request":{"op":"join","apiVersion":3,"appendError":"NOT_LEADER_OR_FOLLOWER"},
		"expect":{"error":"NOT_COORDINATOR","code":16}}`},
	{"group: assignments that cannot be written", decodeAndCheck(checkGroupScenario), `{"steps":[{"op":"join","as":"A","apiVersion":3,"call":"jA"},{"op":"advance","ms":3000},
		{"op":"sync","member":"$A","generation":1,"appendError":"MESSAGE_TOO_LARGE","expect":{"error":"UNKNOWN_SERVER_ERROR","code":-1,"group":{"state":"PreparingRebalance","generation":1}}}]}`},

	{"replication: nobody answers", decodeAndCheck(checkReplication), `{"config":{"replicas":[1,2]},"initialState":{"leader":1,"leaderEpoch":0},"steps":[
		{"op":"brokerDown","broker":2,"expect":{"ok":true,"state":{"leader":1,"isr":[1]}}},{"op":"fetch","replica":2,"expect":{"noResponse":true,"state":{"leader":1}}}]}`},
	{"replication: a fetch to who does not lead", decodeAndCheck(checkReplication), `{"config":{"replicas":[1,2,3]},"steps":[
		{"op":"fetch","replica":2,"to":3,"expect":{"error":"NOT_LEADER_OR_FOLLOWER","code":6}},{"op":"fetch","replica":2,"expect":{"error":"NONE","fetchOffset":0,"records":0}}]}`},
	{"replication: uncleanLeaderElection", decodeAndCheck(checkReplication), elections("true", "2")},
	{"replication: without uncleanLeaderElection", decodeAndCheck(checkReplication), elections("false", "-1")},
	{"replication: offsetForLeaderEpoch", decodeAndCheck(checkReplication), `{"config":{"replicas":[1],"initial":{"leader":1,"leaderEpoch":4,"isr":[1],"logs":{"1":[1,1,3]},"highWatermarks":{"1":3}}},"steps":[
		{"op":"offsetForLeaderEpoch","epoch":2,"expect":{"error":"NONE","epoch":1,"endOffset":2}},
		{"op":"offsetForLeaderEpoch","leaderEpoch":3,"currentLeaderEpoch":4,"expect":{"error":"NONE","leaderEpoch":3,"endOffset":3}},
		{"op":"offsetForLeaderEpoch","epoch":3,"currentLeaderEpoch":3,"expect":{"error":"FENCED_LEADER_EPOCH","code":74}}]}`},
	// The timeout of 1 ms never expires, because "advance" without "ms" does not move the clock.
	{"replication: the clock stands still", decodeAndCheck(checkReplication), `{"config":{"replicas":[1,2]},"steps":[
		{"op":"produce","acks":-1,"count":1,"call":"p1","timeoutMs":1,"expect":{"pending":"p1"}},{"op":"advance","expect":{"ok":true}},
		{"op":"fetch","replica":2},{"op":"fetch","replica":2,"expect":{"completed":[{"call":"p1","error":"NONE","baseOffset":0}]}}]}`},
}

// elections returns a test vector in which the only in-sync replica goes down, with the expected new leader.
func elections(unclean, leader string) string {
	return `{"config":{"replicas":[1,2],"uncleanLeaderElection":` + unclean + `,"initial":{"leader":1,"leaderEpoch":0,"isr":[1],"logs":{"1":[0],"2":[]},"highWatermarks":{"1":1,"2":0}}},
		"steps":[{"op":"brokerDown","broker":1,"expect":{"ok":true,"state":{"leader":` + leader + `}}}]}`
}

func decodeAndCheck[C any](check func(t *testing.T, c C)) func(*testing.T, json.RawMessage) {
	return func(t *testing.T, raw json.RawMessage) {
		var c C
		vectortest.Decode(t, raw, &c)
		check(t, c)
	}
}

func TestVectorFields(t *testing.T) {
	for _, c := range vectorFields {
		t.Run(c.name, func(t *testing.T) { c.check(t, json.RawMessage(c.text)) })
	}
}
