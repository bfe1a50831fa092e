package cluster

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// hasBroker reports whether a broker with this id exists. Id 0 means all brokers and is always valid.
func (e *Engine) hasBroker(id int32) bool { return id == 0 || e.brokerAt(id) != nil }

func (h *handler) AlterBrokerConfig(c *protocol.AlterBrokerConfig, req protocol.Request) {
	e := (*Engine)(h)
	defer e.settings.DropTexts()
	code, wrong := protocol.None, ""
	if !e.hasBroker(c.Broker) {
		code = protocol.InvalidRequest
	}
	for i := 0; i < len(c.Entries) && code == protocol.None; i++ {
		code, wrong = e.checkBrokerSetting(c, &c.Entries[i])
	}
	if code != protocol.None {
		e.k.Refuse(req, code, wrong)
		return
	}
	b := &e.settings
	minimum, _ := b.At(0, config.BrokerMinISR)
	for i := range c.Entries {
		entry := &c.Entries[i]
		s, v, _ := b.Parse(entry)
		if c.Static {
			b.SetStatic(s, v, entry.Unset)
		} else {
			b.Set(c.Broker, s, v, entry.Unset)
		}
		ev := protocol.Event{Kind: protocol.KindBrokerConfigAltered, Session: req.From, Aux: int64(c.Broker), Bytes: entry.Bytes()}
		if c.Static {
			ev.Epoch = 1
		}
		e.k.Emit(ev)
		for i := range e.cluster.brokers {
			if id := e.cluster.brokers[i].id; s == config.LogCleanerBackoffMs && len(e.topics.byID) > 1 && (c.Broker == 0 || c.Broker == id) {
				e.watchCleaner(id)
			}
		}
	}
	e.reconfigure()
	e.updateAccessFlags()
	if now, _ := b.At(0, config.BrokerMinISR); now != minimum {
		e.eachPartition(e.forgetEligible)
	}
	e.k.Reply(req, protocol.None, nil)
}

// checkBrokerSetting validates a change of a broker setting. It returns an error code and message, or None.
func (e *Engine) checkBrokerSetting(c *protocol.AlterBrokerConfig, entry *protocol.ConfigEntry) (code protocol.Code, wrong string) {
	s, _, wrong := e.settings.Parse(entry)
	_, ok := config.BrokerNamed(entry.Name)
	switch {
	case wrong != "" && c.Static:
		return protocol.InvalidConfig, wrong
	case !c.Static && (!ok || !s.IsDynamic()):
		return protocol.InvalidRequest, "Cannot update these configs dynamically: [" + entry.Name + "]"
	case wrong != "":
		return protocol.InvalidRequest, wrong
	// The controller needs one cluster-wide value to compute the ELR; see eligibleReplicas.
	case s == config.BrokerMinISR && !c.Static && c.Broker != 0:
		return protocol.InvalidConfig, "Broker-level min.insync.replicas cannot be altered while ELR is enabled."
	case s == config.BrokerMinISR && !c.Static && entry.Unset:
		return protocol.InvalidConfig, "Cluster-level min.insync.replicas cannot be removed while ELR is enabled."
	case c.Broker != 0 && s.IsClusterWide() && !entry.Unset && e.onlyBroker() == 0:
		return protocol.InvalidConfig, entry.Name + " is the same for all brokers here. Set it for all of them."
	case c.Broker != 0 && c.Static:
		return protocol.InvalidRequest, entry.Name + " in server.properties is the same for all brokers here: set it for all of them"
	}
	return protocol.None, ""
}

// onlyBroker returns the broker's id in a cluster of one broker. Otherwise it returns 0, which means all brokers.
func (e *Engine) onlyBroker() int32 {
	if len(e.cluster.brokers) == 1 {
		return protocol.FirstBroker
	}
	return 0
}

// reconfigure applies the current broker settings and updates the topic defaults that derive from them. In a
// cluster of one broker, that broker's own settings apply to the whole cluster.
func (e *Engine) reconfigure() {
	e.settings.Enforce(e.onlyBroker())
	for _, t := range e.topics.byID {
		if t != nil {
			t.config.ApplyDefaults(&e.settings)
		}
	}
	e.eachPartition(e.applyLeaderDefaults)
}

func (h *handler) DescribeBrokerConfigs(c *protocol.DescribeBrokerConfigs, req protocol.Request) {
	e := (*Engine)(h)
	if !e.hasBroker(c.Broker) {
		e.k.Reply(req, protocol.InvalidRequest, nil)
		return
	}
	list := e.BrokerConfigs(c.Broker)
	if c.Broker != 0 {
		id := strconv.Itoa(int(c.Broker))
		list = append(list, config.Fixed("broker.id", id, config.Int), config.Fixed("node.id", id, config.Int), config.Fixed("log.dirs", protocol.DefaultLogDir, config.List))
		if rack := e.brokerAt(c.Broker).rack; rack != "" {
			list = append(list, config.Fixed("broker.rack", rack, config.String))
		}
		lists.SortBy(len(list), func(i, j int) bool { return list[i].Name < list[j].Name }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	e.k.Reply(req, protocol.None, &protocol.DescribeConfigsReply{Entries: list})
}

// BrokerConfigs returns the settings of a broker, sorted by name. Id 0 returns the cluster-wide settings.
func (e *Engine) BrokerConfigs(id int32) []protocol.DescribedConfig { return e.settings.Describe(id) }

// missingTopicCode returns the error code for a topic that does not exist. The code depends on whether the name is
// valid.
func missingTopicCode(name string) protocol.Code {
	if protocol.ValidTopicName(name) {
		return protocol.UnknownTopicOrPartition
	}
	return protocol.InvalidTopic
}

func (h *handler) AlterConfig(c *protocol.AlterConfig, req protocol.Request) {
	e := (*Engine)(h)
	t := e.topicNamed(c.Topic)
	if t == nil {
		e.k.Reply(req, missingTopicCode(c.Topic), nil)
		return
	}
	cfg, wrong := t.config.With(c.Entries, e.settings.TopicDefaults())
	if wrong != "" {
		e.k.Refuse(req, protocol.InvalidConfig, wrong)
		return
	}
	minimum := t.config.Value[config.MinISR]
	t.config = cfg
	for _, p := range t.partitions {
		e.applyLeaderDefaults(p)
		if cfg.Value[config.MinISR] != minimum {
			e.forgetEligible(p)
		}
	}
	for _, entry := range c.Entries {
		e.emitConfig(req.From, t, entry)
	}
	e.k.Reply(req, protocol.None, nil)
}

func (h *handler) DescribeConfigs(c *protocol.DescribeConfigs, req protocol.Request) {
	e := (*Engine)(h)
	t := e.topicNamed(c.Topic)
	if t == nil {
		e.k.Reply(req, missingTopicCode(c.Topic), nil)
		return
	}
	e.k.Reply(req, protocol.None, &protocol.DescribeConfigsReply{Entries: e.configsAt(req.Broker, t)})
}

// TopicConfigs returns the settings of a topic, sorted by name. It returns nil if the topic does not exist.
func (e *Engine) TopicConfigs(topic string) (list []protocol.DescribedConfig) {
	t := e.topicNamed(topic)
	if t == nil {
		return nil
	}
	return e.configsAt(0, t)
}

// configsAt returns a topic's settings with the defaults of one broker, or with the cluster-wide defaults if
// broker is 0.
func (e *Engine) configsAt(broker int32, t *topic) []protocol.DescribedConfig {
	return t.config.Describe(&e.settings, max(broker, e.onlyBroker()))
}
