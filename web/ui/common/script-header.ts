// A script gives its figure a title and buttons in comments. engine/script/header.go reads the same lines.

export interface Header {
  title: string;
  buttons: string[] | null; // each an optional label in quotes, and a line; null selects the default buttons
}

/** Returns the values of the lines "# title: …" and "# button: …". The last title wins. */
export function headerOf(script: string): Header {
  const header: Header = { title: "", buttons: null };
  for (const line of script.split("\n")) {
    const [, name, value = ""] = /^#\s*(title|button)\s*:\s*(.*)$/.exec(line.trim()) ?? [];
    if (name === "title") header.title = value;
    else if (name) header.buttons = [...(header.buttons ?? []), ...(value === "none" ? [] : [value])];
  }
  return header;
}
