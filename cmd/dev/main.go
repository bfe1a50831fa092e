// Command dev is the development server. It serves the site from static/dist. When a source file changes, it
// rebuilds the affected parts and reloads all open pages.
//
// It accepts the flags of partita serve: go run ./cmd/dev --addr 127.0.0.1:9000 --brokers 3
package main

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"time"
)

// pollInterval is the time between two scans for changed files.
const pollInterval = 250 * time.Millisecond

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "dev:", err)
		os.Exit(1)
	}
}

// withoutAddr separates --addr from the other flags. The proxy listens on that address, and the server on a random
// port.
func withoutAddr(args []string) (addr string, rest []string) {
	addr = "127.0.0.1:8080"
	for i := 0; i < len(args); i++ {
		switch name, value, given := strings.Cut(args[i], "="); {
		case name != "--addr":
			rest = append(rest, args[i])
		case given:
			addr = value
		case i+1 < len(args):
			i++
			addr = args[i]
		}
	}
	return addr, rest
}

func run(ctx context.Context, args []string) error {
	addr, args := withoutAddr(args)
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	front := newFront()
	pages := &http.Server{Handler: front, ReadHeaderTimeout: 10 * time.Second}
	go pages.Serve(listener)
	defer pages.Close()

	server := &backend{args: args}
	defer server.stop()
	seen, err := scanFiles(".")
	if err != nil {
		return err
	}
	for changed := (change{engine: true, server: true}); ; {
		if err := rebuild(ctx, changed, front, server); err != nil {
			fmt.Printf("dev: %v\ndev: mend it, and it is built again\n", err)
		} else {
			fmt.Printf("dev: http://%s shows what is in the files (stop it with Ctrl-C)\n", listener.Addr())
		}
		if seen, changed, err = waitForChange(ctx, seen); err != nil || ctx.Err() != nil {
			return err
		}
	}
}

// rebuild rebuilds the parts that a change affects and notifies the pages. The server keeps running, with its
// rooms, unless its binary must be rebuilt. Pages that run the engine are notified before that rebuild.
func rebuild(ctx context.Context, c change, front *front, server *backend) error {
	if c.engine { // some code is generated from the engine's types
		if err := build(ctx, "go run ./cmd/generate"); err != nil {
			return err
		}
	}
	if c.affectsSite() {
		if err := build(ctx, "go run ./cmd/bundle"); err != nil {
			return err
		}
		front.notify(c.afterSite())
	}
	if c.templates {
		if err := build(ctx, "go tool templ generate"); err != nil {
			return err
		}
	}
	if !c.affectsProgram() {
		return nil
	}
	if err := build(ctx, "go build -o bin/partita ./cmd/partita"); err != nil {
		return err
	}
	if err := front.replace(func() (string, error) { return server.restart(ctx) }); err != nil {
		return err
	}
	front.notify(c.afterProgram())
	return nil
}

// waitForChange blocks until ctx ends or the files differ from the earlier scan, the parameter seen. It returns
// the new scan and the kind of change.
func waitForChange(ctx context.Context, seen files) (files, change, error) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return seen, change{}, nil
		case <-ticker.C:
		}
		now, err := scanFiles(".")
		if err != nil {
			return seen, change{}, err
		}
		if changed := seen.changed(now); changed != (change{}) {
			return now, changed, nil
		}
	}
}

// build runs a command and prints how long it took.
func build(ctx context.Context, command string) error {
	words := strings.Fields(command)
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	start := time.Now()
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	fmt.Printf("dev: %s (%.1f s)\n", command, time.Since(start).Seconds())
	return nil
}
