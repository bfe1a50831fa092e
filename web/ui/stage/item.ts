import type { Frame, Shape } from "../source/frame.ts";
import { isRecord } from "./shape-parts.ts";

/** An item on the stage that the user points at or selects. It uses names, because indexes change between frames. */
export type Thing =
  | { kind: "cell"; topic: string; partition: number; offset: number }
  | { kind: "log"; topic: string; partition: number }
  | { kind: "mark"; topic: string; partition: number; group: string }
  | { kind: "edge"; topic: string; partition: number; edge: "hw" | "lso" | "start" | "leo" }
  | {
      kind: "flight";
      topic: string;
      partition: number;
      what: "produce" | "fetch" | "replica";
      who: string;
      sent: number;
      due: number;
    }
  | { kind: "topic"; topic: string }
  | { kind: "broker"; id: number }
  | { kind: "producer"; name: string }
  | { kind: "group"; group: string }
  | { kind: "member"; group: string; name: string; id: string };

/** The fields of each kind of thing, in the order of Shape.About. A field that ends in # is a number. */
const fields: Record<Thing["kind"], string> = {
  cell: "topic partition# offset#",
  log: "topic partition#",
  mark: "topic partition# group",
  edge: "topic partition# edge",
  flight: "topic partition# what who sent# due#",
  topic: "topic",
  broker: "id#",
  producer: "name",
  group: "group",
  member: "group name id",
};

/** Returns the thing that a shape or a control is about. */
export function thingOf(about: string): Thing {
  const [kind, ...values] = about.split("\t") as [Thing["kind"], ...string[]];
  const entries = fields[kind]
    .split(" ")
    .map((field, i) => (field.endsWith("#") ? [field.slice(0, -1), Number(values[i])] : [field, values[i]]));
  return { kind, ...Object.fromEntries(entries) };
}

/** Returns the name that a script uses for a thing, such as orders-0. */
export const nameOf = (thing: Thing): string =>
  "partition" in thing
    ? `${thing.topic}-${thing.partition}`
    : String("name" in thing ? thing.name : Object.values(thing)[1]);

/** Returns the index in frame.logs of the partition that contains `thing`, or -1. */
export const logOf = (frame: Frame, thing: Thing | null): number =>
  thing && "partition" in thing
    ? frame.logs.findIndex(
        (s) => s.partition === thing.partition && frame.topics[s.topic]?.name === thing.topic,
      )
    : -1;

/** Returns the box of a record in the picture, or undefined if the thing is no record in sight. */
export function recordOf({ stage: { shapes } }: Frame, thing: Thing | null): Shape | undefined {
  if (thing?.kind !== "cell") return undefined;
  const about = `log\t${thing.topic}\t${thing.partition}`;
  const layers = shapes.filter((s) => s.about === about).map((s) => s.id);
  return shapes.find((s) => s.offset === thing.offset && isRecord(s) && layers.includes(s.layer));
}
