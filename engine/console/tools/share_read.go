package tools

import "partita/engine/kafka/protocol"

// readShared joins a share group, prints and acknowledges the available records, and leaves the group.
func (p *printer) readShared(parts []protocol.TopicPartition) {
	group := p.Group
	p.r.did.Sent = true
	reply := p.askGroup(group, &protocol.ShareGroupHeartbeat{Group: group, Member: shareConsole, Topics: p.Topics, ClientID: shareConsole})
	if p.failOnReply(sharesFailed, &reply) {
		return
	}
	for _, at := range parts {
		p.deferFailure(at, p.readSharedPartition(group, at))
	}
	p.askGroup(group, &protocol.ShareGroupHeartbeat{Group: group, Member: shareConsole, Epoch: -1})
}

// readSharedPartition fetches, prints and acknowledges the records of one partition. It releases the records that
// were not written.
func (p *printer) readSharedPartition(group string, at protocol.TopicPartition) error {
	topic, leader, err := p.leader(at)
	for epoch := int32(0); err == nil && p.hasRoom(); epoch += 2 {
		part := protocol.SharePart{Topic: topic, Partition: at.Partition}
		reply := p.request(leader, &protocol.ShareFetch{Group: group, Member: shareConsole, SessionEpoch: epoch, MaxBytes: maxFetchBytes,
			MaxRecords: int32(p.maximum - p.count), Strict: true, Parts: []protocol.SharePart{part}})
		body, ok := reply.Body.(*protocol.ShareFetchReply)
		if !ok || len(body.Parts) == 0 || len(body.Parts[0].Acquired) == 0 {
			return failure(reply.Code, reply.Reason)
		}
		acknowledge := func(first, end int64, how protocol.AckType) {
			if first < end {
				part.Acks = append(part.Acks, protocol.ShareAck{First: protocol.Offset(first), Last: protocol.Offset(end - 1), Types: []protocol.AckType{how}})
			}
		}
		for _, a := range body.Parts[0].Acquired {
			g := offsetRange{at: at, next: int64(a.First), end: int64(a.Last) + 1, deliveries: int32(a.Deliveries)}
			if err == nil {
				err = p.printBatches(&g, body.Parts[0].Records, nil)
			}
			acknowledge(int64(a.First), g.next, p.Ack)
			acknowledge(g.next, g.end, protocol.AckRelease)
		}
		p.request(leader, &protocol.ShareAcknowledge{Group: group, Member: shareConsole, SessionEpoch: epoch + 1, Parts: []protocol.SharePart{part}})
	}
	return err
}
