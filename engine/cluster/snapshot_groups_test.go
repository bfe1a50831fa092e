package cluster

// This init function adds the fields of the groups that are not classic to snapshotFields. Their sets of
// partitions and topics can be shared, because they are replaced and never modified in place.
func init() {
	for name, how := range map[string]string{
		"group.groupTarget.subscribed":   shared,
		"group.groupTarget.initialized":  shared,
		"group.groupTarget.owner":        copied,
		"group.groupTarget.shares":       copied,
		"sharePartition.batches":         copied,
		"sharePartition.records":         copied,
		"Engine.groups.settings":         shared, // the slice is copied, and its elements are shared
		"Engine.shares.sessions":         copied,
		"Engine.shares.delayed":          copied,
		"Engine.shares.replies":          copied,
		"delayedShareReply.writes":       shared,
		"delayedShareReply.reply.Body":   shared,
		"delayedShareFetch.writes":       shared,
		"shareSession.parts":             shared,
		"delayedShareFetch.parts":        shared,
		"delayedShareFetch.answers":      shared,
		"member.memberTarget.topics":     shared,
		"member.memberTarget.assigned":   shared,
		"member.memberTarget.revoking":   shared,
		"member.memberTarget.assignedIn": shared,
		"group.groupTarget.patterns":     shared,
		"member.memberTarget.target":     shared,
		"group.groupTarget.streams":      copied,
		"streamsGroup.topology":          shared,
		"streamsGroup.plan.layout":       shared,
		"streamsGroup.failures":          shared,
		"member.memberTarget.streams":    copied,
		"Member.Tags":                    shared,
		"Member.Offsets":                 shared,
		"Member.EndOffsets":              shared,
		"Member.Target.Active":           shared,
		"Member.Target.Standby":          shared,
		"Member.Assigned.Active":         shared,
		"Member.Assigned.Standby":        shared,
		"Member.Revoking.Active":         shared,
		"Member.Revoking.Standby":        shared,
		"Member.Grants":                  shared,
	} {
		snapshotFields[name] = how
	}
}
