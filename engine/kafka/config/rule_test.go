package config

import (
	"strings"
	"testing"
)

// TestEverySettingHasARule checks that every setting constant has a rule. Without a rule, a setting would have no
// name.
func TestEverySettingHasARule(t *testing.T) {
	for s := range AllOfBrokers {
		if r, name := s.rule(); r.name == "" || name == "" && s != ofBrokers+OfBroker(DLQEnabled) && s != ofBrokers+OfBroker(InternalSegmentBytes) {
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

// entries parses settings such as "a=1 b=2".
func entries(text string) (list []Entry) {
	for _, word := range strings.Fields(text) {
		name, value, _ := strings.Cut(word, "=")
		list = append(list, Entry{Name: name, Value: value})
	}
	return list
}

// TestSettingsOfBrokersMustFit checks the rules of Kafka's GroupCoordinatorConfig and ShareGroupConfig. K stands
// for each kind of group.
func TestSettingsOfBrokersMustFit(t *testing.T) {
	for settings, want := range map[string]string{
		"group.K.session.timeout.ms=10000":                                                            "", // a bound that is not set follows the value
		"group.K.session.timeout.ms=60001":                                                            "",
		"group.K.session.timeout.ms=10000 group.K.min.session.timeout.ms=10001":                       "group.K.session.timeout.ms must be greater than or equal to group.K.min.session.timeout.ms",
		"group.K.session.timeout.ms=10000 group.K.min.session.timeout.ms=10000":                       "",
		"group.K.session.timeout.ms=60001 group.K.max.session.timeout.ms=60000":                       "group.K.session.timeout.ms must be less than or equal to group.K.max.session.timeout.ms",
		"group.K.session.timeout.ms=5000":                                                             "group.K.heartbeat.interval.ms must be less than group.K.session.timeout.ms",
		"group.K.heartbeat.interval.ms=500 group.K.min.heartbeat.interval.ms=5000":                    "group.K.heartbeat.interval.ms must be greater than or equal to group.K.min.heartbeat.interval.ms",
		"group.K.max.heartbeat.interval.ms=4999":                                                      "group.K.max.heartbeat.interval.ms must be greater than or equal to group.K.min.heartbeat.interval.ms",
		"group.K.max.assignment.interval.ms=10":                                                       "group.K.assignment.interval.ms must be less than or equal to group.K.max.assignment.interval.ms",
		"group.share.min.record.lock.duration.ms=30000 group.share.record.lock.duration.ms=2000":      "group.share.record.lock.duration.ms must be greater than or equal to group.share.min.record.lock.duration.ms",
		"group.share.max.partition.max.record.locks=2000 group.share.partition.max.record.locks=2001": "group.share.max.partition.max.record.locks must be greater than or equal to group.share.partition.max.record.locks",
		"group.share.delivery.count.limit=2 group.share.min.delivery.count.limit=3":                   "group.share.delivery.count.limit must be greater than or equal to group.share.min.delivery.count.limit",
		"group.consumer.migration.policy=DISABLED":                                                    "",
	} {
		for _, kind := range []string{"consumer", "share"} {
			settings, want := strings.ReplaceAll(settings, "K", kind), strings.ReplaceAll(want, "K", kind)
			if got := CheckDefaults(entries(settings)); got != want {
				t.Errorf("%s: got %q, want %q", settings, got, want)
			}
		}
	}
}

// TestBoundsOfBrokersHoldForGroups checks that the brokers' bounds decide which values a group can set.
func TestBoundsOfBrokersHoldForGroups(t *testing.T) {
	b := NewBrokers(entries("group.consumer.min.session.timeout.ms=3000 group.share.max.delivery.count.limit=20"))
	for settings, want := range map[string]string{
		"consumer.session.timeout.ms=6000": "",
		"consumer.session.timeout.ms=2000": "consumer.session.timeout.ms must be in the range 3000 to 60000 inclusive.",
		"consumer.session.timeout.ms=5000": "consumer.session.timeout.ms must be greater than consumer.heartbeat.interval.ms",
		"share.session.timeout.ms=6000":    "share.session.timeout.ms must be in the range 45000 to 60000 inclusive.",
		"share.delivery.count.limit=20":    "",
	} {
		if _, got := (Group{}).With(entries(settings), &b); got != want {
			t.Errorf("%s: got %q, want %q", settings, got, want)
		}
	}
}
