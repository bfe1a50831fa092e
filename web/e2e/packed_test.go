package e2e

import (
	"strconv"
	"testing"

	"partita/engine/room"
)

// TestPackedFrames: in a crowd frames come packed, and the browser draws them as before.
func TestPackedFrames(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "producer add p1 topic=orders rate=20/s keys=k1..k9")
	stage := visit(t, s).open("/room/main")
	stage.untilMoving()
	var kinds []int
	stage.eval(&kinds, `(async () => {
		const kinds = new Set();
		const sockets = Array.from({ length: 10 }, () => new WebSocket(location.href.replace(/^http/, "ws") + "/socket"));
		await Promise.all(sockets.map((s) => new Promise((resolve, reject) => {
			s.binaryType = "arraybuffer";
			s.onerror = reject;
			s.onopen = () => s.send(new Uint8Array([1, `+strconv.Itoa(int(room.Version))+`, 0, 0]));
			s.onmessage = () => resolve();
		})));
		self.crowd = sockets;
		const { source } = document.querySelector("partita-app").session;
		const take = source.take;
		source.take = (bytes) => { kinds.add(bytes[0]); return take.call(source, bytes); };
		const from = partitaTest.frame.time;
		while (partitaTest.frame.time < from + 2000) await new Promise(requestAnimationFrame);
		return [...kinds];
	})()`)
	packed := false
	for _, kind := range kinds {
		packed = packed || kind == 73
	}
	if !packed {
		t.Errorf("no packed frame came among packets of the types %v", kinds)
	}
	stage.untilMoving()
}
