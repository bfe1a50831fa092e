package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"partita/engine/room"
	"partita/web"
)

// The last line of a file that Partita writes, in the syntax of a script and of SVG or HTML.
const (
	scriptSignature = "# " + web.Signature + "\n"
	markupSignature = "\n<!-- " + web.Signature + " -->\n"
)

// checkOutput returns an error if a flag could not write its file, or would replace the input or another file of the
// user. Call it before the work whose result is written.
func checkOutput(flag, file, input string) error {
	info, err := os.Stat(file)
	if read, _ := os.Stat(input); err == nil && os.SameFile(info, read) {
		return fmt.Errorf("--%s would replace the script %s. Choose another file", flag, input)
	} else if err == nil && info.IsDir() {
		return fmt.Errorf("--%s needs a file, and %s is a folder", flag, file)
	} else if err == nil && !info.Mode().IsRegular() {
		return nil
	}
	if err := checkReplaceable(file); err != nil {
		return fmt.Errorf("--%s: %w", flag, err)
	}
	temp, _, err := createBeside(file)
	if err != nil {
		return fmt.Errorf("--%s: %w", flag, err)
	}
	return errors.Join(temp.Close(), os.Remove(temp.Name()))
}

// checkReplaceable returns an error unless a file is missing, is empty, is a saved run, or ends with the signature.
func checkReplaceable(file string) error {
	content, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	text := string(content)
	if text == "" || room.IsRecording(text) {
		return nil
	}
	for _, end := range []string{scriptSignature, markupSignature, web.Signature} { // The last ends a zip file.
		if strings.HasSuffix(text, end) {
			return nil
		}
	}
	return fmt.Errorf("%s is not from Partita, so it is not replaced. Move that file, or choose another name", file)
}

// replaceFile writes a file whole or not at all, so that a failed write keeps the previous content. It replaces
// only a file that Partita wrote.
func replaceFile(file string, content []byte) error {
	info, err := os.Stat(file)
	if err == nil && !info.Mode().IsRegular() { // such as /dev/stdout
		return os.WriteFile(file, content, 0o666)
	}
	if err := checkReplaceable(file); err != nil {
		return err
	}
	temp, target, err := createBeside(file)
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	if info != nil {
		temp.Chmod(info.Mode()) // Some file systems have no modes.
	}
	_, err = temp.Write(content)
	if err = errors.Join(err, temp.Sync(), temp.Close()); err == nil {
		err = os.Rename(temp.Name(), target)
	}
	if err != nil {
		return fmt.Errorf("%s is unchanged, because it could not be written: %w", file, err)
	}
	return nil
}

// createBeside creates a temporary file that can be renamed to target. target is file, after symbolic links.
func createBeside(file string) (temp *os.File, target string, err error) {
	if target, err = filepath.EvalSymlinks(file); err != nil {
		target = file
	}
	folder := filepath.Dir(target)
	temp, err = os.OpenFile(filepath.Join(folder, ".partita-"+rand.Text()), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = fmt.Errorf("cannot write into the folder %s: %w", folder, cause.Err)
	}
	return temp, target, err
}

// fileExists reports whether an argument names a file. Such an argument is no link and no setting, even with # or =.
func fileExists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}
