package page

import (
	"sync"

	"partita/engine/room/capture"
	"partita/web/site/i18n"
)

// courseSizes are the sizes of the picture above the list of lessons; see .course-picture in shelf.css.
var courseSizes = firstSizes{{936, 224}, {358, 304}}

// courseMs is the time for which that picture moves. A longer motion would need a pause button (WCAG 2.2.2).
const courseMs = 5000

// coursePictures has that picture in each language, wide and narrow. It shows the shop of the home page, with which
// the course goes on.
var coursePictures = func() map[i18n.Lang]func() []string {
	all := map[i18n.Lang]func() []string{}
	for _, l := range i18n.All() {
		all[l] = sync.OnceValue(func() []string {
			pictures, err := firstPictures(l, TourScript, capture.Options{LengthMs: courseMs}, courseSizes)
			if err != nil {
				panic(err) // the script is built in, and tests play it
			}
			return pictures
		})
	}
	return all
}()
