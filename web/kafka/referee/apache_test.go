package referee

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

	"partita/engine/protocol"
)

// firstBroker is the id of the first broker everywhere, so that tools print the same.
const firstBroker = 101

// settings are what all clusters are started with: what Partita's live rooms set, small
// internal topics, and no waiting for a group's second member.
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
	{Name: "group.share.heartbeat.interval.ms", Value: "5000"}, // as by default; live rooms have less
	{Name: "group.share.session.timeout.ms", Value: "45000"},
	{Name: "group.consumer.assignment.interval.ms", Value: "0"}, // the act "interval" has its own
	{Name: "group.share.assignment.interval.ms", Value: "0"},
	{Name: "log.cleaner.backoff.ms", Value: "500"},
	{Name: "authorizer.class.name", Value: "org.apache.kafka.metadata.authorizer.StandardAuthorizer"},
	{Name: "super.users", Value: "User:ANONYMOUS"},
	{Name: "allow.everyone.if.no.acl.found", Value: "true"}, // scripts in a room have no name
}

// apache is a cluster of Apache Kafka's with one broker, which is the controller as well.
type apache struct {
	addr string
	away string // another way in, for those who are to be told farAway
	stop func()
	log  *bytes.Buffer // to be read after stop

	config, dir string
	in          io.WriteCloser // of the shell that the broker runs under
	cmd         *exec.Cmd
}

// farAway is what a broker advertises to those who come in by its second listener. There is no
// such host, as for another machine there is none that is called localhost.
const farAway = "broker.invalid:9092"

// freePort is a port of this machine that nobody uses.
func freePort() (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port, nil
}

// startApache formats a new cluster and waits until its broker answers.
func startApache(ctx context.Context) (*apache, error) {
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	control, err := freePort()
	if err != nil {
		return nil, err
	}
	away, err := freePort()
	if err != nil {
		return nil, err
	}
	a, err := newApache(ctx, firstBroker, port, away, control, fmt.Sprintf("%d@127.0.0.1:%d", firstBroker, control))
	if err != nil {
		return nil, err
	}
	return a, errors.Join(a.serve(ctx), a.wait(ctx))
}

// newApache makes a broker, with its log formatted. Where nobody comes in by the second listener its
// port is 0: any.
func newApache(ctx context.Context, id, port, away, control int, voters string) (*apache, error) {
	dir, err := os.MkdirTemp("", "partita-referee")
	if err != nil {
		return nil, err
	}
	a := &apache{addr: fmt.Sprintf("127.0.0.1:%d", port), away: fmt.Sprintf("127.0.0.1:%d", away),
		log: new(bytes.Buffer), dir: dir, config: filepath.Join(dir, "server.properties")}
	a.stop = func() { os.RemoveAll(dir) }
	if err := os.WriteFile(a.config, properties(id, port, away, control, voters, filepath.Join(dir, "data")), 0o600); err != nil {
		return nil, err
	}
	format, err := java(ctx, "kafka.tools.StorageTool", "format", "--cluster-id", "cGFydGl0YS1yZWZlcmVlMQ", "--config", a.config)
	if err != nil {
		return nil, err
	}
	if text, err := format.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("formatting: %w\n%s", err, text)
	}
	return a, nil
}

// properties is a broker's file of settings.
func properties(id, port, away, control int, voters, data string) []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "process.roles=broker,controller\nnode.id=%d\ncontroller.quorum.voters=%s\n", id, voters)
	fmt.Fprintf(&b, "listeners=PLAINTEXT://127.0.0.1:%d,AWAY://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d\ncontroller.listener.names=CONTROLLER\n", port, away, control)
	fmt.Fprintf(&b, "advertised.listeners=PLAINTEXT://127.0.0.1:%d,AWAY://%s\nlistener.security.protocol.map=PLAINTEXT:PLAINTEXT,AWAY:PLAINTEXT,CONTROLLER:PLAINTEXT\n", port, farAway)
	fmt.Fprintf(&b, "log.dirs=%s\ngroup.consumer.min.heartbeat.interval.ms=500\ngroup.consumer.min.session.timeout.ms=6000\n", data)
	fmt.Fprintf(&b, "log.cleaner.dedupe.buffer.size=4194304\nlog.initial.task.delay.ms=500\ntransaction.abort.timed.out.transaction.cleanup.interval.ms=500\nnum.network.threads=1\nnum.io.threads=2\n")
	for _, s := range settings {
		fmt.Fprintf(&b, "%s=%s\n", s.Name, s.Value)
	}
	return b.Bytes()
}

// tell makes a broker, before it is served, tell everybody to come to another port than its own.
func (a *apache) tell(own, port int) error {
	text, err := os.ReadFile(a.config)
	if err != nil {
		return err
	}
	const told = "advertised.listeners=PLAINTEXT://127.0.0.1:"
	return os.WriteFile(a.config, bytes.Replace(text, fmt.Append(nil, told, own), fmt.Append(nil, told, port), 1), 0o600)
}

// serve runs the broker under a shell that kills it when this process ends, however it
// ends: then the shell's input is closed.
func (a *apache) serve(ctx context.Context) error {
	broker, err := java(ctx, "kafka.Kafka", a.config)
	if err != nil {
		return err
	}
	cmd := exec.Command("sh", append([]string{"-c", `"$@" & while read -r how; do kill -$how $!; [ $how = TERM ] && break; done; [ "$how" ] || kill -9 $!; wait`, "sh"}, broker.Args...)...)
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

// shutDown stops the broker in good order; serve starts it again.
func (a *apache) shutDown() error {
	_, err := io.WriteString(a.in, "TERM\n")
	a.cmd.Wait() // its status says that it was told to
	return err
}

// signal sends the broker's process one that it survives: STOP or CONT.
func (a *apache) signal(name string) error {
	_, err := io.WriteString(a.in, name+"\n")
	return err
}

// wait waits until the broker takes connections, or ctx is done.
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
