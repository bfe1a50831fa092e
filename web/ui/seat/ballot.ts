import { html, nothing, type TemplateResult } from "lit";
import { addStyles } from "../common/add-styles.ts";
import { type Asked, ClassReader, nameOfObject, pointedAt } from "../common/class-view.ts";
import { words } from "../lang/class.ts";
import { words as night } from "../lang/night.ts";
import { at } from "../source/address.ts";
import css from "./ballot.lazy.css";

addStyles(css);

const reader = new ClassReader();
let asked: Asked | null = null;
/** The vote that the room has not confirmed yet, with the question that it answers. */
let tapped: { step: number; answer: number; to: string } | null = null;

/** Applies the quiz state from the room. Returns false if the seat has no quiz or notice to show. */
export function applyClassState(json: string): boolean {
  asked = reader.read(json);
  if (asked && tapped) {
    const { step, text, sent, mine } = asked;
    if (step !== tapped.step || text.asked !== tapped.to || (sent && mine === tapped.answer)) tapped = null;
  }
  // A "Look here" notice does not replace the seat's normal view. The function `pointer` returns a sentence for
  // it.
  return asked !== null && (asked.phase !== "" || asked.notice!.kind !== "look");
}

/** Returns a sentence about the object that the presenter points at, or "". `name` is the seat's own name. */
export function pointer(name: string): string {
  const what = pointedAt(asked);
  if (!what) return "";
  return what.startsWith("member ") && nameOfObject(what) === name
    ? words.pointsAtYou
    : words.pointsAt(nameOfObject(what));
}

/**
 * Returns the script line for the unconfirmed vote, or "". The vote must be sent again, because it may have been
 * lost while the tab was offline.
 */
export const unconfirmedVote = (): string => (tapped ? `class vote ${tapped.step} ${tapped.answer}` : "");

/** Renders a student's page during a class quiz. The callback `order` sends the student's vote to the room. */
export function ballot(room: string, name: string, order: (line: string) => void): TemplateResult {
  if (!asked) return html``;
  const { notice } = asked;
  if (notice && notice.kind !== "look") {
    const picked = notice.kind === "pick";
    return html`<section class="ballot" role="status"><h1>${notice.yours ? words.yourAnswer : picked ? notice.what : words.hold}</h1>
      <p>${notice.yours ? words.sayIt : picked ? words.isAsked : words.holds}</p></section>`;
  }
  const { text, phase, step, right = 0 } = asked;
  const mine = tapped?.answer ?? asked.mine;
  const vote = (answer: number): void => {
    tapped = { step, answer, to: text.asked };
    order(unconfirmedVote());
  };
  if (phase === "repair") return repair(asked, order);
  const open = phase === "vote" || phase === "again";
  const [title, state, more] = heading(asked);
  return html`<p class="where">${words.room} <b>${room}</b> <span>${name}</span></p>
    <section class="ballot" data-step=${step}><h1 .innerHTML=${title}></h1>
    ${phase === "seen" || phase === "happens" ? nothing : html`<div class="told" .innerHTML=${text.told}></div>`}
    <p class="state" role="status">${state}${more ? html`<small .innerHTML=${more}></small>` : nothing}</p>
    ${
      phase === "situation" || asked.night
        ? nothing
        : html`<ol>${text.answers.map((answer, i) => {
            const look = right === 0 ? "" : right === i + 1 ? "yes" : "not";
            return html`<li><button type="button" class=${look} aria-pressed=${mine === i + 1} ?disabled=${!open}
              @click=${() => vote(i + 1)}><i>${look === "yes" ? "✓" : i + 1}</i><span .innerHTML=${answer}></span></button></li>`;
          })}</ol>`
    }</section>`;
}

/** The window of the lesson page that is embedded in this page. */
interface LessonWindow extends Window {
  document: Document;
}
type Lesson = HTMLElement & { phase: string; choose(guess: number): Promise<void> };
type App = HTMLElement & { commands: { look(line: string): Promise<{ text: string } | undefined> } };

let heard: ((event: MessageEvent) => void) | null = null;

/** Renders the lesson in an iframe, where the student tries to fix the problem in a private cluster. */
function repair(
  { lesson, step, mine = 0, right = 1, place = 0, repaired = [] }: Asked,
  order: (line: string) => void,
): TemplateResult {
  if (heard) removeEventListener("message", heard);
  heard = (event) => {
    const frame = document.querySelector<HTMLIFrameElement>(".repair iframe")
      ?.contentWindow as LessonWindow | null;
    if (!frame || event.source !== frame) return;
    const app = frame.document.querySelector<App>("partita-app")!;
    if (event.data?.partita === "ready") {
      // The class has already seen the answer. Replay the scenario in the embedded lesson; the student's task
      // begins after that.
      const begin = (): void => {
        const lesson = frame.document.querySelector<Lesson>("partita-lesson")!;
        // After a reload the lesson is already past the question and continues by itself.
        if (lesson.phase === "ask") void lesson.choose((mine || right) - 1);
        frame.frameElement!.removeAttribute("inert");
      };
      app.addEventListener("frame", begin, { once: true });
    } else if (event.data?.partita === "solved") {
      void app.commands
        .look("show script")
        .then((run) => order(`class repaired ${step}\n${run?.text ?? ""}`));
    }
  };
  addEventListener("message", heard);
  const first = repaired[0] ? words.firstWas(repaired[0]) : "";
  const said =
    place === 1 ? words.first : place > 1 ? `${words.place(place)} ${first}` : `${words.yourTurn} ${first}`;
  return html`<section class="repair"><p role="status">${said}</p><p class="starting">${words.starting}</p>
    <iframe inert title=${words.cluster} src="${at(`/learn/${lesson}`)}?class"></iframe></section>`;
}

/** Returns the heading, the status of the student's vote, and an additional text for the current phase. */
function heading({ text, phase, mine = 0, sent, right = 0, night: call }: Asked): [string, string, string] {
  if (tapped) return [phase === "again" ? words.again : text.asked, words.sending(tapped.answer), ""];
  const yours = mine > 0 ? words.yours(mine) : "";
  const asked = text.asked;
  switch (phase) {
    case "":
      return ["", "", ""];
    case "situation":
      return [text.title, "", words.lookUp];
    case "call":
      return [text.title, "", night.lookUp];
    case "vote":
      return [asked, sent ? words.sent(mine) : "", sent ? words.mayChange : ""];
    case "talk":
      return [words.talkNow, yours, words.thenAgain];
    case "again":
      return [words.again, sent ? words.sent(mine) : yours, sent ? words.mayChange : words.again2];
    case "happens":
      return [words.watchScreen, yours, ""];
    case "repair":
    case "seen": {
      const learned = text.learned ?? "";
      if (call) return [learned, "", text.seen ?? ""];
      if (right === 0) return [learned, words.noneRight, ""];
      if (mine === right) return [learned, words.youWereRight, text.seen ?? ""];
      return [learned, `${words.rightIs(right)} ${mine > 0 ? words.yoursWas(mine) : ""}`, text.seen ?? ""];
    }
  }
}
