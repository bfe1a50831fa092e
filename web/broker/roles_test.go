package broker

import (
	"errors"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
)

// TestRoles checks that Kafka clients have the same roles as browser users. Super users are presenters. Other
// users are participants, who can only produce, consume and describe. The room's event messages name the user who
// made each change.
func TestRoles(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main": "m", "main/ann": "a", "admin": "a"}},
		protocol.ConfigEntry{Name: "authorizer.class.name", Value: "StandardAuthorizer"},
		protocol.ConfigEntry{Name: "super.users", Value: "User:main"},
		protocol.ConfigEntry{Name: "allow.everyone.if.no.acl.found", Value: "false"})
	ctx := within(t)
	c := p.clientAs("main/ann", kgo.ConsumerGroup("team"), kgo.ConsumeTopics("orders"), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	if err := c.ProduceSync(ctx, &kgo.Record{Topic: "orders", Value: []byte("hello")}).FirstErr(); err != nil {
		t.Error("producing:", err)
	}
	if f := c.PollFetches(ctx); f.Err() != nil || f.NumRecords() != 1 {
		t.Errorf("consuming as a participant: got error %v and %d records, want 1 record", f.Err(), f.NumRecords())
	}
	if err := c.CommitUncommittedOffsets(ctx); err != nil {
		t.Error("committing:", err)
	}
	c.CloseAllowingRebalance()

	ann, main := kadm.NewClient(p.clientAs("main/ann")), kadm.NewClient(p.clientAs("main"))
	if list, err := ann.ListTopics(ctx); err != nil || !list.Has("orders") {
		t.Errorf("listing topics as a participant: got %v and error %v, want the topic orders", list.Names(), err)
	}
	if made, err := ann.CreateTopics(ctx, 1, 1, nil, "hers"); err != nil || !errors.Is(made["hers"].Err, kerr.TopicAuthorizationFailed) {
		t.Errorf("a participant creates a topic: got %v, %v, want TOPIC_AUTHORIZATION_FAILED", made, err)
	}
	if gone, err := ann.DeleteGroups(ctx, "team"); err != nil || !errors.Is(gone["team"].Err, kerr.GroupAuthorizationFailed) {
		t.Errorf("a participant deletes a group: got %v, %v, want GROUP_AUTHORIZATION_FAILED", gone, err)
	}
	// The server's own console also uses the name "admin". A user with that name must not get its rights.
	if made, err := kadm.NewClient(p.clientAs("admin")).CreateTopics(ctx, 1, 1, nil, "his"); err != nil || !errors.Is(made["his"].Err, kerr.TopicAuthorizationFailed) {
		t.Errorf("a participant named admin creates a topic: got %v, %v, want TOPIC_AUTHORIZATION_FAILED", made, err)
	}
	// A participant must not change a super user's password, because the participant could then log in as that
	// user.
	_, err := ann.AlterUserSCRAMs(ctx, nil, []kadm.UpsertSCRAM{{User: "main", Mechanism: kadm.ScramSha256, Iterations: 4096, Password: "stolen"}})
	if !errors.Is(err, kerr.ClusterAuthorizationFailed) {
		t.Errorf("a participant changes a presenter's password: got %v, want CLUSTER_AUTHORIZATION_FAILED", err)
	}
	if made, err := main.CreateTopics(ctx, 1, 1, nil, "ours"); err != nil || made["ours"].Err != nil {
		t.Errorf("a presenter creates a topic: got %v, %v, want no error", made, err)
	}
	var told strings.Builder
	if err := p.main().Picture(24, func(f *frame.Frame) {
		for i := range f.Notes {
			told.WriteString(texts.Plain(f.Notes[i].Text) + "\n")
		}
	}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"main: topic create ours\n", "main/ann: topic create hers\n"} {
		if !strings.Contains(told.String(), want) {
			t.Errorf("the room's notes do not contain %q:\n%s", want, told.String())
		}
	}
}
