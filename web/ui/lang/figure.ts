import { pick } from "./lang.ts";

/** Texts for a figure that is embedded in another site. */
export const words = pick("figure", {
  label: "A live Kafka-style cluster. Enter goes into it, Escape leaves it, Tab skips it.",
  play: "Play",
  pause: "Pause",
  on: "Forward by one event",
  choose: (name: string) => `What should happen to ${name}?`,
  leave: (name: string) => `Let ${name} leave`,
  arrive: "New records arrive on the right.",
  open: "Open in the playground",
  noScript: "There is no script in the address of this figure.",
  notHere: "The engine could not be loaded: something blocks {0}.",
  policy: (site: string, kind: string, source: string) =>
    `The content security policy of ${site} blocks the engine. Add ${source} to its ${kind}.`,
});
