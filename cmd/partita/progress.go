package main

import (
	"fmt"
	"io"
	"os"
	"time"
)

// progress is a status line at the bottom of a terminal that shows the progress of a long task.
type progress struct {
	screen     io.Writer // the terminal; nil turns the status line off
	lastUpdate time.Time
	shown      bool
}

// progressEvery is the minimum time between two updates, so that the line stays readable.
const progressEvery = 100 * time.Millisecond

// terminal returns f if it is a terminal, and nil if it is a file or a pipe.
func terminal(f *os.File) io.Writer {
	if info, err := f.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		return f
	}
	return nil
}

// print replaces the status line, unless the last update was less than progressEvery ago.
func (g *progress) print(format string, args ...any) {
	if g.screen == nil || g.shown && time.Since(g.lastUpdate) < progressEvery {
		return
	}
	fmt.Fprintf(g.screen, "\r%s\x1b[K", fmt.Sprintf(format, args...))
	g.lastUpdate, g.shown = time.Now(), true
}

// clear erases the status line, so that other output can follow.
func (g *progress) clear() {
	if g.shown {
		fmt.Fprint(g.screen, "\r\x1b[K")
		g.shown = false
	}
}
