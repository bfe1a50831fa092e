import { html, nothing, type TemplateResult } from "lit";
import { conditionOf, consumerActions } from "../common/consumer-actions.ts";
import { count, duration, rate } from "../common/format.ts";
import { freezeAction } from "../common/freeze-action.ts";
import { lineOf } from "../common/script-lines.ts";
import type { Commands } from "../console/commands.ts";
import { words } from "../lang/inspector.ts";
import { words as numbers } from "../lang/numbers.ts";
import { term } from "../lang/term.ts";
import { maxNameLength } from "../shared/constants.ts";
import { inTabs } from "../source/address.ts";
import {
  type Broker,
  BrokerState,
  type Chip,
  Clock,
  type Frame,
  type Group,
  type Member,
  MemberKind,
  MemberState,
  type Producer,
  type Topic,
} from "../source/frame.ts";
import { describe } from "../stage/describe-item.ts";
import type { Thing } from "../stage/item.ts";

export interface InspectorEvents {
  run: ((line: string) => void) | null; // runs a script line; null if the user is not allowed to
  watching: boolean; // true for a real cluster, which is read-only and has no action buttons
  pick(thing: Thing | null): void;
  commands: Commands;
  settings: ((owner: string) => void) | null; // opens all settings of an owner, such as "producer p1"
}

interface Action {
  label: string;
  line: string;
  danger?: boolean;
}

/** Renders the details of the selected object and the buttons that act on it. */
export function inspector(frame: Frame, thing: Thing, e: InspectorEvents): TemplateResult {
  return html`<section class="panel" aria-label=${words.selected}>
    <h3>${words.titles[thing.kind]}</h3>
    ${body(frame, thing, e)}</section>`;
}

function body(frame: Frame, thing: Thing, e: InspectorEvents): TemplateResult {
  switch (thing.kind) {
    case "member": {
      const group = frame.groups.find((g) => g.name === thing.group);
      const member =
        group?.members.find((m) => m.name === thing.name && m.id === thing.id) ??
        group?.members.find((m) => m.name === thing.name);
      return group && member ? aboutMember(frame, group, member, e) : gone(thing.name);
    }
    case "group": {
      const group = frame.groups.find((g) => g.name === thing.group);
      return group ? aboutGroup(group, e) : gone(thing.group);
    }
    case "producer": {
      const producer = frame.producers.find((p) => p.name === thing.name);
      return producer ? aboutProducer(frame, producer, e) : gone(thing.name);
    }
    case "broker": {
      const broker = frame.brokers.find((b) => b.id === thing.id);
      return broker ? aboutBroker(frame, broker, e) : gone(words.brokerOf(thing.id));
    }
    case "topic":
      return aboutTopic(frame, thing.topic, e);
    default: {
      const lines = describe(frame, thing);
      if (lines.length === 0) return gone(words.it);
      return html`<p class="name">${lines[0]}</p>${lines.slice(1).map((line) => html`<p>${line}</p>`)}`;
    }
  }
}

/** Renders buttons that select related objects. They are needed because a small stage cannot show every object. */
function relatedButtons(list: { name: string; thing: Thing }[], e: InspectorEvents): TemplateResult | "" {
  return list.length === 0
    ? ""
    : html`<span class="related">${list.map(
        ({ name, thing }) => html`<button type="button" class="plain"
          @click=${() => e.pick(thing)}>${name}</button>`,
      )}</span>`;
}

const gone = (name: string): TemplateResult => html`<p>${words.gone(name)}</p>`;

function facts(rows: [string | TemplateResult, string | TemplateResult | number][]): TemplateResult {
  return html`<dl>${rows.map(([name, value]) => (value === "" ? nothing : html`<dt>${name}</dt><dd>${value}</dd>`))}</dl>`;
}

function actions(list: Action[], e: InspectorEvents): TemplateResult | typeof nothing {
  if (e.watching) return nothing;
  if (!e.run) return list.length > 0 ? html`<p class="hint">${words.forPresenters}</p>` : nothing;
  const actionButtons = list.map(
    (a) =>
      html`<button type="button" class=${a.danger ? "danger" : ""} title=${a.line}
        @click=${(event: MouseEvent) => event.detail < 2 && e.run?.(a.line)}>${a.label}</button>`,
  );
  return html`<div class="choices-row">${actionButtons}</div>`;
}

