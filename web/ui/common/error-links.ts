import { html, type TemplateResult } from "lit";
import { builtUrlIfAny } from "../source/source.ts";

// Some Kafka errors have their own help page. Meta tags of the current page list these errors and give the URL.

const name = /\b([A-Z]+(?:_[A-Z]+)+)\b/;

/** Returns the text with each Kafka error name turned into a link, if the error has a help page. */
export function withCodes(text: string): (string | TemplateResult)[] {
  const first = builtUrlIfAny("error"); // the URL of the help page of the first listed error
  const known = document.querySelector<HTMLMetaElement>('meta[name="partita-errors"]')?.content.split(" ");
  return text
    .split(name)
    .map((part, i) =>
      i % 2 && first && known?.includes(part)
        ? html`<a href=${first.replace(known[0]!, part)} target="_blank" rel="noopener">${part}</a>`
        : part,
    );
}
