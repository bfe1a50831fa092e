package texts

import "strings"

// formulas holds the characters that start a formula in a spreadsheet cell, including their full-width East Asian
// forms. It also holds the apostrophe, which is the escape character. A leading apostrophe is therefore doubled,
// and the escaping stays reversible.
const formulas = "=+-@\t\r\uff1d\uff0b\uff0d\uff20'"

// AppendCell appends untrusted text, such as a key or a name, as a CSV or TSV cell (RFC 4180). Text that begins
// like a formula gets a leading apostrophe, so that spreadsheets do not run it. Text that is empty or contains a
// separator or a quote is quoted.
func AppendCell(dst []byte, text string) []byte {
	begin := ""
	if strings.IndexAny(text, formulas) == 0 {
		begin = "'"
	}
	if text != "" && !strings.ContainsAny(text, "\"\t\r\n,;") {
		return append(append(dst, begin...), text...)
	}
	dst = append(append(dst, '"'), begin...)
	dst = append(dst, strings.ReplaceAll(text, `"`, `""`)...)
	return append(dst, '"')
}