/** Renders the common settings of a thing, and the way to all of them. */
function ownSettings(frame: Frame, owner: string, e: InspectorEvents): TemplateResult | typeof nothing {
  if (e.watching || !e.settings) return nothing;
  return html`<partita-settings .only=${owner} .commands=${e.commands} .version=${e.commands.finished} .frame=${frame} .guest=${!e.run}></partita-settings>
    <p><button type="button" class="plain all-settings" @click=${() => e.settings!(owner)}>${words.allSettings}</button></p>`;
}

function aboutMember(frame: Frame, g: Group, m: Member, e: InspectorEvents): TemplateResult {
  const nameOf = (c: Chip): string => `${frame.topics[c.topic]?.name ?? ""}-${c.partition}`;
  const owned = m.chips.map((c) => (c.paused ? words.isPaused(nameOf(c)) : nameOf(c)));
  return html`<p class="name">${m.name}</p>
    ${m.status ? html`<p>${m.status}</p>` : nothing}
    ${e.watching ? nothing : m.kind === MemberKind.sim ? memberActions(m, e) : m.kind === MemberKind.tab ? seatActions(g, m, e) : foreignActions(g, m, e)}
    ${m.kind === MemberKind.sim ? ownSettings(frame, `consumer ${m.name}`, e) : nothing}
    ${facts([
      [term("group", words.group), m.leader ? words.isLeader(g.name) : g.name],
      [words.takenOutBy, clocks[m.ranOut]],
      [words.partitions, owned.join(", ") || words.nothing],
      [words.givesUp, m.revoking.map(nameOf).join(", ")],
      [term("lag", words.lag), count(m.lag)],
      [words.inHand, m.inHand > 0 ? words.polled(numbers.records(m.inHand)) : ""],
      [words.processed, m.processed > 0 ? numbers.records(m.processed) : ""],
      [words.notCommitted, m.pending > 0 ? numbers.records(m.pending) : ""],
      [
        term("sessionTimeout", words.session),
        m.session.total > 0 ? words.leftOf(duration(m.session.left), duration(m.session.total)) : "",
      ],
      [words.nextPoll, m.poll.total > 0 ? words.leftOf(duration(m.poll.left), duration(m.poll.total)) : ""],
      [words.memberId, m.id],
      [words.memberEpoch, m.epoch >= 0 ? m.epoch : ""],
      [words.instanceId, m.instance],
      [words.host, m.host],
      [words.rack, m.rack],
      [
        words.settings,
        m.settings
          ? html`<span class="settings">${m.settings
              .split(" ")
              .filter((s) => !/^(group|topics)=/.test(s))
              .join("\n")}</span>`
          : "",
      ],
    ])}`;
}

/** Maps each timeout that can remove a member from its group to the setting that controls it. */
const clocks: Record<Clock, string> = {
  [Clock.none]: "",
  [Clock.session]: "session.timeout.ms",
  [Clock.poll]: "max.poll.interval.ms",
};

function memberActions(m: Member, e: InspectorEvents): TemplateResult {
  const labels = { ...words, stop: words.stopPolling, poll: words.pollAgain };
  const buttons = consumerActions("inspector", m, labels).map((a) => ({ ...a, danger: a.verb === "crash" }));
  const setTime = (event: SubmitEvent): void => {
    event.preventDefault();
    const value = new FormData(event.target as HTMLFormElement).get("process");
    e.run?.(lineOf(["consumer", "set", m.name], { process: String(value) }));
  };
  const form = html`<form class="form inline" @submit=${setTime}>
    <label>${words.timeToProcess}<input name="process" required placeholder="200ms" autocomplete="off"></label>
    <button class="send">${words.set}</button></form>`;
  return html`${actions(buttons, e)} ${e.run && conditionOf(m) === "running" ? form : nothing}`;
}

/** Renders the buttons with which a presenter moderates a seat (a consumer in a user's browser tab). */
function seatActions(g: Group, m: Member, e: InspectorEvents): TemplateResult {
  const say = (label: string, verb: string, danger = false): Action => ({
    label,
    line: lineOf(["seat", verb, m.name]),
    danger,
  });
  const rename = (event: SubmitEvent): void => {
    event.preventDefault();
    e.run?.(
      lineOf(["seat", "rename", m.name, String(new FormData(event.target as HTMLFormElement).get("name"))]),
    );
  };
  // Offer no moderation if the room runs in one user's browser: all tabs then belong to that user.
  const keeps = e.run && !inTabs();
  const moderation = keeps
    ? actions(
        [
          freezeAction(g, m),
          say(words.pollAgain, "poll"),
          m.muted ? say(words.unmute, "unmute") : say(words.mute, "mute"),
          say(words.remove, "remove", true),
        ],
        e,
      )
    : nothing;
  return html`<p class="hint">${words.ofTab}</p>
    ${moderation}
    ${
      keeps
        ? html`<form class="form inline" @submit=${rename}><label>${words.otherName}<input name="name"
          required maxlength=${maxNameLength} autocomplete="off"></label>
    <button class="send">${words.rename}</button></form>`
        : nothing
    }`;
}

