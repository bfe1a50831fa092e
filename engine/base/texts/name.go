package texts

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// MaxNameBytes is the maximum length of a displayed name, in bytes; a topic name has at most 249. MaxTextBytes is the
// maximum length of a text that contains names.
const (
	MaxNameBytes = 255
	MaxTextBytes = 2000
	// maxShortNameBytes is the maximum length of a name in places that show very many names.
	maxShortNameBytes = 48
)

// ClipMark is the separator inside a shortened name, between the kept prefix and the hash.
const ClipMark = "…#"

// clip shortens s to the given maximum of bytes. A shortened text ends with a hash of the whole text (similar to
// FNV-1a), so that two texts with the same prefix stay different.
func clip(s string, limit int) string {
	if len(s) <= limit {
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
	sign := ClipMark + strconv.FormatUint(hash>>32^hash&(1<<32-1), 36)
	cut := limit - len(sign)
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + sign
}

// Name makes an untrusted text (a client id, a group name, a key) safe to display. It shortens the text to
// MaxNameBytes bytes, and replaces invisible characters, such as control and text direction characters, with U+FFFD.
// World.ResolveName finds the original name.
func Name(s string) string { return clip(sanitize(clip(s, MaxNameBytes)), MaxNameBytes) }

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

// ClientName is Name for the client id of an external client. It also replaces parentheses by square brackets, because
// they are reserved for the room's own labels, such as "Ada (presenter)".
func ClientName(s string) string { return Replace(Name(s), "(", "[", ")", "]") }

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// Excerpt shortens user input to 40 characters, so that an error message can quote it.
func Excerpt(s string) string {
	const limit = 40
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:limit]) + "…"
}
