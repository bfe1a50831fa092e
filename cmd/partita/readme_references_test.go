package main

import (
	"fmt"
	"go/build"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/web/site/docs"
	"partita/web/site/markdown"
)

var (
	link         = regexp.MustCompile(`<a href="([^"/:][^":]*)"|<img src="([^":]*)"`) // only relative addresses
	inlineCode   = regexp.MustCompile("`([^`\n]+)`")
	projectPath  = regexp.MustCompile(`^(engine|web|cmd|wasm|static)/[\w./*-]*$`)
	sourceName   = regexp.MustCompile(`^[\w.]+\.(go|ts|md)$`)
	testFunction = regexp.MustCompile(`(?m)^func ((?:Test|Benchmark|Fuzz)\w*)\(`)
)

// readDocument returns a file by its path from the project's root.
func readDocument(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile("../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// checkGoCommand checks the arguments of "go run" or "go test". Each package must exist. Each package, and each
// alternative of the patterns of -run and -bench, must select a test that is built with the command's tags.
func checkGoCommand(args []string) error {
	flag := func(name string) string {
		for i, arg := range args {
			if value, ok := strings.CutPrefix(arg, name+"="); ok {
				return value
			} else if arg == name && i+1 < len(args) {
				return args[i+1]
			}
		}
		return ""
	}
	kind := "Test"
	pattern, _, _ := strings.Cut(flag("-run"), "/")
	if flag("-bench") != "" {
		kind, pattern = "Benchmark", flag("-bench")
	}
	selects := func(pattern string, names []string) bool {
		return slices.ContainsFunc(names, regexp.MustCompile(pattern).MatchString)
	}
	context := build.Default
	context.BuildTags, context.GOOS = strings.Split(flag("-tags"), ","), "linux"
	var all []string
	for _, dir := range args {
		if !strings.HasPrefix(dir, "./") {
			continue
		}
		p, err := context.ImportDir("../../"+strings.TrimSuffix(dir, "/..."), 0)
		if err != nil {
			return err
		}
		var names []string
		for _, file := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			text, err := os.ReadFile(filepath.Join(p.Dir, file))
			if err != nil {
				return err
			}
			for _, m := range testFunction.FindAllStringSubmatch(string(text), -1) {
				if strings.HasPrefix(m[1], kind) {
					names = append(names, m[1])
				}
			}
		}
		if args[0] == "test" && !strings.HasSuffix(dir, "/...") && !selects(pattern, names) {
			return fmt.Errorf("it runs nothing in %s", dir)
		}
		all = append(all, names...)
	}
	for alternative := range strings.SplitSeq(pattern, "|") {
		if alternative != "" && !selects(alternative, all) {
			return fmt.Errorf("%s matches no test", alternative)
		}
	}
	return nil
}

func TestDocumentedGoCommands(t *testing.T) {
	for line, valid := range map[string]bool{
		"test ./engine/kafka/protocol -run KindNames":                  true,
		"test ./engine/cluster -run KindNames":                         false,
		"test ./engine/cluster -run Event|KindNames":                   false,
		"test ./engine/cluster ./engine/kafka/protocol -run KindNames": false,
		"test -tags packed ./cmd/bundle -run=EngineBudgets":            true,
		"test ./cmd/bundle -run=EngineBudgets":                         false,
		"test ./engine/room -run ^$ -bench Million":                    true,
		"test ./engine/room -run ^$ -bench Nothing":                    false,
		"run ./cmd/nothing":                                            false,
	} {
		if err := checkGoCommand(strings.Fields(line)); (err == nil) != valid {
			t.Errorf("go %s: got the error %v, want valid = %v", line, err, valid)
		}
	}
}

// TestDocumentLinks checks that each relative link leads to a file, and to a heading of that file.
func TestDocumentLinks(t *testing.T) {
	for _, page := range documents(t) {
		for _, m := range link.FindAllStringSubmatch(markdown.Document(readDocument(t, page)), -1) {
			file, heading, _ := strings.Cut(m[1]+m[2], "#")
			target := page
			if file != "" {
				target = filepath.Join(filepath.Dir(page), file)
			}
			if _, err := os.Stat("../../" + target); err != nil {
				t.Errorf("%s links to %s, which does not exist", page, target)
			} else if heading != "" && !strings.Contains(markdown.Document(readDocument(t, target)), ` id="`+heading+`"`) {
				t.Errorf("%s links to the heading #%s, which %s does not have", page, heading, target)
			}
		}
	}
}

// TestDocumentPaths checks the project's paths in inline code. A source file without a folder must be beside the
// path before it in the same line.
func TestDocumentPaths(t *testing.T) {
	for _, page := range documents(t) {
		for line := range strings.Lines(readDocument(t, page)) {
			folder := ""
			for _, m := range inlineCode.FindAllStringSubmatch(line, -1) {
				name := m[1]
				if projectPath.MatchString(name) {
					folder = filepath.Dir(name)
				} else if folder != "" && sourceName.MatchString(name) {
					name = folder + "/" + name
				} else {
					continue
				}
				if found, _ := filepath.Glob("../../" + name); len(found) == 0 {
					t.Errorf("%s names %s, which does not exist", page, name)
				}
			}
		}
	}
}

// TestDocumentsAreComplete checks that the manual's indexes list every chapter, and the README every folder.
func TestDocumentsAreComplete(t *testing.T) {
	for _, index := range []string{manual + "README.md", manual + "README.ko.md"} {
		for _, name := range docs.Chapters() {
			if !strings.Contains(readDocument(t, index), "]("+name+".") {
				t.Errorf("%s does not link to the chapter %s", index, name)
			}
		}
	}
	for _, parent := range []string{"engine/", "web/"} {
		entries, err := os.ReadDir("../../" + parent)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range entries {
			if folder := "`" + parent + e.Name() + "/`"; e.IsDir() && !strings.Contains(readDocument(t, "README.md"), folder) {
				t.Errorf("README.md does not say what %s contains", folder)
			}
		}
	}
}
