package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// largest is how many functions the report lists.
const largest = 40

// function is a function of a WebAssembly module.
type function struct {
	name string
	code []byte
}

// packageName returns the Go package of the function. In WebAssembly function names, every character except
// letters, digits and dots is replaced by an underscore: "partita_engine_script.Parse".
func (f function) packageName() string {
	name, _, _ := strings.Cut(f.name, ".")
	if strings.HasPrefix(name, "type_") || !strings.Contains(f.name, ".") {
		return "other"
	}
	return strings.ReplaceAll(name, "_", "/")
}

// reportSize prints the total size of each engine, the raw and compressed code size of each package, and the
// largest functions. A package costs more than the size shown, because its function and line tables are in the
// data section.
func reportSize(root string, w io.Writer) error {
	for _, e := range engines {
		linked, err := e.compile(root)
		if err != nil {
			return err
		}
		packed, err := pack(linked)
		if err != nil {
			return err
		}
		fmt.Fprintf(w, "\n%s: %d bytes, %d brotli\n", e.name, len(packed), len(brotliBest(packed)))
		all, err := functions(linked)
		if err != nil {
			return err
		}
		reportPackages(all, w)
		reportLargest(all, w)
	}
	return nil
}

// reportLargest prints the largest functions outside package runtime.
func reportLargest(all []function, w io.Writer) {
	slices.SortFunc(all, func(a, b function) int { return len(b.code) - len(a.code) })
	fmt.Fprintf(w, "\n%9s  function\n", "code")
	shown := 0
	for _, f := range all {
		if shown < largest && f.packageName() != "runtime" {
			shown++
			fmt.Fprintf(w, "%9d  %s\n", len(f.code), f.name)
		}
	}
}

func reportPackages(all []function, w io.Writer) {
	type sum struct {
		name  string
		count int
		code  []byte
	}
	var sums []*sum
	byName := map[string]*sum{}
	for _, f := range all {
		s := byName[f.packageName()]
		if s == nil {
			s = &sum{name: f.packageName()}
			byName[s.name] = s
			sums = append(sums, s)
		}
		s.count++
		s.code = append(s.code, f.code...)
	}
	fmt.Fprintf(w, "\n%9s %9s %9s  package\n", "functions", "code", "brotli")
	slices.SortFunc(sums, func(a, b *sum) int { return len(b.code) - len(a.code) })
	for _, s := range sums {
		fmt.Fprintf(w, "%9d %9d %9d  %s\n", s.count, len(s.code), len(brotliBest(s.code)), s.name)
	}
}

// functions returns the functions of a WebAssembly module. The module must have a name section.
func functions(module []byte) ([]function, error) {
	all, err := sections(module)
	if err != nil {
		return nil, err
	}
	var list []function
	imported := 0
	for _, s := range all {
		switch r := (wasmReader{rest: s.body}); s.id {
		case wasmImport:
			imported = r.number() // Go imports functions only
		case wasmCode:
			list = make([]function, r.number())
			for i := range list {
				list[i].code = r.bytes(r.number())
			}
		case wasmCustom:
			if string(r.bytes(r.number())) == "name" {
				nameFunctions(r, list, imported)
			}
		}
	}
	if len(list) == 0 || list[len(list)-1].name == "" {
		return nil, errWasm
	}
	return list, nil
}

// nameFunctions sets the names in list from the name section. Subsection 1 maps function indexes to names.
// Imported functions have the lowest indexes.
func nameFunctions(r wasmReader, list []function, imported int) {
	for len(r.rest) > 0 {
		kind := r.byte()
		names := wasmReader{rest: r.bytes(r.number())}
		if kind != 1 {
			continue
		}
		for range names.number() {
			i := names.number() - imported
			name := string(names.bytes(names.number()))
			if i >= 0 && i < len(list) {
				list[i].name = name
			}
		}
	}
}
