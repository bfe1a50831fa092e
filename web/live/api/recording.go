package api

import (
	"compress/gzip"
	"fmt"
	"net/http"
	"strings"

	"partita/engine/room"
)

// run sends the recorded history of a room as a file that the playground can open.
func (h *handler) run(w http.ResponseWriter, r *http.Request) {
	if who := h.who(r); who.Standing == room.Participant {
		h.rooms.Door().CountRefusal("rights")
		fail(w, &problem{http.StatusForbidden, "only presenters can download a room's run. Ask a presenter for the file"})
		return
	}
	found, err := h.find(r)
	if err != nil {
		fail(w, err)
		return
	}
	file, from, to, err := found.Run()
	if err != nil {
		fail(w, err)
		return
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Disposition", fmt.Sprintf(`attachment; filename="%s.partita"`, found.Code()))
	w.Header().Set("Run-From", fmt.Sprint(from)) // Unix milliseconds
	w.Header().Set("Run-To", fmt.Sprint(to))
	if !strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		for _, piece := range file {
			w.Write(piece)
		}
		return
	}
	w.Header().Set("Content-Encoding", "gzip")
	packed := gzip.NewWriter(w)
	for _, piece := range file {
		packed.Write(piece)
	}
	packed.Close()
}
