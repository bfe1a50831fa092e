package web

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// Signature stands in a comment at the end of a single file that Partita has written. Partita replaces only such files.
const Signature = "Written by Partita."

// checksumsFile is the file in which WriteFiles lists the files that it has written into a folder. It is a JSON object
// that maps each name to the SHA-256 of the content.
const checksumsFile = ".partita-files.json"

// WriteFiles writes files into dir, and creates the folders in their names. It removes no other file. It replaces a
// file only if an earlier call wrote that file, and nobody has changed it since. Otherwise it writes nothing, and
// returns an error that names the file.
func WriteFiles(dir string, files map[string][]byte) error {
	if dir == "" {
		return errors.New("the folder's name is empty. For the current folder, write a dot")
	}
	written, err := readChecksums(dir)
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		path := filepath.Join(dir, filepath.FromSlash(name))
		old, err := os.ReadFile(path)
		next := checksum(files[name])
		switch {
		case errors.Is(err, fs.ErrNotExist):
		case err != nil:
			return err
		case checksum(old) != written[name] && checksum(old) != next:
			return fmt.Errorf("nothing was written: %s is not from Partita, or was changed. Move that file, or choose another folder", path)
		}
		written[name] = next
	}
	for name, content := range files {
		if err := writeInFolder(dir, name, content); err != nil {
			return err
		}
	}
	list, err := json.MarshalIndent(written, "", "\t")
	if err != nil {
		return err
	}
	return writeInFolder(dir, checksumsFile, list)
}

// readChecksums returns the content of a folder's checksumsFile, or an empty map if the folder has none.
func readChecksums(dir string) (map[string]string, error) {
	path := filepath.Join(dir, checksumsFile)
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return map[string]string{}, nil
	}
	if err != nil {
		return nil, err
	}
	var written map[string]string
	if json.Unmarshal(text, &written) != nil || written == nil {
		return nil, fmt.Errorf("nothing was written: %s is damaged. Remove that file, or choose another folder", path)
	}
	return written, nil
}

func writeInFolder(dir, name string, content []byte) error {
	path := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o666)
}

func checksum(content []byte) string {
	sum := sha256.Sum256(content)
	return hex.EncodeToString(sum[:])
}
