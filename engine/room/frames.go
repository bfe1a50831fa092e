package room

import (
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

type cachedFrame struct {
	cells uint16
	topic string
	bytes []byte
}

// buckets lists the widths for which frames are built, in record cells per log. A requested width is rounded down
// to one of these, so that many viewers share one frame.
var buckets = [...]uint16{8, 12, 16, 20, 24, 32, 40, 48, 64, 96, 128, 200}

// Viewport normalizes a requested width and subject (see ToPull). Requests with the same normalized values get the
// same frame. The width becomes one of a few fixed sizes, and every unknown topic becomes "?".
func (r *Room) Viewport(cells uint16, subject string) (uint16, string) {
	topic, view, laidOut := stage.ParseSubject(subject)
	if _, exists := r.world.Engine().Topic(topic); !exists && topic != "" {
		topic = "?" // not a valid topic name
	}
	if laidOut {
		topic += "\n" + view.String()
	}
	return cellBucket(cells), topic
}

// Frame appends a FromFrame packet to dst. The frame shows the given subject (see ToPull).
// The parameter cells limits the records shown per log. The packet is cached for each viewport until
// the world changes.
func (r *Room) Frame(dst []byte, cells uint16, subject string) []byte {
	cells = cellBucket(cells)
	if r.changed {
		r.changed = false
		for i := range r.cached {
			r.cached[i].bytes = r.cached[i].bytes[:0]
		}
	}
	c := r.cacheFor(cells, subject)
	if len(c.bytes) == 0 {
		f := r.Picture(cells, subject)
		r.opening.tellNotes(f)
		c.bytes = frame.AppendFrame(append(c.bytes, FromFrame), f)
	}
	return append(dst, c.bytes...)
}

// Picture is like Frame, but returns the frame without encoding it. The server uses it to render a page's initial
// state. The frame is valid until the next call of Picture or Frame.
func (r *Room) Picture(cells uint16, subject string) *frame.Frame {
	topic, view, laidOut := stage.ParseSubject(subject)
	r.fillHeader(&r.frame)
	r.builder.Build(&r.frame, frame.Viewport{Cells: int(max(cells, view.Cells())), Topic: topic, Tabs: r})
	other, what := r.runner.Other()
	r.builder.Compare(&r.frame, other, what)
	r.showStory(&r.frame)
	r.showAnnouncement(&r.frame)
	if laidOut {
		r.layOut(view)
	} else {
		r.frame.Stage = frame.Stage{}
	}
	return &r.frame
}

// fillHeader sets the fields of a frame that describe the room rather than the cluster.
func (r *Room) fillHeader(f *frame.Frame) {
	f.Room, f.Live, f.Run = r.config.Code, r.config.Live, r.config.liveID+r.clears
	if r.config.Live {
		f.Skipped = r.world.Wall() - int64(r.world.Now())
	}
	f.Paused, f.Speed, f.Trouble = r.paused, int32(r.speed), r.Trouble()
	viewers, tabs := r.Visitors()
	f.Viewers, f.Tabs = int32(viewers), int32(tabs)
}

// cellBucket rounds a requested log width down to one of the widths in the list buckets. The result is at least
// the smallest width.
func cellBucket(cells uint16) uint16 {
	best := buckets[0]
	for _, b := range buckets {
		if b <= cells {
			best = b
		}
	}
	return best
}

// maxCachedViewports is the maximum number of viewports for which frames are cached.
const maxCachedViewports = 16

func (r *Room) cacheFor(cells uint16, topic string) *cachedFrame {
	for i := range r.cached {
		if r.cached[i].cells == cells && r.cached[i].topic == topic {
			return &r.cached[i]
		}
	}
	if len(r.cached) == maxCachedViewports {
		r.cached = append(r.cached[:0], r.cached[1:]...)
	}
	r.cached = append(r.cached, cachedFrame{cells: cells, topic: topic})
	return &r.cached[len(r.cached)-1]
}
