package web

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"runtime/debug"
	"strings"
	"sync"

	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/static"
	"partita/web/limit"
	"partita/web/live/api"
	"partita/web/live/host"
	"partita/web/live/metrics"
	"partita/web/realkafka"
	"partita/web/site/docs"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// Handler returns the HTTP handler for all routes of the server.
func (s *Server) Handler() http.Handler {
	mux := http.NewServeMux()
	mux.Handle(static.Prefix, allowAnyOrigin(static.Handler()))
	s.handleEmbeds(mux)
	mux.HandleFunc("GET /healthz", s.health)
	mux.Handle(api.Prefix, api.Handler(s.rooms, s.visitor))
	mux.Handle("GET /metrics", s.forPresenters(metrics.Handler(s.rooms)))
	mux.Handle("GET /room/{code}/socket", s.sockets)
	mux.HandleFunc("POST /room/{code}/socket", s.sockets.Goodbye)
	mux.HandleFunc("GET /{$}", s.startPage(false))
	mux.HandleFunc("GET "+page.PlaygroundPath, s.startPage(true))
	mux.HandleFunc("GET /room/{code}", s.room)
	mux.HandleFunc("GET /room/{code}/seat", s.seat)
	mux.Handle("GET /room/{$}", http.RedirectHandler(s.reach.base+s.liveRoom(), http.StatusSeeOther))
	mux.Handle("GET /room", http.RedirectHandler(s.reach.base+s.liveRoom(), http.StatusSeeOther))
	mux.HandleFunc("GET "+presentPath, s.presentPage)
	mux.HandleFunc("POST "+presentPath, s.present)
	mux.HandleFunc("GET "+page.LearnPath, s.learn)
	mux.HandleFunc("GET "+page.LearnPath+"/{name}", s.lesson)
	mux.HandleFunc("GET /about", s.about)
	mux.HandleFunc("GET /differences", s.differences)
	mux.HandleFunc("GET "+page.ScriptPath, s.script)
	mux.HandleFunc("GET "+page.ManualPath, s.manual(docs.Index))
	for _, name := range docs.Chapters() {
		mux.HandleFunc("GET "+page.ManualPath+"/"+name, s.manual(name))
	}
	mux.HandleFunc("GET /testing", s.manual(page.TestingChapter))
	mux.HandleFunc("GET "+page.EditorPath, s.editor)
	mux.HandleFunc("GET "+page.GalleryPath, s.gallery)
	mux.HandleFunc("GET "+page.ArticlePath, s.article)
	mux.HandleFunc("GET "+page.ErrorsPath, s.codes)
	mux.HandleFunc("GET "+page.ErrorsPath+"/{name}", s.errorCodePage)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.serveNotFound(w, r, mux) })
	ours := http.NewCrossOriginProtection()
	if s.reach.origin != "" {
		ours.AddTrustedOrigin(s.reach.origin) // behind a proxy, the Host header can differ from the origin
	}
	return s.reach.addHeaders(s.recoverPanics(s.reach.prepareRequest(s.reach.checkFraming(ours.Handler(s.rooms.Door().Handler(mux, s.visitor, s.roomQueue))))))
}

// roomQueue returns the queue of the live room that a request is for, or nil.
func (s *Server) roomQueue(r *http.Request) *limit.Queue {
	for _, prefix := range [...]string{"/room/", api.Prefix + "rooms/"} {
		if rest, ok := strings.CutPrefix(r.URL.Path, prefix); ok {
			code, _, _ := strings.Cut(rest, "/")
			return s.rooms.RequestQueue(code)
		}
	}
	return nil
}

// reservedPaths lists the first path segments of the server's routes.
var reservedPaths = []string{"static", "api", "healthz", "metrics", "playground", "room", "learn", "about", "differences", "script", "docs", "testing", "article", "errors", "present", "embed", "embed.html", "embed.js", "embed.d.ts", "embed-engine.js", "figures"}

