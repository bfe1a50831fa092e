package assignor

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/wire"
)

// This file encodes Kafka's ConsumerProtocol: the Subscription in JoinGroup, the Assignment in SyncGroup, and the
// user data of the sticky assignors. The group coordinator treats these bytes as opaque, but members that use any
// Kafka client must be able to read them.

// ProtocolVersion is the newest ConsumerProtocol version that this package reads and writes. Each subscription
// version from 1 to 3 appends fields. All assignment versions have the same layout.
const ProtocolVersion int16 = 3

// TopicPartitions lists partitions of one topic.
type TopicPartitions struct {
	Topic      string
	Partitions []int32
}

// Subscription is the data that a joining member sends to the group leader.
type Subscription struct {
	Topics     []string
	UserData   []byte            // assignor-specific data; nil encodes null
	Owned      []TopicPartitions // since version 1: partitions that a cooperative member owns (KIP-429)
	Generation int32             // since version 2: generation of Owned; -1 if unknown (KIP-792)
	Rack       string            // since version 3: client.rack, empty if not set (KIP-881)
}

// Append appends the encoded subscription to dst, in a version from 0 to ProtocolVersion. Older versions omit the
// newer fields.
func (s *Subscription) Append(dst []byte, version int16) []byte {
	dst = batch.AppendUint16(dst, uint16(version))
	dst = batch.AppendUint32(dst, uint32(len(s.Topics)))
	for _, topic := range s.Topics {
		dst = wire.AppendString(dst, topic)
	}
	dst = wire.AppendBytes(dst, s.UserData)
	if version >= 1 {
		dst = appendTopicPartitions(dst, s.Owned)
	}
	if version >= 2 {
		dst = batch.AppendUint32(dst, uint32(s.Generation))
	}
	if version >= 3 {
		if s.Rack == "" {
			return batch.AppendUint16(dst, 0xffff)
		}
		dst = wire.AppendString(dst, s.Rack)
	}
	return dst
}

// ParseSubscription decodes a subscription of any version, and ignores the unknown fields of newer versions. The
// only error is message.ErrMalformed.
func ParseSubscription(b []byte) (Subscription, error) { return parseSubscription(b, ProtocolVersion) }

// SubscribedTopics returns the topics of a subscription. It reads only the fields of version 0, as Kafka's
// ClassicGroup.computeSubscribedTopics does, because some clients omit the later fields of the version that they
// name. The only error is message.ErrMalformed.
func SubscribedTopics(b []byte) ([]string, error) {
	s, err := parseSubscription(b, 0)
	return s.Topics, err
}

func parseSubscription(b []byte, maxVersion int16) (Subscription, error) {
	r := wire.Reader{Rest: b}
	s := Subscription{Generation: -1}
	version := min(r.Int16(), maxVersion)
	for n := r.Count(2); n > 0 && !r.Bad; n-- {
		s.Topics = append(s.Topics, r.Text())
	}
	s.UserData = r.Bytes()
	if version >= 1 {
		s.Owned = readTopicPartitions(&r)
	}
	if version >= 2 {
		s.Generation = r.Int32()
	}
	if version >= 3 {
		s.Rack = r.Text()
	}
	if r.Bad || version < 0 {
		return Subscription{}, wire.ErrMalformed
	}
	return s, nil
}

// Assignment is the data that the group leader sends to one member.
type Assignment struct {
	Partitions []TopicPartitions
	UserData   []byte // assignor-specific data; nil encodes null
}

// Append appends the encoded assignment to dst, in a version from 0 to ProtocolVersion.
func (a *Assignment) Append(dst []byte, version int16) []byte {
	dst = batch.AppendUint16(dst, uint16(version))
	return wire.AppendBytes(appendTopicPartitions(dst, a.Partitions), a.UserData)
}

// ParseAssignment decodes an assignment of any version. Empty input is an empty assignment: the coordinator sends
// it to a member that was assigned nothing. The only error is message.ErrMalformed.
func ParseAssignment(b []byte) (Assignment, error) {
	if len(b) == 0 {
		return Assignment{}, nil
	}
	r := wire.Reader{Rest: b}
	version := r.Int16()
	a := Assignment{Partitions: readTopicPartitions(&r), UserData: r.Bytes()}
	if r.Bad || version < 0 {
		return Assignment{}, wire.ErrMalformed
	}
	return a, nil
}

// AppendStickyUserData appends the sticky assignor's user data (StickyAssignorUserData version 1): the member's
// last assignment and its generation, or -1 if unknown.
func AppendStickyUserData(dst []byte, owned []TopicPartitions, generation int32) []byte {
	return batch.AppendUint32(appendTopicPartitions(dst, owned), uint32(generation))
}

// ParseStickyUserData decodes sticky user data of version 0 or 1; the bytes contain no version number. Version 0
// has no generation, so it returns -1. The only error is message.ErrMalformed.
func ParseStickyUserData(b []byte) (owned []TopicPartitions, generation int32, err error) {
	r := wire.Reader{Rest: b}
	owned = readTopicPartitions(&r)
	if r.Bad {
		return nil, -1, wire.ErrMalformed
	}
	if generation = r.Int32(); r.Bad {
		generation = -1
	}
	return owned, generation, nil
}

func appendTopicPartitions(dst []byte, list []TopicPartitions) []byte {
	dst = batch.AppendUint32(dst, uint32(len(list)))
	for i := range list {
		dst = wire.AppendString(dst, list[i].Topic)
		dst = batch.AppendUint32(dst, uint32(len(list[i].Partitions)))
		for _, p := range list[i].Partitions {
			dst = batch.AppendUint32(dst, uint32(p))
		}
	}
	return dst
}

func readTopicPartitions(r *wire.Reader) (list []TopicPartitions) {
	for n := r.Count(6); n > 0 && !r.Bad; n-- {
		tp := TopicPartitions{Topic: r.Text()}
		tp.Partitions = make([]int32, r.Count(4))
		for i := range tp.Partitions {
			tp.Partitions[i] = r.Int32()
		}
		list = append(list, tp)
	}
	return list
}
