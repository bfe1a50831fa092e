package main

import (
	"context"
	"errors"
	"fmt"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"time"
)

// proxyPatience bounds the question which versions of Go there are.
const proxyPatience = time.Minute

// newestGo builds the engines with the newest released Go, which may be newer than the one here: then it
// shows today what would break when that one is installed. What runs natively is built by the one here.
func newestGo() tally {
	newest, err := newestReleased()
	if err != nil {
		return result(err)
	}
	fmt.Println("  ", newest)
	dir, err := os.MkdirTemp("", "partita-newest")
	if err != nil {
		return result(err)
	}
	defer os.RemoveAll(dir)
	bundle, built := filepath.Join(dir, "bundle"), filepath.Join(dir, "dist")
	t := result(command(nil, "go", "build", "-o", bundle, "./cmd/bundle"))
	t.add(result(command([]string{"GOTOOLCHAIN=" + newest}, bundle, "-to", built)))
	if t.failed > 0 {
		return t
	}
	t.add(goTest(os.Environ(), []string{"-exec=env GOTOOLCHAIN=" + newest, "-run=TestPackedProgram"}, []string{"./cmd/bundle"}))
	return t
}

// newestReleased asks the Go proxy.
func newestReleased() (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), proxyPatience)
	defer cancel()
	cmd := exec.CommandContext(ctx, "go", "list", "-m", "-versions", "golang.org/toolchain")
	var complaints strings.Builder
	cmd.Stderr = &complaints
	text, err := cmd.Output()
	if err == nil {
		if newest := newestOf(string(text), runtime.GOOS+"-"+runtime.GOARCH); newest != "" {
			return newest, nil
		}
		err = errors.New("it lists none for this machine")
	}
	return "", fmt.Errorf("the Go proxy does not say which Go is the newest (go env GOPROXY): %w\n%s", err, complaints.String())
}

// newestOf picks the newest release for a platform out of versions of Go's toolchain, which
// look like v0.0.1-go1.27.5.linux-amd64. Betas and candidates are no releases.
func newestOf(versions, platform string) (newest string) {
	for _, v := range strings.Fields(versions) {
		name, ok := strings.CutPrefix(strings.TrimSuffix(v, "."+platform), "v0.0.1-")
		if !ok || !strings.HasSuffix(v, "."+platform) || !version.IsValid(name) || strings.ContainsAny(strings.TrimPrefix(name, "go"), "abcdefghijklmnopqrstuvwxyz") {
			continue
		}
		if newest == "" || version.Compare(name, newest) > 0 {
			newest = name
		}
	}
	return newest
}
