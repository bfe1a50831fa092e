package texts

// readingMsPerByte is the speed of reading. A Korean syllable has three bytes, and takes as long as three letters.
const readingMsPerByte = 45

// ReadingMs returns the time that a reader needs for a text or a phrase, in ms.
func ReadingMs(text string) int { return len(Plain(text)) * readingMsPerByte }
