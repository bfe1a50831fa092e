package script

import (
	"errors"

	"partita/engine/sim"
)

// refusal is why a line did not work, as a phrase.
type refusal = sim.Refusal

// Told is an error of Run as a phrase, for those who show it in another language.
func Told(err error) string {
	if e, ok := errors.AsType[refusal](err); ok {
		return string(e)
	}
	return err.Error()
}

// notNow is what to say where the broker that would answer is not up.
var notNow = sim.Say("the broker in charge cannot answer now. Kafka's own tool would keep asking for a minute: let some time pass, then try again")

// refuses is what to say where a cluster gives no reason.
var refuses = sim.Say("the cluster refuses this")
