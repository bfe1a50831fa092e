import { shortName } from "../common/short-names.ts";
import type { Frame, Group } from "../source/frame.ts";

// The names of topics, groups and members, shortened to the space that the stage has for them.

/** Returns how many characters of a bold name fit into a width, at a font size. Both are in the same unit. */
export const lettersIn = (width: number, size: number): number => Math.floor(width / (0.56 * size));

const namesOf = (list: { name: string }[]): string[] => list.map((one) => one.name);

/** Remembers the results, because the stage asks for the same names several times a second. */
const results = new Map<string, string>();

/** Shortens a name to `maxLength` characters, so that it still differs from the other names in the list. */
export function shorten(name: string, list: { name: string }[], maxLength: number): string {
  if (name.length <= maxLength) return name;
  const key = `${maxLength} ${list.length} ${list[0]?.name} ${list.at(-1)?.name} ${name}`;
  if (results.size > 2000) results.clear();
  if (!results.has(key)) results.set(key, shortName(name, namesOf(list), maxLength));
  return results.get(key)!;
}

export const shortTopic = (frame: Frame, topic: number, maxLength: number): string =>
  shorten(
    frame.topics[topic]?.name ?? "",
    frame.topics.filter((t) => t.inView),
    maxLength,
  );

export const shortGroup = (frame: Frame, group: Group, maxLength: number): string =>
  shorten(group.name, frame.groups, maxLength);

export const shortMember = (group: Group, name: string, maxLength: number): string =>
  shorten(name, group.members, maxLength);

/** Returns the names of all topics, groups and members of a frame. */
export const allNames = (frame: Frame | null): string[] =>
  frame ? namesOf([...frame.topics, ...frame.groups, ...frame.groups.flatMap((g) => g.members)]) : [];
