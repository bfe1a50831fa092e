package config

import (
	"slices"
	"strconv"

	"partita/engine/base/lists"
)

// Brokers holds the settings of all brokers. Every broker starts with the same static settings.
type Brokers struct {
	Value  [AllOfBrokers]int64 // the effective cluster-wide values
	static [AllOfBrokers]int64
	source [AllOfBrokers]Source // where each static value comes from
	own    []ownSetting         // dynamic settings, in the order in which they were first set
	texts  []string             // the values of free-text settings, with the defaults first
}

// ownSetting is a dynamic setting of one broker or of all brokers.
type ownSetting struct {
	broker  int32 // the broker that the value applies to; 0 means all brokers
	setting OfBroker
	value   int64
}

// NewBrokers returns the startup settings of the brokers: Kafka's defaults, overridden by the given entries. It
// panics if an entry is invalid; check them first with CheckDefaults.
func NewBrokers(entries []Entry) Brokers {
	c := Brokers{texts: slices.Clone(defaultTexts)}
	for s := range AllOfBrokers {
		r, _ := s.rule()
		c.Value[s], c.source[s] = r.value, DefaultConfig
	}
	c.static = c.Value
	for i := range entries {
		s, v, wrong := c.Parse(&entries[i])
		if wrong != "" {
			panic("setting: " + wrong)
		}
		c.SetStatic(s, v, entries[i].Unset)
		c.Value[s] = c.static[s]
	}
	c.widenBounds()
	// A new cluster copies min.insync.replicas from the static config of its first controller into a dynamic
	// setting (KIP-966).
	c.Set(0, BrokerMinISR, c.static[BrokerMinISR], false)
	return c
}

// Unshare makes a shallow copy independent of its original. Afterwards, a change to one does not affect the other.
func (c *Brokers) Unshare() {
	c.own, c.texts = append(c.own[:0:0], c.own...), slices.Clip(c.texts)
}

// CheckDefaults validates broker settings for cluster.Config.Defaults. It returns the first error text, or "" if
// all entries are valid and fit together. So pass all settings of the brokers in one call.
func CheckDefaults(entries []Entry) string {
	var c Brokers
	for i := range entries {
		if _, _, wrong := c.Parse(&entries[i]); wrong != "" {
			return wrong
		}
	}
	c = NewBrokers(entries)
	return c.conflict()
}

// longerUnitNames lists the settings in hours or minutes that are aliases of a setting in milliseconds. In Kafka
// they are read-only, and the setting in milliseconds takes precedence.
var longerUnitNames = [...]struct {
	name, ms string
	unit     int64
}{
	{"log.retention.hours", "log.retention.ms", 3_600_000}, {"log.retention.minutes", "log.retention.ms", 60_000},
	{"log.roll.hours", "log.roll.ms", 3_600_000}, {"log.roll.jitter.hours", "log.roll.jitter.ms", 3_600_000},
}

// Parse returns the setting and the value of an entry. If the entry is invalid, wrong is the error text.
func (c *Brokers) Parse(entry *Entry) (s OfBroker, v int64, wrong string) {
	for _, l := range longerUnitNames {
		if l.name != entry.Name {
			continue
		}
		n, err := strconv.ParseInt(entry.Value, 10, 32)
		if err != nil && !entry.Unset {
			return 0, 0, invalidValue(entry, "Not a number of type INT")
		}
		entry = &Entry{Name: l.ms, Value: strconv.FormatInt(max(n*l.unit, -1), 10), Unset: entry.Unset}
		break
	}
	s, ok := BrokerNamed(entry.Name)
	if !ok {
		return 0, 0, "Unknown broker config name, or one that is not modelled: " + entry.Name
	}
	r, _ := s.rule()
	switch {
	case entry.Unset:
		return s, 0, ""
	case r.flags&ruleText != 0:
		c.texts = append(c.texts, entry.Value)
		return s, int64(len(c.texts) - 1), ""
	}
	if v, wrong = r.parse(entry.Value); wrong != "" {
		wrong = invalidValue(entry, wrong)
	}
	return s, v, wrong
}

