package host

import (
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/web/limit"
)

// inTroubledRoom runs test in virtual time, with a viewer of a room whose only consumer has crashed.
func inTroubledRoom(t *testing.T, limits Limits, test func(t *testing.T, p *guestPeer)) {
	synctest.Test(t, func(t *testing.T) {
		rooms, err := NewRoomsOf(Config{Log: slog.New(slog.DiscardHandler), Limits: &limits})
		if err != nil {
			t.Fatal(err)
		}
		defer rooms.Stop(t.Context())
		p := enter(t, visit(t, rooms, "main"), room.RoleViewer)
		p.script(t, "producer add p1 topic=orders rate=5/s\nconsumer add c1 group=billing topics=orders")
		time.Sleep(10 * time.Second)
		p.script(t, "consumer crash c1")
		time.Sleep(time.Minute)
		test(t, p)
	})
}

func trialPacket(question string) []byte {
	return append([]byte{room.ToAsk, 0, 0, 0, 0}, "helps "+question...)
}

// askHelps sends a question about the trials, and returns the refusal in English, or "".
func (p *guestPeer) askHelps(t *testing.T, question string) (refusal string) {
	t.Helper()
	p.update(func(l *peerLog) { l.sent = nil })
	p.sendPacket(t, trialPacket(question)...)
	for _, packet := range p.received().sent {
		if packet[0] == room.FromAnswer && packet[5] != 0 {
			refusal = texts.Plain(string(packet[6:]))
		}
	}
	return refusal
}

// TestTrialsGetSpareMemory checks that copies count against the limits of the room and of the server. Copies that
// outgrow a limit must be released, and the room must still accept records.
func TestTrialsGetSpareMemory(t *testing.T) {
	smallRoom, smallServer := Usual, Usual
	smallRoom.RoomMemory, smallServer.ServerMemory = 16<<20, 16<<20
	for _, limits := range []Limits{smallRoom, smallServer} {
		inTroubledRoom(t, limits, func(t *testing.T, p *guestPeer) {
			refusal := p.askHelps(t, "begin") + p.askHelps(t, "try topic config orders retention.bytes=-1\nproducer add large topic=orders rate=2000/s value="+strings.Repeat("x", 1000))
			var peak int64
			for i := 0; i < 1000 && refusal == ""; i++ {
				refusal, peak = p.askHelps(t, "more"), max(peak, p.h.rooms.held.Load())
			}
			if !strings.Contains(refusal, "too little free memory") || peak > 16<<20 {
				t.Errorf("got the refusal %q after a peak of %d bytes, want the trials to end within 16 MiB", refusal, peak)
			}
			if refusal := p.askHelps(t, "begin") + p.askHelps(t, "more"); refusal != "" {
				t.Errorf("new trials were refused: %s", refusal)
			}
		})
	}
}

// TestTrialsWaitForAProcessor checks that trials do not run beside the rooms that use all allowed processors.
func TestTrialsWaitForAProcessor(t *testing.T) {
	limits := Usual
	limits.Processors = 1
	inTroubledRoom(t, limits, func(t *testing.T, p *guestPeer) {
		turn := p.h.rooms.door.Processors.Enter(limit.Guest{Address: "another room"}, 0)
		answered := make(chan error, 1)
		go func() { answered <- p.h.Receive(p.s, trialPacket("begin")) }()
		if synctest.Wait(); len(answered) > 0 {
			t.Error("the trials began while another room had the only processor")
		}
		turn.Leave()
		if err := <-answered; err != nil {
			t.Error(err)
		}
	})
}

// TestComparisonIsMetered checks that a comparison of the protocols waits for a processor, and takes several questions.
// A second viewer must get it without more work.
func TestComparisonIsMetered(t *testing.T) {
	limits := Usual
	limits.Processors = 1
	inTroubledRoom(t, limits, func(t *testing.T, p *guestPeer) {
		p.script(t, "consumer add c2 group=pair topics=orders\nconsumer add c3 group=pair topics=orders")
		<-time.After(10 * time.Second)
		question := append([]byte{room.ToAsk, 0, 0, 0, 0}, "protocols compare:1:1 pair"...)
		turn := p.h.rooms.door.Processors.Enter(limit.Guest{Address: "another room"}, 0)
		answered := make(chan error, 1)
		go func() { answered <- p.h.Receive(p.s, question) }()
		if synctest.Wait(); len(answered) > 0 {
			t.Error("the comparison began while another room had the only processor")
		}
		turn.Leave()
		<-answered
		questions := func() (n int) {
			for more := true; more && n < 100; n++ {
				p.update(func(l *peerLog) { l.sent = nil })
				p.sendPacket(t, question...)
				more = slices.ContainsFunc(p.received().sent, func(packet []byte) bool { return packet[0] == room.FromAnswer && string(packet[6:]) == "more" })
			}
			return n
		}
		if first, second := questions(), questions(); first < 3 || first == 100 || second != 1 {
			t.Errorf("the comparison took %d questions, and then %d; want several, and then 1", first, second)
		}
	})
}
