//go:build !nofiles

package lesson

import (
	"errors"
	"io/fs"
	"slices"
	"strings"

	"partita/engine/sim"
)

// ownTitle is the title of the part with an author's lessons, if their folder has no ORDER file.
const ownTitle = "# Our own lessons\n# ko: 우리 수업\n"

// WithBuilt returns a folder that has the lessons of own, followed by Partita's built-in lessons. own may be nil.
//
// An own lesson replaces a built-in lesson with the same name, in all languages. The ORDER file of own can also
// name built-in lessons, which then move to that place. The result reads own anew on each call.
func WithBuilt(own fs.FS) fs.FS {
	if own == nil {
		return Built()
	}
	return joinedFolder{own}
}

// IsBuilt reports whether one of Partita's own lessons has a name.
func IsBuilt(name string) bool {
	_, err := fs.Stat(Built(), name+".md")
	return err == nil
}

// Limited is a folder whose lessons have other limits than the usual ones.
type Limited interface{ Limits() sim.Limits }

func limitsOf(dir fs.FS) sim.Limits {
	if limited, ok := dir.(Limited); ok {
		return limited.Limits()
	}
	return sim.Limits{}
}

type joinedFolder struct{ own fs.FS }

// Limits implements Limited.
func (j joinedFolder) Limits() sim.Limits { return limitsOf(j.own) }

// Open opens an own file, or else a built-in file. Read the joined ORDER file with fs.ReadFile.
func (j joinedFolder) Open(name string) (fs.File, error) {
	f, err := j.own.Open(name)
	if !errors.Is(err, fs.ErrNotExist) {
		return f, err
	}
	if _, missing := fs.Stat(j.own, nameOf(name)+".md"); missing == nil {
		return nil, err // a built-in translation does not belong to the own lesson
	}
	return Built().Open(name)
}

// ReadFile implements fs.ReadFileFS.
func (j joinedFolder) ReadFile(name string) ([]byte, error) {
	if name != orderFile {
		return fs.ReadFile(struct{ fs.FS }{j}, name) // the struct hides this method
	}
	order, err := fs.ReadFile(j.own, orderFile)
	if err != nil {
		if order, err = namesIn(j.own); err != nil {
			return nil, err
		}
		if order != nil {
			order = append([]byte(ownTitle), order...)
		}
	}
	listed := strings.Split(string(order), "\n")
	for i := range listed {
		listed[i] = firstWord(listed[i])
	}
	built, err := fs.ReadFile(Built(), orderFile)
	order = append(order, '\n')
	for line := range strings.Lines(string(built)) {
		if line[0] == '#' || !slices.Contains(listed, firstWord(line)) {
			order = append(order, line...)
		}
	}
	return order, err
}

func firstWord(line string) string {
	word, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	return word
}
