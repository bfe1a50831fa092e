//go:build js && wasm

// Package rooms runs one room inside a web worker, for the full engine and for the engine of figures. The exported
// functions take and return only numbers. Package port describes how byte data is passed.
package rooms

import (
	"errors"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/wasm/port"
)

// budget is the maximum number of simulation steps in one tick. That many steps take about 4 ms, so a frame is
// never late.
const budget = 2000

// patience is the maximum number of simulation steps for the initial script before the first frame is drawn. That
// many steps take about one second. A longer script continues in later ticks.
const patience = 2_000_000

// collectEvery is the interval in milliseconds between garbage collection checks while no frames are sent.
const collectEvery = 1000

var (
	local *room.Room
	now   protocol.Time
	frame []byte

	collectAt protocol.Time
	frameSent bool // a frame was sent since the last call to collect
)

// Stop ends the room.
func Stop() { local = nil }

// Start creates a room that runs a script, or the built-in script if that is empty. at is the current time, and
// aheadMs the time for which the page's first picture has moved. Start returns 0, or -1000 on failure.
func Start(features room.Features, text string, at, aheadMs protocol.Time) int32 {
	memory := int64(room.LinkMemory)
	if text == "" {
		text, memory = script.Opening, 1<<50 // The built-in script is trusted, and collect guards the memory.
	}
	made, err := room.New(room.Config{Features: features, Code: "playground", Seed: 1, Start: at, Script: text, Patience: patience, MemoryBudget: memory})
	if err == nil {
		made.CatchUp(aheadMs)
	}
	return Begin(made, at, err)
}

// Begin makes a new room the room of this worker, unless err is set. It returns 0, or -1000 on failure.
func Begin(made *room.Room, at protocol.Time, err error) int32 {
	if err != nil {
		return port.Refuse(errors.New(texts.ErrorPhrase(err)))
	}
	local, now = made, at
	return 0
}

// open starts a session for a page and returns the session number, or -1000 on failure.
//
//go:wasmexport open
func open() (session int32) {
	defer port.Guard(&session, Stop)
	if local == nil {
		return port.Faulted
	}
	return int32(local.Open(room.Visitor{Host: "this browser"}))
}

// leave ends a session. If polite is 1, the session's consumer leaves its group at once. If polite is 0, the
// consumer stays in the group until its session timeout. leave returns 0, or -1000 on failure.
//
//go:wasmexport leave
func leave(session, polite int32) (code int32) {
	defer port.Guard(&code, Stop)
	if local == nil {
		return port.Faulted
	}
	local.Close(now, room.Session(session), polite != 0)
	return 0
}

// receive handles a packet from a session. The packet is the n bytes in the input buffer. receive returns 0, or
// -1000 if the packet is invalid.
//
//go:wasmexport receive
func receive(n, session int32) (code int32) {
	defer port.Guard(&code, Stop)
	if local == nil {
		return port.Faulted
	}
	if err := local.Receive(now, room.Session(session), port.In(n)); err != nil {
		return port.Refuse(err)
	}
	return 0
}

// tick advances the room to the time at, in milliseconds. It returns the delay until the next tick in
// milliseconds, 0 if work remains, or -1000 if the room has stopped.
//
//go:wasmexport tick
func tick(at float64) float64 { return float64(run(protocol.Time(at))) }

func run(at protocol.Time) (rest int32) {
	defer port.Guard(&rest, Stop)
	if local == nil {
		return port.Faulted
	}
	now = max(now, at)
	more := local.Advance(now, budget)
	if err := local.OpeningError(); err != nil {
		err := port.Refuse(errors.New(texts.ErrorPhrase(err)))
		Stop()
		return err
	}
	if now >= collectAt {
		collect()
	}
	if more {
		return 0
	}
	next := now + 1000
	if due, ok := local.Deadline(); ok {
		next = min(next, due)
	}
	return int32(max(0, next-now))
}

// collect runs the garbage collector if needed, and tells the room whether the memory is full. The best time to
// call collect is right after a frame was sent, when the next frame is not due yet.
func collect() {
	collectAt, frameSent = now+collectEvery, false
	local.SetFull(port.Collect())
}

// output puts a session's next outgoing packet at outputAt and returns its length. It returns 0 if no packet is
// pending.
//
//go:wasmexport output
func output(session int32) (code int32) {
	defer port.Guard(&code, Stop)
	if local == nil {
		return 0
	}
	page := room.Session(session)
	if packet := local.NextPacket(page); packet != nil {
		return port.Put(packet)
	}
	if cells, topic, ok := local.ConsumePull(page); ok {
		frame = local.Frame(frame[:0], cells, topic)
		frameSent = true
		return port.Put(frame)
	}
	if cells, topic, ok := local.ConsumeComparisonPull(page); ok {
		frame = local.AppendComparisonFrame(frame[:0], cells, topic)
		return port.Put(frame)
	}
	if frameSent {
		collect()
	}
	return 0
}
