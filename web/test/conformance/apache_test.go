package conformance

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"partita/engine/kafka/protocol"
	"partita/web/test/testkit"
)

// firstBroker is the id of the first broker in both Apache Kafka and Partita, so that tools print the same output.
const firstBroker = 101

// settings are the broker settings for every test cluster. They include the settings of Partita's live rooms,
// small internal topics, and no initial rebalance delay.
var settings = []protocol.ConfigEntry{
	{Name: "log.retention.bytes", Value: "8388608"},
	{Name: "log.segment.bytes", Value: "1048576"},
	{Name: "offsets.topic.segment.bytes", Value: "1048576"},
	{Name: "log.retention.check.interval.ms", Value: "10000"},

	{Name: "group.initial.rebalance.delay.ms", Value: "0"},
	{Name: "offsets.topic.num.partitions", Value: "4"},
	{Name: "offsets.topic.replication.factor", Value: "1"},
	{Name: "transaction.state.log.num.partitions", Value: "4"},
	{Name: "transaction.state.log.replication.factor", Value: "1"},
	{Name: "transaction.state.log.min.isr", Value: "1"},
	{Name: "share.coordinator.state.topic.num.partitions", Value: "4"},
	{Name: "share.coordinator.state.topic.replication.factor", Value: "1"},
	{Name: "share.coordinator.state.topic.min.isr", Value: "1"},
	{Name: "group.consumer.heartbeat.interval.ms", Value: "500"},
	{Name: "group.consumer.session.timeout.ms", Value: "6000"},
	{Name: "group.consumer.min.heartbeat.interval.ms", Value: "500"},
	{Name: "group.consumer.min.session.timeout.ms", Value: "6000"},
	{Name: "group.share.min.heartbeat.interval.ms", Value: "5000"},
	{Name: "group.share.min.session.timeout.ms", Value: "45000"},
	{Name: "group.share.heartbeat.interval.ms", Value: "5000"}, // Kafka's default; live rooms use a shorter interval
	{Name: "group.share.session.timeout.ms", Value: "45000"},
	{Name: "group.consumer.assignment.interval.ms", Value: "0"}, // the scenario "interval" sets its own value
	{Name: "group.share.assignment.interval.ms", Value: "0"},
	{Name: "log.cleaner.backoff.ms", Value: "500"},
	{Name: "authorizer.class.name", Value: "org.apache.kafka.metadata.authorizer.StandardAuthorizer"},
	{Name: "super.users", Value: "User:ANONYMOUS"},
	{Name: "allow.everyone.if.no.acl.found", Value: "true"}, // a room's scripts run without a user name
}

// apache is one Apache Kafka process, which is both a broker and a controller.
type apache struct {
	addr string
	away string // address of the second listener, which advertises farAway
	stop func()
	log  *bytes.Buffer // the broker's output; read it only after stop

	config, dir string
	in          io.WriteCloser // stdin of the shell that runs the broker; takes the name of a signal
	cmd         *exec.Cmd
}

// farAway is the address that a broker advertises on its second listener. The host does not exist. This imitates a
// broker that advertises localhost to clients on other machines.
const farAway = "broker.invalid:9092"

// startApache starts a new Apache Kafka cluster with one broker, and waits until the broker accepts connections.
func startApache(ctx context.Context, settings []protocol.ConfigEntry) (*apache, error) {
	port, err := testkit.ReservePort()
	if err != nil {
		return nil, err
	}
	control, err := testkit.ReservePort()
	if err != nil {
		return nil, err
	}
	away, err := testkit.ReservePort()
	if err != nil {
		return nil, err
	}
	a, err := newApache(ctx, firstBroker, port, away, control, fmt.Sprintf("%d@127.0.0.1:%d", firstBroker, control), settings)
	if err != nil {
		return nil, err
	}
	return a, errors.Join(a.serve(ctx), a.wait(ctx))
}

