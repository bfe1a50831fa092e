package browser

import (
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// Seat URLs for tests. All seats process a record in 1 ms. The session of longSeat outlasts every wait, so a group can
// lose that member only by its LeaveGroup request.
const (
	quick        = "?process=1ms&heartbeat.interval.ms=500ms&auto.commit.interval.ms=1s"
	longSession  = quick + "&session.timeout.ms=10m"
	shortSession = quick + "&session.timeout.ms=6s"
	longSeat     = "/room/main/seat" + longSession
	shortSeat    = "/room/main/seat" + shortSession
)

// TestTabsShareAGroup checks the main use case end to end: browser tabs consume in one group while a producer
// writes 50 records a second. The tabs join, leave, freeze, crash and rejoin. In the end, every record must have
// been processed, in order, and by one owner at a time.
func TestTabsShareAGroup(t *testing.T) {
	t.Parallel()
	s := serve(t)
	stage := visit(t, s).open("/room/main")
	class := visit(t, s)
	s.script("main", `producer add p1 topic=orders rate=50/s keys=rider-1..rider-60 value="ride {n}" linger.ms=20`)
	var l ledger

	t.Log("three tabs take seats: two partitions each")
	a, b, c := class.open(longSeat), class.open(shortSeat), class.open(longSeat)
	view := s.untilShares(2, 2, 2)
	names := map[*tab]string{}
	for _, seat := range []*tab{a, b, c} {
		seat.untilText("You own 2 of 6 partitions.")
		names[seat] = seat.seatName()
	}
	seats := slices.Concat(a.partitions(), b.partitions(), c.partitions())
	slices.Sort(seats)
	if want := []string{"orders-0", "orders-1", "orders-2", "orders-3", "orders-4", "orders-5"}; !slices.Equal(seats, want) {
		t.Errorf("the three pages show %v, want %v", seats, want)
	}
	stage.until("the stage shows three members with two partitions each", shares(2, 2, 2))

	t.Log("one closes in the middle of its work: the others share its partitions at once")
	c.slowDown()
	l.read(c)
	c.close()
	generation := view.Groups["billing"].Generation
	view = s.untilShares(3, 3)
	if got := view.Groups["billing"].Generation; got <= generation {
		t.Errorf("got generation %d after a member left, want more than %d", got, generation)
	}
	stage.until("two members are on the stage", shares(3, 3))
	a.untilText("You own 3 of 6 partitions.")

	t.Log("one is frozen: its session times out, and the other owns everything")
	b.click("button", "Freeze")
	b.untilText("No heartbeat leaves this tab.")
	s.untilShares(6)
	a.untilText("You own 6 of 6 partitions.")
	stage.until("the stage shows the one member left", shares(6))
	b.click("button", "go on")
	s.untilShares(3, 3)
	b.untilText("You own 3 of 6 partitions.")

	t.Log("one hangs for real, its worker stopped by a debugger: the same happens")
	resume := b.pauseWorker()
	s.untilShares(6)
	resume()
	s.untilShares(3, 3)
	b.untilText("You own 3 of 6 partitions.")

	t.Log("one crashes, and starts again")
	b.click("button", "Crash")
	b.untilText("Your consumer crashed.")
	s.untilShares(6)
	b.click("button", "Start again")
	s.untilShares(3, 3)

	t.Log("a new tab makes three again")
	d := class.open(longSeat)
	s.untilShares(2, 2, 2)
	d.untilText("You own 2 of 6 partitions.")
	names[d] = d.seatName()

	t.Log("the producer stops, and everything is processed and committed")
	s.script("main", "producer remove p1")
	view = s.untilRoom("main", "the lag is 0", func(v roomView) bool { return lag(v, "billing") == 0 })

	for _, b := range []*tab{a, b, d} {
		l.read(b)
	}
	ends := map[int]int64{}
	for _, p := range view.Topics["orders"].Partitions {
		ends[p.Partition] = p.EndOffset
	}
	l.check(t, ends)

	t.Log("the stage has told all of it")
	stage.drawer("sentences")
	for _, sentence := range []string{
		names[a] + " joins billing.",
		names[c] + " leaves billing.",
		"No heartbeat from " + names[b] + " within its session timeout: the coordinator removes it from billing.",
		"billing rebalances: " + names[b] + " was removed.",
		names[a] + " gets orders-0, orders-1, orders-2, orders-3, orders-4, orders-5.",
		names[d] + " joins billing.",
	} {
		stage.untilText(sentence)
	}
}

// TestExtraRoomHasAWayToASeat checks that the "Take a seat" button on the room page opens a tab with a working
// consumer.
func TestExtraRoomHasAWayToASeat(t *testing.T) {
	t.Parallel()
	s := serve(t)
	room := visit(t, s).open("/room/main")
	seat := room.followNewTab("seat", func() { room.click("header a", "Take a seat") })
	seat.untilText("You own 6 of 6 partitions.")
	s.untilShares(6)
	room.bringToFront()
	room.until("the room shows the tab", shares(6))
	room.inspectMember()
	room.untilText("A browser tab: its own page has the controls.")
	room.untilText("1 viewer · 1 tab")

	t.Log("the tab behind goes on: it processes and commits")
	s.script("main", "send orders hello key=k")
	s.untilCommitted(1)

	t.Log("reloaded, it is the same tab with the same name, at once")
	seat.bringToFront()
	name := seat.seatName()
	generation := s.room("main").Groups["billing"].Generation
	seat.reload()
	s.untilRoom("main", "it has joined again", func(v roomView) bool {
		g := v.Groups["billing"]
		return g.State == "Stable" && g.Generation > generation && len(g.Members) == 1 && g.Members[0].ClientID == name
	})
	seat.untilText("You own 6 of 6 partitions.")
	if again := seat.seatName(); again != name {
		t.Errorf("the seat's name changed from %s to %s after a reload", name, again)
	}
}

// slowDown moves the slider for the processing time to its maximum. The seat's list of records then stays as it is.
func (b *tab) slowDown() {
	b.t.Helper()
	b.click(".seat-bar .more", "")
	b.focus(".pace input")
	b.typeKeys(kb.End)
	b.checkText("Time to process a record: 40 s")
	b.typeKeys(kb.Escape)
}

// TestExtraTakenHome checks that a presenter can save the recording of a live room as a file and open it in the
// playground. The recording must open paused at its end. The user must be able to seek to an earlier time and to
// ask "Why?".
func TestExtraTakenHome(t *testing.T) {
	t.Parallel()
	s := serve(t)
	v := visit(t, s)
	room := v.open("/room/main")
	s.script("main", "producer add p1 topic=orders rate=6/s keys=truck-*")
	hana, bo := v.open("/room/main/seat?name=Hana"), v.open("/room/main/seat?name=Bo")
	hana.untilText("You own 3 of 6 partitions.")
	bo.untilText("You own 3 of 6 partitions.") // Bo gets his assignment later than Hana
	bo.close()
	hana.untilText("You own 6 of 6 partitions.")

	room.bringToFront()
	room.click(menuButton, "")
	room.audit("with the way to take it home")
	file := room.savedFile("#site-menu button", "Recording")

	home := visit(t, s).open(runLink("en", "pause"))
	home.click(menuButton, "")
	home.openFile("main.partita", file)
	home.until("the recording stands at its end", isPaused+` && partitaTest.owners().join() === "Hana,Hana,Hana,Hana,Hana,Hana"`)
	home.repeatUntil("Bo is in the group again", `partitaTest.find(".member", "Bo") && !partitaTest.find(".headline p", "closed")`, func() { home.click(".transport [data-line='next back']", "") })
	// At the moment of that event, the assignments are still on their way to the tabs.
	home.repeatUntil("Bo has his half again", shares(3, 3), func() { home.click(".transport [data-line=step]", "") })
	home.click(".headline button", "Why?")
	home.until("it says why", `document.querySelectorAll(".chain li").length > 2 && document.querySelector(".chain").innerText.includes("Bo")`)
}

// TestClosedTabHandsOver closes a real tab under each protocol, while it has records that it has not committed. The
// other tab must say what happened, and no record may be processed twice.
func TestClosedTabHandsOver(t *testing.T) {
	t.Parallel()
	const seat = "/room/main/seat?auto.commit.interval.ms=600s&name="
	protocols := []string{"eager", "cooperative", "consumer"}
	if testing.Short() {
		protocols = protocols[:1]
	}
	for _, protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			s := serve(t)
			s.script("main", "group protocol billing "+protocol)
			v := visit(t, s).on(screen{640, 400})
			ann := v.open(seat + "Ann")
			bo := v.open(seat + "Bo")
			s.untilShares(3, 3)
			s.script("main", "producer add shop topic=orders rate=6/s keys=truck-*")
			bo.until("it has processed records", `partitaTest.processed() >= 6`)
			icon := `document.querySelector("link[rel=icon]").href`
			var his string
			bo.eval(&his, icon)
			ann.until("its icon is its own", icon+`.startsWith("data:") && `+icon+` !== `+quote(his))
			bo.close()
			ann.bringToFront()
			ann.untilText("Bo closed. You took over partitions")
			ann.until("Bo's records stand before the mark", `!!document.querySelector(".shapes .is-start") &&
				!!document.querySelector(".shapes .layer .is-processed:not(." + document.querySelector(".seat-band").classList[1] + ")")`)
			s.script("main", "expect duplicates billing 0", "expect lost billing 0")
		})
	}
}
