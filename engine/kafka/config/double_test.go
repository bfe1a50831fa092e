package config

import (
	"math"
	"testing"
)

func TestParseDouble(t *testing.T) {
	for text, want := range map[string]int64{
		"0.5": 500_000, ".5": 500_000, "5.": 5_000_000, " +2 ": 2_000_000, "-0.25": -250_000, "1.0E-4": 100, "5e-1d": 500_000, "1E+3F": 1_000_000_000,
		"0.1234567": 123_456, "1e-7": 0, "0e30000": 0, "1e30000": math.MaxInt64, "-Infinity": -math.MaxInt64,
	} {
		if got, err := ParseDouble(text, 6); got != want || err != nil {
			t.Errorf("ParseDouble(%q, 6) = %d, %v, want %d", text, got, err, want)
		}
	}
	for _, text := range []string{"", ".", "-", "e5", "1e", "1e1.5", "0.-5", "1.2.3", "--1", "-+1", "1,5", "1 5", "d", "NaN"} {
		if got, err := ParseDouble(text, 6); err == nil {
			t.Errorf("ParseDouble(%q, 6) = %d, want an error", text, got)
		}
	}
}

// TestFormatDouble checks that each output of Java's Double.toString is read and written back unchanged.
func TestFormatDouble(t *testing.T) {
	for decimals, texts := range map[int][]string{
		18: {"0.0", "1.0", "0.5", "0.001", "9.9E-4", "1.0E-4", "1.0E-18", "0.3333333333333333"},
		6:  {"12.5", "9999999.0", "1.0E7"},
	} {
		for _, text := range texts {
			if n, _ := ParseDouble(text, decimals); FormatDouble(n, decimals) != text {
				t.Errorf("%s is written back as %s", text, FormatDouble(n, decimals))
			}
		}
	}
}
