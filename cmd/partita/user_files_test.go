package main

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"partita/engine/sim"
)

const shortFigure = "topic create orders\n# caption: A topic.\nadvance 1s\n"

// putFiles writes files into the current folder.
func putFiles(t *testing.T, files map[string]string) {
	t.Helper()
	for name, text := range files {
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
}

// wantRefusal runs a command. It must fail with the wanted words, and must not change the file.
func wantRefusal(t *testing.T, file, want string, args ...string) {
	t.Helper()
	before, _ := os.ReadFile(file)
	_, err := output(t, args...)
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%q: got the error %v, want an error with %q", args, err, want)
	}
	if after, _ := os.ReadFile(file); !slices.Equal(before, after) {
		t.Errorf("%q changed %s", args, file)
	}
}

// TestOnlyOwnFilesAreReplaced tries each flag that writes one file. The flag replaces its earlier output, but neither
// its input nor another file of the user.
func TestOnlyOwnFilesAreReplaced(t *testing.T) {
	for _, command := range [][]string{{"export", "--svg"}, {"export", "--single"}, {"export", "--scorm"}, {"run", "--save"}} {
		t.Chdir(t.TempDir())
		putFiles(t, map[string]string{"a.partita": shortFigure, "notes.txt": "mine"})
		if err := os.Symlink("notes.txt", "link"); err != nil {
			t.Fatal(err)
		}
		wantRefusal(t, "a.partita", "would replace the script", append(command, "./a.partita", "a.partita")...)
		wantRefusal(t, "notes.txt", "not from Partita", append(command, "notes.txt", "a.partita")...)
		wantRefusal(t, "notes.txt", "not from Partita", append(command, "link", "a.partita")...)
		for range 2 {
			if _, err := output(t, append(command, "out", "a.partita")...); err != nil {
				t.Errorf("%q: %v", command, err)
			}
		}
	}
	if _, err := output(t, "lesson", "new", "mine"); err != nil {
		t.Fatal(err)
	}
	wantRefusal(t, "mine.md", "not from Partita", "export", "--single", "mine.md", "--lesson", "mine.md")
	wantRefusal(t, "notes.txt", "not from Partita", "serve", "--test", "--save", "notes.txt")
}

func TestFolderOfTheUserIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	putFiles(t, map[string]string{"index.html": "mine"})
	wantRefusal(t, "index.html", "name is empty", "export", "--figures", "")
	wantRefusal(t, "index.html", "index.html is not from Partita", "export", ".")
	if all, _ := os.ReadDir("."); len(all) != 1 {
		t.Errorf("a refused export left %v", all)
	}
}

// TestLessonFolderIsConfined links a lesson's picture to a file outside the folder.
func TestLessonFolderIsConfined(t *testing.T) {
	t.Chdir(t.TempDir())
	putFiles(t, map[string]string{"secret.png": "secret", "lessons/pic.png": "picture"})
	t.Chdir("lessons")
	if _, err := output(t, "lesson", "new", "mine"); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile("mine.md")
	putFiles(t, map[string]string{"mine.md": string(text) + "\n![A picture](pic.png)\n"})
	if _, err := output(t, "export", "--single", "good.html", "--lesson", "mine.md"); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(os.Remove("pic.png"), os.Symlink("../secret.png", "pic.png")); err != nil {
		t.Fatal(err)
	}
	wantRefusal(t, "leak.html", "pic.png", "export", "--single", "leak.html", "--lesson", "mine.md")
	wantRefusal(t, "site/index.html", "pic.png", "export", "site", "--lessons", ".")
	wantRefusal(t, "mine.md", "have problems", "lesson", "check")
}

// TestFilesWithOddNames checks that the name of an existing file is neither a link to a run nor a setting.
func TestFilesWithOddNames(t *testing.T) {
	t.Chdir(t.TempDir())
	putFiles(t, map[string]string{"C#/run.partita": shortFigure, "env=prod/server.properties": "num.partitions=3\rlog.retention.ms=5\r"})
	if text, err := readScript(nil, "C#/run.partita", sim.Limits{}); err != nil || !strings.HasPrefix(text, "topic create") {
		t.Errorf("got the script %q and the error %v", text, err)
	}
	s, err := readServerProperties([]string{"env=prod/server.properties"})
	if err != nil || s.values["num.partitions"] != "3" || s.values["log.retention.ms"] != "5" {
		t.Errorf("got the settings %v and the error %v", s, err)
	}
}

func TestExportWritesStillsAndSheet(t *testing.T) {
	t.Chdir(t.TempDir())
	putFiles(t, map[string]string{"a.partita": "topic create orders\n# caption: Empty.\nsend orders tea\n# caption: Tea is there.\n", "mine-2.svg": "mine"})
	for _, flag := range []string{"--stills", "--sheet"} {
		if _, err := output(t, "export", "--svg", "out.svg", flag, "a.partita"); err != nil {
			t.Fatal(err)
		}
	}
	for file, want := range map[string]string{"out-1.svg": ">Empty.<", "out-2.svg": ">Tea is there.<", "out.svg": ">2. Tea is there.<"} {
		if text, err := os.ReadFile(file); !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %s (error: %v)", file, want, err)
		}
	}
	wantRefusal(t, "mine-2.svg", "not from Partita", "export", "--svg", "mine.svg", "--stills", "a.partita")
}
