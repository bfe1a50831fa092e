// Package grader decides whether a player has won a lesson or a night (an on-call exercise). Pages, classes, SCORM
// packages and "partita lesson check" all use this one rule:
//
// A player wins if the task's own goals are reached, and the service goes on about as well as after one of the
// author's ways.
//
// The judge does not trust the player's world. It builds the task's world again, replays the player's lines in that
// world, and plays ahead. It does the same with the author's ways, and compares the results:
//
//	a := grader.New(task).Try(lines, grader.Limits{})
//	for !a.Step(4000) {
//		drawFrame()
//	}
//	verdict := a.Verdict()
//
// The rule names kinds of harm, not commands, so a Kafka tool and a script line get the same verdict. A harm counts
// only if neither the start of the task nor the author's way has it. The kinds are:
//
//   - Settings (harmful_setting.go, weakened_guarantees.go, permissions.go): a topic is gone, producers send less or are fake, records are
//     less durable or expire sooner, a guarantee is weaker, a user has more rights, a group is padded, or something
//     has changed that no engineer controls.
//   - Results (harmful_result.go, rewind.go): records are lost, deleted, refused, not written, not processed or processed
//     again, a broker or a group has stopped, or a goal does not last.
//   - Shortcuts (shortcut.go): the player waited while the settings did harm, forged records, or added consumers
//     that lack the task's fault. A shortcut can be an innocent detour. So the judge replays the lines without the
//     shortcuts, and the player wins if that replay wins too.
//
// All work is counted in simulation steps, so a verdict is the same on every machine and for every size of step.
package grader
