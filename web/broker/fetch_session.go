package broker

import (
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// Error codes for fetch sessions. This package implements the sessions; the engine has none.
const (
	codeFetchSessionIDNotFound   = int16(protocol.FetchSessionIDNotFound)
	codeInvalidFetchSessionEpoch = int16(protocol.InvalidFetchSessionEpoch)
)

// Limits for the server's fetch session cache. At a limit, the least recently used session is evicted.
const (
	maxFetchSessions          = 1000 // max.incremental.fetch.session.cache.slots
	maxFetchSessionPartitions = 200_000
)

// fetchPart is one partition of a fetch, with the offsets last reported to the session's client.
type fetchPart struct {
	topic     string   // topic name from the request, before version 13
	uuid      [16]byte // topic id from the request, since version 13
	partition int32
	offset    int64
	maxBytes  int32
	epoch     int32 // current leader epoch, or -1 if unknown

	id          protocol.TopicID // the engine's topic id for the current fetch; 0 if the topic does not exist
	wasReported bool
	high        int64
	logStart    int64
}

func (p *fetchPart) key() partKey { return partKey{p.topic, p.uuid, p.partition} }

// fetchSession stores the partitions that a client fetches, so that later requests send only the changes
// (KIP-227).
type fetchSession struct {
	broker int32
	id     int32 // 0 for a fetch without a session
	epoch  int32 // the epoch expected in the next request
	parts  []fetchPart
	used   time.Time
	busy   bool
}

// fetchSessions is the server's cache of fetch sessions.
type fetchSessions struct {
	mu    sync.Mutex
	byID  map[int32]*fetchSession
	parts int
}

// begin finds or creates the session of a request and applies the request's partition changes. If full is true,
// the response must list every partition.
func (f *fetchSessions) begin(broker int32, q *kmsg.FetchRequest) (s *fetchSession, full bool, code int16) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if q.Version < 7 || q.SessionEpoch <= 0 {
		if old := f.byID[q.SessionID]; q.Version >= 7 && old != nil && !old.busy {
			f.drop(old)
		}
		s = &fetchSession{broker: broker}
		s.update(q)
		if q.Version >= 7 && q.SessionEpoch == 0 && len(s.parts) > 0 {
			f.addToCache(s)
		}
		return s, true, 0
	}
	s = f.byID[q.SessionID]
	if s == nil || s.broker != broker {
		return nil, false, codeFetchSessionIDNotFound
	}
	if s.epoch != q.SessionEpoch || s.busy {
		return nil, false, codeInvalidFetchSessionEpoch
	}
	s.epoch = max(1, s.epoch+1) // the epoch wraps from 2147483647 to 1
	s.busy, s.used = true, time.Now()
	f.parts -= len(s.parts)
	s.update(q)
	f.parts += len(s.parts)
	if len(s.parts) > maxFetchSessionPartitions/10 { // the same size limit as in addToCache
		f.drop(s)
		return nil, false, codeFetchSessionIDNotFound
	}
	return s, false, 0
}

// end marks the session as free for its next request.
func (f *fetchSessions) end(s *fetchSession) {
	f.mu.Lock()
	defer f.mu.Unlock()
	s.busy = false
}

// addToCache gives s an id and stores it, evicting old sessions if needed. It does nothing if s has too many
// partitions or no session can be evicted.
func (f *fetchSessions) addToCache(s *fetchSession) {
	if len(s.parts) > maxFetchSessionPartitions/10 {
		return
	}
	for len(f.byID) >= maxFetchSessions || f.parts+len(s.parts) > maxFetchSessionPartitions {
		var oldest *fetchSession
		for _, other := range f.byID {
			if !other.busy && (oldest == nil || other.used.Before(oldest.used)) {
				oldest = other
			}
		}
		if oldest == nil {
			return
		}
		f.drop(oldest)
	}
	if f.byID == nil {
		f.byID = map[int32]*fetchSession{}
	}
	for s.id == 0 || f.byID[s.id] != nil {
		s.id = rand.Int32()
	}
	s.epoch, s.busy, s.used = 1, true, time.Now()
	f.byID[s.id] = s
	f.parts += len(s.parts)
}

func (f *fetchSessions) drop(s *fetchSession) {
	delete(f.byID, s.id)
	f.parts -= len(s.parts)
}

// rotate reorders the partitions so that the next fetch starts after the last partition that returned records. A
// response is limited by fetch.max.bytes or by a quota, so without rotation one busy partition would starve the
// others (KIP-227).
func (s *fetchSession) rotate(reply *protocol.FetchReply) {
	served := len(reply.Parts)
	for served > 0 && len(reply.Parts[served-1].Records) == 0 {
		served--
	}
	slices.Reverse(s.parts[:served])
	slices.Reverse(s.parts[served:])
	slices.Reverse(s.parts)
}

// fewParts is the largest session size that update searches linearly. For larger sessions it builds a map.
const fewParts = 32

// partKey identifies a partition in a fetch session.
type partKey struct {
	topic     string
	uuid      [16]byte
	partition int32
}

// update applies a request to the session: it adds, changes and removes partitions.
func (s *fetchSession) update(q *kmsg.FetchRequest) {
	if len(q.ForgottenTopics) > 0 {
		gone := map[partKey]bool{}
		for i := range q.ForgottenTopics {
			t := &q.ForgottenTopics[i]
			for _, partition := range t.Partitions {
				gone[partKey{t.Topic, t.TopicID, partition}] = true
			}
		}
		s.parts = slices.DeleteFunc(s.parts, func(p fetchPart) bool { return gone[p.key()] })
	}
	// The map known holds only the partitions that the session had before this request. New partitions need no
	// entry, because a request does not list a partition twice.
	var known map[partKey]int
	before := len(s.parts)
	if before > fewParts && len(q.Topics) > 0 {
		known = make(map[partKey]int, len(s.parts))
		for i := range s.parts {
			known[s.parts[i].key()] = i
		}
	}
	for i := range q.Topics {
		t := &q.Topics[i]
		for j := range t.Partitions {
			p := &t.Partitions[j]
			key := partKey{t.Topic, t.TopicID, p.Partition}
			at, ok := known[key]
			if before <= fewParts {
				at = slices.IndexFunc(s.parts[:before], func(p fetchPart) bool { return p.key() == key })
				ok = at >= 0
			}
			if !ok {
				at = len(s.parts)
				s.parts = append(s.parts, fetchPart{topic: t.Topic, uuid: t.TopicID, partition: p.Partition})
			}
			part := &s.parts[at]
			part.offset, part.maxBytes, part.epoch = p.FetchOffset, p.PartitionMaxBytes, p.CurrentLeaderEpoch
		}
	}
}
