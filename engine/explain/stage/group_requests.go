package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// This file draws the requests of a replay: one lane for the coordinator and for each member, and one column for each
// step. Times are written down, and not drawn to scale.

// Sizes of the diagram of requests, in CSS pixels.
const (
	maxLanes     = 6 // members
	maxLanePitch = 40
	requestsHead = 34
	requestsFoot = 12
	laneLabels   = 100
	arrowPitch   = 9
)

// lanesOf returns the readers that get a lane, from top to bottom. The coordinator's lane is nil, in the middle. If
// not all fit, the lanes go to the cause, the group leader, and the members that took over.
func lanesOf(r *rebalance.Record) (lanes []*rebalance.Reader) {
	wanted := []*rebalance.Reader{r.Causes[0].Reader}
	for i := range r.Steps {
		if r.Steps[i].Kind == rebalance.StepGeneration {
			wanted = append(wanted, r.Steps[i].Reader)
		}
	}
	wanted = append(wanted, r.Takers()...)
	for i := range r.Steps {
		wanted = append(wanted, r.Steps[i].Reader)
	}
	for _, reader := range wanted {
		if reader != nil && len(lanes) < maxLanes && !slices.Contains(lanes, reader) {
			lanes = append(lanes, reader)
		}
	}
	if len(lanes) > 1 { // the cause of a rebalance often says least, so it stands furthest out
		lanes = append(lanes[1:], lanes[0])
	}
	return lists.InsertAt(lanes, len(lanes)/2, nil)
}

func requestsHeight(lanes int, limit int32) int32 {
	gaps := int32(max(1, lanes-1))
	return requestsHead + requestsFoot + gaps*min(max((limit-requestsHead-requestsFoot)/gaps, 18), maxLanePitch)
}

// column is the drawing of one moment.
type column struct {
	labels []string // by lane
	firsts []string // the first request of each label, which is enough where space is short
	arrows int32
	width  int32
}

func (l *layout) columnOf(m *rebalance.Moment, lanes []*rebalance.Reader) (c column) {
	c.labels, c.firsts = make([]string, len(lanes)), make([]string, len(lanes))
	for i := range m.Steps {
		s := &m.Steps[i]
		at := slices.Index(lanes, s.Reader)
		if at < 0 {
			continue
		}
		if label := l.history.Request(s); c.labels[at] == "" {
			c.labels[at], c.firsts[at] = label, label
		} else {
			c.labels[at] = texts.Say("{0} → {1}", c.labels[at], label)
		}
		if c.arrows++; isAnswered(s) {
			c.arrows++
		}
	}
	for _, label := range c.labels {
		c.width = max(c.width, TextWidth(label, SmallFont))
	}
	c.width = max(c.width+c.arrows*arrowPitch+22, 84)
	return c
}

// isAnswered reports whether a step is a request together with its reply.
func isAnswered(s *rebalance.Step) bool {
	return s.Kind == rebalance.StepTold || s.Kind == rebalance.StepRevoke || s.Kind == rebalance.StepOffsets || s.Kind == rebalance.StepRefused ||
		s.Kind == rebalance.StepAssigned && s.Protocol == rebalance.Incremental
}

