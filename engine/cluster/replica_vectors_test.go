package cluster

import (
	"slices"
	"strconv"
	"testing"

	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/vectortest"
)

// replState is the partition state that a test case expects. Nil fields are not compared.
type replState struct {
	Leader             *int32
	LeaderEpoch        *int32
	ISR                []int32
	ConsumerVisibleEnd *protocol.Offset
	Replicas           map[string]struct {
		LogEndOffset  *protocol.Offset
		HighWatermark *protocol.Offset
		Epochs        [][2]int64
	}
}

type replAnswer struct {
	Call       string
	Error      string
	Code       protocol.Code
	BaseOffset *protocol.Offset
}

type replCase struct {
	Config struct {
		Replicas              []int32
		MinInsyncReplicas     int64
		UncleanLeaderElection bool
		Initial               *struct {
			Leader         int32
			LeaderEpoch    int32
			ISR            []int32
			Logs           map[string][]int32
			HighWatermarks map[string]protocol.Offset
		}
	}
	InitialState replState
	Steps        []replStep
}

type replStep struct {
	Op                 string
	Acks               int16
	Count              int
	Call               string
	TimeoutMs          int32
	Replica            int32
	Ms                 protocol.Time
	Broker             int32
	To                 int32 // target broker; 0 means the leader according to the client or follower
	Offset             protocol.Offset
	CurrentLeaderEpoch *int32
	Epoch, LeaderEpoch *int32 // the epoch for offsetForLeaderEpoch; vectors use either name
	Expect             struct {
		replAnswer
		Ok               bool
		Offset           *protocol.Offset
		Pending          string
		NoResponse       bool // no broker is available to answer
		Epoch            *int32
		LeaderEpoch      *int32
		EndOffset        *protocol.Offset
		FetchOffset      *protocol.Offset
		LastFetchedEpoch *int32
		Records          *int
		ResponseHW       *protocol.Offset `json:"responseHighWatermark"`
		HighWatermark    *protocol.Offset
		DivergingEpoch   *struct {
			Epoch     int32
			EndOffset protocol.Offset
		}
		TruncatedTo *protocol.Offset
		Unclean     bool
		Completed   []replAnswer
		State       replState
	}
}

// replRun runs one test case. Followers fetch only in a fetch step. Broker 104 is the controller and never fails.
type replRun struct {
	*testCluster
	id    protocol.TopicID
	p     *partition
	calls map[string]protocol.Token
	seen  map[protocol.Token]bool
}

const replBroker = protocol.FirstBroker - 1 // the vectors count brokers from 1

func TestVectorsReplicationScenarios(t *testing.T) {
	vectortest.Each(t, "replication_scenarios", checkReplication)
}

func checkReplication(t *testing.T, c replCase) {
	r := &replRun{testCluster: startCluster(t, 4, 0, "auto.leader.rebalance.enable=false"), calls: map[string]protocol.Token{}, seen: map[protocol.Token]bool{}}
	r.e.cluster.manual = true
	r.e.cluster.controller = protocol.FirstBroker + 3
	r.e.cluster.brokers[3].since = -1 // shifts the heartbeat times of broker 104, which this test does not check
	ids := slices.Clone(c.Config.Replicas)
	for i := range ids {
		ids[i] += replBroker
	}
	min := max(c.Config.MinInsyncReplicas, 1)
	body := r.must(&protocol.CreateTopic{Name: "t", Replicas: [][]int32{ids}, Config: []protocol.ConfigEntry{
		{Name: "min.insync.replicas", Value: strconv.Itoa(int(min))},
		{Name: "unclean.leader.election.enable", Value: strconv.FormatBool(c.Config.UncleanLeaderElection)}}}).Body
	r.id = body.(*protocol.CreateTopicReply).Topic
	r.p = r.e.partitionAt(r.id, 0)
	r.p.replication()
	if in := c.Config.Initial; in != nil {
		r.presetLogs(c)
	}
	r.settle()
	r.compare("before the steps", c.InitialState)
	for i := range c.Steps {
		r.step(i, &c.Steps[i])
	}
}

