package main

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// licencesName is the logical name of the file that holds the licences of all code in the program and its pages.
// Most licences require that their text is included with every copy.
const licencesName = "licences.txt"

// licenceFile matches the names of licence files and notice files.
var licenceFile = regexp.MustCompile(`(?i)^(un)?(licen[cs]e|copying|copyright|notice)s?([.-].*)?$`)

// licences maps a licence text to the dependencies that use it, such as "github.com/spf13/cobra v1.10.2".
type licences map[string][]string

// addFolders adds the licence files of a dependency. It searches the used folders and their parents, up to root.
// It returns an error if it finds no licence.
func (l licences) addFolders(name, root string, used ...string) error {
	seen := map[string]bool{}
	found := false
	for _, dir := range append(used, root) {
		for ; !seen[dir] && (dir == root || strings.HasPrefix(dir, root+string(filepath.Separator))); dir = filepath.Dir(dir) {
			seen[dir] = true
			list, err := os.ReadDir(dir)
			if err != nil {
				return err
			}
			for _, item := range list {
				if item.IsDir() || !licenceFile.MatchString(item.Name()) || filepath.Ext(item.Name()) == ".go" {
					continue
				}
				text, err := os.ReadFile(filepath.Join(dir, item.Name()))
				if err != nil {
					return err
				}
				l.add(name, string(text))
				found = true
			}
		}
	}
	if !found {
		return fmt.Errorf("%s has no licence file, so the program could not be distributed. Use another package, or ask its authors for a licence", name)
	}
	return nil
}

func (l licences) add(name, text string) {
	text = strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n"))
	if !slices.Contains(l[text], name) {
		l[text] = append(l[text], name)
	}
}

// text returns the content of the licences file. Each licence appears once, below the names of the dependencies
// that use it.
func (l licences) text() []byte {
	var b bytes.Buffer
	b.WriteString("Partita is made of these, each under its own licence.\n")
	for _, names := range l {
		slices.Sort(names)
	}
	order := slices.SortedFunc(maps.Keys(l), func(a, b string) int {
		return cmp.Or(slices.Compare(l[a], l[b]), strings.Compare(a, b))
	})
	for _, text := range order {
		fmt.Fprintf(&b, "\n%s\n%s\n\n%s\n", strings.Repeat("=", 80), strings.Join(l[text], "\n"), text)
	}
	return b.Bytes()
}

// addLicences adds the licences file to the site. The file covers Partita, Go, the linked Go modules and the
// bundled npm packages. parts is the result of linkedParts.
func addLicences(root string, parts []part, out *output) error {
	all := licences{}
	if err := all.addFolders("Partita", root); err != nil {
		return err
	}
	for _, p := range parts {
		if err := all.addFolders(p.name, p.root, p.used); err != nil {
			return err
		}
	}
	packages := slices.Collect(maps.Keys(out.packages))
	if out.packages["jszip"] { // Its file for browsers contains these packages, so esbuild does not report them.
		packages = append(packages, "pako", "lie", "immediate", "setimmediate")
	}
	for _, name := range packages {
		if err := all.addFolders(name, filepath.Join(root, "web", "ui", "node_modules", filepath.FromSlash(name))); err != nil {
			return err
		}
	}
	home, err := goEnv("GOROOT")
	if err != nil {
		return err
	}
	if err := all.addFolders("Go", home); err != nil && !all.addSameAs("Go", "golang.org/x/") {
		return err
	}
	return out.add(licencesName, all.text())
}

// addSameAs copies a licence to the dependency called name. The source is a dependency whose name starts with the
// parameter other. It reports whether it found a source. Some systems install Go without its licence file, but the
// golang.org/x modules have the same licence.
func (l licences) addSameAs(name, other string) bool {
	for text, names := range l {
		if slices.ContainsFunc(names, func(n string) bool { return strings.HasPrefix(n, other) }) {
			l.add(name, text)
			return true
		}
	}
	return false
}

// part is a third-party Go package that is linked into the program.
type part struct {
	name string // module path and version
	root string // the module's folder
	used string // the package's folder
}

// linkedParts returns the third-party packages that are linked into the program on the given operating systems.
func linkedParts(root string, systems ...string) ([]part, error) {
	const format = "{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}}\t{{.Dir}}\t{{$.Dir}}{{end}}{{end}}"
	var parts []part
	for _, system := range systems {
		cmd := exec.Command("go", "list", "-deps", "-f", format, "./cmd/partita")
		cmd.Dir = root
		cmd.Env = append(os.Environ(), "GOOS="+system)
		var complaints strings.Builder
		cmd.Stderr = &complaints
		text, err := cmd.Output()
		if err != nil {
			return nil, fmt.Errorf("go list, for the licences: %w\n%s", err, complaints.String())
		}
		for line := range strings.Lines(string(text)) {
			if m := strings.Split(strings.TrimSpace(line), "\t"); len(m) == 3 {
				parts = append(parts, part{m[0], m[1], m[2]})
			}
		}
	}
	return parts, nil
}

// targetSystems returns the operating systems whose dependencies the licences file must cover: this machine's
// system or, for a packed site, all release systems. The dependencies differ slightly between systems.
func targetSystems(packed bool) []string {
	if !packed {
		return []string{runtime.GOOS}
	}
	return []string{"linux", "darwin", "windows"} // as in cmd/release
}
