// Package ascii parses numbers and lowercases words in ASCII, which is all that Kafka needs. It replaces strconv
// and strings, whose Unicode tables would enlarge the WebAssembly binary.
package ascii

import "errors"

var errNumber = errors.New("not a whole number that fits")

// ParseUint parses an unsigned decimal number. The parameter most is the largest allowed value, and must be at
// least 9.
//
// ParseUint and ParseInt replace the functions of strconv. The errors of strconv quote the input, and the tables
// for quoting would be about 1% of the page's download. The engine never shows these errors.
func ParseUint(text string, most uint64) (n uint64, err error) {
	if text == "" {
		return 0, errNumber
	}
	for i := range len(text) {
		d := uint64(text[i] - '0')
		if d > 9 || n > (most-d)/10 {
			return 0, errNumber
		}
		n = n*10 + d
	}
	return n, nil
}

// ParseInt parses a decimal number with an optional sign. The number must fit into the given number of bits, 8 to
// 64.
func ParseInt(text string, bits int) (int64, error) {
	most := uint64(1)<<(bits-1) - 1
	if text != "" && text[0] == '-' {
		n, err := ParseUint(text[1:], most+1)
		return -int64(n), err
	}
	if text != "" && text[0] == '+' {
		text = text[1:]
	}
	n, err := ParseUint(text, most)
	return int64(n), err
}

// Lower returns text with A to Z in lower case, which is enough for Kafka's keywords. strings.ToLower would add
// its Unicode tables to the WebAssembly binary.
func Lower(text string) string {
	b := []byte(text)
	for i, c := range b {
		if c >= 'A' && c <= 'Z' {
			b[i] += 'a' - 'A'
		}
	}
	return string(b)
}
