import { html, type TemplateResult } from "lit";
import { addStyles } from "./add-styles.ts";
import css from "./dialog.lazy.css";
import { panelIcons } from "./panel-icons.ts";

/** Adds a dialog and its styles to the page. A click beside the dialog closes it. */
export function addDialog(className: string, label: string, ownCSS: string): HTMLDialogElement {
  addStyles(css);
  addStyles(ownCSS);
  const dialog = document.body.appendChild(document.createElement("dialog"));
  dialog.className = className;
  dialog.setAttribute("aria-label", label);
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  return dialog;
}

/** Renders a dialog's title, and the button that closes the dialog. */
export const dialogHeader = (title: string, close: string): TemplateResult =>
  html`<header><h2>${title}</h2><form method="dialog"><button class="quiet"
    aria-label=${close}>${panelIcons.close()}</button></form></header>`;
