import { html, nothing, type TemplateResult } from "lit";
import { lineOf } from "../common/lines.ts";
import { brokerRepairAction } from "../common/mend-broker.ts";
import { newConsumer } from "../common/new-consumer.ts";
import { toggleProducersAction } from "../common/turn-producers.ts";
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

/** An action that the user can take now: a button label and the script line that the button runs. */
export interface Action {
  label: string;
  line: string;
}

/**
 * Returns up to three actions that suit the current frame. Each kind of action has a fixed position, so that
 * pressing the same button again undoes the action. The row is right-aligned, so the consumer's crash or restart
 * button comes last.
 */
export function actionsFor(frame: Frame): Action[] {
  const topic = frame.topics.find((t) => t.inView) ?? frame.topics[0];
  if (!topic) return [];
  const group = frame.groups.find((g) => g.members.some((m) => m.kind === MemberKind.sim)) ?? frame.groups[0];
  // A new consumer should join the group that the headline is about.
  const told = /^group (.+)/.exec(frame.headline.why)?.[1];
  const busy =
    frame.groups.find((g) => g.name === told && g.members.some((m) => m.kind === MemberKind.sim)) ?? group;
  const silent = frame.groups
    .flatMap((g) => g.members)
    .find((m) => m.kind === MemberKind.sim && m.state >= MemberState.crashed);
  const more: Action =
    brokerRepairAction(frame.brokers) ??
    (frame.brokers.some((b) => b.cut)
      ? { label: words.mendNetwork, line: "link heal" }
      : (morePartitions(busy, topic, frame.troubles.length > 0) ?? {
          label: words.addConsumer,
          line: newConsumer(frame, busy, topic.name),
        }));
  const victim = victimOf(group);
  const consumer: Action | null = silent
    ? { label: words.startAgain(silent.name), line: lineOf(["consumer", "restart", silent.name]) }
    : victim
      ? { label: words.crash(victim), line: lineOf(["consumer", "crash", victim]) }
      : null;
  const first = timeOrBroker(frame, topic, silent?.session.left ?? 0);
  const list = [first, more, consumer].filter((a) => a !== null);
  const flows = frame.live && frame.producers.length > 0 && list.length < 3; // only rooms need this button: their clock cannot be paused
  return flows ? [toggleProducersAction(frame.producers), ...list] : list;
}

/**
 * Returns the action that adds a producer to a topic. It sends one record per second per partition, and soon also
 * uses partitions that are added later.
 */
export const letFlow = ({ name, partitions }: Topic): Action => ({
  label: words.letFlow,
  line: lineOf(["producer", "add", "p1"], {
    topic: name,
    rate: `${partitions}/s`,
    keys: "truck-*",
    "metadata.max.age.ms": "3s",
  }),
});

/**
 * Returns an "add partition" action if the group has too few partitions, so that another consumer would be idle.
 * Otherwise returns null.
 */
const morePartitions = (
  group: Group | undefined,
  { name, partitions }: Topic,
  wrong: boolean,
): Action | null =>
  group &&
  ((group.members.length > partitions && group.members.some((m) => m.state === MemberState.idle)) ||
    (wrong &&
      group.members.length === partitions &&
      group.members.every((m) => m.state === MemberState.active)))
    ? { label: words.addPartition, line: lineOf(["topic", "partitions", name, String(partitions + 1)]) }
    : null;

/**
 * Returns the first action that applies: add a producer to a room that has none, skip the `left` ms until a silent
 * consumer's session expires, or crash the broker that leads the most partitions.
 */
function timeOrBroker(frame: Frame, topic: Topic, left: number): Action | null {
  if (frame.live && frame.producers.length === 0) return letFlow(topic);
  if (left > 0 && !frame.live) return { label: words.skip, line: lineOf(["advance", `${left}ms`]) };
  if (frame.brokers.length < 2 || frame.brokers.some((b) => b.state === BrokerState.down)) return null;
  const leads = (id: number): number => frame.logs.filter((s) => s.leader === id).length;
  const most = frame.brokers.filter((b) => b.up).reduce((a, b) => (leads(b.id) > leads(a.id) ? b : a));
  return { label: words.crashBroker(most.id), line: lineOf(["broker", "crash", String(most.id)]) };
}

/**
 * Returns an action's script line for the newest frame. A name that was free when the button was drawn may be in
 * use now.
 */
export const lineNow = (newest: Frame | null, action: Action): string =>
  (newest && actionsFor(newest).find((a) => a.label === action.label)?.line) || action.line;

/** Returns the name of the member to offer for crashing: the first running simulated consumer that has partitions. */
const victimOf = (group: Group | undefined): string =>
  group?.members.find((m) => m.kind === MemberKind.sim && m.state <= MemberState.idle && m.chips.length > 0)
    ?.name ?? "";

/**
 * The context for the action row. A guest may only send records. `taught` is true in a lesson, which gives its own
 * suggestions.
 */
interface Person {
  frame: Frame | null; // the latest frame
  guest: boolean;
  taught: boolean;
}

/**
 * Renders a form that reruns the simulation side by side with different settings. It is shown when a setting has
 * allowed harm.
 */
function compareForm(settings: string, run: (line: string) => void): TemplateResult {
  const go = (event: SubmitEvent): void => {
    event.preventDefault();
    run(`compare set ${String(new FormData(event.target as HTMLFormElement).get("settings")).trim()}`);
  };
  return html`<form class="again" @submit=${go}><label>${words.again} <input name="settings" .value=${settings} required autocomplete="off" spellcheck="false"></label>
    <button class="primary" title=${words.aboutRun}>${words.run}</button></form>`;
}

let example = ""; // cached, so that the example key does not change once it is shown

/** Returns the initial value of the key field. In a lesson, it resembles the keys of the lesson's records. */
const exampleOf = ({ frame, taught }: Person): string => (example ||= (taught && frame?.key.text) || "alice");

/**
 * Renders the row below the stage (see PartitaApp.actions): a form to send a record, and the buttons from
 * actionsFor.
 */
export function actions(person: Person, run: (line: string) => void): TemplateResult {
  const { frame, guest, taught } = person;
  const other = frame && !guest && !taught && !frame.live && !frame.compared ? frame.headline.instead : "";
  const grave = frame?.headline.tone === Tone.bad; // during a serious problem, "Send" is not the primary button
  const topic = frame?.topics.find((t) => t.inView)?.name ?? frame?.topics[0]?.name;
  const send = (event: SubmitEvent): void => {
    event.preventDefault();
    const key = String(new FormData(event.target as HTMLFormElement).get("key")).trim();
    run(lineOf(["send", topic!, words.hello], key ? { key } : {}));
  };
  return html`<section class="actions" aria-label=${words.title}>
    ${
      topic
        ? html`<form @submit=${send}><label>${words.key} <input name="key" value=${exampleOf(person)} @focus=${(e: FocusEvent) => (e.target as HTMLInputElement).select()} autocomplete="off" spellcheck="false" maxlength="200"></label>
      <button class=${other || grave ? "" : "primary"}>${words.send}</button></form>`
        : html`<span></span>`
    }
    ${other ? compareForm(other, run) : nothing}
    ${
      frame && !guest
        ? actionsFor(frame)
            .slice(other ? -1 : 0)
            .map(
              (a) =>
                html`<button type="button" title=${a.line} @click=${(e: MouseEvent) => e.detail < 2 && run(lineNow(person.frame, a))}>${a.label}</button>`,
            )
        : nothing
    }</section>`;
}
