package watch

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"sync"
	"time"

	"partita/engine/room"
	"partita/engine/scene"
	"partita/engine/sim"
	"partita/web/host"
	"partita/web/remote"
)

// Code is the room's code, beside those of simulated clusters.
const Code = "cluster"

// Bounds of a room's work.
const (
	// wishesMost is how many different things are looked at for all viewers together.
	wishesMost = 16
	// awayAfter is how long a viewer may ask for nothing before nothing is asked for him.
	awayAfter = 5 * time.Second
	newsMost  = 100
	// headlineMs is how long news stays in large letters when nothing follows.
	headlineMs = 10_000
)

// ErrPresenters is why somebody may not look.
var ErrPresenters = errors.New("this room shows a real cluster, to presenters only: /present makes you one")

// Room shows one cluster to all who look.
type Room struct {
	cluster *remote.Cluster
	config  Config
	log     *slog.Logger
	wake    chan struct{} // somebody looks
	wish    chan struct{} // somebody wishes to see what nobody saw
	done    chan struct{} // closed when the poller has ended
	cancel  context.CancelFunc
	ctx     context.Context

	mu       sync.Mutex
	ended    bool
	sessions map[room.Session]*session
	tabs     []*tab // that have joined something, the newest last
	next     room.Session
	picture  *picture
	version  int64 // counts pictures
	news     []item
	told     int64           // Seq of the newest
	frames   map[view][]byte // of the picture

	surveys surveys
	panics  sync.Map // the places of panics that were logged

	looked    time.Time     // when the cluster was last looked at
	asked     bool          // for one more look, by somebody who is no viewer
	published chan struct{} // closed when the next picture is there
}

// view is what a viewer sees. Those who see the same share a frame.
type view struct {
	wish  string
	cells uint16
}

type session struct {
	peer  host.Peer
	who   room.Visitor
	view  view
	waits bool // a frame was asked for and not given
	seen  int64
	asked time.Time
	lines chan struct{} // holds one while a script of this session runs

	name     string // of a tab that takes a seat
	tab      *tab
	seat     *remote.Seat  // nil until it has one
	commands chan struct{} // holds one for each request under way
}

// Config says what a room shows, and what it lets people do.
type Config struct {
	Log   *slog.Logger
	Seats Seats
	Every time.Duration // how often the cluster is looked at while nobody looks; 0: never
}

// New looks at a cluster for the first time, and goes on while somebody looks. One that does not
// answer yet is shown when it does. Stop ends it.
func New(ctx context.Context, cluster *remote.Cluster, config Config) (*Room, error) {
	r := &Room{cluster: cluster, config: config, log: config.Log.With("room", Code), wake: make(chan struct{}, 1), wish: make(chan struct{}, 1), done: make(chan struct{}),
		sessions: map[room.Session]*session{}, next: 1, published: make(chan struct{})}
	p := r.round(ctx, &poller{cluster: cluster, config: &r.config, hour: hour{every: config.Every}}, []string{""})
	first := r.newest()
	if first == nil {
		return nil, ctx.Err()
	}
	for _, name := range config.Seats.Topics {
		if !first.unseen() && first.topic(name) == nil {
			return nil, fmt.Errorf("there is no topic %s for seats that this user may see", name)
		}
	}
	r.ctx, r.cancel = context.WithCancel(context.WithoutCancel(ctx))
	go r.poll(p)
	return r, nil
}

// newest returns the newest picture, which does not change.
func (r *Room) newest() *picture {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.picture
}

// Trouble is why the cluster could not be asked last; empty when it answers.
func (r *Room) Trouble() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.picture.trouble
}

// Stop ends the sessions and the connection to the cluster.
func (r *Room) Stop() {
	r.cancel()
	<-r.done
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ended = true
	for _, s := range r.sessions {
		s.peer.End(host.ErrStopping)
		if s.seat != nil {
			s.seat.Close()
		}
	}
	r.cluster.Close()
}

// poll is the poller's goroutine.
func (r *Room) poll(p *poller) {
	defer close(r.done)
	for {
		select {
		case <-r.ctx.Done():
			return
		case <-r.wake:
		case <-r.night():
			r.onceMore()
		}
		began := time.Now()
		for wishes, alone := r.wishes(); len(wishes) > 0; wishes, alone = r.wishes() {
			p.alone = alone
			if p = r.round(r.ctx, p, wishes); r.ctx.Err() != nil {
				return
			}
			r.rest(p.slow)
			if alone && p.unsettled && time.Since(began) < clearMost {
				r.onceMore()
			}
		}
	}
}

