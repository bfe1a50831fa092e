//go:build js && wasm

// Command wasm is a room inside a worker, behind exported functions of plain numbers: the
// playground's, which one page has to itself, or a live one that several tabs share. Package
// port says how bytes pass.
package main

import (
	"errors"

	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/wasm/port"
)

// budget bounds the steps of one tick, so that a frame is never late: about 4 ms.
const budget = 2000

// patience bounds the steps of the script before the first frame is drawn: about a second. A
// longer one goes on behind the picture, tick by tick.
const patience = 2_000_000

// collectEvery is how often it is asked whether to collect garbage while nobody looks, in
// milliseconds.
const collectEvery = 1000

var (
	local *room.Room
	now   protocol.Time
	frame []byte

	collectAt protocol.Time
	gone      bool // a frame has, and nothing was collected since
)

func main() { select {} }

func stop() { local = nil }

// start begins a room for one page at a time in milliseconds with the script of n bytes in the
// input buffer, or with the built-in one when n is 0. It returns 0 or -1000.
//
//go:wasmexport start
func start(n int32, at float64) (code int32) {
	defer port.Guard(&code, stop)
	now = protocol.Time(at)
	text := string(port.In(n))
	if text == "" {
		text = script.Opening
	}
	return begin(room.New(room.Config{Code: "playground", Seed: 1, Start: now, Script: text, Patience: patience}))
}

// startLive begins a live room, whose code is the n bytes in the input buffer, at a time in Unix
// milliseconds. It returns 0 or -1000.
//
//go:wasmexport startLive
func startLive(n int32, at float64) (code int32) {
	defer port.Guard(&code, stop)
	now = protocol.Time(at)
	return begin(room.NewLive(room.Config{Code: string(port.In(n)), Seed: uint64(now), Start: now}))
}

func begin(made *room.Room, err error) int32 {
	if err != nil {
		return port.Refuse(errors.New(script.Told(err)))
	}
	local = made
	return 0
}

// open begins the session of a page and returns its number, or -1000.
//
//go:wasmexport open
func open() (session int32) {
	defer port.Guard(&session, stop)
	if local == nil {
		return port.Faulted
	}
	return int32(local.Open(room.Visitor{Host: "this browser"}))
}

// leave ends a session. If it is polite (1), its consumer leaves its group at once; otherwise (0)
// its session timeout tells. It returns 0 or -1000.
//
//go:wasmexport leave
func leave(session, polite int32) (code int32) {
	defer port.Guard(&code, stop)
	if local == nil {
		return port.Faulted
	}
	local.Close(now, room.Session(session), polite != 0)
	return 0
}

// receive takes the packet of n bytes in the input buffer from a session. It returns 0, or -1000
// for a packet that is wrong.
//
//go:wasmexport receive
func receive(n, session int32) (code int32) {
	defer port.Guard(&code, stop)
	if local == nil {
		return port.Faulted
	}
	if err := local.Receive(now, room.Session(session), port.In(n)); err != nil {
		return port.Refuse(err)
	}
	return 0
}

// tick runs what is due by at, in milliseconds, and returns how long it may rest: 0 when
// work is left, -1000 when it stopped.
//
//go:wasmexport tick
func tick(at float64) float64 { return float64(run(protocol.Time(at))) }

func run(at protocol.Time) (rest int32) {
	defer port.Guard(&rest, stop)
	if local == nil {
		return port.Faulted
	}
	now = max(now, at)
	more := local.Advance(now, budget)
	if err := local.Failed(); err != nil {
		err := port.Refuse(errors.New(script.Told(err)))
		stop()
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

// collect is asked for when a frame has just gone: nobody waits for the next one yet.
func collect() {
	collectAt, gone = now+collectEvery, false
	local.Full(port.Collect())
}

// output gives the length of the next packet to pass on to a session, at outputAt; 0 when there
// is none.
//
//go:wasmexport output
func output(session int32) (code int32) {
	defer port.Guard(&code, stop)
	if local == nil {
		return 0
	}
	page := room.Session(session)
	if packet := local.Next(page); packet != nil {
		return port.Put(packet)
	}
	if cells, topic, ok := local.Wants(page); ok {
		frame = local.Frame(frame[:0], cells, topic)
		gone = true
		return port.Put(frame)
	}
	if cells, topic, ok := local.WantsBeside(page); ok {
		frame = local.AppendComparisonFrame(frame[:0], cells, topic)
		return port.Put(frame)
	}
	if gone {
		collect()
	}
	return 0
}