// mainRoom is the path of the main room, which is always open.
const mainRoom = "/room/" + host.MainCode

// liveRoom returns the path of the room to which the link "Live room" leads.
func (s *Server) liveRoom() string {
	if s.cluster != nil {
		return "/room/" + realkafka.Code
	}
	return mainRoom
}

// component is a page that can render itself as HTML.
type component interface {
	Render(ctx context.Context, w io.Writer) error
}

// render sends a page. It renders into a buffer first, so that a rendering error results in an error response
// instead of half a page.
func (s *Server) render(w http.ResponseWriter, r *http.Request, status int, c component) {
	var text bytes.Buffer
	ctx := page.WithLiveRoom(page.WithBasePath(r.Context(), s.reach.base), s.liveRoom())
	if err := c.Render(ctx, &text); err != nil {
		s.log.Error("a page could not be made", "path", r.URL.Path, "error", err)
		http.Error(w, "This page could not be rendered. The server's log says why.", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	if l, ok := i18n.FromQuery(r); ok {
		http.SetCookie(w, &http.Cookie{Name: i18n.Cookie, Value: string(l), Path: s.reach.base + "/", MaxAge: 365 * 24 * 3600, SameSite: http.SameSiteLaxMode})
	}
	body := compressPage(w.Header(), r, text.Bytes())
	w.WriteHeader(status)
	w.Write(body)
}

// compressPage compresses a page if the browser accepts gzip. A page with an initial SVG picture shrinks to an
// eighth.
//
// The compressed length reveals no secret: a page that contains a presenter's link contains no text that an
// attacker can choose.
func compressPage(h http.Header, r *http.Request, body []byte) []byte {
	h.Set("Vary", "Accept-Encoding, Accept-Language, Cookie")
	if !static.AcceptsEncoding(r, "gzip") {
		return body
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	z.Write(body)
	z.Close()
	h.Set("Content-Encoding", "gzip")
	return packed.Bytes()
}

// startPage returns the handler for the playground, or else for the home page.
func (s *Server) startPage(isPlayground bool) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		view, err := startPages[startPage{i18n.Of(r), isPlayground}]()
		if err != nil {
			panic(err) // the scripts are built in, and tests play them
		}
		s.render(w, r, http.StatusOK, page.PlaygroundPage(view))
	}
}

// startPage selects the home page or the playground.
type startPage struct {
	lang         i18n.Lang
	isPlayground bool
}

// startPages has the view models of the home page and the playground. Each is made when it is first asked for.
var startPages = func() map[startPage]func() (page.PlaygroundView, error) {
	pages := map[startPage]func() (page.PlaygroundView, error){}
	for _, l := range i18n.All() {
		for _, p := range []startPage{{l, false}, {l, true}} {
			pages[p] = sync.OnceValues(p.view)
		}
	}
	return pages
}()

func (p startPage) view() (view page.PlaygroundView, err error) {
	text, of := page.TourScript, page.Home
	if p.isPlayground {
		text, of = script.Opening, page.Playground
	}
	r, err := host.Play(text, sim.Limits{})
	if err != nil {
		return view, fmt.Errorf("the script of the first page: %w", err)
	}
	return of(p.lang, r.Picture(page.MaxCells, ""))
}

func (s *Server) about(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.AboutPage(page.About(i18n.Of(r))))
}

func (s *Server) differences(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.DifferencesPage(page.DifferencesOf(i18n.Of(r))))
}

func (s *Server) script(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.ScriptPage(page.Script(i18n.Of(r))))
}

// manual returns the handler for a chapter of the manual, or for its index.
func (s *Server) manual(name string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		s.render(w, r, http.StatusOK, page.ManualPage(page.Manual(i18n.Of(r), name)))
	}
}

func (s *Server) editor(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.EditorPage(page.Editor(i18n.Of(r))))
}

func (s *Server) gallery(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.GalleryPage(page.Gallery(i18n.Of(r))))
}

