package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// Candidates returns the remedies that are worth a trial for causes[index], most promising first. causes must be
// the diagnosis of the cluster. The list begins with the cause's own remedies. It also has remedies that operators
// often try in vain, such as a restart, so that a trial can show that they do not help.
func Candidates(cluster *Cluster, causes []Cause, index int) (list []Remedy) {
	x, c := &examination{Cluster: cluster}, causes[index]
	c.Remedies = slices.Clone(c.Remedies)
	switch {
	case c.Kind < Disconnected:
		x.offerForBrokers(&c)
	case c.Kind == Disconnected:
		x.offerForLinks(&c)
	case c.Kind == Rejected:
		x.offerProducerRestart(&c)
	}
	for i := range x.Groups {
		if g := &x.Groups[i]; c.Kind >= Disconnected && slices.Contains(c.Groups, g.Name) {
			x.newGroupExam(g).offerForGroup(&c)
		}
	}
	offerTogether(&c, causes, index)
	for _, r := range c.Remedies {
		if !r.onlyWaits() && !lists.Has(list, func(o Remedy) bool { return o.Lines == r.Lines }) {
			list = append(list, r)
		}
	}
	return list
}

// onlyWaits reports whether a remedy only advances the clock. A trial of doing nothing covers such a remedy.
func (r *Remedy) onlyWaits() bool {
	return strings.HasPrefix(r.Lines, "advance ") && !strings.Contains(r.Lines, "\n")
}

// offerTogether offers the first remedies of causes[index] and of the other causes as one remedy. A group with two
// faults works again only when both have ended. Causes that are confined to other clients are left out.
func offerTogether(c *Cause, causes []Cause, index int) {
	var lines []string
	count := 0
	for i := range causes {
		o := &causes[i]
		related := i == index || len(o.Groups) == 0 && (o.Kind < Disconnected || len(o.Producers) == 0 || len(c.Groups) == 0) ||
			lists.Has(o.Groups, func(g string) bool { return slices.Contains(c.Groups, g) })
		if first := slices.IndexFunc(o.Remedies, func(r Remedy) bool { return !r.onlyWaits() }); related && first >= 0 && o.Kind.Harms() {
			lines, count = appendOnce(lines, o.Remedies[first].Lines), count+1
		}
	}
	if count > 1 {
		c.offer(texts.Say("Repair all {0} causes together", itoa(count)), lines...)
	}
}

// maxAlternatives is the largest number of brokers that get a candidate each.
const maxAlternatives = 3

// offerForBrokers offers the remedies for a cause in brokers or partitions.
func (x *examination) offerForBrokers(c *Cause) {
	sick := c.Brokers
	switch {
	case c.Kind == Down:
		x.offerStart(c, sick)
		for i := 0; i < len(sick) && len(sick) <= maxAlternatives; i++ {
			x.offerStart(c, sick[i:i+1])
		}
	case c.Kind == Silent:
		c.offer(texts.Say("Restart {0}", brokerPhrase(sick)), append(brokerLines("crash", sick, ""), brokerLines("start", sick, "")...)...)
	case c.Kind == Cut:
		// Either end of a cut can go. Choose the broker with the most cut links.
		worst := 0
		for i, id := range sick {
			if len(x.broker(id).CutFrom) >= len(x.broker(sick[worst]).CutFrom) {
				worst = i
			}
		}
		sick = sick[worst : worst+1]
		c.offer(texts.Say("Stop {0}", brokerPhrase(sick)), brokerLines("stop", sick, "")...)
	}
	if !lists.Has(c.Effects, func(e Effect) bool { return e.Kind != Late }) {
		return // all records flow, so only the broker itself needs a remedy
	}
	x.offerReplicasElsewhere(c, sick)
	x.offerSingleReplica(c)
	var restarts []string
	for i := range x.Groups {
		if g := x.newGroupExam(&x.Groups[i]); slices.Contains(c.Groups, g.Name) {
			restarts = append(restarts, consumerLines("restart", g.runningConsumers(), "")...)
		}
	}
	c.offer(texts.Say("Restart the consumers"), restarts...)
}

// offerStart offers to start brokers that are down. It first makes room on a full disk.
func (x *examination) offerStart(c *Cause, ids []int32) {
	full := lists.RemoveFunc(slices.Clone(ids), func(id int32) bool { return !x.broker(id).DiskFull })
	c.offer(texts.Say("Start {0}", brokerPhrase(ids)), append(brokerLines("disk-free", full, ""), brokerLines("start", ids, "")...)...)
}

