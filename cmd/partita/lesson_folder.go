package main

import (
	"fmt"
	"io/fs"
	"os"

	"partita/engine/base/texts"
	"partita/engine/course/lesson"
	"partita/engine/script"
	"partita/engine/sim"
)

// confinedFolder is a folder of lessons, given by its path. No name in it reaches a file outside the folder, not even
// through a symbolic link. A server sends the pictures of lessons to every visitor, and os.DirFS would follow a link
// to a secret.
type confinedFolder struct {
	path   string
	limits sim.Limits
}

// Limits implements lesson.Limited.
func (dir confinedFolder) Limits() sim.Limits { return dir.limits }

// Open implements fs.FS. It opens the folder again each time, because an author can replace it while a server runs.
func (dir confinedFolder) Open(name string) (fs.File, error) {
	root, err := os.OpenRoot(dir.path)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	info, err := root.FS().(fs.StatFS).Stat(name)
	switch {
	case err != nil || info.IsDir():
	case !info.Mode().IsRegular(): // A pipe would block, and a device can be endless.
		return nil, lesson.Problems{{File: name, What: "this is not an ordinary file"}}
	case info.Size() > dir.limits.FileBytes():
		return nil, lesson.Problems{{File: name, What: texts.Plain(script.FileTooLarge(dir.limits))}}
	}
	return root.FS().Open(name)
}

// lessonFolder returns the folder that the flag --lessons names, or nil if the flag is empty.
func lessonFolder(name string, limits sim.Limits) (fs.FS, error) {
	if name == "" {
		return nil, nil
	}
	if _, err := os.ReadDir(name); err != nil {
		return nil, fmt.Errorf("--lessons: %w", err)
	}
	return confinedFolder{name, limits}, nil
}
