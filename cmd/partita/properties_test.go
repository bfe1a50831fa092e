package main

import (
	"maps"
	"testing"
)

func TestParseProperties(t *testing.T) {
	got := parseProperties("# a comment\n\na = 1\r\nb=first \\\n    second\nc: x=y\nd=back\\\\slash\ne\na=2 ")
	want := map[string]string{"a": "2", "b": "first second", "c": "x=y", "d": `back\slash`, "e": ""}
	if !maps.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
