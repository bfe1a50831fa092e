//go:build browsers

package browser

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"testing"

	"partita/web/test/testkit"
)

// webkit is WebKitGTK's MiniBrowser on a virtual display, controlled through classic WebDriver. It is the closest
// match for Safari on Linux.
type webkit struct {
	session string
	first   string // the initial window, kept open because commands need an open window
}

func startWebKit(t testing.TB) remote {
	t.Helper()
	display := startAt(t, `^(\d+)$`, exec.Command("Xvfb", "-displayfd", "2", "-screen", "0", "1600x1000x24", "-nolisten", "tcp"))
	free, err := testkit.ReservePort() // the driver cannot choose a port
	if err != nil {
		t.Fatal(err)
	}
	port := fmt.Sprint(free)
	driver := exec.Command("WebKitWebDriver", "--port="+port)
	driver.Env = append(os.Environ(), "DISPLAY=:"+display, "GDK_BACKEND=x11")
	start(t, driver)

	w := &webkit{session: "http://127.0.0.1:" + port}
	var made struct{ SessionID string }
	want := object{"capabilities": object{"alwaysMatch": object{"timeouts": object{"script": (2 * patience).Milliseconds()}}}}
	if !poll(func() bool { return w.call("GET", "/status", nil, nil) == nil }) {
		t.Fatal("WebKitWebDriver does not answer")
	}
	if err := w.call("POST", "/session", want, &made); err != nil {
		t.Fatal(err)
	}
	w.session += "/session/" + made.SessionID
	t.Cleanup(func() { w.call("DELETE", "", nil, nil) }) // closes the browser that the driver started
	if err := w.call("GET", "/window", nil, &w.first); err != nil {
		t.Fatal(err)
	}
	return w
}

// call sends a WebDriver command and decodes the value of the response into result.
func (w *webkit) call(method, path string, params object, result any) error {
	body, err := json.Marshal(params)
	if err != nil {
		return err
	}
	request, err := http.NewRequest(method, w.session+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := (&http.Client{Timeout: 3 * patience}).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", path, text)
	}
	if result == nil {
		return nil
	}
	return json.Unmarshal(text, &struct{ Value any }{result})
}

// callInWindow switches to a window and then sends a WebDriver command.
func (w *webkit) callInWindow(window, method, path string, params object, result any) error {
	if err := w.call("POST", "/window", object{"handle": window}, nil); err != nil {
		return err
	}
	return w.call(method, path, params, result)
}

// open opens a new window and returns its handle. It does not use tabs, because background tabs are not drawn.
func (w *webkit) open() (string, error) {
	var made struct{ Handle string }
	err := w.callInWindow(w.first, "POST", "/window/new", object{"type": "window"}, &made)
	return made.Handle, err
}

func (w *webkit) visit(window, address string) error {
	return w.callInWindow(window, "POST", "/url", object{"url": address}, nil)
}

func (w *webkit) evaluate(window, expression string) (text string, err error) {
	err = w.callInWindow(window, "POST", "/execute/sync", object{"script": "return " + expression, "args": []any{}}, &text)
	return text, err
}

func (w *webkit) perform(window string, input object) error {
	return w.callInWindow(window, "POST", "/actions", object{"actions": []object{input}}, nil)
}

func (w *webkit) resize(window string, to screen) error {
	return w.callInWindow(window, "POST", "/window/rect", object{"width": to.width, "height": to.height}, nil)
}

func (w *webkit) picture(window string) (png []byte, err error) {
	err = w.callInWindow(window, "GET", "/screenshot", nil, &png)
	return png, err
}

func (w *webkit) close(window string) error {
	return w.callInWindow(window, "DELETE", "/window", nil, nil)
}
