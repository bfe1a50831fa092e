package texts

import "strings"

var (
	doubleQuoted = strings.NewReplacer(`\`, `\\`, `"`, `\"`)
	dollarQuoted = strings.NewReplacer(`\`, `\\`, `'`, `\'`, "\n", `\n`, "\r", `\r`)
)

// DoubleQuote returns s in double quotes, escaped for a line of script.
func DoubleQuote(s string) string { return `"` + doubleQuoted.Replace(s) + `"` }

// Quote returns text as one word on one line of a shell, in quotes if necessary.
func Quote(text string) string {
	if strings.ContainsFunc(text, isControl) {
		quoted := []byte("$'")
		for _, c := range []byte(dollarQuoted.Replace(text)) {
			if isControl(rune(c)) {
				quoted = append(quoted, '\\', 'x', hexDigits[c>>4], hexDigits[c&15])
			} else {
				quoted = append(quoted, c)
			}
		}
		return string(quoted) + "'"
	}
	if text == "" || strings.ContainsFunc(text, needsQuotes) {
		return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'"
	}
	return text
}

// isControl reports whether a terminal would act on a character in pasted text, even between quotes.
func isControl(c rune) bool { return c < ' ' || c == 0x7f }

func needsQuotes(c rune) bool {
	isAlphanumeric := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
	return !isAlphanumeric && !strings.ContainsRune("_.-,=:/", c)
}
