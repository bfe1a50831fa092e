package engine

// Sets of partitions and topics are made anew, never changed in place.
func init() {
	for name, how := range map[string]string{
		"group.groupTarget.subscribed":   shared,
		"group.groupTarget.initialized":  shared,
		"group.groupTarget.owner":        copied,
		"group.groupTarget.shares":       copied,
		"sharePartition.batches":         copied,
		"sharePartition.records":         copied,
		"Engine.groups.settings":         shared, // the list is copied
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
