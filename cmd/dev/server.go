package main

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"time"

	"partita/static"
)

// backend manages the "partita serve" child process.
type backend struct {
	args []string // flags for "partita serve"
	end  func()   // stops the server; nil while no server runs
}

// stopTimeout is how long the server may take to exit before it is killed.
const stopTimeout = 3 * time.Second

var address = regexp.MustCompile(`http://[^/\s]+`)

// restart stops the running server, starts bin/partita and returns the new server's address.
func (b *backend) restart(ctx context.Context) (string, error) {
	b.stop()
	ctx, cancel := context.WithCancel(ctx)
	cmd := exec.CommandContext(ctx, filepath.Join("bin", "partita"), append([]string{"serve", "--addr", "127.0.0.1:0", "--kafka", ""}, b.args...)...)
	cmd.Env = append(os.Environ(), static.Folder+"="+filepath.Join("static", "dist"))
	cmd.Stderr = os.Stderr
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = stopTimeout
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		cancel()
		return "", err
	}
	b.end = func() {
		cancel()
		cmd.Wait() // ignore the exit status: the server was interrupted on purpose
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if at := address.FindString(lines.Text()); at != "" {
			go io.Copy(os.Stdout, out) // forward the rest of the server's output
			return at, nil
		}
	}
	b.stop()
	return "", errors.New("the server ended before it listened")
}

func (b *backend) stop() {
	if b.end != nil {
		b.end()
		b.end = nil
	}
}
