package sim

import "partita/engine/base/texts"

// SetUndoLimit makes the script lines that have run so far permanent: Undo cannot remove them.
func (t *Timeline) SetUndoLimit() { t.given = t.done }

// Undo goes back to before the last script line that changed the world, and returns that line. The world continues
// without the line, and the old history is kept as a branch. budget limits the work, as in World.Advance.
func (t *Timeline) Undo(budget int) (line string, err error) {
	if err := t.mayGoBack(); err != nil {
		return "", err
	}
	b := &t.branches[t.branch]
	n := t.done - 1
	if n < t.given {
		return "", texts.Refusal(texts.Say("Nothing is left to undo."))
	}
	last := b.entries[n]
	fork := place{last.steps, n, last.at}
	t.updateBranchEnd()
	t.branches = append(t.branches, branch{parent: t.branch, fork: fork, entries: b.entries[:n:n]})
	t.branch = len(t.branches) - 1
	t.rewind(t.latestCheckpoint(func(*checkpoint) bool { return true }))
	// The call to rewind has moved the branch's end to the old position, so set the end again.
	t.branches[t.branch].end = fork
	return last.line, t.Seek(last.at, budget)
}
