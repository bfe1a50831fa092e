package page

import (
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/explain/svg"
	"partita/engine/room/capture"
	"partita/engine/room/full"
	"partita/engine/sim/rebalance"
	"partita/web/site/i18n"
)

// A page has its first picture in its HTML, so that it moves before the engine has loaded. The engine then goes on
// from the same moment (web/ui/page/first-picture.ts).

// MaxCells is the number of cells per partition that the first frame of a page needs.
const MaxCells = 40

// firstSizes are the sizes of a stage in a window of 1280x720 and of 390x844 pixels. The window's width decides which
// of the two pictures is visible.
type firstSizes [2]struct{ width, height int32 }

var (
	usualSizes  = firstSizes{{1224, 432}, {360, 480}}
	tourSizes   = firstSizes{{1008, 288}, {360, 360}} // a laptop enlarges it by 1.2
	choiceSizes = firstSizes{{816, 504}, {360, 264}}

	sizeClasses = [2]string{"wide", "narrow"}
)

// firstMs is the time for which a first picture moves. The engine needs about as long on a slow link.
const firstMs = 12_000

// introMs is the time in which the first picture of a lesson reaches the state in which the lesson waits.
const introMs = 1000

// firstPictures returns the wide and the narrow picture of a script, as HTML.
func firstPictures(l i18n.Lang, script string, o capture.Options, sizes firstSizes) (pictures []string, err error) {
	for i, size := range sizes {
		o.Features, o.Width, o.Height = full.Features(), size.width, size.height
		p, err := capture.Script(script, o)
		if err != nil {
			return nil, err
		}
		p.Translate(l.Translate)
		pictures = append(pictures, p.Inline(sizeClasses[i], o.LastMs > 0))
	}
	return pictures, nil
}

// stillPictures is like firstPictures, for a live room, whose future is not known. It neither changes nor retains f.
func stillPictures(l i18n.Lang, f *frame.Frame) (pictures []string) {
	for i, size := range usualSizes {
		shown, p := *f, svg.Picture{}
		shown.Stage = frame.Stage{}
		stage.Layout(stage.Source{Frame: &shown, History: func(string) *rebalance.History { return nil }},
			stage.View{Width: size.width, Height: size.height, Scene: stage.SceneTopic})
		p.Add(&shown.Stage, l.Text("No topic yet."), "")
		p.Translate(l.Translate)
		pictures = append(pictures, p.Inline(sizeClasses[i], false))
	}
	return pictures
}
