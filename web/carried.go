package web

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"sync"

	"partita/static"
)

// carried is a plain script that brings the engine along: for figures in a sandbox or in a
// file, which may load scripts and fetch nothing (web/ui/figure/parts.ts).
var carried = sync.OnceValues(func() ([]byte, error) {
	worker, err := static.Read("worker.js")
	if err != nil {
		return nil, err
	}
	wasm, err := packedText("partita.wasm")
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(map[string]string{"worker": string(worker), "wasm": wasm}) // escapes what could end a script element
	return append(append([]byte("partitaCarried="), text...), ';', '\n'), err
})

// packedText is a built file, compressed, as letters that any file may have.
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
