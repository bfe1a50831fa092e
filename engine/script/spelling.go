package script

import "strings"

// spellingSuggestion returns the entry of list that differs from word by one typo, or "" if none does. A typo is a
// wrong, extra or missing letter, or two swapped neighbours. The entries of list are separated by ", ".
func spellingSuggestion(word, list string) string {
	for one := range strings.SplitSeq(list, ", ") {
		if differsByOneTypo(word, one) {
			return one
		}
	}
	return ""
}

func differsByOneTypo(a, b string) bool {
	if len(a) > len(b) {
		a, b = b, a
	}
	i := 0
	for i < len(a) && a[i] == b[i] {
		i++
	}
	switch len(b) - len(a) {
	case 0:
		return i < len(a) && (a[i+1:] == b[i+1:] || i+1 < len(a) && a[i] == b[i+1] && a[i+1] == b[i] && a[i+2:] == b[i+2:])
	case 1:
		return a[i:] == b[i+1:]
	}
	return false
}
