// The items of the site's menu that act on a whole run: share a link, save or open files, export pictures, and
// compare. This file is loaded when the menu is first used.

import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { downloadFile } from "../common/download.ts";
import { formatTime, liveClock } from "../common/format.ts";
import type { DrawerName } from "../drawers/drawers.ts";
import { words } from "../lang/run.ts";
import { at, inTabs } from "../source/address.ts";
import type { Answer } from "../source/session.ts";
import { builtUrl, builtUrlIfAny } from "../source/source.ts";
import css from "./run-menu.lazy.css";
import { fragmentOf, type Wrong } from "./share-link.ts";

addStyles(css);

/** The state and the callbacks of the page that the items use. */
export interface RunMenuHost {
  live: boolean;
  guest: boolean; // true for a guest of a live room, who has fewer rights than a presenter
  view: string; // the view that the stage shows
  show(part: DrawerName): void;
  picture(): Promise<void>;
  /** Runs a line without a console entry and returns its output. Rejects with the line's error. */
  ask(line: string): Promise<string>;
  query(question: string): Promise<Answer>;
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

const closeMenu = (): void => document.getElementById("site-menu")!.hidePopover();

/** Returns a click handler that closes the menu and runs an action. An error is shown in the page. */
const act = (host: RunMenuHost, what: () => Promise<void> | void) => async (): Promise<void> => {
  closeMenu();
  try {
    await what();
  } catch (error) {
    host.trouble(error instanceof Error ? error.message : String(error));
  }
};

/** Renders the items. */
export function runItems(host: RunMenuHost): TemplateResult {
  const one = (name: string, label: string, what: () => Promise<void> | void, hint: string): TemplateResult =>
    html`<button type="button" data-do=${name} @click=${act(host, what)}>${label} <small>${hint}</small></button>`;
  const small = (name: string, label: string, what: () => Promise<void> | void, hint = ""): TemplateResult =>
    html`<button type="button" data-do=${name} title=${hint || nothing} @click=${act(host, what)}>${label}</button>`;
  const own = (choices: TemplateResult): TemplateResult | typeof nothing => (host.live ? nothing : choices);
  const room = downloadableRoom(host);
  const asksClass = host.live && !host.guest && !inTabs();
  const saveOutput = (line: string, name: string, type: string) => async () =>
    downloadFile(name, `${await host.ask(line)}\n`, type);
  return html`${own(one("compare", words.compare, () => host.compare(), words.compareHint))}
    ${asksClass ? one("class", words.askClass, () => void dispatchEvent(new Event("partita-choose")), words.askClassHint) : nothing}
    ${one("look", words.look, () => host.show("sentences"), words.lookHint)}
    ${host.guest || !builtUrlIfAny("desk-wasm") ? nothing : one("embed", words.embed, () => openAsFigure(host), words.embedHint)}
    <div class="save" role="group" aria-label=${words.save}><span>${words.save}</span>
      ${own(html`${small("link", words.link, () => host.share())}
        ${small("script", words.script, saveOutput("show script", "run.partita", "text/plain"))}
        ${small("events", words.events, saveOutput("show events", "events.tsv", "text/tab-separated-values"), words.eventsHint)}`)}
      ${room ? small("run", words.run, () => downloadRun(room, host), words.runHint) : nothing}
      ${small("picture", words.picture, () => host.picture(), words.pictureHint)}
    </div>
    ${own(html`<label class="button">${words.openFile}<input class="unseen" type="file" accept=".partita,.txt,text/plain"
        @change=${(e: Event) => void openFile(e.target as HTMLInputElement, host)}></label>`)}`;
}

/** Opens the run in the editor, which turns it into steps. The figure has the view that the user sees. */
async function openAsFigure(host: RunMenuHost): Promise<void> {
  const header = /^(topic|brokers)$/.test(host.view) ? `# view: ${host.view}\n` : "";
  const { failed, text } = host.live
    ? await host.query("actions")
    : { failed: false, text: await host.ask("show script") };
  if (failed) throw new Error(text);
  open(`${builtUrl("desk")}?run${await fragmentOf(header + text)}`);
}

/** Returns the name of the live room if the user is allowed to download its recording, and otherwise "". */
function downloadableRoom(host: RunMenuHost): string {
  const page = document.querySelector<HTMLElement & { room: string; guest: boolean }>("partita-app");
  return host.live && !inTabs() && page && !page.guest ? page.room : "";
}

/** Downloads the recording of a live room as a file, and warns if the end of the recording is missing. */
async function downloadRun(room: string, host: RunMenuHost): Promise<void> {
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

async function openFile(input: HTMLInputElement, host: RunMenuHost): Promise<void> {
  const file = input.files?.[0];
  input.value = "";
  closeMenu();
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
