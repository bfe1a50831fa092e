import { html, type TemplateResult } from "lit";

/** An entry of a menu. */
export interface Entry {
  label: string;
  detail: string;
  choose(): void;
}

/** Renders a menu as a popover. A button with popovertarget=id opens it, and a choice closes it. */
export function renderMenu(id: string, title: string, entries: Entry[]): TemplateResult {
  const choose = (entry: Entry): void => {
    document.getElementById(id)!.hidePopover();
    entry.choose();
  };
  return html`<div id=${id} class="picks" popover role="dialog" aria-label=${title}><h2>${title}</h2>${entries.map(
    (entry) =>
      html`<button type="button" @click=${() => choose(entry)}><b>${entry.label}</b><small>${entry.detail}</small></button>`,
  )}</div>`;
}
