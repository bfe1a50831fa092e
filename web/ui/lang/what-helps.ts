import { say } from "./lang.ts";
import { words as numbers } from "./numbers.ts";

/** Texts for the view "What helps?". The engine sends the names of the remedies and their outcomes. */
export const words = {
  title: say("What helps?"),
  close: say("Close"),
  results: say("Results of the trials"),
  onRun: say("Tried on copies of this run, ten minutes ahead. Nothing has changed here yet."),
  onRoom: (time: string) =>
    say(
      "Tried on copies of this room as it was at {0}, ten minutes ahead. The room goes on meanwhile.",
      time,
    ),
  onStart: say("Tried on copies of the cluster as it was when your task began, ten minutes ahead."),
  presenterOnly: say("Only a presenter can apply a remedy."),
  trying: say("Trying each remedy on a copy…"),
  running: say("trying…"),
  best: (remedy: string, outcome: string) => say("The best result: {0}, {1}.", remedy, outcome),
  noneWorks: say("None of these remedies helps within ten minutes."),
  remedy: say("Remedy"),
  outcome: say("Outcome"),
  lost: say("never processed"),
  refused: say("writes refused"),
  twice: say("processed twice|column"),
  lag: say("lag after 10 min"),
  shortLost: (n: string) => say("{0} never processed|remedy", n),
  shortRefused: (n: string) => say("{0} refused|remedy", n),
  shortTwice: (n: string) => say("{0} twice|remedy", n),
  shortLag: (n: string) => say("lag {0} after 10 min", n),
  singleReplica: say("leaves a single replica"),
  doIt: say("Do it"),
  skipWait: say("Skip the wait"),
  own: say("A line of your own"),
  ownScript: say("A line of your own, such as: consumer set c1 threads=4"),
  tryIt: say("Try it"),
  done: (remedy: string) => say("Done: {0}.", remedy),
  inTrial: (outcome: string) => say("In the trial: {0}.", outcome),
  keeps: say("keeps the service's promises"),
  breaks: say("leaves a promise broken"),
  catchesUp: (time: string) => say("The backlog was gone after {0}.", time),
  differs: say("The copy differs:"),
  /** Labels a time on the chart's axis, given in seconds from now. */
  tick: (s: number) =>
    s === 0 ? say("now|chart") : s % 60 === 0 ? numbers.minutes(s / 60) : numbers.seconds(String(s)),
};
