package texts_test

import (
	"testing"

	"partita/engine/base/texts"
)

func TestPhrase(t *testing.T) {
	hostile := "x\x03y\x01z\x02"
	for _, c := range []struct{ phrase, want, plain string }{
		{texts.Say("caught up"), "\x01caught up", "caught up"},
		{texts.Say("lag {0}", "3"), "\x01lag \x023\x03", "lag 3"},
		{texts.Say("{0} was revoked.", "orders-0"), "\x01\x02orders-0\x03 was revoked.", "orders-0 was revoked."},
		{texts.Say("idle: {0}", texts.Count(1, "{0} partition", "{0} partitions")), "\x01idle: \x02\x01\x021\x03 partition\x03", "idle: 1 partition"},
		{texts.Say("key {0}", hostile), "\x01key \x02xyz\x03", "key xyz"},
		{texts.Count(0, "{0} record", "{0} records"), "\x01\x020\x03 records", "0 records"},
		{"not a phrase", "not a phrase", "not a phrase"},
	} {
		if c.phrase != c.want || texts.Plain(c.phrase) != c.plain {
			t.Errorf("got phrase %q with plain text %q, want %q and %q", c.phrase, texts.Plain(c.phrase), c.want, c.plain)
		}
	}
}