// newApache writes a broker's config and formats its log directory, but does not start the broker. The parameter
// away is the port of the second listener. If that listener is not needed, pass 0 to use any free port.
func newApache(ctx context.Context, id, port, away, control int, voters string, settings []protocol.ConfigEntry) (*apache, error) {
	dir, err := os.MkdirTemp("", "partita-referee")
	if err != nil {
		return nil, err
	}
	a := &apache{addr: fmt.Sprintf("127.0.0.1:%d", port), away: fmt.Sprintf("127.0.0.1:%d", away),
		log: new(bytes.Buffer), dir: dir, config: filepath.Join(dir, "server.properties")}
	a.stop = func() { os.RemoveAll(dir) }
	if err := os.WriteFile(a.config, properties(id, port, away, control, voters, filepath.Join(dir, "data"), settings), 0o600); err != nil {
		return nil, err
	}
	// Partita has no streams groups, so the referee turns them off too.
	format, err := java(ctx, "kafka.tools.StorageTool", "format", "--cluster-id", "cGFydGl0YS1yZWZlcmVlMQ", "--config", a.config, "--feature", "streams.version=0")
	if err != nil {
		return nil, err
	}
	if text, err := format.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("formatting: %w\n%s", err, text)
	}
	return a, nil
}

// properties returns the contents of a broker's server.properties file.
func properties(id, port, away, control int, voters, data string, settings []protocol.ConfigEntry) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "process.roles=broker,controller\nnode.id=%d\ncontroller.quorum.voters=%s\n", id, voters)
	fmt.Fprintf(&b, "listeners=PLAINTEXT://127.0.0.1:%d,AWAY://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d\ncontroller.listener.names=CONTROLLER\n", port, away, control)
	fmt.Fprintf(&b, "advertised.listeners=PLAINTEXT://127.0.0.1:%d,AWAY://%s\nlistener.security.protocol.map=PLAINTEXT:PLAINTEXT,AWAY:PLAINTEXT,CONTROLLER:PLAINTEXT\n", port, farAway)
	fmt.Fprintf(&b, "log.dirs=%s\n", data)
	fmt.Fprintf(&b, "log.cleaner.dedupe.buffer.size=4194304\nlog.initial.task.delay.ms=500\ntransaction.abort.timed.out.transaction.cleanup.interval.ms=500\nnum.network.threads=1\nnum.io.threads=2\n")
	for _, s := range settings {
		fmt.Fprintf(&b, "%s=%s\n", s.Name, s.Value)
	}
	return b.Bytes()
}

// serve starts the broker under a shell. The shell kills the broker when its stdin closes, so the broker never
// outlives the test process.
func (a *apache) serve(ctx context.Context) error {
	broker, err := java(ctx, "kafka.Kafka", a.config)
	if err != nil {
		return err
	}
	cmd := exec.Command("sh", append([]string{"-c", `"$@" & read -r signal; kill -"${signal:-KILL}" $!; wait`, "sh"}, broker.Args...)...)
	cmd.Stdout, cmd.Stderr = a.log, a.log
	in, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	a.in, a.cmd = in, cmd
	a.stop = func() {
		if in != nil {
			in.Close()
			cmd.Wait()
		}
		os.RemoveAll(a.dir)
	}
	return err
}

// shutDown stops the broker gracefully. serve can start it again.
func (a *apache) shutDown() error {
	_, err := io.WriteString(a.in, "TERM\n")
	a.cmd.Wait() // ignore the exit status, which only reflects the SIGTERM
	return err
}

// wait waits until the broker accepts connections or ctx is done.
func (a *apache) wait(ctx context.Context) error {
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		conn, err := net.Dial("tcp", a.addr)
		if err == nil {
			return conn.Close()
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			a.stop()
			log, _ := io.ReadAll(a.log)
			return fmt.Errorf("Apache Kafka did not start: %w\n%s", ctx.Err(), strings.TrimSpace(string(log)))
		}
	}
}
