//go:build js && wasm

package main

import (
	"partita/engine/draft"
	"partita/wasm/port"
)

// review reviews the draft of n bytes in the input buffer, for the writing desk. It calls draft.Try if whole is 1,
// and draft.Read otherwise. It puts the result at outputAt and returns its length, or -1000 on failure. A review
// can take seconds, so the desk runs it in a worker that has no room.
//
//go:wasmexport review
func review(n, whole int32) (code int32) {
	defer port.Guard(&code, stop)
	if whole == 1 {
		return port.Put([]byte(draft.Try(string(port.In(n)))))
	}
	return port.Put([]byte(draft.Read(string(port.In(n)))))
}
