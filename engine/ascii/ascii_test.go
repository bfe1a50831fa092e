package ascii

import (
	"strconv"
	"testing"
)

func FuzzParseInt(f *testing.F) {
	for _, text := range []string{
		"", "0", "7", "-7", "+7", "-", "+", "--1", "+-1", "1_000", "0x1f", " 1", "1 ", "1.5", "007", "٣",
		"127", "128", "-128", "-129", "2147483647", "2147483648", "-2147483648", "-2147483649",
		"9223372036854775807", "9223372036854775808", "-9223372036854775808", "-9223372036854775809",
		"18446744073709551616", "99999999999999999999999",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, bits := range []int{8, 32, 48, 64} {
			got, err := ParseInt(text, bits)
			want, wrong := strconv.ParseInt(text, 10, bits)
			if (err == nil) != (wrong == nil) || err == nil && got != want {
				t.Errorf("ParseInt(%q, %d) = %d, %v; want %d, %v as from strconv", text, bits, got, err, want, wrong)
			}
		}
	})
}
