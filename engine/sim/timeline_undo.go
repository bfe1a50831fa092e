package sim

// Given makes the lines so far part of what one was given: nobody undoes them.
func (t *Timeline) Given() { t.given = t.done }

// Undo goes back to before the last line that somebody has changed the world with, and gives that line. The world
// goes on without it; the way with it is kept as a branch. The way there may take about budget pieces of work.
func (t *Timeline) Undo(budget int) (line string, err error) {
	if err := t.mayGoBack(); err != nil {
		return "", err
	}
	b := &t.branches[t.branch]
	n := t.done - 1
	if n < t.given {
		return "", Refusal(Say("there is nothing left to undo"))
	}
	last := b.entries[n]
	fork := place{last.steps, n, last.at}
	t.reached()
	t.branches = append(t.branches, branch{parent: t.branch, fork: fork, entries: b.entries[:n:n]})
	t.branch = len(t.branches) - 1
	t.rewind(t.best(func(*milestone) bool { return true }))
	t.branches[t.branch].end = fork // and not where the world was before
	return last.line, t.Seek(last.at, budget)
}
