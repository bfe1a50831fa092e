// What an author can do to the picture. Each choice becomes lines of the selected step, or changes the scene.

import { conditionOf } from "../common/consumer-actions.ts";
import { lineOf, word } from "../common/script-lines.ts";
import { words as actions } from "../lang/actions.ts";
import { words } from "../lang/editor-choices.ts";
import { friendlyNames } from "../shared/constants.ts";
import { BrokerState, type Frame, type Member, type Producer, type Topic } from "../source/frame.ts";
import { nameOf, recordOf, type Thing } from "../stage/item.ts";
import { mergeInto, rowsOf, type Story, setCluster } from "./steps.ts";

export interface Choice {
  label: string;
  hint?: string;
  lines?: string;
  /** Changes the lines that prepare the scene. */
  prepare?(story: Story): void;
}

/** An action that starts a rebalance or an election gets its result in the same step. */
const settled = (line: string): string => `${line}\nsettle owners`;

/** The settings of a new consumer. It is slow enough to watch, and its committed offset follows each record. */
const watchable = "auto.offset.reset=earliest process=500ms max.poll.records=1 commit=after";

/** Returns the first of some names that no line of the story has. A later step may already use a name. */
function unusedName(story: Story, names: string[]): string {
  const used = rowsOf(story).flatMap((row) => (row.text.startsWith("#") ? [] : row.text.split(/[ =,]/)));
  const numbered = Array.from({ length: used.length + 1 }, (_, n) => `${names[0]}${n + 2}`);
  return [...names, ...numbered].find((name) => !used.includes(name))!;
}

/** Returns the choice that adds a consumer to a group. It has the settings of the group's newest consumer. */
function addConsumer(story: Story, label: string, group: string, topic: string): Choice {
  const name = unusedName(story, ["Heron", "Lynx", ...friendlyNames.split(",")]);
  const like = rowsOf(story).findLast(
    ({ text }) => /^(consumer|share) add /.test(text) && `${text} `.includes(` group=${group} `),
  );
  const line =
    like?.text
      .replace(/ add \S+/, ` add ${name}`)
      .replace(/group\.instance\.id=\S+/, `group.instance.id=${name}`) ??
    `${lineOf(["consumer", "add", name], { group, topics: topic })} ${watchable}`;
  return { label, lines: settled(line) };
}

const addPartition = ({ name, partitions }: Topic): Choice => ({
  label: words.addPartition(name),
  lines: lineOf(["topic", "partitions", name, String(partitions + 1)]),
});

/** Returns a choice that gives a topic some settings from its creation on, and the cluster what they need. */
const fromTheStart = (
  label: string,
  hint: string,
  topic: string,
  settings: string,
  cluster: string,
): Choice => ({
  label,
  hint,
  prepare(story) {
    story.steps.some(({ lines }) => mergeInto(lines, `topic config ${word(topic)} ${settings}`));
    setCluster(story, cluster);
  },
});

const replicate = ({ name }: Topic): Choice =>
  fromTheStart(
    words.replicate,
    words.replicateHint,
    name,
    "replication=3 min.insync.replicas=2",
    "brokers=3 controllers=3",
  );

/** Returns the entries of the menu "Add", for a topic. */
export function addChoices(frame: Frame, story: Story, topic: Topic | undefined): Choice[] {
  const newTopic = {
    label: words.addTopic,
    lines: `topic create ${unusedName(story, ["orders", "bills", "mails"])} partitions=1`,
  };
  if (!topic) return [newTopic];
  const newGroup = unusedName(story, ["billing", "audit", "shipping"]);
  const producer = lineOf(["producer", "add", unusedName(story, ["shop", "kiosk"])], { topic: topic.name });
  return [
    ...frame.groups.map(({ name }) => addConsumer(story, words.addConsumerTo(name), name, topic.name)),
    addConsumer(
      story,
      frame.groups.length > 0 ? words.addGroup(newGroup) : actions.addConsumer,
      newGroup,
      topic.name,
    ),
    {
      label: words.addProducer,
      hint: words.producerHint,
      lines: `${producer} rate=1/s keys=ann,bob,dan,kim,mia,sam values=tea,pie,egg,jam,bun,rice`,
    },
    ...(topic.replicas > 1 ? ["1", "all"] : []).map((acks) => ({
      label: words.addSender(acks),
      hint: words.senderHint,
      lines: `${producer} rate=0 acks=${acks}`,
    })),
    addPartition(topic),
    newTopic,
    ...(topic.replicas > 1 ? [] : [replicate(topic)]),
  ];
}

