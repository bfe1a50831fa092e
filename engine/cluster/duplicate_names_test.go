package cluster

import (
	"reflect"
	"testing"

	"partita/engine/kafka/protocol"
)

// TestDoublesAreAnsweredOnce checks that a client cannot inflate a reply by repeating names in a command. Each
// repetition can add only a few bytes to the reply.
func TestDoublesAreAnsweredOnce(t *testing.T) {
	const times, maxEach = 1000, 80
	cluster := func() *mixer {
		m := newMixer(t, nil)
		m.do(0, &protocol.CreateTopic{Name: "orders", Partitions: 100, ReplicationFactor: 1})
		join := &protocol.JoinGroup{Group: "g", ProtocolType: "consumer", SessionTimeoutMs: 10_000, RebalanceTimeoutMs: 10_000, ClientID: string(make([]byte, 200)),
			Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: make([]byte, 1000)}}}
		m.do(0, join)
		m.do(0, &protocol.ConsumerGroupHeartbeat{Group: "k", Member: "m", RebalanceTimeoutMs: 1000, Subscribed: true, Topics: []string{"orders"}, ClientID: string(make([]byte, 200))})
		m.do(0, &protocol.ShareGroupHeartbeat{Group: "s", Member: "m", Topics: []string{"orders"}, ClientID: string(make([]byte, 200))})
		m.do(0, &protocol.InitProducerID{TransactionalID: "ta", TimeoutMs: 60_000, ProducerID: -1, Epoch: -1})
		add := &protocol.AddPartitionsToTxn{TransactionalID: "ta"}
		m.e.Transactions(func(x TransactionView) bool { add.ProducerID, add.Epoch = x.ProducerID, x.Epoch; return true })
		for p := range protocol.Partition(100) {
			add.Partitions = append(add.Partitions, protocol.TopicPartition{Topic: "orders", Partition: p})
		}
		m.do(0, add)
		m.tick(m.now + 1000)
		return m
	}
	told := 0
	for _, kind := range mixerKinds {
		measureBytes := func(again int) (bytes int) {
			m := cluster()
			cmd := kind.draw(m)
			for fields, i := reflect.ValueOf(cmd).Elem(), 0; i < fields.NumField(); i++ {
				f := fields.Field(i)
				if f.Kind() != reflect.Slice || !f.Type().Elem().Comparable() || f.Type().Elem().Kind() == reflect.Uint8 {
					continue
				}
				one := reflect.AppendSlice(reflect.MakeSlice(f.Type(), 0, 0), f)
				for range again {
					f.Set(reflect.AppendSlice(f, one))
				}
			}
			m.e.ApplyTo(m.now, 0, 7, 7, cmd)
			for _, r := range m.e.Ready().Replies {
				if r.To == 7 {
					bytes += int(protocol.SizeOfBody(r.Body))
				}
			}
			return bytes
		}
		once, often := measureBytes(0), measureBytes(times)
		if once > maxEach {
			told++
		}
		if often > 3*once+times*maxEach*2 { // some generated commands contain two names
			t.Errorf("%s: the reply has %d bytes, but %d bytes when the names are repeated %d times. Remove duplicates in the handler with lists.Once", kind.name, once, often, times)
		}
	}
	if told < 10 {
		t.Errorf("only %d kinds of command got a large reply, want at least 10. Add more state to the cluster in this test", told)
	}
}
