package setting

import (
	"strings"
	"testing"
)

// TestEverySettingHasARule: a number without a rule would be a setting without a name.
func TestEverySettingHasARule(t *testing.T) {
	for s := range AllOfBrokers {
		if r, name := s.rule(); r.name == "" || name == "" && s != ofBrokers+OfBroker(TakesLetters) && s != ofBrokers+OfBroker(InternalSegmentBytes) {
			t.Errorf("setting %d has no rule in broker.go or topic.go", s)
		}
	}
	for s, r := range groupRules {
		if r.name == "" {
			t.Errorf("setting %d has no rule in group.go", s)
		}
	}
}

// TestListedByName: tools and search go by the order.
func TestListedByName(t *testing.T) {
	brokers := NewBrokers(nil)
	for what, list := range map[string][]Described{"topics": TopicRules(), "brokers": brokers.Describe(0), "groups": (*Group)(nil).Describe(&brokers)} {
		for i := 1; i < len(list); i++ {
			if list[i-1].Name >= list[i].Name {
				t.Errorf("settings of %s: %s before %s", what, list[i-1].Name, list[i].Name)
			}
		}
		for _, d := range list {
			if d.Value == "" && d.Type != String && d.Type != List || strings.Contains(d.Value, " ") {
				t.Errorf("%s of %s is %q", d.Name, what, d.Value)
			}
		}
	}
}
