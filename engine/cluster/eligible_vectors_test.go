package cluster

import (
	"slices"
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/kafka/vectortest"
)

type eligibleCase struct {
	Config struct {
		Replicas          []int32
		MinInsyncReplicas int
	}
	Steps []struct {
		Op                string
		Broker            int32
		MinInsyncReplicas int
		Expect            struct {
			Leader        int32
			ISR, Eligible []int32
			LastLeader    int32
		}
	}
}

// TestVectorsEligibleLeaders checks the leader, the ISR and the eligible replicas while brokers stop, crash and
// restart in different orders. Broker 105 is the controller and has no replica.
func TestVectorsEligibleLeaders(t *testing.T) {
	vectortest.Each(t, "eligible_leaders", func(t *testing.T, c eligibleCase) {
		r := startCluster(t, 5, 1, "auto.leader.rebalance.enable=false")
		r.e.cluster.controller = replBroker + 5
		ids := slices.Clone(c.Config.Replicas)
		for i := range ids {
			ids[i] += replBroker
		}
		minimum := func(n int) []protocol.ConfigEntry {
			return []protocol.ConfigEntry{{Name: "min.insync.replicas", Value: strconv.Itoa(n)}}
		}
		id := r.must(&protocol.CreateTopic{Name: "t", Replicas: [][]int32{ids}, Config: minimum(c.Config.MinInsyncReplicas)}).Body.(*protocol.CreateTopicReply).Topic
		p := r.e.partitionAt(id, 0)
		p.replication()
		r.wait(1_000)
		for i, s := range c.Steps {
			broker := s.Broker + replBroker
			switch s.Op {
			case "stop":
				r.must(&protocol.StopBroker{Broker: broker})
			case "crash":
				r.must(&protocol.CrashBroker{Broker: broker})
			case "start":
				r.must(&protocol.StartBroker{Broker: broker})
			case "minIsr":
				r.must(&protocol.AlterConfig{Topic: "t", Entries: minimum(s.MinInsyncReplicas)})
			case "electUnclean":
				r.must(&protocol.ElectLeaders{Unclean: true, Partitions: []protocol.TopicPartition{{Topic: "t"}}})
			default:
				t.Fatalf("step %d: unknown op %s", i+1, s.Op)
			}
			r.wait(30_000)
			reg, want := p.rep.reg(), &s.Expect
			isr := slices.Sorted(slices.Values(reg.isr))
			got := [4]string{itoa(protocol.Offset(reg.leader)), string(brokerList(isr)), string(brokerList(reg.elr)), itoa(protocol.Offset(reg.last))}
			if expected := [4]string{named(want.Leader), named(want.ISR...), named(want.Eligible...), named(want.LastLeader)}; got != expected {
				t.Fatalf("step %d, %s %d: got leader, ISR, eligible replicas and last leader %q, want %q", i+1, s.Op, s.Broker, got, expected)
			}
		}
	})
}

// named formats the broker numbers of a test case as the engine's broker ids. A single -1 or 0 is not converted.
func named(ids ...int32) string {
	if len(ids) == 1 && ids[0] <= 0 {
		return strconv.Itoa(int(ids[0]))
	}
	list := slices.Clone(ids)
	for i := range list {
		list[i] += replBroker
	}
	return string(brokerList(list))
}
