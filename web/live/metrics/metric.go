// Package metrics exports the server's metrics to Prometheus.
package metrics

import (
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"partita/engine/explain/diagnosis"
	"partita/web/live/host"
)

// Handler returns an HTTP handler that serves the metrics of the rooms and of the process (memory, goroutines and
// file descriptors).
func Handler(rooms *host.Rooms) http.Handler {
	r := prometheus.NewRegistry()
	r.MustRegister(roomCollector{rooms}, collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return promhttp.HandlerFor(r, promhttp.HandlerOpts{})
}

// roomCollector is a Prometheus collector that reads the rooms' statistics at each scrape. So no second set of
// counters is needed, and a closed room has no time series.
type roomCollector struct {
	rooms *host.Rooms
}

func newDesc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("partita_"+name, help, labels, nil)
}

var (
	rooms        = newDesc("rooms", "Rooms that are open.")
	connections  = newDesc("connections", "Connections that are open: of pages' sockets and Kafka clients (clients), and by which pages and JSON are asked for (requests).", "of")
	requestBytes = newDesc("request_bytes", "Memory of the requests that are arriving or waiting for their response.")
	refusals     = newDesc("refusals_total", "What was refused because of a budget or for lack of a right.", "kind")

	verdict  = newDesc("room_verdict", "The verdict about a room's cluster: 0 well, 1 wrong.", "room")
	troubles = newDesc("room_troubles", "Causes of trouble that are of a kind or have it as an effect: "+strings.Join(diagnosis.KindNames(), ", ")+".", "room", "kind")
	groupLag = newDesc("group_lag", "Offsets between a group's commits and the high watermarks. Absent while the lag is unknown.", "room", "group")

	ofRooms = []struct {
		desc  *prometheus.Desc
		kind  prometheus.ValueType
		value func(f *host.RoomMetrics) float64
	}{
		{newDesc("room_viewers", "Pages that look at a room.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return float64(f.Viewers) }},
		{newDesc("room_seats", "Tabs that have a seat in a room.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return float64(f.Tabs) }},
		{newDesc("room_members", "Members of a room's groups.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return float64(f.Members) }},
		{newDesc("room_records", "Records that a room's topics hold.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return float64(f.Records) }},
		{newDesc("room_record_bytes", "Bytes of those records.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return float64(f.Bytes) }},
		{newDesc("room_frames_total", "Frames sent to a room's viewers.", "room"), prometheus.CounterValue, func(f *host.RoomMetrics) float64 { return float64(f.Frames) }},
		{newDesc("room_behind_seconds", "How far a room's time is behind the clock.", "room"), prometheus.GaugeValue, func(f *host.RoomMetrics) float64 { return f.Behind.Seconds() }},
	}
)

func (roomCollector) Describe(to chan<- *prometheus.Desc) {
	to <- rooms
	to <- connections
	to <- requestBytes
	to <- refusals
	to <- verdict
	to <- troubles
	to <- groupLag
	for i := range ofRooms {
		to <- ofRooms[i].desc
	}
}

func (f roomCollector) Collect(to chan<- prometheus.Metric) {
	now := f.rooms.Figures()
	to <- prometheus.MustNewConstMetric(rooms, prometheus.GaugeValue, float64(len(now.Rooms)))
	to <- prometheus.MustNewConstMetric(connections, prometheus.GaugeValue, float64(now.Connections), "clients")
	to <- prometheus.MustNewConstMetric(connections, prometheus.GaugeValue, float64(now.PageConnections), "requests")
	to <- prometheus.MustNewConstMetric(requestBytes, prometheus.GaugeValue, float64(now.RequestBytes))
	for kind, n := range now.Refusals {
		to <- prometheus.MustNewConstMetric(refusals, prometheus.CounterValue, float64(n), kind)
	}
	for i := range now.Rooms {
		collectDiagnosis(to, &now.Rooms[i])
		for _, m := range ofRooms {
			to <- prometheus.MustNewConstMetric(m.desc, m.kind, m.value(&now.Rooms[i]), now.Rooms[i].Code)
		}
	}
}

// collectDiagnosis sends the verdict, the number of causes of each kind, and the lag of each group.
func collectDiagnosis(to chan<- prometheus.Metric, c *host.RoomMetrics) {
	to <- prometheus.MustNewConstMetric(verdict, prometheus.GaugeValue, float64(c.Report.Verdict), c.Code)
	for kind, n := range c.Report.Count() {
		to <- prometheus.MustNewConstMetric(troubles, prometheus.GaugeValue, float64(n), c.Code, diagnosis.Kind(kind).String())
	}
	// Clients choose the names of groups. A label that is invalid UTF-8 or occurs twice would fail the whole scrape.
	lags := make(map[string]int64, len(c.Lags))
	for group, lag := range c.Lags {
		lags[strings.ToValidUTF8(group[:min(len(group), maxLabelBytes)], "\uFFFD")] += lag
	}
	for group, lag := range lags {
		to <- prometheus.MustNewConstMetric(groupLag, prometheus.GaugeValue, float64(lag), c.Code, group)
	}
}

// maxLabelBytes is the maximum length of a group's name in a label, in bytes.
const maxLabelBytes = 255
