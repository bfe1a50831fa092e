package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestInstall runs install.sh with a PATH that contains only fake programs, and checks its result.
func TestInstall(t *testing.T) {
	const installs = `[ "$1" != install ] || { echo > "$PATH/gcc"; /bin/chmod +x "$PATH/gcc"; }`
	for name, c := range map[string]struct {
		what     string
		programs map[string]string
		want     string // a part of the error; empty if the script must succeed
	}{
		"already there":            {"compiler", map[string]string{"clang": ""}, ""},
		"installed":                {"compiler", map[string]string{"apt-get": installs}, ""},
		"no apt-get":               {"compiler", map[string]string{}, "no apt-get. Install its equivalent of: gcc libc6-dev"},
		"apt-get fails":            {"compiler", map[string]string{"apt-get": "echo no such package; exit 100"}, "no such package"},
		"apt-get installs nothing": {"compiler", map[string]string{"apt-get": ""}, "still fails: has gcc"},
		"the second browser":       {"browser", map[string]string{"google-chrome": ""}, ""},
		"one of three is missing":  {"other-browsers", map[string]string{"firefox": "", "Xvfb": ""}, "webkit2gtk-driver"},
		"a jar has another hash":   {"kafka", map[string]string{"java": "", "mvn": "", "rm": "", "sha256sum": "echo a.jar: FAILED; exit 1"}, "a.jar: FAILED"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.MkdirAll(filepath.Join(dir, "partita", "apache-kafka"), 0o755); err != nil {
				t.Fatal(err)
			}
			c.programs["uname"], c.programs["id"], c.programs["env"] = "echo Linux", "echo 0", `shift; exec "$@"`
			for program, script := range c.programs {
				if err := os.WriteFile(filepath.Join(dir, program), []byte("#!/bin/sh\n"+script+"\n"), 0o755); err != nil {
					t.Fatal(err)
				}
			}
			cmd := exec.Command("/bin/sh", "install.sh", c.what)
			cmd.Env = []string{"PATH=" + dir, "XDG_CACHE_HOME=" + dir}
			out, err := cmd.CombinedOutput()
			if (err != nil) != (c.want != "") || !strings.Contains(string(out), c.want) {
				t.Errorf("got %v and %q, want the error %q", err, out, c.want)
			}
		})
	}
}
