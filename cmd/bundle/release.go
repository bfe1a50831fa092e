package main

import (
	"archive/zip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"partita/static/manifest"
)

// platforms lists the GOOS/GOARCH pairs for which a release has a binary.
var platforms = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64"}

// sumsName is the name of the checksum file, which has the format of sha256sum.
const sumsName = "SHA256SUMS"

// release builds all release files: a binary for each platform, a zip of the static site, the licences and the
// checksums. The same commit and Go version always produce the same bytes, so users can verify a release.
func release(root, dir string) error {
	text, err := exec.Command("git", "-C", root, "describe", "--tags", "--always", "--dirty").Output()
	if err != nil {
		return fmt.Errorf("git describe, for the version: %w", err)
	}
	version := strings.TrimSpace(string(text))
	committed, err := commitTime(root)
	if err != nil {
		return err
	}
	if err := buildSite(root, filepath.Join(root, "static", "dist"), true); err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(dir, 0o755)); err != nil {
		return err
	}
	for _, platform := range platforms {
		name := programName(version, platform)
		if err := step(name, func() error { return buildProgram(root, filepath.Join(dir, name), version, platform) }); err != nil {
			return err
		}
	}
	name := "partita-" + version + "-site.zip"
	if err := step(name, func() error { return exportSite(root, filepath.Join(dir, name), committed) }); err != nil {
		return err
	}
	if err := copyLicences(root, filepath.Join(dir, "partita-"+version+"-"+licencesName)); err != nil {
		return err
	}
	return writeSums(os.Stdout, dir)
}

// programName returns the file name of a platform's binary, such as partita-v1.2.0-macos-arm64.
func programName(version, platform string) string {
	system, processor, _ := strings.Cut(platform, "/")
	ending := ""
	switch system {
	case "darwin":
		system = "macos"
	case "windows":
		ending = ".exe"
	}
	return "partita-" + version + "-" + system + "-" + processor + ending
}

// buildProgram builds the binary for a platform, without cgo, so that it needs no C libraries.
func buildProgram(root, path, version, platform string) error {
	path, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	system, processor, _ := strings.Cut(platform, "/")
	return goCommand(root, []string{"CGO_ENABLED=0", "GOOS=" + system, "GOARCH=" + processor},
		"build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w -X main.released="+version, "-o", path, "./cmd/partita")
}

// commitTime returns the commit time of HEAD.
func commitTime(root string) (time.Time, error) {
	text, err := exec.Command("git", "-C", root, "log", "-1", "--format=%ct").Output()
	if err != nil {
		return time.Time{}, fmt.Errorf("git log, for the time of the files: %w", err)
	}
	seconds, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	return time.Unix(seconds, 0).UTC(), err
}

// exportSite runs "partita export" and writes the exported site to path as a zip archive.
func exportSite(root, path string, at time.Time) error {
	dir, err := os.MkdirTemp("", "partita-site")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := goCommand(root, nil, "run", "./cmd/partita", "export", filepath.Join(dir, "partita")); err != nil {
		return err
	}
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	return errors.Join(packFolder(file, os.DirFS(dir), at), file.Close())
}

// packFolder writes files as a zip archive, sorted by name. The parameter at is the modification time for all
// files. That time must differ between releases, because web servers use it to detect changed files.
func packFolder(w io.Writer, files fs.FS, at time.Time) error {
	archive := zip.NewWriter(w)
	err := fs.WalkDir(files, ".", func(name string, item fs.DirEntry, err error) error {
		if err != nil || item.IsDir() {
			return err
		}
		content, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		header := &zip.FileHeader{Name: name, Method: zip.Deflate, Modified: at}
		header.SetMode(0o644)
		packed, err := archive.CreateHeader(header)
		if err != nil {
			return err
		}
		_, err = packed.Write(content)
		return err
	})
	return errors.Join(err, archive.Close())
}

// copyLicences copies the site's licences file to path.
func copyLicences(root, path string) error {
	site := os.DirFS(filepath.Join(root, "static", "dist"))
	names, err := manifest.Read(site)
	if err != nil {
		return err
	}
	text, err := fs.ReadFile(site, names[licencesName].Name)
	return errors.Join(err, os.WriteFile(path, text, 0o644))
}

func goCommand(root string, env []string, args ...string) error {
	cmd := exec.Command("go", args...)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), env...)
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, text)
	}
	return nil
}

// writeSums writes the checksum file for all files in dir, and prints their sizes to w.
func writeSums(w io.Writer, dir string) error {
	list, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	var sums strings.Builder
	for _, item := range list {
		file, err := os.Open(filepath.Join(dir, item.Name()))
		if err != nil {
			return err
		}
		sum := sha256.New()
		size, err := io.Copy(sum, file)
		if err = errors.Join(err, file.Close()); err != nil {
			return err
		}
		fmt.Fprintf(&sums, "%x  %s\n", sum.Sum(nil), item.Name())
		fmt.Fprintf(w, "  %6.1f MB  %s\n", float64(size)/1e6, filepath.Join(dir, item.Name()))
	}
	return os.WriteFile(filepath.Join(dir, sumsName), []byte(sums.String()), 0o644)
}
