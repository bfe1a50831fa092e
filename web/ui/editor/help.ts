import { words } from "../lang/picture.ts";
import { builtUrl } from "../source/source.ts";
import { folder, isOnlyHere } from "./embed-code.ts";

/** The placeholder in the examples for the address of embed.js: this site, or else the downloaded folder. */
const placeholder = "https://partita.example/";

/**
 * Puts the real URL into the examples of the editor's help, and adds a copy button to each example. It opens the help
 * if the page's URL names one of its sections.
 */
export function prepareHelp(): void {
  const help = document.getElementById("help")!;
  const home = isOnlyHere(builtUrl("figure")) ? folder : new URL(".", builtUrl("figure")).href;
  for (const example of help.querySelectorAll<HTMLElement>("pre.example")) {
    const text = example.textContent!.replaceAll(placeholder, home);
    example.firstElementChild!.textContent = text;
    const button = document.createElement("button");
    button.type = "button";
    button.className = "copy";
    button.textContent = words.copy;
    button.addEventListener("click", async () => {
      try {
        await navigator.clipboard.writeText(text);
        button.textContent = words.copied;
      } catch {
        getSelection()?.selectAllChildren(example.firstElementChild!); // let the user copy the text
      }
    });
    example.before(button);
  }
  const section = document.getElementById(location.hash.slice(1));
  if (!help.contains(section)) return;
  help.showPopover();
  section!.scrollIntoView();
}
