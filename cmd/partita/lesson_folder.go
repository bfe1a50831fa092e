package main

import (
	"fmt"
	"io/fs"
	"os"
)

// confinedFolder is a folder of lessons, given by its path. No name in it reaches a file outside the folder, not even
// through a symbolic link. A server sends the pictures of lessons to every visitor, and os.DirFS would follow a link
// to a secret.
type confinedFolder string

// Open implements fs.FS. It opens the folder again each time, because an author can replace it while a server runs.
func (dir confinedFolder) Open(name string) (fs.File, error) {
	root, err := os.OpenRoot(string(dir))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return root.FS().Open(name)
}

// lessonFolder returns the folder that the flag --lessons names, or nil if the flag is empty.
func lessonFolder(name string) (fs.FS, error) {
	if name == "" {
		return nil, nil
	}
	if _, err := os.ReadDir(name); err != nil {
		return nil, fmt.Errorf("--lessons: %w", err)
	}
	return confinedFolder(name), nil
}
