import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { formatTime } from "../common/format.ts";
import { panelIcons } from "../common/panel-icons.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/app.ts";
import { words as names } from "../lang/drawers.ts";
import type { Frame, Note } from "../source/frame.ts";
import { tones } from "../source/tones.ts";
import { describe } from "../stage/describe-item.ts";
import type { Thing } from "../stage/item.ts";
import type { Beside } from "../stage/record-popover.ts";
import css from "./drawers.lazy.css";
import { inspector } from "./inspector.ts";
import { ledger } from "./ledger.ts";
import recordCSS from "./record.lazy.css";
import { aboutRecord } from "./record.ts";
import type { Setting } from "./why-answer.ts";

addStyles(css);
addStyles(recordCSS); // added last, so that it overrides the styles for all drawers

export { questionOf } from "../stage/why-question.ts";

// A drawer is a panel that opens on demand over the oldest records of the stage. The newest records and their
// consumers stay visible. Only one drawer is open at a time. A drawer's code is loaded when it is first opened.

export const drawerNames = ["about", "ledger", "settings", "add", "describe", "tables", "sentences"] as const;
export type DrawerName = (typeof drawerNames)[number];

const parts: Partial<Record<DrawerName, () => Promise<unknown>>> = {
  about: () => import("./settings.ts"),
  settings: () => import("./settings.ts"),
  add: () => import("./forms.ts"),
  describe: () => import("./describe.ts"),
  tables: async () => void (tables = (await import("./tables.ts")).tables),
};

let tables: typeof import("./tables.ts").tables | null = null;

/** Loads the code of a drawer, if that drawer is loaded lazily. */
export const loadDrawer = async (name: DrawerName): Promise<void> => void (await parts[name]?.());

export interface DrawerEvents {
  commands: Commands;
  // True if the user is only allowed to watch, join as a consumer and send records.
  guest: boolean;
  selected: Thing | null;
  pick(thing: Thing | null): void;
  run: ((line: string) => void) | null; // runs a script line; null for a guest
  watching: boolean; // true for a real cluster, which is read-only
  ask(question: string): void;
  close(): void;
  show: ((name: DrawerName) => void) | null; // opens another drawer; null in a lesson
  settings: ((owner: string) => void) | null; // opens all settings of an owner; null for the comparison run
  aim: string; // the lesson's task, repeated here because on a phone the drawer covers the lesson text
  why: TemplateResult | typeof nothing;
  place: Beside | null; // the position of the drawer if it shows a record's details
  // CSS classes for a comparison of two runs. The drawer describes one run, and these classes place it over the
  // other run.
  over: string;
  notes: Note[];
  wanted: Pick<Setting, "owner" | "name"> | null; // the setting to show in the settings drawer
  // Starts a comparison run with a changed setting. It is null where no comparison is possible.
  compare: ((setting: string) => void) | null;
}

export function drawer(name: DrawerName, frame: Frame, e: DrawerEvents): TemplateResult {
  const { place } = e;
  const record = recordOf(name, e);
  const title = record && describe(frame, record)[0];
  const aimText = e.aim && name !== "about" ? html`<p class="aim">${e.aim}</p>` : nothing;
  return html`<aside class="drawer ${name} ${record ? "record" : ""} ${place ? "beside" : e.over}"
    aria-label=${names[name]} .style=${place ? besideStyle(place) : ""}>
    <header><h2>${title ?? names[name]}</h2>
    <button type="button" class="quiet" aria-label=${words.close} @click=${() => e.close()}>${panelIcons.close()}</button></header>
    <div class="drawer-body" tabindex="0" role="group" aria-label=${names[name]}>${aimText}${closerTabs(name, e)}${body(name, frame, e)}</div></aside>`;
}

/** Renders the buttons between the drawers that look closer. */
function closerTabs(name: DrawerName, { show }: DrawerEvents): TemplateResult | typeof nothing {
  const all = ["sentences", "tables", "describe", "ledger", "settings"] as const;
  if (!show || name === "about" || name === "add") return nothing;
  return html`<div class="switch closer">${all.map(
    (tab) =>
      html`<button type="button" data-do=${tab} aria-pressed=${tab === name} @click=${() => show(tab)}>${names.tabs[tab]}</button>`,
  )}</div>`;
}

/** Returns the record that the drawer describes, or null if it describes something else. */
const recordOf = (name: DrawerName, { selected }: DrawerEvents): Thing | null =>
  name === "about" && selected?.kind === "cell" ? selected : null;

/**
 * Returns the inline style of a record's drawer. The drawer is as tall as its content, but it does not extend past
 * the stage or over the record's partition.
 */
const besideStyle = (p: Beside): string =>
  `left:${p.left}px;width:${p.width}px;max-height:${p.height}px;${p.above ? `top:${p.top + p.height}px;transform:translateY(-100%)` : `top:${p.top}px`}`;

function body(name: DrawerName, frame: Frame, e: DrawerEvents): TemplateResult | typeof nothing {
  switch (name) {
    case "about":
      if (recordOf(name, e)) return html`${aboutRecord(frame, e.selected!, e.run)}${e.why}`;
      return html`${e.selected ? inspector(frame, e.selected, e) : nothing}${e.why}`;
    case "ledger":
      return html`${frame.compared ? html`<partita-figures .figures=${frame.figures}></partita-figures>` : nothing}${
        frame.compared && frame.ledger.alarms.length === 0
          ? nothing
          : ledger(frame, (question) => e.ask(question))
      }`;
    case "settings":
      return html`<partita-settings .commands=${e.commands} .version=${e.commands.finished}
        .frame=${frame} .guest=${e.guest} .wanted=${e.wanted} .compare=${e.compare}></partita-settings>`;
    case "add":
      return html`<partita-forms class="panel" .frame=${frame} .commands=${e.commands} .guest=${e.guest}></partita-forms>`;
    case "describe":
      return html`<partita-describe .commands=${e.commands} .frame=${frame} .time=${frame.time}></partita-describe>`;
    case "tables":
      return tables?.(frame) ?? nothing;
    case "sentences":
      return sentences(e.notes, frame.live, e.ask);
  }
}

/** Renders the list of all events as sentences, newest first. */
function sentences(notes: Note[], live: boolean, ask: (question: string) => void): TemplateResult {
  return html`<ol class="sentences">${[...notes].reverse().map(
    (
      note,
    ) => html`<li><time>${formatTime(note.at, live)}</time><span class="tone ${tones[note.tone]}">${note.text}</span>
    <button type="button" class="ask" @click=${() => ask(`note ${note.seq}`)}>${words.why}</button></li>`,
  )}</ol>`;
}
