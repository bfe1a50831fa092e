package room_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/client"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim/rebalance"
)

// This file reads the sentences of a headline for TestRandomStories, and compares them with the shapes and the truth.

// claimCheck is a kind of sentence, with its check. The parameter words has the groups of the pattern.
type claimCheck struct {
	name    string
	pattern *regexp.Regexp
	check   func(p *play, now *picture, words []string)
}

const (
	someNames      = `([A-Z]\w+(?:(?:, | and )[A-Z]\w+)*)(?: and \d+ more)?`
	somePartitions = `partitions? (\d(?:(?:, | and | to )\d)*)`
)

var claims = []claimCheck{
	{"cause", regexp.MustCompile(`^` + someNames + ` (closed|crashed|froze|joined|restarted|came back)\b`), (*play).checkCause},
	{"nobody reads", regexp.MustCompile(`^Nobody reads (?:now|` + somePartitions + `)$`), (*play).checkUnread},
	{"waits for", regexp.MustCompile(`^The (?:rebalance waits for|coordinator cannot see that) (\w+)`), (*play).checkAwaited},
	{"took", regexp.MustCompile(`^(\w+) took ` + somePartitions + `(?: from offsets? (.*))?$`), (*play).checkTakeover},
	{"unmoved", regexp.MustCompile(`^(?:No partition moved|` + someNames + ` read ` + somePartitions + ` in between)$`), (*play).checkUnmoved},
	{"members", regexp.MustCompile(`(\d+) (?:members|consumers) (?:share|for) (\d+) partitions`), (*play).checkMembers},
	{"idle", regexp.MustCompile(`^` + someNames + ` stays? idle$`), (*play).checkIdle},
	{"migrated", regexp.MustCompile(`^(\S+) runs on (\d+) of (\d+) members$`), (*play).checkMigrated},
	{"twice", regexp.MustCompile(`^(?:` + someNames + ` had processed more.*so the|The|Because of that, the) group processes (\d+) records? twice$`), (*play).checkRepeats},
	{"not twice", regexp.MustCompile(`no record was processed twice$`), (*play).checkNoRepeats},
	{"zombie", regexp.MustCompile(`^(\w+) processed (\d+) records? of ` + somePartitions + `, which it no longer owned$`), (*play).checkZombie},
	{"pause", regexp.MustCompile(`^Nobody read ` + somePartitions + ` for (up to )?([\d.]+) s`), (*play).checkPause},
	{"no pause", regexp.MustCompile(`^No other partition paused$`), (*play).checkNoPause},
	{"no rebalance", regexp.MustCompile(`without a rebalance$|did not rebalance$`), (*play).checkNoRebalance},
}

var sentenceEnd, separator = regexp.MustCompile(`\.( |$)`), regexp.MustCompile(`, | and `)

func (p *play) checkHeadline(now *picture) {
	if strings.Contains(p.headline, "had committed more") {
		p.fail("the consumers of these stories commit only what they have processed")
	}
	if p.record().Began < p.began { // The test has not seen all of this rebalance.
		return
	}
	for _, sentence := range sentenceEnd.Split(p.headline, -1) {
		for _, c := range claims {
			if words := c.pattern.FindStringSubmatch(sentence); words != nil {
				p.checked[c.name]++
				c.check(p, now, words[1:])
			}
		}
	}
}

// record returns the rebalance of the headline. The checks take only its times, and the offsets of its repeats.
func (p *play) record() *rebalance.Record { return p.history().Last() }

// numbers reads "2", "2 and 3" or "0 to 5".
func numbers(text string) (list []int) {
	if first, end, ok := strings.Cut(text, " to "); ok {
		for n := atoi(first); n <= atoi(end); n++ {
			list = append(list, n)
		}
		return list
	}
	for _, word := range separator.Split(text, -1) {
		if word != "" {
			list = append(list, atoi(word))
		}
	}
	return list
}

// workSince returns the log from a time on.
func (p *play) workSince(at protocol.Time) []work {
	i, _ := slices.BinarySearchFunc(p.log, at, func(w work, at protocol.Time) int { return int(w.at - at) })
	return p.log[i:]
}

