package room_test

import (
	"bytes"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/sim"
)

// receipt returns the words about the newest rebalance of billing.
func receipt(w *sim.World) string {
	h := w.Ledger.GroupHistory("billing")
	title, detail := h.Receipt(h.Last())
	return texts.Plain(title) + " " + texts.Plain(detail)
}

// TestTabsTellWhyTheyStopped checks the cause that the room names when a tab stops, live and in a saved run. The
// other tab must say what that did to itself.
func TestTabsTellWhyTheyStopped(t *testing.T) {
	for _, p := range protocols {
		for order, cause := range map[string]string{"close": "Bo closed.", "crash": "Bo crashed.", "freeze": "Bo froze.", "stop": "Bo did not poll in time.", "member freeze billing Bo": "Bo froze."} {
			t.Run(p+" "+order, func(t *testing.T) {
				a := startedRoom(t, p, "Ann", "Bo")
				a.must("consumer remove Heron", "consumer remove Lynx", "consumer remove Otter")
				a.run(8000)
				if strings.HasPrefix(order, "member") {
					a.must(order)
				} else if err := a.seats[1].seat.Order(a.now, order); err != nil {
					t.Fatal(err)
				}
				if a.run(14_000); order == "stop" {
					a.run(20_000) // until max.poll.interval.ms has passed
				}
				live := receipt(a.r.World())
				if !strings.HasPrefix(live, cause+" Ann ") {
					t.Errorf("got the receipt %q, want the cause %q and Ann", live, cause)
				}
				pieces, _, _ := a.record.File()
				if saved := receipt(opened(t, bytes.Join(pieces, nil)).World()); saved != live {
					t.Errorf("the saved run says %q, and the room %q", saved, live)
				}
				if ann := a.seats[0]; !ann.showsPlainText(cause+" You took over partitions ") || ann.showsPlainText("generation") {
					t.Errorf("Ann's page says %q", texts.Plain(ann.page))
				}
			})
		}
	}
}

// TestWaitingTabIsNotCalledIdle checks a new member's page while an owner is slow to give its partitions up.
func TestWaitingTabIsNotCalledIdle(t *testing.T) {
	a := newLiveRoom(t)
	a.must("group protocol billing consumer")
	a.seatVisitor(student, "a", "Ann").seat.Order(a.now, "stop")
	bo := a.seatVisitor(student, "b", "Bo")
	if bo.showsPlainText("more members than partitions") || !bo.showsPlainText("You have no partition now.") {
		t.Errorf("Bo's page says %q", texts.Plain(bo.page))
	}
}

func TestTabMovesToASecondGroup(t *testing.T) {
	a := startedRoom(t, "cooperative", "Ann")
	ann := a.seats[0]
	ann.seat.Order(a.now, "group.id=audit")
	if a.run(6000); !ann.showsPlainText("only a presenter can create a group") {
		t.Errorf("Ann's page says %q", texts.Plain(ann.page))
	}
	a.wantReaders("Heron Lynx Otter")
	a.must("group add audit")
	a.run(1000)
	ann.seat.Order(a.now, "restart")
	a.run(8000)
	a.must("expect group audit members=2 state=Stable protocol=range")
}

func TestPresenterThawsATabThatFrozeItself(t *testing.T) {
	a := startedRoom(t, "eager", "Ann")
	a.seats[0].seat.Order(a.now, "freeze")
	a.run(13_000)
	a.must("member thaw billing Ann")
	a.run(6000)
	a.wantReaders("Ann Heron Lynx Otter")
}