/** Renders the only action for an external client: freeze or unfreeze. Brokers stop responding to a frozen client. */
function foreignActions(g: Group, m: Member, e: InspectorEvents): TemplateResult | typeof nothing {
  if (e.watching) return nothing;
  const turn = freezeAction(g, m);
  return html`<p class="hint">${words.ofOther} ${turn.frozen ? words.otherFrozen : words.otherFreeze}</p>
    ${actions([turn], e)}`;
}

/** Formats a count. Returns "" for 0, which hides the row. */
const some = (n: number): string => (n > 0 ? count(n) : "");

function aboutGroup(g: Group, e: InspectorEvents): TemplateResult {
  return html`<p class="name">${g.name}</p>
    ${g.detail ? html`<p>${g.detail}</p>` : nothing}
    ${facts([
      [words.state, g.state],
      [term("generation", words.generation), g.generation < 0 ? "" : g.generation],
      [term("assignor", words.assignor), g.protocol || words.noneYet],
      [term("lag", words.lag), count(g.lag)],
      [words.again, some(g.duplicates)],
      [words.never, some(g.lost)],
      [words.disordered, some(g.disorder)],
      [words.effects, g.repeats > 0 ? words.repeats(count(g.effects), count(g.repeats)) : some(g.effects)],
      [
        term("member", words.members),
        relatedButtons(
          g.members.map((m) => ({
            name: m.name,
            thing: { kind: "member", group: g.name, name: m.name, id: m.id },
          })),
          e,
        ) || 0,
      ],
    ])}
    ${g.members.length === 0 ? actions([{ label: words.deleteGroup, line: lineOf(["group", "delete", g.name]), danger: true }], e) : nothing}`;
}

function aboutProducer(frame: Frame, p: Producer, e: InspectorEvents): TemplateResult {
  const verb = p.paused ? "resume" : "pause";
  const ends = p.txn === "IN_TRANSACTION" ? (["commit", "abort"] as const) : [];
  return html`<p class="name">${p.name}</p>
    ${actions(
      [
        ...ends.map((end) => ({ label: words.ends[end], line: lineOf(["producer", end, p.name]) })),
        { label: p.paused ? words.resume : words.pause, line: lineOf(["producer", verb, p.name]) },
        {
          label: words.faster,
          line: lineOf(["producer", "set", p.name], { rate: `${(p.rate || 500) / 500}/s` }),
        },
        {
          label: words.slower,
          line: lineOf(["producer", "set", p.name], { rate: `${Math.ceil(p.rate / 2) / 1000}/s` }),
        },
        { label: words.remove, line: lineOf(["producer", "remove", p.name]), danger: true },
      ],
      e,
    )}
    ${ownSettings(frame, `producer ${p.name}`, e)}
    ${facts([
      [words.topic, p.topic],
      [words.settings, p.lines.join(", ")],
      [words.rate, p.state === MemberState.frozen ? words.frozen : p.paused ? words.paused : rate(p.rate)],
      ["transactional.id", p.transactionalId],
      [words.producerId, p.producerId >= 0 ? `${p.producerId}, ${p.epoch}` : ""],
      [words.sent, numbers.records(p.sent)],
      [words.failed, p.failed > 0 ? numbers.records(p.failed) : ""],
    ])}`;
}

function aboutTopic(frame: Frame, name: string, e: InspectorEvents): TemplateResult {
  const topic = frame.topics.find((t) => t.name === name);
  if (!topic) return gone(name);
  return html`<p class="name">${topic.name}</p>
    ${actions(
      [
        {
          label: words.addPartition,
          line: lineOf(["topic", "partitions", name, String(topic.partitions + 1)]),
        },
        ...addReplicaAction(frame, topic),
        { label: words.deleteTopic, line: lineOf(["topic", "delete", name]), danger: true },
      ],
      e,
    )}
    ${ownSettings(frame, `topic ${name}`, e)}
    ${facts([
      [words.partitions, topic.partitions],
      [words.records, count(topic.records)],
      ["min.insync.replicas", topic.minIsr],
      [
        words.writtenBy,
        relatedButtons(
          frame.producers
            .filter((p) => p.topic === name)
            .map((p) => ({ name: p.name, thing: { kind: "producer", name: p.name } })),
          e,
        ),
      ],
      [
        words.readBy,
        relatedButtons(
          readers(frame, name).map((group) => ({ name: group, thing: { kind: "group", group } })),
          e,
        ),
      ],
      [
        words.keptBy,
        relatedButtons(
          holders(frame, topic).map((id) => ({ name: words.brokerOf(id), thing: { kind: "broker", id } })),
          e,
        ),
      ],
    ])}`;
}

