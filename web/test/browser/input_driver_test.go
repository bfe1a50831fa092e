package browser

import (
	"context"

	"github.com/chromedp/chromedp"
)

// tabDriver sends mouse and keyboard input to a tab and evaluates JavaScript in it. Implementations differ by
// browser, so that the tests do not depend on the browser.
type tabDriver interface {
	evaluate(expression string) ([]byte, error) // returns the value as JSON; awaits a promise
	press(x, y float64) error                   // clicks the mouse at x, y
	write(text string) error                    // types text, one key at a time
}

// devtools is the tabDriver for Chromium. It uses the DevTools protocol.
type devtools struct{ ctx context.Context }

func (d devtools) evaluate(expression string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(d.ctx, patience)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[[]byte](expression, chromedp.EvalAwaitPromise))
}

func (d devtools) press(x, y float64) error { return d.do(chromedp.MouseClickXY(x, y)) }
func (d devtools) write(text string) error  { return d.do(chromedp.KeyEvent(text)) }

func (d devtools) do(action chromedp.Action[chromedp.Void]) error {
	ctx, cancel := context.WithTimeout(d.ctx, patience)
	defer cancel()
	return chromedp.Do(ctx, action)
}
