package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim"
)

// drawOwnerColumns draws a column for each group: its name, and the owner of each partition beside its row. Adjacent
// partitions of one owner share a card.
func (v *records) drawOwnerColumns() {
	f := v.Frame
	for c, index := range v.groups {
		g, x := &f.Groups[index], v.Width-int32(len(v.groups)-c)*(v.column+columnGap)+columnGap
		v.drawGroupName(g, Rect{x, max(1, v.head-touchSize-2), v.column, min(v.head-2, touchSize)})
		markAt := func(row int) *frame.Mark {
			if i := slices.IndexFunc(v.rows[row].marks, func(m int) bool { return int(f.Marks[m].Group) == index }); i >= 0 {
				return &f.Marks[v.rows[row].marks[i]]
			}
			return nil
		}
		for row := 0; row < len(v.rows); row++ {
			m, top := markAt(row), v.rows[row].boxes.Y-min(v.style.ruler, 8)
			if m == nil {
				continue
			}
			owned := []*frame.Mark{m}
			for ; row+1 < len(v.rows) && m.Member >= 0 && g.Kind != frame.KindShare; row++ {
				next := markAt(row + 1)
				if next == nil || next.Member != m.Member || f.Logs[next.Log].Topic != f.Logs[m.Log].Topic {
					break
				}
				owned = append(owned, next)
			}
			owner := v.ownerCard(g, owned)
			v.drawCard(&owner, Rect{x, top, v.column - 1, min(v.rows[row].at.bottom(), v.Height) - 3 - top})
		}
	}
}

func (v *records) drawGroupName(g *frame.Group, at Rect) {
	kind, y := texts.Say("consumer group"), at.bottom()-13
	if g.Kind == frame.KindShare {
		kind = texts.Say("share group")
	}
	if at.W < 120 {
		kind = texts.Say("group")
	}
	if at.H >= twoLineCard {
		v.small("group kind "+g.Name, frame.FormText, frame.LookFaint, at.X+1, y+4, at.W, kind)
		y -= 14
	}
	v.Text("group "+g.Name, frame.FormText, frame.LookStrong, at.X+1, y, at.W-2, g.Name).Size = min(18, at.W/5+3)
	v.inspect("group "+g.Name, "group "+g.Name, about("group", g.Name), g.Name, at)
}

// ownerCard returns the card of the member that owns some adjacent partitions, or of a partition without an owner.
func (v *records) ownerCard(g *frame.Group, owned []*frame.Mark) card {
	first, lag, from := owned[0], int64(0), ""
	for _, m := range owned {
		lag += m.Lag
		if m.From != "" {
			from = m.From
		}
	}
	c, log := card{name: texts.Say("nobody"), stopped: true}, &v.Frame.Logs[first.Log]
	if first.Member >= 0 {
		c = memberCard(g, &g.Members[first.Member])
	}
	if g.Kind == frame.KindShare && first.Member >= 0 {
		var names []string
		for i := range g.Members {
			if lists.Has(g.Members[i].Chips, func(c frame.Chip) bool { return c.Topic == log.Topic && c.Partition == log.Partition }) {
				names = append(names, g.Members[i].Name)
			}
		}
		c.name = strings.Join(names[:min(len(names), 8)], " ")
	}
	c.id, c.lines = "owner "+g.Name+" "+v.Frame.Topics[log.Topic].Name+"-"+number(log.Partition), append(c.lines, lagText(lag))
	if strings.HasPrefix(g.Name, sim.ConsoleGroup) { // its lag would only grow
		c.lines[len(c.lines)-1] = texts.Say("no commits")
	}
	if from != "" {
		c.lines = append(c.lines, texts.Say("from {0}", from))
	}
	return c
}

// footCards returns the programs that have no other place: members without a partition, groups without a column, and
// producers of a topic that does not exist.
func (v *records) footCards() (cards []card) {
	f := v.Frame
	for i := range f.Groups {
		g := &f.Groups[i]
		if !isInView(f, i) {
			continue
		} else if !slices.Contains(v.groups, i) {
			cards = append(cards, card{id: "group " + g.Name, list: "others", about: about("group", g.Name), name: g.Name, lines: []string{texts.Say("{0}, {1}", texts.Say("group"), lagText(g.Lag))}})
			continue
		}
		for j := range g.Members {
			if m := &g.Members[j]; len(m.Chips) == 0 {
				c := memberCard(g, m)
				c.id, c.list = c.id+" "+number(j), "others"
				cards = append(cards, c)
			}
		}
	}
	return append(cards, v.producerCards(func(topic string) bool {
		return topic != "" && !lists.Has(f.Topics, func(t frame.Topic) bool { return t.Name == topic })
	})...)
}

