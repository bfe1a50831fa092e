package texts

import "strings"

const hexDigits = "0123456789abcdef"

// EncodeHex returns two lower-case hexadecimal digits for each byte. Package encoding/hex would link package fmt.
func EncodeHex(text string) string {
	var out []byte
	for i := range len(text) {
		out = append(out, hexDigits[text[i]>>4], hexDigits[text[i]&15])
	}
	return string(out)
}

// DecodeHex decodes pairs of lower-case hexadecimal digits. It returns false for any other text.
func DecodeHex(text string) (bytes []byte, ok bool) {
	for i := 0; i+1 < len(text); i += 2 {
		high, low := strings.IndexByte(hexDigits, text[i]), strings.IndexByte(hexDigits, text[i+1])
		if high < 0 || low < 0 {
			return nil, false
		}
		bytes = append(bytes, byte(high<<4|low))
	}
	return bytes, len(text)%2 == 0
}
