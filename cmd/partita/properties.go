package main

import "strings"

// parseProperties returns the keys and values of a Java properties file. Each line is key=value or key:value. A
// backslash continues the line or escapes the next character. The last value of a key wins.
func parseProperties(text string) map[string]string {
	const space = " \t\f"
	properties := map[string]string{}
	lines := strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n")
	for i := 0; i < len(lines); i++ {
		line := strings.TrimLeft(lines[i], space)
		if line == "" || line[0] == '#' || line[0] == '!' {
			continue
		}
		for isContinued(line) && i+1 < len(lines) {
			i++
			line = line[:len(line)-1] + strings.TrimLeft(lines[i], space)
		}
		at := strings.IndexAny(line, "=: \t")
		if at < 0 {
			at = len(line)
		}
		value := strings.TrimLeft(line[at:], space)
		if value != "" && (value[0] == '=' || value[0] == ':') {
			value = value[1:]
		}
		properties[line[:at]] = strings.TrimSpace(unescape(value))
	}
	return properties
}

// isContinued reports whether a line ends in an odd number of backslashes, and so continues on the next line.
func isContinued(line string) bool {
	return (len(line)-len(strings.TrimRight(line, `\`)))%2 == 1
}

// unescape replaces each backslash escape with the character after the backslash.
func unescape(value string) string {
	var b strings.Builder
	for i := 0; i < len(value); i++ {
		if value[i] == '\\' && i+1 < len(value) {
			i++
		}
		b.WriteByte(value[i])
	}
	return b.String()
}