func (s *Server) article(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.ArticlePage(page.Article(i18n.Of(r))))
}

func (s *Server) codes(w http.ResponseWriter, r *http.Request) {
	s.render(w, r, http.StatusOK, page.CodesPage(page.CodesOf(i18n.Of(r))))
}

// errorCodePage serves the page about one Kafka error code. It redirects other names of the error to the canonical
// URL.
func (s *Server) errorCodePage(w http.ResponseWriter, r *http.Request) {
	l, name := i18n.Of(r), r.PathValue("name")
	v := page.CodeOf(l, name)
	switch {
	case v == nil:
		s.render(w, r, http.StatusNotFound, page.ErrorPage(page.Error(l, l.Text("This error has no page"),
			l.Text("It may be misspelt, or nobody has written about it yet."), page.Way{URL: page.ErrorsPath, Text: l.Text("All errors")})))
	case v.Code.Name != name:
		http.Redirect(w, r, s.reach.base+v.Code.URL(), http.StatusSeeOther)
	default:
		s.render(w, r, http.StatusOK, page.CodePage(v))
	}
}

func (s *Server) room(w http.ResponseWriter, r *http.Request) {
	s.serveRoomPage(w, r, "", func(code string, f *frame.Frame) component {
		view := page.Room(i18n.Of(r), code, f)
		view.Others = s.lanURLFor(r)
		if s.isRealCluster(code) {
			view.Cluster = s.cluster.ClusterName(s.visitor(r).Standing)
		}
		return page.RoomPage(view)
	})
}

func (s *Server) seat(w http.ResponseWriter, r *http.Request) {
	name := ""
	// The page will ask the user for a name, so suggest an unused name.
	if h, ok := s.rooms.Find(r.PathValue("code")); ok && r.URL.Query().Has("name") {
		name = h.Suggest()
	}
	s.serveRoomPage(w, r, "/seat", func(code string, f *frame.Frame) component {
		group, topic := host.TabsGroup, host.TabsTopic
		if s.isRealCluster(code) {
			group, topic = s.cluster.Group(), s.cluster.Topic()
		}
		view := page.Seat(i18n.Of(r), code, group, topic, f)
		view.Name = name
		return page.SeatPage(view)
	})
}

// isRealCluster reports whether the room with this code shows a real cluster.
func (s *Server) isRealCluster(code string) bool { return s.cluster != nil && code == realkafka.Code }

// serveRoomPage serves a page of the requested room. The callback make builds the page from the room's current
// frame. The room is not created here: that happens when the page opens its WebSocket. A room code with upper-case
// letters is redirected to lower case.
func (s *Server) serveRoomPage(w http.ResponseWriter, r *http.Request, under string, make func(code string, f *frame.Frame) component) {
	code, err := host.ParseCode(r.PathValue("code"))
	if err == nil && code != r.PathValue("code") {
		http.Redirect(w, r, s.reach.base+"/room/"+code+under, http.StatusSeeOther)
		return
	}
	var drawn component
	who := s.visitor(r)
	s.ensureBrowserCookie(w, r)
	switch {
	case err != nil:
	case s.isRealCluster(code):
		s.cluster.Picture(page.MaxCells, func(f *frame.Frame) { drawn = make(code, f) })
	default:
		err = s.rooms.Picture(&who, code, page.MaxCells, func(f *frame.Frame) { drawn = make(code, f) })
	}
	l := i18n.Of(r)
	main := page.Way{URL: mainRoom, Text: l.Text("To the main room")}
	switch {
	case err == nil:
		s.render(w, r, http.StatusOK, drawn)
	case errors.Is(err, host.ErrCode):
		s.render(w, r, http.StatusNotFound, page.ErrorPage(page.Error(l, l.Text("A room cannot have that name"), explainRoomError(l, err), main)))
	case errors.Is(err, limit.ErrTooMany):
		s.render(w, r, http.StatusServiceUnavailable, page.ErrorPage(page.Error(l, l.Text("This server has no room left"), explainRoomError(l, err), main)))
	default:
		again := page.Way{URL: "/room/" + code + under, Text: l.Text("Try again")}
		s.render(w, r, http.StatusServiceUnavailable, page.ErrorPage(page.Error(l, l.Text("This room is closed"), explainRoomError(l, err), again)))
	}
}