func (p *play) checkCause(now *picture, words []string) {
	for _, name := range separator.Split(words[0], -1) {
		if !slices.ContainsFunc(p.events, func(e event) bool { return e.name == name && e.verb == words[1] }) {
			p.fail("%s never %s", name, words[1])
		}
		state, _, _ := strings.Cut(strings.Replace(now.status[name], ":", ",", 1), ",")
		hasEnded := words[1] == "closed" || words[1] == "crashed"
		if hasEnded && state != words[1] && !strings.HasPrefix(state, "closes") && state != p.stateOf(name) && p.lastEventAt(name) < p.now-lagMs {
			p.fail("the window of %s says %q", name, now.status[name])
		}
	}
}

func (p *play) checkUnread(now *picture, words []string) {
	for i, name := range now.readers {
		if isNamed := words[0] == "" || slices.Contains(numbers(words[0]), i); isNamed != (name == "") {
			p.fail("partition %d has the wire %q", i, name)
		}
	}
}

func (p *play) checkAwaited(now *picture, words []string) {
	if slices.Contains(now.readers[:], words[0]) || p.isRunning(words[0]) && p.lastEventAt(words[0]) < p.now-lagMs && p.viewOf(words[0]).State == client.Stable {
		p.fail("%s has not stopped", words[0])
	}
}

func (p *play) checkTakeover(now *picture, words []string) {
	name, offsets := words[0], numbers(words[2])
	for i, partition := range numbers(words[1]) {
		if now.readers[partition] != name {
			p.fail("partition %d has the wire %q", partition, now.readers[partition])
		}
		if offsets == nil {
			continue
		}
		start := place{protocol.Partition(partition), protocol.Offset(offsets[i])}
		for _, b := range now.boxes {
			if b.partition == start.partition && b.start != (b.place == start) {
				p.fail("%v has the mark of a start: %t", b.place, b.start)
			}
		}
		x := p.record().Handovers[slices.IndexFunc(p.record().Handovers, func(x rebalance.Handover) bool { return x.Partition == start.partition })]
		later := p.workSince(p.record().Began + storyFrameMs)
		if x.Via != nil { // The taker can have had the partition before that other reader, too.
			continue
		}
		if at := slices.IndexFunc(later, func(w work) bool { return w.name == name && w.partition == start.partition && !w.isUnwired }); at >= 0 && later[at].place != start {
			p.fail("%s began at %v", name, later[at].place)
		}
	}
}

// checkUnmoved checks that no other consumer has processed records of a partition, unless the sentence names that partition.
func (p *play) checkUnmoved(now *picture, words []string) {
	for _, w := range p.workSince(p.record().Began + storyFrameMs) {
		if w.name != now.readers[w.partition] && !w.isUnwired && !slices.Contains(numbers(words[1]), int(w.partition)) {
			p.fail("%s processed %v in between", w.name, w.place)
		}
	}
}

// membersOf returns the consumers whose windows show a member: it reads, or it is idle.
func membersOf(now *picture) (members, idle []string) {
	for name, status := range now.status {
		if strings.HasPrefix(status, "idle") {
			idle = append(idle, name)
		}
		if strings.HasPrefix(status, "idle") || strings.HasPrefix(status, "reads") {
			members = append(members, name)
		}
	}
	return members, idle
}

func (p *play) checkMembers(now *picture, words []string) {
	if members, _ := membersOf(now); len(members) != atoi(words[0]) || len(p.members()) != len(members) || atoi(words[1]) != room.TabsPartitions {
		p.fail("the picture has the members %v, and the coordinator has %d", members, len(p.members()))
	}
}

func (p *play) checkIdle(now *picture, words []string) {
	_, idle := membersOf(now)
	named := separator.Split(words[0], -1)
	slices.Sort(idle)
	if slices.Sort(named); !slices.Equal(idle, named) {
		p.fail("the picture has the idle members %v", idle)
	}
	for _, name := range named {
		if n := len(p.viewOf(name).Partitions); n > 0 && p.now-p.record().Ended > lagMs {
			p.fail("%s has %d partitions", name, n)
		}
	}
}

