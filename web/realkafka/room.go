package realkafka

import (
	"context"
	"crypto/rand"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
)

// Code is the room code of the demo. It hides a simulated room with the same code.
const Code = "cluster"

// DefaultName is the usual name of the demo's topic and of its group.
const DefaultName = "partita-demo"

// Config holds the options for Open. All fields must be set.
type Config struct {
	Connection
	Topic, Group string
	Log          *slog.Logger
}

// Room is the rebalance demo on a real cluster. It speaks the session protocol of package room.
type Room struct {
	config   Config
	log      *slog.Logger
	client   *kgo.Client // the poller, the producer and the tail share this client
	admin    *admin
	producer producer
	tail     tail
	latest   atomic.Pointer[snapshot]

	arrivals, groupLimit, readLimit *limit.Limiter // the rates of all tabs together

	ctx          context.Context // ends when the room stops
	cancel       context.CancelFunc
	running      sync.WaitGroup
	firstSession chan struct{} // wakes the poller of a room that was empty

	mu          sync.Mutex
	sessions    map[room.Session]*session
	lastSession room.Session
	tabs        []*tab // also disconnected tabs; the newest is last
	history     history
	trouble     string                // the warning for visitors; may be empty
	frames      map[stage.View][]byte // the encoded frames of the latest snapshot
}

// Open prepares the cluster for the demo, and starts the demo. It waits at most a minute for a cluster that is still
// starting. It refuses a topic that has other programs' records, and a group that reads other topics. Its errors tell
// the operator what to do. Call Stop to end the room.
func Open(ctx context.Context, config Config) (*Room, error) {
	r := &Room{
		config: config, log: config.Log.With("room", Code),
		producer:     producer{id: rand.Text()},
		tail:         tail{partitions: map[int32][]tailRecord{}},
		arrivals:     limit.NewLimiter(arrivalRate, arrivalBurst, nil),
		groupLimit:   limit.NewLimiter(allGroupRate, 2*allGroupRate, nil),
		readLimit:    limit.NewLimiter(allReadRate, 2*allReadRate, nil),
		firstSession: make(chan struct{}, 1),
		sessions:     map[room.Session]*session{},
	}
	r.ctx, r.cancel = context.WithCancel(context.WithoutCancel(ctx))
	client, err := config.newClient(roomRequests, append(tailOptions(), kgo.WithContext(r.ctx), kgo.MaxBufferedRecords(maxUnsent))...)
	if err != nil {
		r.cancel()
		return nil, err
	}
	r.client = client
	if err := r.setUp(ctx); err != nil {
		r.Stop()
		return nil, err
	}
	r.running.Go(func() { r.poll(r.ctx) })
	r.running.Go(func() { r.readTail(r.ctx) })
	r.running.Go(func() { r.produce(r.ctx) })
	return r, nil
}

// Stop ends all sessions and closes the connections to the cluster. The tabs stay in the group, so that they can
// continue on another server. The topic and the group stay too.
func (r *Room) Stop() {
	r.cancel()
	r.mu.Lock()
	for _, s := range r.sessions {
		s.peer.End(host.ErrStopping)
	}
	r.mu.Unlock()
	r.running.Wait()
	r.client.Close()
}

// Topic returns the name of the demo's topic.
func (r *Room) Topic() string { return r.config.Topic }

// Group returns the name of the demo's group.
func (r *Room) Group() string { return r.config.Group }

// ClusterName names the cluster for a visitor. A participant gets only the cluster's id, not its address.
func (r *Room) ClusterName(standing room.Standing) string {
	id := r.latest.Load().clusterID
	if standing == room.Participant {
		return id
	}
	return r.config.address() + " · " + id
}

// Picture calls look with the current frame, which has no stage. The frame is valid only during the call.
func (r *Room) Picture(cells uint16, look func(f *frame.Frame)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	look(r.buildFrame(int64(cells)))
}

// publish makes a snapshot the latest, and sends a frame to each viewer that waits for one.
func (r *Room) publish(next *snapshot) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.history.observe(r.config.Topic, r.latest.Swap(next), next)
	r.frames = map[stage.View][]byte{}
	for _, s := range r.sessions {
		r.sendFrameIfNew(s)
	}
}

func (r *Room) hasSessions() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.sessions) > 0
}
