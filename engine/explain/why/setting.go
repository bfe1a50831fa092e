package why

import (
	"slices"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

func (q *query) settings(list []client.Setting, owner string, names []string) {
	for i := range list {
		if s := &list[i]; slices.Contains(names, s.Name) {
			q.put(settingLine, s.Name, s.Value, s.Default, owner)
		}
	}
}

func (q *query) producerSettings(p *sim.Producer, names ...string) {
	q.settings(p.Config().Settings(), "producer "+p.Name, names)
}

// consumerSettings adds the named settings of a consumer to the answer. Some group protocols configure a setting
// on the broker instead of the consumer. In that case it adds the broker's setting.
func (q *query) consumerSettings(c *sim.Consumer, names ...string) {
	cfg, group := c.Config(), "group.consumer."
	if cfg.Share {
		group = "group.share."
	}
	var own, brokers []string
	for _, name := range names {
		if cfg.Has(name) {
			own = append(own, name)
		} else {
			brokers = append(brokers, group+name)
		}
	}
	q.settings(cfg.Settings(), "consumer "+c.Name, own)
	q.brokerSettings(0, brokers...)
}

func (q *query) configs(list []protocol.DescribedConfig, owner string, names []string) {
	for i := range list {
		if c := &list[i]; slices.Contains(names, c.Name) {
			q.put(settingLine, c.Name, c.Value, c.Kafka, owner)
		}
	}
}

func (q *query) topicSettings(topic string, names ...string) {
	q.configs(q.e.TopicConfigs(topic), "topic "+topic, names)
}

// brokerSettings writes the named settings of a broker. Broker 0 means the defaults for all brokers.
func (q *query) brokerSettings(broker int32, names ...string) {
	owner := "broker all"
	if broker != 0 {
		owner = "broker " + itoa(broker)
	}
	q.configs(q.e.BrokerConfigs(broker), owner, names)
}
