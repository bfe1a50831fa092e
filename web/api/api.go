package api

import (
	"encoding/json"
	"errors"
	"net/http"
	"runtime"
	"time"

	"partita/engine/room"
	"partita/engine/sim"
	"partita/engine/trouble"
	"partita/web/host"
)

// Prefix is the path under which Handler answers.
const Prefix = "/api/"

// handler answers from the rooms.
type handler struct {
	rooms  *host.Rooms
	who    func(r *http.Request) room.Visitor
	real   *Real
	making chan struct{} // holds one for each answer that is being made
}

// Real is a room that shows a real cluster: of that one is told what is wrong, and Kafka's own tools the
// rest.
type Real struct {
	Code string
	// Look tells how the cluster is. An error says why whoever asks may not see it.
	Look func(r *http.Request) (Seen, error)
}

// Seen is how a real cluster is.
type Seen struct {
	Troubles []trouble.Trouble // what is wrong, the gravest first
	At       time.Time         // when the cluster was asked
	Hour     any               // what happened lately, as JSON has it
}

// Handler answers everything under Prefix; who tells whose requests they are. Without a real cluster real
// is nil.
func Handler(rooms *host.Rooms, who func(r *http.Request) room.Visitor, real *Real) http.Handler {
	h := &handler{rooms, who, real, make(chan struct{}, runtime.GOMAXPROCS(0))}
	mux := http.NewServeMux()
	route := func(pattern, method string, answer func(r *http.Request) (any, error)) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if r.Method != method && !(method == http.MethodGet && r.Method == http.MethodHead) {
				w.Header().Set("Allow", method)
				fail(w, &problem{http.StatusMethodNotAllowed, "this address takes " + method + ", not " + r.Method})
				return
			}
			if method == http.MethodPost { // to carry it out may take its time
				done, err := answer(r)
				h.answer(w, r, func(*http.Request) (any, error) { return done, err })
				return
			}
			h.answer(w, r, answer)
		})
	}
	route("/api/rooms/{code}", http.MethodGet, h.room)
	route("/api/rooms/{code}/topics", http.MethodGet, h.topics)
	route("/api/rooms/{code}/groups/{group}", http.MethodGet, h.group)
	route("/api/rooms/{code}/script", http.MethodPost, h.script)
	mux.HandleFunc("GET /api/rooms/{code}/run", h.run)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		fail(w, &problem{http.StatusNotFound, "there is no such address; web/README.md of the project lists them"})
	})
	return mux
}

// answer makes an answer and sends it. As many are made at once as there are processors, and none
// while those that others read slowly take all memory for answers: see host.Answers.
func (h *handler) answer(w http.ResponseWriter, r *http.Request, view func(r *http.Request) (any, error)) {
	held := h.rooms.Answers().Of(func() { http.NewResponseController(w).SetWriteDeadline(time.Now()) })
	defer held.Hold(0)
	text, err := h.make(r, view, held)
	if err != nil {
		fail(w, err)
		return
	}
	send(w, http.StatusOK, text)
}

func (h *handler) make(r *http.Request, view func(r *http.Request) (any, error), held *host.Answer) (text []byte, err error) {
	gone := r.Context().Done()
	select {
	case h.making <- struct{}{}:
		defer func() { <-h.making }()
	case <-gone:
		return nil, r.Context().Err()
	}
	if !h.rooms.Answers().Wait(gone) {
		return nil, r.Context().Err()
	}
	shown, err := view(r)
	if err == nil {
		text = marshal(shown)
		held.Hold(len(text))
	}
	return text, err
}

// problem is an answer that is no success.
type problem struct {
	status int
	text   string
}

func (p *problem) Error() string { return p.text }

// fail answers with an error.
func fail(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	var p *problem
	switch {
	case errors.As(err, &p):
		status = p.status
	case errors.Is(err, host.ErrCode):
		status = http.StatusBadRequest
	case errors.Is(err, host.ErrForgotten):
		status = http.StatusGone
	case errors.Is(err, host.ErrStopping):
		status = http.StatusServiceUnavailable
	}
	send(w, status, marshal(struct {
		Error string `json:"error"`
	}{err.Error()}))
}

// marshal never fails: views are ours, and hold nothing that JSON cannot.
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

// find gives an open room. Asking does not make one.
func (h *handler) find(r *http.Request) (*host.Host, error) {
	code, err := host.ParseCode(r.PathValue("code"))
	if err != nil {
		return nil, err
	}
	if h.real != nil && code == h.real.Code {
		return nil, &problem{http.StatusNotFound, "room " + code + " shows a real cluster: " + Prefix + "rooms/" + code + " tells what is wrong there, and Kafka's own tools the rest"}
	}
	if room, ok := h.rooms.Find(code); ok {
		return room, nil
	}
	return nil, &problem{http.StatusNotFound, "room " + code + " is not open: it opens when somebody comes in, by /room/" + code + " in a browser or with a Kafka client, not when its address is asked for"}
}

func (h *handler) room(r *http.Request) (any, error) {
	if code, _ := host.ParseCode(r.PathValue("code")); h.real != nil && code == h.real.Code {
		seen, err := h.real.Look(r)
		if err != nil {
			return nil, &problem{http.StatusForbidden, err.Error()}
		}
		return RealView{code, seen.At.UnixMilli(), viewTroubles(seen.Troubles), seen.Hour}, nil
	}
	room, err := h.find(r)
	if err != nil {
		return nil, err
	}
	var view Room
	whole := false
	err = room.Look(func(w *sim.World) { view, whole = viewRoom(room.Code(), w) })
	view.Class = room.Class(h.who(r))
	if view.Trouble = room.Trouble(); err == nil && !whole {
		err = &problem{http.StatusUnprocessableEntity, "this room has too many groups to tell of them at once: ask for " + Prefix + "rooms/" + room.Code() + "/topics, and for each group by its name"}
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
	found, left := false, rowsMost
	err = room.Look(func(w *sim.World) {
		if g, ok := w.Engine().Group(w.NameOfShown(r.PathValue("group"))); ok {
			view, found = viewGroup(w, g, &left), true
		}
	})
	if err == nil && view.Cut {
		err = &problem{http.StatusUnprocessableEntity, "the members of this group have too much to tell"}
	}
	if err == nil && !found {
		err = &problem{http.StatusNotFound, "there is no group " + sim.Name(r.PathValue("group")) + " in room " + room.Code()}
	}
	return view, err
}

// rowsMost bounds one answer: the partitions that its groups' members have, and where groups stand
// in partitions. A row takes some 200 bytes.
const rowsMost = 100_000
