package page

import (
	"strings"

	"partita/web/site/i18n"
)

// placeholder is used in the examples for the URL of the server or the export. The page's script replaces it with
// the real URL.
const placeholder = "https://partita.example/"

// Recipes holds the recipes in the help of the editor.
type Recipes struct {
	Platforms []Recipe // recipes for learning platforms and sites that forbid scripts
	Tools     []Recipe // recipes for Markdown tools: where to put the script tag
	Others    []Recipe
}

// Recipe describes one way to embed a figure.
type Recipe struct {
	Name string // the tool's name, which is not translated, or a title
	Text string
	Code string
}

// scriptTag returns the HTML that loads embed.js from the folder for figures. The prefix leads to the site's root.
func scriptTag(prefix string) string {
	return `<script src="` + prefix + `partita/embed.js" defer></script>`
}

// superfences keeps the language of a partita block, which that extension of MkDocs would drop.
const superfences = `markdown_extensions:
  - pymdownx.superfences:
      custom_fences:
        - name: partita
          class: partita
          format: !!python/name:pymdownx.superfences.fence_code_format`

// RecipesIn returns the recipes in a language.
func RecipesIn(l i18n.Lang) (v Recipes) {
	v.Platforms = []Recipe{
		{l.Text("With a score"), l.Text("Goals that a learner reaches become the score. Moodle, Canvas and others take this file as a SCORM package. The script is a file, or a link to a run."),
			"partita export --scorm course.zip run.partita"},
	}
	in := func(folder, file string) string { return l.Text("Put the folder into {0}. In {1}:", folder, file) }
	withBase := func(folder, file string) string {
		return l.Text("Put the folder into {0}. In {1}, with your site's own base in both lines:", folder, file)
	}
	v.Tools = []Recipe{
		{"mdBook", in("src/", "theme/head.hbs"), scriptTag("{{ path_to_root }}")},
		{"VitePress", withBase("public/", ".vitepress/config.mts"), "export default {\n  base: \"/course/\",\n  head: [[\"script\", { src: \"/course/partita/embed.js\", defer: \"\" }]],\n}"},
		{"Docusaurus", withBase("static/", "docusaurus.config.js"), "baseUrl: \"/course/\",\nscripts: [{ src: \"/course/partita/embed.js\", defer: true }],"},
		{"MkDocs", in("docs/", "mkdocs.yml"), "extra_javascript: [partita/embed.js]"},
		{"MkDocs, pymdownx.superfences", l.Text("Add this only if your site uses that extension, from the package pymdown-extensions:"), superfences},
		{"Hugo", in("static/", "layouts/partials/head.html"), `<script src="{{ relURL "partita/embed.js" }}" defer></script>`},
		{"Jupyter Book", in("extra/", "_config.yml"), "sphinx:\n  config:\n    html_extra_path: [extra]\n    html_js_files: [../partita/embed.js]"},
		{"Quarto", l.Text("Put the folder beside your pages. In _quarto.yml:"), "project:\n  resources: [partita/]\nformat:\n  html:\n    include-in-header:\n      - text: |\n          " + scriptTag("")},
		{"Slidev", l.Text("Slidev takes the code for HTML, not the code for Markdown.") + " " + in("public/", "index.html"), "<head>\n  " + scriptTag("%BASE_URL%") + "\n</head>"},
		{"Reveal.js", l.Text("Put the folder beside the slides. After Reveal's own scripts:"), scriptTag("")},
	}
	v.Others = []Recipe{
		{"Jupyter", l.Text("In a cell:"), "from urllib.parse import quote\nfrom IPython.display import IFrame\n\nscript = \"\"\"\ntopic create orders partitions=3\nconsumer add c1 group=billing topics=orders\n\"\"\"\nIFrame(\"" + placeholder + "embed.html#script=\" + quote(script.strip()), 700, 400)"},
		{l.Text("One file, without a network"), l.Text("It also works from a disk, and wherever a single HTML file can be uploaded:"), "partita export --single figure.html run.partita"},
		{l.Text("Your own copy of everything"), l.Text("Files for any web server, embed.js among them:"), "partita export site"},
		{l.Text("A live room"), l.Text("Everybody sees the same cluster. The server must allow your site to show it:"),
			"partita serve --embed-from https://school.example\n\n<iframe src=\"https://kafka.school.example/room/main\" width=\"1000\" height=\"600\"></iframe>"},
	}
	return v
}

// listening is example code that listens for the event "partita-goal", which fires when a goal is reached.
const listening = `addEventListener("partita-goal", (event) => {
  console.log(event.target, event.detail.says);
});`

// driving is example code that controls a figure from JavaScript.
const driving = `const figure = document.querySelector("partita-embed");
await figure.run("consumer crash c1");
const { groups } = await figure.state();
await figure.reset();`

// Attribute is a row of a reference table, such as an attribute or an event of the <partita-embed> element.
type Attribute struct{ Name, Values, Text string }

func attributesOf(l i18n.Lang) []Attribute {
	return []Attribute{
		{"height", "400, 50vh, auto", l.Text("Pixels, or any length of CSS. Without it a figure is as high as its first picture needs; auto also follows what comes later")},
		{"show", "stage,transport", l.Text("stage alone leaves out the row below it")},
		{"buttons", "consumer crash c1; consumer add", l.Text("Just these buttons, by the lines that they run. Words of your own stand before a line: \"Rush hour\" producer set p1 rate=9/s")},
		{"theme", "auto, light, dark", l.Text("auto follows the text around it")},
		{"lang", "en, ko", l.Text("By default that of the text around it")},
		{"start", "visible, click", l.Text("When time begins to pass")},
		{"title", l.Text("Who reads orders"), l.Text("What a screen reader calls it")},
		{"engine", "full", l.Text("Load the full engine at once, if the page has it anyway")},
		{"src", "run.partita", l.Text("A file with the script, or a link to a run")},
	}
}

// partsOf returns the help's table of contents: the anchor and the title of each section.
func partsOf(l i18n.Lang) []Attribute {
	return []Attribute{
		{Name: "writing", Text: l.Text("Writing a figure")},
		{Name: "publishing", Text: l.Text("Publishing")},
		{Name: "markdown", Text: l.Text("In Markdown")},
		{Name: "platforms", Text: l.Text("In Moodle, Canvas and other learning platforms")},
		{Name: "others", Text: l.Text("Other ways")},
		{Name: "attributes", Text: l.Text("Attributes")},
		{Name: "events", Text: l.Text("Events and methods")},
	}
}

func eventsOf(l i18n.Lang) []Attribute {
	return []Attribute{
		{"partita-ready", "{ height: 396 }", l.Text("The first picture is drawn")},
		{"partita-asked", `{ line: "consumer crash c1" }`, l.Text("The reader did something: the line of script that it was")},
		{"partita-goal", `{ id: 1, says: "Three share the work", at: 15600 }`, l.Text("A goal is reached")},
		{"partita-solved", "{ goals: 1 }", l.Text("All goals are reached")},
		{"partita-error", `{ text: "No topic is called trips.", line: 3 }`, l.Text("Something is wrong, mostly with the script")},
	}
}

// names returns the event names as an iframe reports them, separated by commas. These names have no prefix: "goal"
// instead of "partita-goal".
func names(list []Attribute) string {
	var all []string
	for _, a := range list {
		all = append(all, strings.TrimPrefix(a.Name, "partita-"))
	}
	return strings.Join(all, ", ")
}
