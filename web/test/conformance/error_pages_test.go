package conformance

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/web/site/i18n"
	"partita/web/site/page"
)

// classFiles finds class files in jars by the name of the class, without its package.
type classFiles map[string][]func() ([]byte, error)

// openJars indexes the jars of a class path. The jars stay open until the test ends.
func openJars(t *testing.T, classpath string) classFiles {
	files := classFiles{}
	for _, name := range filepath.SplitList(classpath) {
		if !strings.Contains(filepath.Base(name), "kafka") && !strings.HasPrefix(filepath.Base(name), "connect-") {
			continue
		}
		jar, err := zip.OpenReader(name)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { jar.Close() })
		for _, f := range jar.File {
			if class, ok := strings.CutSuffix(path.Base(f.Name), ".class"); ok {
				files[class] = append(files[class], func() ([]byte, error) { return fs.ReadFile(jar, f.Name) })
			}
		}
	}
	return files
}

// read returns the bytes of the source's class, or nil if no class has both that name and the source's method.
// A class file stores each name as the tag 1, a length of two bytes, and the text.
func (files classFiles) read(t *testing.T, source page.Source) []byte {
	method := append([]byte{1, 0, byte(len(source.Method))}, source.Method...)
	for _, read := range files[source.Class] {
		code, err := read()
		if err != nil {
			t.Fatal(err)
		}
		if source.Method == "" || bytes.Contains(code, method) {
			return code
		}
	}
	return nil
}

// gap matches the variable parts in the words of a log line.
var gap = regexp.MustCompile(`\s*([…#]|\{.*?\})\s*`)

// checkErrorPages checks the sources of all error pages that belong to a project. Each class must exist,
// name the method, and contain the words that the page quotes from it.
func checkErrorPages(t *testing.T, classpath, project string) {
	files, checked := openJars(t, classpath), 0
	for _, c := range page.Codes(i18n.English) {
		lines := slices.Clone(c.Lines)
		for _, source := range c.Sources {
			lines = append(lines, page.LogLine{Source: source})
		}
		for _, line := range lines {
			if line.Source.Project != project {
				continue
			}
			checked++
			code := files.read(t, line.Source)
			if code == nil {
				t.Errorf("%s: %s has no %s.%s: correct the source in web/site/page/text/errors", c.Name, project, line.Source.Class, line.Source.Method)
				continue
			}
			for _, words := range gap.Split(line.Words, -1) {
				if !bytes.Contains(code, []byte(words)) {
					t.Errorf("%s: %s does not contain %q: correct the words in web/site/page/text/errors, or mark them as Older Kafka", c.Name, line.Source.Class, words)
				}
			}
		}
	}
	if checked == 0 {
		t.Errorf("no error page names a source in %q: update the name of the project in this test", project)
	}
}

// TestErrorPagesFollowKafka looks up the sources and log lines of the error pages in Kafka's jars. It starts no JVM.
func TestErrorPagesFollowKafka(t *testing.T) {
	t.Parallel()
	jars, err := classpath()
	if err != nil {
		t.Fatal(err)
	}
	checkErrorPages(t, jars, page.Kafka)
}
