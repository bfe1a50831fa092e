package setting

import (
	"strings"
	"testing"
)

// TestEverySettingHasARule checks that every setting constant has a rule. Without a rule, a setting would have no
// name.
func TestEverySettingHasARule(t *testing.T) {
	for s := range AllOfBrokers {
		if r, name := s.rule(); r.name == "" || name == "" && s != ofBrokers+OfBroker(TakesLetters) && s != ofBrokers+OfBroker(InternalSegmentBytes) {
			t.Errorf("setting %d has no rule: add one to brokerRules in broker.go or to topicRules in topic.go", s)
		}
	}
	for s, r := range groupRules {
		if r.name == "" {
			t.Errorf("setting %d has no rule: add one to groupRules in group.go", s)
		}
	}
}

// TestListedByName checks that settings are listed in order of their names, because the tools and the search rely
// on that order.
func TestListedByName(t *testing.T) {
	brokers := NewBrokers(nil)
	for what, list := range map[string][]Described{"topics": TopicRules(), "brokers": brokers.Describe(0), "groups": (*Group)(nil).Describe(&brokers)} {
		for i := 1; i < len(list); i++ {
			if list[i-1].Name >= list[i].Name {
				t.Errorf("settings of %s: %s is listed before %s. Sort the constants by Kafka name in topic.go or group.go", what, list[i-1].Name, list[i].Name)
			}
		}
		for _, d := range list {
			if d.Value == "" && d.Type != String && d.Type != List || strings.Contains(d.Value, " ") {
				t.Errorf("the setting %s of %s has the default %q, want no spaces, and an empty value only for a string or list", d.Name, what, d.Value)
			}
		}
	}
}
