// Package metric exports the server's metrics to Prometheus.
package metric

import (
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"partita/engine/trouble"
	"partita/web/host"
)

// Handler returns an HTTP handler that serves the metrics of the rooms and of the process (memory, goroutines and
// file descriptors). If a room shows a real cluster, real returns that room's code and the cluster's problems.
// Otherwise real is nil.
func Handler(rooms *host.Rooms, real func() (code string, troubles []trouble.Trouble)) http.Handler {
	r := prometheus.NewRegistry()
	r.MustRegister(roomCollector{rooms, real}, collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return promhttp.HandlerFor(r, promhttp.HandlerOpts{})
}

// roomCollector is a Prometheus collector that reads the rooms' statistics at each scrape. So no second set of
// counters is needed, and a closed room has no time series.
type roomCollector struct {
	rooms *host.Rooms
	real  func() (code string, troubles []trouble.Trouble)
}

func newDesc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc("partita_"+name, help, labels, nil)
}

var (
	rooms        = newDesc("rooms", "Rooms that are open.")
	connections  = newDesc("connections", "Connections that are open: of pages' sockets and Kafka clients (clients), and by which pages and JSON are asked for (requests).", "of")
	requestBytes = newDesc("request_bytes", "Memory of the requests that are arriving or waiting for their response.")
	refusals     = newDesc("refusals_total", "What was refused because of a budget or for lack of a right.", "kind")

	troubles = newDesc("room_troubles", "What is wrong in a room's cluster now, by kind: "+strings.Join(trouble.Kinds(), ", ")+".", "room", "kind")

	ofRooms = []struct {
		desc  *prometheus.Desc
		kind  prometheus.ValueType
		value func(f *host.RoomFigures) float64
	}{
		{newDesc("room_viewers", "Pages that look at a room.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return float64(f.Viewers) }},
		{newDesc("room_seats", "Tabs that have a seat in a room.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return float64(f.Tabs) }},
		{newDesc("room_members", "Members of a room's groups.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return float64(f.Members) }},
		{newDesc("room_records", "Records that a room's topics hold.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return float64(f.Records) }},
		{newDesc("room_record_bytes", "Bytes of those records.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return float64(f.Bytes) }},
		{newDesc("room_frames_total", "Frames sent to a room's viewers.", "room"), prometheus.CounterValue, func(f *host.RoomFigures) float64 { return float64(f.Frames) }},
		{newDesc("room_behind_seconds", "How far a room's time is behind the clock.", "room"), prometheus.GaugeValue, func(f *host.RoomFigures) float64 { return f.Behind.Seconds() }},
	}
)

func (roomCollector) Describe(to chan<- *prometheus.Desc) {
	to <- rooms
	to <- connections
	to <- requestBytes
	to <- refusals
	to <- troubles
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
	if f.real != nil {
		code, list := f.real()
		collectTroubles(to, code, trouble.Count(list))
	}
	for i := range now.Rooms {
		collectTroubles(to, now.Rooms[i].Code, now.Rooms[i].Troubles)
		for _, m := range ofRooms {
			to <- prometheus.MustNewConstMetric(m.desc, m.kind, m.value(&now.Rooms[i]), now.Rooms[i].Code)
		}
	}
}

// collectTroubles sends one gauge for each kind of problem, with the number of such problems in the room.
func collectTroubles(to chan<- prometheus.Metric, room string, counts []int) {
	for kind, n := range counts {
		to <- prometheus.MustNewConstMetric(troubles, prometheus.GaugeValue, float64(n), room, trouble.Kind(kind).String())
	}
}
