package twin

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/sim"
)

// describeConsumers adds the steps that concern a group. Only its operator knows how its consumers are started and
// configured, so most commands are shell comments.
func (s *stage) describeConsumers(a *action, all *steps) {
	if len(s.groups) == 0 {
		return
	}
	group := s.groups[0].Name
	if len(all.skipped) > 0 {
		s.describeSkip(a, all.skipped)
	} else if len(all.restarted) > 0 {
		s.describeRestart(a, all.restarted)
	}
	if len(all.ended) > 0 {
		a.add(sim.Say("Kill {0}", memberList(all.ended)), "# kill -9 the process of "+shellWord(memberList(all.ended)))
	}
	if all.added > 0 {
		s.describeAdded(a, all.added)
	}
	for _, set := range all.settings {
		if set.Name == "threads" {
			a.add(sim.Say("Process in {0} threads", set.Value), "# change the consumers of "+shellWord(group)+": one thread for each partition, at most "+set.Value)
			a.once, a.needsCode = sim.Say("works once the new code runs"), true
		} else {
			a.add(sim.Say("Set {0}", set.Name+"="+set.Value), set.Name+"="+set.Value+"  # in the settings of the consumers of "+shellWord(group))
		}
		if set.Name == "isolation.level" {
			a.warning = sim.Say("the group then also reads aborted records")
		}
	}
	if all.speedup > 0 {
		factor := strconv.FormatFloat(all.speedup, 'f', 1, 64)
		a.add(sim.Say("Process {0} times as fast", factor), "# make the consumers of "+shellWord(group)+" "+factor+" times as fast")
		a.once, a.needsCode = sim.Say("works once the new code runs"), true
	}
	switch {
	case s.Cause.Kind == diagnosis.Unread:
		a.once = sim.Say("works once the consumers run and keep up")
	case s.hung && len(all.skipped) == 0:
		a.once = sim.Say("works if the consumer only hangs")
	}
}

func memberList(readers []*reader) string {
	var names []string
	for _, r := range readers {
		names = append(names, r.member)
	}
	slices.Sort(names)
	return strings.Join(slices.Compact(names), ", ")
}

func (s *stage) describeRestart(a *action, readers []*reader) {
	var groups []string
	for _, r := range readers {
		groups = append(groups, r.group)
	}
	names := strings.Join(slices.Compact(groups), ", ")
	switch {
	case s.Cause.Kind == diagnosis.Unread:
		a.add(sim.Say("Start the consumers of {0}", names), "# start the consumers of "+shellWord(names))
	case len(readers) == len(s.consumers):
		a.add(sim.Say("Restart the consumers of {0}", names), "# restart all consumers of "+shellWord(names))
	default:
		a.add(sim.Say("Restart {0}", memberList(readers)), "# restart the process of "+shellWord(memberList(readers)))
	}
}

// describeAdded adds new consumers. If the twin has only a part of the group, the real group grows in proportion.
func (s *stage) describeAdded(a *action, added int) {
	g := s.groups[0]
	if len(g.Members) == 0 {
		total := strconv.Itoa((len(s.consumers) + added) * len(g.Progress) / len(s.progressOf(g)))
		a.add(sim.Say("Run {0} consumers", total), "# run "+total+" consumers with group.id="+shellWord(g.Name))
		return
	}
	added = (added*len(g.Members) + len(s.consumers) - 1) / len(s.consumers)
	label := sim.Say("Add {0} consumers", strconv.Itoa(added))
	if added == 1 {
		label = sim.Say("Add a consumer")
	}
	a.add(label, fmt.Sprintf("# raise the number of consumers with group.id=%s from %d to %d", shellWord(g.Name), len(g.Members), len(g.Members)+added))
}

// describeSkip adds a reset of the cause's group to the end of the given partitions.
func (s *stage) describeSkip(a *action, parts []*part) {
	group := s.groups[0].Name
	command := "kafka-consumer-groups" + s.serverFlag() + " --group " + shellWord(group)
	for _, topic := range s.topics {
		var numbers []string
		for _, p := range parts {
			if p.Topic == topic {
				numbers = append(numbers, strconv.Itoa(int(p.Partition)))
			}
		}
		if len(numbers) > 0 {
			command += " --topic " + shellWord(topic+":"+strings.Join(numbers, ","))
		}
	}
	if len(s.groups[0].Members) > 0 {
		a.commands = append(a.commands, "# stop all consumers of "+shellWord(group))
	}
	a.add(sim.Say("Skip all that waits"), command+" --reset-offsets --to-latest --execute", "# start the consumers of "+shellWord(group))
	a.warning = sim.Say("{0} are never processed", sim.Count(s.backlog(), "{0} record", "{0} records"))
}
