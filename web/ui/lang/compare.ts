import { say } from "./lang.ts";

/** Texts for the side-by-side comparison of two runs. */
export const words = {
  here: say("This run"),
  there: say("The other run"),
  end: say("End the comparison"),
  figures: say("How the two compare"),
  figure: say("figure"),
  differs: say("differs"),
  // The names of the statistics, keyed by the name that the engine sends.
  names: {
    "records sent": say("records sent"),
    acknowledged: say("acknowledged"),
    "given up by producers": say("given up by producers"),
    appended: say("appended"),
    lost: say("lost"),
    skipped: say("skipped"),
    duplicated: say("duplicated"),
    "out of order": say("out of order"),
    "lag of all groups": say("lag of all groups"),
    rebalances: say("rebalances"),
    "partitions given up in good order": say("partitions given up in good order"),
    "partitions taken away": say("partitions taken away"),
    "ms without a reader, over all partitions": say("ms without a reader, over all partitions"),
  } as Record<string, string>,
  title: say("Compare two runs"),
  why: say("A second run plays side by side with this one. Whatever you do happens in both."),
  presets: say("Ready to watch"),
  own: say("This run, with another setting from its start"),
  ownHint: say("As in a line of script: acks=all, process=2s, commit=after."),
  setting: say("Setting"),
  begin: say("Compare|dialog"),
  forks: say("Other ways this run has gone"),
  goThere: say("Go there"),
  copy: say("A second run that is the same so far"),
  copyHint: say("Then begin a line with “other” in the console: it is for the second run alone."),
  protocol: say("The older kind of group against the new one"),
  protocolWhy: say(
    "A third consumer joins while the second is busy. In the older kind of group, everybody waits for the busy one.",
  ),
  acks: say("acks=1 against acks=all"),
  acksWhy: say(
    "The partition leader is cut off from its followers, keeps acknowledging records, and then crashes.",
  ),
  commit: say("Commit first, or process first"),
  commitWhy: say(
    "A consumer crashes in the middle of its work. Commit first, and records are lost; process first, and some are read twice.",
  ),
  session: say("A session timeout of 6 s against 30 s"),
  sessionWhy: say("A consumer crashes. How long does nobody read its partitions?"),
};