/** Returns the waits for the cleaner and for retention, if a topic has these. */
function cleanUpChoices(story: Story, { name, partitions }: Topic): Choice[] {
  const created =
    rowsOf(story).find(({ text }) => text.startsWith(`topic create ${word(name)} `))?.text ?? "";
  const key = unusedName(story, ["kim", "mia", "sam", "dan"]);
  const sends = Array.from({ length: partitions }, (_, p) =>
    lineOf(["send", name, "new"], partitions > 1 ? { key: `${key}${p}`, partition: String(p) } : { key }),
  );
  const compact = {
    label: words.untilCompacted,
    hint: words.untilCompactedHint,
    lines: ["advance 2s", ...sends, "advance 3s"].join("\n"),
  };
  return [
    ...(created.includes("cleanup.policy=compact") ? [compact] : []),
    ...(created.includes("retention.ms=10s") ? [{ label: words.untilDeleted, lines: "advance 12s" }] : []),
  ];
}

export const waitChoices = (story: Story, topic: Topic | undefined): Choice[] => [
  ...[1, 2, 5, 10, 60].map((s) => ({ label: words.seconds(s), lines: `advance ${s}s` })),
  { label: words.untilSettled, hint: words.untilSettledHint, lines: "settle owners" },
  ...(topic ? cleanUpChoices(story, topic) : []),
];

function consumerChoices(member: Member, done: string[]): Choice[] {
  const { name } = member;
  const line = (verb: string, settings = {}): string => lineOf(["consumer", verb, name], settings);
  const condition = conditionOf(member);
  if (condition === "frozen") return [{ label: actions.thaw(name), lines: line("thaw") }];
  if (condition === "stopped")
    return [
      { label: words.untilSettled, hint: words.untilSettledHint, lines: "settle owners" },
      { label: actions.startAgain(name), lines: settled(line("restart")) },
    ];
  const isSlow = /process=(2s|2000)/.test(member.settings);
  return [
    done.lastIndexOf(line("stop")) >
    Math.max(done.lastIndexOf(line("poll")), done.lastIndexOf(line("restart")))
      ? { label: actions.thaw(name), lines: line("poll") }
      : { label: words.pause(name), hint: words.pauseHint, lines: line("stop") },
    {
      label: isSlow ? words.quick(name) : words.slow(name),
      lines: line("set", { process: isSlow ? "500ms" : "2s" }),
    },
    { label: words.close(name), hint: words.closeHint, lines: settled(line("leave")) },
    { label: actions.crash(name), hint: words.crashHint, lines: line("crash") },
    { label: words.freeze(name), hint: words.freezeHint, lines: line("freeze") },
    member.settings.includes("commit=none")
      ? { label: words.commitNow, lines: line("commit") }
      : {
          label: words.commitByHand,
          hint: words.commitByHandHint,
          lines: settled(line("set", { commit: "none" })),
        },
  ];
}

function producerChoices({ name, paused, rate, transactionalId, txn, lines }: Producer): Choice[] {
  const line = (verb: string, settings = {}): string => lineOf(["producer", verb, name], settings);
  const list: Choice[] = [];
  if (rate > 0) {
    list.push(
      paused
        ? { label: actions.thaw(name), lines: line("resume") }
        : { label: words.pause(name), lines: line("pause") },
    );
    list.push({ label: words.faster, lines: line("set", { rate: `${(2 * rate) / 1000}/s` }) });
    list.push({ label: words.byHand, hint: words.byHandHint, lines: line("set", { rate: "0" }) });
  }
  if (txn === "IN_TRANSACTION")
    list.push(
      { label: words.commitTransaction, lines: line("commit") },
      { label: words.abortTransaction, lines: line("abort") },
    );
  else if (transactionalId) list.push({ label: words.beginTransaction, lines: line("begin") });
  else
    list.push({ label: words.useTransactions, lines: line("set", { "transactional.id": name, rate: "0" }) });
  for (const acks of ["0", "1", "all"])
    if (!transactionalId && !lines.includes(`acks=${acks}`))
      list.push({ label: `acks=${acks}`, lines: line("set", { acks }) });
  return [...list, { label: actions.crash(name), lines: line("crash") }];
}

