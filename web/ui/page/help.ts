// The help dialog, with all keyboard shortcuts and the glossary. This file is loaded when the user opens the help.

import { html, nothing, render, type TemplateResult } from "lit";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { glossary } from "../lang/glossary.ts";
import { words } from "../lang/help.ts";
import { builtUrlIfAny } from "../source/source.ts";
import css from "./help.lazy.css";
import { singleKeys } from "./preferences.ts";

let dialog: HTMLDialogElement | null = null;

export function openHelp(): void {
  dialog ??= addDialog("help", words.title, css);
  draw("");
  if (!dialog.open) dialog.showModal();
}

function draw(wanted: string): void {
  const article = builtUrlIfAny("article");
  render(
    html`${dialogHeader(words.title, words.close)}
    <div class="help-body" tabindex="0" role="region" aria-label=${words.title}>
      <section><h3>${words.keys}</h3>${keys()}
        <label class="single"><input type="checkbox" .checked=${singleKeys()}
          @change=${(e: Event) => singleKeys((e.target as HTMLInputElement).checked)}> ${words.single}</label></section>
      <section><h3>${words.words}</h3>${article ? html`<p><a href=${article} target="_blank" rel="noopener">${words.begin}</a></p>` : nothing}
        <input type="text" inputmode="search" aria-label=${words.find} placeholder=${words.find}
          @input=${(e: Event) => draw((e.target as HTMLInputElement).value)}>
        <div aria-live="polite">${list(wanted)}</div></section>
    </div>`,
    dialog!,
  );
}

function keys(): TemplateResult {
  const { groups, does, space } = words;
  const all: [string, [string[], string][]][] = [
    [
      groups.everywhere,
      [
        [["?"], does.help],
        [["1", "2", "3"], does.bet],
        [["Tab", "Shift+Tab"], does.walk],
        [["Enter", space], does.use],
        [["Esc"], does.leave],
        [["P"], does.large],
      ],
    ],
    [
      groups.stage,
      [
        [["←", "→", "↑", "↓"], does.records],
        [["Home", "End"], does.ends],
        [["Enter"], does.select],
        [["W", "Shift+W"], does.around],
        [["M"], does.marks],
        [[space], does.pause],
      ],
    ],
    [
      groups.time,
      [
        [[","], does.back],
        [["."], does.on],
        [["Ctrl+Z"], does.undo],
        [["←", "→"], does.scrub],
      ],
    ],
    [
      groups.player,
      [
        [["→", "PageDown"], does.next],
        [["←", "PageUp"], does.previous],
        [[space, ".", "B"], does.pause],
      ],
    ],
    [
      groups.cards,
      [
        [["Tab"], does.list],
        [["↑", "↓"], does.cards],
        [["Home", "End"], does.lastCard],
        [["Enter"], does.card],
      ],
    ],
    [groups.lists, [[["←", "→"], does.tabs]]],
    [
      groups.console,
      [
        [["↑", "↓"], does.history],
        [["Enter"], does.send],
      ],
    ],
  ];
  return html`<div class="keys">${all.map(
    ([title, rows]) => html`<h4>${title}</h4>
    <dl>${rows.map(([names, what]) => html`<div><dt>${names.map((name) => html`<kbd>${name}</kbd> `)}</dt><dd>${what}</dd></div>`)}</dl>`,
  )}</div>`;
}

function list(wanted: string): TemplateResult {
  const find = wanted.trim().toLowerCase();
  const found = Object.values(glossary).filter(([name, meaning]) =>
    `${name} ${meaning}`.toLowerCase().includes(find),
  );
  return found.length === 0
    ? html`<p>${words.nothing}</p>`
    : html`<dl class="words">${found.map(([name, meaning]) => html`<dt>${name}</dt><dd>${meaning}</dd>`)}</dl>`;
}
