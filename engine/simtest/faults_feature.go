package simtest

import (
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// featureTrouble returns a random fault for one of the seed's optional features, or nil if no such feature is
// enabled.
func (r *run) featureTrouble() []string {
	var draws []func() string
	add := func(has bool, draw func() string) {
		if has {
			draws = append(draws, draw)
		}
	}
	p := &r.plan
	add(p.guarded, r.ruleTrouble)
	add(p.quotas, r.quotaTrouble)
	add(p.clean, r.cleanTrouble)
	add(p.renew, r.renewTrouble)
	add(p.tune, r.settingTrouble)
	add(p.meddle, r.meddleTrouble)
	if draws == nil {
		return nil
	}
	if line := pickOne(r, draws)(); line != "" {
		return []string{line}
	}
	return nil
}

// ruleTrouble returns a script line that adds or removes ACLs.
func (r *run) ruleTrouble() string {
	who := r.pick("alice", "ANONYMOUS", "ANONYMOUS")
	switch r.randomBelow(6) {
	case 0, 1:
		return "acl remove"
	case 2:
		return "acl " + r.pick("allow", "deny") + " " + who + " " + r.pick("Read", "Write", "All") + " topic:" + r.existingTopic().name
	case 3:
		return "acl deny " + who + " " + r.pick("Read", "Describe") + " group:" + pickOne(r, r.plan.groups).name
	case 4:
		return "acl deny " + who + " Write transactional-id:*"
	}
	return "acl allow " + who + " All topic:" + r.existingTopic().name
}

func (r *run) quotaTrouble() string {
	limit := r.pick("producer_byte_rate", "consumer_byte_rate") + "=" + r.pick("50", "1000", "20000", "")
	if r.chanceOf(300) {
		return "quota user=User:ANONYMOUS " + limit
	}
	return "quota " + r.client() + " " + limit
}

// cleanTrouble returns a script line that deletes records, or sends a tombstone for the log cleaner.
func (r *run) cleanTrouble() string {
	name, p := r.randomPartition()
	v, _ := r.world.Engine().Partition(r.id(name), p)
	at := protocol.TopicPartition{Topic: name, Partition: p}.String()
	switch {
	case r.chanceOf(400):
		return "send " + name + " key=" + r.pick("k1", "k2", "k3") + " value=null"
	case r.chanceOf(300):
		return "records delete " + at + " latest"
	}
	return "records delete " + at + " " + itoa(int64(v.LogStart)+r.randomBelow(1+max(0, int64(v.HighWatermark-v.LogStart))))
}

func (r *run) id(name string) protocol.TopicID {
	t, _ := r.world.Engine().Topic(name)
	return t.ID
}

// randomPartition returns a random partition of an existing topic.
func (r *run) randomPartition() (string, protocol.Partition) {
	name := r.existingTopic().name
	t, _ := r.world.Engine().Topic(name)
	return name, protocol.Partition(r.randomBelow(int64(t.Partitions)))
}

// renewTrouble returns a script line that deletes a topic. The method trouble may recreate the topic later.
func (r *run) renewTrouble() string { return "topic delete " + r.existingTopic().name }

// settingTrouble returns a script line that changes a broker or topic setting during the run.
func (r *run) settingTrouble() string {
	if r.chanceOf(300) {
		return "broker config all " + r.pick("log.cleaner.backoff.ms=500", "log.cleaner.backoff.ms=", "message.max.bytes=300", "message.max.bytes=",
			"transaction.partition.verification.enable=false", "transaction.partition.verification.enable=")
	}
	return "topic config " + r.existingTopic().name + " " + r.pick("retention.ms=5000", "retention.ms=", "internal.segment.bytes=500", "internal.segment.bytes=",
		"max.message.bytes=200", "max.message.bytes=", "message.timestamp.type=LogAppendTime", "message.timestamp.type=",
		"unclean.leader.election.enable=true", "unclean.leader.election.enable=", "min.insync.replicas=1", "segment.ms=1000", "flush.messages=1")
}

// meddleTrouble returns a script line for a manual change: it resets or deletes a group's offsets, or makes a
// consumer commit, pause, resume or seek.
func (r *run) meddleTrouble() string {
	name, p := r.randomPartition()
	at := protocol.TopicPartition{Topic: name, Partition: p}.String()
	v, _ := r.world.Engine().Partition(r.id(name), p)
	g := pickOne(r, r.plan.groups).name
	switch r.randomBelow(6) {
	case 0:
		return "group delete " + g
	case 1:
		return "group reset " + g + " " + at + " " + r.pick("earliest", "latest")
	case 2:
		return "group forget " + g + " " + at
	}
	for _, c := range r.world.Consumers() {
		if c.State() != sim.Running || r.chanceOf(500) {
			continue
		}
		switch r.randomBelow(4) {
		case 0:
			return "consumer commit " + c.Name
		case 1:
			return "consumer pause " + c.Name + " " + at
		case 2:
			return "consumer resume " + c.Name + " " + at
		}
		return "consumer seek " + c.Name + " " + at + " " + itoa(int64(v.LogStart)+r.randomBelow(1+max(0, int64(v.HighWatermark-v.LogStart))))
	}
	return ""
}
