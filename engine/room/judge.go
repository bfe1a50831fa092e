package room

import (
	"strings"
)

// This file lets the page of a lesson or a night ask whether its player has won (see package grader). The page drives
// the work in short slices, and the room sends frames between the slices.
//
//	judge begin TASK   starts to judge the run up to now; TASK is the result of grader.Task.String
//	judge more         plays one slice; returns "" if work is left, and "won" for a win. It fails with the reason if
//	                   the player has not won

// judging is the state of a room's judge.
type judging struct {
	task   string // the text from which grader was made; a grader is reused for the same task
	grader Grader
}

// askJudge answers a question about a win. The question has no leading "judge".
func (r *Room) askJudge(question string) (answer string, err error) {
	verb, text, _ := strings.Cut(question, " ")
	switch j := &r.judging; {
	case verb == "begin" && r.config.Features.NewGrader != nil:
		if text != j.task {
			j.task, j.grader = text, r.config.Features.NewGrader(text)
		}
		if j.grader != nil {
			j.grader.Begin(r.RunSoFar())
			return "", nil
		}
	case verb == "more" && j.grader != nil:
		if done, err := j.grader.Step(sliceWork); !done || err != nil {
			return "", err
		}
		return "won", nil
	}
	return "", errUnknownQuestion
}

// RunSoFar returns the output of "show script": a script that reproduces the room's run up to now. It returns "" for
// a room that keeps no timeline.
func (r *Room) RunSoFar() string {
	script, _ := r.runner.Run("show script")
	return script
}