// presetLogs gives each replica the initial log of the test case.
func (r *replRun) presetLogs(c replCase) {
	in := c.Config.Initial
	rep := r.p.rep
	reg := *rep.reg()
	reg.epoch = in.LeaderEpoch
	if in.Leader != 0 {
		reg.leader = in.Leader + replBroker
	}
	if in.ISR != nil {
		reg.isr = nil
		for _, id := range in.ISR {
			reg.isr = append(reg.isr, id+replBroker)
		}
	}
	rep.regs[len(rep.regs)-1] = &reg
	lead := rep.at(reg.leader)
	r.p.makeMain(lead)
	write := func(epochs []int32) *partition {
		p := &partition{topic: r.p.topic, index: 0}
		for _, epoch := range epochs {
			p.epoch = epoch
			b := batchOf(0, "x")
			h := mustParse(b)
			r.e.append(0, p, b, &h, false)
		}
		return p
	}
	own := in.Logs[strconv.Itoa(int(reg.leader-replBroker))]
	r.p.Log = write(own).Log
	for _, o := range rep.replicas {
		name := strconv.Itoa(int(o.broker - replBroker))
		epochs := in.Logs[name]
		o.hw = in.HighWatermarks[name]
		same := 0
		for i, epoch := range epochs {
			o.epochs = o.epochs.Assign(epoch, protocol.Offset(i))
			if same == i && i < len(own) && own[i] == epoch {
				same++
			}
		}
		o.leo = protocol.Offset(len(epochs))
		if all := write(epochs); same < len(epochs) {
			o.tail = &commitlog.Log{Start: protocol.Offset(same), End: protocol.Offset(same)}
			o.tail.AppendRange(&all.Log, protocol.Offset(same), o.leo)
		}
	}
	// Apply the metadata directly, because the metadata log has no record for a partition with one replica.
	for _, o := range slices.Clone(rep.replicas) {
		r.e.applyPartitionMetadata(r.e.brokerAt(o.broker), r.p)
	}
}

func (r *replRun) settle() {
	r.e.Tick(r.now)
	r.collectReady()
}

