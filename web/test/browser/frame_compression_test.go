package browser

import "testing"

// TestPackedFrames checks that the server compresses frames even for a single viewer, and that the browser draws
// them.
func TestPackedFrames(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "producer add p1 topic=orders rate=20/s keys=k1..k9")
	stage := visit(t, s).open("/room/main")
	stage.untilMoving()
	var kinds []int
	stage.eval(&kinds, `(async () => {
		const kinds = new Set();
		const { source } = document.querySelector("partita-app").session;
		const handle = source.handlePacket;
		source.handlePacket = (bytes) => { kinds.add(bytes[0]); return handle.call(source, bytes); };
		const from = partitaTest.frame.time;
		while (partitaTest.frame.time < from + 2000) await new Promise(requestAnimationFrame);
		return [...kinds];
	})()`)
	packed := false
	for _, kind := range kinds {
		packed = packed || kind == 73
	}
	if !packed {
		t.Errorf("got packet types %v, want type 73 (a compressed frame) among them", kinds)
	}
	stage.untilMoving()
}
