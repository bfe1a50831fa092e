// The dialog that generates the code to embed the playground's run in another site, with a preview. This file is
// loaded on demand.

import { html, render, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { icons } from "../common/icons.ts";
import { words } from "../lang/embed-code.ts";
import { builtUrl } from "../source/source.ts";
import { usualHeight } from "../stage/figure-height.ts";
import css from "./embed-code.lazy.css";
import { fragmentOf } from "./share.ts";

type Kind = keyof typeof words.kinds;
type Theme = keyof typeof words.themes;

/**
 * The figure sizes on offer, in pixels. Width 0 means full width, and height 0 means the figure's preferred
 * height.
 */
const sizes: [width: number, height: number][] = [
  [0, 0],
  [600, 300],
  [700, 400],
  [0, 400],
];
/** The minimum height of the preview in pixels, even in a very low window. */
const leastHeight = 160;
/** The width in pixels that the preview uses for a full-width figure. */
const wholeWidth = 1000;

interface Choice {
  kind: Kind;
  size: number;
  theme: Theme;
  needs: number; // the preferred height that the preview has reported
}

const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/**
 * Returns the code to paste into another site. The parameter `fragment` is the encoded script, and `figure` is the
 * URL of the figure's page.
 */
export function codeOf(script: string, fragment: string, figure: string, choice: Choice): string {
  const { kind, theme } = choice;
  const [width, height] = sizes[choice.size]!;
  const high = height === 0 ? "" : ` height="${height}"`;
  const look = theme === "auto" ? "" : theme;
  const all = kind === "block" ? `${high.replace(" ", " data-")}${look && ` data-theme="${look}"`}` : "";
  const tag = `<script src="${new URL("embed.js", figure).href}"${all} defer></script>`;
  if (kind === "frame")
    return `<iframe src="${escaped(figure + (look && `?theme=${look}`) + fragment)}" width="${width || "100%"}" height="${height || choice.needs}" loading="lazy" sandbox="allow-scripts allow-popups" style="border: 0"></iframe>`;
  if (kind === "block") return `\`\`\`partita\n${script}\n\`\`\`\n\n<!-- ${words.once} -->\n${tag}`;
  return `<partita-embed${high}${look && ` theme="${look}"`}${width ? ` style="max-width: ${width}px"` : ""}><pre>\n${escaped(script)}\n</pre></partita-embed>\n\n<!-- ${words.once} -->\n${tag}`;
}

let dialog: HTMLDialogElement | null = null;
let hear: (event: MessageEvent) => void; // handles messages from the preview iframe

/** Opens the dialog with the embed code for a script. */
export async function openEmbedCode(script: string): Promise<void> {
  if (!dialog) {
    addStyles(css);
    dialog = document.body.appendChild(document.createElement("dialog"));
    dialog.className = "embed-code";
    dialog.addEventListener("click", (event) => event.target === dialog && dialog!.close());
    dialog.addEventListener("close", () => render(null, dialog!)); // remove the preview, so that it stops
    addEventListener("resize", fit);
    addEventListener("message", (event) => hear(event));
  }
  const fragment = await fragmentOf(script);
  const choice: Choice = { kind: "block", size: 0, theme: "auto", needs: usualHeight };
  const draw = (): void => {
    render(content(script, fragment, choice, draw), dialog!);
    fit();
  };
  hear = ({ source, data }) => {
    if (data?.partita !== "ready" || source !== dialog!.querySelector("iframe")?.contentWindow) return;
    choice.needs = Math.min(data.height, usualHeight);
    draw();
  };
  dialog.showModal();
  draw();
}

/** Shows the preview at its real size, or scales it down if the window is too small. */
function fit(): void {
  const frame = dialog!.querySelector("iframe");
  if (!frame) return;
  const room = frame.parentElement!;
  const [width, height] = [Number(frame.width), Number(frame.height)];
  const around = dialog!.scrollHeight - room.offsetHeight;
  const free = Math.max(leastHeight, 0.94 * innerHeight - around - 2);
  const scale = Math.min(1, (0.96 * innerWidth - 34) / width, free / height);
  frame.style.transform = `scale(${scale})`;
  room.style.width = `${width * scale}px`;
  room.style.height = `${height * scale}px`;
}

function content(script: string, fragment: string, choice: Choice, draw: () => void): TemplateResult {
  const figure = builtUrl("figure");
  const code = codeOf(script, fragment, figure, choice);
  const [width, height] = sizes[choice.size]!;
  const options = <K extends keyof Choice>(
    name: K,
    label: string,
    all: [Choice[K], string][],
  ): TemplateResult =>
    html`<label>${label} <select @change=${(e: Event) => {
      choice[name] = all[(e.target as HTMLSelectElement).selectedIndex]![0];
      draw();
    }}>${all.map(([value, text]) => html`<option .selected=${value === choice[name]}>${text}</option>`)}</select></label>`;
  const copy = async (event: Event): Promise<void> => {
    const button = event.currentTarget as HTMLButtonElement;
    await navigator.clipboard.writeText(code).then(
      () => (button.textContent = words.copied),
      () => dialog!.querySelector("textarea")!.select(), // if copying fails, let the user copy the text
    );
  };
  return html`<header><h2>${words.title}</h2><form method="dialog"><button class="quiet" aria-label=${words.close}>${icons.close()}</button></form></header>
    <div class="choice">
      ${options("kind", words.kind, Object.entries(words.kinds) as [Kind, string][])}
      ${options(
        "size",
        words.size,
        sizes.map(([w, h], i) => [i, `${w || words.whole} × ${h || words.needed}`]),
      )}
      ${options("theme", words.theme, Object.entries(words.themes) as [Theme, string][])}
    </div>
    <div class="preview"><iframe title=${words.preview} width=${width || wholeWidth} height=${height || choice.needs} src=${figure + (choice.theme === "auto" ? "" : `?theme=${choice.theme}`) + fragment}></iframe></div>
    <textarea readonly rows="6" wrap="off" spellcheck="false" aria-label=${words.code} .value=${code}></textarea>
    <footer><a href=${builtUrl("recipes")}>${words.more}</a><button type="button" class="primary" @click=${copy}>${words.copy}</button></footer>`;
}
