package main

import (
	"context"
	"errors"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// gracePeriod is how long a command can take to end after a signal, for example to save a run.
// It is longer than the server's shutdown, and shorter than the 10 s after which Docker kills a container.
const gracePeriod = 8 * time.Second

var errInterrupted = errors.New("interrupted")

// signalContext returns a context that Ctrl-C, SIGTERM and SIGHUP cancel. The program also ends if its command does
// not look at the context: at a second signal, or after gracePeriod.
func signalContext() context.Context {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores this signal
		signals = append(signals, syscall.SIGHUP)
	}
	received := make(chan os.Signal, 2)
	signal.Notify(received, signals...)
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		<-received
		cancel()
		for limit := time.After(gracePeriod); ; {
			select {
			case s := <-received:
				if s == syscall.SIGHUP { // A closed terminal can send this signal twice.
					continue
				}
			case <-limit:
			}
			os.Exit(exitCode(errInterrupted))
		}
	}()
	return ctx
}

// interruptible is a reader whose Read returns errInterrupted when a context is done. A read from a terminal or a
// pipe cannot be cancelled, so it runs in a goroutine.
type interruptible struct {
	ctx context.Context
	in  io.Reader
}

func (r interruptible) Read(p []byte) (int, error) {
	if r.ctx.Err() != nil {
		return 0, errInterrupted
	}
	var n int
	buffer, done := make([]byte, len(p)), make(chan error, 1) // An abandoned read must not write to p.
	go func() {
		var err error
		n, err = r.in.Read(buffer)
		done <- err
	}()
	select {
	case err := <-done:
		return copy(p, buffer[:n]), err
	case <-r.ctx.Done():
		return 0, errInterrupted
	}
}
