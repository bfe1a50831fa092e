//go:build js && wasm

// Command desk reviews the drafts of the writing desk, and makes SVG files, inside a web worker. It is a program of its
// own, so that only authors download it.
package main

import (
	"partita/engine/base/texts"
	"partita/engine/room/editor"
	"partita/engine/script"
	"partita/wasm/port"
)

func main() { select {} }

// read returns the quick part of the review of a draft, and try returns the slow part. The draft is the n bytes in the
// input buffer. Both put their result at outputAt and return its length, or -1000 on failure.
//
//go:wasmexport read
func read(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	return port.Put([]byte(editor.Read(string(port.In(n)))))
}

//go:wasmexport try
func try(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	return port.Put([]byte(editor.Try(string(port.In(n)))))
}

// fromRun turns a run into a figure. The output is an error, the character U+001E, and the figure's script.
//
//go:wasmexport fromRun
func fromRun(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	figure, err := editor.FromRun(string(port.In(n)))
	if err != nil {
		return port.Put([]byte(texts.ErrorPhrase(err)))
	}
	return port.Put([]byte(rowEnd + figure))
}

// needsConsole returns "1" if a figure of the script needs the full engine, and otherwise nothing.
//
//go:wasmexport needsConsole
func needsConsole(n int32) (code int32) {
	defer port.Guard(&code, func() {})
	if script.NeedsConsole(string(port.In(n))) {
		return port.Put([]byte("1"))
	}
	return 0
}
