package broker

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"partita/engine/kafka/protocol"
)

// startWithACLs starts a server that enforces ACLs. The user "main" is a super user.
func startWithACLs(t *testing.T) *testServer {
	return startWith(t, 1, Config{Users: map[string]string{"main": "m", "main/ann": "a", "main/bob": "b"}},
		protocol.ConfigEntry{Name: "authorizer.class.name", Value: "StandardAuthorizer"},
		protocol.ConfigEntry{Name: "super.users", Value: "User:main"})
}

// clientAs returns a client that logs in as user. It refreshes its metadata often, so refused requests fail
// quickly.
func (p *testServer) clientAs(user string, options ...kgo.Opt) *kgo.Client {
	p.t.Helper()
	name := user[strings.LastIndexByte(user, '/')+1:]
	return p.franz(append(options, kgo.SASL(plain.Auth{User: user, Pass: name[:1]}.AsMechanism()), kgo.MetadataMinAge(50*time.Millisecond))...)
}

// createACL creates an ACL as the super user "main".
func (p *testServer) createACL(b *kadm.ACLBuilder) {
	p.t.Helper()
	made, err := kadm.NewClient(p.clientAs("main")).CreateACLs(within(p.t), b)
	if err != nil || len(made) == 0 || made[0].Err != nil {
		p.t.Fatal(err, made)
	}
}

// TestAccessRules checks that a user without an ACL is allowed nothing. ACLs then allow it to write, read, join a
// group and use a transactional id. A deny ACL overrides all allow ACLs.
func TestAccessRules(t *testing.T) {
	p := startWithACLs(t)
	ctx := within(t)
	p.topic("ledger partitions=1")
	ann := func(options ...kgo.Opt) *kgo.Client {
		return p.clientAs("main/ann", append(options, kgo.DefaultProduceTopic("ledger"), kgo.RecordRetries(3), kgo.UnknownTopicRetries(1), kgo.KeepRetryableFetchErrors())...)
	}
	send := func() error { return ann(withoutID()...).ProduceSync(ctx, kgo.StringRecord("x")).FirstErr() }
	read := func(options ...kgo.Opt) error {
		c := p.clientAs("main/bob", append(options, kgo.ConsumeTopics("ledger"), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))...)
		defer c.CloseAllowingRebalance()
		f := c.PollFetches(ctx)
		return f.Err()
	}
	expect := func(what string, err, want error) {
		t.Helper()
		if !errors.Is(err, want) {
			t.Errorf("%s: got error %v, want %v", what, err, want)
		}
	}
	topic := func(user string) *kadm.ACLBuilder {
		return kadm.NewACLs().Topics("ledger").Allow("User:" + user).AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral)
	}

	expect("writing without a rule", send(), kerr.TopicAuthorizationFailed)
	p.createACL(topic("main/ann").Operations(kadm.OpWrite))
	expect("writing", send(), nil)
	expect("reading without a rule", read(), kerr.TopicAuthorizationFailed)
	p.createACL(kadm.NewACLs().Topics("led").Allow("User:main/bob").AllowHosts().ResourcePatternType(kadm.ACLPatternPrefixed).Operations(kadm.OpRead))
	expect("reading", read(), nil)
	expect("in a group without a rule", read(kgo.ConsumerGroup("team")), kerr.GroupAuthorizationFailed)
	p.createACL(kadm.NewACLs().Groups("team").Allow("User:main/bob").AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpRead))
	expect("in a group", read(kgo.ConsumerGroup("team")), nil)

	txn := func() error {
		c := ann(kgo.TransactionalID("till"))
		if err := c.BeginTransaction(); err != nil {
			return err
		}
		if err := c.ProduceSync(ctx, kgo.StringRecord("t")).FirstErr(); err != nil {
			return err
		}
		return c.EndTransaction(ctx, kgo.TryCommit)
	}
	expect("a transaction without a rule", txn(), kerr.TransactionalIDAuthorizationFailed)
	p.createACL(kadm.NewACLs().TransactionalIDs("till").Allow("User:main/ann").AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpWrite))
	expect("a transaction", txn(), nil)

	admin := kadm.NewClient(ann())
	made, err := admin.CreateTopics(ctx, 1, 1, nil, "other")
	if err != nil || !errors.Is(made["other"].Err, kerr.TopicAuthorizationFailed) {
		t.Errorf("creating a topic without an ACL: got %v, %+v, want TOPIC_AUTHORIZATION_FAILED", err, made)
	}
	if listed, err := admin.ListTopics(ctx); err != nil || len(listed) != 1 || !listed.Has("ledger") {
		t.Errorf("listing topics as ann: got error %v and topics %v, want only ledger", err, listed.Names())
	}
	if _, err := admin.CreateACLs(ctx, topic("main/ann").Operations(kadm.OpAll)); err == nil {
		described, err := admin.DescribeACLs(ctx, kadm.NewACLs().AnyResource().Allow().AllowHosts().Operations().ResourcePatternType(kadm.ACLPatternAny))
		if err == nil && len(described) > 0 && described[0].Err == nil {
			t.Errorf("ann can describe the ACLs without permission: %+v", described)
		}
	}

	p.createACL(kadm.NewACLs().Topics("*").Deny("User:main/ann").DenyHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpWrite))
	expect("writing against a rule that denies", send(), kerr.TopicAuthorizationFailed)
	gone, err := kadm.NewClient(p.clientAs("main")).DeleteACLs(ctx, kadm.NewACLs().AnyResource().Deny().DenyHosts().Operations().ResourcePatternType(kadm.ACLPatternAny))
	if err != nil || len(gone) == 0 || len(gone[0].Deleted) != 1 {
		t.Errorf("deleting the deny ACL: got %v, %+v, want one deleted ACL", err, gone)
	}
	expect("writing again", send(), nil)
}

