package main

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"time"
)

// progressInterval is the time between two progress lines of a long step.
const progressInterval = 10 * time.Second

// step runs one step of the build and prints its duration. While the step runs, it prints progress lines.
func step(what string, do func() error) error {
	start := time.Now()
	took := func() string { return fmt.Sprintf("%.1f s", time.Since(start).Seconds()) }
	still := time.NewTicker(progressInterval)
	defer still.Stop()
	done := make(chan error, 1)
	go func() { done <- do() }()
	for {
		select {
		case err := <-done:
			if err == nil {
				fmt.Fprintf(os.Stdout, "  %s: %s\n", what, took())
			}
			return err
		case <-still.C:
			fmt.Fprintf(os.Stdout, "  %s … %s\n", what, took())
		}
	}
}

// runConcurrently runs all jobs in parallel and returns their joined errors.
func runConcurrently(jobs ...func() error) error {
	errs := make([]error, len(jobs))
	var wait sync.WaitGroup
	for i, job := range jobs {
		wait.Go(func() { errs[i] = job() })
	}
	wait.Wait()
	return errors.Join(errs...)
}
