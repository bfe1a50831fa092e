package diagnosis

import (
	"slices"
	"strings"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// offer appends a remedy that undoes a fault or adds capacity, unless it has no lines. It returns the label, with
// which the advice begins, so that the advice and the button always agree.
func (c *Cause) offer(label string, lines ...string) string {
	if len(lines) > 0 {
		c.Remedies = append(c.Remedies, Remedy{Label: label, Lines: strings.Join(lines, "\n")})
	}
	return label
}

// offerSetting is like offer, for a remedy that changes a setting.
func (c *Cause) offerSetting(label string, lines ...string) string {
	if c.offer(label, lines...); len(lines) > 0 {
		c.Remedies[len(c.Remedies)-1].Reconfigures = true
	}
	return label
}

// offerWait appends the remedy that advances the clock past a deadline. It reports whether the clock allows that.
func (x *examination) offerWait(c *Cause, until protocol.Time) bool {
	if x.Live || until <= x.Now {
		return false
	}
	c.offer(sim.Say("Skip the wait"), "advance "+itoa(until-x.Now)+"ms")
	return true
}

// brokerLines returns the line "broker VERB ID SUFFIX" for each broker.
func brokerLines(verb string, ids []int32, suffix string) (lines []string) {
	for _, id := range ids {
		lines = append(lines, "broker "+verb+" "+itoa(id)+suffix)
	}
	return lines
}

// consumerLines returns the line "consumer VERB NAME SUFFIX" for each simulated consumer among members.
func consumerLines(verb string, members []*Member, suffix string) (lines []string) {
	for _, m := range members {
		if m.App != nil {
			lines = appendOnce(lines, "consumer "+verb+" "+word(m.Name)+suffix)
		}
	}
	return lines
}

// newConsumerLines returns the lines that add n consumers with the settings of a simulated member. The new names
// continue the member's name: b1 and b2 are followed by b3.
func (x *examination) newConsumerLines(like *Member, n int) (lines []string) {
	if like.App == nil {
		return nil
	}
	settings := slices.DeleteFunc(strings.Split(like.App.Settings, " "), func(s string) bool {
		return strings.HasPrefix(s, "group.instance.id=") || strings.HasPrefix(s, "transactional.id=") // unique to one consumer
	})
	stem := strings.TrimRight(like.Name, "0123456789")
	for number := 1; len(lines) < n; number++ {
		if name := stem + itoa(number); !x.hasClient(name) {
			lines = append(lines, "consumer add "+word(name)+" "+strings.Join(settings, " "))
		}
	}
	return lines
}

// hasClient reports whether a consumer or a producer has the given name.
func (x *examination) hasClient(name string) bool {
	for i := range x.Groups {
		if slices.ContainsFunc(x.Groups[i].Members, func(m Member) bool { return m.Name == name }) {
			return true
		}
	}
	return slices.ContainsFunc(x.Producers, func(p Producer) bool { return p.Name == name })
}

// partitionCount returns the number of partitions of a topic, or 0 if the topic does not exist.
func (x *examination) partitionCount(topic string) int {
	for i := range x.Topics {
		if x.Topics[i].Name == topic {
			return int(x.Topics[i].Partitions)
		}
	}
	return 0
}
