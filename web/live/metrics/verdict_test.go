package metrics

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"

	"partita/web/live/host"
	"partita/web/test/testkit"
)

// TestVerdictAndLag checks the verdict and the lag of a live room, whose group has no members.
func TestVerdictAndLag(t *testing.T) {
	rooms, err := host.NewRoomsOf(host.Config{Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer rooms.Stop(t.Context())
	live, _ := rooms.Find(host.MainCode)
	if _, err := live.Script("topic create trips\ngroup reset billing trips-0 0\nsend trips a\nsend trips b"); err != nil {
		t.Fatal(err)
	}
	handler := Handler(rooms)
	for _, want := range []string{`partita_room_verdict{room="main"} 0`, `partita_group_lag{group="billing",room="main"} 2`} {
		testkit.Until(t, "/metrics has the line "+want, func() bool {
			response := httptest.NewRecorder()
			handler.ServeHTTP(response, httptest.NewRequest("GET", "/metrics", nil))
			return strings.Contains(response.Body.String(), "\n"+want+"\n")
		})
	}
}

// TestGroupNamesAsLabels checks that two names that are not valid UTF-8 become one valid label.
func TestGroupNamesAsLabels(t *testing.T) {
	metrics := make(chan prometheus.Metric, 100)
	collectDiagnosis(metrics, &host.RoomMetrics{Code: "main", Lags: map[string]int64{"a\xff": 1, "a\xfe": 2}})
	close(metrics)
	lags := 0
	for m := range metrics {
		if m.Desc() == groupLag {
			lags++
		}
	}
	if lags != 1 {
		t.Errorf("got %d series of lags, want 1", lags)
	}
}
