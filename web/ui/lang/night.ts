import { pick } from "./lang.ts";

/** Texts for an on-call exercise. */
export const words = pick("night", {
  figures: "Figures of the last ten minutes",
  noValue: "no value",
  perSecond: (n: string) => `${n} /s`,
  promises: "What the service promises",
  kept: "kept",
  broken: "broken",
  settings: "Settings",
  add: "Add a client",
  wait: "Wait a minute",
  waitLonger: "Wait 5 minutes",
  hint: "A hint",
  show: "Show me",
  covered: "You will see the cluster once it is repaired.",
  until: "until it was well again",
  lost: (n: number): string => (n === 1 ? "record lost" : "records lost"),
  twice: (n: number): string => (n === 1 ? "record processed twice" : "records processed twice"),
  tried: (n: number): string => (n === 1 ? "thing tried" : "things tried"),
  was: (line: string) => `The last one: ${line}`,
  shown: "You were shown how.",
  but: "But a promise is broken for good. Try another way?",
  wrong: "What was wrong:",
  replay: "Show the repair",
  else: "What else could one do?",
  helps: (says: string) => `${says}: this helps.`,
  harms: (says: string) => `${says}: this doesn't help, or does harm.`,
  plays: (says: string) => `This happens now: ${says}`,
  next: "The next night",
  all: "All questions",
  again: "Try again",
  copy: "Copy the result",
  copied: "Copied",
  result: (complaint: string, time: string, lost: number, link: string) =>
    `“${complaint}” Repaired after ${time}, ${lost === 0 ? "nothing lost" : `${lost} lost`}. And you? ${link}`,
  colleague: "How your colleague did it",
  sent: (time: string) => `A colleague repaired this in ${time}. And you?`,

  // Texts for an on-call exercise that a whole room plays together.
  onCall: "The room is on call",
  soon: "Somebody will call in a moment.",
  sayIt: "What would you look at first? Say it: the presenter types.",
  lookUp: "Look at the screen. What would you look at first? Say it: the presenter types.",
  close: "End the night",
  typed: "What was typed",
  triedLines: (n: number): string => (n === 1 ? "It took one line." : `It took ${n} lines.`),
  tookLostTwice: (time: string, lost: number, twice: number): string =>
    `Repaired after ${time}: ${lost === 0 ? "nothing was lost" : `${lost} lost`}, ${twice === 0 ? "nothing came twice" : `${twice} came twice`}.`,

  stops: (why: string) => `It stops here: ${why}`,
});
