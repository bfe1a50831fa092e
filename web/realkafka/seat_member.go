package realkafka

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"sync"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/web/limit"
)

// Limits of a member's timeouts, in milliseconds. The upper limits are the defaults of a tab's consumer
// (room.NewSeat). A tab can only shorten a timeout, because the whole group waits for a member with a long
// timeout.
const (
	minSessionTimeoutMs = 6_000 // Kafka's default of group.min.session.timeout.ms
	maxSessionMs        = 10_000
	maxRebalanceMs      = 60_000
)

func sessionTimeout(wanted int32) int32 { return min(max(wanted, minSessionTimeoutMs), maxSessionMs) }
func rebalanceTimeout(wanted int32) int32 {
	return min(max(wanted, minSessionTimeoutMs), maxRebalanceMs)
}

// member holds a tab's group membership and its rate limits. A tab has at most one member in the group: when the
// tab joins with a new consumer, its old member leaves first. A member outlives the tab's connections.
type member struct {
	instance              string // the group.instance.id if the tab wants to be a static member
	groupLimit, readLimit *limit.Limiter
	changing              chan struct{} // semaphore: held during a request that can create a member

	mu    sync.Mutex
	state memberState
}

// memberState describes the member that the coordinator may have for a tab. The zero value means no member.
type memberState struct {
	id     string
	static bool
	modern bool // the member uses the KIP-848 protocol

	// The remaining fields are used only by the classic protocol.
	assignor   string
	generation int32             // the generation of the last JoinGroup response
	followers  []assignor.Member // all members, if this member is the group leader and must assign partitions
	given      []assignor.TopicPartitions
	givenAt    int32 // the generation of the assignment in the field given
}

// newMember returns the member for a new tab. The member has not joined yet.
func (r *Room) newMember() *member {
	return &member{
		instance: uuid() + tabSuffix, changing: make(chan struct{}, 1),
		groupLimit: limit.NewLimiter(tabGroupRate, 2*tabGroupRate, r.groupLimit),
		readLimit:  limit.NewLimiter(tabReadRate, 2*tabReadRate, r.readLimit),
	}
}

func (m *member) current() memberState {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state
}

func (m *member) set(state memberState) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.state = state
}

// update changes the state, unless the member with the given id was replaced while its request was in flight.
func (m *member) update(id string, change func(state *memberState)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.state.id == id {
		change(&m.state)
	}
}

// instanceID returns the group.instance.id for a request, or nil for a dynamic member.
func (m *member) instanceID(state memberState) *string {
	if !state.static {
		return nil
	}
	return &m.instance
}

// lockIdentity takes the lock for requests that can create a member. If it returns nil, the caller must call
// unlockIdentity.
func (m *member) lockIdentity(ctx context.Context) error {
	select {
	case m.changing <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (m *member) unlockIdentity() { <-m.changing }

// ownMember returns the member's state if a command names the demo's group and the tab's own member id. The error
// for another id is UNKNOWN_MEMBER_ID, which makes a consumer join again.
func (s *seat) ownMember(group, id string) (memberState, error) {
	state := s.member.current()
	switch {
	case group != s.group:
		return state, kerr.GroupAuthorizationFailed
	case id == "" || id != state.id:
		return state, kerr.UnknownMemberID
	}
	return state, nil
}

// makeWayFor removes the tab's old member before a new member joins. If both members are static, the old member is
// not removed, because the coordinator then replaces it without a rebalance (KIP-345). The caller must have called
// lockIdentity.
func (s *seat) makeWayFor(ctx context.Context, next memberState) error {
	if old := s.member.current(); old.static && next.static && old.modern == next.modern {
		return nil
	}
	return s.removeMember(ctx, "the tab has started a new consumer")
}

// removeMember removes the tab's member from the group, if the tab has a member. The caller must have called
// lockIdentity.
func (s *seat) removeMember(ctx context.Context, reason string) error {
	state := s.member.current()
	if state.id == "" && !state.static {
		return nil
	}
	instance := s.member.instanceID(state)
	var q kmsg.Request = &kmsg.LeaveGroupRequest{Group: s.group, MemberID: state.id,
		Members: []kmsg.LeaveGroupRequestMember{{MemberID: state.id, InstanceID: instance, Reason: &reason}}}
	if state.modern {
		q = &kmsg.ConsumerGroupHeartbeatRequest{Group: s.group, MemberID: state.id, InstanceID: instance, MemberEpoch: leaveEpoch, RebalanceTimeoutMillis: unknown}
	} else if state.static { // send only the instance id: after a lost response, the member id may be outdated
		q.(*kmsg.LeaveGroupRequest).Members[0].MemberID = ""
	}
	answer, err := s.askCoordinator(ctx, q)
	switch a := answer.(type) {
	case *kmsg.LeaveGroupResponse:
		err = kerr.ErrorForCode(a.ErrorCode)
	case *kmsg.ConsumerGroupHeartbeatResponse:
		err = kerr.ErrorForCode(a.ErrorCode)
	}
	if err != nil && codeOf(err) != protocol.UnknownMemberID && codeOf(err) != protocol.GroupIDNotFound {
		return err
	}
	s.member.set(memberState{})
	return nil
}

// leaveUnlessStatic removes the member from its group, unless the member is static or has already left. If the request
// fails, the coordinator removes the member after its session timeout.
func (s *seat) leaveUnlessStatic(ctx context.Context) {
	if s.member.lockIdentity(ctx) != nil {
		return
	}
	defer s.member.unlockIdentity()
	if !s.member.current().static {
		_ = s.removeMember(ctx, "the tab was closed")
	}
}

// leave executes a tab's LeaveGroup command, which must name exactly the tab's own member.
func (s *seat) leave(ctx context.Context, c *protocol.LeaveGroup, r *protocol.Reply) error {
	if len(c.Members) != 1 {
		return kerr.InvalidRequest
	}
	if err := s.member.lockIdentity(ctx); err != nil {
		return err
	}
	defer s.member.unlockIdentity()
	state, err := s.ownMember(c.Group, c.Members[0].Member)
	if err != nil {
		return err
	}
	r.Body = &protocol.LeaveGroupReply{Members: []protocol.LeftMember{{Member: state.id}}}
	return s.removeMember(ctx, "the tab's consumer has left")
}

// uuid returns a new random id in Kafka's text format.
func uuid() string {
	var id [16]byte
	rand.Read(id[:]) // crypto/rand.Read never fails
	return base64.RawURLEncoding.EncodeToString(id[:])
}
