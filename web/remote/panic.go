package remote

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
)

// Panic is a panic that was recovered. A goroutine that works for another one hands it over, and the other one
// panics with it. So one Try around a piece of work covers all goroutines of that work.
type Panic struct {
	Value any
	Place string // the file and line that panicked
	Stack []byte
}

// Error is a sentence for users.
func (p *Panic) Error() string { return fmt.Sprintf("an internal error at %s: %v", p.Place, p.Value) }

// Try calls a function, and returns its panic, or nil.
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

// panicPlace returns the first line outside the runtime on the stack of the panic that Try recovers.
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

// Go calls a function in a new goroutine.
func (g *Goroutines) Go(do func()) {
	g.all.Go(func() {
		if p := Try(do); p != nil {
			g.once.Do(func() { g.first = p })
		}
	})
}

// Wait returns when all goroutines have ended.
func (g *Goroutines) Wait() {
	if g.all.Wait(); g.first != nil {
		panic(g.first)
	}
}
