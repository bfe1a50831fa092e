package metrics

import (
	"log/slog"
	"net/http/httptest"
	"strings"
	"testing"

	"partita/engine/explain/diagnosis"
	"partita/web/live/host"
	"partita/web/monitor/poller/pollertest"
)

// TestVerdictAndLag checks the verdict and the lags of a live room and of a real cluster. The live room's group has
// no members, and two groups of the real cluster have names that are not valid as labels.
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
	handler := Handler(rooms, func() Cluster {
		return Cluster{Room: "cluster", Report: diagnosis.Diagnose(&diagnosis.Cluster{Gaps: []diagnosis.Gap{{Text: "no reason."}}}),
			Lags: map[string]int64{"audit": 7, "a\xff": 1, "a\xfe": 2}}
	})
	for _, want := range []string{`partita_room_verdict{room="main"} 0`, `partita_group_lag{group="billing",room="main"} 2`,
		`partita_room_verdict{room="cluster"} 2`, `partita_room_troubles{kind="unknown",room="cluster"} 1`,
		`partita_group_lag{group="audit",room="cluster"} 7`, "partita_group_lag{group=\"a\uFFFD\",room=\"cluster\"} 3"} {
		pollertest.Until(t, "/metrics has the line "+want, func() bool {
			response := httptest.NewRecorder()
			handler.ServeHTTP(response, httptest.NewRequest("GET", "/metrics", nil))
			return strings.Contains(response.Body.String(), "\n"+want+"\n")
		})
	}
}
