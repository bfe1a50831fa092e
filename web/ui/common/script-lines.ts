// Helpers that build the script lines that buttons and forms send. The syntax is in engine/script/doc.go.

/** Returns text as one word of a script line. Quotes also keep a name from being read as a shell's operator. */
export function word(text: string): string {
  return text === "" || /[\s"=#\\|;&>$]/.test(text) ? `"${text.replace(/[\\"]/g, "\\$&")}"` : text;
}

/** Builds a script line from words and name=value settings. Settings with an empty value are omitted. */
export function lineOf(words: string[], settings: Record<string, string> = {}): string {
  const parts = words.map(word);
  for (const [name, value] of Object.entries(settings))
    if (value !== "") parts.push(`${name}=${word(value)}`);
  return parts.join(" ");
}