// clearMost is how long one looks again and again until it is clear what is wrong, while nobody looks: a
// rebalance is trouble only if it lasts.
const clearMost = stuckAfter + 2*time.Second

// night comes when nobody has looked for so long that one should: somebody may ask what happened meanwhile.
func (r *Room) night() <-chan time.Time {
	if r.config.Every == 0 {
		return nil
	}
	return time.After(r.config.Every)
}

// onceMore asks for one more look.
func (r *Room) onceMore() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.asked = true
}

// rest leaves the cluster alone after a look whose longest answer took so long. A new wish makes it
// shorter, down to what a broker is owed.
func (r *Room) rest(slow time.Duration) {
	owed := time.After(rest(slow))
	select {
	case <-r.ctx.Done():
		return
	case <-r.wish:
	case <-time.After(lookEvery):
	}
	select {
	case <-r.ctx.Done():
	case <-owed:
	}
}

// wishes are those of all who look now, each once; alone says that nobody does, and somebody else has asked.
func (r *Room) wishes() (list []string, alone bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range r.sessions {
		if s.seat != nil {
			s.asked = time.Now() // it hears what happens in its group
		}
		if (s.waits || time.Since(s.asked) < awayAfter) && !slices.Contains(list, s.view.wish) {
			list = append(list, s.view.wish)
		}
	}
	if r.asked && len(list) == 0 {
		list, alone = append(list, ""), true
	}
	r.asked = false
	slices.Sort(list)
	return list, alone
}

// publish shows a new picture to all who wait for one.
func (r *Room) publish(next *picture) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.logFailure(next)
	for _, n := range news(r.picture, next) {
		r.told++
		n.Seq = r.told
		r.news = append(r.news, n)
		r.notifyTabs(&n)
	}
	r.news = r.news[max(0, len(r.news)-newsMost):]
	r.picture, r.frames, r.looked = next, map[view][]byte{}, time.Now()
	r.version++
	close(r.published)
	r.published = make(chan struct{})
	for _, s := range r.sessions {
		r.show(s)
	}
}

// tell tells tabs that have a seat what happens in their group.
func (r *Room) notifyTabs(n *item) {
	if n.topic != "" || n.group != "" && n.group != r.config.Seats.Group {
		return
	}
	for _, s := range r.sessions {
		if s.seat != nil {
			s.peer.Send(notes(n.Seq, n.Tone, n.Text))
		}
	}
}

// notes is a packet that tells a tab something.
func notes(seq int64, tone sim.Tone, text string) []byte {
	packet := binary.LittleEndian.AppendUint64([]byte{room.FromNotes}, math.Float64bits(float64(seq)))
	return append(append(packet, '0'+byte(tone)), text...)
}

// show answers a viewer who waits, if there is something new.
func (r *Room) show(s *session) {
	if !s.waits || s.seen == r.version {
		return
	}
	packet := r.frames[s.view]
	if packet == nil {
		packet = scene.AppendFrame([]byte{room.FromFrame}, r.drawSafely(s.view))
		r.frames[s.view] = packet
	}
	s.waits, s.seen = false, r.version
	s.peer.Show(packet)
}

// draw makes the frame of a view, with the news that are about it.
func (r *Room) draw(v view) *scene.Frame {
	f := r.picture.frame(v.wish, int(min(max(v.cells, 1), cellsMost)))
	f.Room, f.Viewers, f.LastNote = Code, int32(len(r.sessions)), r.told
	for i := range r.news {
		if inView(f, &r.news[i]) {
			f.Notes = append(f.Notes, r.news[i].Note)
		}
	}
	f.Headline = latest(f, r.news)
	if r.picture.wrong(f); f.Headline.Text == "" {
		f.Headline.Text, f.Headline.Cause = r.picture.says(f), r.picture.hour.hint()
	}
	f.Notes = f.Notes[max(0, len(f.Notes)-scene.NotesMost):]
	return f
}

// Hour is what happened to the whole cluster lately, as far as it is known.
func (r *Room) Hour() Hour {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lately()
}

func (r *Room) lately() Hour {
	h := r.picture.hour // which does not change
	h.Unseen = r.picture.stands()
	return h
}

// Picture lets a reader look at what is seen now, without a wish.
func (r *Room) Picture(cells uint16, look func(f *scene.Frame)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	look(r.drawSafely(view{"", cells}))
}
