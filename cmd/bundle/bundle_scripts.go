package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"partita/static/manifest"
)

// pages lists the entry points in web/ui that may share chunks: one script for each page, and the style sheets.
var pages = []string{"playground.ts", "tour.ts", "room.ts", "lesson.ts", "night.ts", "seat.ts", "about.ts", "style.css", "tour.css", "seat.css", "lesson.css", "night.css", "text.css", "figure.css", "editor.css", "gallery.css"}

// standaloneScripts lists the entry points that are each bundled into one plain script, not a module:
//   - workers, so that they start without further requests
//   - the theme and the translations, which must run before the page's module
//   - figures and lessons, which may run in a sandbox or from a file, where modules do not load
//   - embed.js, which runs on third-party pages
//   - the editor and the gallery, which would split the chunks that the other pages share
//   - the writers of slides and zip files, which both modules and plain scripts load on demand
var standaloneScripts = []string{"source/worker.ts", "source/shared-worker.ts", "head.ts", "lang/ko.ts", "embed.ts", "figure.ts", "figure-head.ts", "lesson-single.ts", "scorm.ts", "editor.ts", "gallery.ts", "picture/office.ts", "source/desk-worker.ts"}

// buildScripts bundles web/ui. Pages are modules that share chunks.
func buildScripts(ui string, out *output) error {
	options, err := scriptOptions(ui)
	if err != nil {
		return err
	}
	options.Outdir = out.dir
	scripts := options
	scripts.EntryPoints = standaloneScripts
	scripts.Format = api.FormatIIFE
	if err := bundle(scripts, out); err != nil {
		return err
	}
	modules := options
	modules.EntryPoints = pages
	modules.Format = api.FormatESModule
	modules.Splitting = true
	whole, err := singleChunkPlugin(modules, "seat.ts", "about.ts")
	if err != nil {
		return err
	}
	modules.Plugins = append(modules.Plugins, whole)
	if err := bundle(modules, out); err != nil {
		return err
	}
	types, err := os.ReadFile(filepath.Join(ui, "embed", "types.d.ts"))
	if err != nil {
		return err
	}
	if err := out.add("embed.d.ts", types); err != nil {
		return err
	}
	decoder, err := os.ReadFile(filepath.Join(ui, "node_modules", "brotli-dec-wasm", "pkg", "brotli_dec_wasm_bg.wasm"))
	if err != nil {
		return err
	}
	if err := out.add(manifest.BrotliDecoder, gzipped(decoder)); err != nil {
		return err
	}
	return addAssets(filepath.Join(ui, "asset"), out)
}

// scriptOptions returns the esbuild options that pages, workers and tests share.
func scriptOptions(ui string) (api.BuildOptions, error) {
	dir, err := filepath.Abs(ui)
	if err != nil {
		return api.BuildOptions{}, err
	}
	support, err := supportCode()
	if err != nil {
		return api.BuildOptions{}, err
	}
	return api.BuildOptions{
		AbsWorkingDir:     dir,
		Bundle:            true,
		Charset:           api.CharsetUTF8,
		Metafile:          true,
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		Target:            api.ES2022,
		LegalComments:     api.LegalCommentsLinked,
		EntryNames:        "[name].[hash]",
		ChunkNames:        "shared.[hash]",
		AssetNames:        "[name].[hash]",
		Loader: map[string]api.Loader{
			".svg": api.LoaderFile, ".woff2": api.LoaderFile, ".png": api.LoaderFile,
			".bin":      api.LoaderBinary, // test data
			".lazy.css": api.LoaderText,   // styles of lazily loaded modules
		},
		Plugins:  []api.Plugin{wasmExecPlugin(support)},
		LogLevel: api.LogLevelSilent,
	}, nil
}

// wasmExecPlugin returns an esbuild plugin that provides Go's wasm_exec.js as the module "wasm_exec". The plugin
// hides the file's path, because esbuild includes paths in the hashes of file names. These hashes must not depend
// on the location of Go or of the work tree.
func wasmExecPlugin(path string) api.Plugin {
	const name = "wasm_exec"
	return api.Plugin{Name: name, Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: "^" + name + "$"}, func(api.OnResolveArgs) (api.OnResolveResult, error) {
			return api.OnResolveResult{Path: name, Namespace: name}, nil
		})
		build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: name}, func(api.OnLoadArgs) (api.OnLoadResult, error) {
			text, err := os.ReadFile(path)
			code := string(text)
			return api.OnLoadResult{Contents: &code, Loader: api.LoaderJS}, err
		})
	}}
}

