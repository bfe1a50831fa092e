import { words } from "../lang/embed-code.ts";

/** The URL that the examples use as a placeholder for the URL of this server or static export. */
const placeholder = "https://partita.example/";

/** Puts the real URL into the examples on the page about embedding, and adds a copy button to each example. */
export function recipes(): void {
  const script = document.querySelector<HTMLScriptElement>('.recipes ~ script[src$="embed.js"]');
  if (!script) return;
  const home = new URL(".", script.src).href;
  for (const example of document.querySelectorAll<HTMLElement>("pre.example")) {
    const text = example.textContent!.replaceAll(placeholder, home);
    example.firstElementChild!.textContent = text;
    const button = document.createElement("button");
    button.type = "button";
    button.className = "copy";
    button.textContent = words.copy;
    button.addEventListener("click", async () => {
      await navigator.clipboard.writeText(text).then(
        () => (button.textContent = words.copied),
        // If copying fails, select the text, so that the user can copy it.
        () => getSelection()?.selectAllChildren(example.firstElementChild!),
      );
    });
    example.before(button);
  }
}
