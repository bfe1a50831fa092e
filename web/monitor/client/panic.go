package client

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
)

// Panic is a recovered panic. A worker goroutine passes it to the waiting goroutine, and that goroutine panics
// again with the same value. So one call of Try around a task covers all goroutines of that task.
type Panic struct {
	Value any
	Place string // the file and line that panicked
	Stack []byte
}

// Error returns a message for users, without the stack trace.
func (p *Panic) Error() string { return fmt.Sprintf("an internal error at %s: %v", p.Place, p.Value) }

// Try calls the given function and recovers from a panic in it. It returns the panic, or nil.
func Try(do func()) (p *Panic) {
	defer func() {
		value := recover()
		if p, _ = value.(*Panic); p == nil && value != nil {
			p = &Panic{value, panicPlace(), debug.Stack()}
		}
	}()
	do()
	return nil
}

// panicPlace returns the file and line that panicked, skipping frames of the Go runtime. Only Try's deferred
// function may call it.
func panicPlace() string {
	callers := make([]uintptr, 16)
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers)])
	for {
		if f, more := frames.Next(); !more || !strings.HasPrefix(f.Function, "runtime.") {
			return fmt.Sprintf("%s:%d", f.File[strings.LastIndexByte(f.File, '/')+1:], f.Line)
		}
	}
}

// Goroutines is a sync.WaitGroup whose Wait panics if one of the goroutines has panicked.
type Goroutines struct {
	all   sync.WaitGroup
	once  sync.Once
	first *Panic
}

// Go calls do in a new goroutine, and saves the first panic for Wait.
func (g *Goroutines) Go(do func()) {
	g.all.Go(func() {
		if p := Try(do); p != nil {
			g.once.Do(func() { g.first = p })
		}
	})
}

// Wait blocks until all goroutines have ended. If any of them panicked, Wait panics with the first panic.
func (g *Goroutines) Wait() {
	if g.all.Wait(); g.first != nil {
		panic(g.first)
	}
}
