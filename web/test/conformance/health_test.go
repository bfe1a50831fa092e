package conformance

import (
	"fmt"
	"log/slog"
	"net"
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/diagnosis"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller"
	"partita/web/monitor/poller/pollertest"
)

// watchedTrio is a cluster of three Apache Kafka brokers with ACLs. The user ann reaches each broker through a
// proxy, on a listener with SASL.
type watchedTrio struct {
	*trio
	proxies [3]*delayProxy
}

// watchedSettings overrides the usual settings of a broker. Its arguments are the ports of the plain listener, of
// the SASL listener, of the controller, and of the proxy.
const watchedSettings = `listeners=PLAINTEXT://127.0.0.1:%[1]d,USERS://127.0.0.1:%[2]d,CONTROLLER://127.0.0.1:%[3]d
advertised.listeners=PLAINTEXT://127.0.0.1:%[1]d,USERS://127.0.0.1:%[4]d
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,USERS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
sasl.enabled.mechanisms=PLAIN
listener.name.users.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_ann="a";
allow.everyone.if.no.acl.found=false
auto.create.topics.enable=false
offsets.topic.replication.factor=3
transaction.state.log.replication.factor=3
`

func newWatchedTrio(t *testing.T) *watchedTrio {
	w := &watchedTrio{}
	w.trio = apacheTrioWith(t, func(i, port, control int) (string, error) {
		users, err := pollertest.ReservePort()
		w.proxies[i] = newDelayProxy(t, users)
		return fmt.Sprintf(watchedSettings, port, users, control, w.proxies[i].Addr().(*net.TCPAddr).Port), err
	})
	admin := kadm.NewClient(w.franz(t))
	pollertest.Until(t, "the cluster has three brokers", func() bool {
		brokers, err := admin.ListBrokers(t.Context())
		return err == nil && len(brokers) == 3
	})
	return w
}

// prepare creates the topic and the permissions that each case starts with.
func (w *watchedTrio) prepare(t *testing.T, final bool) *pollertest.Cluster {
	c := &pollertest.Cluster{T: t, Watcher: "User:ann", Options: []kgo.Opt{kgo.SeedBrokers(w.addr)}, Kill: func(brokers ...int32) {
		for _, id := range brokers {
			w.signal(t, id, "KILL")
		}
	}}
	c.Prepare(final)
	return c
}

func (w *watchedTrio) signal(t *testing.T, broker int32, name string) {
	if err := w.brokers[broker-firstBroker].signal(name); err != nil {
		t.Fatal(err)
	}
}

// dial connects as the user ann.
func (w *watchedTrio) dial(t *testing.T) *client.Cluster {
	cluster, err := client.Dial(t.Context(), client.Options{Servers: []string{w.proxies[0].Addr().String()}, User: "ann", Password: "a",
		Timeout: 10 * time.Second, Only: client.Looking})
	if err != nil {
		t.Fatal(err)
	}
	return cluster
}

// check fails the test unless the first or the second run of "partita health" has the expected result.
func (w *watchedTrio) check(t *testing.T, want *pollertest.Verdict) {
	t.Helper()
	for round := range 2 {
		cluster := w.dial(t)
		status, err := poller.Health(t.Context(), cluster, want.Ignore)
		cluster.Close()
		t.Logf("round %d: verdict %s, lags %v, error %v\n%s", round+1, status.Verdict, status.Lags, err, pollertest.Sentences(&status.Report))
		if err == nil && want.Matches(&status.Report, status.Lags) {
			return
		}
	}
	t.Errorf("after two rounds, want the verdict %s, the lag %d and the sentences %q", want.Want, want.Lag, want.Says)
}

// look opens a room with one viewer. The returned function waits for the room's next poll and returns the diagnosis.
func (w *watchedTrio) look(t *testing.T) func() poller.Status {
	r, err := poller.New(t.Context(), w.dial(t), poller.Config{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Stop)
	v, last := pollertest.Enter(t, r, room.RoleViewer, room.Owner, ""), "-"
	next := func() poller.Status {
		v.Pull("orders")
		status := r.Status(t.Context())
		if text := pollertest.Sentences(&status.Report); text != last {
			last = text
			t.Logf("%s: verdict %s\n%s", status.At.Format(time.TimeOnly), status.Verdict, text)
		}
		return status
	}
	pollertest.Until(t, "the cluster is well", func() bool { return next().Verdict == diagnosis.Well })
	return next
}

// causeOf returns the cause of the given kind, or nil.
func causeOf(status poller.Status, kind diagnosis.Kind) *diagnosis.Cause {
	if i := slices.IndexFunc(status.Causes, func(c diagnosis.Cause) bool { return c.Kind == kind }); i >= 0 {
		return &status.Causes[i]
	}
	return nil
}

// TestHealth checks the diagnosis of three Apache Kafka brokers in each case of pollertest.Verdicts, with a slow
// broker, and with a frozen controller. It also checks the answers to "What helps?".
func TestHealth(t *testing.T) {
	w := newWatchedTrio(t)
	run := func(final bool) {
		for _, row := range pollertest.Verdicts {
			if row.Final == final {
				t.Run(row.Name, func(t *testing.T) {
					row.Cause(w.prepare(t, final))
					w.check(t, &row)
				})
			}
		}
	}
	run(false)
	t.Run("a broker is slow", w.testSlowBroker)
	t.Run("the controller is frozen", w.testFrozenController)
	run(true)
}

// testSlowBroker varies a broker's response time around the threshold for "slow". The reported cause and its start
// time must not change.
func (w *watchedTrio) testSlowBroker(t *testing.T) {
	w.prepare(t, false)
	next, delay := w.look(t), &w.proxies[2].delay
	defer delay.Store(0)
	delay.Store(int64(300 * time.Millisecond)) // in each direction
	w.check(t, &pollertest.Verdict{Want: diagnosis.Wrong, Kind: diagnosis.Slow, Says: []string{"Broker 103 is slow"}, Lag: -1})
	var first *diagnosis.Cause
	pollertest.Until(t, "the room reports the slow broker", func() bool {
		first = causeOf(next(), diagnosis.Slow)
		return first != nil
	})
	for _, ms := range []time.Duration{150, 150, 150, 150, 300, 0, 0, 300} {
		delay.Store(int64(ms * time.Millisecond))
		if now := causeOf(next(), diagnosis.Slow); now == nil || now.Since != first.Since {
			t.Errorf("with a delay of %d ms: got the cause %+v, want the cause that began at %v", ms, now, first.Since)
		}
	}
}

// testFrozenController freezes the broker that is the active controller. After the new controller has fenced that
// broker, the room must not claim that no controller answers.
func (w *watchedTrio) testFrozenController(t *testing.T) {
	w.prepare(t, false)
	next, cluster := w.look(t), w.dial(t)
	defer cluster.Close()
	id, err := cluster.Controller(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	w.signal(t, id, "STOP")
	pollertest.Until(t, "the frozen broker is fenced", func() bool { return causeOf(next(), diagnosis.Down) != nil })
	next() // the first round after the change
	for range 10 {
		if status := next(); causeOf(status, diagnosis.Uncontrolled) != nil || status.Verdict != diagnosis.Wrong {
			t.Errorf("got the verdict %s with %s, want wrong without a missing controller", status.Verdict, pollertest.Sentences(&status.Report))
		}
	}
	w.signal(t, id, "CONT")
	pollertest.Until(t, "the cluster is well again", func() bool { return next().Verdict == diagnosis.Well })
}
