/** Selects the text of a field, and copies it. It reports whether the browser has allowed that. */
export async function copyField(field: HTMLTextAreaElement): Promise<boolean> {
  field.select();
  try {
    await navigator.clipboard.writeText(field.value);
    return true;
  } catch {
    return document.execCommand("copy"); // a page without HTTPS has no clipboard API
  }
}
