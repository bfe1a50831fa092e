package cluster

// This init function adds the fields of the group coordinator to snapshotFields. Its sets of
// partitions and topics can be shared, because they are replaced and never modified in place.
func init() {
	for name, how := range map[string]string{
		"Engine.groups":                  copied,
		"Engine.Store":                   buffer, // this field and the next three point to parts of the copy
		"Coordinator.k":                  buffer,
		"Coordinator.Store.cluster":      buffer,
		"Coordinator.Store.settings":     buffer,
		"Coordinator.config":             buffer, // callbacks, not state
		"Coordinator.writer":             buffer,
		"Coordinator.sizeCache":          buffer, // a cache that is rebuilt
		"Coordinator.Store.byID":         copied,
		"Coordinator.Store.byName":       copied,
		"Coordinator.Store.names.list":   shared,
		"Coordinator.shards":             copied,
		"shard.unseen":                   copied,
		"Coordinator.shares.dlqWrites":   copied,
		"group.pending":                  copied,
		"topicOffsets.seen":              copied,
		"member.given":                   shared,
		"group.leader":                   copied,
		"group.members":                  copied,
		"group.byName":                   copied,
		"group.byInstance":               copied,
		"group.votes":                    copied,
		"group.offsets":                  copied,
		"topicOffsets.partitions":        copied,
		"member.protocols":               copied,
		"member.assignment":              shared,
		"JoinProtocol.Metadata":          shared,
		"group.groupTarget.subscribed":   shared,
		"group.groupTarget.initialized":  shared,
		"group.groupTarget.owner":        copied,
		"group.groupTarget.shares":       copied,
		"sharePartition.batches":         copied,
		"sharePartition.records":         copied,
		"Coordinator.Store.overrides":    shared, // the slice is copied, and its elements are shared
		"Coordinator.shares.sessions":    copied,
		"Coordinator.shares.delayed":     copied,
		"Coordinator.shares.replies":     copied,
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
