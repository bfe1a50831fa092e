//go:build !nofiles

package lesson

import (
	_ "embed"
	"io/fs"
	"strings"
)

// First is a starter lesson for authors to modify. It passes Check and explains its own parts.
//
//go:embed first.md
var First []byte

// FirstNight is a sample on-call exercise for authors to modify.
//
//go:embed course/late-receipts.md
var FirstNight []byte

// Prove checks all lessons and on-call exercises of a folder. It also checks that each translation (NAME.ko.md)
// has the same script lines as its original. It calls the function "each" once per file, with nil problems for a
// valid file. It calls begin before it plays a file. It returns an error only if the folder cannot be read.
func Prove(dir fs.FS, begin func(file string), each func(file string, problems []Problem)) error {
	course, err := Load(dir, "")
	if err != nil {
		return err
	}
	for _, bad := range course.Bad {
		each(bad.Problems[0].File, bad.Problems)
		if err := checkTranslations(dir, bad.Name, nil, each); err != nil {
			return err
		}
	}
	for _, n := range course.Nights() {
		begin(n.Name + ".md")
		each(n.Name+".md", n.Check(n.Name+".md"))
		if err := checkTranslations(dir, n.Name, n, each); err != nil {
			return err
		}
	}
	for _, l := range course.Lessons() {
		begin(l.Name + ".md")
		each(l.Name+".md", l.Check(l.Name+".md"))
		if err := checkTranslations(dir, l.Name, l, each); err != nil {
			return err
		}
	}
	return nil
}

// checkTranslations checks the translations of a lesson or an on-call exercise. The parameter "of" is the
// original, or nil if the original could not be parsed.
func checkTranslations(dir fs.FS, name string, of scripted, each func(file string, problems []Problem)) error {
	files, err := fs.Glob(dir, name+".*.md")
	if err != nil {
		return err
	}
	for _, file := range files {
		var translated Course
		err := translated.add(dir, name, strings.TrimSuffix(strings.TrimPrefix(file, name+"."), ".md"))
		bad, wrong := err.(Problems)
		switch {
		case wrong:
			each(file, bad)
		case err != nil:
			return err
		case of != nil:
			each(file, compareScripts(file, translated.only(), of))
		}
	}
	return nil
}

// only returns the single lesson or on-call exercise of a course. The course must contain exactly one.
func (c *Course) only() scripted {
	if nights := c.Nights(); nights != nil {
		return nights[0]
	}
	return c.Lessons()[0]
}
