package frame

import (
	"unicode/utf8"

	"partita/engine/base/texts"
)

// hues is the number of colours for keys.
const hues = 6

// Cell encodes the label and the colour with which one record is drawn. The label is the number at the end of the
// key (at most two digits), or else the key's first character. The colour is derived from the label: equal labels
// get the same colour, and neighbours (truck-11, truck-12) get different colours. A record without a key has no
// label and no colour.
func Cell(key, value []byte) uint32 {
	var cell uint32
	if value == nil {
		cell = CellTombstone
	}
	if len(key) == 0 {
		return cell
	}
	last := key[len(key)-1]
	if n := len(key); n >= 2 && isDigit(last) && isDigit(key[n-2]) {
		number := uint32(key[n-2]-'0')*10 + uint32(last-'0')
		return cell | CellNumber + number | (number%hues+1)<<16
	}
	r, _ := utf8.DecodeRune(key)
	if isDigit(last) {
		r = rune(last)
	}
	if r == utf8.RuneError || r > 0xffff || texts.IsInvisible(r) {
		r = '?'
	}
	return cell | uint32(r) | (uint32(r-'1')%hues+1)<<16
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }
