import type { Action } from "../app/actions.ts";
import { consumerActions } from "../common/consumer-actions.ts";
import { words as actions } from "../lang/actions.ts";
import { words } from "../lang/figure.ts";
import { type Frame, type Member, MemberKind } from "../source/frame.ts";
import type { Thing } from "../stage/item.ts";

// A click on a consumer offers a choice of actions and does not act at once, because the user may only have wanted
// to scroll or to point at the consumer.

/** Returns the selected member if it is a simulated consumer, which the user can act on. */
export const choosable = (frame: Frame | null, thing: Thing | null): Member | undefined =>
  thing?.kind === "member"
    ? frame?.groups.flatMap((g) => g.members).find((m) => m.name === thing.name && m.kind === MemberKind.sim)
    : undefined;

/** Returns the actions for a consumer in its current state: restart, or crash and leave. */
export function choices(member: Member): Action[] {
  const { name } = member;
  const labels = { restart: actions.startAgain(name), crash: actions.crash(name), leave: words.leave(name) };
  return consumerActions("figure", member, labels);
}

/** If an error message mentions a line number, appends that line of the script to the message. */
export function withLine(trouble: string, script: string): string {
  const line = script.split("\n")[Number(/\d+/.exec(trouble)?.[0] ?? 0) - 1]?.trim();
  return line ? `${trouble}\n› ${line}` : trouble;
}
