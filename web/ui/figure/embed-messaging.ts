// Messaging between a figure and its embedding page. The figure sends its events by name. It also sends its height
// in the formats that learning platforms and other hosts understand.

import type { FromFigure, ToFigure } from "../embed/messages.ts";
import type { PartitaState } from "../embed/types.d.ts";
import type { Frame } from "../source/frame.ts";
import { embedder } from "./url-options.ts";

/** True if this page is not inside an iframe. */
export const alone = parent === window;

export function notifyEmbedder(message: FromFigure): void {
  if (!alone) parent.postMessage(message, embedder);
}

/**
 * Sends the figure's preferred height to the embedding page, also in the formats of Canvas, Moodle, Open edX and
 * Embedly.
 */
export function notifyHeight(height: number): void {
  notifyEmbedder({ partita: "height", height });
  if (alone) return;
  parent.postMessage({ subject: "lti.frameResize", height }, embedder);
  parent.postMessage({ type: "plugin.resize", payload: { height } }, embedder);
  parent.postMessage(JSON.stringify({ src: location.href, context: "iframe.resize", height }), embedder);
}

/**
 * Calls the given callback for each message from the embedding page. Messages from other windows or origins are
 * ignored.
 */
export function listen(hear: (message: ToFigure) => void): void {
  addEventListener("message", (event: MessageEvent<ToFigure | null>) => {
    const known = embedder === "*" || event.origin === embedder;
    if (event.source === parent && !alone && known && event.data?.partita) hear(event.data);
  });
}

/** Converts a frame to the public PartitaState of embed.d.ts. */
export const stateOf = (frame: Frame): PartitaState => ({
  time: frame.time,
  paused: frame.paused,
  topics: frame.topics.map(({ name, partitions }) => ({ name, partitions })),
  groups: frame.groups.map(({ name, state, lag, members }) => ({
    name,
    state,
    lag,
    members: members.map((m) => ({
      name: m.name,
      lag: m.lag,
      partitions: m.chips.map((c) => `${frame.topics[c.topic]?.name}-${c.partition}`),
    })),
  })),
});