func (p *play) checkMigrated(now *picture, words []string) {
	members, _ := membersOf(now)
	counts := map[string]int{}
	for _, name := range members {
		if p.lastEventAt(name) > p.now-lagMs {
			return // Its next process has other settings already.
		}
		if c := p.tabs[name]; c != nil {
			counts[string(c.seat.Protocol())]++
		} else {
			config := p.r.World().Consumer(name).ProcessConfig()
			counts[string(config.RebalanceProtocol())]++
		}
	}
	if to := strings.Replace(strings.ToLower(words[0]), "kip-848", "consumer", 1); len(members) != atoi(words[2]) || counts[to] != atoi(words[1]) {
		p.fail("the members have the protocols %v", counts)
	}
}

func (p *play) checkRepeats(now *picture, words []string) {
	counted, workers := map[place]bool{}, map[string]bool{}
	for _, x := range p.record().Handovers {
		for _, run := range x.Repeats {
			for o := run.First; o < run.End; o++ {
				counted[place{x.Partition, o}] = true
				for _, name := range p.by[place{x.Partition, o}] {
					workers[name] = true
				}
			}
		}
	}
	if len(counted) != atoi(words[1]) {
		p.fail("the rebalance lists %d repeats", len(counted))
	}
	for _, name := range separator.Split(words[0], -1) {
		if name != "" && !workers[name] {
			p.fail("%s has processed none of these records", name)
		}
	}
	for _, b := range now.boxes {
		if isShown := b.isDue || b.look == frame.LookTwice || b.look == frame.LookWorking && len(p.by[b.place]) > 1; counted[b.place] && !isShown || b.isDue && !counted[b.place] {
			p.fail("%v is counted: %t, has the look %d, and is due: %t", b.place, counted[b.place], b.look, b.isDue)
		}
	}
}

func (p *play) checkNoRepeats(now *picture, _ []string) {
	if p.repeatAt > p.record().Began+50 || slices.ContainsFunc(now.boxes, func(b box) bool { return b.isDue }) {
		p.fail("a record was repeated at %d, or is due", p.repeatAt)
	}
}

func (p *play) checkZombie(_ *picture, words []string) {
	countSince := func(at protocol.Time) (records int) {
		for _, w := range p.workSince(at) {
			if w.name == words[0] && slices.Contains(numbers(words[2]), int(w.partition)) && w.isUnwired {
				records++
			}
		}
		return records
	}
	// The log has the time of a tick, which can be on either side of the record's beginning.
	least, most := countSince(p.record().Began+storyFrameMs), countSince(p.record().Began-storyFrameMs)
	if said := atoi(words[1]); said < least || said > most {
		p.fail("%s processed %d to %d records without a wire", words[0], least, most)
	}
}

// unreadMs returns for how long the frames of the rebalance have shown a partition without a wire. The result most
// includes frames just before the rebalance: that is the same pause, unless a wire came and went between two frames.
func (p *play) unreadMs(partition int) (least, most int) {
	frames := p.unread[partition]
	i, _ := slices.BinarySearch(frames, p.record().Began+1)
	least = (len(frames) - i) * storyFrameMs
	for i > 0 && i < len(frames) && frames[i]-frames[i-1] == storyFrameMs {
		i--
	}
	return least, (len(frames) - i) * storyFrameMs
}

func (p *play) checkPause(_ *picture, words []string) {
	seconds, _ := strconv.ParseFloat(words[2], 64)
	said, longest := int(seconds*1000), 0
	slack := 3*storyFrameMs + said/10
	for _, partition := range numbers(words[0]) {
		least, most := p.unreadMs(partition)
		if least > said+slack || words[1] == "" && most < said-slack {
			p.fail("partition %d had no wire for %d to %d ms", partition, least, most)
		}
		longest = max(longest, most)
	}
	if longest < said-slack {
		p.fail("the longest time without a wire was %d ms", longest)
	}
}

var pausedPartitions = regexp.MustCompile(`Nobody read ` + somePartitions)

func (p *play) checkNoPause(*picture, []string) {
	paused := numbers(pausedPartitions.FindStringSubmatch(p.headline)[1])
	for partition := range room.TabsPartitions {
		if ms, _ := p.unreadMs(partition); ms > storyFrameMs && !slices.Contains(paused, partition) {
			p.fail("partition %d had no wire for %d ms", partition, ms)
		}
	}
}

func (p *play) checkNoRebalance(*picture, []string) {
	if p.rebalancedAt > p.record().Began+storyFrameMs {
		p.fail("the generation or the epoch changed at %d", p.rebalancedAt)
	}
}
