package client

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// TestToolCommandsAreSent checks that ToolCluster translates every command that a file of package tools builds.
func TestToolCommandsAreSent(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	_, send, _ := strings.Cut(read("tools.go"), ") send(")
	files, _ := filepath.Glob("../../../engine/console/tools/*.go")
	commands := 0
	for _, file := range files {
		// On a real cluster, ToolClients replaces the share consumer of share_read.go.
		if strings.HasSuffix(file, "_test.go") || filepath.Base(file) == "share_read.go" {
			continue
		}
		for _, m := range regexp.MustCompile(`protocol\.(\w+)\{`).FindAllStringSubmatch(read(file), -1) {
			if _, isCommand := reflect.TypeFor[protocol.Handler]().MethodByName(m[1]); !isCommand {
				continue
			}
			if commands++; !regexp.MustCompile(`case .*\*protocol\.` + m[1] + `\b`).MatchString(send) {
				t.Errorf("engine/console/tools/%s sends %s, which does not reach real clusters. Add a case to send in web/monitor/client/tools.go", filepath.Base(file), m[1])
			}
		}
	}
	if commands < 30 {
		t.Errorf("found only %d commands in engine/console/tools: update the pattern in this test", commands)
	}
}
