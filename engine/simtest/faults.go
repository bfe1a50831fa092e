package simtest

import (
	"slices"
	"strings"

	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// trouble returns the script lines of the next random fault, or nil for a round without a fault.
func (r *run) trouble() []string {
	if r.chanceOf(r.plan.calm) {
		return nil
	}
	if missing := r.deletedTopics(); missing != nil && (len(missing) == len(r.plan.topics) || r.chanceOf(300)) {
		return []string{createLine(pickOne(r, missing))}
	}
	switch n := r.randomBelow(100); {
	case n < 30:
		return r.consumerTrouble()
	case n < 38:
		return r.producerTrouble()
	case n < 42:
		return []string{"topic partitions " + r.grownTopic()}
	case n < 54 && len(r.world.Consumers())+len(r.world.Producers()) > 0:
		return []string{r.linkTrouble()}
	case n < 74 && r.plan.brokers > 1:
		return r.brokerTrouble()
	}
	return r.featureTrouble()
}

// deletedTopics returns the topics of the plan that currently do not exist.
func (r *run) deletedTopics() (list []topic) {
	for _, t := range r.plan.topics {
		if _, ok := r.world.Engine().Topic(t.name); !ok {
			list = append(list, t)
		}
	}
	return list
}

// existingTopic returns a random topic that is not deleted. The method trouble ensures that at least one such
// topic exists.
func (r *run) existingTopic() topic {
	for {
		t := pickOne(r, r.plan.topics)
		if _, ok := r.world.Engine().Topic(t.name); ok || r.world.Now() == 0 {
			return t
		}
	}
}

func createLine(t topic) string { return "topic create " + t.name + t.settings }

// linkTrouble returns a script line that adds or ends a network fault or clock skew of a random client.
func (r *run) linkTrouble() string {
	client := r.client()
	at := client
	if r.chanceOf(500) {
		at += " " + r.broker()
	}
	switch r.randomBelow(9) {
	case 0:
		return "link drop " + at + " " + r.pick("5%", "30%", "0%")
	case 1:
		return "link duplicate " + at + " " + r.pick("10%", "0%")
	case 2:
		return "link reorder " + at + " " + r.pick("10%", "50%", "0%")
	case 3:
		return "link delay " + at + " " + r.pick("10%", "0%") + " by=" + r.pick("500ms", "5s")
	case 4:
		return "link jitter " + at + " " + r.pick("20ms", "200ms", "0ms")
	case 5:
		return "skew " + client + " " + r.pick("-5s", "+5s", "+0s")
	case 6:
		return "link heal " + at
	}
	return "link cut " + at + r.pick("", " direction=out", " direction=in")
}

// client returns the name of a random consumer or producer. At least one must exist.
func (r *run) client() string {
	consumers, producers := r.world.Consumers(), r.world.Producers()
	if len(consumers) > 0 && (r.chanceOf(500) || len(producers) == 0) {
		return pickOne(r, consumers).Name
	}
	return pickOne(r, producers).Name
}

func (r *run) broker() string {
	return itoa(int64(protocol.FirstBroker) + r.randomBelow(r.plan.brokers))
}

// brokerTrouble returns script lines for a random fault of a broker, or of the network between two brokers.
func (r *run) brokerTrouble() []string {
	id := r.broker()
	switch r.randomBelow(16) {
	case 0:
		return []string{"link heal " + id + " " + r.broker()}
	case 1:
		return []string{"elect preferred"}
	case 2:
		return []string{r.reassignment()}
	case 3, 4, 5:
		return []string{"link cut " + id + " " + r.broker() + r.pick("", " direction=out", " direction=in")}
	}
	f := pickOne(r, brokerFaults)
	if r.chanceOf(400) {
		return endingLines(f, id)
	}
	line, _ := strings.CutSuffix(f.Line, " unsynced")
	if r.plan.unsynced {
		line = f.Line
	}
	return []string{onBroker(line, id)}
}

// brokerFaults holds the entries of script.Faults that affect a broker.
var brokerFaults = slices.DeleteFunc(slices.Clone(script.Faults[:]), func(f script.Fault) bool { return !strings.HasPrefix(f.Line, "broker ") })

// endingLines returns the script lines that end the fault f on the broker id.
func endingLines(f script.Fault, id string) []string {
	return strings.Split(onBroker(f.Ends, id), "\n")
}

// onBroker replaces the example broker 102 in lines from script.Faults with id.
func onBroker(lines, id string) string { return strings.ReplaceAll(lines, " 102", " "+id) }

// reassignment returns a script line that reassigns a random partition, sometimes of an internal topic.
func (r *run) reassignment() string {
	t := pickOne(r, r.plan.topics)
	name := t.name
	if r.chanceOf(200) {
		name = r.pick(protocol.OffsetsTopic, protocol.TransactionsTopic)
	}
	view, _ := r.world.Engine().Topic(name)
	at := name + "-" + itoa(r.randomBelow(max(1, int64(view.Partitions))))
	if r.chanceOf(150) {
		return "reassign " + at + " cancel"
	}
	first, count := r.randomBelow(r.plan.brokers), 1+r.randomBelow(min(3, r.plan.brokers))
	if strings.Contains(t.settings, "min.insync.replicas=2") || name != t.name {
		count = max(count, 2)
	}
	list := ""
	for i := range count {
		list += "," + itoa(int64(protocol.FirstBroker)+(first+i)%r.plan.brokers)
	}
	return "reassign " + at + " " + list[1:]
}

// grownTopic returns the name of a random topic and a partition count above its current count.
func (r *run) grownTopic() string {
	name := r.existingTopic().name
	t, _ := r.world.Engine().Topic(name)
	return name + " " + itoa(int64(t.Partitions)+1+r.randomBelow(2))
}

// consumerTrouble returns a script line that adds a consumer, or changes the state of a random consumer.
func (r *run) consumerTrouble() []string {
	list := r.world.Consumers()
	if len(list) == 0 || r.randomBelow(8) == 0 && len(list) < 10 {
		return []string{r.anotherConsumer("n" + itoa(int64(r.world.Now())))}
	}
	c := pickOne(r, list)
	line := "consumer "
	switch c.State() {
	case sim.Running:
		line += r.pick("crash", "freeze", "leave", "restart", "stop", "poll", "remove", "freeze")
	case sim.Frozen:
		line += r.pick("thaw", "thaw", "restart", "crash")
	default:
		line += "restart"
	}
	return []string{line + " " + c.Name}
}

// anotherConsumer returns a script line that adds a consumer of any kind that the seed uses.
func (r *run) anotherConsumer(name string) string {
	switch n := r.randomBelow(10); {
	case n < 3 && r.plan.worker:
		return r.worker(name, r.pick(r.plan.outputs...))
	case n < 5 && r.plan.share:
		return r.shareConsumer(name)
	}
	return r.consumer(name)
}

func (r *run) producerTrouble() []string {
	list := r.world.Producers()
	if r.plan.txn && len(list) < 8 && (len(list) == 0 || r.chanceOf(250)) {
		// Reuse a transactional.id, which turns its current producer into a zombie.
		return []string{r.transactionalProducer("z"+itoa(int64(r.world.Now())), r.pick(r.plan.txns...))}
	}
	if len(list) == 0 {
		return []string{r.producer("q" + itoa(int64(r.world.Now())))}
	}
	p := pickOne(r, list)
	line := "producer "
	switch {
	case p.State() == sim.Frozen:
		line += r.pick("thaw", "thaw", "crash")
	case p.Config().TransactionalID != "":
		line += r.pick("pause", "resume", "resume", "freeze", "freeze", "crash")
	default:
		line += r.pick("pause", "resume", "resume", "freeze")
	}
	return []string{line + " " + p.Name}
}