// TestNoRules checks that with allow.everyone.if.no.acl.found, and without super users, every user can access a
// topic until the topic has an ACL.
func TestNoRules(t *testing.T) {
	p := startWith(t, 1, Config{Users: map[string]string{"main": "m", "main/ann": "a"}},
		protocol.ConfigEntry{Name: "authorizer.class.name", Value: "StandardAuthorizer"},
		protocol.ConfigEntry{Name: "super.users", Value: ""},
		protocol.ConfigEntry{Name: "allow.everyone.if.no.acl.found", Value: "true"})
	p.topic("open partitions=1")
	send := func(user string) error {
		return p.clientAs(user, kgo.DefaultProduceTopic("open"), kgo.UnknownTopicRetries(1), kgo.RecordRetries(2)).ProduceSync(within(t), kgo.StringRecord("x")).FirstErr()
	}
	if err := send("main/ann"); err != nil {
		t.Error(err)
	}
	p.createACL(kadm.NewACLs().Topics("open").Allow("User:main").AllowHosts().ResourcePatternType(kadm.ACLPatternLiteral).Operations(kadm.OpWrite))
	if err := send("main/ann"); !errors.Is(err, kerr.TopicAuthorizationFailed) {
		t.Errorf("ann writes to a topic that has an ACL only for another user: got %v, want TOPIC_AUTHORIZATION_FAILED", err)
	}
	if err := send("main"); err != nil {
		t.Error(err)
	}
}

// throttles is a franz-go hook that records the throttle times that brokers send to a client.
type throttles struct {
	mu  sync.Mutex
	all []time.Duration
}

func (h *throttles) OnBrokerThrottle(_ kgo.BrokerMetadata, d time.Duration, after bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if after && d > 0 {
		h.all = append(h.all, d)
	}
}

func (h *throttles) longest() (maximum time.Duration) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, d := range h.all {
		maximum = max(maximum, d)
	}
	return maximum
}

// TestQuotas checks that a client over its quota is throttled, both in Produce and in Fetch. A client without a
// quota is not throttled.
func TestQuotas(t *testing.T) {
	p := start(t)
	p.topic("metered partitions=1")
	ctx := within(t)
	admin := kadm.NewClient(p.franz())
	entity := kadm.ClientQuotaEntity{{Type: "client-id", Name: kadm.StringPtr("busy")}}
	set := func(op ...kadm.AlterClientQuotaOp) {
		t.Helper()
		altered, err := admin.AlterClientQuotas(ctx, []kadm.AlterClientQuotaEntry{{Entity: entity, Ops: op}})
		if err != nil || len(altered) != 1 || altered[0].Err != nil {
			t.Fatal(err, altered)
		}
	}
	set(kadm.AlterClientQuotaOp{Key: "producer_byte_rate", Value: 100_000}, kadm.AlterClientQuotaOp{Key: "consumer_byte_rate", Value: 100_000})
	described, err := admin.DescribeClientQuotas(ctx, true, []kadm.DescribeClientQuotaComponent{{Type: "client-id", MatchName: kadm.StringPtr("busy"), MatchType: kmsg.QuotasMatchTypeExact}})
	if err != nil || len(described) != 1 || len(described[0].Values) != 2 || described[0].Values[0].Value != 100_000 {
		t.Errorf("describing quotas: got %v, %+v, want two quotas of 100000", err, described)
	}
	client := func(name string) (*kgo.Client, *throttles) {
		h := &throttles{}
		return p.franz(kgo.ClientID(name), kgo.WithHooks(h), kgo.DefaultProduceTopic("metered"), kgo.ConsumeTopics("metered"),
			kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.ProducerBatchCompression(kgo.NoCompression())), h
	}
	// The record size in bytes. One record uses about 9 s of the quota, and the rate is measured over 10 s.
	const size = 900_000
	value := []byte(strings.Repeat("x", size))
	for _, name := range []string{"idle", "busy"} {
		c, told := client(name)
		for range 2 {
			if err := c.ProduceSync(ctx, &kgo.Record{Value: value}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		if throttled := told.longest() > 0; throttled != (name == "busy") {
			t.Errorf("client %s was throttled for %v while producing; want only client busy to be throttled", name, told.longest())
		}
	}
	set(kadm.AlterClientQuotaOp{Key: "producer_byte_rate", Remove: true})
	for _, name := range []string{"idle", "busy"} {
		c, told := client(name)
		if name == "idle" {
			pollRecords(t, c, 4)
		}
		for name == "busy" && told.longest() == 0 {
			poll, stop := context.WithTimeout(ctx, 10*time.Millisecond) // a throttled response has no records
			c.PollFetches(poll)
			if stop(); ctx.Err() != nil {
				t.Fatal("client busy fetched more than its quota but was never throttled")
			}
		}
		if name == "idle" && told.longest() > 0 {
			t.Errorf("client idle has no quota but was throttled for %v while fetching", told.longest())
		}
	}
}
