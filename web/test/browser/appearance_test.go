package browser

import (
	"fmt"
	"testing"
)

// TestExtraScreenshots checks that each page fits and is not blank, on each screen size and in light and dark mode. If
// PARTITA_SCREENSHOTS names a folder, the screenshots are saved there. A live room cannot be paused, so this one has
// no producer.
func TestExtraScreenshots(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "send orders tea key=truck-1", "send orders pie key=truck-2")
	v := visit(t, s)
	seat := v.open(longSeat)
	s.untilCommitted(2)
	for name, b := range map[string]*tab{"seat": seat, "room": v.open("/room/main"), "about": v.open("/about")} {
		for _, size := range selectCases(editor, phone, narrow) {
			b.picture(t, name, size, "light")
			b.picture(t, name, size, "dark")
		}
	}
}

// TestExtraHeaderOfAPhone checks that the page header fits in one row on narrow phones, in both languages, and that its
// links work.
func TestExtraHeaderOfAPhone(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, language := range []string{"en", "ko"} {
		b := visit(t, s).on(narrow).open(runLink(language, "pause"))
		for _, size := range []screen{narrow, {360, 740}, phone} {
			b.resize(size)
			b.check(fmt.Sprintf("the header is one row of %d px", size.width), `(() => {
				const boxes = [...document.querySelectorAll("header.top :is(a, button)")].filter((e) => partitaTest.shown(e)).map((e) => e.getBoundingClientRect());
				return boxes.length >= 2 && boxes.every((a) => boxes.every((b) => a.top < b.bottom && a.right <= innerWidth));
			})()`)
			b.fits()
		}
		b.resize(narrow)
		for _, path := range []string{"/learn", "/about"} {
			b.click(".site-menu-button", "")
			b.click("#site-menu a[href='"+path+"']", "")
			b.check("another page came", `location.pathname === "`+path+`"`)
			b.fits()
		}
		b.goTo("/learn/uneven-range?lang=" + language)
		b.click(menuButton, "")
		b.check("a lesson's menu has its buttons", `partitaTest.find(".run-items button:last-child")`)
		b.fits()
	}
}

func TestExtraThemeIsKept(t *testing.T) {
	t.Parallel()
	v := visit(t, serve(t)).prefers(colorScheme, "light")
	b := v.open("/about")
	b.chooseInMenu("Switch to dark")
	dark := `getComputedStyle(document.body).backgroundColor.match(/[0-9.]+/g).slice(0, 3).every((part) => part < 90)`
	b.check("the page is dark", dark)
	for _, path := range []string{"/room/main"} {
		b.goTo(path)
		b.check(path+" is dark as well", dark)
	}
	b.chooseInMenu("Switch to light")
	b.check("the page is light again", "!("+dark+")")
}
