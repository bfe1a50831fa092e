package engine

// This init function adds the fields of consumer groups and share groups to snapshotFields. Their sets of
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
	} {
		snapshotFields[name] = how
	}
}
