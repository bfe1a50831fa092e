package web

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"partita/engine/explain/frame"
	"partita/static"
	"partita/web/live/host"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// figurePolicy is the Content-Security-Policy of an embedded figure. Any page is allowed to show a figure in an
// iframe, because a figure shows no server state. The policy omits frame-ancestors, because that directive cannot
// allow local files. The source blob: is allowed because a sandboxed figure starts its worker from a blob.
const figurePolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; " +
	"worker-src 'self' blob:; connect-src 'self'; base-uri 'none'; form-action 'none'"

// picturePolicy is the Content-Security-Policy of an SVG file.
const picturePolicy = "default-src 'none'; style-src 'unsafe-inline'"

// allowAnyOrigin lets pages of any origin load the response. Use it only for responses that are the same for all
// users.
func allowAnyOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cross-Origin-Resource-Policy", "cross-origin")
		w.Header().Set("Access-Control-Allow-Origin", "*")
		next.ServeHTTP(w, r)
	})
}

// content returns the bytes of a file, which the caller must not modify.
type content = func() ([]byte, error)

func built(name string) content { return func() ([]byte, error) { return static.Read(name) } }

func rendered(ctx context.Context, c component) ([]byte, error) {
	var text bytes.Buffer
	err := c.Render(ctx, &text)
	return text.Bytes(), err
}

// figureFiles returns the files that other sites load to show figures, by URL path. ctx gives the addresses in them.
func figureFiles(ctx context.Context) map[string]content {
	files := map[string]content{
		page.ElementPath: built("embed.js"),
		page.TypesPath:   built("embed.d.ts"),
		page.FigurePath:  func() ([]byte, error) { return rendered(ctx, page.FigurePage(page.Figure())) },
	}
	for _, l := range i18n.All() {
		for _, name := range []string{page.FigureRoom, page.FigureSeat} {
			files["/"+fileOf(l, name)] = func() (text []byte, err error) {
				pages, err := tabPages(l, true)
				if err != nil {
					return nil, err
				}
				return rendered(ctx, pages[name])
			}
		}
	}
	return files
}

// tabPages returns the live room that the tabs of one browser share, and its seat, by their file names.
func tabPages(l i18n.Lang, asFigure bool) (pages map[string]component, err error) {
	err = host.LiveOpening(page.MaxCells, func(f *frame.Frame) {
		room, seat := page.Room(l, host.MainCode, f), page.Seat(l, host.MainCode, host.TabsGroup, host.TabsTopic, f)
		room.ShareRoom()
		seat.ShareRoom()
		if pages = map[string]component{"room": page.RoomPage(room), "seat": page.SeatPage(seat)}; asFigure {
			room.AsFigure("/"+fileOf(l, page.FigureRoom), "/"+fileOf(l, page.FigureSeat))
			seat.AsFigure("/"+fileOf(l, page.FigureRoom), "/"+fileOf(l, page.FigureSeat))
			pages = map[string]component{page.FigureRoom: page.RoomPage(room), page.FigureSeat: page.SeatPage(seat)}
		}
	})
	return pages, err
}

// embedFiles returns figureFiles, and all other files for authors and their readers that do not depend on a request.
func embedFiles(ctx context.Context) map[string]content {
	files := figureFiles(ctx)
	maps.Copy(files, authorFiles())
	return files
}

// authorFiles returns the files that are the same on every site.
var authorFiles = sync.OnceValue(func() map[string]content {
	files := map[string]content{
		page.CarriedPath:       engineScript(false),
		page.FullCarriedPath:   engineScript(true),
		page.FolderPath:        sync.OnceValues(func() ([]byte, error) { return zipFolder(false) }),
		page.FullFolderPath:    sync.OnceValues(func() ([]byte, error) { return zipFolder(true) }),
		page.ScormManifestPath: func() ([]byte, error) { return fmt.Appendf(nil, scormManifest, "@ID@", "@TITLE@"), nil },
	}
	for _, l := range i18n.All() {
		files[page.TemplatePath(l)] = func() ([]byte, error) { return singleTemplate(l) }
		files[page.ScormTemplatePath(l)] = func() ([]byte, error) { return singleTemplate(l, "scorm.js") }
	}
	for _, p := range page.Pictures() {
		for _, narrow := range []bool{false, true} {
			files[p.URL(narrow)] = func() ([]byte, error) {
				drawn, err := p.Draw(narrow)
				return []byte(drawn.File), err
			}
		}
		files[p.ThumbnailURL()] = func() ([]byte, error) {
			drawn, err := p.Draw(false)
			return []byte(drawn.Thumbnail), err
		}
	}
	return files
})

