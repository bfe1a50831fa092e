package api

import (
	"encoding/json"
	"errors"
	"net/http"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/live/host"
)

// Prefix is the URL path prefix of the API.
const Prefix = "/api/"

// handler serves the API requests for the live rooms.
type handler struct {
	rooms *host.Rooms
	who   func(r *http.Request) room.Visitor
}

// Handler returns the handler for all paths under Prefix. The callback "who" identifies the sender of a request.
// The handler has no request limits of its own, so wrap it in limit.Door.Handler.
func Handler(rooms *host.Rooms, who func(r *http.Request) room.Visitor) http.Handler {
	h := &handler{rooms, who}
	mux := http.NewServeMux()
	route := func(pattern, method string, answer func(r *http.Request) (any, error)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if r.Method != method && !(method == http.MethodGet && r.Method == http.MethodHead) {
				w.Header().Set("Allow", method)
				fail(w, &problem{http.StatusMethodNotAllowed, "this address takes " + method + ", not " + r.Method})
				return
			}
			view, err := answer(r)
			if err != nil {
				fail(w, err)
				return
			}
			send(w, http.StatusOK, marshal(view))
		})
	}
	route("/api/rooms/{code}", http.MethodGet, h.room)
	route("/api/rooms/{code}/topics", http.MethodGet, h.topics)
	route("/api/rooms/{code}/groups/{group}", http.MethodGet, h.group)
	route("/api/rooms/{code}/groups/{group}/rebalances", http.MethodGet, h.rebalances)
	route("/api/rooms/{code}/script", http.MethodPost, h.script)
	mux.HandleFunc("GET /api/rooms/{code}/run", h.run)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		fail(w, &problem{http.StatusNotFound, "this address does not exist. The manual's chapter /docs/api lists the addresses"})
	})
	return mux
}

// problem is an error with an HTTP status.
type problem struct {
	status int
	text   string
}

func (p *problem) Error() string { return p.text }

// fail sends err as a JSON error response with the matching HTTP status.
func fail(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	var p *problem
	switch {
	case errors.As(err, &p):
		status = p.status
	case errors.Is(err, host.ErrCode):
		status = http.StatusBadRequest
	case errors.Is(err, host.ErrStopping), errors.Is(err, host.ErrStuck):
		status = http.StatusServiceUnavailable
	}
	send(w, status, marshal(struct {
		Error string `json:"error"`
	}{err.Error()}))
}

// marshal encodes a view as JSON. It panics on an error, because all views of this package can be encoded.
func marshal(view any) []byte {
	text, err := json.Marshal(view)
	if err != nil {
		panic(err)
	}
	return append(text, '\n')
}

func send(w http.ResponseWriter, status int, text []byte) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	w.Write(text)
}

// find returns the open room that the request names. It never creates a room.
func (h *handler) find(r *http.Request) (*host.Host, error) {
	code, err := host.ParseCode(r.PathValue("code"))
	if err != nil {
		return nil, err
	}
	if room, ok := h.rooms.Find(code); ok {
		return room, nil
	}
	return nil, &problem{http.StatusNotFound, "room " + code + " is not open. To open it, visit /room/" + code + " in a browser, or connect a Kafka client"}
}

func (h *handler) room(r *http.Request) (any, error) {
	room, err := h.find(r)
	if err != nil {
		return nil, err
	}
	var view Room
	whole := false
	err = room.Look(func(w *sim.World) { view, whole = viewRoom(room.Code(), w) })
	view.Class = room.Class(h.who(r))
	if view.Trouble = room.Trouble(); err == nil && !whole {
		err = &problem{http.StatusUnprocessableEntity, "this room has too many groups for one answer. Ask for " + Prefix + "rooms/" + room.Code() + "/topics, and for each group by its name"}
	}
	return view, err
}

func (h *handler) topics(r *http.Request) (any, error) {
	room, err := h.find(r)
	if err != nil {
		return nil, err
	}
	var view Topics
	err = room.Look(func(w *sim.World) { view.Topics = viewTopics(w.Engine()) })
	return view, err
}

func (h *handler) group(r *http.Request) (any, error) {
	room, err := h.find(r)
	if err != nil {
		return nil, err
	}
	var view Group
	found, left := false, maxRows
	err = room.Look(func(w *sim.World) {
		if g, ok := w.Engine().Group(w.ResolveName(r.PathValue("group"))); ok {
			view, found = viewGroup(w, g, &left), true
		}
	})
	if err == nil && view.Cut {
		err = &problem{http.StatusUnprocessableEntity, "the data of this group's members is too large for one answer"}
	}
	if err == nil && !found {
		err = noGroup(r, room.Code())
	}
	return view, err
}

func noGroup(r *http.Request, room string) error {
	return &problem{http.StatusNotFound, "no group is called " + texts.Name(r.PathValue("group")) + " in room " + room}
}

// maxRows is the maximum number of rows in one response. A row is a group member, a partition assigned to a
// member, or a group's position in a partition. It takes about 200 bytes.
const maxRows = 100_000
