package client

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Cached[int]
		loads, failure := 0, error(nil)
		load := func() (int, error) { loads++; return loads, failure }
		for range 2 {
			if n, err := c.Get(load); n != 1 || err != nil {
				t.Errorf("got %d, %v; want the first value", n, err)
			}
		}
		<-time.After(cacheFor)
		failure = errors.New("no broker answers")
		for range 2 {
			if _, err := c.Get(load); err != failure || loads != 2 {
				t.Errorf("got the error %v after %d loads, want the cached error of the second load", err, loads)
			}
		}
		if n, err := c.latest(load); n != 1 || err != nil {
			t.Errorf("latest returned %d, %v; want the first value", n, err)
		}
	})
}
