package topology

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Member is the state that only members of streams groups have.
type Member struct {
	Process             string // the id of the application's instance in which the member is a thread
	TopologyEpoch       int32
	Endpoint            protocol.Endpoint
	Tags                []protocol.KeyValue   // sorted by key
	Offsets, EndOffsets []protocol.TaskOffset // the member's last report; a new coordinator does not have it

	Target   Assignment
	Assigned Assignment
	Revoking Assignment // tasks removed from Assigned whose revocation is not confirmed yet
	Grants   []Grant    // one entry for each active task in Assigned or Revoking, sorted by task
}

// Grant is the member epoch in which a member got an active task.
type Grant struct {
	Task  Task
	Epoch int32
}

// GrantEpoch returns the epoch in which the member got an active task, or false if the member does not hold it.
func (m *Member) GrantEpoch(t Task) (int32, bool) {
	i, found := lists.Search(len(m.Grants), func(i int) int { return cmp.Compare(m.Grants[i].Task, t) })
	if !found {
		return 0, false
	}
	return m.Grants[i].Epoch, true
}

// SetTasks replaces the member's assigned and revoking tasks. New active tasks are granted in the given epoch.
func (m *Member) SetTasks(assigned, revoking Assignment, epoch int32) {
	var grants []Grant
	for _, t := range Union(assigned.Active, revoking.Active) {
		since, held := m.GrantEpoch(t)
		if !held {
			since = epoch
		}
		grants = append(grants, Grant{t, since})
	}
	m.Assigned, m.Revoking, m.Grants = assigned, revoking, grants
}

// Step is the next state of a member on its way to its target assignment.
type Step struct {
	Assigned Assignment
	Revoking Assignment // if not empty, the member must confirm this revocation before it gets new tasks
	Waits    bool       // some task of the target is still held by another member
}

// NextStep returns the member's next state (CurrentAssignmentBuilder). The list group has all members, including
// m. The parameter owned has the tasks that the member reports, or is nil if the member has reported none.
//
// An active task has one owner. A process has a task at most once, in either role, because its threads share one
// state directory. A member that changes the role of a task keeps the task meanwhile, so its state stays open.
func (m *Member) NextStep(group []*Member, owned *Assignment) Step {
	var keep, revoke, gain Assignment
	keep.Active, revoke.Active = m.Assigned.Active.split(m.Target.Active.Has)
	keep.Standby, revoke.Standby = m.Assigned.Standby.split(m.Target.Standby.Has)
	_, gain.Active = m.Target.Active.split(keep.Active.Has)
	_, gain.Standby = m.Target.Standby.split(keep.Standby.Has)

	held := m.heldTasks(group, gain)
	_, gain.Active = gain.Active.split(held.Active.Has)
	_, gain.Standby = gain.Standby.split(held.Standby.Has)

	demoted, _ := gain.Standby.split(m.Assigned.Active.Has)
	promoted, revoked := revoke.Standby.split(m.Target.Active.Has)
	revoke.Standby = revoked
	if revoke.Len() > 0 && (owned == nil || owned.Overlaps(revoke)) {
		return Step{Assigned: Assignment{keep.Active, Union(keep.Standby, demoted, promoted)}, Revoking: revoke}
	}
	_, stillStandby := promoted.split(gain.Active.Has)
	return Step{Assigned: Assignment{Union(keep.Active, gain.Active), Union(keep.Standby, gain.Standby, stillStandby)}, Waits: held.Len() > 0}
}

// heldTasks returns the wanted tasks that m cannot get yet, because a member of the group holds them. A task that
// m itself is revoking counts as held.
func (m *Member) heldTasks(group []*Member, wanted Assignment) Assignment {
	if wanted.Len() == 0 {
		return Assignment{}
	}
	var active, standby Tasks
	for _, other := range group {
		holdings := []Assignment{other.Revoking, other.Assigned}
		if other == m {
			holdings = holdings[:1]
		}
		for _, has := range holdings {
			active = appendCommon(active, has.Active, wanted.Active)
			if other.Process == m.Process {
				active = appendCommon(active, has.Standby, wanted.Active)
				standby = appendCommon(appendCommon(standby, has.Active, wanted.Standby), has.Standby, wanted.Standby)
			}
		}
	}
	return Assignment{Union(active), Union(standby)}
}

func appendCommon(dst, a, b Tasks) Tasks {
	for _, t := range a {
		if b.Has(t) {
			dst = append(dst, t)
		}
	}
	return dst
}
