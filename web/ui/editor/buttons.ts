// The reader's buttons in the editor. Each button works as it does for the reader, and has a second button that
// removes it.

import { html, type TemplateResult } from "lit";
import type { Action } from "../app/actions.ts";
import { panelIcons } from "../common/panel-icons.ts";
import { words } from "../lang/editor.ts";
import type { Entry } from "./menu.ts";
import type { Offer } from "./review.ts";

/** Returns the text after "# button:" for one of a figure's default buttons. */
export function buttonFor({ line }: Action): string {
  return /^(?:consumer|share) add /.test(line) ? "consumer add" : line;
}

export function renderButtons(
  actions: Action[],
  press: (action: Action) => void,
  remove: (index: number) => void,
): TemplateResult {
  return html`${actions.map(
    (
      action,
      i,
    ) => html`<span class="editable"><button type="button" title=${action.line} @click=${() => press(action)}>${action.label}</button><button
      type="button" aria-label=${words.removeButton(action.label)} title=${words.removeButton(action.label)}
      @click=${() => remove(i)}>${panelIcons.close()}</button></span>`,
  )}<button type="button" class="add" popovertarget="offers"
    aria-label=${words.addButton}>${panelIcons.plus()}<span class="when-wide">${words.button}</span></button>`;
}

/** Returns the entries of the menu that adds a button to those that the figure has. */
export function offerEntries(
  offers: Offer[],
  buttons: string[],
  set: (buttons: string[]) => void,
  addOwn: () => void,
): Entry[] {
  const offered = offers.filter(({ button }) => !buttons.includes(button));
  return [
    ...offered.map(({ label, button }) => ({
      label,
      detail: button.replace(/^"[^"]*" /, ""),
      choose: () => set([...buttons, button]),
    })),
    { label: words.ownButton, detail: words.ownDetail, choose: addOwn },
  ];
}
