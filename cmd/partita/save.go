package main

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// checkSave returns an error if --save could not write a file, or would replace the given input file. Call it before
// the work whose result is saved.
func checkSave(file, input string) error {
	info, err := os.Stat(file)
	if read, _ := os.Stat(input); err == nil && os.SameFile(info, read) {
		return fmt.Errorf("--save would replace the script %s. Choose another file", input)
	} else if err == nil && info.IsDir() {
		return fmt.Errorf("--save needs a file, and %s is a folder", file)
	} else if err == nil && !info.Mode().IsRegular() {
		return nil
	}
	temp, _, err := createBeside(file)
	if err != nil {
		return fmt.Errorf("--save: %w", err)
	}
	return errors.Join(temp.Close(), os.Remove(temp.Name()))
}

// replaceFile writes a file whole or not at all, so that a failed write keeps the previous content.
func replaceFile(file string, content []byte) error {
	info, err := os.Stat(file)
	if err == nil && !info.Mode().IsRegular() { // such as /dev/stdout
		return os.WriteFile(file, content, 0o666)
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
