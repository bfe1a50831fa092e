package client

import (
	"testing"
)

// TestUnsaidProtocol checks that defaultGroupProtocol alone decides the protocol of a consumer that does not set
// group.protocol. Kafka 5.0 changes this default (KIP-1274). That changes how such a consumer joins and which
// settings are valid.
func TestUnsaidProtocol(t *testing.T) {
	was := defaultGroupProtocol
	t.Cleanup(func() { defaultGroupProtocol = was })
	for _, c := range []struct {
		unsaid, said string
		modern       bool
	}{{"classic", "", false}, {"consumer", "", true}, {"classic", "consumer", true}, {"consumer", "classic", false}} {
		defaultGroupProtocol = c.unsaid
		cfg := DefaultConsumerConfig()
		cfg.GroupID, cfg.Topics = "billing", []string{"orders"}
		if c.said != "" {
			if err := cfg.Set("group.protocol", c.said); err != nil {
				t.Fatal(err)
			}
		}
		if got := NewConsumer(cfg).isModern(); got != c.modern {
			t.Errorf("%+v: uses the consumer group protocol: got %v, want the opposite", c, got)
		}
		for _, s := range cfg.Settings() {
			if s.Name == "group.protocol" && s.Default != c.unsaid {
				t.Errorf("%+v: Settings reports %s as the default of group.protocol, want the value of unsaid", c, s.Default)
			}
		}
		if err := cfg.Set("session.timeout.ms", "10000"); err != nil {
			t.Fatal(err)
		}
		if err := cfg.Check(); (err != nil) != c.modern {
			t.Errorf("%+v: Check with session.timeout.ms returned %v, want an error exactly for the consumer group protocol", c, err)
		}
	}
}
