package room

import (
	"strings"

	"partita/engine/explain/stage"
)

// askProtocols answers the question in Stage.Work, without its first word. It plays one slice of a comparison of the
// protocols, as "helps more" does for remedies, and the room stays as it is. The answer is "more" while runs are left.
// The results reach all viewers in their frames, so a class costs the server no more than one viewer.
func (r *Room) askProtocols(question string) (answer string, err error) {
	scene, group, _ := strings.Cut(question, " ")
	choice, ok := stage.View{Scene: scene}.CompareChoice()
	if !ok || r.config.Features.NewComparisons == nil {
		return "", errUnknownQuestion
	}
	if r.protocols == nil {
		r.protocols = r.config.Features.NewComparisons()
	}
	if r.changed = true; r.protocols.Step(r.world, group, choice, sliceWork) {
		return "", nil
	}
	return "more", nil
}

// comparedProtocols returns the results of a comparison so far, or nil.
func (r *Room) comparedProtocols(group string, choice stage.CompareChoice) *stage.Comparison {
	if r.protocols == nil {
		return nil
	}
	return r.protocols.Picture(r.world, group, choice)
}
