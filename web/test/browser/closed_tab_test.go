package browser

import "testing"

// allVisible is true if a seat shows its heading, its news, all its partitions and its buttons without scrolling.
const allVisible = `[...document.querySelectorAll("h1, .say, .part, .seat-bar button")].every((e) => {
	const box = e.getBoundingClientRect(), parts = document.querySelector(".parts");
	return box.top >= 0 && box.bottom <= innerHeight && box.right <= innerWidth && parts.scrollHeight <= parts.clientHeight;
})`

// TestClosedTabHandsOver closes a real tab under each protocol, while it has records that it has not committed. The
// other tab must say what happened, and no record may be processed twice.
func TestClosedTabHandsOver(t *testing.T) {
	t.Parallel()
	const seat = "/room/main/seat?auto.commit.interval.ms=600s&name="
	small := screen{640, 400}
	for _, protocol := range []string{"eager", "cooperative", "consumer"} {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			s := serve(t)
			s.script("main", "group protocol billing "+protocol)
			v := visit(t, s).on(small)
			ann, bo := v.open(seat+"Ann"), v.open(seat+"Bo")
			s.untilShares(3, 3)
			s.script("main", "producer add shop topic=orders rate=6/s keys=truck-*")
			bo.until("it has processed records", `document.querySelector("partita-seat").seat.processed >= 6`)
			icon := `document.querySelector("link[rel=icon]").href`
			var his string
			bo.eval(&his, icon)
			ann.until("its icon is its own", icon+`.startsWith("data:") && `+icon+` !== `+quote(his))
			bo.close()
			ann.bringToFront()
			ann.untilText("Bo closed. You took over partitions")
			ann.until("Bo's records stand before the mark", `[...document.querySelectorAll(".boxes span:has(b) + span")].some((box) => !box.matches(".c0, .c" + document.querySelector("partita-seat").seat.color))`)
			for _, size := range []screen{small, phone, laptop} {
				ann.do(size.resize)
				ann.until("all is visible", allVisible)
				ann.picture(t, "tab-"+protocol, size, map[bool]string{true: "dark", false: "light"}[protocol == "consumer"])
			}
			s.script("main", "expect duplicates billing 0", "expect lost billing 0")
		})
	}
}

// TestTabMenu makes a tab a static member and moves it to a second group, in a room in its opening state.
func TestTabMenu(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "room open")
	small := screen{640, 400}
	wren := visit(t, s).on(small).open("/room/main/seat")
	wren.untilText("You joined the group. You took over partition 5 from Otter, at offset")
	wren.picture(t, "tab-joined", small, "light")
	wren.click(".seat-bar .more", "")
	wren.picture(t, "tab-menu", small, "light")
	wren.audit("with its menu")
	wren.click("#seat-menu button", "Keep its name (static member)")
	wren.until("it is static", `document.querySelector("partita-seat").seat.static`)
	wren.click(".seat-bar .more", "")
	wren.click("#seat-menu button", "Join this group")
	wren.untilText("You own 6 of 6 partitions.")
	s.script("main", "expect group audit members=1")
}
