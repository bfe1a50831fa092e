// The dialog in which the user fixes a script that has an error. It marks the faulty line and can play the
// corrected script. This file is loaded when the dialog is first opened.

import { html, nothing, render, type TemplateResult } from "lit";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { words } from "../lang/fix-script.ts";
import css from "./fix-script.lazy.css";
import { BadLink, fragmentOf, type Play, scriptOf, type Wrong } from "./share-link.ts";

let dialog: HTMLDialogElement | null = null;

/** Opens the dialog for a script that has an error. The callback `done` is called when the corrected script plays. */
export function openFixScript(wrong: Wrong, play: Play, done: () => void): void {
  dialog ??= addDialog("mend", words.title, css);
  const again = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const next = await playEdited(dialog!.querySelector("textarea")!.value, play);
    if (next) return show(next);
    dialog!.close();
    done();
  };
  const show = (now: Wrong): void => {
    render(content(now, again), dialog!);
    mark(dialog!.querySelector("textarea")!, now);
  };
  render(nothing, dialog); // discard the text that the user typed last time
  dialog.showModal();
  show(wrong);
}

/** Plays the edited text, which is a script or a link to a run. Returns the new error, or null on success. */
async function playEdited(text: string, play: Play): Promise<Wrong | null> {
  let script = text;
  try {
    const link = /#(?:run=|script[.=])\S+/.exec(text.trim());
    script = (link && /^(#|https?:)\S+$/.test(text.trim()) && (await scriptOf(link[0]))) || text;
  } catch (error) {
    return { why: error instanceof BadLink ? error.message : String(error), script: text };
  }
  const wrong = await play(script);
  if (!wrong)
    history.replaceState(null, "", await fragmentOf(script).catch(() => location.pathname + location.search));
  return wrong;
}

function content(wrong: Wrong, again: (event: SubmitEvent) => void): TemplateResult {
  const line = wrong.line ? wrong.script.split("\n")[wrong.line - 1] : undefined;
  return html`${dialogHeader(words.title, words.close)}
    <form class="mending" @submit=${again}>
      <p class="bad" role="alert" id="mend-why">${wrong.why}</p>
      ${line === undefined ? nothing : html`<p class="mend-line"><b>${words.line(wrong.line!)}</b> <mark>${line}</mark></p>`}
      <textarea aria-label=${words.script} aria-describedby="mend-why" spellcheck="false"
        autocapitalize="off" wrap="off" rows="10" .value=${wrong.script}></textarea>
      <div class="mend-foot"><small>${words.hint}</small><button class="primary" type="submit">${words.play}</button></div>
    </form>`;
}

/** Selects the faulty line in the text area and scrolls it into view. */
function mark(area: HTMLTextAreaElement, wrong: Wrong): void {
  const lines = wrong.script.split("\n");
  const at = Math.min(wrong.line ?? 1, lines.length) - 1;
  const from = lines.slice(0, at).join("\n").length + (at > 0 ? 1 : 0);
  area.focus();
  area.setSelectionRange(from, wrong.line ? from + lines[at]!.length : from);
  area.scrollTop = Math.max(0, (area.scrollHeight / lines.length) * at - area.clientHeight / 2);
}
