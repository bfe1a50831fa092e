package main

import (
	"context"
	"errors"
	"io"
	"testing"
)

// silentInput is a terminal at which nobody types. Its first read cancels a context, as Ctrl-C does.
type silentInput struct {
	t      *testing.T
	cancel func()
}

func (in silentInput) Read([]byte) (int, error) {
	in.cancel()
	<-in.t.Context().Done()
	return 0, io.EOF
}

// TestInterruptEndsReading checks that a signal ends each command that waits for its input.
func TestInterruptEndsReading(t *testing.T) {
	for _, args := range [][]string{
		{"run", "-"},
		{"export", "--single", t.TempDir() + "/figure.html", "-"},
	} {
		ctx, cancel := context.WithCancel(t.Context())
		p := program{in: silentInput{t, cancel}, out: io.Discard, errors: io.Discard}
		if err := p.run(ctx, args...); !errors.Is(err, errInterrupted) {
			t.Errorf("%v ended with %v, want %v", args, err, errInterrupted)
		}
	}
}