func (r *replRun) step(i int, s *replStep) {
	r.t.Helper()
	at := "step " + strconv.Itoa(i+1) + ", " + s.Op
	want := &s.Expect
	reply, answered := protocol.Reply{}, true
	switch s.Op {
	case "produce":
		values := make([]string, s.Count)
		if s.TimeoutMs == 0 {
			s.TimeoutMs = 120_000
		}
		tok := r.at(r.broker(s.To), &protocol.Produce{Topic: r.id, Acks: s.Acks, TimeoutMs: s.TimeoutMs, Batch: batchOf(r.now, values...)})
		reply, answered = r.bodies[tok]
		r.calls[s.Call], r.seen[tok] = tok, true
		if want.Pending == "" && want.BaseOffset != nil && reply.Offset != *want.BaseOffset {
			r.t.Fatalf("%s: got base offset %d, which differs from the vector", at, reply.Offset)
		}
	case "fetch":
		r.fetch(at, s)
	case "consumerFetch":
		f := protocol.FetchPart{Topic: r.id, Offset: s.Offset, MaxBytes: 1 << 20}
		if s.CurrentLeaderEpoch != nil {
			f.CheckEpoch, f.LeaderEpoch = true, *s.CurrentLeaderEpoch
		}
		if reply, answered = r.request(s.To, &protocol.Fetch{Parts: []protocol.FetchPart{f}, MaxBytes: 1 << 20}); !answered {
			break
		}
		got := reply.Body.(*protocol.FetchReply).Parts[0]
		reply.Code = got.Code
		n := 0
		for b := got.Records; len(b) > 0; {
			h := mustParse(b)
			n += int(h.Count)
			b = b[h.Size():]
		}
		if want.Records != nil && n != *want.Records || want.HighWatermark != nil && got.HighWatermark != *want.HighWatermark {
			r.t.Fatalf("%s: got %d records and high watermark %d, which differs from the vector", at, n, got.HighWatermark)
		}
	case "advance":
		r.now += s.Ms
		r.settle()
		if l := r.p.rep.main.lead; l != nil {
			r.e.shrinkISR(r.p, r.p.rep.main)
		}
	case "brokerDown":
		r.must(&protocol.CrashBroker{Broker: s.Broker + replBroker})
		r.e.fence(r.e.brokerAt(s.Broker + replBroker))
	case "brokerUp":
		r.must(&protocol.StartBroker{Broker: s.Broker + replBroker})
	case "electUnclean", "electPreferred":
		reply.Code = r.must(&protocol.ElectLeaders{Unclean: s.Op == "electUnclean", Partitions: []protocol.TopicPartition{{Topic: "t", Partition: 0}}}).Body.(*protocol.ElectLeadersReply).Partitions[0].Code
	case "listOffsetsLatest":
		reply, answered = r.request(s.To, &protocol.ListOffsets{Topic: r.id, Timestamp: protocol.TimestampLatest})
		if want.Offset != nil && reply.Offset != *want.Offset {
			r.t.Fatalf("%s: got offset %d, which differs from the vector", at, reply.Offset)
		}
	case "offsetForLeaderEpoch":
		c := &protocol.OffsetForLeaderEpoch{Topic: r.id}
		for _, epoch := range []*int32{s.Epoch, s.LeaderEpoch} {
			if epoch != nil {
				c.Epoch = *epoch
			}
		}
		if s.CurrentLeaderEpoch != nil {
			c.CheckEpoch, c.Current = true, *s.CurrentLeaderEpoch
		}
		reply, answered = r.request(s.To, c)
		got, _ := reply.Body.(*protocol.OffsetForLeaderEpochReply)
		if got == nil {
			got = &protocol.OffsetForLeaderEpochReply{Epoch: -1, End: -1}
		}
		for _, epoch := range []*int32{want.Epoch, want.LeaderEpoch} {
			if epoch != nil && got.Epoch != *epoch {
				r.t.Fatalf("%s: got %v with epoch %d, want epoch %d", at, reply.Code, got.Epoch, *epoch)
			}
		}
		for _, end := range []*protocol.Offset{want.EndOffset, want.Offset} {
			if end != nil && got.End != *end {
				r.t.Fatalf("%s: epoch %d ends at %d, want %d", at, got.Epoch, got.End, *end)
			}
		}
	default:
		r.t.Fatalf("%s: unknown op in the test vector", at)
	}
	r.settle()
	if waits := want.Pending != "" || want.NoResponse; s.Op != "fetch" && waits == answered {
		r.t.Fatalf("%s: got answered=%v, want the opposite", at, answered)
	}
	if s.Op != "fetch" && answered && want.Error != "" && (reply.Code != want.Code && want.Code != 0 || reply.Code.String() != want.Error) {
		r.t.Fatalf("%s: got %v, want %s", at, reply.Code, want.Error)
	}
	for _, done := range want.Completed {
		got, ok := r.bodies[r.calls[done.Call]]
		if !ok || got.Code.String() != done.Error || done.BaseOffset != nil && got.Offset != *done.BaseOffset {
			r.t.Fatalf("%s: call %s: got answered=%v with reply %+v, which differs from the vector", at, done.Call, ok, got)
		}
	}
	r.compare(at, want.State)
}

// broker converts a broker id of the test case to the engine's broker id. The id 0, which means the responsible
// broker, is unchanged.
func (r *replRun) broker(id int32) int32 {
	if id == 0 {
		return 0
	}
	return id + replBroker
}

// request sends a command, and returns the reply and whether the reply came at once.
func (r *replRun) request(to int32, cmd protocol.Command) (reply protocol.Reply, answered bool) {
	r.t.Helper()
	reply, answered = r.bodies[r.at(r.broker(to), cmd)]
	return reply, answered
}

