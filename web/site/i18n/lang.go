// Package i18n defines the languages of the pages and holds the translations.
//
// The code contains its texts in English. As with gettext, the English text is also the key in the catalogue of
// each other language. So a text needs no id, and a text without a translation is shown in English.
package i18n

import (
	"embed"
	"encoding/json"
	"net/http"
	"strconv"
	"strings"
)

// Lang is a language code, as used in the HTML lang attribute.
type Lang string

// The supported languages.
const (
	English Lang = "en"
	Korean  Lang = "ko"
)

// names holds the native name of each language, in the order in which the pages list the languages.
var names = []struct {
	lang Lang
	name string
}{{English, "English"}, {Korean, "한국어"}}

// Name returns the native name of the language, such as "한국어" for Korean.
func (l Lang) Name() string {
	for _, n := range names {
		if n.lang == l {
			return n.name
		}
	}
	return string(l)
}

// All returns all supported languages.
func All() []Lang {
	var list []Lang
	for _, n := range names {
		list = append(list, n.lang)
	}
	return list
}

// Others returns all supported languages except l. A page in l links to them.
func (l Lang) Others() []Lang {
	var list []Lang
	for _, n := range names {
		if n.lang != l {
			list = append(list, n.lang)
		}
	}
	return list
}

// Script returns the file name, without its hash, of the script that holds the translations for l. It returns ""
// for English, because the English texts are part of the pages' own scripts.
func (l Lang) Script() string {
	if l == English {
		return ""
	}
	return string(l) + ".js"
}

//go:embed ko/pages.json ko/sentences.json korean_particles.json
var files embed.FS

// The translations for each language, keyed by the English text. pages has the texts of the HTML pages, and
// sentences has the messages of the engine.
var (
	pages     = map[Lang]map[string]string{Korean: load[map[string]string]("ko/pages.json")}
	sentences = map[Lang]map[string]string{Korean: load[map[string]string]("ko/sentences.json")}
)

// load decodes an embedded JSON file.
func load[T any](name string) (content T) {
	text, err := files.ReadFile(name)
	if err != nil {
		panic(err)
	}
	if err := json.Unmarshal(text, &content); err != nil {
		panic(name + ": " + err.Error())
	}
	return content
}

// Text translates an English template into l, and replaces {0}, {1} and so on with args.
func (l Lang) Text(template string, args ...string) string {
	if text, ok := pages[l][template]; ok {
		template = text
	}
	return fill(template, args)
}

// Count translates a number with its noun: l.Count(n, "{0} member", "{0} members").
func (l Lang) Count(n int, singular, plural string) string {
	if n == 1 {
		return l.Text(singular, "1")
	}
	return l.Text(plural, strconv.Itoa(n))
}

// fill replaces {0}, {1} and so on with args in a single pass, so a placeholder inside an argument is not
// replaced. Then it chooses the forms of Korean particles.
func fill(template string, args []string) string {
	var b strings.Builder
	for {
		before, rest, ok := strings.Cut(template, "{")
		number, after, closed := strings.Cut(rest, "}")
		n, err := strconv.Atoi(number)
		if !ok || !closed || err != nil || n < 0 || n >= len(args) {
			b.WriteString(template)
			return particles(b.String())
		}
		b.WriteString(before)
		b.WriteString(args[n])
		template = after
	}
}

// Cookie is the name of the cookie that stores the language that the user chose.
const Cookie = "partita-lang"

// Param is the name of the URL query parameter that selects a language.
const Param = "lang"

// Of returns the language for the response to r. It uses the URL parameter if present, else the cookie, else the
// Accept-Language header.
func Of(r *http.Request) Lang {
	if l, ok := FromQuery(r); ok {
		return l
	}
	if c, err := r.Cookie(Cookie); err == nil {
		if l, ok := find(c.Value); ok {
			return l
		}
	}
	return preferredLang(strings.Join(r.Header.Values("Accept-Language"), ","))
}

// FromQuery returns the language in the URL parameter of r, and reports whether the parameter names a supported
// language.
func FromQuery(r *http.Request) (Lang, bool) { return find(r.URL.Query().Get(Param)) }

// preferredLang returns the supported language with the highest weight in an Accept-Language header. If weights
// are equal, the first language wins. The default is English.
func preferredLang(header string) Lang {
	best, weight := English, 0.0
	for item := range strings.SplitSeq(header, ",") {
		tag, params, _ := strings.Cut(item, ";")
		q := 1.0
		if value, ok := strings.CutPrefix(strings.ReplaceAll(params, " ", ""), "q="); ok {
			var err error
			if q, err = strconv.ParseFloat(value, 64); err != nil {
				continue
			}
		}
		primary, _, _ := strings.Cut(strings.TrimSpace(tag), "-")
		if l, ok := find(primary); ok && q > weight {
			best, weight = l, q
		}
	}
	return best
}

func find(tag string) (Lang, bool) {
	for _, n := range names {
		if strings.EqualFold(tag, string(n.lang)) {
			return n.lang, true
		}
	}
	return English, false
}
