package page

import (
	"strconv"

	"partita/engine/course/lesson"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/static"
	"partita/web/site/i18n"
)

// NightView is the view model of the page of a night (an on-call exercise).
type NightView struct {
	Chrome
	LearnEntry
	Of    int         // the total number of on-call exercises in the course
	Next  *LearnEntry // the next exercise, or nil for the last one
	Night *lesson.Night
}

// Night returns the view model of an on-call exercise's page, or nil if the course has no exercise with that name.
// It runs the exercise's start script with the function parameter "play", and returns an error if the script
// fails.
func Night(l i18n.Lang, course *lesson.Course, name string, play func(script string, limits sim.Limits) (*room.Room, error)) (*NightView, error) {
	var nights []LearnEntry
	all := Learn(l, course)
	for p, part := range course.Parts {
		nights = append(nights, all.Parts[p].Lessons[len(part.Lessons):]...)
	}
	for i, one := range course.Nights() {
		if one.Name != name {
			continue
		}
		v := &NightView{LearnEntry: nights[i], Of: len(nights), Night: one,
			Chrome: chrome(l, "lesson", "night.js", one.Complaint+" · Partita", one.Complaint)}
		v.Kind, v.Wear = "lesson night", static.URL("night.css")
		v.Steps, v.Step = nights, v.Number
		v.Place = l.Text("Night {0} of {1}", strconv.Itoa(v.Number), strconv.Itoa(v.Of))
		if i+1 < len(nights) {
			v.Next = &nights[i+1]
		}
		_, err := play(v.Start(), one.Limits) // the page hides the cluster at the start
		return v, err
	}
	return nil, nil
}

// Start returns the script that sets up the exercise's cluster. The script ends by pausing the clock and clearing
// the history, so that the user cannot rewind into the setup.
func (v *NightView) Start() string { return joined(v.Night.Start) + "\npause\nfork forget" }
