package sim

import "slices"

// UnfiredFault is a network fault that has not affected any request or response. A test with such a fault has not
// tested what its author thinks. The fault stays in the list after its link was healed.
type UnfiredFault struct {
	Client string
	// Chosen is the fault for one type of request. It is zero for a cut, a freeze or a random fault. Those three are
	// tracked only for Kafka clients, whose names a script cannot check.
	Chosen RequestFault
}

// Unfired returns the faults that have not fired, oldest first. The slice is valid until the world changes.
func (w *World) Unfired() []UnfiredFault { return w.unfired }

// armFault adds a fault to Unfired, in place of an earlier fault for the same requests.
func (w *World) armFault(client string, k RequestFault) {
	w.disarmFault(client, k)
	w.unfired = append(w.unfired, UnfiredFault{client, k})
}

// disarmFault removes the fault for the given requests from Unfired.
func (w *World) disarmFault(client string, k RequestFault) {
	w.unfired = slices.DeleteFunc(w.unfired, func(f UnfiredFault) bool {
		return f.Client == client && f.Chosen.Request == k.Request && f.Chosen.Broker == k.Broker && f.Chosen.Answer == k.Answer
	})
}
