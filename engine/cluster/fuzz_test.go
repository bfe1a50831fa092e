package cluster

import (
	"reflect"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/kafka/protocol"
	"partita/engine/room/codec"
)

// commandKinds returns the names of all commands, which are the methods of protocol.Handler.
func commandKinds() (kinds []string) {
	for m := range reflect.TypeFor[protocol.Handler]().Methods() {
		kinds = append(kinds, m.Name)
	}
	return kinds
}

// TestMixerDrawsEveryCommand checks that the fuzzer sends every kind of command, and that each kind succeeds at
// least once. It also checks that the replies to commands from browser tabs can be encoded.
func TestMixerDrawsEveryCommand(t *testing.T) {
	t.Parallel()
	drawn, done := map[string]int{}, map[string]int{}
	bodies := map[[2]string]reflect.Type{}
	for seed := range uint64(60) {
		m := newMixer(t, randomBytes(seed, 4000))
		m.drawn, m.done, m.bodies = drawn, done, bodies
		m.begin()
		if seed%4 == 0 { // set up an authorizer with super users, because random commands rarely do
			m.applyAsCluster(&protocol.AlterBrokerConfig{Static: true, Entries: []protocol.ConfigEntry{{Name: "authorizer.class.name", Value: "StandardAuthorizer"}, {Name: "super.users", Value: "User:a;User:b"}}})
		}
		m.run(1000)
	}
	for _, kind := range commandKinds() {
		if drawn[kind] == 0 {
			t.Errorf("the fuzzers never send %s. Add a row to mixerKinds in engine/cluster/fuzz_commands_test.go", kind)
		} else if done[kind] == 0 && kind != "Disconnect" {
			t.Errorf("%s was rejected in all %d attempts. Give it valid values in engine/cluster/fuzz_commands_test.go", kind, drawn[kind])
		}
	}
	for names, body := range bodies {
		method, _ := reflect.TypeFor[protocol.Handler]().MethodByName(names[0])
		cmd := reflect.New(method.Type.In(0).Elem()).Interface().(protocol.Command)
		reply := &protocol.Reply{Body: reflect.New(body).Interface().(protocol.Body)}
		if !panics(func() { codec.AppendCommand(nil, cmd) }) && panics(func() { codec.AppendReply(nil, reply) }) {
			t.Errorf("browser tabs can send %s, but its reply %s cannot be encoded for them. Write //wire:KEY tabs above that struct, and run make generate", names[0], names[1])
		}
	}
	for _, one := range mixerKinds {
		if got := typeName(one.draw(newMixer(t, nil))); got != one.name {
			t.Errorf("the row %s of mixerKinds generates a %s. Correct the row in engine/cluster/fuzz_commands_test.go", one.name, got)
		}
	}
}

func panics(f func()) (did bool) {
	defer func() { did = recover() != nil }()
	f()
	return false
}

// TestMendEndsEveryFault checks that the fuzzer's commands cause every kind of broker fault, and that healAll
// clears each fault.
func TestMendEndsEveryFault(t *testing.T) {
	t.Parallel()
	met := map[string]bool{}
	for _, one := range mixerKinds {
		for seed := range uint64(20) {
			m := newMixer(t, append([]byte{2}, randomBytes(seed, 40)...)) // the first byte selects a cluster of three brokers
			m.applyAsCluster(one.draw(m))
			for i := range m.e.cluster.brokers {
				faults := reflect.ValueOf(m.e.cluster.brokers[i].brokerFaults)
				for f, value := range faults.Fields() {
					met[f.Name] = met[f.Name] || !value.IsZero()
				}
			}
			m.healAll()
			for i := range m.e.cluster.brokers {
				if b := &m.e.cluster.brokers[i]; b.brokerFaults != (brokerFaults{}) {
					t.Fatalf("after %s, healAll leaves broker %d with the faults %+v. Clear the fault in healAll in engine/cluster/fuzz_generator_test.go", one.name, b.id, b.brokerFaults)
				}
			}
		}
	}
	for f := range reflect.TypeFor[brokerFaults]().Fields() {
		if !met[f.Name] {
			t.Errorf("no command of the mixer causes the fault %s. Add such a command to mixerKinds in engine/cluster/fuzz_commands_test.go", f.Name)
		}
	}
}

// FuzzApply applies random commands to a cluster and checks the invariants after each command. Halfway through, it
// restores a snapshot into a second engine. Both engines must end with the same digest.
func FuzzApply(f *testing.F) {
	for seed := range statetest.Runs(40) {
		f.Add(randomBytes(seed, 3000))
	}
	f.Fuzz(func(t *testing.T, in []byte) {
		m := newMixer(t, in)
		m.begin()
		m.run(200)
		again := m.copy(New(Config{}))
		again.e.Restore(m.e.Snapshot())
		m.run(200)
		again.run(200)
		if m.e.Digest() != again.e.Digest() {
			t.Errorf("the original engine has the digest %x and the engine restored from a snapshot has %x, want equal digests", m.e.Digest(), again.e.Digest())
		}
	})
}
