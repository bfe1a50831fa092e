package browser

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// watch records all errors of a tab and its workers: console errors, exceptions and failed requests.
type watch struct {
	name string
	host string // the only host that the tab is allowed to send requests to

	mu       sync.Mutex
	tab      context.Context
	left     bool              // set when the tab closes; later errors are ignored
	urls     map[string]string // request URLs, by request id
	workers  []target.ID
	all      []string // all URLs that the tab has requested
	wrong    []string
	expected []string
}

func newWatch(s *server, name string) *watch {
	at, _ := url.Parse(s.url)
	return &watch{name: name, host: at.Host, urls: map[string]string{}}
}

// setTab sets the context of the tab, which is needed to listen to the tab's workers.
func (w *watch) setTab(tab context.Context) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tab = tab
}

// expect makes the watch ignore all errors that contain text.
func (w *watch) expect(text string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.expected = append(w.expected, text)
}

func (w *watch) leave() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.left = true
}

// complaints returns the recorded errors that the test did not expect.
func (w *watch) complaints() (list []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
next:
	for _, complaint := range w.wrong {
		for _, text := range w.expected {
			if strings.Contains(complaint, text) {
				continue next
			}
		}
		list = append(list, complaint)
	}
	return list
}

// requestedURLs returns all URLs that the tab has requested.
func (w *watch) requestedURLs() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.all)
}

// worker returns the id of the tab's newest worker.
func (w *watch) worker() target.ID {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.workers[len(w.workers)-1]
}

// handleEvent handles one DevTools event. It must not block, because it runs in the loop that reads the events.
func (w *watch) handleEvent(event any) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError || e.Type == runtime.ConsoleAPICalledTypeAssert {
			w.complain("logged an error: %s", arguments(e.Args))
		}
	case *runtime.EventExceptionThrown:
		w.complain("threw: %s", exception(e.ExceptionDetails))
	case *log.EventEntryAdded:
		if e.Entry.Level == log.EntryLevelError {
			w.complain("logged an error: %s: %s %s", e.Entry.Source, e.Entry.Text, e.Entry.URL)
		}
	case *network.EventRequestWillBeSent:
		w.urls[string(e.RequestID)] = e.Request.URL
		w.recordRequest(e.Request.URL)
	case *network.EventWebSocketCreated:
		w.recordRequest(e.URL)
	case *network.EventResponseReceived:
		if e.Response.Status >= 400 && e.Type != network.ResourceTypeDocument {
			w.complain("%s answered %d", e.Response.URL, e.Response.Status)
		}
	case *network.EventLoadingFailed:
		if !e.Canceled {
			w.complain("a request failed: %s %s %s", w.urls[string(e.RequestID)], e.ErrorText, e.BlockedReason)
		}
	case *target.EventAttachedToTarget:
		if e.TargetInfo.Type == "worker" {
			w.workers = append(w.workers, e.TargetInfo.TargetID)
			go w.listenTo(w.tab, e.TargetInfo.TargetID)
		}
	}
}

// listenTo also records the errors of a worker. It does nothing if the worker has already ended.
func (w *watch) listenTo(tab context.Context, id target.ID) {
	ctx, cancel := workerContext(tab, id, chromedp.WithListener(w.handleEvent))
	if chromedp.Do(ctx) != nil {
		cancel()
	}
}

// workerContext returns a context for running actions in a worker of a tab. Canceling the context does not stop
// the worker.
func workerContext(tab context.Context, id target.ID, more ...chromedp.ContextOption) (context.Context, context.CancelFunc) {
	return chromedp.NewContext(tab, append([]chromedp.ContextOption{
		chromedp.WithTargetID(id), chromedp.WithDetachOnCancel(),
	}, more...)...)
}

// recordRequest records a request's URL, and records an error if the request goes to a host other than the server.
func (w *watch) recordRequest(address string) {
	w.all = append(w.all, address)
	at, err := url.Parse(address)
	if err != nil {
		w.complain("asked for an address that is none: %s", address)
		return
	}
	switch at.Scheme {
	case "http", "https", "ws", "wss":
		if at.Host != w.host {
			w.complain("asked another host: %s", address)
		}
	}
}

func (w *watch) complain(format string, args ...any) {
	if !w.left {
		w.wrong = append(w.wrong, fmt.Sprintf(format, args...))
	}
}

func exception(d *runtime.ExceptionDetails) string {
	text := d.Text
	if d.Exception != nil {
		text += " " + d.Exception.Description
	}
	return text + " " + d.URL
}

func arguments(args []*runtime.RemoteObject) string {
	var words []string
	for _, a := range args {
		if a.Description != "" {
			words = append(words, a.Description)
		} else {
			words = append(words, string(a.Value))
		}
	}
	return strings.Join(words, " ")
}
