package svg

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

// rule is a rule of the page's style sheet. It applies to a shape that has all its classes and not the class without.
type rule struct {
	classes      []string
	without      string
	part         string   // an element or a class within the shape; empty: the whole shape
	declarations []string // names and values, alternating
}

// sheet is the style sheet of a file. It has one short class for each kind of shape, and its colours are plain values,
// because many programs know no CSS variables.
type sheet struct {
	byClasses map[string]*style
	styles    []*style
}

// style is one class of a sheet.
type style struct {
	name, radius  string
	rules         []rule
	parts         []string // the parts that its shapes have
	font, keyFont string   // more declarations for their text and their key
}

// partsOf lists the parts of the forms that are neither a text nor one path.
var partsOf = map[frame.Form][]string{frame.FormBox: {"rect", "path", ".under"}, frame.FormRecord: {"rect", "path", ".under", ".key"},
	frame.FormArrow: {"path", ".head"}, frame.FormHook: {"path", ".head"}, frame.FormFlight: {"circle", "rect", ".key"},
	frame.FormText: {}, frame.FormCentered: {}, frame.FormRight: {}}

// styleOf returns the style for the classes that a shape has in a page. The size is 0 for a shape without text.
func (sh *sheet) styleOf(classes string, form frame.Form, size int32, anchor string) *style {
	key := classes + " " + number(uint8(form)) + " " + number(size) + anchor
	if s := sh.byClasses[key]; s != nil {
		return s
	}
	s, has := &style{name: "s" + strconv.FormatInt(int64(len(sh.styles)), 36), parts: []string{"", "path"}}, strings.Fields("shapes "+classes)
	if parts, ok := partsOf[form]; ok {
		s.parts = append([]string{""}, parts...)
	}
	if size > 0 {
		s.parts, s.font = append(s.parts, "text"), "font-size:"+number(size)+"px;"
		s.keyFont = "font-size:" + number(stage.KeyFont(size)) + "px;"
	}
	if anchor != "" {
		s.font += "text-anchor:" + anchor + ";"
	}
	for _, r := range rules {
		if !slices.Contains(has, r.without) && !slices.ContainsFunc(r.classes, func(class string) bool { return !slices.Contains(has, class) }) {
			s.rules = append(s.rules, r)
		}
	}
	s.radius = strings.TrimSuffix(valueOf(s.declarations("rect"), "rx"), "px")
	sh.byClasses[key], sh.styles = s, append(sh.styles, s)
	return s
}

// declarations returns all declarations for a part. Later ones win.
func (s *style) declarations(part string) (pairs []string) {
	for _, r := range s.rules {
		if r.part == part && (part != "" || len(r.classes) > 1 || r.classes[0] != "shapes") { // the root of a file has what all shapes share
			pairs = append(pairs, r.declarations...)
		}
	}
	return pairs
}

// valueOf returns the last value of a name, or "".
func valueOf(pairs []string, name string) string {
	for i := len(pairs) - 2; i >= 0; i -= 2 {
		if pairs[i] == name {
			return pairs[i+1]
		}
	}
	return ""
}

// onlyInPage lists the properties that a file has as attributes, or does not need.
var onlyInPage = []string{"rx", "dominant-baseline", "pointer-events", "white-space"}

// css returns the rules for the light theme, or those that differ in the dark theme. Parts with the same
// declarations share one rule.
func (sh *sheet) css(dark bool) string {
	theme := lightTheme
	if dark {
		theme = slices.Concat(lightTheme, darkTheme)
	}
	bodies, selectors := []string{}, map[string]string{}
	for _, s := range sh.styles {
		own := s.declarations("")
		light, now := slices.Concat(lightTheme, own), slices.Concat(theme, own)
		for _, part := range s.parts {
			pairs, body := s.declarations(part), ""
			if part == "text" && !dark {
				body = s.font
			} else if part == ".key" && !dark {
				body = s.keyFont
			}
			for i := 0; i < len(pairs); i += 2 {
				name, value := pairs[i], resolve(pairs[i+1], now)
				if name[0] != '-' && !slices.Contains(onlyInPage, name) && valueOf(pairs[i+2:], name) == "" && (!dark || value != resolve(pairs[i+1], light)) {
					body += name + ":" + value + ";"
				}
			}
			if body != "" && selectors[body] == "" {
				bodies = append(bodies, body)
			}
			selectors[body] += strings.TrimSpace(",." + s.name + " " + part)
		}
	}
	text := resolve(".paper{fill:var(--paper)}.hatch{stroke:var(--bad);stroke-width:2.5px}", theme)
	if !dark {
		text += resolve("text{font-family:var(--sans)}", theme)
	}
	for _, body := range bodies {
		text += selectors[body][1:] + "{" + strings.TrimSuffix(body, ";") + "}"
	}
	return text
}

// resolve replaces each var() in a value, and computes a color-mix().
func resolve(value string, variables []string) string {
	for at := strings.LastIndex(value, "var("); at >= 0; at = strings.LastIndex(value, "var(") {
		inner, rest, _ := strings.Cut(value[at+len("var("):], ")")
		name, fallback, _ := strings.Cut(inner, ", ")
		if found := valueOf(variables, name); found != "" {
			fallback = found
		}
		value = value[:at] + fallback + rest
	}
	mixed, ok := strings.CutPrefix(value, "color-mix(in srgb, ")
	if !ok {
		return value
	}
	words := strings.FieldsFunc(mixed, func(r rune) bool { return strings.ContainsRune(" #%,)", r) }) // a colour, its share, and the other colour
	share, _ := strconv.ParseInt(words[1], 10, 64)
	value = "#"
	for i := 0; i < 6; i += 2 {
		a, _ := strconv.ParseInt(words[0][i:i+2], 16, 64)
		b, _ := strconv.ParseInt(words[2][i:i+2], 16, 64)
		value += strconv.FormatInt(256+(a*share+b*(100-share)+50)/100, 16)[1:]
	}
	return value
}
