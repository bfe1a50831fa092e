//go:build browsers

package browser

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// firefox is a headless Firefox, controlled through its built-in WebDriver BiDi server.
type firefox struct {
	socket *websocket.Conn
	calls  int
}

func startFirefox(t testing.TB) remote {
	t.Helper()
	name := "firefox-esr" // Debian's name for Firefox
	if _, err := exec.LookPath(name); err != nil {
		name = "firefox"
	}
	at := startAt(t, "WebDriver BiDi listening on (.*)",
		exec.Command(name, "--headless", "--no-remote", "--profile", t.TempDir(), "--remote-debugging-port", "0", "about:blank"))
	socket, _, err := websocket.DefaultDialer.Dial(at+"/session", nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { socket.Close() })
	f := &firefox{socket: socket}
	if err := f.call("session.new", object{"capabilities": object{}}, nil); err != nil {
		t.Fatal(err)
	}
	return f
}

// call sends a command and decodes its result. The next message is always the response, because no events are
// subscribed.
func (f *firefox) call(method string, params object, result any) error {
	f.calls++
	f.socket.SetReadDeadline(time.Now().Add(2 * patience))
	if err := f.socket.WriteJSON(object{"id": f.calls, "method": method, "params": params}); err != nil {
		return err
	}
	var answer struct {
		Type, Error, Message string
		Result               json.RawMessage
	}
	if err := f.socket.ReadJSON(&answer); err != nil {
		return fmt.Errorf("%s: %w", method, err)
	}
	if answer.Type != "success" {
		return fmt.Errorf("%s: %s: %s", method, answer.Error, answer.Message)
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(answer.Result, result)
}

func (f *firefox) open() (string, error) {
	var made struct{ Context string }
	err := f.call("browsingContext.create", object{"type": "window"}, &made)
	return made.Context, err
}

func (f *firefox) visit(window, address string) error {
	return f.call("browsingContext.navigate", object{"context": window, "url": address, "wait": "complete"}, nil)
}

func (f *firefox) evaluate(window, expression string) (string, error) {
	var answer struct {
		Result           struct{ Value string }
		ExceptionDetails struct{ Text string }
	}
	err := f.call("script.evaluate", object{"expression": expression, "target": object{"context": window}, "awaitPromise": true}, &answer)
	if err == nil && answer.ExceptionDetails.Text != "" {
		err = fmt.Errorf("it threw %s", answer.ExceptionDetails.Text)
	}
	return answer.Result.Value, err
}

func (f *firefox) perform(window string, input object) error {
	return f.call("input.performActions", object{"context": window, "actions": []object{input}}, nil)
}

func (f *firefox) resize(window string, to screen) error {
	return f.call("browsingContext.setViewport", object{"context": window, "viewport": object{"width": to.width, "height": to.height}}, nil)
}

func (f *firefox) picture(window string) (png []byte, err error) {
	var taken struct{ Data []byte }
	err = f.call("browsingContext.captureScreenshot", object{"context": window}, &taken)
	return taken.Data, err
}

func (f *firefox) close(window string) error {
	return f.call("browsingContext.close", object{"context": window}, nil)
}
