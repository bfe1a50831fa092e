//go:build js && wasm

// Package port passes bytes between a web worker and a WebAssembly program. The worker writes to the address that
// input returns, and reads the program's output at outputAt. The worker must create a new view of the memory after
// every call, because the memory may have grown.
//
// An exported function that panics returns Faulted, and the program is no longer usable. The worker can then call
// fault, which puts the error text at outputAt and returns its length.
package port

import "unsafe"

// Faulted is the value that an exported function returns when it fails.
const Faulted = -1000

var (
	in    []byte
	out   []byte
	trace string // the error text of the last fault
)

// In returns the first n bytes that the caller wrote to the input buffer.
func In(n int32) []byte { return in[:n] }

// Put copies bytes to the output buffer at outputAt and returns their length.
func Put(bytes []byte) int32 {
	out = append(out[:0], bytes...)
	return int32(len(out))
}

// Refuse stores the error's text and returns the value Faulted. The worker can then read the text with the
// exported function fault.
func Refuse(err error) int32 {
	trace = err.Error()
	return Faulted
}

// Guard recovers from a panic, so that the panic does not reach JavaScript. Every exported function defers Guard.
// After a panic, Guard disables the program with the callback stop, and sets *code to Faulted.
func Guard(code *int32, stop func()) {
	p := recover()
	if p == nil {
		return
	}
	stop()
	trace = "the engine stopped"
	switch v := p.(type) {
	case string:
		trace += ": " + v
	case error:
		trace += ": " + v.Error()
	}
	*code = Faulted
}

// input returns the address of a buffer of n bytes for the caller to write to.
//
//go:wasmexport input
func input(n int32) int32 {
	n = max(n, 1) // an empty buffer would have no address
	if int(n) > cap(in) {
		in = make([]byte, n)
	}
	in = in[:n]
	return address(in)
}

// outputAt returns the address of the output buffer, which holds the last packet or text.
//
//go:wasmexport outputAt
func outputAt() int32 { return address(out) }

// fault puts the error text of the last fault at outputAt and returns its length.
//
//go:wasmexport fault
func fault() int32 { return Put([]byte(trace)) }

func address(b []byte) int32 {
	if len(b) == 0 {
		return 0
	}
	return int32(uintptr(unsafe.Pointer(&b[0])))
}
