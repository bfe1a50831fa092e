package texts

import "strconv"

// ParseUpTo parses an unsigned decimal number from 0 to limit. For any other text it returns 0 and an error.
func ParseUpTo(text string, limit uint64) (uint64, error) {
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, err
	}
	if n > limit {
		return 0, strconv.ErrRange
	}
	return n, nil
}
