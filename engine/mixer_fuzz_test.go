package engine

import (
	"reflect"
	"testing"

	"partita/engine/codec"
	"partita/engine/protocol"
	"partita/engine/statetest"
)

// commandKinds are the names of all commands: whatever has a handler.
func commandKinds() (kinds []string) {
	for m := range reflect.TypeFor[protocol.Handler]().Methods() {
		kinds = append(kinds, m.Name)
	}
	return kinds
}

// TestMixerDrawsEveryCommand: none is left out of the fuzzing, and each of them has been
// more than a refusal. The replies to the commands of tabs can be sent to a tab.
func TestMixerDrawsEveryCommand(t *testing.T) {
	t.Parallel()
	drawn, done := map[string]int{}, map[string]int{}
	bodies := map[[2]string]reflect.Type{}
	for seed := range uint64(60) {
		m := newMixer(t, randomBytes(seed, 4000))
		m.drawn, m.done, m.bodies = drawn, done, bodies
		m.begin()
		if seed%4 == 0 { // by chance there are hardly ever rules of access that let somebody in
			m.own(&protocol.AlterBrokerConfig{Static: true, Entries: []protocol.ConfigEntry{{Name: "authorizer.class.name", Value: "StandardAuthorizer"}, {Name: "super.users", Value: "User:a;User:b"}}})
		}
		m.run(1000)
	}
	for _, kind := range commandKinds() {
		if drawn[kind] == 0 {
			t.Errorf("the fuzzers never send %s. Add a row to mixerKinds in engine/mixer_kinds_test.go", kind)
		} else if done[kind] == 0 && kind != "Disconnect" {
			t.Errorf("%s was refused each of %d times. Give it values that make sense in engine/mixer_kinds_test.go", kind, drawn[kind])
		}
	}
	for names, body := range bodies {
		method, _ := reflect.TypeFor[protocol.Handler]().MethodByName(names[0])
		cmd := reflect.New(method.Type.In(0).Elem()).Interface().(protocol.Command)
		reply := &protocol.Reply{Body: reflect.New(body).Interface().(protocol.Body)}
		if !panics(func() { codec.AppendCommand(nil, cmd) }) && panics(func() { codec.AppendReply(nil, reply) }) {
			t.Errorf("tabs send %s, and cannot get its %s. Write //wire:KEY tabs above that struct, and run make generate", names[0], names[1])
		}
	}
	for _, one := range mixerKinds {
		if got := typeName(one.draw(newMixer(t, nil))); got != one.name {
			t.Errorf("%s draws a %s", one.name, got)
		}
	}
}

func panics(f func()) (did bool) {
	defer func() { did = recover() != nil }()
	f()
	return false
}

// TestMendEndsEveryFault: each fault that a command can bring on a broker is met, and mend ends it.
func TestMendEndsEveryFault(t *testing.T) {
	t.Parallel()
	met := map[string]bool{}
	for _, one := range mixerKinds {
		for seed := range uint64(20) {
			m := newMixer(t, append([]byte{2}, randomBytes(seed, 40)...)) // three brokers
			m.own(one.draw(m))
			for i := range m.e.cluster.brokers {
				faults := reflect.ValueOf(m.e.cluster.brokers[i].brokerFaults)
				for f, value := range faults.Fields() {
					met[f.Name] = met[f.Name] || !value.IsZero()
				}
			}
			m.mend()
			for i := range m.e.cluster.brokers {
				if b := &m.e.cluster.brokers[i]; b.brokerFaults != (brokerFaults{}) {
					t.Fatalf("%s: mend, in mixer_test.go, leaves broker %d with %+v", one.name, b.id, b.brokerFaults)
				}
			}
		}
	}
	for f := range reflect.TypeFor[brokerFaults]().Fields() {
		if !met[f.Name] {
			t.Errorf("no command of the mixer's brings about %s", f.Name)
		}
	}
}

// FuzzApply applies any commands to a cluster, and checks it after each. Half way it
// goes on from a snapshot as well.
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
			t.Errorf("digest %x, and from a snapshot %x", m.e.Digest(), again.e.Digest())
		}
	})
}
