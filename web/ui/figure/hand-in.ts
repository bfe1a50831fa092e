// The link that a student hands in. It opens the same page with the student's run, and replays that run.

import { html, render, type TemplateResult } from "lit";
import { copyField } from "../common/copy.ts";
import { addDialog, dialogHeader } from "../common/dialog.ts";
import { words } from "../lang/hand-in.ts";
import { fragmentOf } from "../run/share-link.ts";
import { busy } from "../source/busy.ts";
import type { Session } from "../source/session.ts";
import css from "./hand-in.lazy.css";

/** A replay begins this long before the student's first line, and takes about replayMs. Both are in ms. */
const [leadMs, replayMs] = [2000, 20_000];
const maxSpeed = 100;

/**
 * Returns a script that replays the output of "show script". The student's lines follow the last goal. A lesson that
 * sets its goals afterwards is replayed from its start.
 */
function replayOf(run: string): string {
  const lines = run.split("\n").filter((line) => line && !line.startsWith("#"));
  let now = 0;
  let first: number | undefined; // the time of the student's first line
  let hasGoal = false;
  for (const line of lines) {
    const ms = /^advance (\d+)ms$/.exec(line)?.[1];
    if (ms) now += Number(ms);
    else if (/^(goal|promise) /.test(line)) [hasGoal, first] = [true, undefined];
    else if (hasGoal) first ??= now;
  }
  const from = Math.max(0, (first ?? 0) - leadMs);
  const speed = Math.min(maxSpeed, Math.ceil((now - from + 1) / replayMs));
  return [...lines, `seek ${from}ms`, `speed ${speed}`, `play for ${now - from + 1}ms`].join("\n");
}

async function linkTo(session: Session, { title, view }: Subject): Promise<string> {
  const [run] = await session.read("show script");
  if (run!.failed) throw new Error(run!.text);
  const header = `# title: ${words.handedIn(title || words.run)}\n${view ? `# view: ${view}\n` : ""}`;
  const link = new URL(location.href);
  const lang = link.searchParams.get("lang"); // the other parameters suit only the page around the figure
  link.search = lang ? `lang=${lang}` : "";
  link.hash = await fragmentOf(header + replayOf(run!.text));
  return link.href;
}

interface Subject {
  title: string;
  view: string;
}

async function handIn(session: Session, subject: Subject): Promise<void> {
  const link = await linkTo(session, subject).catch((error: Error) => error);
  const dialog = addDialog("hand-in-link", words.handIn, css);
  dialog.addEventListener("close", () => dialog.remove());
  const copy = async (): Promise<void> => {
    if (await copyField(dialog.querySelector("textarea")!))
      dialog.querySelector(".primary")!.textContent = words.copied;
  };
  const content =
    link instanceof Error
      ? link.message
      : html`<label>${location.protocol === "file:" ? words.aboutFile : words.about}<textarea readonly rows="2" .value=${link}></textarea></label>
        <button type="button" class="primary" autofocus @click=${copy}>${words.copy}</button>`;
  render(html`${dialogHeader(words.handIn, words.close)}<div>${content}</div>`, dialog);
  dialog.showModal();
}

/** Renders the button that shows the link. */
export const handInButton = (session: () => Session, subject: Subject): TemplateResult =>
  html`<button type="button" class="hand-in" aria-haspopup="dialog" @click=${() => busy(handIn(session(), subject))}>${words.handIn}</button>`;
