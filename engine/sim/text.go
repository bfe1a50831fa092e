package sim

import (
	"strconv"
	"strings"
	"unicode/utf8"

	"partita/engine/protocol"
)

// Swap replaces substrings of s. The arguments after s are pairs of an old and a new string. At each position the
// first matching pair wins, and inserted text is not scanned again. Swap does the work of strings.Replacer with
// less code, to keep the WebAssembly download small.
func Swap(s string, pairs ...string) string {
	var out []byte
next:
	for s != "" {
		for i := 0; i < len(pairs); i += 2 {
			if rest, ok := strings.CutPrefix(s, pairs[i]); ok {
				out, s = append(out, pairs[i+1]...), rest
				continue next
			}
		}
		out, s = append(out, s[0]), s[1:]
	}
	return string(out)
}

// Quote returns s in double quotes, escaped for a script line.
func Quote(s string) string { return `"` + Swap(s, `\`, `\\`, `"`, `\"`) + `"` }

// NameMost is the maximum length of a displayed name, in bytes; a topic name has at most 249. TextMost is the
// maximum length of a text that contains names.
const (
	NameMost = 255
	TextMost = 2000
	// shortMost is the maximum length of a name in places that show very many names.
	shortMost = 48
)

// clipped is the separator inside a shortened name, between the kept prefix and the hash.
const clipped = "…#"

// clip shortens s to the given maximum of bytes. A shortened text ends with a hash of the whole text (similar to
// FNV-1a), so that two texts with the same prefix stay different.
func clip(s string, most int) string {
	if len(s) <= most {
		return s
	}
	hash := uint64(14695981039346656037)
	rest := s
	for ; len(rest) >= 8; rest = rest[8:] { // hash eight bytes at a time: there may be 18 MB of names
		word := uint64(rest[0]) | uint64(rest[1])<<8 | uint64(rest[2])<<16 | uint64(rest[3])<<24 |
			uint64(rest[4])<<32 | uint64(rest[5])<<40 | uint64(rest[6])<<48 | uint64(rest[7])<<56
		hash = (hash ^ word) * 1099511628211
		hash ^= hash >> 32
	}
	for i := range len(rest) {
		hash = (hash ^ uint64(rest[i])) * 1099511628211
	}
	sign := clipped + strconv.FormatUint(hash>>32^hash&(1<<32-1), 36)
	cut := most - len(sign)
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + sign
}

// Name makes an untrusted text (a client id, a group name, a key) safe to display. It shortens the text to
// NameMost bytes, and replaces invisible characters, such as control and text direction characters, with U+FFFD.
// World.NameOfShown finds the original name.
func Name(s string) string { return clip(sanitize(clip(s, NameMost)), NameMost) }

func sanitize(s string) string {
	plain := true
	for i := 0; i < len(s) && plain; i++ {
		plain = s[i] >= ' ' && s[i] < 0x7f
	}
	if plain { // the usual case: only printable ASCII
		return s
	}
	return strings.Map(func(r rune) rune {
		if IsInvisible(r) {
			return utf8.RuneError
		}
		return r
	}, s)
}

// IsInvisible reports whether r is a control or formatting character that Name replaces.
func IsInvisible(r rune) bool {
	switch {
	case r < ' ', r >= 0x7f && r < 0xa0, r == 0x61c, r == 0x200e, r == 0x200f, r >= 0x2028 && r <= 0x202e, r >= 0x2066 && r <= 0x2069, r == 0xfeff, r == 0xfffe, r == 0xffff:
		return true
	}
	return false
}

// ClientName returns the display name of an external client, with parentheses replaced by square brackets.
// Parentheses are reserved for the room's own labels, such as "Ada (presenter)".
func ClientName(s string) string {
	if strings.IndexByte(s, '(') < 0 && strings.IndexByte(s, ')') < 0 {
		return s
	}
	return Swap(s, "(", "[", ")", "]")
}

func partitionName(topic string, p protocol.Partition) string {
	return protocol.TopicPartition{Topic: topic, Partition: p}.String()
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
