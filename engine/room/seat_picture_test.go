package room_test

import (
	"strconv"
	"strings"
	"testing"

	"partita/engine/explain/frame"
)

// takeSizedSeat opens a seat whose page has told its size.
func (h *hall) takeSizedSeat(settings, size string) *chair {
	h.t.Helper()
	c := h.takeSeat(settings)
	if err := c.seat.Order(h.now, "size "+size); err != nil {
		h.t.Fatal(err)
	}
	return c
}

// shapes returns the shapes of a look in the rows of a seat's picture.
func (c *chair) shapes(look frame.Look) (found []frame.Shape) {
	for _, s := range c.seat.Picture().Stage.Shapes {
		if s.Look == look && !strings.HasPrefix(s.ID, "sample ") {
			found = append(found, s)
		}
	}
	return found
}

// checkColors compares the boxes in a seat's colour with the seat's history, and counts them and the other coloured boxes.
func (c *chair) checkColors(t *testing.T) (own, others int) {
	t.Helper()
	history := string(c.seat.AppendHistory(nil))
	for _, s := range c.shapes(frame.LookProcessed) {
		if s.Color != c.seat.Picture().Color {
			others++
			continue
		}
		own++
		partition := strings.Fields(s.Layer)[1] // the layer is "new orders-3 0"
		if !strings.Contains(history, ","+strings.Replace(partition, "-", ",", 1)+","+strconv.FormatInt(s.Offset, 10)+",") {
			t.Errorf("offset %d of %s has the seat's colour, but the seat has not processed it", s.Offset, partition)
		}
	}
	return own, others
}

func TestSeatPictureAfterHandover(t *testing.T) {
	h := newHall(t)
	a, b := h.takeSizedSeat("name=Heron", "1240 800"), h.takeSeat("name=Lynx")
	h.run(8_000)
	h.script("producer add shop topic=orders rate=6/s keys=k1..k50 values=egg")
	h.run(6_000)
	if err := b.seat.Order(h.now, "leave"); err != nil {
		t.Fatal(err)
	}
	h.run(6_000)
	if own, others := a.checkColors(t); own == 0 || others == 0 {
		t.Errorf("got %d boxes in the seat's colour and %d in another, want both", own, others)
	}
	if starts, next := len(a.shapes(frame.LookStart)), len(a.shapes(frame.LookNext)); starts != 3 || next != 6 {
		t.Errorf("got %d marks of a start and %d places of the next record, want 3 and 6", starts, next)
	}
	if len(a.shapes(frame.LookCommitted)) == 0 || len(a.seat.Picture().Partitions) != 6 {
		t.Errorf("got the partitions %q, want 6 and a committed offset", a.seat.Picture().Partitions)
	}
	for _, s := range a.shapes(frame.LookProcessed) {
		if known := s.Text == "egg" && s.Key != ""; known != (s.Color == a.seat.Picture().Color) {
			t.Errorf("offset %d in colour %d shows %q and %q, want key and value only for the seat's records", s.Offset, s.Color, s.Key, s.Text)
		}
	}

	t.Log("a slow seat shows the record in work, and the seat is drawn at most ten times a second")
	if err := a.seat.Order(h.now, "process=5s"); err != nil {
		t.Fatal(err)
	}
	pages := a.pages
	h.run(2_000)
	if working := a.shapes(frame.LookWorking); len(working) != 1 || working[0].Text != "egg" {
		t.Errorf("got %+v in work, want one record with its value", working)
	}
	if n := a.pages - pages; n > 20 {
		t.Errorf("got %d pictures in 2 s, want at most 20", n)
	}
}

func TestSeatPictureDoesNotColorMarkers(t *testing.T) {
	h := newHall(t)
	a := h.takeSizedSeat("", "1240 800")
	h.script("producer add shop topic=orders rate=10/s keys=k1..k50 transactional.id=shop transaction=3")
	h.run(15_000)
	if own, _ := a.checkColors(t); own == 0 || len(a.shapes(frame.LookMarker)) == 0 {
		t.Errorf("got %d boxes in the seat's colour and %d passed offsets, want both", own, len(a.shapes(frame.LookMarker)))
	}
}

// TestSeatPictureInShareGroup checks that a share consumer shows no offsets that it cannot know.
func TestSeatPictureInShareGroup(t *testing.T) {
	h := newHall(t)
	a := h.takeSizedSeat("share=true", "1240 800")
	for range 8 {
		h.takeSeat("share=true")
	}
	h.script("producer add shop topic=orders rate=20/s keys=k1..k50")
	h.run(20_000)
	if own, others := a.checkColors(t); own == 0 || others > 0 {
		t.Errorf("got %d boxes in the seat's colour and %d in another, want only the seat's", own, others)
	}
	for _, look := range []frame.Look{frame.LookCommitted, frame.LookNext, frame.LookStart, frame.LookMarker, frame.LookEarlier} {
		if found := a.shapes(look); len(found) > 0 {
			t.Errorf("got %+v, want no shape of this look", found[0])
		}
	}
}

func TestSeatPictureFitsEverySize(t *testing.T) {
	h := newHall(t)
	a := h.takeSeat("")
	h.script("producer add shop topic=orders rate=20/s keys=k1..k50")
	for _, partitions := range []string{"7", "16", "200"} {
		h.script("topic partitions orders " + partitions)
		h.run(8_000)
		for _, size := range []string{"1 1", "360 0", "360 110", "350 560", "1240 450", "3800 2000", "32000 40"} {
			if err := a.seat.Order(h.now, "size "+size); err != nil {
				t.Fatal(err)
			}
			h.run(100)
			stage := &a.seat.Picture().Stage
			if len(stage.Shapes) == 0 {
				t.Errorf("%s partitions at %s: got no shapes", partitions, size)
			}
			for _, s := range stage.Shapes {
				if s.Layer == "" && s.Form == frame.FormBox && (s.X < 0 || s.Y < 0 || s.X+s.W > stage.Width || s.Y+s.H > stage.Height) {
					t.Errorf("%s partitions at %s: %+v is outside %d x %d", partitions, size, s, stage.Width, stage.Height)
				}
			}
		}
	}
}
