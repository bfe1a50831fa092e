import type { Action } from "../app/actions.ts";
import { lineOf } from "../common/script-lines.ts";
import { words as actions } from "../lang/actions.ts";
import { words } from "../lang/figure.ts";
import { type Frame, type Member, MemberKind, MemberState } from "../source/frame.ts";
import type { Thing } from "../stage/item.ts";

// A click on a consumer offers a choice of actions and does not act at once, because the user may only have wanted
// to scroll or to point at the consumer.

/** Returns the selected member if it is a simulated consumer, which the user can act on. */
export const choosable = (frame: Frame | null, thing: Thing | null): Member | undefined =>
  thing?.kind === "member"
    ? frame?.groups.flatMap((g) => g.members).find((m) => m.name === thing.name && m.kind === MemberKind.sim)
    : undefined;

/** Returns the actions for a consumer in its current state: restart, or crash and leave. */
export function choices({ name, state, running }: Member): Action[] {
  if (!running && state >= MemberState.crashed)
    return [{ label: actions.startAgain(name), line: lineOf(["consumer", "restart", name]) }];
  return [
    { label: actions.crash(name), line: lineOf(["consumer", "crash", name]) },
    { label: words.leave(name), line: lineOf(["consumer", "leave", name]) },
  ];
}

/** If an error message mentions a line number, appends that line of the script to the message. */
export function withLine(trouble: string, script: string): string {
  const line = script.split("\n")[Number(/\d+/.exec(trouble)?.[0] ?? 0) - 1]?.trim();
  return line ? `${trouble}\n› ${line}` : trouble;
}
