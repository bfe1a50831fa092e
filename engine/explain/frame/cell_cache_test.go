package frame_test

import (
	"fmt"
	"reflect"
	"testing"

	"partita/engine/explain/frame"
)

// TestCellsInView checks that the cells of a frame do not depend on earlier viewports. It compares them with a
// builder that always shows all cells, for a slow, a fast and a transactional partition.
func TestCellsInView(t *testing.T) {
	s := newStage(t, `topic create slow partitions=1
topic create fast partitions=1
topic create paid partitions=1
producer add p1 topic=slow rate=3/s keys=a,b,c
producer add p2 topic=fast rate=2000/s keys=d,e,f
producer add p3 topic=paid rate=20/s keys=g,h transactional.id=t transaction=7`)
	var some, all frame.Frame
	whole := frame.NewBuilder(s.w) // This builder always shows all 64 cells.
	for i, cells := range []int{16, 16, 40, 64, 3, 50, 50, 16, 60, 1, 64} {
		s.run(fmt.Sprintf("advance %dms", 40+400*(i%3)))
		s.b.Build(&some, frame.Viewport{Cells: cells})
		whole.Build(&all, frame.Viewport{Cells: 64})
		for j := range all.Logs {
			got, want := some.Logs[j].Cells, all.Logs[j].Cells
			want = want[max(0, len(want)-cells):]
			if len(got) != len(want) || len(got) > 0 && !reflect.DeepEqual(got, want) {
				t.Fatalf("frame %d with %d cells, log %d: got\n%v\nwant\n%v", i, cells, j, got, want)
			}
		}
	}
	if n := len(all.Logs[0].Cells); n < 10 || len(all.Logs[1].Cells) != 64 || len(all.Logs[2].Ranges) == 0 {
		t.Errorf("got %d slow cells, %d fast cells and transaction ranges %v, want at least 10, exactly 64 and some ranges", n, len(all.Logs[1].Cells), all.Logs[2].Ranges)
	}
}
