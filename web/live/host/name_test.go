package host

import (
	"strings"
	"testing"
)

func TestPlainName(t *testing.T) {
	long := strings.Repeat("李", 41)
	for name, want := range map[string]string{
		"Chloé": "Chloé", "李雷": "李雷", "김민수": "김민수", "Jean-Luc  O'Neil": "Jean-Luc O'Neil", "हिन्दी": "हिन्दी", "tab-7": "tab-7", "Dr. J. Nguyễn": "Dr. J. Nguyễn",
		" \u202eada\u2066 ": "ada", "\u0301x": "x", "a\nb": "a b", "\xffb": "b", long: long[:40*3], "(!)": "",
		// A name must not contain "presenter", because only the room marks presenters.
		"Ada (presenter)": "Ada", "Ms Kim Presenter": "Ms Kim", "Ms Kim рrеsеntеr": "Ms Kim", "Kim pré-senter": "Kim", "pre senter": "", "김민수(발표자)": "", "𝐩𝐫𝐞𝐬𝐞𝐧𝐭𝐞𝐫": "",
		// A name must not look like a sentence or contain invisible characters.
		"Bo left the group. The room is closed.": "Bo left the group",
		"a\u3164\u115f\u200bb\ufe0f\u034f":       "ab",
		"Z" + strings.Repeat("\u0335", 30):       "Z\u0335\u0335\u0335",
	} {
		if got := PlainName(name); got != want {
			t.Errorf("PlainName(%q) = %q, want %q", name, got, want)
		}
	}
}

func TestNameKey(t *testing.T) {
	for _, pair := range [][2]string{{"Ms Kim", "ms  kim"}, {"Ms Kim", "Ms. Кіm"}, {"Hana", "Hаnа"}, {"Bill", "BiIl"}, {"Zoé", "Zoe"}, {"Leo", "Le0"}} {
		if NameKey(pair[0]) != NameKey(pair[1]) {
			t.Errorf("%q and %q have different keys, want the same key", pair[0], pair[1])
		}
	}
	for _, pair := range [][2]string{{"Ann", "Anna"}, {"tab-1", "tab-2"}, {"김민수", "김민주"}, {"हिन्दी", "हन्दी"}, {"李雷", "李磊"}} {
		if NameKey(pair[0]) == NameKey(pair[1]) {
			t.Errorf("%q and %q have the same key, want different keys", pair[0], pair[1])
		}
	}
}
