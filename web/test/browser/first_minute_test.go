package browser

import (
	"strings"
	"testing"

	"partita/web"
)

// TestFirstMinute checks that a presenter gets three consumers with three clicks, and records in every partition
// with a fourth click. It also checks that the join form suggests a different name to each guest.
func TestFirstMinute(t *testing.T) {
	t.Parallel()
	s := &server{t: t, reach: web.Reach{Hosts: []string{"kafka.school.example"}}}
	s.start("127.0.0.1:0")
	t.Cleanup(func() { s.stop() })
	v := visit(t, s)
	room := v.open(strings.TrimPrefix(s.link, s.url))
	room.until("the link's secret is in the form", `document.querySelector("[name=key]")?.value`)
	room.click("button", "Present")
	room.untilMoving()
	room.do(screen{1280, 720}.resize)
	room.until("the way to a seat has one line", `partitaTest.find("header a", "Take a seat").offsetHeight < 50 && document.querySelector("header.top").offsetHeight < 60`)
	names := map[string]bool{}
	for range 3 {
		room.bringToFront()
		seat := room.followNewTab("a seat", func() { room.click("header a", "Take a seat") })
		seat.untilText("No records have arrived yet")
		names[seat.seatName()] = true
	}
	if len(names) != 3 || names[""] {
		t.Errorf("the seats have the names %v, want three different names", names)
	}
	room.bringToFront()
	room.play("topic partitions orders 14")
	room.click(".group-actions button", "Keep records coming")
	room.until("each partition has records, also those that came later", `partitaTest.frame.topics[0].partitions === 14 && partitaTest.frame.logs.every((l) => l.leo > 0)`)

	for range 2 {
		guest := visit(t, s).on(phone).open("/room/main/seat?name=")
		var name string
		guest.untilText("What is your name?")
		guest.eval(&name, `document.querySelector(".naming input").value`)
		if name == "" || names[name] {
			t.Errorf("the form suggests the name %q, want a name that is not empty and not in %v", name, names)
		}
		names[name] = true
		guest.audit("the form with a name in it")
		guest.click("button", "Join")
		guest.untilText("of 14 partitions")
		if got := guest.seatName(); got != name {
			t.Errorf("the guest accepted the suggested name %s, but the seat has the name %s", name, got)
		}
	}
}
