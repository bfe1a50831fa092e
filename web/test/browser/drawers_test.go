package browser

// This file has helpers that open the console and the panels around the stage, which are closed by default.

// console opens the console if it is not open yet.
func (b *tab) console() {
	b.t.Helper()
	var open bool
	if b.eval(&open, `document.querySelector("partita-console") !== null`); !open {
		b.click(".of-run button[aria-expanded]", "")
	}
	b.until("the console is open", `document.querySelector(".console input")`)
}

// drawer opens a side panel from the menu: ledger, settings, add, describe, tables or
// sentences.
func (b *tab) drawer(name string) {
	b.t.Helper()
	b.click(".of-run button[aria-haspopup=dialog]", "")
	b.click("dialog[open] [data-do="+name+"]", "")
	b.until("the drawer is open", `document.querySelector(".drawer.`+name+` .drawer-body")?.childElementCount > 0`)
}
