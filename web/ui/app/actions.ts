import { html, nothing, type TemplateResult } from "lit";
import { conditionOf, consumerActions } from "../common/consumer-actions.ts";
import { newConsumer } from "../common/new-consumer.ts";
import { lineOf } from "../common/script-lines.ts";
import { withShortNames } from "../common/short-names.ts";
import { toggleProducersAction } from "../common/toggle-producers.ts";
import type { FormName } from "../drawers/form-lines.ts";
import { words } from "../lang/actions.ts";
import {
  BrokerState,
  type Frame,
  type Group,
  MemberKind,
  MemberState,
  Tone,
  type Topic,
} from "../source/frame.ts";
import { pullDown, showMenu, switchEntries } from "../stage/bar-menus.ts";
import { entries, entry } from "../stage/controls.ts";
import { allNames } from "../stage/names.ts";
import type { StageState } from "../stage/stage-state.ts";

/** A button, and the script that the button runs. */
export interface Action {
  label: string;
  line: string;
  undoes?: boolean; // the button ends a fault of a broker, so a phone shows it in place of other buttons
}

/**
 * Returns the action buttons that suit the current frame. Each kind of action has a fixed position, so
 * that a second press on the same button undoes the action. The row is right-aligned, so the consumer's crash or
 * restart button comes last. The buttons are controls and recommend nothing: only "What helps?" names remedies.
 */
export function actionsFor(frame: Frame): Action[] {
  const topic = frame.topics.find((t) => t.inView) ?? frame.topics[0];
  if (!topic) return [];
  const simulated = frame.groups.filter((g) => g.members.some((m) => m.kind === MemberKind.sim));
  const inView = simulated.find((g) => frame.marks.some((m) => frame.groups[m.group] === g));
  const group = inView ?? simulated[0] ?? frame.groups[0];
  const list = [
    ...producerOrBrokers(frame, topic),
    { label: words.addConsumer, line: newConsumer(frame, group, topic.name) },
    consumerAction(frame, group),
  ].filter((a) => a !== null);
  // Only live rooms need a button that pauses the producers, because their clock cannot be paused.
  const flows = frame.live && frame.producers.length > 0 && list.length < 3;
  return flows ? [toggleProducersAction(frame.producers), ...list] : list;
}

/**
 * Returns the action that thaws a frozen consumer or restarts a stopped one. Otherwise it returns the action that
 * crashes the first consumer that has partitions.
 */
function consumerAction(frame: Frame, group: Group | undefined): Action | null {
  const simulated = frame.groups.flatMap((g) => g.members).filter((m) => m.kind === MemberKind.sim);
  const member =
    simulated.find((m) => conditionOf(m) === "frozen") ??
    simulated.find((m) => conditionOf(m) === "stopped") ??
    group?.members.find((m) => m.running && (m.chips.length > 0 || m.state === MemberState.gone));
  if (!member) return null;
  const { name } = member;
  const labels = { thaw: words.thaw(name), restart: words.startAgain(name), crash: words.crash(name) };
  const { label, line } = consumerActions("row", member, labels)[0]!;
  return { label, line };
}

/**
 * Returns the action that adds a producer to a topic. The producer sends one record per second per partition. If
 * partitions are added later, it soon uses them too.
 */
export const letFlow = ({ name, partitions }: Topic): Action => ({
  label: words.letFlow,
  line: lineOf(["producer", "add", "shop"], {
    topic: name,
    rate: `${partitions}/s`,
    keys: "user-*",
    values: "tea,pie,egg",
    "metadata.max.age.ms": "3s",
  }),
});

/** The maximum number of buttons that start a broker. */
const maxStartButtons = 2;

/**
 * Returns the action that adds a producer, if a live room has none. Otherwise it returns the actions that undo a
 * crash of a broker or a cut, or else the action that crashes the busiest broker.
 */
function producerOrBrokers(frame: Frame, topic: Topic): Action[] {
  const down = frame.brokers.filter((b) => b.state === BrokerState.down);
  if (down.length > 0)
    return down
      .filter((b) => !b.diskFull)
      .slice(0, maxStartButtons)
      .map(({ id }) => ({
        label: words.startBroker(id),
        line: lineOf(["broker", "start", String(id)]),
        undoes: true,
      }));
  if (frame.brokers.some((b) => b.cut))
    return [{ label: words.mendNetwork, line: "link heal", undoes: true }];
  if (frame.live && frame.producers.length === 0) return [letFlow(topic)];
  if (frame.brokers.length < 2 || !frame.brokers.some((b) => b.up)) return [];
  const leads = (id: number): number => frame.logs.filter((s) => s.leader === id).length;
  const busiest = frame.brokers.filter((b) => b.up).reduce((a, b) => (leads(b.id) > leads(a.id) ? b : a));
  return [{ label: words.crashBroker(busiest.id), line: lineOf(["broker", "crash", String(busiest.id)]) }];
}

/**
 * Returns an action's script line, recomputed for the newest frame. The old line may use a name that has been
 * taken since the button was drawn.
 */
