// This file chooses what "Save as a picture" shows in the playground and in a room.

import type { Session } from "../source/session.ts";
import { openPicture } from "./picture-dialog.ts";

/** The part of a run that a picture shows at first, in ms. */
const lastMs = 20_000;

/**
 * Offers the picture of a session. A replay moves through its steps, and a run in the page through its last seconds.
 * Anything else is the stage as it is now: a live room cannot be played again, and a comparison stands still.
 */
export async function saveRun(session: Session): Promise<void> {
  const { stage, live, headline, compared } = await session.look();
  const now = { stage: structuredClone(stage), sentence: stage.title || headline.text };
  if (stage.steps && !stage.shared) {
    const { failed, text } = await session.ask(`share ${stage.rebalance} ${stage.group}`);
    if (!failed) return openPicture({ script: text }, "rebalance");
  }
  if (!live && !stage.rebalance && !compared) {
    const [result] = await session.run("show script");
    // A saved recording begins with a line of its own, and has no lines that let time pass.
    if (result && !result.failed && /^advance /m.test(result.text))
      return openPicture({ script: result.text, scene: stage.view, lastMs }, "partita", { now });
  }
  openPicture(now, "partita");
}
