package host

import (
	"time"

	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/scene"
	"partita/engine/script"
)

// Opening runs the playground's opening script and calls look with the resulting frame. The engine in a visitor's
// browser starts with the same frame. The frame is valid only during the call.
func Opening(cells uint16, look func(f *scene.Frame)) error {
	return After(script.Opening, cells, look)
}

// After runs a script in a new playground world and calls look with the resulting frame.
func After(script string, cells uint16, look func(f *scene.Frame)) error {
	r, err := room.New(room.Config{Code: "playground", Seed: OpeningSeed, Script: script})
	if err != nil {
		return err
	}
	look(r.Picture(cells, ""))
	return nil
}

// LiveOpening calls look with the frame of a new live room that has no visitors yet.
func LiveOpening(cells uint16, look func(f *scene.Frame)) error {
	r, err := room.NewLive(room.Config{Code: MainCode, Seed: OpeningSeed, Start: protocol.Time(time.Now().UnixMilli())})
	if err != nil {
		return err
	}
	look(r.Picture(cells, ""))
	return nil
}

// OpeningSeed is the playground's random seed. It is the same for every visitor.
const OpeningSeed = 1
