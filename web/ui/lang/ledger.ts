import { say } from "./lang.ts";

/** Texts for the panel with the record counts (the ledger), which shows what happened to every record. */
export const words = {
  title: say("What happened to every record"),
  allWell: say("Nothing lost, nothing twice, everything in order."),
  cannotTell: say("Cannot tell whether every record was processed exactly once."),
  knownOnly: say("The numbers count only what is known."),
  older: say("Only the newest cases are listed. The numbers above count all of them."),
  notKnown: say("not known"),
  sent: say("sent"),
  acked: say("acknowledged"),
  failed: say("given up"),
  lost: say("lost"),
  skipped: say("skipped"),
  twice: say("twice"),
  disordered: say("out of order"),
  recordsLost: (records: string) => say("{0} lost", records),
  recordsSkipped: (records: string) => say("{0} skipped", records),
  outOfOrder: (n: string) => say("{0} out of order", n),
  verdicts: {
    lost: say("lost"),
    skipped: say("skipped"),
    duplicated: say("duplicated"),
    disordered: say("disordered"),
  } as Record<string, string>,
  aRecord: say("a record"),
  told: (records: string, partition: string, offset: number, verdict: string, who: string) =>
    who
      ? say("{0} of {1} from offset {2}: {3} ({4}).", records, partition, offset, verdict, who)
      : say("{0} of {1} from offset {2}: {3}.", records, partition, offset, verdict),
  permittedBy: say("Can happen with"),
  why: say("Why?"),
};
