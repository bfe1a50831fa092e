package host

import (
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// deafClient is a Kafka client that ignores its replies.
type deafClient struct{}

func (deafClient) Reply(*protocol.Reply) {}
func (deafClient) Disturbed(bool)        {}
func (deafClient) End(error)             {}

// TestClientIDsAreForgotten lets one connection change its client id thousands of times in one turn. The room must
// remember only a bounded number of these clients.
func TestClientIDsAreForgotten(t *testing.T) {
	rooms, _ := open(t)
	h := visit(t, rooms, "main")
	s, err := h.Join(deafClient{}, room.Visitor{Host: schoolAddress, Standing: room.Participant})
	if err != nil {
		t.Fatal(err)
	}
	h.At(s, func(d Commands) {
		for i := range 3 * maxAbsentPeople {
			d.Submit(protocol.FirstBroker, 1, &protocol.Authenticate{Principal: "User:eve", ClientID: strconv.Itoa(i)})
		}
		if n := len(h.clients); n > maxAbsentPeople+2 {
			t.Errorf("the room remembers %d clients, want about maxAbsentPeople", n)
		}
	})
}

// recordingClient is a Kafka client that keeps the code of its last reply.
type recordingClient struct {
	deafClient
	code protocol.Code
}

func (c *recordingClient) Reply(r *protocol.Reply) { c.code = r.Code }

// joinRequests returns the first request of a member for each kind of group.
func joinRequests(group string) map[string]protocol.Command {
	return map[string]protocol.Command{
		"connect":          &protocol.JoinGroup{Group: group, ClientID: "eve", Host: schoolAddress, Instance: "i", ProtocolType: "connect", SessionTimeoutMs: 30_000, RebalanceTimeoutMs: 30_000, Protocols: []protocol.JoinProtocol{{Name: "default"}}},
		"strange assignor": &protocol.JoinGroup{Group: group, ClientID: "eve", Host: schoolAddress, Instance: "i", ProtocolType: "consumer", SessionTimeoutMs: 30_000, RebalanceTimeoutMs: 30_000, Protocols: []protocol.JoinProtocol{{Name: "evil"}}},
		"consumer":         &protocol.ConsumerGroupHeartbeat{Group: group, ClientID: "eve", Host: schoolAddress, Member: "m", RebalanceTimeoutMs: 30_000, Subscribed: true, Topics: []string{TabsTopic}, Owns: true},
		"share":            &protocol.ShareGroupHeartbeat{Group: group, ClientID: "eve", Host: schoolAddress, Member: "m", Topics: []string{TabsTopic}},
	}
}

// TestClassRulesHoldForEveryKindOfGroup checks that a participant's client cannot make the group of the tabs useless
// for tabs, and that the presenter can remove its member from any group.
func TestClassRulesHoldForEveryKindOfGroup(t *testing.T) {
	for kind := range joinRequests("") {
		t.Run(kind, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				rooms, _ := open(t)
				h, client := visit(t, rooms, MainCode), &recordingClient{}
				s, _ := h.Join(client, room.Visitor{Host: schoolAddress, Standing: room.Participant})
				submit := func(cmd protocol.Command) { h.At(s, func(d Commands) { d.Submit(0, 1, cmd) }) }
				want := func(line string) {
					t.Helper()
					if results, err := h.Script(line); err != nil || len(results) > 0 && results[0].Error != "" {
						t.Errorf("%s: %+v, %v", line, results, err)
					}
				}
				submit(&protocol.Authenticate{Principal: "User:eve", Host: schoolAddress, ClientID: "eve"})
				want("group delete " + TabsGroup)
				if submit(joinRequests(TabsGroup)[kind]); (client.code == protocol.GroupAuthorizationFailed) != (kind != "consumer") {
					t.Errorf("joining the group of the tabs gave %v", client.code)
				}
				submit(joinRequests("own")[kind])
				want("expect group own members=1")
				want("class remove")
				want("expect group own members=0")
			})
		})
	}
}

// TestClientCannotStallTheTabs checks three requests of a participant's client that would hold up the whole class.
func TestClientCannotStallTheTabs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h, client := visit(t, rooms, MainCode), &recordingClient{}
		s, _ := h.Join(client, room.Visitor{Host: schoolAddress, Standing: room.Participant})
		join := func(group string, assignors int) *protocol.JoinGroup {
			return &protocol.JoinGroup{Group: group, ProtocolType: "consumer", SessionTimeoutMs: 60_000, RebalanceTimeoutMs: 60_000,
				Protocols: slices.Repeat([]protocol.JoinProtocol{{Name: "range"}}, assignors)}
		}
		for want, cmd := range map[protocol.Code]protocol.Command{
			protocol.InvalidRequest:           join("own", 60_000),
			protocol.GroupAuthorizationFailed: &protocol.TxnOffsetCommit{Group: TabsGroup},
			protocol.MemberIDRequired:         join(TabsGroup, 1), // The client never joins with that id.
		} {
			if h.At(s, func(d Commands) { d.Submit(0, 1, cmd) }); client.code != want {
				t.Errorf("%T gave %v, want %v", cmd, client.code, want)
			}
		}
		h.Script("consumer add c1 group=billing topics=orders group.protocol=classic")
		<-time.After(15 * time.Second)
		if results, _ := h.Script("expect group billing state=Stable members=1"); results[0].Error != "" {
			t.Error(results[0].Error)
		}
	})
}

func TestClientObeysTheRulesOfTabs(t *testing.T) {
	rooms, _ := open(t)
	h, client := visit(t, rooms, MainCode), &recordingClient{}
	s, _ := h.Join(client, room.Visitor{Host: schoolAddress, Standing: room.Participant})
	h.Script("seat mute all")
	for want, cmd := range map[protocol.Code]protocol.Command{
		protocol.TopicAuthorizationFailed: &protocol.Produce{Topic: 1, Acks: 1},
		protocol.GroupAuthorizationFailed: &protocol.JoinGroup{Group: TabsGroup, ProtocolType: "consumer", SessionTimeoutMs: 60_000,
			Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: make([]byte, 100_000)}}},
	} {
		if h.At(s, func(d Commands) { d.Submit(0, 1, cmd) }); client.code != want {
			t.Errorf("%T gave %v, want %v", cmd, client.code, want)
		}
	}
}
