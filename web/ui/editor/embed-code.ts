// The code that puts a draft into another site, in each of the formats on offer.

import { words } from "../lang/picture.ts";
import { escapeHTML } from "../picture/files.ts";
import { fragmentOf } from "../run/share-link.ts";

export type Format = keyof typeof words.formats;

/** Facts about the site that serves the figure. */
export interface Place {
  figure: string; // the URL of the figure's page
  lang: string;
  name: string; // of the figure's files, without extension
  height: number; // of an iframe, in pixels
}

/** Reports whether only this computer can open a URL. Code for readers must not use such an address. */
export const isOnlyHere = (url: string): boolean =>
  /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(new URL(url).hostname);

/** The folder that a download of the figures' files unpacks to. */
export const folder = "partita/";

/** Returns the code for a draft. It rejects if the script is too long for the URL of an iframe. */
export async function codeOf(
  text: string,
  format: Format,
  { figure, lang, name, height }: Place,
): Promise<string> {
  const script = text.trim();
  const isLocal = isOnlyHere(figure);
  const element = isLocal ? `${folder}embed.js` : new URL("embed.js", figure).href;
  const tag = `<!-- ${isLocal ? words.onceWithFolder : words.once} -->\n<script src="${element}" defer></script>`;
  switch (format) {
    case "markdown":
      return `\`\`\`partita\n${script}\n\`\`\`\n\n${tag}`;
    case "html":
      return `<partita-embed><pre>\n${script.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}\n</pre></partita-embed>\n\n${tag}`;
    case "iframe": {
      const query = lang === "en" ? "" : `?lang=${lang}`;
      const src = isLocal ? [name, "html"].join(".") : figure + query + (await fragmentOf(script));
      return `<iframe title="Partita" width="100%" height="${height}" loading="lazy" sandbox="allow-scripts allow-popups" style="border: 0" src="${escapeHTML(src)}"></iframe>`;
    }
  }
}
