package assignor

import "errors"

// This file has the assignors that the group coordinator runs (KIP-848). The uniform assignor balances across all
// topics and moves as few partitions as possible. The range assignor divides each topic separately, so one member
// gets the same partition numbers of several topics.

// ServerNames are the values of group.consumer.assignors, the default first.
var ServerNames = [...]string{"uniform", "range"}

const (
	serverUniform = iota
	serverRange
)

// uniform is the coordinator's variant of the sticky assignor. It takes each member's current partitions from the
// coordinator's state, and not from the member's own claim.
const uniform = CooperativeSticky + 1

// Errors that OnServer returns.
var (
	ErrAssignor = errors.New("unknown assignor")
	ErrTopic    = errors.New("a member subscribes to a topic that does not exist")
)

// OnServer divides the partitions among the members as the group coordinator does. name is "uniform" or "range",
// and Subscription.Owned holds each member's current partitions. The result has the same form as that of
// Assignor.Assign.
//
// OnServer returns ErrAssignor for any other name. It returns ErrTopic, and no assignment, if a member subscribes
// to a topic that does not exist.
func OnServer(name string, members []Member, topics []Topic) ([]MemberPartitions, error) {
	if name != ServerNames[serverUniform] && name != ServerNames[serverRange] {
		return nil, ErrAssignor
	}
	pl := newPlan(members, topics)
	for i := range pl.members {
		for _, topic := range pl.members[i].Subscription.Topics {
			if _, ok := pl.topicNamed(topic); !ok {
				return nil, ErrTopic
			}
		}
	}
	if name == ServerNames[serverRange] {
		for t := range pl.topics {
			pl.topics[t].Racks = nil // The server-side range assignor ignores racks.
		}
		pl.assignRange()
	} else {
		pl.assignSticky(uniform)
	}
	return pl.result(), nil
}
