package frame

import "partita/engine/base/texts"

// maxCellBytes is the part of a key or a value that a cell keeps. A box has room for less.
const maxCellBytes = 40

// NewCell returns the cell of a record. A nil key or value is null.
func NewCell(key, value []byte) Cell {
	cell := Cell{Kind: CellRecord, Key: CellText(key), Value: CellText(value)}
	if value == nil {
		cell.Kind = CellTombstone
	}
	return cell
}

// CellText returns a key or a value as a cell has it: short, and safe to show. A long text keeps both its ends, because
// keys often differ only at the end.
func CellText(bytes []byte) string {
	if n := len(bytes); n > maxCellBytes {
		return texts.Name(string(bytes[:maxCellBytes/2]) + "…" + string(bytes[n-maxCellBytes/2:]))
	}
	return texts.Name(string(bytes))
}

// IsRecord reports whether the offset holds a record that a consumer can get, as far as that is known.
func (c *Cell) IsRecord() bool { return c.Kind <= CellTombstone }
