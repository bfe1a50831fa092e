package browser

import (
	"bytes"
	"context"
	"fmt"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// Screen sizes for the tests. The size "narrow" has the smallest width that WCAG requires.
var (
	editor = screen{1440, 900}
	laptop = screen{1280, 720}
	phone  = screen{390, 844}
	narrow = screen{320, 640}
)

type screen struct{ width, height int64 }

// on sets the screen size for the tabs that the visitor opens from now on.
func (v *visitor) on(s screen) *visitor {
	v.setupActions = append(v.setupActions, s.resize)
	return v
}

// resize is a chromedp action that sets a tab's viewport to the size s.
func (s screen) resize(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
	_, err := cdp.Call(ctx, t, emulation.SetDeviceMetricsOverride, emulation.SetDeviceMetricsOverrideParams{
		Width: s.width, Height: s.height, DeviceScaleFactor: 1, Mobile: s.width < 600,
	})
	return chromedp.Void{}, err
}

// The CSS media features that tests set.
const (
	colorScheme = "prefers-color-scheme"
	motion      = "prefers-reduced-motion"
)

// prefers sets a CSS media feature for the tabs that the visitor opens from now on.
func (v *visitor) prefers(name, value string) *visitor {
	v.media[name] = value
	return v
}

// withMotion turns animations on for the tabs that the visitor opens from now on.
func (v *visitor) withMotion() *visitor {
	return v.prefers(motion, "no-preference")
}

// prefer sets a CSS media feature in this tab.
func (b *tab) prefer(name, value string) {
	b.t.Helper()
	b.media[name] = value
	var params emulation.SetEmulatedMediaParams
	for name, value := range b.media {
		params.Features = append(params.Features, &emulation.MediaFeature{Name: name, Value: value})
	}
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetEmulatedMedia, params)
		return chromedp.Void{}, err
	})
}

// checkNone fails the test if a JavaScript expression lists any problems of the layout. It also fails if the page has
// a clock that runs, because the result would then depend on the moment.
func (b *tab) checkNone(what, expression string) {
	b.t.Helper()
	b.check("the room is paused while the test measures", `!document.querySelector(".transport:not(.paused)")`)
	var found []string
	b.eval(&found, expression)
	if len(found) > 0 {
		b.t.Errorf("tab %s: %s: %q", b.name, what, found[:min(len(found), 12)])
	}
}

// fits checks that the page does not scroll horizontally.
func (b *tab) fits() {
	b.t.Helper()
	b.checkNone("these elements are wider than the screen", "partitaTest.tooWide()")
}

// checkTextLayout checks that no text overlaps other text or extends beyond the window.
func (b *tab) checkTextLayout(what string) {
	b.t.Helper()
	b.fits()
	b.checkNone(what+": texts overlap or extend beyond the window", `[...document.body.children].filter((e) => !e.matches(".skip")).flatMap((e) => [...partitaTest.overlaps(e), ...partitaTest.texts(e)
		.filter((t) => t.x < -1 || t.y < -1 || t.right > innerWidth + 1 || t.bottom > innerHeight + 1).map((t) => t.text + " is beyond the edge")])`)
}

// picture takes a screenshot with the given size and colour scheme, and checks it. If PARTITA_SCREENSHOTS names a
// folder, the screenshot is saved there.
func (b *tab) picture(t *testing.T, state string, size screen, scheme string) {
	t.Helper()
	name := fmt.Sprintf("%s-%dx%d-%s.png", state, size.width, size.height, scheme)
	b.prefer(colorScheme, scheme)
	b.resize(size)
	b.fits()
	picture, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	if err != nil {
		t.Fatal(err)
	}
	checkScreenshot(t, name, picture, size, scheme)
	if folder := os.Getenv("PARTITA_SCREENSHOTS"); folder != "" {
		if err := os.WriteFile(filepath.Join(folder, name), picture, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// checkScreenshot checks that a screenshot has the expected size, matches the colour scheme and is not blank.
func checkScreenshot(t testing.TB, name string, picture []byte, size screen, scheme string) {
	t.Helper()
	image, err := png.Decode(bytes.NewReader(picture))
	if err != nil {
		t.Fatal(err)
	}
	bounds := image.Bounds()
	if int64(bounds.Dx()) != size.width || int64(bounds.Dy()) != size.height {
		t.Errorf("screenshot %s has the size %v, want %v", name, bounds.Size(), size)
	}
	colours := map[uint32]bool{}
	light, points := 0, 0
	for y := bounds.Min.Y; y < bounds.Max.Y; y += 3 {
		for x := bounds.Min.X; x < bounds.Max.X; x += 3 {
			r, g, b, _ := image.At(x, y).RGBA()
			colours[r>>11<<10|g>>11<<5|b>>11] = true
			points++
			if r+g+b > 3*0x8000 {
				light++
			}
		}
	}
	if share := 100 * light / points; (share > 50) != (scheme == "light") {
		t.Errorf("screenshot %s: %d %% of the pixels are light, which does not match its colour scheme", name, share)
	}
	if len(colours) < 12 {
		t.Errorf("screenshot %s has only %d colours, want at least 12: the page seems blank", name, len(colours))
	}
}

// selectCases returns all cases. With -short it returns only the first and the last case, which differ most.
func selectCases[T any](cases ...T) []T {
	if testing.Short() && len(cases) > 2 {
		return []T{cases[0], cases[len(cases)-1]}
	}
	return cases
}
