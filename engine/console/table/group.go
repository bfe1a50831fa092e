package table

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Group is a coordinator's description of a group.
type Group struct {
	Name, State, Assignor string
	Coordinator           int32  // the coordinator's broker id
	Address               string // the coordinator's host:port
	Epoch, Target         int32  // group epoch and target assignment epoch; -1 for a classic group
	Members               []Member
}

// Member is one member of a Group.
type Member struct {
	ID, Instance, Client string
	Host                 string // in Java's format: /127.0.0.1
	Epoch                int32  // the member epoch; -1 if the member has none
	Now, Next            []protocol.TopicPartition
	Upgraded             string // "true" if the member uses KIP-848, else "false"; only in a consumer group
}

// Offset holds a group's committed offset and the log end offset of one partition. -1 means unknown.
type Offset struct {
	Epoch          int32 // the leader epoch of the committed offset
	Committed, End int64
}

// StateWarning returns the lines that Kafka's tools print for an empty or rebalancing group, and nil for any other
// state. kind is "Consumer" or "Share".
func (g *Group) StateWarning(kind string) []string {
	switch g.State {
	case "Empty":
		return []string{"", kind + " group '" + g.Name + "' has no active members."}
	case "PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling":
		return []string{"", "Warning: " + kind + " group '" + g.Name + "' is rebalancing."}
	}
	return nil
}

// CoordinatorCell returns the coordinator's address and id in the format of Kafka's tools.
func (g *Group) CoordinatorCell() string {
	return g.Address + "  (" + strconv.Itoa(int(g.Coordinator)) + ")"
}

// Describe returns the lines that kafka-consumer-groups --describe --state prints.
func (g *Group) Describe(verbose bool) []string {
	return Columns([]string{
		"GROUP", "COORDINATOR (ID)", "ASSIGNMENT-STRATEGY", "STATE", "GROUP-EPOCH", "TARGET-ASSIGNMENT-EPOCH", "#MEMBERS",
		g.Name, g.CoordinatorCell(), orDash(g.Assignor), g.State, OrNone(int64(g.Epoch)), OrNone(int64(g.Target)), strconv.Itoa(len(g.Members)),
	}, 7, 15, 25, 20, 20, ShownIf(verbose, 15), ShownIf(verbose, 25))
}

// DescribeMembers returns the lines that kafka-consumer-groups --describe --members prints. verbose adds each
// member's current and target assignment.
func (g *Group) DescribeMembers(verbose bool) []string {
	static, classic, modern := false, false, false
	cells := []string{"GROUP", "CONSUMER-ID", "GROUP-INSTANCE-ID", "HOST", "CLIENT-ID", "#PARTITIONS",
		"CURRENT-EPOCH", "CURRENT-ASSIGNMENT", "TARGET-EPOCH", "TARGET-ASSIGNMENT", "UPGRADED"}
	for i := range g.Members {
		m := &g.Members[i]
		static = static || m.Instance != ""
		classic, modern = classic || m.Upgraded == "false", modern || m.Upgraded == "true"
		cells = append(cells, g.Name, m.ID, m.Instance, m.Host, m.Client, strconv.Itoa(len(m.Now)),
			OrNone(int64(m.Epoch)), Assignment(m.Now), OrNone(int64(g.Target)), Assignment(m.Next), m.Upgraded)
	}
	return Columns(cells, 11, 15, 15, ShownIf(static, 17), 15, 15, 15,
		ShownIf(verbose, 15), ShownIf(verbose, 20), ShownIf(verbose, 15), ShownIf(verbose, 20), ShownIf(verbose && classic && modern, 0))
}

// Assignment formats sorted partitions as "orders:0,1;notes:0". It returns "-" for an empty list.
func Assignment(list []protocol.TopicPartition) string {
	var text strings.Builder
	for i := range list {
		sep := ","
		if i == 0 || list[i].Topic != list[i-1].Topic {
			sep = ";" + list[i].Topic + ":"
		}
		text.WriteString(sep + strconv.Itoa(int(list[i].Partition)))
	}
	return orDash(strings.TrimPrefix(text.String(), ";"))
}

// Offsets returns the lines that kafka-consumer-groups --describe prints, or nil if the table has no rows. Members
// with the most partitions come first, and unassigned partitions last. The parameter committed lists the
// partitions with a committed offset, sorted by topic and partition. The callback "of" returns the offsets of one
// partition.
func (g *Group) Offsets(committed []protocol.TopicPartition, of func(protocol.TopicPartition) Offset, verbose bool) []string {
	titles := []string{"GROUP", "TOPIC", "PARTITION", "LEADER-EPOCH", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CONSUMER-ID", "HOST", "CLIENT-ID"}
	var cells []string
	row := func(at protocol.TopicPartition, id, host, client string) {
		o, lag := of(at), "-"
		if o.Committed >= 0 && o.End >= 0 {
			lag = strconv.FormatInt(o.End-o.Committed, 10)
		}
		cells = append(cells, g.Name, at.Topic, strconv.Itoa(int(at.Partition)), OrNone(int64(o.Epoch)), OrNone(o.Committed), OrNone(o.End), lag, id, host, client)
	}
	var owned []protocol.TopicPartition
	for _, i := range g.byPartitions() {
		m := &g.Members[i]
		for _, at := range m.Now {
			row(at, m.ID, m.Host, m.Client)
		}
		owned = append(owned, m.Now...)
	}
	protocol.SortPartitions(owned)
	for _, at := range committed {
		for len(owned) > 0 && owned[0].Before(at) {
			owned = owned[1:]
		}
		if len(owned) == 0 || owned[0] != at {
			row(at, "-", "-", "-")
		}
	}
	if cells == nil {
		return nil
	}
	return Columns(append(titles, cells...), len(titles), 15, 15, 10, ShownIf(verbose, 15))
}

// byPartitions returns the indexes of the members, sorted by their number of partitions, most first.
func (g *Group) byPartitions() []int {
	order := make([]int, len(g.Members))
	for i := range order {
		order[i] = i
	}
	lists.SortBy(len(order), func(i, j int) bool {
		a, b := len(g.Members[order[i]].Now), len(g.Members[order[j]].Now)
		return a > b || a == b && order[i] < order[j]
	}, func(i, j int) { order[i], order[j] = order[j], order[i] })
	return order
}
