package simtest

import (
	"slices"
	"strings"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// faultEndingLines returns the script lines that end the faults of brokers and networks, and pause the producers.
func (r *run) faultEndingLines() (lines []string) {
	for id := range r.plan.brokers {
		for _, f := range brokerFaults {
			for _, line := range endingLines(f, itoa(int64(protocol.FirstBroker)+id)) {
				if !slices.Contains(lines, line) {
					lines = append(lines, line)
				}
			}
		}
	}
	lines = append(lines, "link heal")
	if r.plan.guarded {
		lines = append(lines, "acl remove")
	}
	if r.plan.quotas {
		lines = append(lines, "quota user=User:ANONYMOUS producer_byte_rate= consumer_byte_rate=")
	}
	for _, t := range r.deletedTopics() {
		lines = append(lines, createLine(t))
	}
	for _, c := range r.world.Consumers() {
		lines = append(lines, "skew "+c.Name+" 0s")
		lines = append(lines, r.quotaRemovalLines(c.Name)...)
	}
	for _, p := range r.world.Producers() {
		lines = append(lines, "skew "+p.Name+" 0s", "producer pause "+p.Name)
		lines = append(lines, r.quotaRemovalLines(p.Name)...)
		if p.State() == sim.Frozen {
			lines = append(lines, "producer thaw "+p.Name)
		}
	}
	return lines
}

func (r *run) quotaRemovalLines(client string) []string {
	if !r.plan.quotas {
		return nil
	}
	return []string{"quota " + client + " producer_byte_rate= consumer_byte_rate="}
}

// healingLines returns the script lines that undo all remaining faults. The lines start all brokers a second time,
// because a broker refuses the first start command if it is still shutting down.
func (r *run) healingLines() (lines []string) {
	for id := range r.plan.brokers {
		lines = append(lines, "broker start "+itoa(int64(protocol.FirstBroker)+id))
	}
	if r.plan.tune {
		lines = append(lines, "broker config all message.max.bytes=")
		for _, t := range r.plan.topics {
			lines = append(lines, "topic config "+t.name+" max.message.bytes=")
		}
	}
	for _, c := range r.world.Consumers() {
		switch c.State() {
		case sim.Running:
			lines = append(lines, "consumer poll "+c.Name)
		case sim.Frozen:
			lines = append(lines, "consumer thaw "+c.Name, "consumer poll "+c.Name)
		case sim.Crashed:
			lines = append(lines, "consumer restart "+c.Name)
		}
		lines = append(lines, "consumer set "+c.Name+" process=0")
		if c.Config().App.FailEvery > 0 { // simulate a final deployment that fixes the bug
			lines = append(lines, "consumer set "+c.Name+" fail.every= deploy.every=")
		}
		if r.plan.meddle {
			lines = append(lines, r.resumeLines(c)...)
		}
		if cfg := c.Config(); cfg.Share && (cfg.App.Acknowledge == uint8(protocol.AckGap) || cfg.App.Acknowledge == uint8(protocol.AckRelease)) {
			// Remove this member, because it completes records late or never.
			lines = append(lines, "consumer leave "+c.Name)
		}
	}
	for i, name := range r.plan.shares {
		line := "share add heal" + itoa(int64(i)) + " group=" + name + " topics=" + r.plan.topics[0].name
		if len(r.plan.topics) > 1 {
			line += "," + r.plan.topics[1].name
		}
		lines = append(lines, line)
	}
	return lines
}

// noteClearedELR prepares the elections that a script line makes necessary. A change of min.insync.replicas clears
// the topic's eligible leader replicas and last known leaders (Kafka's ClearElrRecord). A partition without a leader
// then waits for an operator's unclean election, as in Kafka.
func (r *run) noteClearedELR(line string) {
	if !strings.Contains(line, " min.insync.replicas=") {
		return
	}
	r.checkEachPartition(func(t cluster.TopicView, p protocol.Partition) error {
		if v, _ := r.world.Engine().Partition(t.ID, p); v.Leader < 0 && strings.HasPrefix(line, "topic config "+t.Name+" ") {
			r.elections = append(r.elections, "elect unclean "+protocol.TopicPartition{Topic: t.Name, Partition: p}.String())
		}
		return nil
	})
}

// resumeLines returns the script lines that resume a consumer's paused partitions.
func (r *run) resumeLines(c *sim.Consumer) (lines []string) {
	for _, p := range c.View().Partitions {
		if p.Paused {
			lines = append(lines, "consumer resume "+c.Name+" "+protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String())
		}
	}
	return lines
}
