package browser

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestExtraQuestionsAreFound checks, on a phone, that the search finds lessons by common terms, even by words that do
// not appear in a lesson's question.
func TestExtraQuestionsAreFound(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(phone).open("/learn")
	const shown = `[...document.querySelectorAll(".parts li")].filter((li) => li.checkVisibility()).map((li) => li.dataset.name).join(" ")`
	for asked, names := range map[string]string{
		"dead letter": "poison-pill dead-letter", "DLQ": "poison-pill dead-letter", "segment.ms": "old-records", "static member": "rolling-deploy",
		"at most once": "at-least-once", "retention": "old-records", "Rebalancing": "one-more-joins", "consumer lag grows although we added consumers": "hot-key",
	} {
		b.fill("search input", "", asked)
		for name := range strings.FieldsSeq(names) {
			b.until(asked+" finds "+name, fmt.Sprintf(`(%s).split(" ").includes(%s) && !partitaTest.find(".parts section")`, shown, quote(name)))
		}
	}
	b.fill("search input", "", "rebalances")
	b.until("it says what that means", `partitaTest.find("search p", "A group assigning its partitions again")`)
	b.audit("a search")
	b.fill("search input", "", "<i>xyzzy</i>")
	b.until("there is nothing", shown+` === "" && partitaTest.find("search", "Nothing here has that word")`)
	b.click(".cards a", "On call")
	b.until("all are back", `(`+shown+`).split(" ").length > 35 && !document.querySelector(".found li")`)
}

// TestExtraBothAreSearched checks that the search on the lesson list also finds Kafka errors, and that the search on
// the error list also finds lessons. This must also work in Korean and in an exported site. The lesson list must
// also link to the error list.
func TestExtraBothAreSearched(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	for at, korean := range map[*server]string{serve(t): "/learn?lang=ko", {url: files.URL + "/some/where"}: "/learn/index.ko.html"} {
		b := visit(t, at).open(korean)
		b.fill("search input", "", "랙이 계속 늘어나요")
		b.until("there is a question", `partitaTest.find(".found li b", "랙이 늘어날 때")`)
		b.fill("search input", "", "org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected")
		b.click(".shelf li a", "동기화된 복제본이")
		b.until("it is explained", `partitaTest.find("h1", "NOT_ENOUGH_REPLICAS") && document.documentElement.lang === "ko"`)
		b.click(".on a", "모든 오류")
		b.fill("search textarea", "", "랙이 늘어나요")
		b.click(".shelf li a", "랙이 늘어날 때")
		b.untilLessonPart("the question")
		b.close()
	}
	b := visit(t, serve(t)).on(phone).open("/learn")
	b.fits()
	b.fill("search input", "", "NOT_ENOUGH_REPLICAS")
	b.until("the error comes first", `[...document.querySelectorAll(".parts li")].find((li) => li.checkVisibility()).querySelector("b").textContent === "NOT_ENOUGH_REPLICAS"`)
	b.audit("an error among questions")
	b.fits()
	b.fill("search input", "", " ")
	b.click("search a", "An error in a log?")
	b.until("there are all", `partitaTest.find("h1", "Kafka's errors")`)
}

// TestExtraQueryLists checks that 95 % of the queries in testdata/search lead to a right page, in each language. That
// page must be among the first three results, or the search must show the right definition.
func TestExtraQueryLists(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, language := range []string{"en", "ko"} {
		var queries []string
		var pages [][]string
		for line := range strings.Lines(readSource(t, "testdata/search/"+language+".tsv")) {
			if query, right, ok := strings.Cut(line, "\t"); ok {
				queries, pages = append(queries, quote(query)), append(pages, strings.Fields(right))
			}
		}
		b := visit(t, s).open("/learn?lang=" + language)
		b.fill("search input", "", "offset")
		b.until("the search is ready", `document.querySelector(".found li")`)
		var results [][]string
		b.eval(&results, `(async () => {
			const field = document.querySelector("search input"), results = [];
			for (field.value of [`+strings.Join(queries, ",")+`]) {
				field.dispatchEvent(new Event("input"));
				await new Promise((done) => setTimeout(done));
				results.push([...[...document.querySelectorAll(".found li a")].slice(0, 3).map((a) => a.pathname.slice(1)),
					...[...document.querySelectorAll("search [data-term]")].map((p) => "glossary/" + p.dataset.term)]);
			}
			return results;
		})()`)
		var missed []string
		for i, got := range results {
			if !slices.ContainsFunc(got, func(page string) bool { return slices.Contains(pages[i], page) }) {
				missed = append(missed, fmt.Sprintf("%s: got %v, want one of %v", queries[i], got, pages[i]))
			}
		}
		if t.Logf("%s: %d of %d queries miss", language, len(missed), len(queries)); len(results) < 200 || len(missed)*20 > len(queries) {
			t.Errorf("too many queries miss their page. Add phrases to web/ui/lang/search/%s.ts:\n%s", language, strings.Join(missed, "\n"))
		}
		b.close()
	}
}

func readSource(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestVocabularyFitsPages checks that each lesson and night has search phrases, and that all phrases have a page.
func TestVocabularyFitsPages(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/learn")
	var lessons, others []string
	b.eval(&lessons, `[...document.querySelectorAll(".shelf li a")].map((a) => a.pathname.slice(1))`)
	b.eval(&others, `[...document.querySelector("search template").content.querySelectorAll("a")].map((a) => a.getAttribute("href").slice(1))`)
	known := slices.Concat(lessons, others)
	b.goTo("/errors")
	b.eval(&others, `[...document.querySelectorAll(".parts li a")].map((a) => a.pathname.slice(1))`)
	known = append(known, others...)
	for _, language := range []string{"en", "ko"} {
		_, phrases, _ := strings.Cut(readSource(t, "../../ui/lang/search/"+language+".ts"), "const phrases")
		for _, m := range regexp.MustCompile(`(?m)^(\S+): `).FindAllStringSubmatch(phrases, -1) {
			if !slices.Contains(known, m[1]) {
				t.Errorf("web/ui/lang/search/%s.ts has phrases for %s, which the search does not list. Rename or remove them", language, m[1])
			}
		}
		for _, page := range lessons {
			if language == "en" && !strings.Contains(phrases, "\n"+page+": ") {
				t.Errorf("%s has no search phrases. Add a line to web/ui/lang/search/en.ts", page)
			}
		}
	}
}
