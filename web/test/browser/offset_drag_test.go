package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// pausedGroupScript is a script that leaves the simulation paused. A consumer's position is then ahead of its
// committed offset. A second group has a line of its own.
const pausedGroupScript = `clear
topic create orders partitions=1
producer add p1 topic=orders rate=5/s keys=truck-1..truck-3
consumer add c1 group=billing topics=orders process=10ms auto.offset.reset=earliest enable.auto.commit=false
consumer add a1 group=audit topics=orders auto.offset.reset=earliest
advance 5s
producer pause p1
advance 1s
consumer commit c1
advance 1s
producer resume p1
advance 1s
producer pause p1
advance 1s
picture show=fetched
pause`

// markOf returns a JavaScript expression for the point of a group's marker in the first partition: "committed" or
// "position".
func markOf(group, what string) string {
	id := map[string]string{"committed": "committed " + group, "position": "fetched " + group + " position"}[what]
	return fmt.Sprintf(`partitaTest.middle(document.querySelector(".picture [data-id='%s']"))`, id)
}

// markedOffset returns the offset at which the stage shows a marker.
func (b *tab) markedOffset(group, what string) (offset int64) {
	b.t.Helper()
	b.eval(&offset, "partitaTest.offsetAt("+markOf(group, what)+"[0])")
	return offset
}

// checkMark checks that the stage shows a marker of the group billing at an offset.
func (b *tab) checkMark(what string, want int64) {
	b.t.Helper()
	if got := b.markedOffset("billing", what); got != want {
		b.t.Fatalf("tab %s: the marker %s is at offset %d, want %d", b.name, what, got, want)
	}
}

// dragPath returns the point of a marker, and the point to which it must be dragged to stand at an offset.
func (b *tab) dragPath(group, what string, offset int64) (from, to [2]float64) {
	b.t.Helper()
	b.eval(nil, `document.querySelector("svg.picture").scrollIntoView({ block: "center", behavior: "instant" })`)
	b.untilDrawn()
	b.eval(&from, markOf(group, what))
	b.eval(&to[0], fmt.Sprintf("partitaTest.xOf(%d)", offset))
	to[1] = from[1] + 2
	return from, to
}

// mouse sends one mouse event. The parameter held is the button that is down.
func (b *tab) mouse(kind input.DispatchMouseEventType, at [2]float64, held input.MouseButton) {
	b.t.Helper()
	params := input.DispatchMouseEventParams{Type: kind, X: at[0], Y: at[1], Button: held, ClickCount: 1}
	if held == input.MouseButtonLeft && kind != input.DispatchMouseEventTypeMouseReleased {
		params.Buttons = 1
	}
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, input.DispatchMouseEvent, params)
		return chromedp.Void{}, err
	})
	b.untilDrawn()
}

// drag drags a marker to an offset. It waits until the tooltip shows a command, and then releases the mouse.
func (b *tab) drag(group, what string, offset int64, command string) {
	b.t.Helper()
	from, to := b.dragPath(group, what, offset)
	b.mouse(input.DispatchMouseEventTypeMouseMoved, from, input.MouseButtonNone)
	b.mouse(input.DispatchMouseEventTypeMousePressed, from, input.MouseButtonLeft)
	b.mouse(input.DispatchMouseEventTypeMouseMoved, to, input.MouseButtonLeft)
	b.until("the tooltip shows "+command, `partitaTest.find(".tip code", `+quote(command)+`)`)
	b.mouse(input.DispatchMouseEventTypeMouseReleased, to, input.MouseButtonLeft)
}

// TestMarksAreDragged drags offset markers with the mouse to commit, to seek and to reset a group. Each drag must
// show its equivalent command in a tooltip.
func TestMarksAreDragged(t *testing.T) {
	t.Parallel()
	b := playgroundWith(t, pausedGroupScript)
	b.console()
	position := b.markedOffset("billing", "position")

	t.Log("the committed offset to the position: the member commits")
	b.drag("billing", "committed", position, "consumer commit c1")
	b.play("advance 1s")
	b.checkMark("committed", position)

	t.Log("the position back: the member reads again")
	b.drag("billing", "position", position-4, fmt.Sprint("consumer seek c1 orders-0 ", position-4))
	b.checkMark("position", position-4)

	t.Log("the committed offset elsewhere: only a group without members is reset")
	b.drag("billing", "committed", position-6, "--reset-offsets --to-offset")
	b.check("the console has the reason", `partitaTest.find(".console .wrong", "member")`)
	b.play("consumer leave c1\nadvance 2s")
	b.drag("billing", "committed", position-6, fmt.Sprint("group reset billing orders-0 ", position-6))
	b.checkMark("committed", position-6)
}

// touch sends a touch event at the given points. Pass no point when the finger is lifted.
func (b *tab) touch(kind input.DispatchTouchEventType, at ...[2]float64) {
	b.t.Helper()
	points := []*input.TouchPoint{}
	for _, p := range at {
		points = append(points, &input.TouchPoint{X: p[0], Y: p[1]})
	}
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, input.DispatchTouchEvent, input.DispatchTouchEventParams{Type: kind, TouchPoints: points})
		return chromedp.Void{}, err
	})
	b.untilDrawn()
}

// TestExtraMarksByTouch drags a group's committed offset with a finger on a phone. The drag is the first input on the
// page and starts slightly beside the marker.
func TestExtraMarksByTouch(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open(runLink("en", pausedGroupScript+"\nconsumer commit c1\nadvance 1s\nconsumer leave c1\nadvance 2s"))
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetTouchEmulationEnabled, emulation.SetTouchEmulationEnabledParams{Enabled: true})
		return chromedp.Void{}, err
	})
	wanted := b.markedOffset("billing", "committed") - 2
	from, to := b.dragPath("billing", "committed", wanted)
	from[0] -= 8 // miss the marker slightly, as a real finger does
	from[1] += 6
	b.touch(input.DispatchTouchEventTypeTouchStart, from)
	for i := 1.0; i <= 6; i++ {
		b.touch(input.DispatchTouchEventTypeTouchMove, [2]float64{from[0] + (to[0]-from[0])*i/6, from[1] + i/3})
	}
	b.until("the tooltip shows the line", fmt.Sprintf(`partitaTest.find(".tip code", "group reset billing orders-0 %d")`, wanted))
	b.check("the tooltip is on the screen", `(({ left, right }) => left >= 0 && right <= innerWidth)(document.querySelector(".tip").getBoundingClientRect())`)
	b.touch(input.DispatchTouchEventTypeTouchEnd)
	b.checkMark("committed", wanted)
	b.check("nothing is in hand any more", `!document.querySelector(".grip")`)
}
