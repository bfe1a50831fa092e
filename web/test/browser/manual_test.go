package browser

import (
	"testing"

	"partita/web/site/docs"
)

// TestManual opens the manual of an exported site from the menu, and its glossary. Every chapter must fit a phone.
func TestManual(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).open("/about.html")
	b.chooseInMenu("Manual")
	b.until("the index is open", `partitaTest.find("h1", "Manual") && partitaTest.find("main a", "Kafka clients") && document.readyState === "complete"`)
	b.picture(t, "manual", laptop, "light")
	b.picture(t, "manual", phone, "dark")
	b.click("main button", "Glossary")
	b.until("the glossary is open", `document.querySelector("dialog.help[open]")`)
	for _, name := range docs.Chapters() {
		b.goTo("/docs/" + name + ".html")
		b.until("the chapter is complete", `partitaTest.find("h2")`)
		b.picture(t, "manual-"+name, laptop, "light")
		b.picture(t, "manual-"+name, phone, "dark")
	}
}