// explainRoomError returns the text for an error page. The text explains why a room cannot be shown.
func explainRoomError(l i18n.Lang, err error) string {
	switch {
	case errors.Is(err, host.ErrCode):
		return l.Text("A room's code has 1 to 32 characters: letters, digits and hyphens.")
	case errors.Is(err, limit.ErrTooMany):
		return l.Text("This server has as many rooms open as it can keep. A room closes half an hour after the last person has left it.")
	case errors.Is(err, limit.ErrRooms):
		return l.Text("Your address has too many rooms open. Use one of them, or wait until one closes.")
	case errors.Is(err, host.ErrStopping):
		return l.Text("The server is stopping.")
	case errors.Is(err, host.ErrBroken):
		return l.Text("This room was closed because of a bug in Partita. The next visitor gets a new room.")
	case errors.Is(err, host.ErrStuck):
		return l.Text("This room got stuck because of a bug in Partita. Its presenter can open it to begin again.")
	case errors.Is(err, host.ErrIdle):
		return l.Text("This room was closed because nobody was in it.")
	}
	text := err.Error()
	return strings.ToUpper(text[:1]) + text[1:] + "."
}

// serveNotFound responds with 404 for an unknown path, or with 405 for a path that does not allow the method.
func (s *Server) serveNotFound(w http.ResponseWriter, r *http.Request, mux *http.ServeMux) {
	l := i18n.Of(r)
	get := r.Clone(r.Context())
	get.Method = http.MethodGet
	if _, pattern := mux.Handler(get); pattern != "/" {
		w.Header().Set("Allow", "GET, HEAD")
		s.render(w, r, http.StatusMethodNotAllowed, page.ErrorPage(page.Error(l, l.Text("That cannot be done here"),
			l.Text("This address can only be read. Scripts change a room with POST /api/rooms/{code}/script."))))
		return
	}
	s.render(w, r, http.StatusNotFound, page.ErrorPage(page.Error(l, l.Text("This page does not exist"),
		l.Text("The address may have been cut off or mistyped."), page.Way{URL: s.liveRoom(), Text: l.Text("To the live room")})))
}

// recoverPanics wraps next so that a panic results in an error page and a log entry.
func (s *Server) recoverPanics(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			cause := recover()
			if cause == nil {
				return
			}
			if cause == http.ErrAbortHandler {
				panic(cause)
			}
			s.log.Error("an answer broke down", "path", r.URL.Path, "cause", cause, "stack", string(debug.Stack()))
			l := i18n.Of(r)
			s.render(w, r, http.StatusInternalServerError, page.ErrorPage(page.Error(l, l.Text("Something broke"),
				l.Text("A mistake in Partita stopped this page. The server's log says more; your room goes on."))))
		}()
		next.ServeHTTP(w, r)
	})
}

// health reports whether the server works. Its HTTP status stays 200 while a room is stuck, because a supervisor would
// otherwise restart the server and end all other rooms. Only presenters get the codes of the rooms.
func (s *Server) health(w http.ResponseWriter, r *http.Request) {
	stuck := s.rooms.Stuck()
	view := struct {
		Status string   `json:"status"`
		Stuck  int      `json:"stuck,omitempty"`
		Rooms  []string `json:"rooms,omitempty"`
	}{"ok", len(stuck), nil}
	if len(stuck) > 0 {
		view.Status = "degraded"
	}
	if s.visitor(r).Standing != room.Participant {
		view.Rooms = stuck
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	json.NewEncoder(w).Encode(view)
}
