package config

import (
	"slices"

	"partita/engine/base/lists"
)

// Described is a setting with its current value and its valid values.
type Described struct {
	Name  string
	Value string
	// Default is true if the value is not set on the topic or group itself. For a broker, it is true if the value
	// is set neither on that broker nor in its config file.
	Default bool
	Kafka   string // Kafka's built-in default
	// Broker names the broker setting that supplies the default of a topic or group setting. If a group setting
	// has no such default, Broker repeats the group setting's name.
	Broker   string
	Source   Source
	ReadOnly bool // true for a broker setting that cannot change at run time
	Fixed    bool // true for a setting without a default; see the function Fixed
	Type     Type
	Min, Max int64    // the valid range of a number; see One for a fraction
	Words    []string // the valid values or list elements; nil for numbers and free text
}

// describe returns the description of the rule's setting, with the given name, value and source.
func (r *rule) describe(name, value string, from Source) Described {
	return Described{Name: name, Value: value, Kafka: r.defaultText(), Default: from == DynamicDefaultBroker || from == DefaultConfig, Source: from,
		Type: r.kind(), Min: r.min, Max: r.max, Words: r.words}
}

// Fixed returns the description of a broker setting that says which broker it is, such as node.id. Such a setting
// has no default, and cannot be set.
func Fixed(name, value string, kind Type) Described {
	return Described{Name: name, Value: value, Source: StaticBroker, ReadOnly: true, Type: kind, Fixed: true}
}

// Type is the data type of a setting. The numbers are those of the Kafka protocol.
type Type int16

// These are the config types that the engine uses.
const (
	Boolean Type = 1
	String  Type = 2
	Int     Type = 3
	Long    Type = 5
	Double  Type = 6
	List    Type = 7
)

// Source is the origin of a setting's value. The numbers are those of the Kafka protocol.
type Source int16

// These are the config sources, named as in Kafka.
const (
	DynamicTopic         Source = 1 // set on the topic
	DynamicBroker        Source = 2 // set on this broker at run time
	DynamicDefaultBroker Source = 3 // set for all brokers at run time
	StaticBroker         Source = 4 // set in the brokers' startup configuration
	DefaultConfig        Source = 5
	DynamicGroup         Source = 8 // set for the group
)

// sourceNames holds Kafka's name for each Source.
var sourceNames = [...]string{DynamicTopic: "DYNAMIC_TOPIC_CONFIG", DynamicBroker: "DYNAMIC_BROKER_CONFIG",
	DynamicDefaultBroker: "DYNAMIC_DEFAULT_BROKER_CONFIG", StaticBroker: "STATIC_BROKER_CONFIG",
	DefaultConfig: "DEFAULT_CONFIG", DynamicGroup: "DYNAMIC_GROUP_CONFIG"}

// String returns Kafka's name for the source.
func (s Source) String() string { return sourceNames[s] }

// Synonym is the value that a setting has at one level of the config hierarchy, such as topic, broker or default.
type Synonym struct {
	Name, Value string
	Source      Source
}

// IsSetOnResource reports whether the value was set on the described topic, group or broker itself, and not
// inherited.
func (s *Described) IsSetOnResource() bool {
	return s.Source == DynamicGroup || s.Source == DynamicTopic || s.Broker == "" && (s.Source == DynamicBroker || s.Source == DynamicDefaultBroker)
}

// inLongerUnits lists the broker settings that have no default in Kafka. Kafka falls back to a setting in a longer
// unit instead, such as log.retention.hours.
var inLongerUnits = []string{"log.retention.ms", "log.roll.ms", "log.roll.jitter.ms", "log.flush.interval.ms"}

// Synonyms returns the values of the setting at each level, in order of precedence (KIP-226): the resource's own
// value, the broker's value, and Kafka's default. The parameter brokers holds all settings of the broker that
// answers the request.
func (s *Described) Synonyms(brokers []Described) (list []Synonym) {
	if brokers == nil || s.IsSetOnResource() {
		list = append(list, Synonym{s.Name, s.Value, s.Source})
	}
	name := s.Broker
	if name == "" {
		name = s.Name
	}
	if i := lists.Index(len(brokers), func(i int) bool { return brokers[i].Name == name }); i >= 0 {
		b := &brokers[i]
		if b.Source != DefaultConfig && (s.Broker != "" || !s.IsSetOnResource()) {
			list = append(list, Synonym{name, b.Value, b.Source})
		}
		if !b.Fixed && !slices.Contains(inLongerUnits, name) {
			list = append(list, Synonym{name, b.Kafka, DefaultConfig})
		}
	} else if s.Broker == s.Name { // a group setting that has no broker-level default
		list = append(list, Synonym{name, s.Kafka, DefaultConfig})
	}
	return list
}
