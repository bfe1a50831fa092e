package stage

import (
	"partita/engine/explain/frame"
)

type point struct{ x, y int32 }

// leg is a part of a path: a straight line, or a curve like FormCurve.
type leg struct {
	to     point
	curved bool
}

// path is the way of a flight. Its first leg is only its start.
type path []leg

// whole is the progress of a flight that has arrived.
const whole = 65535

// at returns the point that a flight has reached, for a progress from 0 to whole.
func (p path) at(progress int64) point {
	length := func(i int) int64 {
		dx, dy := p[i].to.x-p[i-1].to.x, p[i].to.y-p[i-1].to.y
		return int64(max(dx, -dx, dy, -dy, 1))
	}
	total := int64(0)
	for i := 1; i < len(p); i++ {
		total += length(i)
	}
	left := total * min(max(progress, 0), whole) / whole
	for i := 1; i < len(p); i++ {
		if left > length(i) {
			left -= length(i)
			continue
		}
		const one = 1000
		from, t := p[i-1].to, left*one/length(i)
		tx, ty := t, t
		if p[i].curved {
			square, cube := t*t/one, t*t*t/one/one
			tx, ty = 3*(t-square)/2+cube, 3*square-2*cube
		}
		return point{from.x + int32(int64(p[i].to.x-from.x)*tx/one), from.y + int32(int64(p[i].to.y-from.y)*ty/one)}
	}
	return p[len(p)-1].to
}

// drawPath draws a path as a wire.
func (l *layout) drawPath(id string, look frame.Look, color uint8, p path) {
	for i := 1; i < len(p); i++ {
		from, to, form := p[i-1].to, p[i].to, frame.FormLine
		if p[i].curved {
			form = frame.FormCurve
		}
		l.Add(id+" "+number(i), form, look, Rect{from.x, from.y, to.x - from.x, to.y - from.y}).Color = color
	}
}

// maxFlights limits the moving dots of a picture, because each of them costs time in every frame of the browser.
const maxFlights = 24

// drawFlights draws the records and the replies that are on their way. The function way returns the path of a flight,
// or nil. For a reply it returns the path of the request. If boxes is true, a produced record is a large box.
// Anything else is a dot.
func (l *layout) drawFlights(boxes bool, way func(f *frame.Flight) path) {
	f, drawn := l.Frame, map[string]bool{}
	for i := 0; i < len(f.Flights) && len(drawn) < maxFlights; i++ {
		flight := &f.Flights[i]
		p := way(flight)
		if p == nil || flight.Lasts == 0 || l.isStrayFlight(flight) {
			continue
		}
		lasts, now := int64(flight.Lasts), int64(flight.Progress)
		sent, soon := f.Time-(now*lasts+whole-1)/whole, now
		if !f.Paused && !l.Waits {
			soon += frame.FlightMs * int64(f.Speed) / 1000 * whole / lasts
		}
		kind, who := l.nameOfFlight(flight)
		id, look, text := aboutLog(f, "flight", &f.Logs[flight.Log], kind, who, number(sent), number(sent+lasts)), frame.LookWaiting, ""
		if flight.Kind == frame.FlightReply {
			if now, soon, look, text = whole-now, whole-soon, frame.LookReply, "✓"; flight.Cell.Kind == frame.CellAbort {
				text = "✕"
			}
		}
		if from, to := p.at(now), p.at(soon); !drawn[id] {
			drawn[id] = true
			dot := l.Add(id, frame.FormFlight, look, Rect{from.x, from.y, to.x - from.x, to.y - from.y})
			if dot.Text = text; flight.Kind != frame.FlightReply {
				dot.About = id
			}
			if flight.Kind == frame.FlightProduce && boxes {
				setRecordTexts(dot, &flight.Cell, FlightWidth, UsualFont)
				dot.X, dot.Y = max(from.x, FlightWidth/2), max(from.y, FlightHeight/2)
				dot.W, dot.H = max(to.x, FlightWidth/2)-dot.X, max(to.y, FlightHeight/2)-dot.Y
			}
		}
	}
}

// The size of the box of a record on its way, in CSS pixels.
const FlightWidth, FlightHeight = 56, 40

// nameOfFlight returns the words with which a "why" question names a flight.
func (l *layout) nameOfFlight(f *frame.Flight) (kind, who string) {
	switch {
	case f.Kind == frame.FlightReplica:
		return "replica", number(f.To)
	case f.Kind == frame.FlightFetch:
		return "fetch", l.Frame.Groups[f.Group].Members[f.Member].Name
	case f.Kind == frame.FlightReply:
		kind = "reply"
	default:
		kind = "produce"
	}
	if int(f.Producer) < len(l.Frame.Producers) {
		return kind, l.Frame.Producers[f.Producer].Name
	}
	return kind, "console"
}
