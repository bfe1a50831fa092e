import { html, nothing, render, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import dialogCSS from "../common/dialog.lazy.css";
import { panelIcons } from "../common/panel-icons.ts";
import { words } from "../lang/class.ts";
import css from "./class.lazy.css";
import { pageSession } from "./session.ts";

// The dialog in which a presenter chooses lessons for the class: single lessons, one part of the course, or the
// whole course.

addStyles(dialogCSS);
addStyles(css);

interface Part {
  title: string;
  lessons: { name: string; minutes: number; question: string }[];
}

/** Parses the output of "class list" (web/live/class/question.go). */
export function partsOf(list: string): Part[] {
  const parts: Part[] = [];
  for (const line of list.split("\n")) {
    if (line.startsWith("# ")) {
      parts.push({ title: line.slice(2), lessons: [] });
      continue;
    }
    const [name, minutes, question] = line.split("\t");
    if (name && question) parts.at(-1)?.lessons.push({ name, minutes: Number(minutes), question });
  }
  return parts;
}

let dialog: HTMLDialogElement | null = null;
let parts: Part[] = [];
let chosen = new Set<string>();
let wrong = "";

/** Opens the dialog. The selection is kept if the dialog is closed without starting. */
export async function choose(): Promise<void> {
  const [result] = await pageSession().run(`class list ${document.documentElement.lang}`);
  wrong = result?.failed ? result.text : "";
  parts = partsOf(wrong ? "" : (result?.text ?? ""));
  dialog ??= document.body.appendChild(document.createElement("dialog"));
  dialog.className = "choose";
  dialog.setAttribute("aria-label", words.choose);
  draw();
  dialog.showModal();
}

const draw = (): unknown => render(content(), dialog!);

function turn(names: string[], on: boolean): void {
  for (const name of names)
    if (on) chosen.add(name);
    else chosen.delete(name);
  draw();
}

async function begin(event: SubmitEvent): Promise<void> {
  event.preventDefault();
  const names = parts
    .flatMap((part) => part.lessons.map(({ name }) => name))
    .filter((name) => chosen.has(name));
  const [result] = await pageSession().run(`class open ${names.join(" ")}`);
  wrong = result?.failed ? result.text : "";
  if (!wrong) chosen = new Set();
  if (!wrong) dialog!.close();
  draw();
}

function content(): TemplateResult {
  return html`<form @submit=${begin}>
    <header><h2>${words.choose}</h2><button type="button" class="quiet" aria-label=${words.close}
      @click=${() => dialog!.close()}>${panelIcons.close()}</button></header>
    <p>${words.chooseHint}</p>
    ${wrong ? html`<p class="bad" role="alert">${wrong}</p>` : nothing}
    ${parts.map(({ title, lessons }) => {
      const names = lessons.map(({ name }) => name);
      const all = names.every((name) => chosen.has(name));
      return html`<fieldset><legend>${title}<button type="button" class="quiet" aria-pressed=${all}
        @click=${() => turn(names, !all)}>${words.all}</button></legend>
        ${lessons.map(
          ({ name, minutes, question }) =>
            html`<label><input type="checkbox" name=${name} .checked=${chosen.has(name)}
              @change=${(e: Event) => turn([name], (e.target as HTMLInputElement).checked)}><span
                >${question}</span><small>${words.minutes(minutes)}</small></label>`,
        )}</fieldset>`;
    })}
    <footer><button class="primary" ?disabled=${chosen.size === 0}>${words.begin(chosen.size)}</button></footer></form>`;
}
