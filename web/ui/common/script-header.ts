// A script gives its figure a title, a view and buttons in comments. engine/script/header.go reads the same lines.

export interface Header {
  title: string;
  view: string; // topic or brokers; empty: the cluster decides
  buttons: string[] | null; // each an optional label in quotes, and a line; null selects the default buttons
}

/** Returns the values of the lines "# title: …", "# view: …" and "# button: …". The last title wins. */
export function headerOf(script: string): Header {
  const header: Header = { title: "", view: "", buttons: null };
  for (const line of script.split("\n")) {
    const [, name, value = ""] = /^#\s*(title|view|button)\s*:\s*(.*)$/.exec(line.trim()) ?? [];
    if (name === "title" || name === "view") header[name] = value;
    else if (name) header.buttons = [...(header.buttons ?? []), ...(value === "none" ? [] : [value])];
  }
  return header;
}

/** Matches a caption, and the line that ends the preparation. See engine/script/story.go. */
export const captionLine = /^\s*#\s*caption\s*:(.*)$/m;
export const startLine = /^\s*#\s*start\s*$/m;

export const hasSteps = (script: string): boolean => captionLine.test(script) || startLine.test(script);
