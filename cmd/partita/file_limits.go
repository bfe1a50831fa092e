package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"github.com/spf13/pflag"

	"partita/engine/base/texts"
	"partita/engine/script"
	"partita/engine/sim"
)

// A file has two layers of limits, as a live room has. The inner layer is sim.Limits, which the engine counts. The
// outer layer is the method guard, which needs no help from the engine.

// fileLimits holds the flags that raise the limits of a file. The limits of a server's rooms have the same names.
type fileLimits struct {
	memoryMiB, workMillions int64
	topics, partitions      int
	time                    time.Duration
}

// usualTime is the default of --max-time.
const usualTime = 30 * time.Second

func (f *fileLimits) register(flags *pflag.FlagSet) {
	flags.Int64Var(&f.memoryMiB, "max-room-memory", sim.UsualMemory>>20, "`MiB` of memory for the file's cluster")
	flags.IntVar(&f.topics, "max-topics", 0, "topics in the file's cluster (default 64, or 1000 in a saved run)")
	flags.IntVar(&f.partitions, "max-partitions", 0, "partitions in the file's cluster (default 10000)")
	f.registerWork(flags)
}

// registerWork adds the flags that a server's rooms do not have.
func (f *fileLimits) registerWork(flags *pflag.FlagSet) {
	flags.Int64Var(&f.workMillions, "max-work", sim.UsualWork/1_000_000, "`millions` of simulation steps for one file")
	flags.DurationVar(&f.time, "max-time", usualTime, "real time for one file")
}

func (f *fileLimits) check() error {
	const most = 1 << 30 // keeps the products within 64 bits
	if min(f.memoryMiB, f.workMillions, int64(f.time)) < 1 || max(f.memoryMiB, f.workMillions) > most || min(f.topics, f.partitions) < 0 {
		return errors.New("--max-room-memory, --max-work, --max-time, --max-topics and --max-partitions must be above 0, and at most a billion")
	}
	return nil
}

func (f *fileLimits) limits() sim.Limits {
	return sim.Limits{Memory: f.memoryMiB << 20, Work: f.workMillions * 1_000_000, Topics: f.topics, Partitions: f.partitions}
}

// readFile returns the text of a script or a saved run, or of the standard input for "-". It stops reading at the
// limit, because a device or a pipe can be endless.
func readFile(name string, in io.Reader, limits sim.Limits) (string, error) {
	if name != "-" || in == nil {
		file, err := os.Open(name)
		if err != nil {
			return "", err
		}
		defer file.Close()
		in = file
	}
	content, err := io.ReadAll(io.LimitReader(in, limits.FileBytes()+1))
	if err != nil {
		return "", err
	}
	text := string(content)
	if line, why := script.CheckFile(text, limits); why != "" {
		return "", fmt.Errorf("%s:%d: %s", name, line, texts.Plain(why))
	}
	return text, nil
}

// guardTick is the time between two checks of guard.
const guardTick = 20 * time.Millisecond

// job is work on files that guard watches.
type job struct {
	*program            // the program, with output that stops the job's clock
	limits   sim.Limits // the inner limits, which report each line to the job

	file   atomic.Pointer[string]
	line   atomic.Int64
	ticks  atomic.Int64 // the file's time so far; ticks leave out the time for which the machine sleeps
	writes atomic.Int64 // the writes that have not returned yet
}

// beginFile gives the next file of a job its own time.
func (j *job) beginFile(name string) {
	j.file.Store(&name)
	j.line.Store(0)
	j.ticks.Store(0)
}

// fail returns an error with the job's file and line.
func (j *job) fail(format string, args ...any) error {
	at := *j.file.Load()
	if line := j.line.Load(); line > 0 {
		at += fmt.Sprint(":", line)
	}
	return fmt.Errorf("%s: %s", at, fmt.Sprintf(format, args...))
}

// jobOutput is output that does not count as the job's time, because a reader such as less can block it for long.
type jobOutput struct {
	io.Writer
	job *job
}

func (o jobOutput) Write(text []byte) (int, error) {
	o.job.writes.Add(1)
	defer o.job.writes.Add(-1)
	return o.Writer.Write(text)
}

// guard calls work, and returns its error. It returns an error of its own if work panics, takes too long, or fills the
// heap. The work can then go on in the background, so the program must end.
func (p program) guard(f *fileLimits, file string, work func(j *job) error) error {
	j := &job{program: &p, limits: f.limits()}
	j.limits.OnLine = func(number int) { j.line.Store(int64(number)) }
	p.out = jobOutput{p.out, j}
	j.beginFile(file)
	// The heap also holds the timeline, the parsed file and garbage.
	memory := max(j.limits.Memory, sim.UsualMemory)
	if os.Getenv("GOMEMLIMIT") == "" {
		defer debug.SetMemoryLimit(debug.SetMemoryLimit(memory / 2 * 3))
	}
	done, ticker := make(chan error, 1), time.NewTicker(guardTick)
	defer ticker.Stop()
	go func() {
		defer func() {
			if fault := recover(); fault != nil {
				done <- j.fail("Partita has a bug here. Please report it with this file: %v", fault)
			}
		}()
		done <- work(j)
	}()
	for heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}; ; {
		select {
		case err := <-done:
			return err
		case <-ticker.C:
		}
		if metrics.Read(heap); int64(heap[0].Value.Uint64()) > 2*memory {
			return j.fail("This run needs more than %d MiB of memory. To raise the limit, use --max-room-memory.", f.memoryMiB)
		}
		if j.writes.Load() == 0 && time.Duration(j.ticks.Add(1))*guardTick > f.time {
			return j.fail("This file takes more than %s. To raise the limit, use --max-time.", f.time)
		}
	}
}
