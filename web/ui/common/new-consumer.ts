import { type Frame, type Group, type Member, MemberKind } from "../source/frame.ts";
import { freeName } from "./format.ts";
import { lineOf } from "./script-lines.ts";

export function consumerNames(frame: Frame): string[] {
  return frame.groups.flatMap((g) => g.members.map((m) => m.name));
}

/**
 * Returns the script line that adds a consumer to a group. The new consumer gets the settings and the name prefix
 * of an existing simulated member. A share group gets a share consumer. The first consumer of a new group uses
 * group.protocol=consumer.
 */
export function newConsumer(frame: Frame, group: Group | undefined, topic: string): string {
  const like = group?.members.find((m) => m.kind === MemberKind.sim);
  const settings = { group: group?.name ?? "billing", topics: topic };
  const [verb, letter] = group?.kind === "Share" ? ["share", "s"] : ["consumer", "c"];
  // Reuse the members' name prefix: if the group has b1 and b2, the new member is b3.
  const named = /^([a-z]+)\d+$/.exec(like?.name ?? "")?.[1] ?? letter!;
  const line = lineOf([verb!, "add", freeName(named, consumerNames(frame))], settings);
  if (like) return `${line} ${settingsOf(like)}`.trim();
  const protocol = !group || group.kind === "Consumer" ? " group.protocol=consumer" : "";
  return `${line}${protocol} process=200ms auto.offset.reset=earliest`;
}

/** Returns the settings of a member that can be copied to a new member. */
function settingsOf(like: Member): string {
  return like.settings
    .split(" ")
    .filter((s) => s.includes("=") && !/^(group|topics|group\.instance\.id|share)=/.test(s))
    .join(" ");
}
