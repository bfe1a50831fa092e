import { html, nothing, type TemplateResult } from "lit";
import { ref } from "lit/directives/ref.js";
import { addStyles } from "../common/add-styles.ts";
import { words } from "../lang/task.ts";
import css from "./refusal.lazy.css";

addStyles(css);

/** Scrolls a new element into view, once it is on the page. */
const reveal = (element?: Element): void =>
  void requestAnimationFrame(() => element?.scrollIntoView({ block: "nearest" }));

/** Renders why a win does not count. With the callback `restart`, it also offers to start the task again. */
export const refusalOf = (why: string, restart?: () => void): TemplateResult | typeof nothing =>
  why
    ? html`<div class="refusal" role="alert" ${ref(reveal)}><p><b>${words.refused}</b> ${why}</p>
      ${restart ? html`<p>${words.goOn} <button type="button" @click=${restart}>${words.restart}</button></p>` : nothing}</div>`
    : nothing;
