package page

import (
	"strconv"
	"strings"

	"partita/engine/explain/frame"
	"partita/web/site/i18n"
)

// First is the initial state that the server renders into a page: a picture of the cluster, the same data as
// tables, and a headline.
type First struct {
	Lang     i18n.Lang
	Pictures []string // one SVG element for each range of window widths
	Topics   []TopicTable
	Groups   []GroupTable
	About    string // an introduction for new visitors, shown below Sentence; can be empty
	Sentence string
}

// TopicTable is a table of the partitions of one topic.
type TopicTable struct {
	Name   string
	Groups []string // the names of the groups; each group has a column
	Rows   []PartitionRow
}

// PartitionRow is the table row of one partition. Groups holds each group's committed offset, lag and owner as
// text.
type PartitionRow struct {
	Partition, Start, HighWatermark, End string
	Groups                               []string
}

// GroupTable is a table of the members of one group.
type GroupTable struct {
	Name, Summary string
	Members       []MemberRow
}

// MemberRow is the table row of one group member.
type MemberRow struct{ Name, Partitions, Lag, Status string }

// NewFirst builds a page's initial state from a frame, without its pictures. It keeps no reference to the frame.
func NewFirst(l i18n.Lang, f *frame.Frame) First {
	first := First{Lang: l, Sentence: l.Text("New records arrive on the right. The consumers of a group share the partitions.")}
	for t := range f.Topics {
		if f.Topics[t].InView {
			first.Topics = append(first.Topics, tabulateTopic(l, f, t))
		}
	}
	for g := range f.Groups {
		first.Groups = append(first.Groups, tabulateGroup(l, f, &f.Groups[g]))
	}
	if f.Live {
		first.Sentence = l.Text("Everybody here sees the same cluster. Take a seat, and your tab becomes a consumer.")
	}
	if f.Headline.Seq > 0 {
		first.Sentence = l.Translate(f.Headline.Text)
	}
	if !f.Live && f.Headline.Seq == 0 && len(f.Groups) > 0 {
		first.About = l.Text("This is a small Kafka cluster: it keeps records, for every program that wants to read them.")
	}
	return first
}

func tabulateTopic(l i18n.Lang, f *frame.Frame, topic int) TopicTable {
	table := TopicTable{Name: f.Topics[topic].Name}
	for g := range f.Groups {
		table.Groups = append(table.Groups, f.Groups[g].Name)
	}
	for s := range f.Logs {
		log := &f.Logs[s]
		if int(log.Topic) != topic {
			continue
		}
		row := PartitionRow{
			Partition: strconv.Itoa(int(log.Partition)), Start: number(log.LogStart),
			HighWatermark: number(log.HW), End: number(log.LEO),
			Groups: make([]string, len(f.Groups)),
		}
		for m := range f.Marks {
			if mark := &f.Marks[m]; int(mark.Log) == s && int(mark.Group) < len(f.Groups) {
				row.Groups[mark.Group] = standing(l, &f.Groups[mark.Group], mark)
			}
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// standing describes a group's progress in a partition, as in "40 committed, lag 4, c1".
func standing(l i18n.Lang, g *frame.Group, m *frame.Mark) string {
	text := l.Text("nothing committed")
	if m.Committed >= 0 {
		text = l.Text("{0} committed", number(m.Committed))
	}
	text += ", " + l.Text("lag {0}", number(m.Lag))
	if m.Member >= 0 && int(m.Member) < len(g.Members) {
		text += ", " + g.Members[m.Member].Name
	}
	return text
}

func tabulateGroup(l i18n.Lang, f *frame.Frame, g *frame.Group) GroupTable {
	table := GroupTable{Name: g.Name, Summary: g.State}
	if g.Generation >= 0 { // a real coordinator does not tell the generation of a classic group
		table.Summary += " · " + l.Text("generation {0}", strconv.Itoa(int(g.Generation)))
	}
	if g.Protocol != "" {
		table.Summary += " · " + g.Protocol
	}
	for i := range g.Members {
		m := &g.Members[i]
		table.Members = append(table.Members, MemberRow{
			Name: m.Name, Partitions: partitionList(l, f, m), Lag: number(m.Lag), Status: l.Translate(m.Status),
		})
	}
	return table
}

// maxListedPartitions is the maximum number of partitions that the table lists for one member.
const maxListedPartitions = 100

// partitionList returns a member's partitions as text, as in "orders-0, orders-1".
func partitionList(l i18n.Lang, f *frame.Frame, m *frame.Member) string {
	var names []string
	for _, c := range m.Chips {
		if len(names) == maxListedPartitions {
			names = append(names, "…")
			break
		}
		if int(c.Topic) < len(f.Topics) {
			names = append(names, f.Topics[c.Topic].Name+"-"+strconv.Itoa(int(c.Partition)))
		}
	}
	if len(names) == 0 {
		return l.Text("none")
	}
	return strings.Join(names, ", ")
}

func number(n int64) string { return strconv.FormatInt(n, 10) }
