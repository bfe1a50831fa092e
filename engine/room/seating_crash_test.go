package room_test

import (
	"testing"

	"partita/engine/base/texts"
)

// TestPresenterCrashesASeat checks that a crashed seat does not leave its group, so the other members wait for its
// session timeout.
func TestPresenterCrashesASeat(t *testing.T) {
	h := newHall(t)
	his := h.seatVisitor(student, "a", "Bo")
	h.seatVisitor(student, "b", "Ann")
	h.wantOwned(3, 3)
	if wrong := h.runAs(student, "seat crash Ann"); wrong == "" {
		t.Error("a participant could crash another seat, want a refusal")
	}
	if wrong := h.runAs(teacher, "seat crash Bo"); wrong != "" {
		t.Fatal(wrong)
	}
	h.run(2000)
	if !his.showsPlainText("crashed your consumer") || his.showsPlainText("You crashed") || h.names() != "Bo,Ann," {
		t.Errorf("2 s after the crash: got members %s and page %q, want both members and a crash notice", h.names(), his.page)
	}
	h.run(6000)
	if m := h.r.Picture(24, "").Groups[0].Members[0]; texts.Plain(m.Status) != "no heartbeat comes" {
		t.Errorf("8 s after the crash: status of %s is %s, want \"no heartbeat comes\"", m.Name, texts.Plain(m.Status))
	}
	h.run(6000)
	if h.names() != "Ann," {
		t.Errorf("after the session timeout: got members %s, want only Ann", h.names())
	}
}