// drawRequests draws as many moments around the present one as fit.
func (l *layout) drawRequests(moments []rebalance.Moment, present int, lanes []*rebalance.Reader, area Rect) {
	columns := make([]column, len(moments))
	free := area.W - laneLabels
	first, used := 0, int32(0)
	for i := range moments { // turn the page when the present moment does not fit
		columns[i] = l.columnOf(&moments[i], lanes)
		columns[i].width = min(columns[i].width, free)
		if used += columns[i].width; used > free && i <= present {
			first, used = i, columns[i].width
		}
	}
	pitch := (area.H - requestsHead - requestsFoot) / int32(max(1, len(lanes)-1))
	laneY := func(lane int) int32 { return area.Y + requestsHead + int32(lane)*pitch }
	x := area.X + laneLabels
	for i := first; i < len(moments) && x+columns[i].width <= area.right(); i++ {
		at, id := Rect{x, area.Y, columns[i].width, area.H}, "step "+number(i+1)
		if i == present {
			l.Add("step", frame.FormBox, frame.LookStep, at)
		}
		l.Text(id, frame.FormText, frame.LookStrong, x+8, area.Y+13, 22, number(i+1)).Size = SmallFont
		l.Text(id+" time", frame.FormText, frame.LookFaint, x+28, area.Y+13, at.W-30, rebalance.Duration(int64(moments[i].Steps[0].At-l.record.Began))).Size = SmallFont
		label := texts.Say("Step {0}", number(i+1))
		l.control(id, "", label, at, frame.Action{Kind: frame.ActionShow, Label: label, Value: replayScene(l.record.Number, i+1)})
		x += at.W
	}
	for i, reader := range lanes {
		l.Add("lane "+number(i), frame.FormLine, frame.LookFaint, Rect{area.X + laneLabels - 6, laneY(i), area.W - laneLabels + 6, 0})
		if reader == nil {
			l.Text("lane name "+number(i), frame.FormText, frame.LookStrong, area.X, laneY(i), laneLabels-8, texts.Say("Coordinator")).Size = 14
		} else {
			l.Text("lane name "+number(i), frame.FormText, frame.LookName, area.X, laneY(i), laneLabels-8, reader.Name).Color = reader.Color
		}
	}
	x = area.X + laneLabels
	for i := first; i < len(moments) && x+columns[i].width <= area.right(); i++ {
		l.drawColumn(&moments[i], &columns[i], "step "+number(i+1)+" ", x, lanes, laneY, i == present)
		x += columns[i].width
	}
}

// drawColumn draws the arrows and the labels of one moment.
func (l *layout) drawColumn(m *rebalance.Moment, c *column, id string, left int32, lanes []*rebalance.Reader, laneY func(int) int32, present bool) {
	look, text, center, x := frame.LookLater, frame.LookFaint, slices.Index(lanes, nil), left+10
	if present {
		look, text = frame.LookRequest, frame.LookPlain
	}
	arrow := func(lane int, toCoordinator bool) {
		from, to := laneY(center), laneY(lane)
		if toCoordinator {
			from, to = to, from
		}
		l.Add(id+number(x)+" "+number(lane), frame.FormArrow, look, Rect{x, from, arrowPitch - 3, to - from}).Color = lanes[lane].Color
	}
	for i := range m.Steps {
		s := &m.Steps[i]
		switch lane := slices.Index(lanes, s.Reader); {
		case lane < 0:
			continue
		case s.Kind == rebalance.StepGeneration:
			for to := range lanes {
				if to != center && slices.Contains(l.record.Readers, lanes[to]) && (to == lane || l.isMemberAt(lanes[to], s)) {
					arrow(to, false)
				}
			}
		case lane == center || !s.Kind.IsRequest():
			l.Add(id+number(x), frame.FormLine, frame.LookEvent, Rect{x + 2, laneY(lane) - 7, 0, 14})
		case isAnswered(s):
			arrow(lane, true)
			x += arrowPitch
			arrow(lane, false)
		default:
			arrow(lane, s.Kind != rebalance.StepAssigned)
		}
		x += arrowPitch
	}
	for lane, label := range c.labels {
		y := laneY(lane) - 9 // between the lane and its neighbour on the coordinator's side
		if lane < center {
			y = laneY(lane) + 10
		}
		l.say(id+"label "+number(lane), frame.FormText, text, Rect{x + 4, y, left + c.width - x - 4, 0}, SmallFont, label, c.firsts[lane])
	}
}

// isMemberAt reports whether a reader's last step before s was a JoinGroup.
func (l *layout) isMemberAt(reader *rebalance.Reader, s *rebalance.Step) (joined bool) {
	for i := range l.record.Steps {
		if o := &l.record.Steps[i]; o.At <= s.At && o.Reader == reader && o.Kind != rebalance.StepGeneration {
			joined = o.Kind == rebalance.StepJoin
		}
	}
	return joined
}
