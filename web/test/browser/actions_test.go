package browser

import (
	"encoding/base64"
	"fmt"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// This file has the actions of a user. Each action returns when the page has drawn its result.

// goTo loads a path of the server in this tab.
func (b *tab) goTo(path string) {
	b.t.Helper()
	b.load(path)
	b.untilDrawn()
}

// load is like goTo, but does not wait for the signal. It is for a page without scripts, or without its engine.
func (b *tab) load(path string) {
	b.t.Helper()
	b.do(chromedp.Navigate(b.visitor.server.url + path))
}

func (b *tab) reload() {
	b.t.Helper()
	b.do(chromedp.Reload())
	b.untilDrawn()
}

// resize gives the window a new size.
func (b *tab) resize(to screen) {
	b.t.Helper()
	b.do(to.resize)
	b.untilDrawn()
}

// click clicks the first visible element that matches the selector and has the given text in its name. It first
// waits until that element exists, is enabled and is not covered.
func (b *tab) click(selector, name string) {
	b.t.Helper()
	b.pressMouse(selector, name)
	b.untilDrawn()
}

// pressMouse is like click, but does not wait for the signal. A running room can move the element away from the
// mouse. The page then does not get the click, and the mouse aims again.
func (b *tab) pressMouse(selector, name string) {
	b.t.Helper()
	what := fmt.Sprintf("%s named %q", selector, name)
	hits := func() bool {
		b.until(what+" can be reached", fmt.Sprintf("partitaTest.aim(%s, %s)", quote(selector), quote(name)))
		var at [2]float64
		b.eval(&at, "partitaTest.point")
		if err := b.hands.press(at[0], at[1]); err != nil {
			b.t.Fatalf("tab %s: %v", b.name, err)
		}
		var missed bool
		err := b.try(&missed, "partitaTest.missed")
		return err != nil || !missed // an error means that the click has loaded another page
	}
	if !poll(hits) {
		b.t.Fatalf("tab %s: every click missed %s", b.name, what)
	}
}

// clickAt clicks a point of the window.
func (b *tab) clickAt(at [2]float64) {
	b.t.Helper()
	if err := b.hands.press(at[0], at[1]); err != nil {
		b.t.Fatalf("tab %s: %v", b.name, err)
	}
	b.untilDrawn()
}

// focus moves the focus to the first visible element that matches the selector.
func (b *tab) focus(selector string) {
	b.t.Helper()
	b.eval(nil, "partitaTest.find("+quote(selector)+").focus()")
	b.untilDrawn()
}

// fill clicks an input field and replaces its content. The text can end with keys such as Enter. The letters before
// them are pasted, because many fields search or complete after each key.
func (b *tab) fill(selector, name, text string) {
	b.t.Helper()
	b.click(selector, name)
	b.eval(nil, "document.activeElement.select()")
	letters := strings.TrimRight(text, kb.Enter+kb.Escape)
	if letters != "" {
		b.paste(letters)
	}
	if keys := text[len(letters):]; keys != "" {
		b.typeKeys(keys)
	}
}

// typeKeys types text one key at a time. Package kb has constants for special keys.
func (b *tab) typeKeys(text string) {
	b.t.Helper()
	if err := b.hands.write(text); err != nil {
		b.t.Fatalf("tab %s: %v", b.name, err)
	}
	b.untilDrawn()
}

// typeWith presses a key together with a modifier key.
func (b *tab) typeWith(modifier chromedp.Modifier, key string) {
	b.t.Helper()
	b.do(chromedp.KeyEvent(key, chromedp.KeyModifiers(modifier)))
	b.untilDrawn()
}

// paste pastes text at the cursor.
func (b *tab) paste(text string) {
	b.t.Helper()
	b.eval(nil, "partitaTest.paste("+quote(text)+")")
	b.untilDrawn()
}

// openFile gives a file to the file input of the open dialog.
func (b *tab) openFile(name string, content []byte) {
	b.t.Helper()
	b.eval(nil, fmt.Sprintf(`(() => {
		const input = document.querySelector("#site-menu input[type=file]"), chosen = new DataTransfer();
		chosen.items.add(new File([Uint8Array.fromBase64(%s)], %s));
		input.files = chosen.files;
		input.dispatchEvent(new Event("change"));
	})()`, quote(base64.StdEncoding.EncodeToString(content)), quote(name)))
	b.untilDrawn()
}

// savedFile presses a button that saves a file, and returns that file.
func (b *tab) savedFile(selector, name string) []byte {
	b.t.Helper()
	b.eval(nil, `globalThis.saved = null; URL.createObjectURL = (blob) => { saved = blob; return "#"; }`)
	b.click(selector, name)
	b.until("the file is saved", `saved`)
	var encoded string
	b.eval(&encoded, `saved.arrayBuffer().then((bytes) => new Uint8Array(bytes).toBase64())`)
	file, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		b.t.Fatal(err)
	}
	return file
}

// clickInFrame clicks an element in the n-th iframe of the page, which must have the page's origin. It waits for the
// signal of that iframe.
func (b *tab) clickInFrame(n int, selector, name string) {
	b.t.Helper()
	b.until(selector+" named "+name+" is in the frame", inFrame(n, selector, name))
	b.eval(nil, inFrame(n, selector, name)+".click()")
	b.until("the frame has drawn the result", fmt.Sprintf("partitaTest.isDrawn(partitaTest.inFrame(%d))", n))
}

// inFrame returns a JavaScript expression that finds a visible element in the n-th iframe of the page.
func inFrame(n int, selector, name string) string {
	return fmt.Sprintf("partitaTest.find(%s, %s, partitaTest.inFrame(%d))", quote(selector), quote(name), n)
}
