//go:build !nofiles

package lesson

import (
	"encoding/base64"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/script"
)

// Pictures are files in the lesson's folder, and are embedded in the text as data URLs. That keeps an exported
// lesson in a single file, and the page loads nothing from other hosts.

// maxPictureBytes is the maximum size of a picture, in bytes.
const maxPictureBytes = 1 << 20

var pictureKinds = map[string]string{".png": "png", ".jpg": "jpeg", ".jpeg": "jpeg", ".gif": "gif", ".webp": "webp", ".svg": "svg+xml"}

// embedPictures replaces the path in each ![description](file.png) with a data URL.
func embedPictures(dir fs.FS, file, text string) (string, Problems) {
	var problems Problems
	lines := strings.Split(text, "\n")
	limits := limitsOf(dir)
	left := limits.FileBytes() - int64(len(text)) // A short text can name one picture many times.
	head, inBlock := 0, false
	for i, line := range lines {
		if strings.TrimSpace(line) == "---" && head < 2 {
			head++
		}
		if strings.HasPrefix(line, "```") {
			inBlock = !inBlock
		}
		if head < 2 || inBlock {
			continue
		}
		parts := strings.Split(line, "`")
		for j := 0; j < len(parts); j += 2 { // parts with an odd index are inline code
			shown := strings.Split(parts[j], "![")
			for k := 1; k < len(shown); k++ {
				alt, rest, closed := strings.Cut(shown[k], "](")
				address, after, ended := strings.Cut(rest, ")")
				if !closed || !ended {
					continue
				}
				data, what := pictureDataURL(dir, address)
				if what != "" {
					problems = append(problems, Problem{file, i + 1, what})
				}
				if left -= int64(len(data)); left < 0 {
					return text, append(problems, Problem{file, i + 1, texts.Plain(script.FileTooLarge(limits))})
				}
				shown[k] = alt + "](" + data + ")" + after
			}
			parts[j] = strings.Join(shown, "![")
		}
		lines[i] = strings.Join(parts, "`")
	}
	return strings.Join(lines, "\n"), problems
}

// pictureDataURL reads a picture file and returns it as a data URL, or returns an error message.
func pictureDataURL(dir fs.FS, address string) (data, wrong string) {
	kind := pictureKinds[strings.ToLower(path.Ext(address))]
	switch {
	case strings.Contains(address, "://"):
		return "", "a page loads no pictures from other hosts: put the file beside this one, as in ![what one sees](picture.png)"
	case kind == "":
		return "", "a picture must be a file that ends in .png, .jpg, .gif, .webp or .svg, not " + strconv.Quote(address)
	}
	content, err := fs.ReadFile(dir, path.Clean(address))
	_, isRefused := err.(Problems) // The folder refuses a file that is far too large.
	switch {
	case err != nil && !isRefused:
		return "", "the picture " + strconv.Quote(address) + " is missing: put it beside this file"
	case isRefused || len(content) > maxPictureBytes:
		return "", strconv.Quote(address) + " has more than " + strconv.Itoa(maxPictureBytes>>20) + " MB: make it smaller"
	}
	return "data:image/" + kind + ";base64," + base64.StdEncoding.EncodeToString(content), ""
}
