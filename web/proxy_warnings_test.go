package web

import (
	"log/slog"
	"net/netip"
	"strings"
	"testing"
)

// TestDoubts checks that the server warns about wrong proxy settings, at startup or on the first request. Requests
// from public addresses must not cause a warning.
func TestDoubts(t *testing.T) {
	at, one, all := mustParsePublic(t, "https://a.example/"), netip.MustParsePrefix("192.0.2.7/32"), netip.MustParsePrefix("0.0.0.0/0")
	for name, c := range map[string]struct {
		reach  Reach
		header string
		want   string // text of the expected warning; empty for no warning
	}{
		"no proxy":                          {Reach{}, "", ""},
		"a proxy that is trusted":           {Reach{Public: at, Proxies: []netip.Prefix{one}}, "", ""},
		"one of which nothing is said":      {Reach{Public: at}, "", "without --trusted-proxies"},
		"everybody is trusted":              {Reach{Public: at, Proxies: []netip.Prefix{one, all}}, "", "--trusted-proxies 0.0.0.0/0 believes strangers"},
		"another one than that on the host": {Reach{Public: at, Proxies: []netip.Prefix{one}}, "198.51.100.1", "add --trusted-proxies 127.0.0.1"},
		"one without an address of its own": {Reach{}, "198.51.100.1", "add --trusted-proxies 127.0.0.1"},
	} {
		log := &safeBuffer{}
		s := startServer(t, Config{Reach: c.reach, Log: slog.New(slog.NewTextHandler(log, nil))})
		for range 3 {
			if c.header != "" {
				get(t, "http://"+s.Addr()+"/healthz", "localhost", "X-Forwarded-For", c.header)
			} else {
				get(t, "http://"+s.Addr()+"/healthz", "localhost")
			}
		}
		if text := log.String(); strings.Count(text, "WARN") != min(1, len(c.want)) || !strings.Contains(text, c.want) {
			t.Errorf("%s: got log %q, want one warning with %q (none if empty)", name, text, c.want)
		}
	}
	var u untrustedProxies
	for from, want := range map[string]bool{"198.51.100.1": false, "2001:db8::1": false, "::ffff:10.0.0.1": true, "fd00::1": true} {
		if said := u.warningFor(netip.MustParseAddr(from)) != ""; said != want {
			t.Errorf("address %s: got warning=%v, want a warning only for private addresses", from, said)
		}
	}
}
