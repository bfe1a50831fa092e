//go:build js && wasm

package main

import (
	"partita/engine/course/editor"
	"partita/wasm/port"
)

// review reviews the draft of n bytes in the input buffer, for the writing desk. It calls editor.Try if whole is 1,
// and editor.Read otherwise. It puts the result at outputAt and returns its length, or -1000 on failure. A review
// can take seconds, so the desk runs it in a worker that has no room.
//
//go:wasmexport review
func review(n, whole int32) (code int32) {
	defer port.Guard(&code, stop)
	if whole == 1 {
		return port.Put([]byte(editor.Try(string(port.In(n)))))
	}
	return port.Put([]byte(editor.Read(string(port.In(n)))))
}
