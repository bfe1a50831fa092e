package page

import (
	"context"

	"github.com/a-h/templ"

	"partita/static"
	"partita/web/site/i18n"
)

// URL paths for embedded figures. Other sites put these into their pages, so they must not change.
const (
	FigurePath  = "/embed.html"
	ElementPath = "/embed.js"
	TypesPath   = "/embed.d.ts"
)

// URL paths that only Partita's own scripts and pages request. "Full" means the full engine.
const (
	CarriedPath, FullCarriedPath = "/embed-engine.js", "/embed-engine-full.js" // an engine as a script
	FolderPath, FullFolderPath   = "/embed-files.zip", "/embed-files-full.zip" // the files that serve figures
)

// The names of the pages of the figure with real tabs, without language and extension.
const FigureRoom, FigureSeat = "embed-room", "embed-seat"

// TemplatePath returns the URL path of the page from which the editor makes a figure as one HTML file.
func TemplatePath(l i18n.Lang) string { return "/embed-template." + string(l) + ".txt" }

// ScormTemplatePath returns the same for the page of a SCORM package.
func ScormTemplatePath(l i18n.Lang) string { return "/embed-scorm." + string(l) + ".txt" }

// ScormManifestPath is the URL path of the template for the manifest of a SCORM package.
const ScormManifestPath = "/embed-scorm-manifest.txt"

// publishingAddresses returns the files that a page needs to save a figure for a web page or a course system.
func publishingAddresses(l i18n.Lang) []Address {
	return []Address{{"partita-figure", FigurePath}, {"partita-folder", FolderPath}, {"partita-folder-full", FullFolderPath},
		{"partita-single", TemplatePath(l)}, {"partita-scorm", ScormTemplatePath(l)}, {"partita-scorm-manifest", ScormManifestPath},
		{"partita-carried", CarriedPath}, {"partita-carried-full", FullCarriedPath}}
}

// FigureView is the view model of the page at FigurePath. The HTML is the same for all languages; the page's
// script reads the language from the URL.
type FigureView struct {
	Chrome
	Head string // URL of the non-module script that applies the theme and language
	// Words holds the URL of each language's translation script, under an attribute name such as data-ko.
	Words []Address
	Alone bool // the page is hosted without the playground, so it has no link there
}

// Figure returns the view model of a figure that is embedded in another site.
func Figure() FigureView {
	v := FigureView{
		Chrome: chrome(i18n.English, "figure", "figure.js", "Partita", "A small Kafka-style cluster that moves, as a figure in a text."),
		Head:   static.URL("figure-head.js"),
	}
	v.Wear = static.URL("figure.css")
	v.Addresses = append(v.Addresses, Address{"partita-figure-wasm", static.EngineURL("figure.wasm")},
		Address{"partita-carried", CarriedPath}, Address{"partita-carried-full", FullCarriedPath})
	for _, l := range i18n.All() {
		if words := l.Script(); words != "" {
			v.Words = append(v.Words, Address{"data-" + string(l), static.URL(words)})
		}
	}
	return v
}

// playgroundOf returns the playground's path with a parameter that selects the language l. The path for English has
// no parameter.
func playgroundOf(l i18n.Lang) string {
	if l == i18n.English {
		return PlaygroundPath
	}
	return PlaygroundPath + "?" + i18n.Param + "=" + string(l)
}

// attributes converts a list of named URLs to the attributes of an HTML element.
func attributes(ctx context.Context, list []Address) templ.Attributes {
	all := templ.Attributes{}
	for _, a := range list {
		all[a.Name] = at(ctx, a.URL)
	}
	return all
}

// NotFramed returns the message for an iframe on a site that is not allowed to embed rooms. site is the origin of
// that site, or empty if the browser did not send it.
func NotFramed(l i18n.Lang, site string) string {
	if site == "" {
		site = "https://school.example"
	}
	return l.Text("This server does not let other sites show its rooms. Whoever runs it can let this one: partita serve --embed-from {0}", site)
}
