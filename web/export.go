package web

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"strings"

	"partita/static"
	"partita/web/site/docs"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// relativeLinks returns a function that converts a server path to a relative link. The link is relative to the
// exported page with the given name. Relative links let the exported folder work under any URL.
func relativeLinks(l i18n.Lang, name string) func(path string) string {
	up := strings.Repeat("../", strings.Count(name, "/"))
	file := func(path string) string {
		path, query, _ := strings.Cut(path, "?")
		to := l
		if other, ok := strings.CutPrefix(query, i18n.Param+"="); ok {
			to = i18n.Lang(other)
		}
		switch path {
		case "": // a link to the same page in another language
			return up + fileOf(to, name)
		case "/":
			return up + fileOf(to, "index")
		case mainRoom:
			return up + fileOf(to, "room")
		case mainRoom + "/seat":
			return up + fileOf(to, "seat")
		case page.EditorPath:
			return up + fileOf(to, editorFile)
		case page.LearnPath:
			return up + fileOf(to, learnFile)
		case page.ErrorsPath:
			return up + fileOf(to, errorsFile)
		case page.GalleryPath:
			return up + fileOf(to, galleryFile)
		case page.ManualPath:
			return up + fileOf(to, manualFile)
		}
		if path == page.PlaygroundPath || path == "/about" || path == "/differences" || path == page.ScriptPath || path == page.ArticlePath ||
			strings.HasPrefix(path, page.ManualPath+"/") || strings.HasPrefix(path, page.LearnPath+"/") || strings.HasPrefix(path, page.ErrorsPath+"/") {
			return up + fileOf(to, path[1:])
		}
		return up + exportedName(path)[1:] // a static file, or a file for embedding figures
	}
	return func(address string) string {
		if path, fragment, ok := strings.Cut(address, "#"); ok {
			return file(path) + "#" + fragment
		}
		return file(address)
	}
}

// exportedName returns the path of a file in an exported site; see static.ReadExported.
func exportedName(path string) string {
	if strings.HasSuffix(path, ".wasm") {
		return path + ".bin"
	}
	return path
}

// galleryFile is the exported name of the gallery. The SVG files are in the same folder.
const galleryFile = "figures/index"

// editorFile is the file name of the /embed page in an exported site. It is embed/index, because the name
// embed.html is taken by the page that shows a figure.
const editorFile = "embed/index"

// learnFile is the exported name of the list of lessons. The lesson pages are in the same folder.
const learnFile = "learn/index"

// errorsFile is the exported name of the list of error codes. The page for each code is in the same folder.
const errorsFile = "errors/index"

// manualFile is the exported name of the manual's index. The chapters are in the same folder.
const manualFile = "docs/index"

// fileOf returns the file name of a page in a language, such as index.html or index.ko.html.
func fileOf(l i18n.Lang, name string) string {
	if l != i18n.English {
		name += "." + string(l)
	}
	return name + ".html"
}

// Export writes the playground to dir as static files, which any web server can serve under any path. In the
// exported site, the tabs of one browser share a single live room. WriteFiles says which files Export replaces. The
// lessons in the folder own come before Partita's lessons; own may be nil.
func Export(ctx context.Context, dir string, own fs.FS) error {
	files := map[string][]byte{}
	for _, l := range i18n.All() {
		if err := exportPages(ctx, files, l, own); err != nil {
			return err
		}
	}
	if err := exportEmbeds(ctx, files); err != nil {
		return err
	}
	if err := exportFiles(files); err != nil {
		return err
	}
	return WriteFiles(dir, files)
}

// exportEmbeds adds the files that other sites load to embed figures. They get the same paths as on a server.
func exportEmbeds(ctx context.Context, files map[string][]byte) error {
	for path, content := range embedFiles(page.WithAddresses(ctx, relativeLinks(i18n.English, "index"))) {
		text, err := content()
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		files[path[1:]] = text
	}
	return nil
}

// exportPages adds the pages in one language.
func exportPages(ctx context.Context, files map[string][]byte, l i18n.Lang, own fs.FS) error {
	about, differences := page.About(l), page.DifferencesOf(l)
	editor, article := page.Editor(l), page.Article(l)
	about.Alone, differences.Alone, editor.Alone, article.Alone = true, true, true, true
	pages := map[string]component{"about": page.AboutPage(about), "differences": page.DifferencesPage(differences), editorFile: page.EditorPage(editor), "article": page.ArticlePage(article)}
	pages["script"], pages[manualFile] = page.ScriptPage(page.Script(l)), page.ManualPage(page.Manual(l, docs.Index))
	for _, name := range docs.Chapters() {
		pages["docs/"+name] = page.ManualPage(page.Manual(l, name))
	}
	pages["testing"] = pages["docs/"+page.TestingChapter] // the chapter's older address
	for name, isPlayground := range map[string]bool{"index": false, "playground": true} {
		view, err := startPages[startPage{l, isPlayground}]()
		if err != nil {
			return err
		}
		view.Alone = true
		pages[name] = page.PlaygroundPage(view)
	}
	pages[galleryFile] = page.GalleryPage(page.Gallery(l))
	tabs, err := tabPages(l, false)
	if err != nil {
		return fmt.Errorf("the opening script: %w", err)
	}
	maps.Copy(pages, tabs)
	if err := addLearnPages(l, own, pages); err != nil {
		return err
	}
	codes := page.CodesOf(l)
	codes.Alone = true
	pages[errorsFile] = page.CodesPage(codes)
	for _, c := range page.Codes(l) {
		one := page.CodeOf(l, c.Name)
		one.Alone = true
		pages[c.URL()[1:]] = page.CodePage(one)
	}
	for name, c := range pages {
		text, err := rendered(page.WithAddresses(ctx, relativeLinks(l, name)), c)
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		files[fileOf(l, name)] = text
	}
	return nil
}

// exportFiles adds the built site.
func exportFiles(files map[string][]byte) error {
	if _, err := static.Embedded(); err != nil {
		return err
	}
	for logical, file := range static.Manifest() {
		content, err := static.ReadExported(logical)
		if err != nil {
			return fmt.Errorf("copying %s: %w", file.Name, err)
		}
		files[strings.TrimPrefix(static.Prefix, "/")+exportedName(file.Name)] = content
	}
	return nil
}
