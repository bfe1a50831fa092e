//go:build browsers

package browser

import (
	"bufio"
	"io"
	"math"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// remote is a browser that is controlled through WebDriver, by either the classic protocol or BiDi. A window is
// identified by the handle that the browser assigned to it.
type remote interface {
	open() (window string, err error)
	visit(window, address string) error
	evaluate(window, expression string) (text string, err error) // the expression must be a promise of a string
	perform(window string, input object) error
	resize(window string, to screen) error
	picture(window string) (png []byte, err error)
	close(window string) error
}

// object is a JSON object.
type object map[string]any

// window implements tabDriver (mouse, keyboard and evaluation) for one window of a WebDriver browser.
type window struct {
	remote
	name string
}

func (w window) evaluate(expression string) ([]byte, error) {
	text, err := w.remote.evaluate(w.name, "(async () => JSON.stringify(await ("+expression+")) ?? '')()")
	return []byte(text), err
}

func (w window) press(x, y float64) error {
	return w.perform(w.name, object{"type": "pointer", "id": "mouse", "actions": []object{
		{"type": "pointerMove", "x": math.Round(x), "y": math.Round(y)},
		{"type": "pointerDown", "button": 0},
		{"type": "pointerUp", "button": 0},
	}})
}

func (w window) write(text string) error {
	var actions []object
	for _, key := range strings.ReplaceAll(text, kb.Enter, "\ue007") {
		actions = append(actions, object{"type": "keyDown", "value": string(key)}, object{"type": "keyUp", "value": string(key)})
	}
	return w.perform(w.name, object{"type": "key", "id": "keyboard", "actions": actions})
}

// start starts a program and kills it when the test ends.
func start(t testing.TB, program *exec.Cmd) {
	t.Helper()
	if err := program.Start(); err != nil {
		t.Fatalf("%v; run make install-other-browsers to install the missing program", err)
	}
	t.Cleanup(func() {
		program.Process.Kill()
		program.Wait()
	})
}

// startAt starts a program and returns the address that the program prints to stderr. The first group of the
// pattern must match the address.
func startAt(t testing.TB, pattern string, program *exec.Cmd) string {
	t.Helper()
	said, err := program.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	start(t, program)
	found := make(chan string, 1)
	go func() {
		defer close(found)
		for lines := bufio.NewScanner(said); lines.Scan(); {
			if match := regexp.MustCompile(pattern).FindStringSubmatch(lines.Text()); match != nil {
				found <- match[1]
				io.Copy(io.Discard, said) // drain stderr, or the program blocks when the pipe is full
				return
			}
		}
	}()
	select {
	case where := <-found:
		if where != "" {
			return where
		}
	case <-time.After(patience):
	}
	t.Fatalf("%s did not print its address to stderr", program)
	return ""
}
