//go:build js && wasm

// Command seat runs the Kafka consumer of one browser tab (a seat) inside a web worker. The consumer reads from a live
// room, which is a shared simulated cluster. The program exchanges packets with its page and with that room. It is
// separate from the main WebAssembly program because it needs no code to simulate a cluster, run scripts or build a
// frame. Package port describes how byte data is passed.
package main

import (
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/wasm/port"
)

var (
	seat *room.Seat
	now  protocol.Time
)

func main() { select {} }

func stop() { seat = nil }

// start creates the seat. Its settings are the n bytes in the input buffer, as lines of name=value. at is the
// current time in milliseconds. start returns 0, or -1000 on failure.
//
//go:wasmexport start
func start(n int32, at float64) (code int32) {
	defer port.Guard(&code, stop)
	now = protocol.Time(at)
	var err error
	if seat, err = room.NewSeat(string(port.In(n))); err != nil {
		return port.Refuse(err)
	}
	return 0
}

// receive handles a packet from the live room. The packet is the n bytes in the input buffer.
//
//go:wasmexport receive
func receive(n int32) (code int32) {
	defer port.Guard(&code, stop)
	if seat == nil {
		return port.Faulted
	}
	if err := seat.Receive(now, port.In(n)); err != nil {
		return port.Refuse(err)
	}
	return 0
}

// order runs a text command from the page, such as "commit". The command is the n bytes in the input buffer. order
// puts the output at outputAt and returns its length. The command "history" outputs the processed records as CSV. Any
// other command outputs an error message if it fails, and nothing if it succeeds.
//
//go:wasmexport order
func order(n int32) (code int32) {
	defer port.Guard(&code, stop)
	if seat == nil {
		return port.Faulted
	}
	line := string(port.In(n))
	if line == "history" {
		return port.Put(seat.AppendHistory(nil))
	}
	if err := seat.Order(now, line); err != nil {
		return port.Put([]byte(err.Error()))
	}
	return 0
}

// tick advances the seat to the time at, in milliseconds. It returns the delay until the next tick in
// milliseconds, or -1000 if the seat has stopped.
//
//go:wasmexport tick
func tick(at float64) float64 { return float64(run(protocol.Time(at))) }

func run(at protocol.Time) (rest int32) {
	defer port.Guard(&rest, stop)
	if seat == nil {
		return port.Faulted
	}
	now = max(now, at)
	next := seat.Tick(now)
	seat.Draw(now)
	return int32(max(0, min(next-now, 1000)))
}

// output puts the next outgoing packet at outputAt and returns its length. It returns 0 if no packet is pending.
//
//go:wasmexport output
func output() (code int32) {
	defer port.Guard(&code, stop)
	if seat == nil {
		return 0
	}
	if packet := seat.Output(); packet != nil {
		return port.Put(packet)
	}
	return 0
}