// drawFoot draws the brokers at the left, and the programs without another place at the right.
func (v *records) drawFoot(at Rect) {
	if v.foot == 0 {
		return
	}
	brokers, others, left := v.brokerCards(), v.footCards(), at
	if len(others) > 0 {
		left.W = min(at.W*2/5, int32(len(brokers))*160)
	}
	if len(others) > 0 && v.Narrow() { // only a broker with a fault keeps its place
		brokers = lists.RemoveFunc(brokers, func(c card) bool { return !c.faulty })
		left.W = min(at.W*2/5, int32(len(brokers))*110)
	}
	if left.W < int32(len(brokers))*106 {
		for i := range brokers {
			brokers[i].name = strings.TrimPrefix(brokers[i].id, "broker ")
		}
	}
	v.drawCards(faultyFirst(brokers, left.W/50), left, touchSize, 152, false)
	at.X, at.W = left.W+8, at.W-left.W-8
	v.drawCards(faultyFirst(others, at.W/80), at, 76, 340, true)
}

// worstLog returns the partition above the list: the chosen one, or the first with a problem, or the one with the
// largest lag.
func (v *records) worstLog(chosen int) int {
	f, lag := v.Frame, int64(0)
	if len(f.Answers) > 0 && chosen < 0 {
		return int(f.Answers[0].Log)
	}
	if chosen >= 0 && chosen < len(f.Logs) {
		return chosen
	}
	if chosen = slices.IndexFunc(f.Logs, func(log frame.Log) bool { return log.Problem != "" }); chosen >= 0 {
		return chosen
	}
	chosen = 0
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == v.groups[0] && m.Lag > 2*lag+10 { // similar lags do not take turns
			chosen, lag = int(m.Log), m.Lag
		}
	}
	return chosen
}

// Sizes of an entry of the list of partitions.
const minEntry, maxEntry, entryWidth = 26, 40, 130

// listHeight returns the least height of the list of partitions.
func (v *records) listHeight() int32 {
	columns := max(v.Width/entryWidth, 4)
	return (int32(len(v.Frame.Logs)) + columns - 1) / columns * minEntry
}

// drawList draws each partition as its number, its owner and a bar of lag, and returns the lower edge. A click on
// an entry shows that partition in full.
func (v *records) drawList(area Rect, shown int) (bottom int32) {
	f := v.Frame
	n, lines := int32(len(f.Logs)), max(1, area.H/minEntry)
	columns := min(max((n+lines-1)/lines, min(n, max(area.W/entryWidth, 4))), area.W/32)
	lines = min(lines, (n+columns-1)/columns)
	width, height, longest := area.W/columns, min(area.H/lines, maxEntry), int64(10)
	owners := make([]*frame.Mark, n)
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Group) == v.groups[0] {
			owners[m.Log], longest = m, max(longest, m.Lag)
		}
	}
	for i := range min(n, lines*columns) {
		log, at := &f.Logs[i], Rect{area.X + i%columns*width, area.Y + i/columns*height, width - 4, height - 2}
		name, text, look, color := number(log.Partition), log.Problem, frame.LookAlert, uint8(0)
		if f.Logs[0].Topic != f.Logs[n-1].Topic && (width >= 100 || log.Partition == 0) {
			name = f.Topics[log.Topic].Name + "-" + name
		}
		id, label := "entry "+number(i), name
		if m := owners[i]; m != nil {
			owner := texts.Say("nobody")
			if m.Member >= 0 {
				owner, color = ownerOf(f, m)
			}
			if label = texts.Say("{0} {1}, {2}", name, owner, lagText(m.Lag)); text == "" {
				text, look = owner, frame.LookName
			}
			if m.Lag > 0 {
				v.Add(id+" lag", frame.FormBox, frame.LookLag, Rect{at.X + 4, at.bottom() - 5, max(2, int32(int64(at.W-8)*m.Lag/longest)), 3})
			}
		}
		if int(i) == shown {
			v.Add("shown", frame.FormBox, frame.LookOwn, at)
		} else {
			v.Add(id, frame.FormLine, frame.LookFaint, Rect{at.X, at.bottom(), at.W, 0})
		}
		used := min(TextWidth(name, 14), at.W*2/3)
		if at.W < 64 {
			used, text = at.W-6, ""
		}
		v.Text(id+" name", frame.FormText, lineOrStrong(log.Problem != ""), at.X+4, at.middle()-2, used, name).Size = 14
		if text != "" {
			v.small(id+" owner", frame.FormRight, look, at.right()-4, at.middle()-2, at.W-used-10, text).Color = color
		}
		if log.Problem != "" {
			label = join(label, log.Problem)
		}
		v.control(id, "", label, at, frame.Action{Kind: frame.ActionShow, Label: label, Value: SceneRecords + ":" + number(i+1)})
		v.Controls[len(v.Controls)-1].List = "entries"
	}
	return area.Y + lines*height
}

func lineOrStrong(faulty bool) frame.Look {
	if faulty {
		return frame.LookAlert
	}
	return frame.LookStrong
}
