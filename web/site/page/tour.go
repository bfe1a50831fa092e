package page

import (
	"strings"

	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room/capture"
	"partita/engine/script"
	"partita/static"
	"partita/web/site/i18n"
)

// TourScript is the script of the home page: one partition, one consumer, and one or two records that wait.
// web/ui/app/tour.ts has the lines of the later steps.
//
// The consumer is exactly as fast as the producer, so the picture keeps its shape for any length of time. The latency
// lets a visitor see a record on its way. The line "send" starts the producer for the visitor's order, which then
// needs no earlier requests.
const TourScript = `cluster group.consumer.session.timeout.ms=8s group.consumer.heartbeat.interval.ms=1s
link latency=300ms
topic create orders partitions=1
send orders tea key=ann
producer add shop topic=orders rate=0.625/s keys=` + script.Customers + ` values=` + script.Goods + ` metadata.max.age.ms=500ms
consumer add Heron group=billing topics=orders group.protocol=consumer process=1600ms auto.commit.interval.ms=100ms max.poll.records=1 auto.offset.reset=earliest
advance 15s`

// Tour is the server-rendered start of the tour, which guides a new visitor from one row of records to the
// course.
type Tour struct {
	Pictures []string
	// Headline is the first headline in two parts: before and after the name of the consumer.
	Headline [2]string
	Consumer string
}

// Home returns the view model of the page at /. frame is the result of TourScript.
func Home(l i18n.Lang, frame *frame.Frame) (v PlaygroundView, err error) {
	v = playground(l, "tour.js", frame)
	v.Kind, v.Wear = "home", static.URL("tour.css")
	v.Tour = &Tour{Consumer: frame.Groups[0].Members[0].Name}
	v.Tour.Headline[0], v.Tour.Headline[1], _ = strings.Cut(l.Text("The shop adds each order to a list. Heron bills them, one by one."), v.Tour.Consumer)
	v.Tour.Pictures, err = firstPictures(l, TourScript, capture.Options{Scene: stage.SceneTour, LengthMs: firstMs}, tourSizes)
	return v, err
}
