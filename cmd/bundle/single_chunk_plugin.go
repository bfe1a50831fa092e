package main

import (
	"encoding/json"
	"path"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// This file keeps the app's code in one output file. esbuild moves code that two entry points share into a
// separate chunk, and it treats each import() as an entry point. That would split the app into about twenty
// chunks. To prevent this, a plugin makes each lazy module of the app import the whole app, which is already
// loaded by then.

// The modules that must not be split into chunks: the app, the seat page, and the top bar that every page has.
// Each lazily loaded module gets a wrapper that imports its parent module from this list.

const (
	app      = "app/app.ts"
	seat     = "seat/seat.ts"
	seatPage = "seat.ts"
	topBar   = "page/top-bar.ts"
	withApp  = "with-app" // esbuild namespaces of the wrappers around lazy modules
	withSeat = "with-seat"
	withBar  = "with-bar"
)

// singleChunkPlugin returns the esbuild plugin that keeps the app and the seat page in one file each. The
// parameter elsewhere lists the entry points of the pages that do not load the app.
func singleChunkPlugin(options api.BuildOptions, elsewhere ...string) (api.Plugin, error) {
	outside, err := staticImports(options, elsewhere)
	if err != nil {
		return api.Plugin{}, err
	}
	return api.Plugin{Name: withApp, Setup: func(build api.PluginBuild) {
		build.OnResolve(api.OnResolveOptions{Filter: `^\.`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
			importer := strings.TrimPrefix(args.Importer, options.AbsWorkingDir+"/")
			target := path.Join(path.Dir(importer), args.Path)
			switch {
			case args.Kind != api.ResolveJSDynamicImport || target == app:
				return api.OnResolveResult{}, nil
			case importer == seat:
				return api.OnResolveResult{Path: "./" + target, Namespace: withSeat}, nil
			case outside[importer]:
				return api.OnResolveResult{Path: "./" + target, Namespace: withBar}, nil
			}
			return api.OnResolveResult{Path: "./" + target, Namespace: withApp}, nil
		})
		for namespace, whole := range map[string]string{withApp: app, withSeat: seatPage, withBar: topBar} {
			build.OnLoad(api.OnLoadOptions{Filter: ".", Namespace: namespace}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
				text := "import \"./" + whole + "\";\nexport * from \"" + args.Path + "\";\n"
				return api.OnLoadResult{Contents: &text, ResolveDir: options.AbsWorkingDir, Loader: api.LoaderTS}, nil
			})
		}
	}}, nil
}

// staticImports returns the set of modules that the entry points import statically, directly or indirectly.
func staticImports(options api.BuildOptions, entries []string) (map[string]bool, error) {
	options.EntryPoints = entries
	options.Splitting = false
	result := api.Build(options)
	if err := buildError(result); err != nil {
		return nil, err
	}
	var meta struct {
		Inputs map[string]struct {
			Imports []struct{ Path, Kind string }
		}
	}
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return nil, err
	}
	found := map[string]bool{}
	var follow func(name string)
	follow = func(name string) {
		if found[name] {
			return
		}
		found[name] = true
		for _, item := range meta.Inputs[name].Imports {
			if item.Kind == "import-statement" {
				follow(item.Path)
			}
		}
	}
	for _, entry := range entries {
		follow(entry)
	}
	return found, nil
}
