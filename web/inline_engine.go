package web

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"sync"

	"partita/static"
)

// engineScript returns a classic (non-module) script that contains the worker and the engine. Embedded figures
// need this script when they run in a sandbox or from a local file. There they can load scripts but cannot use
// fetch (web/ui/figure/load-engine.ts).
var engineScript = sync.OnceValues(func() ([]byte, error) {
	worker, err := static.Read("worker.js")
	if err != nil {
		return nil, err
	}
	wasm, err := packedText("partita.wasm")
	if err != nil {
		return nil, err
	}
	// json.Marshal escapes "<", so the text cannot close a script element.
	text, err := json.Marshal(map[string]string{"worker": string(worker), "wasm": wasm})
	return append(append([]byte("partitaCarried="), text...), ';', '\n'), err
})

// packedText returns a built file, compressed with gzip and encoded as base64.
func packedText(file string) (string, error) {
	data, err := static.Read(file)
	if err != nil {
		return "", err
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	z.Write(data)
	z.Close()
	return base64.StdEncoding.EncodeToString(packed.Bytes()), nil
}