export const lineNow = (newest: Frame | null, action: Action): string =>
  (newest && actionsFor(newest).find((a) => a.label === action.label)?.line) || action.line;

/**
 * The context for the row of action buttons. A guest is only allowed to send records. `taught` is true in a
 * lesson; a lesson suggests its own actions.
 */
interface Person {
  frame: Frame | null; // the latest frame
  guest: boolean;
  taught: boolean;
  view: string;
  stage: StageState | null;
  views: TemplateResult; // the buttons that choose the view
  form(name: FormName): void; // opens a form
}

let example = ""; // cached, so that the example key does not change once it is shown

/** Returns the initial value of the key field. In a lesson, it is a key of the records. */
const exampleOf = ({ frame, taught }: Person): string =>
  taught
    ? (example ||= frame?.stage.shapes.find((s) => s.key && !s.key.includes("…"))?.key ?? "") || "ann"
    : "ann";

/** Returns the one action that suits a view best: the end of a fault, or else the crash that the view shows well. */
function nextStep(frame: Frame, view: string): Action[] {
  const list = actionsFor(frame).filter((a) => a.label !== words.addConsumer);
  const first = list.find((a) => a.undoes || a.label === words.letFlow);
  return [first ?? (view === "brokers" ? list[0] : list.at(-1))].filter((a) => a !== undefined);
}

/** Renders the menu Add. */
function addMenu(person: Person, frame: Frame, run: (line: string) => void): TemplateResult {
  const item = (label: string, hint: string, press: () => void): TemplateResult =>
    html`<button type="button" @click=${press}>${entry(label, hint)}</button>`;
  const consumer = !person.guest && actionsFor(frame).find((a) => a.label === words.addConsumer);
  const forms: FormName[] = person.guest ? ["send"] : ["producer", "topic", "consumer"];
  return pullDown(
    "add",
    words.add,
    html`
    ${consumer ? item(consumer.label, words.consumerHint, () => run(lineNow(person.frame, consumer))) : nothing}
    ${person.guest ? nothing : item(words.addBroker, words.brokerHint, () => run("broker add"))}
    ${forms.map((name) => item(words.forms[name], "", () => person.form(name)))}`,
  );
}

/** Renders the menus of the Topic view: the stories about the group, and the parts of the picture. */
function pictureMenus(host: StageState | null): unknown {
  const stage = host?.layout;
  if (!stage) return nothing;
  const stories = [...stage.actions, ...stage.more, ...switchEntries(stage)].filter(host.allows);
  return [
    stories.length > 0 ? pullDown("more", "•••", entries(host, stories), words.more) : nothing,
    showMenu(host, stage),
  ];
}

/** Renders the form that sends a record. */
export function sendForm(
  person: Person,
  topic: string,
  isPrimary: boolean,
  run: (line: string) => void,
): TemplateResult {
  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    const data = new FormData(event.target as HTMLFormElement);
    const key = String(data.get("key")).trim();
    run(lineOf(["send", topic, String(data.get("value"))], key ? { key } : {}));
  };
  const field = (name: string, label: string, value: string): TemplateResult =>
    html`<label><span>${label}</span> <input name=${name} value=${value} placeholder=${label} autocomplete="off" spellcheck="false"
      maxlength="200" @focus=${(e: FocusEvent) => (e.target as HTMLInputElement).select()}></label>`;
  return html`<form @submit=${send}>${field("key", words.key, exampleOf(person))}${field("value", words.value, "cake")}
    <button class=${isPrimary ? "primary" : ""}>${words.send}</button></form>`;
}

/**
 * Renders the row below the stage (see PartitaApp.actions): Send, Add, the next step and the views. A lesson has all
 * buttons from actionsFor instead.
 */
export function actions(person: Person, run: (line: string) => void): TemplateResult {
  const { frame, guest, taught } = person;
  const helps = !taught && frame?.troubles[0]?.harms; // "What helps?" is then the primary button
  const grave = frame?.headline.tone === Tone.bad; // during a serious problem, "Send" is not the primary button
  const topic = frame?.topics.find((t) => t.inView)?.name ?? frame?.topics[0]?.name;
  return html`<section class="actions ${taught ? "" : "with-views"}" aria-label=${words.title}>
    ${topic ? sendForm(person, topic, !grave && !helps, run) : html`<span></span>`}
    ${frame && !taught ? addMenu(person, frame, run) : nothing}
    ${
      frame && !guest
        ? (taught ? actionsFor(frame) : nextStep(frame, person.view)).map(
            (a) =>
              html`<button type="button" class=${a.undoes ? "undoes" : ""} title=${a.line}
                @click=${(e: MouseEvent) => e.detail < 2 && run(lineNow(person.frame, a))}>${withShortNames(a.label, () => allNames(frame), 20)}</button>`,
          )
        : nothing
    }
    ${taught ? nothing : [pictureMenus(person.stage), person.views]}</section>`;
}
