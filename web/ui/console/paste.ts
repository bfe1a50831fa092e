// An input field holds only one line. Pasted lines are therefore joined with a separator sign, and split again
// when they are sent.

const end = " ⏎ ";

export const joinLines = (lines: string): string =>
  lines
    .trim()
    .split(/\s*\n\s*/)
    .join(end);
export const splitLines = (text: string): string => text.split(end).join("\n");

/** Returns the last of the joined lines in the field's text. */
export const lastOf = (text: string): string => text.split(end).at(-1)!;

/** Handles a paste of several lines: joins them and inserts them into the input field. */
export function paste(event: ClipboardEvent): void {
  const text = event.clipboardData?.getData("text/plain").trim() ?? "";
  if (!text.includes("\n")) return;
  event.preventDefault();
  const input = event.target as HTMLInputElement;
  input.setRangeText(joinLines(text), input.selectionStart ?? 0, input.selectionEnd ?? 0, "end");
  input.dispatchEvent(new Event("input", { bubbles: true }));
}
