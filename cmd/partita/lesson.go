package main

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"partita/engine/course/lesson"
)

func (p *program) lesson() *cobra.Command {
	cmd := parentCommand(&cobra.Command{Use: "lesson", Short: "Create and check your own lessons for serve --lessons",
		Example: "  partita lesson new who-decides\n  partita lesson check"})
	cmd.AddCommand(p.lessonNew(), p.lessonCheck())
	return cmd
}

func (p *program) lessonNew() *cobra.Command {
	night := false
	cmd := &cobra.Command{
		Use: "new NAME", Short: "Create an example lesson in this folder, for you to edit", Args: requireName("lesson"),
		Example: "  partita lesson new who-decides\n  partita lesson new late-receipts --night",
		RunE: func(_ *cobra.Command, args []string) error {
			file := strings.TrimSuffix(args[0], ".md") + ".md"
			out, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o666)
			if errors.Is(err, os.ErrExist) {
				return fmt.Errorf("the file %s already exists. Choose another name", file)
			}
			if err != nil {
				return err
			}
			first := lesson.First
			if night {
				first = lesson.FirstNight
			}
			if _, err = out.Write(first); err == nil {
				err = out.Close()
			}
			if err != nil {
				return err
			}
			fmt.Fprintf(p.out, "%s is written. Change it, see it with `partita serve --lessons .`, and prove it with `partita lesson check`.\n", file)
			return nil
		},
	}
	cmd.Flags().BoolVar(&night, "night", false, "create an on-call exercise, in which the learner finds the cause of a complaint")
	return cmd
}

func (p *program) lessonCheck() *cobra.Command {
	var limits fileLimits
	cmd := &cobra.Command{
		Use: "check [FOLDER]", Short: "Check that each lesson of a folder can be solved, is not solved by waiting, and has one right answer", Args: cobra.MaximumNArgs(1),
		Example: "  partita lesson check lessons",
		RunE: func(_ *cobra.Command, args []string) error {
			folder := "."
			if len(args) > 0 {
				folder = args[0]
			}
			if _, err := os.ReadDir(folder); err != nil {
				return err
			}
			if err := limits.check(); err != nil {
				return err
			}
			return p.guard(&limits, folder, func(j *job) error { return j.checkLessons(folder) })
		},
	}
	limits.register(cmd.Flags())
	return cmd
}

// checkLessons prints the problems of each lesson in a folder.
func (j *job) checkLessons(folder string) error {
	wrong, files := 0, 0
	err := lesson.Prove(confinedFolder{folder, j.limits}, j.beginFile, func(file string, problems []lesson.Problem) {
		files++
		if len(problems) == 0 {
			fmt.Fprintf(j.out, "%s: good\n", file)
		}
		for _, problem := range problems {
			fmt.Fprintln(j.out, problem)
		}
		wrong += min(1, len(problems))
	})
	if err == nil && wrong > 0 {
		return fmt.Errorf("%d of %d files have problems", wrong, files)
	}
	return err
}
