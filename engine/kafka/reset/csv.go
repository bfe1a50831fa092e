package reset

import (
	"strconv"
	"strings"

	"partita/engine/kafka/protocol"
)

// CSV returns the lines of --export: topic,partition,offset, with the group in front if withGroup is true.
// A partition that could not be read has no line.
func (p *Plan) CSV(withGroup bool) (lines []string) {
	for _, o := range p.Offsets {
		line := csvCell(o.Topic) + "," + strconv.Itoa(int(o.Partition)) + "," + strconv.FormatInt(int64(o.Offset), 10)
		if withGroup {
			line = csvCell(p.Group) + "," + line
		}
		if o.Offset != Unanswered {
			lines = append(lines, line)
		}
	}
	return lines
}

// csvCell quotes a name as Kafka's tool does (Jackson's CsvEncoder): if it is longer than 24 bytes or has a
// character below '-' in ASCII.
func csvCell(name string) string {
	if len(name) <= 24 && !strings.ContainsFunc(name, func(c rune) bool { return c < '-' }) {
		return name
	}
	return `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
}

// ReadFile parses the text of --from-file, which has the format of --export. groups holds the values of --group.
// Lines without a group column require exactly one --group. The error is a *Refusal.
func (q *Request) ReadFile(text string, groups []string) error {
	q.file = map[string]map[protocol.TopicPartition]protocol.Offset{}
	for n, line := range strings.Split(strings.TrimRight(text, "\r\n"), "\n") {
		cells := csvCells(strings.TrimSuffix(line, "\r"))
		if len(cells) == 3 && len(groups) == 1 {
			cells = append([]string{groups[0]}, cells...)
		}
		refusal := &Refusal{Text: "--from-file: line " + strconv.Itoa(n+1) + " is not group,topic,partition,offset. With one --group, topic,partition,offset is enough"}
		if len(cells) != 4 {
			return refusal
		}
		partition, badPartition := strconv.ParseInt(strings.TrimSpace(cells[2]), 10, 32)
		offset, badOffset := strconv.ParseInt(strings.TrimSpace(cells[3]), 10, 64)
		if badPartition != nil || badOffset != nil {
			return refusal
		} else if offset < 0 {
			return &Refusal{Text: "Invalid negative offset"}
		}
		if q.file[cells[0]] == nil {
			q.file[cells[0]] = map[protocol.TopicPartition]protocol.Offset{}
		}
		q.file[cells[0]][protocol.TopicPartition{Topic: cells[1], Partition: protocol.Partition(partition)}] = protocol.Offset(offset)
	}
	return nil
}

// csvCells splits a line at the commas outside quotes (RFC 4180).
func csvCells(line string) (cells []string) {
	var cell []byte
	quoted := false
	for i := range len(line) {
		switch c := line[i]; {
		case c == '"':
			if quoted = !quoted; quoted && i > 0 && line[i-1] == '"' {
				cell = append(cell, c)
			}
		case c == ',' && !quoted:
			cells, cell = append(cells, string(cell)), nil
		default:
			cell = append(cell, c)
		}
	}
	return append(cells, string(cell))
}