const logsOf = (frame: Frame, topic: Topic) => frame.logs.filter((s) => frame.topics[s.topic] === topic);

/** Returns the ids of the brokers with a replica of a topic. Returns none if the frame lacks one of its partitions. */
function holders(frame: Frame, topic: Topic): number[] {
  const logs = logsOf(frame, topic);
  if (logs.length < topic.partitions) return [];
  return frame.brokers
    .map((b) => b.id)
    .filter((id) => logs.some((s) => s.replicas.some((r) => r.broker === id)));
}

/**
 * Returns the action that adds one replica to each partition of a topic. Returns no action if any partition lacks
 * a running broker for the new replica.
 */
function addReplicaAction(frame: Frame, topic: Topic): Action[] {
  const lines = logsOf(frame, topic).flatMap((s) => {
    const now = s.replicas.slice(0, topic.replicas).map((r) => r.broker);
    const next = frame.brokers.find((b) => b.up && !now.includes(b.id));
    return next ? [lineOf(["reassign", `${topic.name}-${s.partition}`, [...now, next.id].join(",")])] : [];
  });
  return lines.length === topic.partitions ? [{ label: words.addReplica, line: lines.join("\n") }] : [];
}

/** Returns the names of the groups that read a topic. */
const readers = (frame: Frame, topic: string): string[] =>
  frame.groups
    .filter((_, g) =>
      frame.marks.some((m) => m.group === g && frame.topics[frame.logs[m.log]!.topic]?.name === topic),
    )
    .map((g) => g.name);

function aboutBroker(frame: Frame, b: Broker, e: InspectorEvents): TemplateResult {
  const say = (label: string, verb: string, danger = false, ...more: string[]): Action => ({
    label,
    line: lineOf(["broker", verb, String(b.id), ...more]),
    danger,
  });
  const list =
    {
      [BrokerState.running]: [
        say(words.pause, "pause"),
        b.slowMs > 0 ? say(words.fullSpeed, "slow", false, "0") : say(words.slowDown, "slow", false, "500ms"),
        b.cut
          ? { label: words.mendNetwork, line: "link heal" }
          : { label: words.cutOff, line: lineOf(["link", "cut", String(b.id)]), danger: true },
        say(words.fillDisk, "disk-full", true),
        say(words.stop, "stop"),
        say(words.crash, "crash", true),
        say(words.crashUnsynced, "crash", true, "unsynced"),
      ],
      [BrokerState.shutdown]: [say(words.crash, "crash", true)],
      [BrokerState.suspended]: [say(words.resume, "resume"), say(words.crash, "crash", true)],
      [BrokerState.down]: [b.diskFull ? say(words.freeDisk, "disk-free") : say(words.start, "start")],
    }[b.state] ?? [];
  const logs = frame.logs.map((s) => ({
    s,
    name: `${frame.topics[s.topic]?.name ?? ""}-${s.partition}`,
    own: s.replicas.find((r) => r.broker === b.id),
  }));
  const leads = logs.filter(({ s }) => s.leader === b.id).map(({ name }) => name);
  const follows = logs
    .filter(({ s, own }) => own && s.leader !== b.id)
    .map(({ name, own }) => (own!.inSync ? name : words.notInSync(name)));
  return html`<p class="name">${b.id}</p>
    ${actions(list, e)}
    ${facts([
      [words.state, stateOf(b)],
      [words.controller, b.controller ? words.isController : ""],
      [words.rack, b.rack],
      [words.leads, leads.join(", ") || words.nothingLed],
      [words.follows, follows.join(", ")],
      [words.slowedBy, b.slowMs > 0 ? duration(b.slowMs) : ""],
      [words.disk, b.diskFull ? words.diskFull : ""],
    ])}`;
}

function stateOf(b: Broker): string {
  const names: Record<number, string> = {
    [BrokerState.running]: words.up,
    [BrokerState.shutdown]: words.stopping,
    [BrokerState.down]: words.down,
    [BrokerState.suspended]: words.brokerPaused,
  };
  const name = names[b.state] ?? "";
  return b.fenced ? words.fenced(name) : name;
}
