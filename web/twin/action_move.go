package twin

import (
	"fmt"
	"slices"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// move is the reassignment of one partition.
type move struct {
	*part
	to []int32 // real broker ids
}

// describeMoves adds a reassignment. A twin has almost no data, so it cannot know how long new replicas need.
func (s *stage) describeMoves(a *action, moves []move) {
	if len(moves) == 0 {
		return
	}
	var entries []string
	var targets []int32
	var bytes int64
	sized, shrinks := true, false
	for _, m := range moves {
		entries = append(entries, fmt.Sprintf(`{"topic":%q,"partition":%d,"replicas":[%s]}`, m.Topic, m.Partition, strings.ReplaceAll(diagnosis.BrokerList(m.to), " ", "")))
		targets, shrinks = append(targets, m.to...), shrinks || len(m.to) < len(m.meta.Replicas)
		for _, id := range m.to {
			if !slices.Contains(m.meta.Replicas, id) {
				bytes, sized = bytes+m.bytes, sized && m.bytes >= 0
			}
		}
	}
	slices.Sort(targets)
	a.add(sim.Say("Move the replicas to {0}", brokerPhrase(slices.Compact(targets))),
		"echo "+shellWord(`{"version":1,"partitions":[`+strings.Join(entries, ",")+`]}`)+" > move.json",
		"kafka-reassign-partitions"+s.serverFlag()+" --execute --reassignment-json-file move.json")
	if shrinks {
		a.warning = sim.Say("lowers the replication factor")
	}
	if sized && bytes == 0 {
		return
	}
	s.assume(sim.Say("how long new replicas take to copy the records"))
	if a.once = sim.Say("works once the records are copied"); sized {
		a.once = sim.Say("works once {0} are copied", formatBytes(bytes))
	}
}

// formatBytes returns a size with a decimal unit and at least two digits, such as "41 GB".
func formatBytes(n int64) string {
	units := []string{"B", "kB", "MB", "GB", "TB"}
	for ; n >= 10_000 && len(units) > 1; units = units[1:] {
		n = (n + 500) / 1000
	}
	return fmt.Sprint(n, " ", units[0])
}

// withoutNeedlessMoves removes the reassignments of partitions that still accept writes from the lines of a remedy.
// In a real cluster, each move copies data or lowers the replication factor.
func (s *stage) withoutNeedlessMoves(lines string) string {
	return strings.Join(slices.DeleteFunc(strings.Split(lines, "\n"), func(line string) bool {
		rest, moves := strings.CutPrefix(line, "reassign ")
		name, _, _ := strings.Cut(rest, " ")
		p := s.findInTwin(parsePartition(name))
		return moves && p != nil && !p.blocked && p.Topic != protocol.OffsetsTopic
	}), "\n")
}
