package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/spf13/pflag"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web"
	"partita/web/live/host"
)

// testDefaults holds the flags that --test changes, unless the command line sets them.
var testDefaults = map[string]string{
	"addr":  "127.0.0.1:0",
	"kafka": "127.0.0.1:0",
	// A test can poll a condition in a tight loop.
	"max-lines":      "100000",
	"max-room-lines": "100000",
}

// testFlags holds the flags for the automated tests of an application.
type testFlags struct {
	on           bool
	faults, save string
	lines        []host.TimedLine // the contents of the file of faults
}

func (f *testFlags) register(flags *pflag.FlagSet) {
	flags.BoolVar(&f.on, "test", false, "serve an empty cluster with Kafka's defaults on free ports, and print only the line \"ready bootstrap.servers=… url=…\"; see the page /docs/testing")
	flags.StringVar(&f.faults, "faults", "", "script `file` for the main room, in which \"advance 5s\" waits; its clock starts when the first Kafka client connects")
	flags.StringVar(&f.save, "save", "", "save the main room's run when the server stops, to a `file` for the playground or for partita run")
}

// prepare applies the defaults of --test to the other flags, and reads the file of faults.
func (f *testFlags) prepare(flags *pflag.FlagSet, limits sim.Limits) error {
	for name, value := range testDefaults {
		if f.on && !flags.Changed(name) {
			if err := flags.Lookup(name).Value.Set(value); err != nil {
				return err
			}
		}
	}
	if f.save != "" {
		if err := checkOutput("save", f.save, f.faults); err != nil {
			return err
		}
	}
	if f.faults == "" {
		return nil
	}
	text, err := readFile(f.faults, nil, limits)
	if err != nil {
		return fmt.Errorf("--faults: %w", err)
	}
	f.lines, err = host.ParseTimed(text)
	return f.locate(err)
}

// locate adds the name of the file of faults to the error of a line.
func (f *testFlags) locate(err error) error {
	if wrong, ok := errors.AsType[*room.WrongLine](err); ok {
		return fmt.Errorf("%s:%d: %s", f.faults, wrong.Line, wrong.Why)
	}
	return err
}

// serve runs the server until ctx is done or a fault fails. The rooms stay open until the run is saved.
func (f *testFlags) serve(ctx context.Context, server *web.Server, log *slog.Logger) error {
	ctx, cancel := context.WithCancel(ctx)
	serving, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() {
		ended <- server.Serve(serving)
		cancel()
	}()
	err := f.runUntilDone(ctx, server.Rooms(), log)
	stop()
	return errors.Join(err, <-ended)
}

// runUntilDone runs the faults, waits until ctx is done, and saves the run. It returns an error if a fault fails or
// never fires, so that no test passes without its fault.
func (f *testFlags) runUntilDone(ctx context.Context, rooms *host.Rooms, log *slog.Logger) error {
	main, err := rooms.Visit(host.MainCode)
	if err == nil {
		err = f.locate(main.RunTimed(ctx, f.lines))
	}
	if err == nil {
		<-ctx.Done()
	}
	main, open := rooms.Find(host.MainCode) // A presenter may have started the room again.
	if !open {
		return errors.Join(err, host.ErrStopping)
	}
	if err == nil && (f.on || f.faults != "") {
		main.Look(func(w *sim.World) {
			if text := script.Unfired(w); text != "" {
				err = texts.Refusal(text)
			}
		})
	}
	if f.save == "" {
		return err
	}
	return errors.Join(err, f.saveRun(main, log))
}

// saveRun writes the main room's run to the file of --save.
func (f *testFlags) saveRun(main *host.Host, log *slog.Logger) error {
	pieces, from, to, err := main.Run()
	file := bytes.Join(pieces, nil)
	if err == nil {
		err = replaceFile(f.save, file)
	}
	if err != nil {
		return fmt.Errorf("--save: %w", err)
	}
	if !bytes.HasSuffix(file, []byte(" .\n")) { // A whole recording has an entry for the time of its end.
		log.Warn("the recording was full, so the saved run has its end only as text, which partita run prints", "replayed", time.Duration(to-from)*time.Millisecond)
	}
	return nil
}