// builtName matches the name of a built file in a page or a script, with its hash.
var builtName = regexp.MustCompile(`[\w-]+\.(?:[0-9A-Z]{8}|[0-9a-f]{8})\.(?:js|css|svg|wasm)\b`)

// FigureFolder returns the static files that serve all figures of a site, by their names in the folder. If full is
// true, it adds the full engine, and the room in which readers open real tabs.
func FigureFolder(full bool) (map[string][]byte, error) {
	ctx, figure := page.WithAddresses(context.Background(), relativeLinks(i18n.English, "index")), page.Figure()
	sources := figureFiles(ctx)
	figure.Alone = true
	sources[page.FigurePath] = func() ([]byte, error) { return rendered(ctx, page.FigurePage(figure)) }
	maps.DeleteFunc(sources, func(name string, _ content) bool { return !full && name != page.ElementPath && name != page.FigurePath })
	sources["/licences.txt"] = built("licences.txt")
	logical := map[string]string{}
	for name, file := range static.Manifest() {
		if full || name != "partita.wasm" {
			logical[file.Name] = name
		}
	}
	files := map[string][]byte{}
	for todo := slices.Collect(maps.Keys(sources)); len(todo) > 0; todo = todo[1:] {
		text, err := sources[todo[0]]()
		if err != nil {
			return nil, fmt.Errorf("%s: %w", todo[0], err)
		}
		if files[todo[0][1:]] = text; strings.HasSuffix(todo[0], ".bin") {
			continue
		}
		for _, name := range builtName.FindAllString(string(text), -1) {
			if at := exportedName(static.Prefix + name); logical[name] != "" && sources[at] == nil {
				sources[at], todo = func() ([]byte, error) { return static.ReadExported(logical[name]) }, append(todo, at)
			}
		}
	}
	return files, nil
}

// zipFolder returns FigureFolder as a zip archive that unpacks to a folder called partita.
func zipFolder(full bool) ([]byte, error) {
	files, err := FigureFolder(full)
	if err != nil {
		return nil, err
	}
	return zipOf("partita/", files)
}

// zipOf returns an archive of files. The same files give the same bytes.
func zipOf(folder string, files map[string][]byte) ([]byte, error) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		header := &zip.FileHeader{Name: folder + name, Method: zip.Deflate, Modified: time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)}
		if header.SetMode(0o644); strings.HasSuffix(name, ".bin") {
			header.Method = zip.Store
		}
		w, err := z.CreateHeader(header)
		if err == nil {
			_, err = w.Write(files[name])
		}
		if err != nil {
			return nil, err
		}
	}
	err := errors.Join(z.SetComment(Signature), z.Close())
	return archive.Bytes(), err
}

// handleEmbeds registers embedFiles. Browsers cache these files and revalidate them on each use.
func (s *Server) handleEmbeds(mux *http.ServeMux) {
	for name, read := range embedFiles(page.WithBasePath(context.Background(), s.reach.base)) {
		mux.Handle("GET "+name, allowAnyOrigin(fixedContentHandler(path.Ext(name), sync.OnceValues(read))))
	}
}

// fixedTypes has the content types of embedFiles.
var fixedTypes = map[string]string{".js": "text/javascript; charset=utf-8", ".ts": "text/plain; charset=utf-8", ".txt": "text/plain; charset=utf-8",
	".html": "text/html; charset=utf-8", ".svg": "image/svg+xml", ".zip": "application/zip"}

// maxCompressedFile is the size of the largest file that is compressed for each request, in bytes.
const maxCompressedFile = 300_000

// fixedContentHandler returns a handler for content that does not change while the program runs.
func fixedContentHandler(extension string, read content) http.Handler {
	started := time.Now()
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		text, err := read()
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		if w.Header().Set("Content-Security-Policy", figurePolicy); extension == ".svg" {
			w.Header().Set("Content-Security-Policy", picturePolicy)
		}
		w.Header().Set("Content-Type", fixedTypes[extension])
		w.Header().Set("Cache-Control", "no-cache")
		if len(text) <= maxCompressedFile && r.Header.Get("Range") == "" {
			text = compressPage(w.Header(), r, text)
		}
		http.ServeContent(w, r, "", started, bytes.NewReader(text))
	})
}
