package config

import "testing"

func TestByDuration(t *testing.T) {
	for _, c := range []struct {
		text string
		ms   int64
	}{
		{"PT20S", 20_000}, {"PT1H", 3_600_000}, {"P1D", 86_400_000}, {"P2DT3H4M5.006S", 183_845_006}, {"pt0.5s", 500}, {"PT0S", 0},
		{"PT1H-20M", 2_400_000}, {"-PT-5S", 5_000}, {"PT-0.5S", -1}, {"-PT5S", -1}, {"", -1}, {"P", -1}, {"PT", -1}, {"P1DT", -1}, {"20s", -1},
		{"PT5", -1}, {"P1H", -1}, {"PT1M1H", -1}, {"PT1.5H", -1}, {"PT99999999999999999S", -1}, {"P1Y", -1}, {"PTS", -1}, {"--PT-1S", -1},
		{"PT1.-5S", -1}, {"PT1.+5S", -1}, {"PT1.000xS", -1}, {"PT1.S", 1_000}, {"PT1.123456789S", 1_123}, {"PT1.1234567890S", -1},
	} {
		ms, ok := ByDuration("by_duration:" + c.text)
		if ok != (c.ms >= 0) || ok && ms != c.ms {
			t.Errorf("ByDuration for %s returned %d, %v; want the milliseconds in the table, or false where the table has -1", c.text, ms, ok)
		}
		if again, _ := ByDuration(durationText(ms)); ok && again != ms {
			t.Errorf("%s is formatted as %s, which parses to a different duration", c.text, durationText(ms))
		}
	}
	if _, ok := ByDuration("PT5S"); ok {
		t.Error("ByDuration accepted a value without the prefix by_duration:, want false")
	}
}
