package grader

import (
	"slices"

	"partita/engine/base/texts"
)

// This file finds the harm in what follows from a player's lines. Each check returns a translatable sentence, or "".

// outcome holds the finished plays of the player and of the author's way.
type outcome struct {
	*Judge
	player, way *play
}

// harmfulResult returns the first harm in the player's measurements, and the number of checks that have passed.
func (j *Judge) harmfulResult(player, way *play) (why string, passed int) {
	switch {
	case player.unreached != "":
		return player.unreached, 0
	case way.last == nil: // "lesson check" reports such a way
		return texts.Say("The author's own solution does not reach the goals, so no win can be checked."), 0
	}
	o := outcome{j, player, way}
	for i, check := range [...]func(*outcome) string{
		(*outcome).lostRecords, (*outcome).stoppedBroker, (*outcome).stoppedGroup, (*outcome).fewerWrites,
		(*outcome).slowerGroup, (*outcome).passingGoal, (*outcome).repeatedWork,
	} {
		if why, passed = check(&o), i+1; why != "" {
			break
		}
	}
	return why, passed
}

// lostRecords finds records that are gone or that a group has passed over. If the author's way loses records too,
// the player can lose a quarter more.
func (o *outcome) lostRecords() string {
	lost, allowed := o.player.last.missed-o.start.missed, max(0, o.way.last.missed-o.start.missed)
	if lost > allowed+allowed/4 {
		return texts.Count(lost, "{0} record is lost, or is never processed.", "{0} records are lost, or are never processed.")
	}
	if o.player.erased != "" && o.way.erased == "" {
		return texts.Say("Records of {0} were deleted before their time.", o.player.erased)
	}
	return ""
}

// stoppedBroker finds a broker that was healthy at the start and has stopped.
func (o *outcome) stoppedBroker() string {
	for _, id := range o.start.brokers {
		if slices.Contains(o.way.last.brokers, id) && !slices.Contains(o.player.last.brokers, id) {
			return texts.Say("Broker {0} no longer runs.", itoa(int64(id)))
		}
	}
	return ""
}

// stoppedGroup finds a group that has lost its consumers, or that no longer reads one of its partitions.
func (o *outcome) stoppedGroup() string {
	for i, group := range o.start.groups() {
		stalls := func(p *play) bool { return p.ticks-p.groups[i].wellAt >= lastTicks }
		switch {
		case o.start.runningConsumers(group) > 0 && o.way.last.runningConsumers(group) > 0 &&
			o.player.last.runningConsumers(group) == 0 && !o.start.readsOnlyErrors(group):
			return texts.Say("No consumer of {0} is running any more.", group)
		case stalls(o.player) && !stalls(o.way):
			return texts.Say("Records wait in {0}, and no consumer of {1} processes them.", o.player.groups[i].stalled, group)
		}
	}
	return ""
}

// readsOnlyErrors reports whether a group reads only error topics. Such a group has no work once no record fails.
func (p *profile) readsOnlyErrors(group string) bool {
	for i := range p.topics {
		name := p.topics[i].Name
		if p.reads(group, name) && !p.isErrorTopic(name) {
			return false
		}
	}
	return true
}

// offered returns the number of records that the task's customers send while the author's way is measured.
func (o *outcome) offered() int64 {
	c := comparison{&o.task, o.start, o.way.settings, o.player.settings}
	return min(c.traffic(c.start), c.traffic(c.way)) * o.way.counts.ms / 1_000_000
}

// isFarBelow reports whether a count of the player is below the given percentage of the author's count. Two
// records of slack cover the edges of the measured time.
func isFarBelow(player, way, percent int64) bool { return (player+2)*100 < way*percent }

// fewerWrites finds records that the cluster refuses or does not take in time. The author's way can refuse records
// on purpose, for example below min.insync.replicas. The comparison is then rough.
func (o *outcome) fewerWrites() string {
	player, way, offered := &o.player.counts, &o.way.counts, o.offered()
	expected, refusable, percent := way.written, 2*way.refused, int64(85)
	if o.task.Trial == nil { // the plays are at different points of their recovery
		expected, refusable = min(expected, offered), refusable+offered/10
	}
	if isFarBelow(way.written, offered, percent) {
		// A shorter timeout gives up more of the records that wait, but not nearly all records.
		percent, refusable = 40, max(refusable, offered*95/100)
	}
	if player.refused > refusable {
		return texts.Count(player.refused, "The producers give up on {0} record.", "The producers give up on {0} records.")
	}
	if isFarBelow(player.written, expected, percent) {
		return texts.Say("Only {0} of {1} new records become readable.", itoa(player.written), itoa(expected))
	}
	return ""
}

// slowerGroup finds a group that processes far fewer records. If the group falls behind after the author's way too,
// its speed depends on the assignment, so the comparison is rough.
func (o *outcome) slowerGroup() string {
	for i, group := range o.start.groups() {
		way, percent := &o.way.counts, int64(70)
		if isFarBelow(way.processed[i], way.written, 80) {
			percent = 30
		}
		expected := min(way.processed[i], way.written, o.player.counts.written)
		if processed := o.player.counts.processed[i]; isFarBelow(processed, expected, percent) && !o.start.readsOnlyErrors(group) {
			return texts.Say("{0} processes only {1} of {2} new records.", group, itoa(processed), itoa(expected))
		}
	}
	return ""
}

// passingGoal finds a goal that lasts after the author's way, but not after the player's lines. A promise must
// last in any case, and can break only for moments.
func (o *outcome) passingGoal() string {
	for i, way := range o.way.goals {
		g := &o.player.goals[i]
		ends := o.player.ticks-g.heldAt >= lastTicks
		lastsForAuthor := way.brokenTicks*2 < o.way.ticks && o.way.ticks-way.heldAt < lastTicks/3
		if ends && lastsForAuthor || o.task.isNight() && (ends || g.brokenTicks > 2*way.brokenTicks+lastTicks) {
			return texts.Say("This repair does not last: “{0}” soon breaks again.", g.says)
		}
	}
	return ""
}
