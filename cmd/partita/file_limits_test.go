package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"partita/engine/course/lesson"
	"partita/engine/room"
)

var fastProducer = "producer add fast topic=orders rate=20000/s value=" + strings.Repeat("x", 1000)

// savedRun returns a saved run with extra settings in its header. Its lines begin at line 4.
func savedRun(settings, lines string) string {
	return room.RunMark + "seed=1 live=1 brokers=1 " + settings + "\n0 topic create orders\n" + lines
}

// TestFilesHaveLimits checks that each command refuses a greedy file with its line and a flag, and that the flag helps.
func TestFilesHaveLimits(t *testing.T) {
	const memory, work = "--max-room-memory", "--max-work"
	busy := "topic create orders\nproducer add p topic=orders rate=100000/s\n"
	for name, c := range map[string]struct{ file, line, flag, low, high string }{
		"memory":             {"topic create orders\n" + fastProducer + "\nadvance 1s", "3", memory, "8", "64"},
		"memory in a story":  {"topic create orders\n" + fastProducer + "\n# caption: Fast.\nadvance 1s", "4", memory, "8", "64"},
		"memory of a replay": {savedRun("", "0 "+fastProducer+"\n1000 ."), "5", memory, "8", "64"},
		"two worlds":         {"topic create orders\n" + fastProducer + "\nadvance 1s\ncompare begin", "4", memory, "32", "128"},
		"work":               {busy + "advance 11s", "3", work, "1", "9"},
		"work of replays":    {busy + "advance 4s\ncompare begin\ncompare begin", "5", work, "1", "9"},
		"size":               {"topic create orders\n" + strings.Repeat("#"+strings.Repeat("x", 40_000)+"\n", 2), "3", memory, "1", "2"},
		"header: topics":     {savedRun("topics=1001", "1 ."), "2", "--max-topics", "1000", "1001"},
		"header: partitions": {savedRun("partitions=10001", "1 ."), "2", "--max-partitions", "10000", "10001"},
		"header: buffer":     {savedRun("buffer=10737418", "1 ."), "2", memory, "1023", "1024"},
	} {
		file, out := writeFile(t, c.file), filepath.Join(t.TempDir(), "out")
		for _, command := range [][]string{{"run"}, {"export", "--still", "--for", "1s", "--svg", out}, {"export", "--single", out}} {
			_, err := output(t, append(command, file, c.flag, c.low)...)
			if err == nil || !strings.Contains(err.Error(), c.flag) || !strings.Contains(err.Error(), ":"+c.line+":") && !strings.Contains(err.Error(), "line "+c.line+" ") {
				t.Errorf("%s, %s: got the error %v, want one with line %s and %s", name, command, err, c.line, c.flag)
			}
		}
		if _, err := output(t, "run", file, c.flag, c.high); err != nil {
			t.Errorf("%s, with %s %s: %v", name, c.flag, c.high, err)
		}
	}
}

func TestHostileScriptsAreRefused(t *testing.T) {
	long := strings.Repeat("a ", 501)
	for text, want := range map[string]string{
		"# title: " + long:                                            ":1: A title or a caption",
		"topic create orders\n# caption: " + long:                     ":2: A title or a caption",
		strings.Repeat("\n", 70_000):                                  ":65537: A file can have at most 65536 lines",
		"topic create orders\n" + fastProducer + "\nfails advance 1s": ":3: This run needs more",
	} {
		if _, err := output(t, "run", "--max-room-memory", "8", writeFile(t, text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: got the error %v, want %q", text, err, want)
		}
	}
}

func TestRoomScriptHasLimits(t *testing.T) {
	file := writeFile(t, "topic create orders\n"+strings.Repeat("seq 1 1000 | kafka-console-producer --topic orders\n", 5)+"topic create wide partitions=9000\n"+strings.Repeat("show topics\n", 500))
	p := program{out: t.Output(), errors: t.Output(), ready: func(string) { t.Fatal("the server has started") }}
	err := p.run(t.Context(), "serve", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0", "--room-script", file, "--max-room-memory", "1")
	if err == nil || !strings.Contains(err.Error(), file+":") || !strings.Contains(err.Error(), "This run needs more than 1 MiB") {
		t.Errorf("got the error %v, want one with the file's line and the memory limit", err)
	}
}

func TestLessonsHaveLimits(t *testing.T) {
	t.Chdir(t.TempDir())
	first := string(lesson.First)
	putFiles(t, map[string]string{
		"fast.md":     strings.Replace(first, "settle\n", fastProducer+"\nadvance 1s\n", 1),
		"huge.md":     first + strings.Repeat("x", 600_000),
		"pictures.md": first + strings.Repeat("![a](a.png)\n", 10),
		"a.png":       strings.Repeat("x", 100_000),
	})
	said, _ := output(t, "lesson", "check", "--max-room-memory", "8")
	for _, want := range []string{"fast.md:32: This run needs more than 8 MiB", "huge.md: A file can have at most", "pictures.md:69: A file can have at most"} {
		if !strings.Contains(said, want) {
			t.Errorf("lesson check does not print %q, but:\n%s", want, said)
		}
	}
	if _, err := output(t, "export", "--single", "a.html", "--lesson", "fast.md", "--max-room-memory", "8"); err == nil || !strings.HasPrefix(err.Error(), "fast.md:32: ") {
		t.Errorf("export: got the error %v, want one for fast.md:32", err)
	}
}

// TestGuard checks the outer limits with work that the engine's budget does not see.
func TestGuard(t *testing.T) {
	for want, work := range map[string]func(){
		"a.txt:7: Partita has a bug": func() { panic("broken") },
		"--max-time":                 func() { <-t.Context().Done() },
	} {
		limits := fileLimits{time: time.Hour}
		if want == "--max-time" {
			limits.time = time.Nanosecond
		}
		err := program{}.guard(&limits, "a.txt", func(j *job) error {
			j.limits.BeginLine(7)
			work()
			return nil
		})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want %q", err, want)
		}
	}
}

func TestLastPartOfASavedRun(t *testing.T) {
	out := filepath.Join(t.TempDir(), "last.svg")
	if _, err := output(t, "export", "--svg", out, "--last", "2s", writeFile(t, savedRun("", "0 producer add p topic=orders rate=2/s\n9000 ."))); err != nil {
		t.Fatal(err)
	}
	if picture, _ := os.ReadFile(out); !strings.Contains(string(picture), "<animate") {
		t.Error("the picture does not move")
	}
}
