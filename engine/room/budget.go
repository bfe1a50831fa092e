package room

import (
	"cmp"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/sim"
)

// LinkMemory is the Config.MemoryBudget for a script that comes from a shared link. Such a script is not trusted.
const LinkMemory = 256 << 20

// unlimitedWork is the work of a page after its opening script. The user then decides how long the run goes on.
const unlimitedWork = 1 << 60

// limitWorld gives the world the budget of a file.
func (r *Room) limitWorld() {
	b := sim.NewBudget(r.config.Limits)
	if r.config.MemoryBudget > 0 {
		b.Memory, b.Pause = r.config.MemoryBudget, r.pauseOverBudget
	}
	r.world.Budget = b
}

// pauseOverBudget pauses the room and its opening script until the user presses Play.
func (r *Room) pauseOverBudget(why string) {
	clock{r}.Pause()
	r.opening.halted, r.overBudget = true, why
	if len(r.opening.lines) > 0 {
		r.overBudget = texts.ErrorPhrase(lineError(r.line, texts.Refusal(why)))
	}
}

// beginLine notes which line of the file runs now.
func (r *Room) beginLine(number int) {
	r.line = number
	r.config.Limits.BeginLine(number)
}

// beginScriptLine is beginLine for a line of Config.Script. In a replay those lines are not the file's.
func (r *Room) beginScriptLine(number int) {
	if r.config.run == nil {
		r.beginLine(number)
	}
}

// overspent returns an error with the current line if the file has exceeded its limits.
func (r *Room) overspent() error {
	if why := r.world.Budget.Overspent(); why != "" {
		return lineError(r.line, texts.Refusal(why))
	}
	return nil
}

// limitHeader refuses the header of a saved run that asks for more than config.Limits. A page has no flags, so it
// lowers such values instead. Most runs never reach the limits of their server.
func (run *replay) limitHeader(config *Config) error {
	limits, flags := config.Limits.OrUsual(), ""
	if config.Buffer > limits.Buffer() {
		const buffersPerRoom = 2 * sim.MaxProducers // the inverse of Limits.Buffer
		flags += " --max-room-memory " + strconv.FormatInt((min(config.Buffer, 1<<50)*buffersPerRoom-1)>>20+1, 10)
	}
	if config.Topics > limits.Topics {
		flags += " --max-topics " + strconv.Itoa(config.Topics)
	}
	if config.Partitions > limits.Partitions {
		flags += " --max-partitions " + strconv.Itoa(config.Partitions)
	}
	if flags != "" && config.MemoryBudget == 0 {
		return texts.Refusal(texts.Say("This run was saved with higher limits, and a file cannot raise them. If you trust the file, add: {0}", flags[1:]))
	}
	run.lowered = flags != ""
	config.Buffer = min(cmp.Or(config.Buffer, limits.Buffer()), limits.Buffer()) // 0 would mean no limit
	config.Topics, config.Partitions = min(config.Topics, limits.Topics), min(config.Partitions, limits.Partitions)
	return nil
}
