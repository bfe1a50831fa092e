package room

import "partita/engine/base/texts"

// LinkMemory is the Config.MemoryBudget for a script that comes from a shared link. Such a script is not trusted.
const LinkMemory = 256 << 20

// linesPerMemoryCheck is how many lines of the opening script run between two checks of the memory budget.
const linesPerMemoryCheck = 64

// pauseIfOverBudget pauses the room and its opening script if the simulation uses more than Config.MemoryBudget.
// It reports whether it paused. It then doubles the budget, so that the user can continue until the next pause.
func (r *Room) pauseIfOverBudget() bool {
	budget := r.config.MemoryBudget
	if budget == 0 {
		return false
	}
	held := r.world.MeasureMemory(0)
	if other, _ := r.runner.Other(); other != nil {
		held += other.MeasureMemory(0)
	}
	if held <= budget {
		return false
	}
	clock{r}.Pause()
	r.opening.halted, r.config.MemoryBudget = true, 2*budget
	r.overBudget = texts.Say("This run has filled {0} MB of memory, so time is paused. Press Play to give it {1} MB.", itoa(int32(budget>>20)), itoa(int32(budget>>19)))
	return true
}