// offerReplicasElsewhere offers to move the replicas of sick brokers to healthy brokers. A partition gets fewer
// replicas if too few healthy brokers are left. A partition without a leader stays, because a new replica has no
// source to copy from.
func (x *examination) offerReplicasElsewhere(c *Cause, sick []int32) {
	var healthy []int32
	for i := range x.Brokers {
		if b := &x.Brokers[i]; b.State == BrokerRunning && b.DelayMs < SlowMs && !slices.Contains(sick, b.ID) {
			healthy = append(healthy, b.ID)
		}
	}
	var lines []string
	for i := range x.Partitions {
		p := &x.Partitions[i]
		kept := brokersOf(p.replicasWhere(func(r Replica) bool { return slices.Contains(healthy, r.Broker) }))
		if p.Leader < 0 || len(healthy) == 0 || len(kept) == len(p.Replicas) {
			continue
		}
		for j := 0; j < len(healthy) && len(kept) < len(p.Replicas); j++ {
			kept = appendOnce(kept, healthy[(i+j)%len(healthy)]) // begin at another broker each time, to spread the replicas
		}
		lines = append(lines, "reassign "+p.TopicPartition.String()+" "+replicaList(kept))
	}
	for i := range x.Groups { // commits wait for a sick group coordinator, even if no partition of the user does
		g := &x.Groups[i]
		line := "reassign " + protocol.OffsetsTopic + "-" + itoa(g.Coordinator) + " "
		if len(lines) > 0 && slices.Contains(sick, g.Broker) && !lists.Has(lines, func(l string) bool { return strings.HasPrefix(l, line) }) {
			lines = append(lines, line+replicaList(healthy[:min(len(healthy), offsetsReplicas)]))
		}
	}
	c.offer(texts.Say("Move the replicas to {0}", brokerPhrase(healthy)), lines...)
}

// offsetsReplicas is Kafka's default for offsets.topic.replication.factor.
const offsetsReplicas = 3

// replicaList returns broker ids as the script command "reassign" takes them, such as "101,103".
func replicaList(ids []int32) string { return strings.ReplaceAll(BrokerList(ids), " ", "") }

// offerSingleReplica offers min.insync.replicas=1 for the topics that refuse writes. For partitions without a
// leader it adds an unclean election, because neither step helps alone.
func (x *examination) offerSingleReplica(c *Cause) {
	var lines []string
	leaderless := false
	for i := range x.Partitions {
		p := &x.Partitions[i]
		minimum, _ := p.required()
		alive := p.replicasWhere(func(r Replica) bool { return r.InSync && x.isRunning(r.Broker) })
		if leaderless = leaderless || p.Leader < 0; len(alive) < minimum && p.MinISR > 1 && p.Topic != protocol.OffsetsTopic {
			lines = appendOnce(lines, "topic config "+p.Topic+" min.insync.replicas=1")
		}
	}
	if leaderless {
		c.offer(texts.Say("Force an unclean election"), append(lines, "elect unclean")...)
	} else {
		c.offer(texts.Say("Accept a single replica"), lines...)
	}
}

// offerForLinks offers to do without the one broker that a client cannot reach.
func (x *examination) offerForLinks(c *Cause) {
	var ids []int32
	for _, l := range x.Links {
		if slices.Contains(c.Producers, l.Client) || lists.Has(c.Members, func(m MemberRef) bool { return m.Name == l.Client }) {
			ids = appendOnce(ids, l.Broker)
		}
	}
	if len(ids) == 1 && ids[0] != 0 && len(x.Brokers) > 1 {
		c.offer(texts.Say("Stop {0}", brokerPhrase(ids)), brokerLines("stop", ids, "")...)
		x.offerReplicasElsewhere(c, ids)
	}
}

// offerProducerRestart offers to restart a transactional producer. Setting the same id again starts a new process.
func (x *examination) offerProducerRestart(c *Cause) {
	for i := range x.Producers {
		if p := &x.Producers[i]; p.TransactionalID != "" && slices.Contains(c.Producers, p.Name) {
			c.offer(texts.Say("Start {0} again", p.Name), "producer set "+word(p.Name)+" transactional.id="+word(p.TransactionalID))
		}
	}
}
