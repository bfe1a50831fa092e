// The worker that reviews one draft of the writing desk (engine/draft). It posts the quick part of the review, and
// then the slow part. The desk ends the worker when the draft changes.

import type { Start } from "./messages.ts";
import { Program } from "./worker-program.ts";

declare const self: DedicatedWorkerGlobalScope;

self.onmessage = async ({ data }: MessageEvent<Start>) => {
  const program = new Program(
    data.words,
    () => {},
    (fault) => self.postMessage({ fault }),
  );
  await program.start({ ...data, config: "#" }); // an empty room: the review creates its own worlds
  for (const whole of [false, true]) {
    const text = program.review(data.config, whole);
    if (program.isRunning) self.postMessage({ answer: Number(whole), text });
  }
};
