package room_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/remedy"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// longBatch is a script after which c1 drops out of its group again and again.
const longBatch = `producer add p1 topic=orders rate=3/s keys=truck-*
consumer add c1 group=billing topics=orders process=3s max.poll.interval.ms=10s commit=after auto.offset.reset=earliest`

// viewer is a page that asks a room about its trials.
type viewer struct {
	*hall
	session room.Session
}

func (h *hall) openViewer(who room.Visitor) viewer {
	v := viewer{h, h.r.Open(who)}
	h.send(v.session, room.AppendHello(nil, room.Hello{Role: room.RoleViewer})...)
	return v
}

// askHelps sends a question about the trials, and returns the answer or the refusal in English.
func (v viewer) askHelps(question string) (answer, refusal string) {
	v.t.Helper()
	v.send(v.session, append([]byte{room.ToAsk, 0, 0, 0, 0}, "helps "+question...)...)
	for packet := v.r.NextPacket(v.session); packet != nil; packet = v.r.NextPacket(v.session) {
		if packet[0] == room.FromAnswer && packet[5] != 0 {
			refusal = texts.Plain(string(packet[6:]))
		} else if packet[0] == room.FromAnswer {
			answer = string(packet[6:])
		}
	}
	return answer, refusal
}

// finishTrials plays all trials, and returns the time of their copy and the fields of each result.
func (v viewer) finishTrials() (at protocol.Time, results [][]string) {
	v.t.Helper()
	for range 10_000 {
		answer, refusal := v.askHelps("more")
		if refusal != "" {
			v.t.Fatal(refusal)
		}
		if !strings.HasPrefix(answer, "h\x1f1\x1f") {
			continue
		}
		for record := range strings.SplitSeq(answer, "\x1e") {
			if fields := strings.Split(record, "\x1f"); fields[0] == "r" {
				results = append(results, fields)
			} else if fields[0] == "h" {
				ms, _ := strconv.ParseInt(fields[2], 10, 64)
				at = protocol.Time(ms)
			}
		}
		return at, results
	}
	v.t.Fatal("the trials did not end")
	return 0, nil
}

func troubledHall(t *testing.T) *hall {
	h := newHall(t)
	h.script(longBatch)
	h.run(60_000)
	return h
}

// TestTrialsLeaveTheRoomUnchanged also checks that a presenter's own line gets a result under the returned id.
func TestTrialsLeaveTheRoomUnchanged(t *testing.T) {
	h := troubledHall(t)
	presenter, before := h.openViewer(teacher), h.r.World().Engine().Digest()
	presenter.askHelps("begin")
	if _, refusal := presenter.askHelps("try consumer set c9 process=1ms"); !strings.Contains(refusal, "c9") {
		t.Errorf("got the refusal %q, want a refusal that names the unknown consumer", refusal)
	}
	id, _ := presenter.askHelps("try consumer set c1 process=1ms")
	_, results := presenter.finishTrials()
	own := slices.IndexFunc(results, func(fields []string) bool { return fields[1] == id })
	if own < 0 || results[own][2] != "works" || results[own][4] != "consumer set c1 process=1ms" {
		t.Errorf("got the results %.60q, want the own line to work under the id %q", results, id)
	}
	if h.r.World().Engine().Digest() != before {
		t.Error("the trials have changed the room")
	}
}

// TestParticipantsShareTheTrials checks that participants cannot make the server try more than the room's one set.
func TestParticipantsShareTheTrials(t *testing.T) {
	h := troubledHall(t)
	first, second, began := h.openViewer(student), h.openViewer(student), h.r.World().Now()
	first.askHelps("begin")
	h.run(5000)
	first.askHelps("end")
	second.askHelps("begin")
	if at, _ := second.finishTrials(); at != began {
		t.Errorf("the second participant got trials from %d ms, want the shared trials from %d ms", at, began)
	}
	if _, refusal := second.askHelps("try producer set p1 rate=100000/s"); !strings.Contains(refusal, "Only presenters") {
		t.Errorf("got the refusal %q for a participant's line, want it to be left to presenters", refusal)
	}
	h.run(remedy.AheadMs)
	if _, refusal := second.askHelps("more"); refusal == "" {
		t.Error("the room still keeps its copy after ten minutes")
	}
}

func TestHealthyRoomHasNoTrials(t *testing.T) {
	presenter := newHall(t).openViewer(teacher)
	for _, question := range []string{"begin", "more", "try broker crash 101"} {
		if _, refusal := presenter.askHelps(question); refusal == "" {
			t.Errorf("helps %s: got an answer, want a refusal", question)
		}
	}
}

// TestPresentersTrialsStay checks that a participant cannot replace the trials that a presenter has open.
func TestPresentersTrialsStay(t *testing.T) {
	h := troubledHall(t)
	presenter, participant := h.openViewer(teacher), h.openViewer(student)
	presenter.askHelps("begin")
	began := h.now
	h.run(40_000)
	participant.askHelps("end")
	participant.askHelps("begin")
	if at, _ := presenter.finishTrials(); at != began {
		t.Errorf("the presenter sees trials from %d, want those from %d", at, began)
	}
}
