// The dialog with the actions for a whole run: share a link, save or open files, export pictures, and compare.
// This file is loaded when the dialog is first opened.

import { html, nothing, render, type TemplateResult } from "lit";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { downloadFile } from "../common/download.ts";
import { formatTime, liveClock } from "../common/format.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import { words } from "../lang/run.ts";
import { rememberWholePlayground } from "../page/preferences.ts";
import { at, inTabs } from "../source/address.ts";
import { builtUrl } from "../source/source.ts";
import css from "./run-dialog.lazy.css";
import { fragmentOf, type Wrong } from "./share-link.ts";

/** The state and the callbacks of the page that the run dialog uses. */
export interface RunDialogHost {
  live: boolean;
  guest: boolean; // true for a guest of a live room, who has fewer rights than a presenter
  view: string; // the view that the stage shows
  show(part: DrawerName): void;
  picture(): Promise<void>;
  /** Runs a line without a console entry and returns its output. Rejects with the line's error. */
  ask(line: string): Promise<string>;
  share(): Promise<void>;
  /** Replaces the run with a script. If the script has an error, it keeps the run and returns the error. */
  play(script: string): Promise<Wrong | null>;
  /** Shows a script's error and keeps the script, so that the user can fix it. */
  wrong(wrong: Wrong): void;
  compare(): void;
  trouble(text: string): void;
}

/** The maximum size of a script file, in bytes. It is enough for a class of several hours. */
const maxFileBytes = 32_000_000;
/** A live room's downloaded recording is reported as incomplete if its end is older than this, in ms. */
const missingMs = 10_000;
let dialog: HTMLDialogElement | null = null;

export function openRun(host: RunDialogHost): void {
  dialog ??= addDialog("run", words.title, css);
  render(content(host), dialog);
  dialog.showModal();
}

/** Returns a click handler that closes the dialog and runs an action. An error is shown in the page. */
const act = (host: RunDialogHost, what: () => Promise<void> | void) => async (): Promise<void> => {
  dialog?.close();
  try {
    await what();
  } catch (error) {
    host.trouble(error instanceof Error ? error.message : String(error));
  }
};

function content(host: RunDialogHost): TemplateResult {
  const one = (name: string, label: string, what: () => Promise<void> | void, hint = ""): TemplateResult =>
    html`<button type="button" data-do=${name} @click=${act(host, what)}><b>${label}</b>${hint ? html`<small>${hint}</small>` : nothing}</button>`;
  const small = (name: string, label: string, what: () => Promise<void> | void, hint = ""): TemplateResult =>
    html`<button type="button" data-do=${name} title=${hint || nothing} @click=${act(host, what)}>${label}</button>`;
  const own = (choices: TemplateResult): TemplateResult | typeof nothing => (host.live ? nothing : choices);
  const room = downloadableRoom(host);
  const asksClass = host.live && !host.guest && !inTabs();
  const saveOutput = (line: string, name: string, type: string) => async () =>
    downloadFile(name, `${await host.ask(line)}\n`, type);
  return html`${dialogHeader(words.title, words.close)}
    <div class="choices">
    ${own(one("compare", words.compare, () => host.compare(), words.compareHint))}
    ${asksClass ? one("class", words.askClass, () => void dispatchEvent(new Event("partita-choose")), words.askClassHint) : nothing}
    ${one("look", words.look, () => host.show("sentences"), words.lookHint)}
    ${own(one("embed", words.embed, () => openAsFigure(host), words.embedHint))}
    <div class="pair save" role="group" aria-label=${words.save}><b>${words.save}</b>
      ${own(html`${small("link", words.link, () => host.share())}
        ${small("script", words.script, saveOutput("show script", "run.partita", "text/plain"))}
        ${small("events", words.events, saveOutput("show events", "events.tsv", "text/tab-separated-values"), words.eventsHint)}`)}
      ${room ? small("run", words.run, () => downloadRun(room, host), words.runHint) : nothing}
      ${small("picture", words.picture, () => host.picture(), words.pictureHint)}
    </div>
    ${own(html`<label class="button"><b>${words.openFile}</b><input type="file" accept=".partita,.txt,text/plain"
        @change=${(e: Event) => void openFile(e.target as HTMLInputElement, host)}></label>
      ${one("first", words.first, returnToFirstView, words.firstHint)}`)}
    </div>`;
}

/** Opens the run at the writing desk, in the view that the user sees. */
async function openAsFigure(host: RunDialogHost): Promise<void> {
  const header = host.view ? `# view: ${host.view}\n` : "";
  open(builtUrl("desk") + (await fragmentOf(header + (await host.ask("show script")))));
}

/** Forgets that the user chose the whole playground, and loads the page again without its run. */
function returnToFirstView(): void {
  rememberWholePlayground(false);
  // Reading document.cookie forces the browser to finish the write before it requests the page.
  void document.cookie;
  location.assign(location.pathname);
}

/** Returns the name of the live room if the user is allowed to download its recording, and otherwise "". */
function downloadableRoom(host: RunDialogHost): string {
  const page = document.querySelector<HTMLElement & { room: string; guest: boolean }>("partita-app");
  return host.live && !inTabs() && page && !page.guest ? page.room : "";
}

/** Downloads the recording of a live room as a file, and warns if the end of the recording is missing. */
async function downloadRun(room: string, host: RunDialogHost): Promise<void> {
  const answer = await fetch(at(`/api/rooms/${room}/run`));
  if (!answer.ok) throw new Error(((await answer.json()) as { error: string }).error);
  downloadFile(`${room}.partita`, await answer.blob(), "text/plain");
  const [from, to] = ["Run-From", "Run-To"].map((name) => Number(answer.headers.get(name))) as [
    number,
    number,
  ];
  if (Date.now() - to > missingMs)
    host.trouble(
      words.runCut(formatTime(from - liveClock.skippedMs, true), formatTime(to - liveClock.skippedMs, true)),
    );
}

async function openFile(input: HTMLInputElement, host: RunDialogHost): Promise<void> {
  const file = input.files?.[0];
  input.value = "";
  dialog?.close();
  if (!file) return;
  if (file.size > maxFileBytes) return host.trouble(words.tooLarge(file.name));
  let text: string;
  try {
    text = new TextDecoder("utf-8", { fatal: true }).decode(await file.arrayBuffer());
  } catch {
    return host.trouble(words.notText(file.name));
  }
  if (text.includes("\0")) return host.trouble(words.notText(file.name));
  const wrong = await host.play(text);
  if (wrong) host.wrong({ ...wrong, why: `${file.name}: ${wrong.why}` });
}