// metafile is the part of esbuild's build report that lists the inputs and imports of each output file.
type metafile struct {
	Outputs map[string]struct {
		EntryPoint string `json:"entryPoint"`
		CSSBundle  string `json:"cssBundle"`
		Inputs     map[string]struct {
			Bytes int `json:"bytesInOutput"`
		} `json:"inputs"`
		Imports []struct {
			Path     string `json:"path"`
			Kind     string `json:"kind"`
			External bool   `json:"external"`
		} `json:"imports"`
	} `json:"outputs"`
}

// bundle runs esbuild and adds the output files to out. The logical name of an entry point has no hash
// (playground.ts becomes "playground.js"). Other files use their hashed name as the logical name.
func bundle(options api.BuildOptions, out *output) error {
	result := api.Build(options)
	if err := buildError(result); err != nil {
		return err
	}
	var meta metafile
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return err
	}
	logical := map[string]string{} // maps an output's base name to its logical name
	for path, output := range meta.Outputs {
		for from, part := range output.Inputs {
			if _, name, ok := strings.Cut(from, "node_modules/"); ok && part.Bytes > 0 {
				out.packages[packageOf(name)] = true
			}
		}
		base := filepath.Base(path)
		logical[base] = base
		if slices.Contains(options.EntryPoints, output.EntryPoint) { // excludes lazily imported modules
			entry := filepath.Base(output.EntryPoint)
			logical[base] = strings.TrimSuffix(entry, filepath.Ext(entry)) + filepath.Ext(base)
		}
	}
	imports := map[string][]string{}
	for path, output := range meta.Outputs {
		base := filepath.Base(path)
		for _, item := range output.Imports {
			if (item.Kind == "import-statement" || item.Kind == "dynamic-import" && slices.Contains(options.EntryPoints, output.EntryPoint)) && !item.External {
				imports[base] = append(imports[base], logical[filepath.Base(item.Path)])
			}
		}
		slices.Sort(imports[base])
	}
	for _, file := range result.OutputFiles {
		base := filepath.Base(file.Path)
		name, ok := logical[base]
		if !ok { // a licence file that esbuild extracted from a script
			name = base
		}
		if err := out.addNamed(name, base, file.Contents, imports[base]); err != nil {
			return err
		}
	}
	return nil
}

// packageOf returns the npm package name, such as @lit/reactive-element, for a path below node_modules.
func packageOf(module string) string {
	words := strings.SplitN(module, "/", 3)
	if strings.HasPrefix(module, "@") {
		return words[0] + "/" + words[1]
	}
	return words[0]
}

// buildError returns esbuild's errors and warnings as one error, or nil. Warnings fail the build too, because they
// point to bugs that would appear in the browser.
func buildError(result api.BuildResult) error {
	list := append(result.Errors, result.Warnings...)
	if len(list) == 0 {
		return nil
	}
	text := api.FormatMessages(list, api.FormatMessagesOptions{Kind: api.ErrorMessage})
	return errors.New("esbuild:\n" + strings.Join(text, ""))
}

// addAssets adds the files in dir, such as icons, to the site unchanged.
func addAssets(dir string, out *output) error {
	list, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, item := range list {
		data, err := os.ReadFile(filepath.Join(dir, item.Name()))
		if err != nil {
			return err
		}
		if err := out.add(item.Name(), data); err != nil {
			return err
		}
	}
	return nil
}

// bundleTests bundles each *.test.ts of web/ui for Node's own test runner.
func bundleTests(root, dir string) error {
	ui := filepath.Join(root, "web", "ui")
	if err := installPackages(ui, true); err != nil {
		return err
	}
	options, err := scriptOptions(ui)
	if err != nil {
		return err
	}
	if options.Outdir, err = filepath.Abs(dir); err != nil {
		return err
	}
	for _, pattern := range []string{"*.test.ts", "*/*.test.ts"} {
		found, err := filepath.Glob(filepath.Join(ui, pattern))
		if err != nil {
			return err
		}
		for _, path := range found {
			if !strings.Contains(path, "node_modules") {
				rel, _ := filepath.Rel(ui, path)
				options.EntryPoints = append(options.EntryPoints, rel)
			}
		}
	}
	if len(options.EntryPoints) == 0 {
		return nil
	}
	options.Write = true
	options.Platform = api.PlatformNode
	options.Format = api.FormatESModule
	options.OutExtension = map[string]string{".js": ".mjs"}
	options.EntryNames = "[name]"
	options.Conditions = []string{"browser"} // tests may use a simulated DOM (web/ui/testing/dom.ts)
	options.MinifyWhitespace, options.MinifyIdentifiers, options.MinifySyntax = false, false, false
	options.LegalComments = api.LegalCommentsNone
	return buildError(api.Build(options))
}
