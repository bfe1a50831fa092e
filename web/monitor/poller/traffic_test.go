package poller

import (
	"testing"

	"partita/engine/explain/frame"
	"partita/web/monitor/poller/pollertest"
)

// TestTrafficComesFirst checks that a viewer without a selection sees the topic with traffic, with or without a
// group, and that the frame counts the other partitions.
func TestTrafficComesFirst(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic create places partitions=2\ntopic create q partitions=3\ntopic create c partitions=4\n")
	r := newCorruptedRoom(t, w, "", pollertest.WaitTimeout, nil)
	var all int32
	if err := w.inside.Picture(24, func(f *frame.Frame) { all = f.Partitions }); err != nil {
		t.Fatal(err)
	}
	for _, step := range [][2]string{
		{"producer add p topic=q rate=5/s", "q"},
		{"consumer add x group=first topics=places\nconsumer add y group=second topics=c\nproducer set p topic=c", "c"},
	} {
		w.run(t, step[0])
		r.until(t, "the stage shows "+step[1], func(f *frame.Frame) bool {
			return len(f.Topics) == 1 && f.Topics[0].Name == step[1] && f.Partitions == all
		})
	}
}
