import type { PartitaApp } from "../app/app.ts";
import type { Frame } from "../source/frame.ts";
import type { Thing } from "../stage/item.ts";
import { pageSession } from "./session.ts";

// The "Look here" feature: every page of the room opens the details of the object that the presenter points at. A
// user can close them to look at something else. The projector view has no details, and marks the object instead.

let shown = "";

/** Returns the object that a description such as "member billing Zoe" refers to, or null. */
export function thingOf(what: string, frame: Frame): Thing | null {
  const [kind = "", first = "", ...rest] = what.split(" ");
  switch (kind) {
    case "member": {
      const group = frame.groups.find((g) => g.name === first);
      const member = group?.members.find((m) => m.name === rest.join(" "));
      return member ? { kind: "member", group: first, name: member.name, id: member.id } : null;
    }
    case "group":
      return { kind: "group", group: first };
    case "topic":
      return { kind: "topic", topic: first };
    case "partition": {
      const at = first.lastIndexOf("-");
      return { kind: "log", topic: first.slice(0, at), partition: Number(first.slice(at + 1)) };
    }
    case "broker":
      return { kind: "broker", id: Number(first) };
  }
  return null;
}

/** Waits for the first frame and for the stage to render. A user who has just joined has neither yet. */
async function firstFrame(): Promise<Frame> {
  const frame = await pageSession().look();
  await new Promise(requestAnimationFrame);
  return frame;
}

/** Selects an object on the stage, as if the user had clicked it. "" clears the selection. */
export async function lookAt(what: string): Promise<void> {
  if (what === shown) return;
  shown = what;
  const thing = what ? thingOf(what, pageSession().frame ?? (await firstFrame())) : null;
  document.querySelector<PartitaApp>("partita-app:not(.projector)")?.pick(thing);
}