function brokerChoices(frame: Frame, id: number): Choice[] {
  const broker = frame.brokers.find((b) => b.id === id);
  if (broker?.state === BrokerState.down)
    return [
      { label: words.untilSettled, hint: words.untilSettledHint, lines: "settle owners" },
      { label: actions.startBroker(id), lines: `${settled(`broker start ${id}`)}\nadvance 2s` },
    ];
  return [
    { label: actions.crashBroker(id), hint: words.crashHint, lines: `broker crash ${id}` },
    { label: words.stopBroker(id), hint: words.stopHint, lines: settled(`broker stop ${id}`) },
    broker?.cut
      ? { label: actions.mendNetwork, lines: "link heal" }
      : { label: words.cutBroker(id), lines: `link cut ${id}` },
  ];
}

function topicChoices(story: Story, topic: Topic): Choice[] {
  const { name, partitions } = topic;
  const fewer: Choice = {
    label: words.fewerPartitions,
    hint: words.fromTheStart,
    prepare: (story) =>
      story.steps.some(({ lines }) => mergeInto(lines, `topic partitions ${word(name)} ${partitions - 1}`)),
  };
  return [
    ...cleanUpChoices(story, topic),
    addPartition(topic),
    ...(partitions > 1 ? [fewer] : []),
    ...(topic.replicas > 1 ? [] : [replicate(topic)]),
    fromTheStart(
      words.compact,
      words.compactHint,
      name,
      "cleanup.policy=compact segment.ms=1s min.cleanable.dirty.ratio=0.01",
      "log.cleaner.backoff.ms=1s",
    ),
    fromTheStart(
      words.retain,
      words.retainHint,
      name,
      "retention.ms=10s segment.ms=2s",
      "log.retention.check.interval.ms=1s",
    ),
  ];
}

function recordChoices(frame: Frame, record: Extract<Thing, { kind: "cell" }>): Choice[] {
  const key = recordOf(frame, record)?.key;
  const [partition, offset] = [nameOf(record), String(record.offset)];
  const holds = ({ chips }: Member): boolean =>
    chips.some((c) => frame.topics[c.topic]?.name === record.topic && c.partition === record.partition);
  const list: Choice[] = frame.groups
    .flatMap((g) => g.members.filter(holds))
    .map(({ name }) => ({
      label: words.readFrom(name, record.offset),
      lines: lineOf(["consumer", "seek", name, partition, offset]),
    }));
  if (key && !key.includes("…"))
    list.push(
      { label: words.outline(key), lines: lineOf(["picture"], { key }) },
      { label: words.tombstone(key), lines: lineOf(["send", record.topic], { key, value: "null" }) },
    );
  return list;
}

function groupChoices(frame: Frame, story: Story, group: string): Choice[] {
  const protocols = Object.entries(words.protocols).map(([protocol, label]) => ({
    label,
    lines: settled(lineOf(["group", "protocol", group, protocol])),
  }));
  return [
    addConsumer(story, actions.addConsumer, group, frame.topics[0]?.name ?? ""),
    ...(frame.groups.length > 1
      ? [{ label: words.colours(group), lines: lineOf(["picture"], { group }) }]
      : []),
    ...protocols,
  ];
}

/** The menu of a thing in the picture. */
export interface ThingMenu {
  name: string;
  owner: string; // whose settings the menu offers, such as "consumer Heron"; empty: nobody's
  choices: Choice[];
}

/** Returns the menu of a thing in the picture of a line. */
export function menuOf(frame: Frame, story: Story, line: number, thing: Thing): ThingMenu | null {
  const name = nameOf(thing);
  const done = rowsOf(story)
    .slice(0, line)
    .map((row) => row.text);
  const member = frame.groups.flatMap((g) => g.members).find((m) => m.name === name);
  const producer = frame.producers.find((p) => p.name === name);
  const topic = frame.topics.find((t) => "topic" in thing && t.name === thing.topic);
  if (thing.kind === "member" && member)
    return { name, owner: `consumer ${name}`, choices: consumerChoices(member, done) };
  if (thing.kind === "producer" && producer)
    return { name, owner: `producer ${name}`, choices: producerChoices(producer) };
  if (thing.kind === "broker")
    return { name, owner: `broker ${name}`, choices: brokerChoices(frame, thing.id) };
  if (thing.kind === "group") return { name, owner: "", choices: groupChoices(frame, story, name) };
  const ofRecord = thing.kind === "cell" && recordOf(frame, thing) ? recordChoices(frame, thing) : [];
  if (ofRecord.length > 0) return { name: "", owner: "", choices: ofRecord };
  return topic
    ? { name: topic.name, owner: `topic ${topic.name}`, choices: topicChoices(story, topic) }
    : null;
}