// fetch runs one fetch of a follower and applies the response. No response is expected if the follower or its
// target is down, or if the follower has no leader.
func (r *replRun) fetch(at string, s *replStep) {
	r.t.Helper()
	o := r.p.rep.at(s.Replica + replBroker)
	r.e.startFetch(r.p, o)
	f := &o.fetch
	want := &s.Expect
	if want.FetchOffset != nil && f.offset != *want.FetchOffset || want.LastFetchedEpoch != nil && f.last != *want.LastFetchedEpoch {
		r.t.Fatalf("%s: the follower fetches offset %d with last epoch %d, which differs from the vector", at, f.offset, f.last)
	}
	if s.To != 0 {
		f.to = r.broker(s.To)
	}
	if s.CurrentLeaderEpoch != nil {
		f.epoch = *s.CurrentLeaderEpoch
	}
	there := r.e.brokerAt(f.to)
	if silent := there == nil || !there.isUp() || !r.e.brokerAt(o.broker).isUp(); silent || want.NoResponse {
		if silent != want.NoResponse {
			r.t.Fatalf("%s: got noResponse=%v, want the opposite", at, silent)
		}
		return
	}
	r.e.serveFollower(r.p, r.p.rep.at(f.to), o)
	switch {
	case want.Error != "" && f.code.String() != want.Error, f.code != want.Code && want.Code != protocol.None:
		r.t.Fatalf("%s: got error code %v, which differs from the vector", at, f.code)
	case want.Records != nil && f.end-f.offset != protocol.Offset(*want.Records), want.ResponseHW != nil && f.hw != *want.ResponseHW:
		r.t.Fatalf("%s: got %d records and high watermark %d, which differs from the vector", at, f.end-f.offset, f.hw)
	case (f.forkAt >= 0) != (want.DivergingEpoch != nil):
		r.t.Fatalf("%s: got divergence at offset %d (-1 is none), but the vector disagrees on whether the logs diverge", at, f.forkAt)
	case f.forkAt >= 0 && (f.fork != want.DivergingEpoch.Epoch || f.forkAt != want.DivergingEpoch.EndOffset):
		r.t.Fatalf("%s: got diverging epoch %d with end offset %d, which differs from the vector", at, f.fork, f.forkAt)
	}
	r.e.handleFetchResponse(r.p, o)
	if want.TruncatedTo != nil && o.leo != *want.TruncatedTo {
		r.t.Fatalf("%s: the follower truncated to offset %d, which differs from the vector", at, o.leo)
	}
}

func (r *replRun) compare(at string, want replState) {
	r.t.Helper()
	reg := r.p.rep.reg()
	leader := reg.leader
	if leader > 0 {
		leader -= replBroker
	}
	var isr []int32
	for _, id := range reg.isr {
		isr = append(isr, id-replBroker)
	}
	slices.Sort(isr)
	if want.Leader != nil && leader != *want.Leader || want.LeaderEpoch != nil && reg.epoch != *want.LeaderEpoch || want.ISR != nil && !slices.Equal(isr, want.ISR) {
		r.t.Fatalf("%s: got leader %d, epoch %d and ISR %v, which differs from the vector", at, leader, reg.epoch, isr)
	}
	if want.ConsumerVisibleEnd != nil && r.p.highWatermark() != *want.ConsumerVisibleEnd {
		r.t.Fatalf("%s: consumers see up to %d, want %d", at, r.p.highWatermark(), *want.ConsumerVisibleEnd)
	}
	for name, w := range want.Replicas {
		id, _ := strconv.Atoi(name)
		o := r.p.rep.at(int32(id) + replBroker)
		var epochs [][2]int64
		for _, s := range o.epochs {
			epochs = append(epochs, [2]int64{int64(s.Epoch), int64(s.Start)})
		}
		if w.LogEndOffset != nil && o.leo != *w.LogEndOffset || w.HighWatermark != nil && o.hw != *w.HighWatermark || w.Epochs != nil && !slices.Equal(epochs, w.Epochs) {
			r.t.Fatalf("%s: replica %s has log end %d, high watermark %d and epochs %v, which differs from the vector", at, name, o.leo, o.hw, epochs)
		}
	}
}