// TextBytes returns the approximate memory use of the free-text values, in bytes.
func (c *Brokers) TextBytes() (bytes int64) {
	for _, text := range c.texts {
		bytes += int64(len(text))
	}
	return bytes
}

// DropTexts frees the free-text values that no setting refers to any more.
func (c *Brokers) DropTexts() {
	kept := slices.Clone(defaultTexts)
	keep := func(v *int64) {
		if *v >= int64(len(defaultTexts)) {
			kept = append(kept, c.texts[*v])
			*v = int64(len(kept) - 1)
		}
	}
	for s := range AllOfBrokers {
		if r, _ := s.rule(); r.flags&ruleText == 0 {
			continue
		}
		keep(&c.Value[s])
		keep(&c.static[s])
		for i := range c.own {
			if c.own[i].setting == s {
				keep(&c.own[i].value)
			}
		}
	}
	c.texts = kept
}

// At returns the value of a setting on one broker, and the source of that value. Broker 0 means the cluster-wide
// value.
func (c *Brokers) At(broker int32, s OfBroker) (v int64, from Source) {
	v, from = c.static[s], c.source[s]
	for i := range c.own {
		switch o := &c.own[i]; {
		case o.setting != s || o.broker != 0 && o.broker != broker:
		case o.broker == 0 && from != DynamicBroker:
			v, from = o.value, DynamicDefaultBroker
		case o.broker != 0:
			v, from = o.value, DynamicBroker
		}
	}
	return v, from
}

// IsSet reports whether the brokers have started with a value for a setting, and not with its default.
func (c *Brokers) IsSet(s OfBroker) bool { return c.source[s] != DefaultConfig }

// Set sets a dynamic setting for one broker, or for all brokers if broker is 0. If unset is true, it removes the
// dynamic setting.
func (c *Brokers) Set(broker int32, s OfBroker, v int64, unset bool) {
	i := lists.Index(len(c.own), func(i int) bool { return c.own[i].broker == broker && c.own[i].setting == s })
	switch {
	case i >= 0 && unset:
		c.own = lists.RemoveAt(c.own, i)
	case i >= 0:
		c.own[i].value = v
	case !unset:
		c.own = append(c.own, ownSetting{broker, s, v})
	}
}

// TopicDefaults returns the settings of a topic that overrides nothing.
func (c *Brokers) TopicDefaults() *Topic {
	d := &Topic{}
	copy(d.Value[:], c.Value[ofBrokers:])
	return d
}

// SetStatic changes a static setting of all brokers, as a restart with an edited config file would.
func (c *Brokers) SetStatic(s OfBroker, v int64, unset bool) {
	if c.static[s], c.source[s] = v, StaticBroker; unset {
		r, _ := s.rule()
		c.static[s], c.source[s] = r.value, DefaultConfig
	}
}

// Enforce recomputes the field Value from the static and dynamic settings. If the cluster has one broker, pass its
// id as the parameter only; that broker's settings then count as cluster-wide. Otherwise pass 0.
func (c *Brokers) Enforce(only int32) {
	for s := range AllOfBrokers {
		c.Value[s], _ = c.At(only, s)
	}
}

// Text returns the value of a free-text setting.
func (c *Brokers) Text(s OfBroker) string { return c.texts[c.Value[s]] }

// Describe returns the settings of a broker, sorted by name. Broker 0 means the cluster-wide settings.
func (c *Brokers) Describe(broker int32) (l []Described) {
	for s := range AllOfBrokers {
		r, name := s.rule()
		if name == "" {
			continue // this topic setting has no broker-level default
		}
		v, source := c.At(broker, s)
		text := ""
		if r.flags&ruleText != 0 {
			text = c.texts[v]
		} else {
			text = r.text(v)
		}
		d := r.describe(name, text, source)
		d.ReadOnly = !s.IsDynamic()
		l = append(l, d)
	}
	lists.SortBy(len(l), func(i, j int) bool { return l[i].Name < l[j].Name }, func(i, j int) { l[i], l[j] = l[j], l[i] })
	return l
}
