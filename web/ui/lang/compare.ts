import { pick } from "./lang.ts";

/** Texts for the side-by-side comparison of two runs. */
export const words = pick("compare", {
  here: "This run",
  there: "The other run",
  end: "End the comparison",
  figures: "How the two compare",
  figure: "figure",
  differs: "differs",
  names: {} as Record<string, string>, // translated names of the statistics; empty for English
  title: "Compare two runs",
  why: "A second run plays side by side with this one. Whatever you do happens in both.",
  presets: "Ready to watch",
  own: "This run, with another setting from its start",
  ownHint: "As in a line of script: acks=all, process=2s, commit=after.",
  setting: "Setting",
  begin: "Compare",
  forks: "Other ways this run has gone",
  goThere: "Go there",
  copy: "A second run that is the same so far",
  copyHint: "Then begin a line with “other” in the console: it is for the second run alone.",
  protocol: "The older kind of group against the new one",
  protocolWhy:
    "A third consumer joins while the second is busy. In the older kind of group, everybody waits for the busy one.",
  eager: "Eager against cooperative",
  eagerWhy:
    "Two more consumers join a group in which one is slow to poll. See how long partitions go without a reader.",
  acks: "acks=1 against acks=all",
  acksWhy:
    "The partition leader is cut off from its followers, keeps acknowledging records, and then crashes.",
  commit: "Commit first, or process first",
  commitWhy:
    "A consumer crashes in the middle of its work. Commit first, and records are lost; process first, and some are read twice.",
  session: "A session timeout of 6 s against 30 s",
  sessionWhy: "A consumer crashes. How long does nobody read its partitions?",
});
